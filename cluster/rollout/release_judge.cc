#include "cluster/rollout/release_judge.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"

namespace paxledger {
namespace {

constexpr double kSlower = 1.1;
constexpr double kFarSlower = 1.5;  // than both controls: what a thin window must show
constexpr double kAllSlower = 1.5;
constexpr double kByChance = 1e-6;
constexpr uint64_t kAbsentSecondsMin = 60;

template <class Number>
Number Median(std::vector<Number> numbers) {
  std::ranges::sort(numbers);
  return numbers[numbers.size() / 2];
}

/// Without the least and the greatest eighth. An error of what is usual is in every later window, and the median of so few errs more.
uint32_t TrimmedMean(std::vector<uint32_t> times) {
  std::ranges::sort(times);
  const std::ptrdiff_t trimmed = std::ssize(times) / 8;
  return static_cast<uint32_t>(std::accumulate(times.begin() + trimmed, times.end() - trimmed, int64_t{0}) /
                               (std::ssize(times) - 2 * trimmed));
}

/// The chance of `hits` or more in `draws`.
double BinomialTail(size_t hits, size_t draws, double chance) {
  if (hits == 0 || chance >= 1) return 1;
  double tail = 0;
  double log_term = static_cast<double>(draws) * std::log(chance);
  for (size_t k = draws; k >= hits; --k) {
    tail += std::exp(log_term);
    log_term += std::log(static_cast<double>(k) / static_cast<double>(draws - k + 1) * (1 - chance) / chance);
  }
  return tail;
}

/// In percent of accounts: as large as the new group, while the rest is enough for two.
size_t ControlWidth(const ReleaseStep& step) {
  return std::min<size_t>(step.percent, (100U - step.percent) / 2);
}

bool Reaches(const ReleaseStep& step, const NodeEntry& node) {
  return step.percent > 0 || step.data_centre == node.data_centre || step.node == node.name;
}

}  // namespace

std::string DescribeGroup(const ReleaseStep& step) {
  return step.percent > 0 ? absl::StrCat(step.percent, "% of accounts") : step.data_centre + step.node;
}

bool ReleaseJudge::Windows::CanClose(uint64_t payments_of_new_group) const {
  return open[0].payments >= payments_of_new_group && open[1].payments >= kPaymentsMin &&
         open[2].payments >= kPaymentsMin;
}

void ReleaseJudge::Windows::Close() {
  if (closed.size() == kWindows) closed.erase(closed.begin());
  std::ranges::transform(std::exchange(open, {}), closed.emplace_back().begin(),
                         [](const PaymentCounts::Sum& sum) {
                           return static_cast<uint32_t>(std::max<uint64_t>(sum.took_us / sum.payments, 1));
                         });
}

ReleaseJudge::ReleaseJudge(SettingChange release) : release_(std::move(release)) {
  for (size_t i = 0; i < release_.steps.size(); ++i) {
    if (release_.step == 0 || release_.step == i + 1) comparisons_.push_back({release_.steps[i]});
  }
}

std::optional<ReleaseVerdict> ReleaseJudge::Hear(const Directory& directory,
                                                 const std::map<ReplicaId, PaymentCounts>& round) {
  const bool in_force = release_.step > 0;
  const std::string disturbance = Disturbance(directory, round);
  for (const auto& [number, counts] : round) {
    const NodeEntry* node = directory.Find(number);
    if (node == nullptr) continue;
    if (std::string why = Breakage(*node, counts); in_force && !why.empty())
      return Verdict(ReleaseVerdict::Kind::kTakeBack, std::move(why));
    if (!disturbance.empty()) continue;
    for (Comparison& comparison : comparisons_) Add(directory, *node, counts, comparison);
  }
  if (std::string why = Absence(directory, round); in_force && !why.empty())
    return Verdict(ReleaseVerdict::Kind::kTakeBack, std::move(why));
  if (!disturbance.empty()) return Wait(disturbance);
  Comparison& first = comparisons_.front();
  if (std::string why = Errors(first); in_force && !why.empty())
    return Verdict(ReleaseVerdict::Kind::kTakeBack, std::move(why));
  if (in_force && first.thin.CanClose(kPaymentsFew)) {
    first.thin.Close();
    if (std::string why = Slowness(first.step, first.thin.closed, kFarSlower); !why.empty())
      return Verdict(ReleaseVerdict::Kind::kTakeBack, std::move(why));
  }
  if (!CloseWindow())
    return Wait("too little traffic to compare: apply the change immediately, or roll it back");
  const bool waited = std::exchange(rounds_in_vain_, 0) >= kRoundsOfPatience;
  if (std::string why = Slowness(first.step, first.full.closed, 1); in_force && !why.empty())
    return Verdict(ReleaseVerdict::Kind::kTakeBack, std::move(why));
  if (first.full.closed.size() >= kWindows) return Grow(directory);
  if (waited) return Verdict(ReleaseVerdict::Kind::kWait, "");
  return std::nullopt;
}

std::string ReleaseJudge::Disturbance(const Directory& directory,
                                      const std::map<ReplicaId, PaymentCounts>& round) const {
  for (const NodeEntry& node : directory.nodes) {
    if (node.state != NodeState::kActive) continue;
    const auto told = round.find(node.number);
    if (told == round.end()) return absl::StrCat(node.name, " does not respond");
    if (told->second.disturbed) return absl::StrCat(node.name, " has a full disk, or is moving a shard");
    if (release_.old_process != 0 && node.name == release_.key.node &&
        told->second.process == release_.old_process)
      return absl::StrCat(node.name, " has not been started with the new program");
  }
  return "";
}

std::string ReleaseJudge::Breakage(const NodeEntry& node, const PaymentCounts& counts) {
  Seen& seen = seen_.try_emplace(node.number, Seen{counts.process, counts.divergences}).first->second;
  if (seen.process != counts.process) {
    if (seen.process != release_.old_process) ++seen.restarts;
    seen.process = counts.process;
    seen.divergences = 0;
  }
  if (counts.divergences > seen.divergences)
    return absl::StrCat(node.name, " found that the data of replicas differs");
  if (seen.restarts >= 2 && Reaches(comparisons_.front().step, node))
    return absl::StrCat(node.name, " restarted twice");
  return "";
}

// What ends its nodes before they can answer shows no restarts.
std::string ReleaseJudge::Absence(const Directory& directory,
                                  const std::map<ReplicaId, PaymentCounts>& round) {
  const ReleaseStep& step = comparisons_.front().step;
  const bool heard = std::ranges::any_of(directory.nodes, [&](const NodeEntry& node) {
    return Reaches(step, node) && round.contains(node.number);
  });
  rounds_absent_ = heard ? 0 : rounds_absent_ + 1;
  const uint64_t seconds = rounds_absent_ * release_.step_s / kWindows;
  if (rounds_absent_ < kRoundsOfPatience || seconds < kAbsentSecondsMin) return "";
  return absl::StrCat(DescribeGroup(step), " has not responded for ", seconds, " s");
}

void ReleaseJudge::Add(const Directory& directory, const NodeEntry& node, const PaymentCounts& counts,
                       Comparison& to) {
  const ReleaseStep& step = to.step;
  std::set<std::string_view> others;
  for (const NodeEntry& other : directory.nodes) {
    if (other.state != NodeState::kGone && !Reaches(step, other)) others.insert(other.data_centre);
  }
  const auto place = static_cast<size_t>(std::distance(others.begin(), others.find(node.data_centre)));
  const auto group_of = [&](size_t percent) -> size_t {
    if (step.percent > 0)
      return percent < step.percent ? 0
                                    : 1 + (percent - step.percent) / std::max<size_t>(ControlWidth(step), 1);
    if (Reaches(step, node)) return 0;
    return 1 + (others.size() > 1 ? place : percent) % 2;
  };
  for (size_t percent = 0; percent < PaymentCounts::kPercents; ++percent) {
    const size_t group = group_of(percent);
    if (group >= to.unlucky.size()) break;
    for (Windows* windows : {&to.full, &to.thin}) {
      windows->open[group].payments += counts.by_percent[percent].payments;
      windows->open[group].took_us += counts.by_percent[percent].took_us;
    }
  }
  for (uint64_t lot : counts.unlucky) {
    if (const size_t group = group_of(lot % PaymentCounts::kPercents); group < to.unlucky.size())
      to.unlucky[group].insert(lot);
  }
}

// By account, since one broken client can fail a thousand times.
std::string ReleaseJudge::Errors(const Comparison& comparison) {
  const auto& [tried, one, other] = comparison.full.open;
  const size_t failed = comparison.unlucky[0].size();
  if (failed == 0 || tried.payments == 0) return "";
  const size_t all = failed + comparison.unlucky[1].size() + comparison.unlucky[2].size();
  const ReleaseStep& step = comparison.step;
  const double share = step.percent > 0
                           ? step.percent / static_cast<double>(step.percent + 2 * ControlWidth(step))
                           : static_cast<double>(tried.payments) /
                                 static_cast<double>(tried.payments + one.payments + other.payments);
  if (BinomialTail(failed, all, share) >= kByChance) return "";
  return absl::StrFormat("payments of %d accounts failed in %s, and of %d in the control groups", failed,
                         DescribeGroup(step), all - failed);
}

bool ReleaseJudge::CloseWindow() {
  if (!std::ranges::all_of(comparisons_,
                           [](const Comparison& one) { return one.full.CanClose(kPaymentsMin); }))
    return false;
  for (Comparison& comparison : comparisons_) {
    comparison.full.Close();
    comparison.unlucky = {};
  }
  return true;
}

std::string ReleaseJudge::Slowness(const ReleaseStep& step, const std::vector<GroupTimes>& windows,
                                   double times_min) {
  std::vector<double> tried, controls, excess;
  size_t above_both = 0, all_slower = 0;
  for (const GroupTimes& window : windows) {
    const auto of_usual = [&](size_t group) {
      return window[group] / static_cast<double>(std::max(step.usual[group], 1U));
    };
    tried.push_back(of_usual(0));
    controls.push_back((of_usual(1) + of_usual(2)) / 2);
    excess.push_back(tried.back() / controls.back());
    if (of_usual(0) > times_min * std::max(of_usual(1), of_usual(2))) ++above_both;
    // The groups share strand and disk, so the new one can harm its controls.
    if (std::min(of_usual(1), of_usual(2)) >= kAllSlower) ++all_slower;
  }
  const bool slower = above_both >= kWindowsWorse && Median(excess) >= kSlower;
  if (!slower && all_slower < kWindowsWorse) return "";
  return absl::StrFormat(
      "%spayments in %s took %.1f times their usual time, control groups %.1f (%d of %d windows)",
      slower ? "" : "all got slower: ", DescribeGroup(step), Median(tried), Median(controls),
      slower ? above_both : all_slower, tried.size());
}

std::optional<ReleaseVerdict> ReleaseJudge::Wait(std::string why) {
  if (++rounds_in_vain_ % kRoundsOfPatience != 0) return std::nullopt;
  for (Comparison& comparison : comparisons_) {
    comparison.full.open = {};
    comparison.unlucky = {};
  }
  return Verdict(ReleaseVerdict::Kind::kWait, std::move(why));
}

ReleaseVerdict ReleaseJudge::Grow(const Directory& directory) {
  ReleaseVerdict verdict = Verdict(ReleaseVerdict::Kind::kGrow, "");
  if (release_.step > 0) return verdict;
  for (const Comparison& comparison : comparisons_) {
    GroupTimes& usual = verdict.usual.emplace_back();
    for (size_t group = 0; group < usual.size(); ++group) {
      std::vector<uint32_t> times;
      for (const GroupTimes& window : comparison.full.closed) times.push_back(window[group]);
      usual[group] = TrimmedMean(std::move(times));
    }
  }
  const NodeEntry* node = directory.FindName(release_.key.node);
  if (release_.key.name == kProgramOfNode && node != nullptr)
    verdict.old_process = seen_[node->number].process;
  return verdict;
}

ReleaseVerdict ReleaseJudge::Verdict(ReleaseVerdict::Kind kind, std::string why) const {
  return {.version = release_.version, .step = release_.step, .kind = kind, .by = {.why = std::move(why)}};
}

}  // namespace paxledger
