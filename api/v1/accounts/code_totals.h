#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/wire/limits.h"
#include "txn/context/ledger_requests.h"

/// An account's totals by code, while its statement is read (accounting.md rule 15).
/// Format:  docs/internals/formats.md#cursors
namespace paxledger {

/// Which code counts if a line and its original both have one.
enum class PreferredCode : uint8_t { kOwn, kOriginal };

struct CodeTotal {
  uint64_t lines = 0;
  PostedSums sums;
  friend bool operator==(const CodeTotal&, const CodeTotal&) = default;
};

/// One pass over the statement. It sums the first kCodesMax codes after `after_code`.
struct CodeTotals {
  static constexpr size_t kCodesMax = limits::kTotalsCodesMax;

  LogTime cut;           // the lines were committed by this time
  uint64_t edition = 0;  // of the calendar
  std::optional<std::string> after_code{};
  std::optional<DayLinesRequest::Place> last_line{};     // nullopt: the pass has not begun
  std::map<std::string, CodeTotal, std::less<>> rows{};  // the empty code stands for none
  bool has_later_codes = false;

  /// `line` is the next line of the statement by business day.
  void Add(const StatementLine& line, PreferredCode preferred);
  /// After the last line, if `has_later_codes`: the pass for the next codes.
  CodeTotals NextPass() const;

  std::string Encode() const;
  /// nullopt: `Encode` cannot have written these bytes.
  static std::optional<CodeTotals> Decode(std::string_view bytes);
};

}  // namespace paxledger
