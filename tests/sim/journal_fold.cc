#include "tests/sim/journal_fold.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "tests/sim/amounts.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

__extension__ using Signed = __int128;

/// What the account may still spend, as its limit sees it; less than 0: the limit is crossed. nullopt: it has none.
std::optional<Signed> RoomOf(const AccountSettings& settings, const JournalFold::Balance& balance) {
  auto room = [&](Amount earned, Amount spent, Amount held) {
    return static_cast<Signed>(earned + settings.overdraft - spent - held);
  };
  switch (settings.limit) {
    case LimitRule::kNone:
      return std::nullopt;
    case LimitRule::kDebitsMustNotExceedCredits:
      return room(balance.posted.credits, balance.posted.debits, balance.held.debits);
    case LimitRule::kCreditsMustNotExceedDebits:
      return room(balance.posted.debits, balance.posted.credits, balance.held.credits);
  }
  return std::nullopt;
}

bool NeedsExactValues(const Transaction& body) {
  return std::ranges::any_of(body.transfers, [](const Transfer& t) {
    return t.amount_mode == AmountMode::kUpTo || !t.conditions.empty();
  });
}

JournalFold::Balance OnSide(const Moved& moved, Side side) {
  const Amount held = moved.held - moved.released;
  if (side == Side::kDebit) return {{moved.posted, 0}, {held, 0}};
  return {{0, moved.posted}, {0, held}};
}

bool IsAboutTheDoor(const TxnCommand& command) {
  return std::visit(
      [](const auto& one) {
        if constexpr (requires { one.of.key; }) return IsBookOfTheDoor(one.of.key.ledger);
        if constexpr (requires { one.account.ledger; }) return IsBookOfTheDoor(one.account.ledger);
        if constexpr (requires { one.key.ledger; }) return IsBookOfTheDoor(one.key.ledger);
        return false;
      },
      command);
}

}  // namespace

bool IsBookOfTheDoor(std::string_view ledger) { return ledger == "!notes!0000" || ledger == "!access!0000"; }

bool CrossesLimit(const AccountSettings& settings, const JournalFold::Balance& balance) {
  return RoomOf(settings, balance).value_or(0) < 0;
}

bool ConditionHolds(const Condition& condition, Side normal_side, const JournalFold::Balance& balance) {
  const bool credit = normal_side == Side::kCredit;
  Amount gone = credit ? balance.posted.debits : balance.posted.credits;
  if (condition.figure == BalanceKind::kAvailable)
    gone += credit ? balance.held.debits : balance.held.credits;
  const auto there = static_cast<Signed>((credit ? balance.posted.credits : balance.posted.debits) - gone -
                                         condition.amount);
  return condition.comparison == Comparison::kAtLeast ? there >= 0 : there <= 0;
}

std::string NameOfTransfer(const Transaction& body, size_t transfer) {
  return body.transfers.size() == 1 ? body.id : absl::StrCat(body.id, "~", transfer);
}

std::vector<std::string> AccountsOf(const Transaction& body) {
  std::vector<std::string> accounts;
  for (const Transfer& transfer : body.transfers) {
    accounts.push_back(transfer.debit_account);
    accounts.push_back(transfer.credit_account);
    for (const Condition& condition : transfer.conditions) accounts.push_back(condition.account);
  }
  std::sort(accounts.begin(), accounts.end());
  accounts.erase(std::unique(accounts.begin(), accounts.end()), accounts.end());
  return accounts;
}

ShardId JournalFold::ShardOf(const std::string& account) const {
  return ShardOfAccount(ledger_, account, shards_);
}

const JournalFold::Balance* JournalFold::BalanceOf(const std::string& account) const {
  auto at = accounts_.find(account);
  return at == accounts_.end() ? nullptr : &at->second.balance;
}

std::vector<std::string> JournalFold::Accounts() const {
  std::vector<std::string> names;
  names.reserve(accounts_.size());
  for (const auto& [name, facts] : accounts_) names.push_back(name);
  return names;
}

const SettingsFold* JournalFold::SettingsOfAccount(const std::string& account) const {
  auto at = accounts_.find(account);
  return at == accounts_.end() ? nullptr : &at->second.settings;
}

const Transaction* JournalFold::BodyOf(const Try& of) const {
  auto number = numbers_.find({of.key.id, of.digest});
  if (number == numbers_.end()) return nullptr;
  auto body = bodies_.find(number->second);
  return body == bodies_.end() ? nullptr : &body->second;
}

void JournalFold::BeginEntry(ShardId shard, int64_t stamp_us, const std::vector<TxnCommand>& commands,
                             uint32_t level) {
  int64_t at = std::max(stamp_us, books_[shard.value].clock.value + 1);
  for (const TxnCommand& command : commands) {
    if (const auto* execute = std::get_if<ExecuteCommand>(&command)) {
      at = std::max(at, execute->after.value + 1);
    } else if (const auto* prepare = std::get_if<PrepareCommand>(&command)) {
      at = std::max(at, prepare->after.value + 1);
    } else if (const auto* finish = std::get_if<FinishCommand>(&command)) {
      at = std::max(at, finish->decision.committed_at.value);
    } else if (const auto* close = std::get_if<CloseCommand>(&command)) {
      at = std::max(at, close->at.value);
    }
  }
  ShardBooks& books = books_[shard.value];
  books.clock = LogTime{at};
  books.level = level;
  if (IsActive(Feature::kStrictOrder, level)) books.strict_since = std::min(books.strict_since, books.clock);
  books.entries.push_back({books.commands, books.clock});
}

int64_t JournalFold::OrderOf(const std::string& account, const Effect& effect) const {
  return IsStrict(ShardOf(account), committed_.at(effect.of).at) ? effect.voted : 0;
}

std::optional<Side> JournalFold::DeferredSide(const std::string& account, const Transaction& body) const {
  const LimitRule limit = SpecOf(account).limit;
  if (limit == LimitRule::kNone || !netted_refunds_.contains({body.id, ShardOf(account)}))
    return std::nullopt;
  const bool debits = limit == LimitRule::kDebitsMustNotExceedCredits;
  bool has_paid = false;
  for (const Transfer& leg : body.transfers) {
    if (has_paid && (debits ? leg.credit_account : leg.debit_account) == account)
      return debits ? Side::kDebit : Side::kCredit;
    has_paid = has_paid || (debits ? leg.debit_account : leg.credit_account) == account;
  }
  return std::nullopt;
}

void JournalFold::Add(ShardId shard, LogIndex index, const TxnCommand& command, const Claim& claim) {
  ShardBooks& books = books_[shard.value];
  ++books.commands;
  if (IsAboutTheDoor(command)) return;
  if (const auto* open = std::get_if<OpenAccountCommand>(&command)) {
    if (open->key.ledger == kBookOfPeriods) {
      if (const std::optional<ClosedPeriod> period = PeriodIn(open->spec.metadata)) periods_.Close(*period);
      return;
    }
    const AccountSettings settings{
        open->spec.limit, open->spec.overdraft, open->spec.metadata, Frozen::kNone, false, open->spec.extras};
    accounts_.try_emplace(open->key.id, AccountFacts{open->spec, {}, {}, SettingsFold(settings)});
  } else if (const auto* execute = std::get_if<ExecuteCommand>(&command)) {
    Execute(shard, index, *execute, claim);
  } else if (const auto* prepare = std::get_if<PrepareCommand>(&command)) {
    Begin(shard, prepare->of, prepare->body);
  } else if (const auto* finish = std::get_if<FinishCommand>(&command)) {
    Finish(shard, index, *finish);
  } else if (const auto* resolve = std::get_if<ResolveCommand>(&command)) {
    if (!periods_.has_rules()) return;
    const TryNo number{NumberOf(resolve->of), resolve->of.attempt};
    if (!books.prepared.contains(number)) books.resolved.insert(number);
  } else if (const auto* set = std::get_if<SetRulesCommand>(&command)) {
    periods_.SetRules(shard, {books.commands, books.clock}, set->rules);
  } else if (const auto* change = std::get_if<ChangeAccountCommand>(&command)) {
    auto account = accounts_.find(change->key.id);
    if (account == accounts_.end()) return;
    account->second.settings.Asked(books.commands, change->settings);
    books.unsettled.insert(change->key.id);
  }
}

void JournalFold::Settle(ShardId shard, const std::string& account, const Account& now) {
  ShardBooks& books = books_[shard.value];
  AccountFacts& facts = accounts_.at(account);
  books.unsettled.erase(account);
  std::string wrong = facts.settings.Settle(books.commands, now.version, SettingsOf(now));
  const Balance& balance = facts.balance;
  if (wrong.empty() && CrossesLimit(facts.settings.now(), balance)) wrong = "has a limit that it breaks";
  const bool empty = balance.posted.debits == balance.posted.credits && balance.held == Sums{};
  if (wrong.empty() && facts.settings.now().closed && !empty) wrong = "is closed and not empty";
  if (!wrong.empty()) fail_(absl::StrCat("account ", account, " ", wrong));
}

JournalFold::BodyNo JournalFold::NumberOf(const Try& of) {
  auto number = static_cast<BodyNo>(numbers_.size());
  return numbers_.try_emplace({of.key.id, of.digest}, number).first->second;
}

// Remembers the accounts as the first command of the try found them, and that it is in doubt on them.
void JournalFold::Begin(ShardId shard, const Try& of, const Transaction& body) {
  TryNo number{NumberOf(of), of.attempt};
  ShardBooks& books = books_[shard.value];
  if (!books.prepared.try_emplace(number, Moment{books.commands, books.clock}).second) return;
  bodies_.try_emplace(number.first, body);
  if (body.derived.any()) expansions_.try_emplace(number, body);
  // An earlier attempt of the same body ends by it (transactions.md rule 3).
  if (of.attempt > 1) Leave(shard, {number.first, of.attempt - 1});
  ignores_expiry_[{number.first, shard}] = body.submission->ignores_expiry;
  const Transfer& first = body.transfers.front();
  const int64_t began_us = body.submission->overdue_until_us;
  if (IsActive(Feature::kTenants, books.level) && !body.submission->ignores_expiry &&
      ShardOf(first.debit_account) == shard &&
      holds_.IsOverdue(first.debit_account,
                       began_us == 0 ? books.clock : std::min(books.clock, LogTime{began_us})))
    met_overdue_hold_.insert(number);
  if (ResolvesHold(first.kind) && ShardOf(first.debit_account) == shard) {
    const HoldFold::Hold* hold = holds_.Find(shard, first.of);
    follow_up_sights_[number] = {hold == nullptr ? std::nullopt : std::optional(*hold), books.clock};
  }
  for (const std::string& name : AccountsOf(body)) {
    auto account = accounts_.find(name);
    if (account == accounts_.end() || ShardOf(name) != shard) continue;
    AccountFacts& facts = account->second;
    sights_.insert_or_assign({number, name},
                             Sight{&facts, books.commands, facts.balance,
                                   std::vector<TryNo>(facts.in_doubt.begin(), facts.in_doubt.end())});
    facts.in_doubt.insert(number);
  }
}

void JournalFold::Leave(ShardId shard, TryNo number) {
  auto body = bodies_.find(number.first);
  if (body == bodies_.end()) return;
  for (const std::string& name : AccountsOf(body->second)) {
    auto account = accounts_.find(name);
    if (account != accounts_.end() && ShardOf(name) == shard) account->second.in_doubt.erase(number);
  }
}

void JournalFold::Execute(ShardId shard, LogIndex index, const ExecuteCommand& command, const Claim& claim) {
  ShardBooks& books = books_[shard.value];
  TryNo number{NumberOf(command.of), command.of.attempt};
  bool first = !books.prepared.contains(number);
  Begin(shard, command.of, command.body);
  if (!first) return;
  std::optional<Decision> ended = claim(command.of, index);
  if (!ended.has_value() || ended->kind == DecisionKind::kAborted || ended->kind == DecisionKind::kConflict) {
    return;  // blocked or in conflict: some Finish will say so
  }
  Note(index, command.of, *ended);
  KeepRefusal(shard, command.of, *ended);
  if (ended->kind == DecisionKind::kCommitted)
    Post(shard, index, command.of, Moment{books.commands, books.clock}, *ended);
  Leave(shard, number);
}

void JournalFold::Finish(ShardId shard, LogIndex index, const FinishCommand& command) {
  Note(index, command.of, command.decision);
  KeepRefusal(shard, command.of, command.decision);
  ShardBooks& books = books_[shard.value];
  TryNo number{NumberOf(command.of), command.of.attempt};
  Leave(shard, number);
  if (command.decision.kind != DecisionKind::kCommitted) return;
  auto prepared = books.prepared.find(number);
  auto done = books.done.find(command.of.key.id);
  bool again = done != books.done.end() && done->second == number.first;
  if (prepared == books.prepared.end() || again) return;
  Post(shard, index, command.of, prepared->second, command.decision);
}

void JournalFold::Note(LogIndex index, const Try& of, const Decision& decision) {
  auto [known, first] = decisions_.try_emplace({NumberOf(of), of.attempt}, decision);
  const auto expansion = expansions_.find(known->first);
  const bool ends = decision.kind == DecisionKind::kCommitted || decision.kind == DecisionKind::kRefused;
  if (first && ends && expansion != expansions_.end()) bodies_[known->first.first] = expansion->second;
  if (first || known->second == decision) return;
  fail_(absl::StrCat("attempt ", of.attempt, " of transaction ", of.key.id, " was decided as ",
                     static_cast<int>(known->second.kind), " and, at index ", index.value, ", as ",
                     static_cast<int>(decision.kind)));
}

void JournalFold::Post(ShardId shard, LogIndex index, const Try& of, const Moment& voted,
                       const Decision& decision) {
  ShardBooks& books = books_[shard.value];
  BodyNo number = NumberOf(of);
  if (!books.done.try_emplace(of.key.id, number).second) {
    fail_(absl::StrCat("transaction ", of.key.id, " has a second effect in shard ", shard.value, " at index ",
                       index.value));
    return;
  }
  committed_.try_emplace(number,
                         Committed{of.key.id, of.digest, of.attempt, decision.committed_at, decision.amount});
  const Transaction& body = bodies_.at(number);
  if (NeedsExactValues(body)) CheckExact(number, of.attempt, shard);
  CheckGate(shard, body, voted);
  const bool on_net =
      body.transfers.front().kind == TransferKind::kReverse && IsActive(Feature::kOrderTerms, books.level);
  if (on_net) netted_refunds_.emplace(body.id, shard);
  std::map<std::string, Sums> posted;
  for (size_t i = 0; i < body.transfers.size(); ++i) {
    const Transfer& transfer = body.transfers[i];
    CheckConditions(shard, of.key.id, transfer);
    ShardId debit = ShardOf(transfer.debit_account);
    ShardId credit = ShardOf(transfer.credit_account);
    if (debit != shard && credit != shard) continue;
    const Moved moved = Carry(shard, number, i, voted, decision.amount);
    Keep({&body, static_cast<uint32_t>(i), NameOfTransfer(body, i), shard, voted, books.commands,
          decision.committed_at, moved});
    const Balance debits = OnSide(moved, Side::kDebit);
    const Balance credits = OnSide(moved, Side::kCredit);
    if (debit == shard) PostTo(shard, transfer.debit_account, debits);
    if (credit == shard) PostTo(shard, transfer.credit_account, credits);
    if (debit == shard) posted[transfer.debit_account].Add(debits.posted);
    if (credit == shard) posted[transfer.credit_account].Add(credits.posted);
    for (const std::string& account : {transfer.debit_account, transfer.credit_account}) {
      const AccountFacts& facts = accounts_.at(account);
      // What resolves a hold was within the limit while it was held.
      if (ShardOf(account) == shard && !on_net && !ResolvesHold(transfer.kind))
        CheckLimit(shard, index, account);
      const bool plain = facts.settings.settled() && !facts.settings.now().extras->spending.any();
      if (ShardOf(account) == shard && (!plain || RoomOf(facts.settings.now(), facts.balance) == 0))
        at_a_limit_.insert(number);
    }
    if (debit == credit) continue;
    // transactions.md rule 16: the other half of the double entry.
    if (debit == shard) books.clearing[credit.value].Add(credits);
    if (credit == shard) books.clearing[debit.value].Add(debits);
  }
  for (const std::string& account : AccountsOf(body)) {
    if (ShardOf(account) != shard) continue;
    if (on_net) CheckLimit(shard, index, account);
    effects_[account].push_back({number, voted.position, books.commands, posted[account]});
  }
}

Moved JournalFold::Carry(ShardId shard, BodyNo number, size_t i, const Moment& voted, Amount decided) {
  const Transaction& body = bodies_.at(number);
  const Transfer& transfer = body.transfers[i];
  const HoldFold::Place place{shard, ShardOf(transfer.debit_account) == shard, voted.at,
                              ignores_expiry_.at({number, shard})};
  Moved moved;
  switch (transfer.kind) {
    case TransferKind::kMove:
      moved.posted = transfer.amount_mode == AmountMode::kUpTo ? decided : transfer.amount;
      break;
    case TransferKind::kHold:
      moved.held = transfer.amount;
      holds_.Open(place, NameOfTransfer(body, i), transfer);
      break;
    case TransferKind::kPost:
    case TransferKind::kVoid:
    case TransferKind::kExpire:
      moved = holds_.Resolve(place, body.id, transfer);
      if (moved.posted != decided)
        fail_(absl::StrCat("transaction ", body.id, " posts another amount than was decided"));
      break;
    case TransferKind::kReverse:
      moved.posted = transfer.amount == 0 ? decided : transfer.amount;
      if (transfer.extras->paid == 0) holds_.Reverse(body.id, transfer.of);
      break;
    case TransferKind::kAdjust:
      fail_(absl::StrCat("transaction ", body.id, " adjusts a hold, which only the scene `orders` does"));
      break;
    case TransferKind::kPlan:
    case TransferKind::kCancel:
      return moved_[{number, i}];
  }
  const bool too_much = moved.posted > transfer.amount && transfer.amount != 0;
  if (too_much || moved == Moved{})
    fail_(absl::StrCat("transaction ", body.id, " moves ", ShowAmount(moved.posted), " of ",
                       ShowAmount(transfer.amount)));
  moved_[{number, i}] = moved;
  return moved;
}

// transactions.md rule 6: from the vote on nothing else may happen there.
void JournalFold::CheckExact(BodyNo number, uint32_t attempt, ShardId shard) {
  const Transaction& body = bodies_.at(number);
  auto check = [&](const std::string& account) {
    auto sight = sights_.find({{number, attempt}, account});
    if (ShardOf(account) != shard || sight == sights_.end()) return;
    if (sight->second.balance == accounts_.at(account).balance) return;
    fail_(
        absl::StrCat("account ", account, " changed while transaction ", body.id, " needed its exact value"));
  };
  for (const Transfer& transfer : body.transfers) {
    for (const Condition& condition : transfer.conditions) check(condition.account);
    if (transfer.amount_mode != AmountMode::kUpTo) continue;
    check(transfer.debit_account);
    check(transfer.credit_account);
  }
}

void JournalFold::CheckConditions(ShardId shard, const std::string& by, const Transfer& transfer) {
  for (const Condition& condition : transfer.conditions) {
    auto account = accounts_.find(condition.account);
    if (account == accounts_.end() || ShardOf(condition.account) != shard) continue;
    if (ConditionHolds(condition, account->second.spec.normal_side, account->second.balance)) continue;
    fail_(absl::StrCat("transaction ", by, " was committed against its condition on ", condition.account));
  }
}

void JournalFold::PostTo(ShardId shard, const std::string& account, const Balance& moved) {
  auto at = accounts_.find(account);
  if (at == accounts_.end()) {
    fail_(absl::StrCat("a transfer was posted to account ", account, ", which nobody opened"));
    return;
  }
  AccountFacts& facts = at->second;
  facts.balance.Add(moved);
  books_[shard.value].all.Add(moved);
}

void JournalFold::CheckLimit(ShardId shard, LogIndex index, const std::string& account) const {
  const AccountFacts& facts = accounts_.at(account);
  if (facts.settings.settled() && CrossesLimit(facts.settings.now(), facts.balance)) {
    const Balance& now = facts.balance;
    fail_(absl::StrCat("account ", account, " crossed its limit at shard ", shard.value, ", index ",
                       index.value, ": debits ", ShowAmount(now.posted.debits), " and pending ",
                       ShowAmount(now.held.debits), ", credits ", ShowAmount(now.posted.credits),
                       " and pending ", ShowAmount(now.held.credits)));
  }
}

}  // namespace paxledger::sim
