#include "audit/fold/payments/reversals.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/in_flight.h"
#include "base/bytes.h"

namespace paxledger::audit {
namespace {

// Of a transfer that was posted, and of one that was taken back; no ledger has such a name. They are two rows, since an audit that is
// not saved must leave those of the last one as they are.
std::string PostedKey(std::string_view transfer) { return std::string(1, '\0').append(transfer); }
std::string ReversedKey(std::string_view transfer) { return std::string(1, '\2').append(transfer); }

/// For the same reason each part has a row of its own, from 1.
std::string PartKey(std::string_view transfer, uint64_t number) {
  std::string key(1, '\3');
  AppendBigEndian64(&key, number);
  return key.append(transfer);
}

}  // namespace

void Reversals::Posted(const Place& place, std::string_view transfer, const Movement& moved) {
  ids_.Put(PostedKey(transfer), {IdFate::Kind::kPosted, HeadOf(moved), place.at_us});
  const auto early = early_.find(transfer);
  if (early == early_.end()) return;
  std::optional<IdFate> first = ids_.Find(ReversedKey(transfer));
  if (!first.has_value()) first = ids_.Find(PartKey(transfer, 1));
  if (!first.has_value() || first->body != HeadOf(moved)) ReportOther(place, early->second.by, transfer);
  early_.erase(early);
}

void Reversals::CompareWithPosted(const Place& place, std::string_view by, std::string_view transfer,
                                  uint64_t head) {
  const std::optional<IdFate> posted = ids_.Find(PostedKey(transfer));
  if (!posted.has_value()) {
    early_.emplace(transfer, Early{std::string(by), place});
  } else if (posted->body != head) {
    ReportOther(place, by, transfer);
  }
}

void Reversals::Reversed(const Place& place, std::string_view by, std::string_view transfer,
                         const Movement& moved) {
  const std::string key = ReversedKey(transfer);
  if (ids_.Find(key).has_value()) {
    return findings_.Add(Check::kHoldsResolvedOnce, place, by,
                         absl::StrCat("transfer ", NameOfKey(transfer), " was refunded in full twice"));
  }
  ids_.Put(key, {IdFate::Kind::kReversed, HeadOf(moved), place.at_us});
  if (PartsOf(transfer) != 0) return ReportBoth(place, by, transfer);
  CompareWithPosted(place, by, transfer, HeadOf(moved));
}

uint64_t Reversals::PartsOf(std::string_view transfer) {
  auto is_there = [&](uint64_t number) { return ids_.Find(PartKey(transfer, number)).has_value(); };
  uint64_t beyond = 1;
  while (is_there(beyond)) beyond *= 2;
  uint64_t parts = beyond / 2;
  for (uint64_t step = parts / 2; step > 0; step /= 2) parts += is_there(parts + step) ? step : 0;
  return parts;
}

void Reversals::Refunded(const Place& place, std::string_view by, std::string_view transfer,
                         const Part& part) {
  const uint64_t head = HeadOf(part.payment);
  const uint64_t parts = PartsOf(transfer);
  std::optional<IdFate> last = ids_.Find(parts == 0 ? ReversedKey(transfer) : PartKey(transfer, parts));
  if (parts == 0 && last.has_value()) {
    if (!part.may_exceed) return ReportBoth(place, by, transfer);
    last->figure = part.payment.amount;
  }
  if (!last.has_value()) {
    if (!part.undoes || ids_.Find(PostedKey(transfer)).has_value())
      CompareWithPosted(place, by, transfer, head);
  } else if (last->body != head) {
    ReportOther(place, by, transfer);
  }
  const IdFate before = last.value_or(IdFate{IdFate::Kind::kRefunded, head, 0, 0});
  ids_.Put(PartKey(transfer, parts + 1),
           {IdFate::Kind::kRefunded, before.body, place.at_us, before.figure + part.amount});
  const Amount paid = part.payment.amount;
  const Amount left = paid - std::min(paid, before.figure);
  if (part.amount > left && !part.may_exceed) {
    findings_.Add(Check::kHoldsResolvedOnce, place, by,
                  absl::StrCat("more of transfer ", NameOfKey(transfer), " was refunded than was paid"),
                  absl::StrCat(AmountText(paid), " at most"), AmountText(before.figure + part.amount));
  } else if (part.rest && (part.amount != left || left == 0)) {
    findings_.Add(Check::kHoldsResolvedOnce, place, by,
                  absl::StrCat("transaction ", NameOfKey(by), " did not refund the rest of transfer ",
                               NameOfKey(transfer)),
                  AmountText(left), AmountText(part.amount));
  }
}

void Reversals::Restored(const Place& place, std::string_view by, std::string_view transfer,
                         const Part& part) {
  const uint64_t parts = PartsOf(transfer);
  const std::optional<IdFate> last = ids_.Find(parts == 0 ? ReversedKey(transfer) : PartKey(transfer, parts));
  const Amount refunded = !last.has_value() ? 0 : parts == 0 ? part.payment.amount : last->figure;
  if (!last.has_value() || part.amount > refunded) {
    return findings_.Add(
        Check::kHoldsResolvedOnce, place, by,
        absl::StrCat("more of transfer ", NameOfKey(transfer), " became refundable again than was refunded"),
        absl::StrCat(AmountText(refunded), " at most"), AmountText(part.amount));
  }
  if (last->body != HeadOf(part.payment)) ReportOther(place, by, transfer);
  ids_.Put(PartKey(transfer, parts + 1),
           {IdFate::Kind::kRefunded, last->body, place.at_us, refunded - part.amount});
}

void Reversals::ReportBoth(const Place& place, std::string_view by, std::string_view transfer) {
  findings_.Add(
      Check::kHoldsResolvedOnce, place, by,
      absl::StrCat("transfer ", NameOfKey(transfer), " was refunded in full, and refunded in part too"));
}

void Reversals::ReportOther(const Place& place, std::string_view by, std::string_view transfer) {
  findings_.Add(Check::kHoldsResolvedOnce, place, by,
                absl::StrCat("transaction ", NameOfKey(by), " refunded a different amount than transfer ",
                             NameOfKey(transfer), " moved, or used a different account"));
}

void Reversals::FindUnposted(const std::vector<int64_t>& clocks) {
  for (const auto& [transfer, early] : early_) {
    const uint32_t shard = early.place.shard.value;
    if (shard < clocks.size() && clocks[shard] - early.place.at_us <= kFinishWithinUs) continue;
    findings_.Add(Check::kHoldsResolvedOnce, early.place, early.by,
                  absl::StrCat("transaction ", NameOfKey(early.by), " refunded transfer ",
                               NameOfKey(transfer), ", which was never posted"));
  }
}

}  // namespace paxledger::audit
