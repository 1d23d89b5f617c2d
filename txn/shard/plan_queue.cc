#include "txn/shard/plan_queue.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "txn/shard/state_rows.h"

namespace paxledger {
namespace {

constexpr size_t kTimeBytes = 8;

std::string PlaceOf(LogTime at, std::string_view plan) {
  std::string place;
  AppendBigEndian64(&place, static_cast<uint64_t>(std::max<int64_t>(at.value, 0)));
  return place.append(plan);
}

}  // namespace

void PlanQueue::Add(LogTime at, std::string_view plan) {
  std::string place = PlaceOf(at, plan);
  floor_ = std::min(floor_, place);
  changed_[std::move(place)] = true;
}

void PlanQueue::Remove(LogTime at, std::string_view plan) { changed_[PlaceOf(at, plan)] = false; }

bool PlanQueue::IsThere(std::string_view place) const {
  for (const Changes* changes : {&changed_, &writing_}) {
    if (const auto found = changes->find(place); found != changes->end()) return found->second;
  }
  return true;
}

std::vector<std::string> PlanQueue::Due(LogTime now, size_t limit) {
  const std::string end = PlaceOf(LogTime{now.value + 1}, {});
  if (floor_ >= end) return {};
  // The first that is not due yet is looked at too: until then there is nothing to look for.
  std::set<std::string> first;
  size_t taken = 0;
  const auto take = [&](std::string_view place) {
    if (!IsThere(place)) return true;
    first.emplace(place);
    return ++taken < limit && place < end;
  };
  for (const Changes* changes : {&changed_, &writing_}) {
    taken = 0;
    for (auto at = changes->lower_bound(floor_); at != changes->end() && take(at->first);) ++at;
  }
  const std::string rows_begin = StateRowKey(shard_, StateRow::kPlanDue, {});
  const std::unique_ptr<EngineCursor> rows =
      engine_.Scan(Table::kState, rows_begin + floor_, PrefixEnd(rows_begin));
  for (taken = 0; rows->valid() && take(rows->key().substr(kRowPrefixBytes));) rows->Next();
  if (!rows->status().ok()) StopOnDamage(rows->status());
  floor_ = first.empty() ? PlaceOf(LogTime{INT64_MAX}, {}) : *first.begin();
  std::vector<std::string> due;
  for (auto place = first.begin(); place != first.end() && *place < end && due.size() < limit; ++place)
    due.push_back(place->substr(kTimeBytes));
  return due;
}

void PlanQueue::AppendRows(EngineBatch* batch) {
  Check(writing_.empty(), "one checkpoint at a time");
  writing_.swap(changed_);
  for (const auto& [place, there] : writing_) {
    std::string key = StateRowKey(shard_, StateRow::kPlanDue, place);
    if (there) {
      batch->Add(EngineBatch::Put{Table::kState, std::move(key), {}});
    } else {
      batch->Add(EngineBatch::Delete{Table::kState, std::move(key)});
    }
  }
}

}  // namespace paxledger
