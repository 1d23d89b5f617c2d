#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "absl/container/inlined_vector.h"
#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "ledger/calendar.h"
#include "txn/context/ledger_requests.h"
#include "txn/shard/state/shard_values.h"

namespace paxledger {

// The rows of the day index.
// Errors: kDataLoss  a row is damaged
// Format: docs/internals/formats.md#day-index

inline constexpr size_t kLinesPerRow = 64;
/// Sums of levels 0 to 2 cover 1, 32 and 1,024 days.
inline constexpr int kTopSumLevel = 2;
inline constexpr int kBitsPerSumLevel = 5;
/// The row of this level has sums of single days that the other levels do not include yet.
inline constexpr int kRecentSumLevel = 3;

/// A line of an account. `transaction` points into its source.
struct DayLine {
  Amount amount = 0;
  std::string_view transaction{};
  LogTime committed_at{};
  VotePosition body{};
  uint32_t rank = 0;  // see LineKey
  Side side = Side::kDebit;
  bool is_ordered_by_vote = false;
  bool is_late = false;  // a line that the account got before it may sort after it

  auto order() const {
    return std::tuple(committed_at, is_ordered_by_vote ? body : VotePosition{}, transaction, rank);
  }
  LineKey key() const;
};

struct DaySum {
  PostedSums sums;
  LogTime latest;        // commit time among its lines
  Date last = kDateMin;  // day among them

  void Add(const DaySum& more);
};
using DaySums = absl::InlinedVector<DaySum, 2>;

inline Amount& SumOfSide(PostedSums& sums, Side side) {
  return side == Side::kDebit ? sums.debits : sums.credits;
}
uint32_t SpanOfDay(Date date, int level);
/// Of the first four bytes.
Date DayInKey(std::string_view bytes);

class DayKeys {
 public:
  explicit DayKeys(std::string prefix) : prefix_(std::move(prefix)) {}

  /// The prefix of an account's lines of one day.
  std::string Lines(std::string_view account, Date date) const;
  /// A row has the key of its last line.
  std::string Line(std::string_view account, Date date, const LineKey& line) const;
  std::string Sum(std::string_view account, int level, uint32_t span) const;
  std::string EndOfSums() const;
  std::string Moved(Date date, std::string_view account) const;

 private:
  std::string Begin(char kind, std::string_view account) const;

  std::string prefix_;
};

void WritePackedLine(ByteWriter& out, const DayLine& line);
[[nodiscard]] absl::Status ReadPackedLines(std::string_view packed, std::vector<DayLine>* lines);
/// `lines` ascend. A single line has the layout of format level 12.
std::string EncodeLinesRow(std::span<const DayLine> lines);
/// Appends the lines of a row. `line_key` is its key after the day.
[[nodiscard]] absl::Status DecodeLinesRow(std::string_view line_key, std::string_view value,
                                          std::vector<DayLine>* lines);

std::string EncodeDaySums(const DaySums& sums);
absl::StatusOr<DaySums> DecodeDaySums(std::string_view value);

}  // namespace paxledger
