#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/report/report.h"
#include "clients/cpp/client.h"
#include "cluster/directory.h"
#include "ledger/account.h"

namespace paxledger {

/// What a node says of itself at `GET /v1/audit/status`.
struct NodeStatus {
  struct Digests {
    uint64_t index = 0;
    std::string journal_hash;
    std::string state_digest;
  };
  struct Clearing {
    uint32_t counterpart = 0;
    std::string asset;
    Totals totals;
  };
  struct AssetTotals {
    std::string asset;
    Totals totals;
  };
  struct Shard {
    uint32_t shard = 0;
    bool hosted = true;  // false: nothing but the owner is known of it here
    uint64_t applied = 0;
    uint64_t highest_seen = 0;
    uint64_t owner = 0;
    uint64_t in_doubt = 0;
    std::string divergence;  // since when, and where, its replicas have different states; empty: they do not
    Digests digests;         // at `applied`
    std::optional<Digests> digests_at;  // at the index that was asked for
    std::vector<AssetTotals> totals;
    std::vector<Clearing> clearing;
  };

  struct LedgerLoad {
    std::string ledger;
    uint64_t requests = 0;
    uint64_t rejected = 0;
  };

  std::string endpoint;
  /// Not OK: nothing else is known.
  absl::Status failure;
  std::string cluster_id;
  BooksId books;  // of no id: an older release does not say it
  std::string data_centre;
  bool has_quorum = false;
  int64_t clock_offset_us = 0;
  uint64_t disk_bytes = 0;
  std::string disk_standing;                           // empty: an older release does not say it
  std::vector<std::string> disk_waits_for;             // nodes that must answer before this one votes
  std::vector<audit::TrustedDiskFacts> trusted_disks;  // in the whole cluster
  size_t peers_up = 0;
  std::vector<Shard> shards;
  std::optional<std::vector<LedgerLoad>> busiest_ledgers;  // only `GET /v1/cluster/status` has them

  uint64_t applied_total() const;
  uint64_t in_doubt_total() const;
};

/// Of an answer that has them: the member `trusted_disks`.
std::vector<audit::TrustedDiskFacts> ReadTrustedDisks(const boost::json::object& object);

/// Errors: kInternal  not such a document
[[nodiscard]] absl::StatusOr<NodeStatus> ParseNodeStatus(std::string_view json);

/// Asks every endpoint at once; `indexes`, by shard, are those whose digests are wanted.
std::vector<NodeStatus> ReadNodeStatuses(Client& client, const std::vector<uint64_t>& indexes);

/// The same for a caller with either `audit:read` or `cluster:read`. Digests and totals may be missing.
std::vector<NodeStatus> ReadNodeHealth(Client& client);

/// Asks every endpoint for `GET /v1/cluster/status`, which needs `cluster:read`.
std::vector<NodeStatus> ReadClusterStatuses(Client& client);

}  // namespace paxledger
