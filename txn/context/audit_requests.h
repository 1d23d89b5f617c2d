#pragma once

#include <cstdint>
#include <string>

#include "base/merkle.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "txn/shard/state/shard_values.h"

/// Reads of a shard's journal and Merkle tree.
namespace paxledger {

/// What an auditor reads of a shard, as it is in this data centre: entries of its journal with what they did, or its accounts.
struct AuditPageRequest {
  enum class Part : uint8_t {
    kJournal = 0,
    kAccounts = 1,
    kClassTotals = 2,
    kClassDays = 3,
    kIndexList = 4,
    kIndexProbes = 5,
    kRebuildIndex = 6
  };
  Part part = Part::kJournal;
  ShardId shard;
  LogIndex from;      // kJournal: the first entry that is wanted
  std::string after;  // kAccounts: those whose ledger keys are above this; sums of classes: the ledger
  size_t limit = 1;   // entries or accounts
  // From level 13 on, as are the last three parts.
  std::string data_centre{};  // whose replica must respond; empty: this one's, if it can
  std::string probes{};       // kIndexProbes
  uint32_t index =
      0;  // kRebuildIndex: an IndexKind, or kTransferIndex; `after` is the ledger as clients name it

  static constexpr uint32_t kTransferIndex = 4;
  static constexpr size_t kProbesBytesMax = 1 << 20;
};

/// A page of a shard's archived segments.
struct SegmentListQuestion {
  ShardId shard;
  LogIndex after;
  uint32_t limit = 0;
  bool verify = false;  // reads each object; the page ends early when half of the time has passed
};
struct ListedSegment {
  std::string record;  // an encoded SegmentRecord
  std::string object;
  std::string error;  // why the last check of the object failed; empty: it did not
};
struct SegmentListAnswer {
  std::vector<ListedSegment> segments;
  bool has_more = false;
};

/// Gives the segment that ends at `through` a new object.
struct SegmentRepairQuestion {
  ShardId shard;
  LogIndex through;
  std::string record;  // of an uploaded object; empty: the replica writes one from its own rows
};
struct SegmentRepairAnswer {
  std::string object;     // that the segment has now
  std::string rejection;  // why nothing was changed; empty: the object is good
};

/// What is asked of the Merkle tree of a shard's transfers (TransferTree): its head, and at most one proof.
struct TreeRequest {
  ShardId shard;
  // That the tree of `from` transfers is the beginning of that of `to`; `from` 0: not asked, `to` 0: that of the answer.
  uint64_t from = 0;
  uint64_t to = 0;
  // That a committed transfer that was posted is in the tree; its debit account lives on the shard. No account: not asked.
  LedgerKey debit_account;
  LineKey transfer;
};

struct TreeRead {
  merkle::Tree tree;  // as of...
  LogIndex index;
  LogTime at;
  uint64_t leaf = 0;  // of the transfer
  merkle::Path path;  // of the proof
};

}  // namespace paxledger
