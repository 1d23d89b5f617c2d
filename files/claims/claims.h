#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "files/cells/day.h"
#include "files/cells/number.h"

namespace paxledger::files {

/// What a closing balance says about its day.
enum class Finality : uint8_t {
  kInterim = 0,  // of an intraday report, or of a page that is not the last
  kLatest = 1,   // of a download: a later download of that day may have more rows
  kFinal = 2,
};

struct StatedTotal {
  enum class Of : uint8_t { kCredits, kDebits, kEntries, kNet, kUnspecified };
  Of of = Of::kUnspecified;
  std::optional<Number> sum{};
  std::optional<uint64_t> count{};
  std::string place{};  // empty: that of the statement
};

/// Sums have no sign.
struct RowTotals {
  Number credits{}, debits{};
  uint64_t credit_count = 0, debit_count = 0;

  void Add(const Number& amount) {
    (amount.sign() < 0 ? debits : credits) += amount.Abs();
    ++(amount.sign() < 0 ? debit_count : credit_count);
  }
};

/// What one statement says about itself. Every reader fills this record, and leaves out what its file does not state.
struct Claims {
  uint64_t line = 0;
  std::string account{};
  std::string currency{};
  std::optional<Day> first_day{}, last_day{};
  std::optional<uint64_t> number{}, page{};
  bool opens_midway = false;  // its opening balance is that of a page
  bool has_next_page = false;
  std::optional<Number> opening{}, closing{};
  Finality finality = Finality::kFinal;
  std::vector<StatedTotal> totals{};

  // What the reader found, and the claims are compared with:
  uint64_t file = 0;              // tells the statements of different files apart
  std::optional<Number> moved{};  // by the booked rows; nullopt: they cannot be compared with the balances
  std::vector<RowTotals>
      countings{};  // banks differ in which rows their totals count, so one of these must fit

  bool covers_its_period() const {
    return closing.has_value() && last_day.has_value() && finality != Finality::kInterim && !has_next_page;
  }
};

/// Writes the period, numbers and balances, which later files are compared with.
/// Format:  docs/internals/formats.md#imported-ids
void WriteClaims(ByteWriter& out, const Claims& claims);
Claims ReadClaims(ByteReader& in);

}  // namespace paxledger::files
