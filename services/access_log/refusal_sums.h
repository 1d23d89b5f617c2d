#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "services/access_log/access_note.h"

namespace paxledger {

/// What a node still owes the access journal: refused requests, counted by minute, caller, route and status, and notes that could not be
/// written when they were due. It has a bound whatever comes in, since the journal is kept for ever.
/// Threads: any.
class RefusalSums {
 public:
  static constexpr int64_t kMinuteUs = 60'000'000;
  /// Of one minute. The last is for all that found no room.
  static constexpr size_t kSumsMax = 256;
  /// That wait to be taken. What comes then is counted in the latest of them.
  static constexpr size_t kMinutesMax = 16;
  static constexpr size_t kLateNotesMax = 1024;

  /// `caller` is empty for one that nobody knows: all those make one sum for each status, whatever the route.
  void Count(std::string_view caller, std::string_view route_pattern, int status, int64_t wall_us);
  /// Those of the oldest minute, if that has ended. Each is given once.
  std::vector<RefusalSum> TakeEnded(int64_t wall_us);

  /// False: there is no room for it.
  [[nodiscard]] bool Postpone(AccessNote note);
  std::vector<AccessNote> TakePostponed();

 private:
  using Minute = std::map<std::tuple<std::string, std::string, int>, uint64_t, std::less<>>;

  std::mutex mutex_;
  std::map<int64_t, Minute> minutes_;
  std::vector<AccessNote> late_;
};

}  // namespace paxledger
