#include "audit/fold/spending.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

constexpr size_t kDays = 0;
constexpr size_t kMonths = 1;

Span Around(const BusinessDays& days, size_t series, int64_t at_us) {
  return series == kDays ? days.DayAround(at_us) : days.MonthAround(at_us);
}

}  // namespace

Spending::Window* Spending::Series::Find(int64_t at_us) {
  const auto found =
      std::find_if(windows.begin(), windows.end(), [at_us](const Window& w) { return w.span.Has(at_us); });
  return found == windows.end() ? nullptr : &*found;
}

void Spending::Settle(const Place& place, std::string_view key, const FoldedAccount& account,
                      const BusinessDays& days, const std::optional<PostedBefore>& before) {
  if (!account.settings.thresholds->LimitSpending()) {
    if (account.version > 1) accounts_.Erase(key);
    return;
  }
  if (accounts_.Find(key) != nullptr) return;  // other limits keep the sums
  Spender& spender = accounts_[key];
  if (!before.has_value() || !account.normal_side.has_value()) return;
  // The first windows count from their beginning, and all open holds except pending refunds and advices.
  const bool debits = *account.normal_side == Side::kCredit;
  const Amount posted = debits ? account.totals.debits_posted : account.totals.credits_posted;
  Amount pending = debits ? account.totals.debits_pending : account.totals.credits_pending;
  pending -= refunds_.Find(kRefundsUnknown) != nullptr ? pending : std::min(pending, refunds_.Get(key).held);
  const Advices advices = advices_.Get(key);
  for (size_t series : {kDays, kMonths}) {
    const Span span = Around(days, series, place.at_us);
    Amount in_window = posted - std::min(posted, series == kDays ? before->day : before->month);
    // If one advice is in the window, all may be.
    if (advices.latest_us >= span.since_us) in_window -= std::min(in_window, advices.posted);
    const Span with_older_holds{0, span.until_us};
    spender.series[series].windows.push_back({with_older_holds, in_window + pending});
  }
}

void Spending::AddAdvice(std::string_view account, Amount amount, int64_t committed_at_us) {
  Advices& advices = advices_[account];
  advices = {advices.posted + amount, std::max(advices.latest_us, committed_at_us)};
}

void Spending::ChangeCalendar(const Place& place, std::string_view ledger, const BusinessDays& before,
                              const BusinessDays& now) {
  const std::string prefix = KeyOf(ledger, "");
  for (size_t series : {kDays, kMonths}) {
    const Span begun = Around(before, series, place.at_us);
    const bool cut_across = begun != Around(now, series, place.at_us);
    accounts_.Update(prefix, [&](Spender& spender) {
      Series& of = spender.series[series];
      // A replica keeps the window that it has begun until its old end.
      of.counts_from_us = std::max(of.counts_from_us, cut_across ? begun.until_us : begun.since_us);
      if (!cut_across) return;
      of.windows.clear();
      findings_.LeaveOut("spending limits in the day and month in which a ledger's calendar changed");
    });
  }
}

bool Spending::Spend(const Place& place, const Payment& payment, const Thresholds& limits,
                     const BusinessDays& days) {
  Spender* found = accounts_.Find(payment.account);
  if (found == nullptr) return false;
  Spender& spender = *found;
  spender.paid = (spender.paying == payment.digest ? spender.paid : 0) + payment.amount;
  spender.paying = payment.digest;
  Judge(place, payment, "one payment", limits.payment, spender.paid);
  bool begun = false;
  for (size_t series : {kDays, kMonths}) {
    Series& of = spender.series[series];
    if (payment.voted_at_us < of.counts_from_us) continue;
    Window* window = of.Find(payment.voted_at_us);
    if (window == nullptr) {
      window = &of.windows.emplace_back(Window{Around(days, series, payment.voted_at_us), 0});
      begun = true;
    }
    window->spent += payment.amount;
    Judge(place, payment, series == kDays ? "a day" : "a month", series == kDays ? limits.day : limits.month,
          window->spent);
  }
  return begun;
}

void Spending::Judge(const Place& place, const Payment& payment, std::string_view of,
                     std::optional<Amount> limit, Amount spent) {
  if (!limit.has_value() || spent <= *limit || payment.forced) return;
  Finding finding;
  finding.check = Check::kLimitsHold;
  finding.shard = place.shard;
  finding.index = place.index;
  finding.ids = {NameOfKey(payment.account), NameOfKey(payment.transaction)};
  finding.expected = absl::StrCat(AmountText(*limit), " at most");
  finding.found = AmountText(spent);
  finding.text =
      absl::StrCat("account ", NameOfKey(payment.account), " spent more than its limit for ", ToAbsl(of));
  findings_.Add(std::move(finding));
}

void Spending::Free(std::string_view account, int64_t voted_at_us, Amount amount) {
  Spender* found = accounts_.Find(account);
  if (found == nullptr) return;
  for (Series& of : found->series) {
    if (Window* window = of.Find(voted_at_us)) window->spent -= std::min(window->spent, amount);
  }
}

void Spending::ChangeUncountedHolds(std::string_view account, const Moved& moved) {
  if (moved.held == moved.released) return;
  Amount& held = refunds_[account].held;
  held += moved.held - moved.released;
  if (held == 0) refunds_.Erase(account);
}

void Spending::Forget(std::string_view account, int64_t oldest_vote_us) {
  Spender* found = accounts_.Find(account);
  if (found == nullptr) return;
  for (Series& of : found->series)
    std::erase_if(of.windows, [&](const Window& window) { return window.span.until_us <= oldest_vote_us; });
}

}  // namespace paxledger::audit
