#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/fold/auditor.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/merkle.h"
#include "base/strong_id.h"
#include "ledger/transfer.h"
#include "ops/backup/snapshots/manifest.h"

namespace paxledger::backup {

class BookBuilder;

/// All shards of some books, made anew from their journals to be read here: what the tools need of a BookBuilder.
/// Owns:    a database in `folder`.
/// Threads: one.
class BuiltBooks {
 public:
  struct Options {
    std::string folder;  // not there yet, or with books that were closed
    std::string cluster_id;
    uint32_t shards = 0;
    std::string books;                      // id of the cluster in which they began
    size_t memory_bytes = 0;                // for caches
    std::function<void()> on_disk_failure;  // ends the process; on any thread
  };
  /// Errors: as of BookBuilder::Open
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<BuiltBooks>> Open(Options options);
  ~BuiltBooks();
  BuiltBooks(const BuiltBooks&) = delete;
  BuiltBooks& operator=(const BuiltBooks&) = delete;

  /// See BookBuilder.
  [[nodiscard]] absl::Status Add(ShardId shard, std::string_view value);
  /// Ends what is in flight as a cluster would that starts here: committed where all votes are there, else given up. So each transfer is in the books
  /// whole or not at all. Nothing can be added afterwards.
  [[nodiscard]] absl::Status DecideInFlight();
  void Finish();
  /// See BookBuilder. It uses the value of archive.keep_local_s that the backup has.
  [[nodiscard]] absl::StatusOr<SnapshotContents> PrepareSnapshot();
  [[nodiscard]] absl::Status Close();

  LogIndex applied(ShardId shard) const;
  /// Whether `PrepareSnapshot` has dropped any of the shard's history.
  bool IsPruned(ShardId shard) const;
  Digest ChainOf(ShardId shard) const;
  Digest StateOf(ShardId shard) const;
  /// Of the transfers that debit accounts of the shard (docs/proofs.md).
  /// Errors: kDataLoss  a row is damaged
  absl::StatusOr<merkle::Tree> TreeOf(ShardId shard) const;
  /// As a data centre answers auditors. After `Finish`.
  absl::StatusOr<std::string> ReadPage(const audit::PageWish& wish) const;

  struct AccountLine {
    std::string id;
    Account account;
  };
  /// 0: it is none. What a sandbox had before its last emptying is left out of the accounts and the transfers below.
  uint64_t GenerationOfSandbox(std::string_view ledger) const;
  /// By id. `ledger`: as clients call it.
  std::vector<AccountLine> AccountsOf(std::string_view ledger) const;

  /// A transfer of a committed transaction. Ledgers are named as clients call them.
  struct Booked {
    const Transaction& transaction;
    const Transfer& transfer;
    Amount posted;  // 0 of a hold or a plan, and of what gives one up
    std::string_view asset;
    int64_t committed_at_us;
  };
  /// Each once: shard by shard, in the order of the log. After `Finish`.
  /// Errors: kDataLoss  a row is damaged
  [[nodiscard]] absl::Status ForEachTransfer(absl::FunctionRef<void(const Booked&)> take) const;

 private:
  BuiltBooks(Options options, std::unique_ptr<BookBuilder> builder);
  /// `books`: a ledger's name in the journal.
  bool IsEmptied(std::string_view books) const;

  Options options_;
  std::unique_ptr<BookBuilder> builder_;
};

}  // namespace paxledger::backup
