#include "audit/fold/holds.h"

#include <algorithm>
#include <array>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

constexpr int64_t kHourUs = int64_t{3600} * 1'000'000;
struct Age {
  int64_t below_us;
  std::string_view name;
};
constexpr std::array<Age, 4> kAges = {Age{kHourUs, "under an hour"}, Age{24 * kHourUs, "under a day"},
                                      Age{7 * 24 * kHourUs, "under a week"},
                                      Age{INT64_MAX, "a week or more"}};

}  // namespace

Moved OpenHolds::Open(const Place& place, const Here& here, std::string_view key,
                      const BodyTransfer& transfer) {
  Hold hold{here.asset, transfer.amount, place.at_us, 0, here.voted_at_us, here.debit};
  if (here.debit && transfer.timeout_us != 0) hold.expires_at_us = here.voted_at_us + transfer.timeout_us;
  if (!open_.emplace(key, hold).second)
    findings_.Add(Check::kIdsUnique, place, key, absl::StrCat("hold ", NameOfKey(key), " was created twice"));
  return Moved{0, transfer.amount, 0};
}

Moved OpenHolds::Resolve(const Place& place, const Here& here, std::string_view key,
                         const BodyTransfer& transfer, Amount decided) {
  const bool posts = transfer.kind == TransferKind::kPost;
  auto found = open_.find(key);
  if (found == open_.end()) {
    findings_.Add(Check::kHoldsResolvedOnce, place, here.transaction,
                  absl::StrCat("transaction ", NameOfKey(here.transaction), " resolves hold ", NameOfKey(key),
                               ", which reserves no money"));
    return Moved{posts ? std::max(decided, transfer.amount) : 0, 0, 0};
  }
  Hold& hold = found->second;
  Moved moved;
  if (posts) moved.posted = transfer.amount == 0 ? hold.remaining : transfer.amount;
  moved.released = transfer.keeps_rest ? moved.posted : hold.remaining;
  const bool in_time = hold.expires_at_us == 0 || here.voted_at_us < hold.expires_at_us;
  const bool expires = transfer.kind == TransferKind::kExpire;
  if (hold.debit && in_time == expires) {
    findings_.Add(
        Check::kHoldsResolvedOnce, place, here.transaction,
        absl::StrCat("hold ", NameOfKey(key), expires ? " expired too early" : " was resolved too late"),
        absl::StrCat(hold.expires_at_us), absl::StrCat(here.voted_at_us));
  }
  if (moved.posted > hold.remaining || (decided != 0 && decided != moved.posted)) {
    findings_.Add(Check::kHoldsResolvedOnce, place, here.transaction,
                  absl::StrCat("the amount captured from hold ", NameOfKey(key),
                               " is more than was held, or is not the amount that was decided"),
                  AmountText(hold.remaining), AmountText(decided == 0 ? moved.posted : decided));
  }
  hold.remaining -= std::min(hold.remaining, moved.released);
  if (hold.remaining == 0) open_.erase(found);
  return moved;
}

int64_t OpenHolds::VotedAt(std::string_view key) const {
  const auto found = open_.find(key);
  return found == open_.end() ? 0 : found->second.voted_at_us;
}

void OpenHolds::Report(const AssetNames& assets, int64_t now_us, AuditReport* report) const {
  for (const auto& [key, hold] : open_) {
    if (!hold.debit) continue;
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
