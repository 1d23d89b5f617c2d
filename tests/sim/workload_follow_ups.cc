// What clients do besides plain transfers: holds and what becomes of them, reversals, amounts and conditions that need exact
// balances, and changes of accounts.
#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "tests/sim/workload.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kSecond = 1'000'000;
constexpr int kChangesTried = 12;

bool IsPosting(const Transfer& transfer) {
  return transfer.kind == TransferKind::kMove || transfer.kind == TransferKind::kPost;
}

}  // namespace

Task<void> Workload::RicherOperation(uint32_t home) {
  uint64_t roll = random_.Below(20);
  if (roll < 9) {
    co_await Hold(home);
  } else if (roll < 12) {
    co_await Reverse(home);
  } else if (roll < 18) {
    co_await Drive(home, Begin(roll < 15 ? TransferUpTo() : ConditionalTransaction()));
  } else if (roll == 18) {
    co_await FreezeAndThaw(home, AnyAccount());
  } else {
    co_await CloseAndOpen(home, accounts_[1 + random_.Below(accounts_.size() - 1)]);
  }
}

History::BodyId Workload::Begin(Transaction body) {
  transfers_ += body.transfers.size();
  return history_.Begin(std::move(body));
}

// --- holds ----------------------------------------------------------------------------------------------------------

Task<void> Workload::Hold(uint32_t home) {
  Transaction body = NewTransaction();
  for (Transfer& transfer : body.transfers) {
    const bool holds = &transfer == &body.transfers.front() || random_.Chance(1, 2);
    if (!holds) continue;
    transfer.kind = TransferKind::kHold;
    transfer.timeout_us = random_.Chance(1, 3) ? 0 : random_.Between(1, 4) * kSecond;
    if (random_.Chance(1, 10)) transfer.timeout_us = 3600 * kSecond;
    if (plan_.day_us > 0 && transfer.timeout_us > kSecond && random_.Chance(1, 2))
      transfer.extras.Edit().notice_us = kSecond;
  }
  History::BodyId hold = Begin(std::move(body));
  // Some do not wait for the answer. Where ids are reused the hold may turn out to be another's.
  if (plan_.other_bodies_per_thousand == 0 && random_.Chance(1, 10)) {
    tasks_.Spawn(Resolve(OtherMachine(home), hold));
    co_await Drive(home, hold);
    co_return;
  }
  co_await Drive(home, hold);
  if (history_.IsCommitted(hold)) tasks_.Spawn(Resolve(home, hold));
}

Task<void> Workload::Resolve(uint32_t home, History::BodyId hold) {
  const int64_t timeout_us = history_.BodyOf(hold).transfers.front().timeout_us;
  const bool late = timeout_us != 0 && timeout_us < 10 * kSecond && random_.Chance(1, 3);
  const int64_t least_us = late ? timeout_us - kSecond / 5 : 0;
  co_await SleepFor(strand_, absl::Microseconds(random_.Between(least_us, least_us + kSecond / 2)));
  uint64_t roll = random_.Below(10);
  if (roll < 2) co_return;  // forgotten
  if (roll < 5) {
    tasks_.Spawn(Drive(OtherMachine(home), Begin(Resolution(hold, Rest::kReleased))));
  } else if (roll < 7) {
    co_await Drive(home, Begin(Resolution(hold, Rest::kHeld)));
    co_await Drive(OtherMachine(home), Begin(Resolution(hold, Rest::kHeld)));
  }
  co_await Drive(home, Begin(Resolution(hold, Rest::kReleased)));
}

Transaction Workload::Resolution(History::BodyId hold, Rest rest) {
  const Transaction& original = history_.BodyOf(hold);
  size_t which = random_.Below(original.transfers.size());
  if (original.transfers[which].kind != TransferKind::kHold) which = 0;
  const bool posts = rest == Rest::kHeld || random_.Chance(2, 3);
  Transaction body = FollowUp(original.transfers[which], posts ? TransferKind::kPost : TransferKind::kVoid);
  Transfer& next = body.transfers.front();
  next.keeps_rest = rest == Rest::kHeld;
  if (!posts || (rest == Rest::kReleased && random_.Chance(1, 2))) return body;
  const Amount held = original.transfers[which].amount;
  next.amount = random_.Chance(1, 10) ? held + 1 : std::max<Amount>(1, held / (1 + random_.Below(4)));
  return body;
}

Transaction Workload::FollowUp(const Transfer& original, TransferKind kind) {
  Transaction body{accounts_.front().key.ledger, absl::StrCat("f", ++names_), {}};
  ShardId arbiter = ShardOfAccount(body.ledger, original.debit_account, cluster_.shards());
  if (random_.Chance(1, 2)) body.id = PlacedTransactionId(body.id, arbiter);
  Transfer& next = body.transfers.emplace_back();
  next.id = body.id;
  next.kind = kind;
  next.of = original.id;
  next.debit_account = original.debit_account;
  next.credit_account = original.credit_account;
  return body;
}

// --- reversals ------------------------------------------------------------------------------------------------------

Task<void> Workload::Reverse(uint32_t home) {
  if (history_.ids() == 0) co_return;
  History::BodyId original = AnyKnownBody();
  for (int i = 0; i < 5 && !history_.IsCommitted(original); ++i) original = AnyKnownBody();
  const Transaction& body = history_.BodyOf(original);
  const size_t which = random_.Below(body.transfers.size());
  const Transfer& transfer = body.transfers[which];
  // What is not known to be committed is another's where ids are reused, or says not yet what it moved.
  const bool known = history_.IsCommitted(original);
  const bool certain = plan_.other_bodies_per_thousand == 0 && transfer.amount_mode == AmountMode::kExact &&
                       transfer.kind == TransferKind::kMove;
  if (!IsPosting(transfer) || !(known || certain)) co_return;
  const Amount moved = known && body.transfers.size() == 1 ? history_.MovedBy(original) : transfer.amount;
  const bool twice = random_.Chance(1, 2);
  for (int i = 0; i < (twice ? 2 : 1); ++i) {
    Transaction reversal = Refund(history_.BodyOf(original).transfers[which], moved);
    const uint32_t machine = i == 0 ? home : OtherMachine(home);
    tasks_.Spawn(Drive(machine, Begin(std::move(reversal))));
  }
}

// --- exact balances -------------------------------------------------------------------------------------------------

Transaction Workload::TransferUpTo() {
  Transaction body = NewTransaction();
  body.transfers.resize(1);
  Transfer& transfer = body.transfers.front();
  transfer.id = body.id;
  transfer.amount_mode = AmountMode::kUpTo;
  transfer.amount *= 1 + random_.Below(30);
  return body;
}

Transaction Workload::ConditionalTransaction() {
  Transaction body = NewTransaction();
  for (Transfer& transfer : body.transfers) {
    if (&transfer != &body.transfers.front() && random_.Chance(1, 2)) continue;
    Condition& condition = transfer.conditions.emplace_back();
    condition.account = random_.Chance(1, 2) ? transfer.debit_account : AnyAccount();
    condition.figure = random_.Chance(1, 2) ? BalanceKind::kAvailable : BalanceKind::kBalance;
    condition.comparison = random_.Chance(2, 3) ? Comparison::kAtLeast : Comparison::kAtMost;
    condition.amount = Units(random_.Below(1'500));
  }
  return body;
}

// --- accounts -------------------------------------------------------------------------------------------------------

AccountSettings Workload::UsualSettings(const std::string& account) const {
  auto known = std::ranges::find_if(accounts_, [&](const auto& a) { return a.key.id == account; });
  return {known->spec.limit, known->spec.overdraft, "", Frozen::kNone, false};
}

Task<void> Workload::FreezeAndThaw(uint32_t home, std::string account) {
  AccountSettings settings = UsualSettings(account);
  settings.frozen = static_cast<Frozen>(1 + random_.Below(3));
  if (settings.limit != LimitRule::kNone && random_.Chance(1, 3))
    settings.overdraft = Units(random_.Below(200));
  co_await Change(home, account, std::move(settings));
  co_await SleepFor(strand_, absl::Microseconds(random_.Between(0, kSecond)));
  co_await Change(OtherMachine(home), account, UsualSettings(account));
}

Task<void> Workload::CloseAndOpen(uint32_t home, OpenAccountRequest account) {
  if (account.spec.limit != LimitRule::kDebitsMustNotExceedCredits || account.spec.overdraft != 0) co_return;
  Transaction sweep = TransferUpTo();
  sweep.transfers.front().debit_account = account.key.id;
  sweep.transfers.front().credit_account = accounts_.front().key.id;
  sweep.transfers.front().amount = Units(1'000'000);
  co_await Drive(home, Begin(std::move(sweep)));
  AccountSettings settings = UsualSettings(account.key.id);
  settings.closed = true;
  co_await Change(home, account.key.id, std::move(settings));
  co_await SleepFor(strand_, absl::Microseconds(random_.Between(0, kSecond)));
  co_await Change(home, account.key.id, UsualSettings(account.key.id));
  Transaction fund = NewTransaction();
  fund.transfers.resize(1);
  fund.transfers.front().id = fund.id;
  fund.transfers.front().debit_account = accounts_.front().key.id;
  fund.transfers.front().credit_account = account.key.id;
  fund.transfers.front().amount = Units(1'000);
  co_await Drive(home, Begin(std::move(fund)));
}

Task<void> Workload::Change(uint32_t machine, std::string account, AccountSettings settings) {
  for (int i = 0; i < kChangesTried; ++i) {
    ++requests_;
    absl::StatusOr<ChangeAnswer> answer =
        co_await calls_.ChangeSettings(machine, {accounts_.front().key.ledger, account}, settings);
    if (answer.ok() && answer->in_force != 0) {
      history_.Changed(account, answer->in_force);
      co_return;
    }
    if (answer.ok() && answer->refused) co_return;
    machine = OtherMachine(machine);
    co_await SleepFor(strand_, absl::Microseconds(random_.Between(1'000, 300'000)));
  }
}

}  // namespace paxledger::sim
