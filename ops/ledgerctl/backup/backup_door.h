#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "clients/cpp/client.h"
#include "ops/backup/copier.h"

namespace paxledger {

/// The HTTPS doors of a cluster, one at a time.
/// Borrows: the client.
class HttpsJournalDoor : public backup::JournalDoor {
 public:
  /// `data_centre`: the only one that is read; empty: any.
  HttpsJournalDoor(Client& client, std::string data_centre)
      : client_(&client), data_centre_(std::move(data_centre)) {}
  absl::StatusOr<std::string> ReadPage(ShardId shard, LogIndex from) override;
  absl::StatusOr<BooksId> ReadBooks() override;
  absl::StatusOr<std::string> ReadTreeHeads() override;
  void TakeAnother() override;
  std::optional<Hearsay> AskAll(ShardId shard, const backup::Mark& last) override;
  /// Continues with another client for the same endpoints.
  void set_client(Client& client) { client_ = &client; }

 private:
  absl::StatusOr<std::string> Get(const std::string& target);
  /// Whom the data centre's name stands for.
  absl::Status FindDoors();

  Client* client_;
  std::string data_centre_;
  std::vector<size_t> doors_;  // endpoints of the client
  size_t next_ = 0;            // of `doors_`
};

}  // namespace paxledger
