#include "services/access_log/refusal_sums.h"

#include <iterator>
#include <utility>

namespace paxledger {

void RefusalSums::Count(std::string_view caller, std::string_view route_pattern, int status,
                        int64_t wall_us) {
  const std::tuple key(caller, caller.empty() ? std::string_view() : route_pattern, status);
  const std::lock_guard lock(mutex_);
  Minute& minute = minutes_.size() < kMinutesMax ? minutes_[wall_us - wall_us % kMinuteUs]
                                                 : std::prev(minutes_.end())->second;
  if (const auto sum = minute.find(key); sum != minute.end()) {
    ++sum->second;
  } else if (minute.size() + 1 < kSumsMax) {
    minute.emplace(Minute::key_type(key), 1);
  } else {
    ++minute[Minute::key_type()];
  }
}

std::vector<RefusalSum> RefusalSums::TakeEnded(int64_t wall_us) {
  std::vector<RefusalSum> sums;
  const std::lock_guard lock(mutex_);
  const auto oldest = minutes_.begin();
  if (oldest == minutes_.end() || wall_us < oldest->first + kMinuteUs) return sums;
  for (const auto& [key, count] : oldest->second)
    sums.push_back({oldest->first, std::get<0>(key), std::get<1>(key), std::get<2>(key), count});
  minutes_.erase(oldest);
  return sums;
}

bool RefusalSums::Postpone(AccessNote note) {
  const std::lock_guard lock(mutex_);
  if (late_.size() == kLateNotesMax) return false;
  late_.push_back(std::move(note));
  return true;
}

std::vector<AccessNote> RefusalSums::TakePostponed() {
  const std::lock_guard lock(mutex_);
  return std::exchange(late_, {});
}

}  // namespace paxledger
