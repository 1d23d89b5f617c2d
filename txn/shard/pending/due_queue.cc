#include "txn/shard/pending/due_queue.h"

#include <algorithm>

#include "base/bytes.h"
#include "ledger/encoding.h"
#include "txn/shard/plan_times.h"

namespace paxledger {

namespace {

// A place is a day and the number of tries so far, or day 0 and a time. The transfer's key follows.
constexpr size_t kDueDayBytes = 4;
constexpr size_t kDuePlaceBytes = kDueDayBytes + 8;

std::string DuePlaceOf(std::string_view key, const FollowUp& transfer) {
  const PlanTries& plan = transfer.plan;
  const LogTime at = transfer.status == FollowUpStatus::kHeld ? transfer.expires_at : plan.next_at;
  std::string place;
  place.reserve(kDuePlaceBytes + key.size());
  AppendBigEndian32(
      &place, plan.days.has_value() ? static_cast<uint32_t>(plan.days->first.value - kDateMin.value + 1) : 0);
  AppendBigEndian64(&place, plan.days.has_value() ? plan.tries : static_cast<uint64_t>(at.value));
  place.append(key);
  return place;
}

std::string FirstPlaceOfDay(std::string_view place) {
  return std::string(place.substr(0, kDueDayBytes)).append(kDuePlaceBytes - kDueDayBytes, '\0');
}

}  // namespace

LogTime DueQueue::TimeOf(std::string_view ledger, std::string_view place) const {
  if (place.size() < kDuePlaceBytes)
    StopOnDamage(absl::DataLossError("a row of the queue of due transfers is damaged"));
  const uint32_t day = ReadBigEndian32(place);
  const uint64_t order = ReadBigEndian64(place.substr(kDueDayBytes));
  if (day == 0) return LogTime{static_cast<int64_t>(order)};
  const Date date{static_cast<int32_t>(day) - 1 + kDateMin.value};
  return PlanTimes(rules_.Of(ledger).rules.calendar, {date, date})
      .TimeOfTry(static_cast<uint32_t>(order) + 1);
}

void DueQueue::SetDue(Ledgers::iterator ledger, LogTime due_at) const {
  by_time_.erase({ledger->second.due_at, ledger->first});
  ledger->second.due_at = due_at;
  by_time_.emplace(due_at, ledger->first);
}

void DueQueue::Apply(StoredKeySet::Change change, std::string_view key, const FollowUp& transfer) {
  const std::string name(LedgerOfKey(transfer.debit_account));
  std::string place = DuePlaceOf(key, transfer);
  keys_.Apply(change, {name, kKeySeparator, place});
  if (change == StoredKeySet::Change::kRemove) return;
  const LogTime due_at = TimeOf(name, place);
  const auto [ledger, is_new] = ledgers_.try_emplace(name);
  if (is_new || due_at < ledger->second.due_at) SetDue(ledger, due_at);
  if (is_new || place < ledger->second.place) ledger->second.place = std::move(place);
}

void DueQueue::NoteNewCalendar(std::string_view ledger) {
  if (const auto found = ledgers_.find(ledger); found != ledgers_.end()) SetDue(found, LogTime{});
}

LogTime DueQueue::Earliest(std::string_view ledger) const {
  const auto found = ledgers_.find(ledger);
  return found == ledgers_.end() ? LogTime{INT64_MAX} : found->second.due_at;
}

void DueQueue::Walk(const std::string& ledger, std::string from, LogTime now,
                    absl::FunctionRef<bool(std::string_view)> visit) const {
  const std::string prefix = ledger + '\0';
  for (bool more = true; std::exchange(more, false);) {
    keys_.ForEach(prefix + from, PrefixEnd(prefix), [&](std::string_view key) {
      const std::string_view place = key.substr(prefix.size());
      if (visit(place)) return true;
      more = TimeOf(ledger, FirstPlaceOfDay(place)) <= now;
      from = PrefixEnd(place.substr(0, kDueDayBytes));
      return false;
    });
  }
}

std::string DueQueue::Refresh(Ledgers::iterator ledger, LogTime now) const {
  Head head{LogTime{INT64_MAX}, ""};
  Bounds& bounds = ledger->second;
  Walk(ledger->first, bounds.place, now, [&](std::string_view place) {
    if (head.place.empty()) bounds.place = place;
    const LogTime day_begins = TimeOf(ledger->first, FirstPlaceOfDay(place));
    const LogTime due_at = day_begins > now ? day_begins : TimeOf(ledger->first, place);
    if (due_at < head.due_at) head = {due_at, std::string(place)};
    return false;
  });
  SetDue(ledger, head.due_at);
  if (head.place.empty()) {
    by_time_.erase({head.due_at, ledger->first});
    ledgers_.erase(ledger);
  }
  return std::move(head.place);
}

std::optional<DueQueue::Head> DueQueue::FindHead(LogTime now) const {
  constexpr size_t kLedgersPerLook = 256;
  for (size_t looked = 0; !by_time_.empty() && by_time_.begin()->first <= now; ++looked) {
    if (looked == kLedgersPerLook) return Head{now, ""};
    const auto ledger = ledgers_.find(by_time_.begin()->second);
    const LogTime bound = ledger->second.due_at;
    std::string place = Refresh(ledger, now);
    if (!place.empty() && ledger->second.due_at == bound) return Head{bound, std::move(place)};
  }
  return std::nullopt;
}

std::vector<std::string> DueQueue::DueLedgers(LogTime now) const {
  std::vector<std::string> due;
  for (auto at = by_time_.begin(); at != by_time_.end() && at->first <= now; ++at)
    due.emplace_back(at->second);
  std::ranges::sort(due);
  return due;
}

std::vector<std::string> DueQueue::Due(const std::string& ledger, LogTime now, size_t limit,
                                       std::string* place) const {
  std::vector<std::string> due;
  const auto found = ledgers_.find(ledger);
  if (found == ledgers_.end() || (place->empty() && Refresh(found, now).empty())) return due;
  Walk(ledger, std::max(found->second.place, *place), now, [&](std::string_view next) {
    if (due.size() == limit || TimeOf(ledger, next) > now) return false;
    due.emplace_back(next.substr(kDuePlaceBytes));
    place->assign(next).push_back('\0');
    return true;
  });
  return due;
}

std::vector<std::string> DueQueue::List(std::string_view ledger, Which which) const {
  const size_t day_bytes = which == Which::kAll ? 0 : kDueDayBytes;
  std::vector<std::string> keys =
      keys_.Suffixes(std::string(ledger).append(1 + day_bytes, '\0'), "", SIZE_MAX);
  for (std::string& key : keys) key.erase(0, kDuePlaceBytes - day_bytes);
  return keys;
}

void DueQueue::Recover() {
  std::string from;
  for (bool more = true; std::exchange(more, false);) {
    keys_.ForEach(std::string(from), "\xff", [&](std::string_view key) {
      const auto ledger = ledgers_.try_emplace(std::string(LedgerOfKey(key))).first;
      SetDue(ledger, LogTime{});
      from = ledger->first + '\1';
      more = true;
      return false;
    });
  }
}

}  // namespace paxledger
