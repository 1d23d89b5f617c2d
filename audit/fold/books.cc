#include "audit/fold/books.h"

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

Amount& Posted(Totals& totals, Side side) {
  return side == Side::kDebit ? totals.debits_posted : totals.credits_posted;
}

Amount& Pending(Totals& totals, Side side) {
  return side == Side::kDebit ? totals.debits_pending : totals.credits_pending;
}

std::string TotalsText(const Totals& t) {
  return absl::StrCat("debits ", AmountText(t.debits_posted), " (pending ", AmountText(t.debits_pending),
                      "), credits ", AmountText(t.credits_posted), " (pending ",
                      AmountText(t.credits_pending), ")");
}

std::string ThresholdText(const char* name, const std::optional<Amount>& amount) {
  return amount.has_value() ? absl::StrCat(", ", name, " ", AmountText(*amount)) : "";
}

std::string SettingsText(const Settings& s, uint64_t version) {
  return absl::StrCat("version ", version, ": limit ", static_cast<int>(s.limit), ", overdraft ",
                      AmountText(s.overdraft), ", frozen ", s.frozen, s.closed ? ", closed" : "",
                      ThresholdText("payment limit", s.thresholds->payment),
                      ThresholdText("daily limit", s.thresholds->day),
                      ThresholdText("monthly limit", s.thresholds->month),
                      ThresholdText("low-balance threshold", s.thresholds->low_balance));
}

bool IsFrozen(const Settings& settings, Side side) {
  return (settings.frozen & (side == Side::kDebit ? 1 : 2)) != 0;
}

/// What is pending counts as spent, and not as earned.
bool KeepsLimit(const Settings& settings, const Totals& totals) {
  if (settings.limit == LimitRule::kNone) return true;
  const bool debits = settings.limit == LimitRule::kDebitsMustNotExceedCredits;
  const Amount spent =
      debits ? totals.debits_posted + totals.debits_pending : totals.credits_posted + totals.credits_pending;
  const Amount earned = debits ? totals.credits_posted : totals.debits_posted;
  return spent <= settings.overdraft || spent - settings.overdraft <= earned;
}

/// Only that must keep the limit, since a forced transfer may have taken the account beyond it.
bool TakesRoom(const Settings& settings, const Totals& before, const Totals& after) {
  const bool debits = settings.limit == LimitRule::kDebitsMustNotExceedCredits;
  const auto spent = [debits](const Totals& t) {
    return debits ? t.debits_posted + t.debits_pending : t.credits_posted + t.credits_pending;
  };
  const Amount earned =
      debits ? after.credits_posted - before.credits_posted : after.debits_posted - before.debits_posted;
  return spent(after) > spent(before) && spent(after) - spent(before) > earned;
}

}  // namespace

uint32_t AssetNames::NumberOf(std::string_view name) {
  auto known = numbers_.find(name);
  if (known != numbers_.end()) return known->second;
  const auto number = static_cast<uint32_t>(names_.size());
  names_.emplace_back(name);
  numbers_.emplace(name, number);
  return number;
}

std::string ClearingKey(ShardId counterpart, std::string_view asset) {
  return KeyOf("", absl::StrCat("clearing:", counterpart.value, ":", ToAbsl(asset)));
}

FoldedAccount* ShardBooks::Find(std::string_view key) { return accounts_.Find(key); }

FoldedAccount* ShardBooks::Open(const Place& place, std::string_view key, const Command& command) {
  if (Find(key) != nullptr) return nullptr;
  FoldedAccount& account = accounts_[key];
  account.asset = assets_.NumberOf(command.asset);
  account.normal_side = command.normal_side;
  account.settings = command.settings;
  account.opened_at_us = place.at_us;
  return &account;
}

void ShardBooks::OpenByCredit(int64_t at_us, std::string_view key, const FirstCredit& opens) {
  FoldedAccount& account = accounts_[key];
  account.asset = assets_.NumberOf(opens.asset);
  account.normal_side = opens.normal_side;
  account.settings = opens.settings;
  account.opened_at_us = at_us;
}

void ShardBooks::ForgetDays(std::string_view ledger) {
  accounts_.Update(KeyOf(ledger, ""), [](FoldedAccount& account) {
    account.days_known = account.totals.debits_posted == 0 && account.totals.credits_posted == 0;
  });
}

FoldedAccount* ShardBooks::Change(const Place& place, std::string_view key, const Command& command) {
  const uint64_t version = command.version;
  const Settings& settings = command.settings;
  FoldedAccount* account = Find(key);
  if (account == nullptr || account->version != version) {
    findings_.Add(Check::kTotalsEqualFold, place, key,
                  "an account was changed by a command that was made for a different version of the account",
                  absl::StrCat(account == nullptr ? 0 : account->version), absl::StrCat(version));
    return nullptr;
  }
  const bool stricter =
      settings.limit != account->settings.limit || settings.overdraft < account->settings.overdraft;
  account->settings = settings;
  ++account->version;
  const Totals& totals = account->totals;
  const bool empty = totals.debits_posted == totals.credits_posted && totals.debits_pending == 0 &&
                     totals.credits_pending == 0;
  if (settings.closed && !empty)
    findings_.Add(Check::kLimitsHold, place, key, "an account was closed although it was not empty", "",
                  TotalsText(totals));
  if (stricter && !command.forces_limit) CheckLimit(place, key, {}, *account);
  return account;
}

void ShardBooks::CheckLimit(const Place& place, std::string_view key, std::string_view by,
                            const FoldedAccount& account) {
  if (KeepsLimit(account.settings, account.totals)) return;
  Finding finding;
  finding.check = Check::kLimitsHold;
  finding.shard = place.shard;
  finding.index = place.index;
  finding.ids = {NameOfKey(key)};
  if (!by.empty()) finding.ids.push_back(NameOfKey(by));
  finding.expected = absl::StrCat("an overdraft of ", AmountText(account.settings.overdraft), " at most");
  finding.found = TotalsText(account.totals);
  finding.text = absl::StrCat("account ", NameOfKey(key), " exceeded its balance limit");
  findings_.Add(std::move(finding));
}

void ShardBooks::Count(uint32_t asset, Side side, const Moved& moved) {
  if (sums_.size() <= asset) sums_.resize(asset + 1);
  Posted(sums_[asset], side) += moved.posted;
  Pending(sums_[asset], side) += moved.held - moved.released;
  if (changed_.empty() || changed_.back() != asset) changed_.push_back(asset);
}

FoldedAccount* ShardBooks::Post(const Place& place, const Posting& posting) {
  FoldedAccount* account = Find(posting.account);
  if (account == nullptr) {
    findings_.Add(Check::kTotalsEqualFold, place, posting.transaction,
                  absl::StrCat("a transfer was posted to account ", NameOfKey(posting.account),
                               ", which was never created"));
    return nullptr;
  }
  const Moved& moved = posting.moved;
  const Totals before = account->totals;
  Amount& pending = Pending(account->totals, posting.side);
  if (pending < moved.released && !posting.netted) {
    findings_.Add(Check::kHoldsResolvedOnce, place, posting.transaction,
                  absl::StrCat("more was released on account ", NameOfKey(posting.account), " than is held"),
                  AmountText(pending), AmountText(moved.released));
  }
  if (!posting.netted) pending += moved.held - moved.released;
  Posted(account->totals, posting.side) += moved.posted;
  Count(account->asset, posting.side, moved);
  const bool moves = moved.posted != 0 || moved.held != 0;
  if (moves && ((IsFrozen(account->settings, posting.side) && !posting.advice) || account->settings.closed)) {
    findings_.Add(
        Check::kLimitsHold, place, posting.transaction,
        absl::StrCat("money moved on account ", NameOfKey(posting.account), ", which is frozen or closed"));
  }
  if (!posting.forced && !posting.netted && TakesRoom(account->settings, before, account->totals))
    CheckLimit(place, posting.account, posting.transaction, *account);
  return account;
}

bool ShardBooks::IsBeyondLimit(const FoldedAccount& account) {
  return !KeepsLimit(account.settings, account.totals);
}

void ShardBooks::PostNet(const Place& place, std::string_view key, std::string_view transaction,
                         const NetPosting& posting) {
  FoldedAccount& account = *Find(key);
  account.totals.debits_pending += posting.debits_pending;
  account.totals.credits_pending += posting.credits_pending;
  if (!posting.forced && TakesRoom(account.settings, posting.before, account.totals))
    CheckLimit(place, key, transaction, account);
}

void ShardBooks::PostClearing(const Place& place, ShardId counterpart, uint32_t asset, Side side,
                              const Moved& moved) {
  std::string& key = clearing_[{counterpart, asset}];
  if (key.empty()) key = ClearingKey(counterpart, assets_.Name(asset));
  FoldedAccount* account = &accounts_[key];
  account->asset = asset;
  if (account->opened_at_us == 0) account->opened_at_us = place.at_us;
  Posted(account->totals, side) += moved.posted;
  Pending(account->totals, side) += moved.held - moved.released;
  Count(asset, side, moved);
}

void ShardBooks::EndEntry(const Place& place) {
  for (uint32_t asset : changed_) {
    const Totals& sums = sums_[asset];
    if (sums.debits_posted == sums.credits_posted && sums.debits_pending == sums.credits_pending) continue;
    findings_.Add(Check::kTransactionsBalance, place, {},
                  absl::StrCat("debits and credits of ", assets_.Name(asset), " do not balance in shard ",
                               shard_.value),
                  "debits equal credits", TotalsText(sums));
    sums_[asset] = Totals();  // said once
  }
  changed_.clear();
}

void ShardBooks::CompareOne(const Place& place, const AccountRow& row, FoldedAccount account) {
  const bool clearing = IsClearingKey(row.key);
  if (row.totals != account.totals && !account.reported) {
    accounts_[row.key].reported = true;
    findings_.Add(clearing ? Check::kClearingPairs : Check::kTotalsEqualFold, place, row.key,
                  absl::StrCat("the totals of ", clearing ? "clearing " : "", "account ", NameOfKey(row.key),
                               " do not match the journal"),
                  TotalsText(account.totals), TotalsText(row.totals));
  }
  if (clearing) return;
  if (!account.normal_side.has_value())
    accounts_[row.key].normal_side = account.normal_side = row.normal_side;
  if (row.settings == account.settings && account.normal_side == row.normal_side &&
      row.version == account.version && row.opened_at_us == account.opened_at_us &&
      row.asset == assets_.Name(account.asset))
    return;
  findings_.Add(Check::kTotalsEqualFold, place, row.key,
                absl::StrCat("the settings of account ", NameOfKey(row.key), " do not match the journal"),
                SettingsText(account.settings, account.version), SettingsText(row.settings, row.version));
}

void ShardBooks::Compare(const AccountsPage& page, std::string_view after) {
  const Place place{shard_, page.head.applied, page.head.clock_us};
  auto next = accounts_.Scan("", std::string(after) + '\0');
  for (const AccountRow& row : page.accounts) {
    for (; next.valid() && next.key() < row.key; next.Next()) {
      findings_.Add(Check::kTotalsEqualFold, place, next.key(),
                    "the replica is missing an account that its journal created");
    }
    if (!next.valid() || next.key() != row.key) {
      findings_.Add(Check::kTotalsEqualFold, place, row.key,
                    "the replica has an account that its journal never created");
      continue;
    }
    CompareOne(place, row, next.value());
    next.Next();
  }
  if (page.more) return;
  for (; next.valid(); next.Next()) {
    findings_.Add(Check::kTotalsEqualFold, place, next.key(),
                  "the replica is missing an account that its journal created");
  }
}

}  // namespace paxledger::audit
