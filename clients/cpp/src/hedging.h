#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <memory>
#include <string_view>
#include <vector>

#include "absl/strings/str_split.h"
#include "base/retry_budget.h"
#include "clients/cpp/src/call.h"
#include "clients/cpp/src/response_ids.h"

namespace paxledger {

/// Says which calls are late enough to be sent to a second endpoint (docs/reference/client-failover.md). An endpoint behind a slow link
/// responds to its probes, so only the time of its responses shows that it is slow. Pure: time is an input.
/// Units:   microseconds of the monotonic clock.
class Hedging {
 public:
  static constexpr int64_t kAfterUsMin = 50'000;
  static constexpr int64_t kAfterUsMax = 500'000;
  static constexpr int kAnswersMin = 16;  // before anything is usual

  /// A payment with an id, or the read of one object: safe to repeat, and all of about the same cost.
  static bool Fits(const ClientRequest& request) {
    if (request.repeat != Repeat::kSafe || request.only.has_value() ||
        !request.target.starts_with("/v1/ledgers/") || request.target.find('?') != std::string::npos)
      return false;
    const std::vector<absl::string_view> path = absl::StrSplit(request.target, '/');
    const bool is_payment = path.size() >= 5 && (path[4] == "transfers" || path[4] == "transactions");
    if (request.method == HttpMethod::kGet)
      return (path.size() == 6 || (path.size() == 7 && path[6] == "balance")) &&
             (is_payment || path[4] == "accounts");
    if (request.method != HttpMethod::kPost || !is_payment) return false;
    // The server gives each attempt of a capture or refund without an id a new one.
    return path.size() == 5 || (path.size() == 7 && path[6] != "cancel" && HasOwnId(request));
  }

  /// In the order of `sent_us`.
  void Watch(const std::shared_ptr<ClientCall>& call) { watched_.push_back(call); }
  /// Such a call has ended.
  void Answered() { allowance_.OnAnswer(); }
  /// The attempt that ended it took so long.
  void Record(int64_t took_us) {
    took_us = std::min(took_us, after_us());
    answers_ = std::min(answers_ + 1, kAnswersMin);
    deviation_us_ += (std::abs(took_us - mean_us_) - deviation_us_) / kAnswersMin;
    mean_us_ += (took_us - mean_us_) / answers_;
  }
  int64_t after_us() const {
    if (answers_ < kAnswersMin) return kAfterUsMax;
    return std::clamp(mean_us_ + std::max(mean_us_, 4 * deviation_us_), kAfterUsMin, kAfterUsMax);
  }
  /// Pays for a hedge of a call at an endpoint that is not known to be slow.
  bool TakeAllowance(int64_t now_us) { return allowance_.TakeIfAny(now_us); }

  /// Each call once, and only while its first attempt is all that happened to it. Null: no more now.
  std::shared_ptr<ClientCall> NextLate(int64_t now_us) {
    while (!watched_.empty()) {
      std::shared_ptr<ClientCall> call = watched_.front().lock();
      const bool waits = call != nullptr && !call->over && call->places == 1 && call->trouble.empty();
      if (waits && now_us - call->sent_us < after_us()) break;
      watched_.pop_front();
      if (waits) return call;
    }
    return nullptr;
  }

 private:
  std::deque<std::weak_ptr<ClientCall>> watched_;
  RetryBudget allowance_{10, 1, 0.01};
  int answers_ = 0;
  int64_t mean_us_ = 0;
  int64_t deviation_us_ = 0;
};

}  // namespace paxledger
