#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/auth/keyring.h"
#include "services/system_tables/system_table.h"

namespace paxledger {

/// The hour in which each proof of a key was last shown to any node, by the proof's number.
using LastUses = std::map<uint32_t, int64_t>;

/// Stores the cluster's API keys and token blocks, and keeps this node's keyring up to date with what it reads.
/// One write makes a change: to the row `head`, which holds it whole. It is copied to the row of its record before the next change
/// replaces it. So a writer may die at any point, and a node that reads `head` knows whether it lacks anything.
/// Errors:  those of `SystemTable`; kDataLoss if a row cannot be decoded.
/// Threads: that of the rows.
class AccessStore {
 public:
  struct Head {
    SystemRow<AccessChange> row;               // the last change
    std::shared_ptr<const AccessList> list{};  // has every change that was acknowledged before the read

    uint64_t number() const { return row.value.has_value() ? row.value->number : 0; }
  };

  AccessStore(SystemRows& rows, Keyring& keyring, Clock& clock);

  Task<absl::StatusOr<Head>> Read(Deadline deadline);
  /// Makes `record` the change that follows `head`. False: another writer was first.
  Task<absl::StatusOr<bool>> Append(Head head, std::variant<KeyRecord, TokenRefusal> record,
                                    Deadline deadline);

  Task<absl::StatusOr<LastUses>> ReadLastUses(std::string key, Deadline deadline);
  /// By the names of the keys.
  Task<absl::StatusOr<std::map<std::string, LastUses>>> ListLastUses(std::vector<std::string> keys,
                                                                     Deadline deadline);
  static std::string RowOfUses(std::string_view key);
  /// Stores which proofs this node has seen. The first node to see a proof in an hour writes it.
  Task<void> RecordUses(Deadline deadline);

 private:
  Task<absl::Status> ReadRecords(AccessList* list, Deadline deadline);
  /// `list` lacks nothing before `change`.
  void Install(AccessList list, const std::optional<AccessChange>& change);

  SystemTable<AccessChange> changes_;
  SystemTable<LastUses> uses_;
  Keyring& keyring_;
  Clock& clock_;
};

}  // namespace paxledger
