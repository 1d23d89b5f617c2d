#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "ledger/calendar.h"

/// The rules by which usage is counted (docs/reference/usage.md), as pure functions.
namespace paxledger::warehouse {

/// Also the difference of two counts, which can be negative.
struct Usage {
  int64_t transactions = 0;
  int64_t legs = 0;
  int64_t declines = 0;
  int64_t new_accounts = 0;
  int64_t journal_bytes = 0;

  Usage& operator+=(const Usage& other);
  friend bool operator==(const Usage&, const Usage&) = default;
};

struct DayUsage {
  Date day;
  Usage usage;
  friend bool operator==(const DayUsage&, const DayUsage&) = default;
};

Date UtcDay(LogTime at);

/// A command in the journal of its id's home shard. Only that shard counts a transaction.
struct IdEvent {
  enum class Kind : uint8_t {
    kExecuted,     // an Execute that committed
    kNotExecuted,  // any other Execute: a decline, a retry, a conflict, or an attempt that was blocked
    kPrepared,     // a Prepare, whatever the vote was
    kResolved,     // a Resolve; also a cancellation
    kCommitted,    // a Finish
    kDeclined,     // likewise
    kAbandoned,    // a Finish that says aborted or conflict
  };
  Kind kind = Kind::kResolved;
  uint64_t digest = 0;  // the first bytes of the body's
  uint32_t attempt = 1;
  LogTime at{};        // the commit time, or else that of the entry
  uint32_t legs = 0;   // of the body, if the command has one
  uint32_t bytes = 0;  // likewise, of the command
};

/// What the commands so far say about an id.
struct IdState {
  /// Stored: never reuse a number.
  enum class Phase : uint8_t {
    kUnused = 0,
    kIdle = 1,     // the attempt cannot commit, but a later one can
    kInDoubt = 2,  // the attempt waits for its Finish
    /// The journal does not tell a declined Execute from a blocked one. But only a blocked one gets a Finish or a later attempt.
    kCountedAsDecline = 3,
    kFinal = 4,
  };
  Phase phase = Phase::kUnused;
  uint64_t digest = 0;  // to which the id is bound (transactions.md rule 1)
  uint32_t attempt = 0;
  Date day{};  // of the attempt
  uint32_t legs = 0;
  uint32_t bytes = 0;
  friend bool operator==(const IdState&, const IdState&) = default;
};

struct IdStep {
  IdState state;
  DayUsage undone{};  // takes back a decline that was none
  DayUsage added{};
};

/// Each id adds at most one transaction or one decline, however often its commands are repeated.
IdStep CountId(const IdState& before, const IdEvent& event);

/// Format:  docs/internals/formats.md#usage-state
std::string EncodeIdState(const IdState& state);
/// An empty text is an unused id. nullopt: the bytes are damaged.
std::optional<IdState> DecodeIdState(std::string_view bytes);

}  // namespace paxledger::warehouse
