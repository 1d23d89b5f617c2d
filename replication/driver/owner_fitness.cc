#include "replication/driver/owner_fitness.h"

#include <algorithm>

namespace paxledger {
namespace {

constexpr int64_t kStallWindowUs = 1'000'000;
constexpr int64_t kStallCountedUsMax = 170'000;  // one long pause is a failure, and is not slowness
constexpr int64_t kPeakKeptUs = 10'000'000;
// A member must exceed both the percentage and the multiple of the best member's.
constexpr uint32_t kBetweenPercent = 20;
constexpr uint32_t kBetweenTimes = 2;
constexpr uint32_t kUnfitPercent = 40;
constexpr uint32_t kUnfitTimes = 3;

}  // namespace

void StallMeter::Add(int64_t elapsed_us, int64_t stall_us) {
  if (elapsed_us <= 0) return;
  const double weight = static_cast<double>(std::min(elapsed_us, kStallCountedUsMax)) / kStallWindowUs;
  share_ += (static_cast<double>(stall_us) / static_cast<double>(elapsed_us) - share_) * weight;
  peak_age_us_ += elapsed_us;
  if (share_ < peak_ && peak_age_us_ < kPeakKeptUs) return;
  peak_ = share_;
  peak_age_us_ = 0;
}

void OwnerFitness::Note(ReplicaId node, const NodeCondition& condition, int64_t now_us) {
  Report& report = reports_[node];
  report.stalled_percent = condition.stalled_percent;
  for (auto& [peer, outage] : report.outages) {
    if (std::ranges::count(condition.unreached, peer) == 0)
      outage.until_us = std::min(outage.until_us, now_us);
  }
  std::erase_if(report.outages,
                [now_us](const auto& one) { return one.second.until_us < now_us - kOutageKeptUs; });
  for (const ReplicaId peer : condition.unreached) {
    Outage& outage = report.outages.try_emplace(peer, Outage{now_us}).first->second;
    if (outage.until_us != INT64_MAX) outage = {now_us};
  }
  troubled_.erase(node);
  if (!report.outages.empty() || report.stalled_percent >= kBetweenPercent) troubled_.insert(node);
}

void OwnerFitness::ForgetLinks(ReplicaId node) {
  if (const auto report = reports_.find(node); report != reports_.end()) report->second.outages.clear();
}

void OwnerFitness::Forget(ReplicaId node) {
  reports_.erase(node);
  troubled_.erase(node);
}

bool OwnerFitness::Misses(ReplicaId reporter, ReplicaId peer) const {
  const auto report = reports_.find(reporter);
  if (report == reports_.end()) return false;
  const auto outage = report->second.outages.find(peer);
  return outage != report->second.outages.end() && outage->second.until_us == INT64_MAX;
}

bool OwnerFitness::IsReportedLost(ReplicaId node) const {
  const auto reports_on = [this](ReplicaId peer) {
    return std::ranges::count_if(troubled_, [&](ReplicaId reporter) { return Misses(reporter, peer); });
  };
  // A node behind a bad link misses all its peers, which says nothing about them.
  return std::ranges::any_of(troubled_, [&](ReplicaId reporter) {
    return Misses(reporter, node) && reports_on(reporter) <= reports_on(node);
  });
}

template <class Fits>
size_t OwnerFitness::CountLinks(ReplicaId node, const std::vector<ReplicaId>& members, Fits fits) const {
  const auto says = [&](ReplicaId reporter, ReplicaId peer) {
    const auto report = reports_.find(reporter);
    if (report == reports_.end()) return false;
    const auto outage = report->second.outages.find(peer);
    return outage != report->second.outages.end() && fits(outage->second);
  };
  return static_cast<size_t>(
      std::ranges::count_if(members, [&](ReplicaId peer) { return says(node, peer) || says(peer, node); }));
}

OwnerFitness::Grade OwnerFitness::Of(ReplicaId node, const std::vector<ReplicaId>& members,
                                     const std::vector<ReplicaId>& up, int64_t broken_before_us) const {
  const auto has_reported = [this](ReplicaId member) { return reports_.contains(member); };
  if (!has_reported(node) || !std::ranges::all_of(up, has_reported)) return Grade::kFit;
  uint32_t least_stalled = 100;
  for (const ReplicaId member : up)
    least_stalled = std::min(least_stalled, reports_.at(member).stalled_percent);
  const auto stalls = [&](ReplicaId member, uint32_t percent, uint32_t times) {
    return reports_.at(member).stalled_percent >= std::max(percent, times * least_stalled);
  };
  if (stalls(node, kUnfitPercent, kUnfitTimes)) return Grade::kUnfit;
  // Links are compared only with members that are quick, so that one member is always fit.
  const auto is_any = [](const Outage&) { return true; };
  size_t fewest = members.size();
  for (const ReplicaId member : up) {
    if (!stalls(member, kBetweenPercent, kBetweenTimes))
      fewest = std::min(fewest, CountLinks(member, members, is_any));
  }
  const auto is_lasting = [broken_before_us](const Outage& outage) {
    return outage.from_us <= broken_before_us && outage.until_us == INT64_MAX;
  };
  if (CountLinks(node, members, is_lasting) > fewest) return Grade::kUnfit;
  const bool is_worse =
      stalls(node, kBetweenPercent, kBetweenTimes) || CountLinks(node, members, is_any) > fewest;
  return is_worse ? Grade::kBetween : Grade::kFit;
}

}  // namespace paxledger
