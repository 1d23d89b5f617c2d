#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "txn/write/write_gate.h"

/// The stored status of a ledger, and the rules by which it changes (ADR 0078). All functions are pure.
namespace paxledger {

inline constexpr std::string_view kStatusRows = "status:";
std::string StatusRowId(std::string_view ledger);

/// "active", "suspended" or "deleted".
std::string_view LedgerStateName(LedgerState state);

/// A ledger that has no row is active.
/// Units:   times are microseconds of the wall clock.
/// Format:  docs/internals/formats.md#ledger-statuses
struct LedgerStatus {
  /// How far a deletion has come.
  enum class Cleanup : uint8_t { kBegun, kAccessEnded, kErasing, kErased };

  std::string ledger{};
  LedgerState state = LedgerState::kActive;
  std::string reason{};
  int64_t changed_us = 0;
  std::string changed_by{};   // the name of a credential
  bool is_confirmed = false;  // kSuspended: no write that it forbids can commit any more
  std::string writer{};       // kSuspended: see WriteAccess and `WriterName`
  std::string copy_of{};
  // Only with kDeleted.
  int64_t erase_at_us = 0;
  Cleanup cleanup = Cleanup::kBegun;
  uint32_t erase_shard = 0;  // kErasing: the search for the ledger's subjects goes on in this shard...
  uint64_t erase_entry = 0;  // ...after this entry of its journal
  /// Grows with each write, because a write of equal bytes would not give the row a new version.
  uint64_t revision = 0;

  WriteAccess access() const { return {state, writer}; }
  bool is_suspending() const { return state == LedgerState::kSuspended && !is_confirmed; }
  friend bool operator==(const LedgerStatus&, const LedgerStatus&) = default;
};

std::string EncodeLedgerStatus(const LedgerStatus& status);
std::optional<LedgerStatus> DecodeLedgerStatus(std::string_view json);

/// What an operator asks for.
struct StatusRequest {
  LedgerState state = LedgerState::kActive;
  std::optional<std::string> reason{};  // nullopt: it stays, unless the ledger was or becomes active
  std::string by{};
  int64_t now_us = 0;
  std::string writer{};                  // kSuspended
  std::optional<std::string> copy_of{};  // kSuspended; nullopt: it stays
  bool undeletes = false;                // kSuspended
  int64_t undelete_us = 0;               // kDeleted: for how long that will be possible
};

/// The status after the request. It equals `current` if the request changes nothing.
/// Errors: kNotFound            the ledger is deleted
///         kFailedPrecondition  a deletion needs a confirmed suspension without a writer
absl::StatusOr<LedgerStatus> NextStatus(const LedgerStatus& current, const StatusRequest& request);

/// The other ledgers that have a history in common with `own`: its source, its copies, and theirs. If two of them were active, both would
/// pay the same scheduled transfers.
std::set<std::string> RelativesOf(const LedgerStatus& own, const std::vector<LedgerStatus>& all);

}  // namespace paxledger
