#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <memory>
#include <string_view>
#include <vector>

#include "absl/strings/str_split.h"
#include "clients/cpp/src/call.h"

namespace paxledger {

/// Says which calls are late enough to be asked of a second door. A door behind a slow link, or cut off from the other nodes a moment ago,
/// answers its probes: only that others answer the same call sooner shows it. Pure: time is an input.
/// Units:   microseconds of the monotonic clock.
class Hedging {
 public:
  static constexpr int64_t kAfterUsMin = 50'000;
  static constexpr int kAnswersMin = 32;  // before anything is usual

  /// One transfer, or the reading of one account or transfer: safe to repeat, and all of about the same cost.
  static bool Fits(const ClientRequest& request) {
    if (request.repeat != Repeat::kSafe || request.only.has_value() ||
        !request.target.starts_with("/v1/ledgers/"))
      return false;
    const std::vector<absl::string_view> path = absl::StrSplit(request.target, absl::ByAnyChar("/?"));
    if (request.method == HttpMethod::kPost) return path.size() == 5 && path[4] == "transfers";
    return request.method == HttpMethod::kGet && path.size() == 6 &&
           (path[4] == "transfers" || path[4] == "accounts") && request.target.find('?') == std::string::npos;
  }

  /// In the order of `sent_us`.
  void Watch(const std::shared_ptr<ClientCall>& call) { watched_.push_back(call); }
  /// The attempt that ended such a call took so long.
  void Answered(int64_t took_us) {
    answers_ = std::min(answers_ + 1, kAnswersMin);
    deviation_us_ += (std::abs(took_us - mean_us_) - deviation_us_) / kAnswersMin;
    mean_us_ += (took_us - mean_us_) / answers_;
  }
  int64_t after_us() const { return std::max(kAfterUsMin, 2 * mean_us_ + 4 * deviation_us_); }

  /// Each call once, and only while its first attempt is all that happened to it. Null: no more now.
  std::shared_ptr<ClientCall> NextLate(int64_t now_us) {
    while (!watched_.empty()) {
      std::shared_ptr<ClientCall> call = watched_.front().lock();
      const bool waits = call != nullptr && !call->over && call->places == 1 && call->trouble.empty();
      if (waits && now_us - call->sent_us < after_us()) break;
      watched_.pop_front();
      if (waits && answers_ == kAnswersMin) return call;
    }
    return nullptr;
  }

 private:
  std::deque<std::weak_ptr<ClientCall>> watched_;
  int answers_ = 0;
  int64_t mean_us_ = 0;
  int64_t deviation_us_ = 0;
};

}  // namespace paxledger
