#include "tests/sim/hold_fold.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "tests/sim/amounts.h"

namespace paxledger::sim {

void HoldFold::Open(const Place& place, const std::string& id, const Transfer& hold) {
  Hold opened{hold.amount, {}, hold.timeout_us, {}, hold.debit_account};
  if (place.arbiter && hold.timeout_us != 0)
    opened.expires_at = LogTime{place.voted_at.value + hold.timeout_us};
  if (!holds_.try_emplace({id, place.shard}, opened).second)
    fail_(absl::StrCat("hold ", id, " is opened twice"));
}

Moved HoldFold::Resolve(const Place& place, const std::string& by, const Transfer& transfer) {
  auto found = holds_.find({transfer.of, place.shard});
  if (found == holds_.end() || found->second.ended.has_value()) {
    fail_(absl::StrCat("transaction ", by, " resolves ", transfer.of, ", of which nothing is held in shard ",
                       place.shard.value));
    return {};
  }
  Hold& hold = found->second;
  Moved moved;
  if (transfer.kind == TransferKind::kPost)
    moved.posted = transfer.amount == 0 ? hold.remaining : transfer.amount;
  moved.released = transfer.keeps_rest ? moved.posted : hold.remaining;
  if (moved.posted > hold.remaining) {
    fail_(absl::StrCat("transaction ", by, " posts ", ShowAmount(moved.posted), " of hold ", transfer.of,
                       ", which holds ", ShowAmount(hold.remaining)));
    return {};
  }
  const bool over = hold.expires_at != LogTime{} && place.voted_at >= hold.expires_at;
  if (place.arbiter && (transfer.kind == TransferKind::kExpire ? !over : over && !place.timers_paused)) {
    fail_(absl::StrCat("transaction ", by, over ? " resolves" : " lets expire", " hold ", transfer.of, " at ",
                       place.voted_at.value, ", whose time is over at ", hold.expires_at.value));
  }
  auto [known, first] = resolutions_.try_emplace(by, moved);
  if (!first && known->second != moved)
    fail_(absl::StrCat("transaction ", by, " moves another amount in shard ", place.shard.value));
  hold.remaining -= moved.released;
  if (hold.remaining == 0) hold.ended = transfer.kind;
  return moved;
}

void HoldFold::Reverse(const std::string& by, const std::string& of) {
  auto [known, first] = reversed_.try_emplace(of, by);
  if (!first && known->second != by)
    fail_(absl::StrCat("transfer ", of, " is reversed by ", known->second, " and by ", by));
}

const HoldFold::Hold* HoldFold::Find(ShardId shard, const std::string& id) const {
  auto found = holds_.find({id, shard});
  return found == holds_.end() ? nullptr : &found->second;
}

bool HoldFold::IsOverdue(const std::string& account, LogTime at) const {
  return std::ranges::any_of(holds_, [&](const auto& one) {
    const Hold& hold = one.second;
    return !hold.ended.has_value() && hold.expires_at != LogTime{} && hold.expires_at <= at &&
           hold.debit_account == account;
  });
}

std::string HoldFold::AnyOpen(int64_t timeout_us) const {
  for (const auto& [key, hold] : holds_) {
    if (!hold.ended.has_value() && hold.timeout_us != 0 && hold.timeout_us <= timeout_us) return key.first;
  }
  return "";
}

}  // namespace paxledger::sim
