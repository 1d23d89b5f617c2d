// What agrees in amounts and days alone.
#include <algorithm>
#include <bit>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "audit/reconcile/matching.h"
#include "base/bytes.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

using enum OpenLines::Side;
using Side = OpenLines::Side;
constexpr auto kProposed = LineGroup::Kind::kProposed;
constexpr size_t kSubsetLinesMax = 12;  // among 25, chance alone finds many
constexpr size_t kSearchesMax = 20'000;

Side Other(Side side) { return side == kOurs ? kTheirs : kOurs; }

/// Whether some line would be paired with one of another reference. Words without a number describe, and name nothing.
bool Contradict(const OpenLines& open, const OpenLines::Both& lines) {
  std::map<std::string, int64_t> surplus;
  for (Side side : {kOurs, kTheirs}) {
    for (size_t number : lines[side]) {
      const MoneyLine& line = open.lines(side)[number];
      if (line.reference != line.id && files::HasDigit(line.reference))
        surplus[PlainReference(line.reference)] += side == kOurs ? 1 : -1;
    }
  }
  int64_t unpaired = 0;
  for (const auto& [reference, count] : surplus) unpaired += std::abs(count);
  return unpaired > std::ssize(lines[kOurs]);
}

/// Equal amounts with no more than `gap` days between one and the next; as many on both sides are one proposal, so none is paired crosswise.
void ProposeEqual(OpenLines& open, int64_t gap) {
  std::vector<std::tuple<WideAmount, int64_t, Side, size_t>> all;
  for (Side side : {kOurs, kTheirs}) {
    for (size_t line : open.Left(side))
      all.emplace_back(SignedAmountOf(open.lines(side)[line]), open.lines(side)[line].day, side, line);
  }
  std::ranges::sort(all);
  OpenLines::Both run;
  for (size_t i = 0; i < all.size(); ++i) {
    const auto [amount, day, side, line] = all[i];
    run[side].push_back(line);
    if (i + 1 < all.size() && std::get<0>(all[i + 1]) == amount && std::get<1>(all[i + 1]) - day <= gap)
      continue;
    const bool near = std::ranges::equal(run[kOurs], run[kTheirs],
                                         [&](size_t ours, size_t theirs) { return open.Near(ours, theirs); });
    if (near && !Contradict(open, run)) open.Add(kProposed, "amount", run);
    run = {};
  }
}

/// Several lines of one side that make one line of the other.
class SumSearch {
 public:
  SumSearch(OpenLines& open, Side many)
      : open_(open), many_(many), left_(open.Left(many)), singles_(open.Left(Other(many))) {
    for (size_t line : singles_) by_amount_.emplace(SignedAmountOf(single(line)), single(line).day, line);
  }

  void Batches() {
    std::map<std::string_view, std::vector<size_t>> batches;
    for (size_t number : left_) {
      const MoneyLine& line = open_.lines(many_)[number];
      batches[line.batch_id.empty() ? line.reference : line.batch_id].push_back(number);
    }
    batches.erase("");
    for (const auto& [name, lines] : batches) Offer("batch_sum", lines, SumOf(open_.lines(many_), lines));
  }

  void RunsOfDays() {
    std::vector<std::pair<size_t, WideAmount>> days;  // where each begins, and the sum before that
    WideAmount sum;
    for (size_t i = 0; i < left_.size(); sum.Add(SignedAmountOf(open_.lines(many_)[left_[i++]]))) {
      if (i == 0 || DayOf(left_[i]) != DayOf(left_[i - 1])) days.emplace_back(i, sum);
    }
    days.emplace_back(left_.size(), sum);
    for (size_t first = 0; first + 1 < days.size(); ++first) {
      const auto [begin, before] = days[first];
      for (size_t end = first + 1;
           end < days.size() && DayOf(left_[days[end].first - 1]) - DayOf(left_[begin]) <= kPayoutDays;
           ++end) {
        if (!Offer("days_sum", std::span(left_).subspan(begin, days[end].first - begin),
                   days[end].second - before))
          continue;
        first = end - 1;
        break;
      }
    }
  }

  void Subsets() {
    size_t searches = 0;
    for (size_t one : singles_) {
      const auto from = [&](int64_t days) {
        return std::ranges::lower_bound(left_, single(one).day + days, {},
                                        [&](size_t line) { return DayOf(line); });
      };
      const std::span window(from(-open_.days()), from(open_.days() + 1));
      if (window.size() < 2 || window.size() > kSubsetLinesMax || !open_.IsOpen(Other(many_), one) ||
          ++searches > kSearchesMax)
        continue;
      std::vector<size_t> lines(window.begin(), window.end());
      std::erase_if(lines, [&](size_t line) { return !open_.IsOpen(many_, line); });
      std::vector<WideAmount> sums(size_t{1} << lines.size());
      for (size_t set = 1; set < sums.size(); ++set)
        sums[set] = sums[set & (set - 1)] +
                    SignedAmountOf(open_.lines(many_)[lines[static_cast<size_t>(std::countr_zero(set))]]);
      const WideAmount wanted = SignedAmountOf(single(one));
      if (std::ranges::count(sums, wanted) != 1) continue;
      std::vector<size_t> subset;
      for (auto set = static_cast<size_t>(std::ranges::find(sums, wanted) - sums.begin()); set != 0;
           set &= set - 1)
        subset.push_back(lines[static_cast<size_t>(std::countr_zero(set))]);
      Offer("subset_sum", subset, wanted);
    }
  }

 private:
  const MoneyLine& single(size_t line) const { return open_.lines(Other(many_))[line]; }
  int64_t DayOf(size_t line) const { return open_.lines(many_)[line].day; }

  /// To the line of that amount, where just one is near the last of them.
  bool Offer(std::string_view rule, std::span<const size_t> lines, WideAmount sum) {
    if (lines.size() < 2) return false;
    const int64_t day = DayOf(lines.back());
    const auto first = by_amount_.lower_bound({sum, day - open_.days(), 0}),
               end = by_amount_.upper_bound({sum, day + open_.days(), SIZE_MAX});
    if (first == end || std::next(first) != end) return false;
    OpenLines::Both group;
    group[many_].assign(lines.begin(), lines.end());
    group[Other(many_)] = {std::get<2>(*first)};
    open_.Add(kProposed, rule, std::move(group));
    by_amount_.erase(first);
    return true;
  }

  OpenLines& open_;
  Side many_;
  std::vector<size_t> left_, singles_;
  std::set<std::tuple<WideAmount, int64_t, size_t>> by_amount_;
};

}  // namespace

void Propose(OpenLines& open) {
  for (int64_t gap : {int64_t{0}, open.days(), int64_t{INT64_MAX}}) ProposeEqual(open, gap);
  for (const auto search : {&SumSearch::Batches, &SumSearch::RunsOfDays, &SumSearch::Subsets}) {
    for (Side many : {kOurs, kTheirs}) (SumSearch(open, many).*search)();
  }
}

}  // namespace paxledger::audit
