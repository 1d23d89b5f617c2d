#pragma once

#include <cstdint>
#include <optional>

#include "base/bytes.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/calendar.h"

namespace paxledger {

/// What an amount or a date went beyond. Recorded in the log: numbers are stable and never reused.
enum class Bound : uint8_t {
  kNone = 0,
  kOverdraft = 1,
  kPayment = 2,  // the three limits on spending
  kDay = 3,
  kMonth = 4,
  kRefund = 5,  // `limit` is what was paid
  kPeriod = 6,
};

/// What a shard knew when it refused. It stays with the id, so that a repetition hears the same (corrections.md rule 1).
/// Format:  docs/internals/formats.md#commands
struct RefusalFigures {
  LogTime at;
  std::optional<Side> side;  // of the transfer: the account at fault
  Bound bound = Bound::kNone;
  Amount limit = 0;
  Amount left = 0;      // at best, so the amount is above it
  LogTime resets_at;    // kDay, kMonth
  Date closed_through;  // kPeriod
  friend bool operator==(const RefusalFigures&, const RefusalFigures&) = default;
};

void WriteRefusalFigures(ByteWriter& out, const RefusalFigures& figures);
RefusalFigures ReadRefusalFigures(ByteReader& in);

}  // namespace paxledger
