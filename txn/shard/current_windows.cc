#include "txn/shard/current_windows.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/check.h"
#include "base/mark.h"
#include "ledger/posting.h"
#include "ledger/spending.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

enum class Purpose : uint8_t { kVote, kRead };

/// Adds the lines of `rest` in entries after `boundary`, newest first, without advices. `rest` keeps those that were not added, also after an
/// error. Its entry is 0 if none of them counts.
absl::Status AddLinesAfter(ShardState& state, LogIndex boundary, LineRange* rest, LineSum* sum) {
  while (rest->entry > boundary) {
    const absl::StatusOr<const EntryRow*> row = state.statements.Row(rest->entry);
    if (!row.ok()) return row.status();
    if (rest->slot >= (*row)->postings.size()) return absl::DataLossError("a chain of postings is broken");
    const Posting& posting = (*row)->postings[rest->slot];
    if ((*row)->transactions[posting.transaction].committed_at >= rest->since)
      (posting.side == Side::kDebit ? sum->debits : sum->credits) += posting.amount - posting.exempt;
    const PostingPlace next = posting.older_until < rest->since ? PostingPlace{} : posting.previous;
    *rest = {next.index, next.slot, rest->since};
  }
  return absl::OkStatus();
}

/// A vote stops at the last archived entry, which is the same on all replicas, even if this one still has older rows.
absl::StatusOr<LineSum> SumForVote(ShardState& state, const LineRange& range) {
  LineSum sum{range};
  LineRange rest = range;
  const absl::Status added = AddLinesAfter(state, state.archive.archived_through(), &rest, &sum);
  if (!added.ok()) StopOnDamage(added);
  if (rest.entry == LogIndex{}) return sum;
  const LineSum* archived = state.line_sums.Require(rest);
  if (archived == nullptr) return absl::FailedPreconditionError("the log has no sum of the archived lines");
  return LineSum{range, sum.debits + archived->debits, sum.credits + archived->credits};
}

/// The account's posted total on its spending side, of the lines that were committed before `at`, without advices.
absl::StatusOr<Amount> PostedBefore(ShardState& state, const CachedAccount& account, Side side, LogTime at,
                                    Purpose purpose) {
  const bool debits = side == Side::kDebit;
  const Totals& totals = account.account.totals;
  const Amount all = (debits ? totals.debits_posted : totals.credits_posted) - account.chain.exempt;
  if (account.chain.lines == 0 || account.chain.latest < at) return all;
  const absl::StatusOr<std::optional<StatementTable::ChainPoint>> cell =
      state.statements.FirstClosedAt(account.key, LogTime{at.value - 1}, state.applied);
  if (!cell.ok()) StopOnDamage(cell.status());
  const StatementTable::ChainPoint start = cell->value_or(StatementTable::ChainPoint{
      {}, account.chain.newest, totals.debits_posted, totals.credits_posted, account.chain.exempt});
  const LineRange range{start.place.index, start.place.slot, at};
  const absl::StatusOr<LineSum> later =
      purpose == Purpose::kVote ? SumForVote(state, range) : SumLines(state, range);
  if (!later.ok()) return later.status();
  return (debits ? start.debits_posted - later->debits : start.credits_posted - later->credits) -
         start.exempt;
}

/// `window` has only its bounds.
absl::StatusOr<SpendingWindow> Recounted(ShardState& state, const CachedAccount& account,
                                         SpendingWindow window, Purpose purpose) {
  Mark("limit.window_recounted");
  const Side side = SpendingSide(account.account);
  const absl::StatusOr<Amount> before = PostedBefore(state, account, side, window.since, purpose);
  if (!before.ok()) return before.status();
  const Totals totals = TotalsForSpending(state, account);
  const Amount used = side == Side::kDebit ? totals.debits_posted + totals.debits_pending
                                           : totals.credits_posted + totals.credits_pending;
  window.spent = used - account.chain.exempt - *before;
  window.has_all_holds = IsActive(Feature::kTenants, state.level);
  Account reserved;
  reserved.windows = Boxed(SpendingWindows{window, window});
  for (const OpenTry* open : account.reservations) {
    for (const ReservedLeg& leg : open->legs) {
      if (leg.account == &account) Reserve(reserved, leg.leg);
    }
  }
  return reserved.windows->day;
}

absl::StatusOr<SpendingWindows> CountWindows(ShardState& state, const CachedAccount& account, LogTime at,
                                             Purpose purpose) {
  const Calendar& calendar = state.rules.Of(LedgerOfKey(account.key)).rules.calendar;
  const SpendingWindows& kept = *account.account.windows;
  if (!state.strict()) return WindowsAt(kept, calendar, at);
  SpendingWindows windows = WindowsAt({}, calendar, at);
  absl::Status status;
  for (SpendingWindow SpendingWindows::* which : {&SpendingWindows::day, &SpendingWindows::month}) {
    const SpendingWindow& last = kept.*which;
    SpendingWindow& window = windows.*which;
    if (last.until <= window.since) continue;  // nothing was spent in the current one
    const absl::StatusOr<SpendingWindow> counted =
        last.since == window.since ? SpendingWindow{last.since,    window.until, last.spent,
                                                    last.in_doubt, last.freed,   last.has_all_holds}
                                   : Recounted(state, account, window, purpose);
    status.Update(counted.status());
    window = counted.value_or(window);
  }
  if (!status.ok()) return status;
  return windows;
}

}  // namespace

Totals TotalsForSpending(ShardState& state, const CachedAccount& account) {
  Totals totals = account.account.totals;
  if (!IsActive(Feature::kOrderChecks, state.level)) return totals;
  const Side side = SpendingSide(account.account);
  const bool debits = side == Side::kDebit;
  const HeldTotals& holds = state.follow_ups.holds().totals();
  WideAmount held = holds.Of(account, side, HeldTotals::Kind::kPayments);
  // A pending refund is not spending, and its release frees nothing.
  if (!IsActive(Feature::kTenants, state.level))
    held = held + holds.Of(account, side, HeldTotals::Kind::kRefunds);
  const WideAmount room = ~Amount{0} - (debits ? totals.debits_posted : totals.credits_posted);
  (debits ? totals.debits_pending : totals.credits_pending) = std::min(held, room).low;
  return totals;
}

std::optional<SpendingWindows> CountFirstWindows(ShardState& state, const CachedAccount& account,
                                                 LogTime at) {
  const SpendingWindows bounds = WindowsAt({}, state.rules.Of(LedgerOfKey(account.key)).rules.calendar, at);
  const absl::StatusOr<SpendingWindow> day = Recounted(state, account, bounds.day, Purpose::kVote);
  const absl::StatusOr<SpendingWindow> month = Recounted(state, account, bounds.month, Purpose::kVote);
  return day.ok() && month.ok() ? std::optional(SpendingWindows{*day, *month}) : std::nullopt;
}

SpendingWindows CurrentWindows(ShardState& state, const CachedAccount& account, LogTime at) {
  const absl::StatusOr<SpendingWindows> windows = CountWindows(state, account, at, Purpose::kVote);
  Check(windows.ok(), "a vote is Blocked while it lacks a sum over archived lines");
  return *windows;
}

bool CanCountWindows(ShardState& state, const CachedAccount& account, LogTime at) {
  return CountWindows(state, account, at, Purpose::kVote).ok();
}

absl::StatusOr<SpendingWindows> ReadWindows(ShardState& state, const CachedAccount& account, LogTime at) {
  return CountWindows(state, account, at, Purpose::kRead);
}

absl::StatusOr<LineSum> SumLines(ShardState& state, const LineRange& range) {
  RecentLineSums& computed = state.line_sums.computed();
  LineSum sum{range};
  LineRange rest = range;
  if (absl::Status added = AddLinesAfter(state, state.archive.pruned_through(), &rest, &sum); !added.ok())
    return added;
  if (rest.entry == LogIndex{}) return sum;
  if (computed.Find(rest) == nullptr) {
    LineSums::Unfinished walk = state.line_sums.TakeUnfinished(rest);
    if (absl::Status added = AddLinesAfter(state, LogIndex{}, &walk.rest, &walk.sum); !added.ok()) {
      state.line_sums.KeepUnfinished(walk);
      return added;
    }
    computed.Add(walk.sum);
  }
  const LineSum& pruned = *computed.Find(rest);
  return LineSum{range, sum.debits + pruned.debits, sum.credits + pruned.credits};
}

}  // namespace paxledger
