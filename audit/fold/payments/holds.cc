#include "audit/fold/payments/holds.h"

#include <algorithm>
#include <array>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

constexpr int64_t kHourUs = int64_t{3600} * 1'000'000;
struct Age {
  int64_t below_us;
  std::string_view name;
};
constexpr std::array<Age, 4> kAges = {Age{kHourUs, "under an hour"}, Age{24 * kHourUs, "under a day"},
                                      Age{kHourUs * 24 * 7, "under a week"},
                                      Age{INT64_MAX, "a week or more"}};

bool MayBeLate(const BodyTransfer& transfer) {
  return transfer.advice && transfer.kind == TransferKind::kPost && transfer.payment.empty() &&
         transfer.of_settlement.empty();
}

}  // namespace

Moved OpenHolds::Open(const Place& place, const Here& here, std::string_view key,
                      const BodyTransfer& transfer, Amount amount) {
  Hold hold{here.asset, amount, place.at_us, 0, here.voted_at_us, here.debit};
  if (here.debit && transfer.timeout_us != 0)
    hold.expires_at_us = (transfer.as_one ? here.committed_at_us : here.voted_at_us) + transfer.timeout_us;
  if (transfer.as_one) {
    hold.debit_account = KeyOf(transfer.debit_ledger, transfer.debit_account);
    hold.credit_account = KeyOf(transfer.credit_ledger, transfer.credit_account);
  }
  if (!open_.emplace(key, std::move(hold)).second)
    findings_.Add(Check::kIdsUnique, place, key, absl::StrCat("hold ", NameOfKey(key), " was created twice"));
  return Moved{0, amount, 0};
}

void OpenHolds::CheckChange(const Place& place, const Here& here, std::string_view key,
                            const BodyTransfer& transfer, const Hold& hold) {
  const bool in_time = hold.expires_at_us == 0 || here.voted_at_us < hold.expires_at_us;
  const bool expires = transfer.kind == TransferKind::kExpire;
  const bool ignores_timeout =
      here.ignores_expiry || MayBeLate(transfer) || (transfer.advice && transfer.kind == TransferKind::kVoid);
  if (hold.debit && in_time == expires && (expires || !ignores_timeout)) {
    findings_.Add(
        Check::kHoldsResolvedOnce, place, here.transaction,
        absl::StrCat("hold ", NameOfKey(key), expires ? " expired too early" : " was resolved too late"),
        absl::StrCat(hold.expires_at_us), absl::StrCat(here.voted_at_us));
  }
  if (transfer.as_one == hold.debit_account.empty()) {
    findings_.Add(Check::kHoldsResolvedOnce, place, here.transaction,
                  absl::StrCat("hold ", NameOfKey(key),
                               transfer.as_one ? " was held alone, but changed as one with others"
                                               : " was held as one with others, but changed alone"));
  }
  if (transfer.expected.value_or(hold.remaining) != hold.remaining) {
    findings_.Add(
        Check::kHoldsResolvedOnce, place, here.transaction,
        absl::StrCat("hold ", NameOfKey(key), " was adjusted although it did not have the expected amount"),
        AmountText(transfer.expected.value_or(0)), AmountText(hold.remaining));
  }
}

Moved OpenHolds::Change(const Place& place, const Here& here, std::string_view key,
                        const BodyTransfer& transfer, Amount decided) {
  const bool posts = transfer.kind == TransferKind::kPost;
  if (transfer.reopens_until_us.has_value()) {
    Open(place, here, key, transfer, 0);
    open_.find(key)->second.expires_at_us = here.debit ? *transfer.reopens_until_us : 0;
  }
  auto found = open_.find(key);
  if (found == open_.end() && MayBeLate(transfer)) {
    if (here.debit) CheckLateCapture(place, here, key, transfer);
    return Moved{transfer.amount, 0, 0};
  }
  if (found == open_.end()) {
    findings_.Add(Check::kHoldsResolvedOnce, place, here.transaction,
                  absl::StrCat("transaction ", NameOfKey(here.transaction), " resolves hold ", NameOfKey(key),
                               ", which reserves no money"));
    return Moved{posts ? std::max(decided, transfer.amount) : 0, 0, 0};
  }
  Hold& hold = found->second;
  CheckChange(place, here, key, transfer, hold);
  const Amount asked = transfer.amount == 0 ? hold.remaining : transfer.amount;
  const Amount covered = std::min(asked, hold.remaining);
  Moved moved{posts ? asked : 0, 0, transfer.keeps_rest ? covered : hold.remaining};
  if (transfer.kind == TransferKind::kAdjust) moved = {0, asked - covered, hold.remaining - covered};
  if ((moved.posted > hold.remaining && !transfer.over_capture) ||
      (decided != 0 && decided != moved.posted)) {
    findings_.Add(Check::kHoldsResolvedOnce, place, here.transaction,
                  absl::StrCat("the amount captured from hold ", NameOfKey(key),
                               " is more than was held, or is not the amount that was decided"),
                  AmountText(hold.remaining), AmountText(decided == 0 ? moved.posted : decided));
  }
  if (hold.debit && transfer.new_timeout_us.has_value())
    hold.expires_at_us = *transfer.new_timeout_us == 0 ? 0 : here.committed_at_us + *transfer.new_timeout_us;
  hold.remaining += moved.held - moved.released;
  if (hold.remaining != 0) return moved;
  if (hold.debit) ended_[key] = {moved.released - std::min(moved.released, moved.posted)};
  open_.erase(found);
  return moved;
}

void OpenHolds::CheckLateCapture(const Place& place, const Here& here, std::string_view key,
                                 const BodyTransfer& transfer) {
  EndedHold* hold = ended_.Find(key);
  if (hold == nullptr && !knows_all_ended_)
    return findings_.LeaveOut(
        "late captures of holds that had ended before a checkpoint of an earlier release");
  if (hold == nullptr || (transfer.amount > hold->uncaptured && !transfer.over_capture)) {
    findings_.Add(Check::kHoldsResolvedOnce, place, here.transaction,
                  absl::StrCat("the captures of hold ", NameOfKey(key), " add up to more than it held"),
                  AmountText(hold == nullptr ? 0 : hold->uncaptured), AmountText(transfer.amount));
  }
  if (hold != nullptr) hold->uncaptured -= std::min(hold->uncaptured, transfer.amount);
}

Amount OpenHolds::Flow::Net(Side side) const {
  const WideAmount& own = side == Side::kDebit ? debits : credits;
  const WideAmount& other = side == Side::kDebit ? credits : debits;
  return own > other ? (own - other).low : 0;
}

OpenHolds::Flows OpenHolds::FlowsOf(std::string_view transaction) const {
  const std::string prefix = std::string(transaction) + '~';
  Flows flows;
  const auto add = [&flows](const Hold& hold) {
    flows[hold.debit_account].debits.Add(hold.remaining);
    flows[hold.credit_account].credits.Add(hold.remaining);
  };
  if (const auto only = open_.find(transaction); only != open_.end()) add(only->second);  // it has no number
  for (auto at = open_.lower_bound(prefix); at != open_.end() && at->first.starts_with(prefix); ++at)
    add(at->second);
  return flows;
}

bool OpenHolds::HasLegOf(std::string_view transaction) const {
  const std::string prefix = std::string(transaction) + '~';
  const auto first = open_.lower_bound(prefix);
  return open_.contains(transaction) || (first != open_.end() && first->first.starts_with(prefix));
}

int64_t OpenHolds::VotedAt(std::string_view key) const {
  const auto found = open_.find(key);
  return found == open_.end() ? 0 : found->second.voted_at_us;
}

void OpenHolds::Report(const AssetNames& assets, int64_t now_us, std::string_view only_ledger,
                       AuditReport* report) const {
  for (const auto& [key, hold] : open_) {
    const std::string_view ledger = ClientsName(std::string_view(key).substr(0, key.find('\0')));
    if (!hold.debit || (!only_ledger.empty() && ledger != only_ledger)) continue;
    const auto age = std::find_if(kAges.begin(), kAges.end(),
                                  [&](const Age& a) { return now_us - hold.opened_at_us < a.below_us; });
    const std::string& asset = assets.Name(hold.asset);
    auto facts = std::find_if(report->holds.begin(), report->holds.end(), [&](const HoldFacts& known) {
      return known.asset == asset && known.age == age->name;
    });
    if (facts == report->holds.end())
      facts = report->holds.insert(facts, HoldFacts{asset, std::string(age->name), 0, {}});
    ++facts->holds;
    facts->amount.Add(hold.remaining);
  }
}

}  // namespace paxledger::audit
