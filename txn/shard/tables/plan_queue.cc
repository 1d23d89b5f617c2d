#include "txn/shard/tables/plan_queue.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "txn/shard/state/state_rows.h"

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
  places_.Add(std::move(place));
}

void PlanQueue::Remove(LogTime at, std::string_view plan) { places_.Remove(PlaceOf(at, plan)); }

std::vector<std::string> PlanQueue::Due(LogTime now, size_t limit) {
  const std::string end = PlaceOf(LogTime{now.value + 1}, {});
  if (floor_ >= end) return {};
  // The first that is not due yet is looked at too: until then there is nothing to look for.
  const std::set<std::string> first = places_.Scan(floor_, end, limit);
  floor_ = first.empty() ? PlaceOf(LogTime{INT64_MAX}, {}) : *first.begin();
  std::vector<std::string> due;
  for (auto place = first.begin(); place != first.end() && *place < end && due.size() < limit; ++place)
    due.push_back(place->substr(kTimeBytes));
  return due;
}

}  // namespace paxledger
