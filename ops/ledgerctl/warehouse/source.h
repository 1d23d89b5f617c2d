#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "clients/cpp/client.h"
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

/// What became of a transaction that a shard has voted on.
struct TransactionFate {
  enum class Kind : uint8_t { kCommitted, kNotCommitted, kInDoubt, kNotFound };
  Kind kind = Kind::kInDoubt;
  LogTime committed_at;
};

/// The requests that an export sends to the cluster.
/// Errors: kUnavailable, kDeadlineExceeded  try again later; anything else needs a person
class Source {
 public:
  Source(Client& client, std::string ledger) : client_(client), ledger_(std::move(ledger)) {}

  [[nodiscard]] absl::StatusOr<Origin> ReadOrigin();
  /// A time that includes every acknowledged transfer of the ledger. The clocks of all its shards have reached it.
  [[nodiscard]] absl::StatusOr<LogTime> ReadMoment();
  [[nodiscard]] absl::StatusOr<std::string> ReadJournal(ShardId shard, LogIndex from, size_t entries);
  /// The value of one entry. kUnavailable if the node that responded does not have it yet.
  [[nodiscard]] absl::StatusOr<std::string> ReadEntry(ShardId shard, LogIndex index);
  [[nodiscard]] absl::StatusOr<std::string> ReadAccounts(ShardId shard, std::string_view after);
  /// `key` has the stored name of the ledger.
  [[nodiscard]] absl::StatusOr<TransactionFate> ReadFate(const LedgerKey& key);
  /// A signed head of the shard's tree, with the consistency proof from its first `size` leaves.
  [[nodiscard]] absl::StatusOr<boost::json::object> ReadTreeProof(ShardId shard, uint64_t size);

 private:
  ClientAnswer Get(std::string target);
  absl::StatusOr<std::string> GetBody(std::string target);
  absl::StatusOr<boost::json::object> GetObject(std::string target);

  Client& client_;
  std::string ledger_;
  size_t endpoint_ = 0;  // that responded last; one node's journal never gets shorter
};

}  // namespace paxledger::warehouse
