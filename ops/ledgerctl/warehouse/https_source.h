#pragma once

#include <map>
#include <string>
#include <utility>

#include "clients/cpp/client.h"
#include "warehouse/follower/source.h"

namespace paxledger::warehouse {

/// Reads a ledger through the API. Borrows the client.
class HttpsSource : public Source {
 public:
  HttpsSource(Client& client, std::string ledger) : client_(client), ledger_(std::move(ledger)) {}

  absl::StatusOr<Cluster> ReadCluster() override;
  absl::StatusOr<LogIndex> CatchUp(ShardId shard) override;
  absl::StatusOr<Origin> ReadOrigin() override;
  absl::StatusOr<LogTime> ReadMoment() override;
  absl::StatusOr<std::string> ReadJournal(ShardId shard, LogIndex from, size_t entries) override;
  void UseAnotherNode() override;
  absl::StatusOr<std::string> ReadAccounts(ShardId shard, std::string_view after) override;
  absl::StatusOr<TransactionFate> ReadFate(const LedgerKey& key) override;
  absl::StatusOr<std::map<std::string, std::string>> ReadOriginals(const LedgerKey& key) override;
  absl::StatusOr<boost::json::object> ReadTreeProof(ShardId shard, uint64_t size) override;

 private:
  ClientAnswer Get(std::string target);
  static absl::StatusOr<std::string> BodyOf(ClientAnswer answer);
  absl::StatusOr<std::string> GetBody(std::string target) { return BodyOf(Get(std::move(target))); }
  absl::StatusOr<boost::json::object> GetObject(std::string target);

  Client& client_;
  std::string ledger_;
  size_t endpoint_ = 0;  // that responded last; one node's journal never gets shorter
};

}  // namespace paxledger::warehouse
