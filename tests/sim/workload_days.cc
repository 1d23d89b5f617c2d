// What clients do where the ledger has days of seconds: dates, refunds in parts, plans, limits on spending, and closings.
#include <algorithm>
#include <array>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/civil_time.h"
#include "tests/sim/workload.h"

namespace paxledger::sim {
namespace {

constexpr int32_t kFarDays = 1'000;  // no run lives to see it
constexpr int kChangesTried = 6;

Date Plus(Date date, int64_t days) { return Date{date.value + static_cast<int32_t>(days)}; }

}  // namespace

Task<void> Workload::DaysOperation(uint32_t home) {
  const uint64_t roll = random_.Below(40);
  if (roll < 8) {
    co_await RefundInParts(home);
  } else if (roll < 11) {
    co_await RefundTransaction(home);
  } else if (roll < 16) {
    co_await MakePlan(home);
  } else if (roll < 20) {
    tasks_.Spawn(SpendAroundMidnight(home));
  } else if (roll < 24) {
    co_await ChangeLimits(home, random_.Chance(3, 4) ? HotAccount() : AnyAccount());
  } else if (roll < 28) {
    CloseInARace(home);
  } else {
    co_await ReadByDate(home);
  }
}

// --- days -----------------------------------------------------------------------------------------------------------

// The run begins on one of the last days of a month; one of its days is an hour longer or shorter.
Task<void> Workload::SetCalendar() {
  const auto month_ends =
      static_cast<int32_t>(absl::CivilDay(2026, random_.Between(2, 13), 1) - absl::CivilDay(1970, 1, 1));
  const Date first = Plus(Date{month_ends}, -random_.Between(2, 4));
  const int64_t offset_us =
      SimClock::kEpochUs - first.value * plan_.day_us - random_.Between(0, plan_.day_us);
  const int64_t hour_us = plan_.day_us / (random_.Chance(1, 2) ? 24 : -24);
  const Date shifted = Plus(first, random_.Between(1, 5));
  days_ = BusinessDays(
      Calendar{"Sim/Short", 0, plan_.day_us, {{first, offset_us}, {shifted, offset_us + hour_us}}});
  RulesRequest rules{ledger(), days_.table(), AnySearchRules()};
  co_await ChangeRules(OtherMachine(0), std::move(rules), 0);
}

SearchRules Workload::AnySearchRules() {
  SearchRules rules;
  rules.reference = random_.Chance(1, 2);
  rules.amount = random_.Chance(3, 4);
  rules.refused = random_.Chance(3, 4);
  return rules;
}

Task<void> Workload::ChangeRules(uint32_t machine, RulesRequest request, int64_t after_us) {
  co_await SleepFor(strand_, absl::Microseconds(after_us));
  for (;; machine = OtherMachine(machine)) {
    ++requests_;
    const absl::StatusOr<LedgerRules> rules =
        co_await calls_.Call(machine, &AccountingService::ChangeRules, request);
    if (rules.ok()) co_return;
    co_await SleepFor(strand_, absl::Microseconds(random_.Between(1'000, 300'000)));
  }
}

Date Workload::Today() const { return days_.At(LogTime{SimClock::kEpochUs + cluster_.scheduler().now_us()}); }

void Workload::DateOn(Date date, Transfer* transfer) {
  transfer->effective_at_us = 0;
  transfer->extras.Edit().effective_on.reset();
  if (random_.Chance(1, 2)) {
    transfer->extras.Edit().effective_on = date;
    return;
  }
  const BusinessDays::Span day = days_.Day(date);
  const int64_t edge_us = random_.Chance(1, 2) ? day.begin.value : day.end.value - 1;
  transfer->effective_at_us =
      random_.Chance(1, 2) ? edge_us : random_.Between(day.begin.value, day.end.value - 1);
}

void Workload::DateSometimes(Transfer* transfer) {
  if (!random_.Chance(1, 4)) return;
  DateOn(Plus(Today(), random_.Chance(1, 10) ? random_.Between(-400, 400) : random_.Between(-2, 2)),
         transfer);
  if (random_.Chance(1, 8)) transfer->extras.Edit().concerns = Plus(Today(), -3);
}

Transaction Workload::Payment(const std::string& from, Amount amount) {
  Transaction body = NewTransaction();
  body.transfers.resize(1);
  Transfer& transfer = body.transfers.front();
  transfer.id = body.id;
  transfer.debit_account = from;
  transfer.amount = amount;
  return body;
}

void Workload::SendLater(Transaction body, int64_t after_us) {
  tasks_.Spawn(DriveLater(std::move(body), after_us));
}

Task<void> Workload::DriveLater(Transaction body, int64_t after_us) {
  co_await SleepFor(strand_, absl::Microseconds(after_us));
  co_await Drive(OtherMachine(0), Begin(std::move(body)));
}

// --- refunds --------------------------------------------------------------------------------------------------------

Transaction Workload::Refund(const Transfer& payment, Amount paid) {
  Transaction body = FollowUp(payment, TransferKind::kReverse);
  Transfer& refund = body.transfers.front();
  std::swap(refund.debit_account, refund.credit_account);
  refund.amount = paid;
  return body;
}

Task<void> Workload::RefundInParts(uint32_t home) {
  if (history_.ids() == 0) co_return;
  History::BodyId original = AnyKnownBody();
  if (random_.Chance(1, 2)) {
    const std::string& from = AnyAccount();
    original = Begin(Payment(from, 2 + random_.Below(100)));
    co_await Drive(home, original);
  }
  const Transaction body = history_.BodyOf(original);
  const Transfer& payment = body.transfers[random_.Below(body.transfers.size())];
  const bool posted = payment.kind == TransferKind::kMove || payment.kind == TransferKind::kPost;
  if (!posted || !history_.IsCommitted(original)) co_return;
  const Amount paid = body.transfers.size() == 1 ? history_.MovedBy(original) : payment.amount;
  const int64_t spread_us = random_.Chance(1, 2) ? 0 : 500'000;
  for (int64_t parts = random_.Between(2, 4); parts > 0; --parts) {
    Transaction part = Refund(payment, paid);
    Transfer& refund = part.transfers.front();
    const uint64_t kind = random_.Below(10);  // 0: the whole, as ever
    if (kind > 0) refund.extras.Edit().paid = paid;
    if (kind > 0) refund.amount = kind < 4 ? 0 : 1 + random_.Below(static_cast<uint64_t>(paid * 3 / 4 + 1));
    DateSometimes(&refund);
    SendLater(std::move(part), random_.Between(0, spread_us));
  }
}

Task<void> Workload::RefundTransaction(uint32_t home) {
  Transaction order{ledger(), absl::StrCat("o", ++names_), {}};
  for (int64_t count = random_.Between(2, 4); count > 0; --count) {
    order.transfers.push_back(NewTransfer());
    order.transfers.back().id = absl::StrCat(order.id, "~", order.transfers.size() - 1);
  }
  const History::BodyId original = Begin(order);
  co_await Drive(home, original);
  if (!history_.IsCommitted(original)) co_return;
  for (int64_t times = random_.Between(1, 2); times > 0; --times) {
    Transaction whole{ledger(), absl::StrCat("f", ++names_), {}};
    for (size_t i = order.transfers.size(); i-- > 0;) {
      const Transfer& payment = order.transfers[i];
      if (whole.transfers.size() >= 2 && random_.Chance(1, 4)) continue;
      Transfer refund = Refund(payment, payment.amount).transfers.front();
      refund.id = absl::StrCat(whole.id, "~", whole.transfers.size());
      refund.extras.Edit().paid = payment.amount;
      if (random_.Chance(1, 2)) refund.amount = (payment.amount + 1) / 2;
      whole.transfers.push_back(std::move(refund));
    }
    tasks_.Spawn(Drive(OtherMachine(0), Begin(std::move(whole))));
  }
}

// --- plans ----------------------------------------------------------------------------------------------------------

Task<void> Workload::MakePlan(uint32_t home) {
  const std::string& from = AnyAccount();
  const bool uncovered = random_.Chance(1, 6);
  Transaction body = Payment(from, uncovered ? 1'200 + random_.Below(2'000) : 1 + random_.Below(100));
  Transfer& plan = body.transfers.front();
  constexpr std::array<int32_t, 12> kAhead = {-1, 0, 0, 0, 0, 0, 1, 1, 1, 1, 2, kFarDays};
  const Date day = Plus(Today(), kAhead[random_.Below(kAhead.size())]);
  plan.kind = TransferKind::kPlan;
  plan.effective_at_us = 0;
  plan.extras = {};
  plan.extras.Edit().execute_on = day;
  if (random_.Chance(1, 6)) plan.extras.Edit().retry_until = Plus(day, 1);
  const Transfer planned = plan;
  const History::BodyId made = Begin(std::move(body));
  co_await Drive(home, made);
  if (!history_.IsCommitted(made)) co_return;
  const int64_t due_us = days_.Day(day).begin.value - SimClock::kEpochUs - cluster_.scheduler().now_us();
  const int64_t wait_us = std::clamp<int64_t>(due_us, 0, 2 * plan_.day_us);
  if (uncovered && random_.Chance(1, 2)) {
    Transaction cover = Payment(accounts_.front().key.id, planned.amount);
    cover.transfers.front().credit_account = from;
    SendLater(std::move(cover), wait_us + random_.Between(0, plan_.day_us));
  }
  for (int voids = random_.Chance(1, 3) ? 2 : 0; voids > 0; --voids) {
    const int64_t after_us = std::max<int64_t>(0, wait_us + random_.Between(-100'000, 400'000));
    SendLater(FollowUp(planned, TransferKind::kCancel), after_us);
  }
}

// --- limits ---------------------------------------------------------------------------------------------------------

SpendingLimits Workload::AnyLimits() {
  SpendingLimits limits;
  if (random_.Chance(1, 4)) limits.payment = 60 + random_.Below(200);
  if (random_.Chance(3, 4)) limits.day = 100 + random_.Below(400);
  if (random_.Chance(1, 3)) limits.month = 400 + random_.Below(2'000);
  return limits;
}

Task<void> Workload::ChangeLimits(uint32_t machine, std::string account) {
  const SpendingLimits limits = AnyLimits();
  const LedgerKey key{ledger(), std::move(account)};
  for (int i = 0; i < kChangesTried; ++i, machine = OtherMachine(machine)) {
    const absl::StatusOr<absl::StatusOr<AccountRead>> read = co_await calls_.ReadAccount(machine, key);
    if (!read.ok() || !read->ok()) continue;
    const Account now = (*read)->account.value_or(Account{});
    ChangeAccountRequest request{key, now.version, SettingsOf(now)};
    request.settings.extras.Edit().spending = limits;
    ++requests_;
    const absl::StatusOr<ChangeAccountResult> result =
        co_await calls_.Call(machine, &AccountService::ChangeAccount, request);
    if (!result.ok() || result->status != ChangeStatus::kDone) continue;
    history_.Changed(key.id, result->account.version);
    co_return;
  }
}

// A hold of one day is given up in the next, while payments come from everywhere at once.
Task<void> Workload::SpendAroundMidnight(uint32_t home) {
  const std::string& account = HotAccount();
  const int64_t midnight_us = days_.Day(Today()).end.value - SimClock::kEpochUs;
  Transaction body = Payment(account, 40 + random_.Below(60));
  body.transfers.front().kind = TransferKind::kHold;
  const History::BodyId hold = Begin(std::move(body));
  co_await Drive(home, hold);
  const int64_t wait_us = midnight_us + random_.Between(-50'000, 150'000) - cluster_.scheduler().now_us();
  co_await SleepFor(strand_, absl::Microseconds(std::max<int64_t>(0, wait_us)));
  for (int i = 0; i < 5; ++i) {
    Transaction payment = Payment(account, 30 + random_.Below(70));
    SendLater(std::move(payment), i < 3 ? 0 : random_.Between(400'000, 900'000));
  }
  if (!history_.IsCommitted(hold)) co_return;
  Transaction end = random_.Chance(2, 3)
                        ? FollowUp(history_.BodyOf(hold).transfers.front(), TransferKind::kVoid)
                        : Resolution(hold, Rest::kReleased);
  SendLater(std::move(end), random_.Between(0, 400'000));
}

// --- periods --------------------------------------------------------------------------------------------------------

// Two closers, somebody who changes the rules, and payments that are dated into the period.
void Workload::CloseInARace(uint32_t home) {
  const Date through = Plus(Today(), random_.Chance(1, 2) ? 0 : random_.Between(-3, -1));
  if (through <= closed_ && !random_.Chance(1, 4)) return;
  const int64_t over_us = days_.Day(through).end.value - cluster_.clock(home).WallMicros();
  const int64_t wait_us = std::max<int64_t>(0, over_us + random_.Between(-20'000, 60'000));
  const int64_t race_us = 6 * plan_.network.delay_us_max + 10'000;
  tasks_.Spawn(Close(home, through, wait_us));
  const Date other = Plus(through, random_.Chance(1, 4) ? -1 : 0);
  const uint32_t elsewhere = OtherMachine(home);
  tasks_.Spawn(Close(elsewhere, other, wait_us + random_.Between(0, race_us)));
  RulesRequest rules{ledger()};
  if (random_.Chance(3, 4)) {
    rules.search = AnySearchRules();
  } else {
    rules.calendar = days_.table();
    rules.calendar->zone = absl::StrCat("Sim/Short", ++names_);
  }
  if (random_.Chance(2, 3))
    tasks_.Spawn(ChangeRules(elsewhere, std::move(rules), wait_us + random_.Between(0, race_us)));
  for (int i = 0; i < 4; ++i) {
    Transaction late = Payment(accounts_.front().key.id, 1 + random_.Below(100));
    DateOn(through, &late.transfers.front());
    SendLater(std::move(late), wait_us + random_.Between(0, race_us));
  }
}

Task<void> Workload::Close(uint32_t machine, Date through, int64_t after_us) {
  co_await SleepFor(strand_, absl::Microseconds(after_us));
  const CloseRequest request{ledger(), through};
  for (;; machine = OtherMachine(machine)) {
    ++requests_;
    const absl::StatusOr<CloseResult> result =
        co_await calls_.Call(machine, &AccountingService::ClosePeriod, request);
    if (result.ok() && result->state != CloseResult::State::kClosing) {
      heard_.closings.push_back({request, *result});
      if (result->state == CloseResult::State::kClosed) closed_ = std::max(closed_, through);
      co_return;
    }
    co_await SleepFor(strand_, absl::Microseconds(random_.Between(1'000, 300'000)));
  }
}

}  // namespace paxledger::sim
