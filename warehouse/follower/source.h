#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "cluster/directory.h"
#include "ledger/account.h"

namespace paxledger::warehouse {

/// Which data the cluster has, and where the ledger is in it.
struct Origin {
  BooksId books;
  std::string stored_ledger;
  uint32_t shard_count = 0;
  std::vector<ShardId> shards;  // that have accounts of the ledger
};

/// `ledger`: as the API describes it.
Origin OriginOf(BooksId books, uint32_t shard_count, const boost::json::object& ledger);

/// What became of a transaction that a shard has voted on.
struct TransactionFate {
  enum class Kind : uint8_t { kCommitted, kNotCommitted, kInDoubt, kNotFound };
  Kind kind = Kind::kInDoubt;
  LogTime committed_at;
};

/// The requests that read the journals of a cluster.
/// Errors: kUnavailable, kDeadlineExceeded  try again later; anything else needs a person
class JournalSource {
 public:
  struct Cluster {
    std::string id;  // which a restore changes
    BooksId books;
    uint32_t shard_count = 0;
    friend bool operator==(const Cluster&, const Cluster&) = default;
  };

  virtual ~JournalSource() = default;

  [[nodiscard]] virtual absl::StatusOr<Cluster> ReadCluster() = 0;
  /// Makes the node catch up with all entries that were chosen before the call. Returns an index that it has applied then; the journal can be
  /// longer.
  [[nodiscard]] virtual absl::StatusOr<LogIndex> CatchUp(ShardId shard) = 0;
  [[nodiscard]] virtual absl::StatusOr<std::string> ReadJournal(ShardId shard, LogIndex from,
                                                                size_t entries) = 0;
  /// The value of one entry. kUnavailable if the node that responded does not have it yet.
  [[nodiscard]] absl::StatusOr<std::string> ReadEntry(ShardId shard, LogIndex index);
  /// Whether the journal still has the entry with this hash. `restore`: the last one, if there was one since the entry was read; else null.
  [[nodiscard]] absl::StatusOr<bool> HasEntry(ShardId shard, LogIndex index, std::string_view sha256,
                                              const BooksCut* restore);
  virtual void UseAnotherNode() = 0;
};

/// The other requests that an export sends to the cluster.
class Source : public JournalSource {
 public:
  [[nodiscard]] virtual absl::StatusOr<Origin> ReadOrigin() = 0;
  /// A time that includes every acknowledged transfer of the ledger. The clocks of all its shards have reached it.
  [[nodiscard]] virtual absl::StatusOr<LogTime> ReadMoment() = 0;
  [[nodiscard]] virtual absl::StatusOr<std::string> ReadAccounts(ShardId shard, std::string_view after) = 0;
  /// `key` names the ledger as clients do.
  [[nodiscard]] virtual absl::StatusOr<TransactionFate> ReadFate(const LedgerKey& key) = 0;
  /// The `original` of each transfer of a transaction, as the API's JSON, by the transfer's id. `key` is as above. Empty if it is not found.
  [[nodiscard]] virtual absl::StatusOr<std::map<std::string, std::string>> ReadOriginals(
      const LedgerKey& key) = 0;
  /// A signed head of the shard's tree, with the consistency proof from its first `size` leaves.
  [[nodiscard]] virtual absl::StatusOr<boost::json::object> ReadTreeProof(ShardId shard, uint64_t size) = 0;
};

}  // namespace paxledger::warehouse
