#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "absl/strings/str_split.h"
#include "base/priority.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// No door ranks the request better than this. Of what is not known here that is the best rank of all: the door is to judge it.
inline int RankOf(const ClientRequest& request) {
  if (request.only.has_value() || !request.target.starts_with("/v1/ledgers/")) return 0;
  const absl::string_view target = request.target;
  const std::vector<absl::string_view> path = absl::StrSplit(target.substr(0, target.find('?')), '/');
  if (path.size() < 5) return 0;
  if (request.method == HttpMethod::kGet) return path[4] == "accounts" ? FirstRankOf(WorkClass::kRead) : 0;
  if (request.method != HttpMethod::kPost) return 0;
  if (path.size() == 6 && path[5] == "batch") return FirstRankOf(WorkClass::kBulk);
  if (path.size() != 5 || (path[4] != "transfers" && path[4] != "transactions")) return 0;
  return request.body.size() <= kDrawnBodyBytesMax ? RankOf(WorkClass::kPayment, request.body)
                                                   : FirstRankOf(WorkClass::kPayment);
}

/// What one door said last of its level. A refusal costs it a part of what a payment costs, so what it would refuse is not sent.
/// Pure: time is an input, in microseconds of the monotonic clock.
class Shedding {
 public:
  /// Of those that are held back one is sent all the same: its answer says when the level has risen.
  static constexpr uint32_t kProbeEvery = 100;

  /// `level`: of its latest answer, which has none unless it sheds.
  void Hear(const std::optional<AdmissionLevel>& level, int64_t now_us) {
    level_ = level.value_or(AdmissionLevel{});
    until_us_ = level.has_value() ? now_us + level_.ttl_s * 1'000'000 : 0;
  }
  bool sheds(int64_t now_us) const { return now_us < until_us_; }
  bool is_of_door() const { return level_.of_door; }
  bool HoldsBack(int rank, int64_t now_us) {
    return sheds(now_us) && rank > level_.rank && ++held_ % kProbeEvery != 0;
  }

 private:
  AdmissionLevel level_;
  int64_t until_us_ = 0;
  uint32_t held_ = 0;
};

}  // namespace paxledger
