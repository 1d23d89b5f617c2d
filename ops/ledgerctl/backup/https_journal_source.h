#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/writer/copier.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// The HTTPS endpoints of a cluster, one at a time.
/// Borrows: the client.
class HttpsJournalSource : public backup::JournalSource {
 public:
  /// `data_centre`: the only one that is read; empty: any.
  HttpsJournalSource(Client& client, std::string data_centre)
      : client_(&client), data_centre_(std::move(data_centre)) {}
  absl::StatusOr<std::string> ReadPage(ShardId shard, LogIndex from) override;
  absl::StatusOr<BooksId> ReadBooks() override;
  absl::StatusOr<std::string> ReadTreeHeads() override;
  std::map<ShardId, LogIndex> ReadJournalEnds() override;
  void TakeAnother() override;
  std::optional<Hearsay> AskAll(ShardId shard, const backup::Mark& last) override;
  /// Continues with another client for the same endpoints.
  void set_client(Client& client) { client_ = &client; }

 private:
  absl::StatusOr<std::string> Get(const std::string& target);
  /// Whom the data centre's name stands for.
  absl::Status FindEndpoints();

  Client* client_;
  std::string data_centre_;
  std::vector<size_t> endpoints_;  // endpoints of the client
  size_t next_ = 0;                // of `endpoints_`
};

}  // namespace paxledger
