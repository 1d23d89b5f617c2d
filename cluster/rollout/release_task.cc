#include "cluster/rollout/release_task.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/log.h"
#include "base/planted.h"
#include "cluster/setting_words.h"
#include "cluster/settings.h"

namespace paxledger {
namespace {

constexpr int64_t kLookUsMax = 1'000'000;
constexpr absl::Duration kVerdictPatience = absl::Seconds(5);

}  // namespace

ReleaseTask::ReleaseTask(ReplicaId self, ReplicaPorts ports, Replica& replica, Registrar& registrar,
                         std::function<void()> on_change)
    : self_(self),
      ports_(ports),
      replica_(replica),
      registrar_(registrar),
      on_change_(std::move(on_change)) {}

void ReleaseTask::Follow() {
  const SettingChange* release = registrar_.directory().settings.UnderWay();
  if (release == nullptr) return release_.reset();
  if (release_.has_value() && question() == AskCounts{release->version, release->step}) return;
  release_ = *release;
  counts_ = {};
  judge_.reset();
  cut_off_ = false;
  round_ends_us_ = in_touch_us_ = ports_.clock->MonotonicMicros();
  if (!std::exchange(looking_, true)) ports_.executor->Post([this] { Look(); });
}

std::optional<uint64_t> ReleaseTask::LotFor(std::string_view ledger, std::string_view account) const {
  if (!release_.has_value() || (!release_->key.ledger.empty() && release_->key.ledger != ledger))
    return std::nullopt;
  return LotOf(release_->version, ledger, account);
}

void ReleaseTask::Look() {
  looking_ = release_.has_value();
  if (!looking_) return;
  const int64_t now_us = ports_.clock->MonotonicMicros();
  if (replica_.HasQuorum() || Bug("release.kept_when_cut_off")) in_touch_us_ = now_us;
  const bool cut_off = now_us - in_touch_us_ >= kCutOffUs;
  if (std::exchange(cut_off_, cut_off) != cut_off) on_change_();
  if (now_us >= round_ends_us_) {
    round_ends_us_ = now_us + int64_t{release_->step_s} * 1'000'000 / int64_t{ReleaseJudge::kWindows};
    Gather();
  }
  ports_.executor->After(absl::Microseconds(std::min(round_ends_us_ - now_us, kLookUsMax)),
                         [this] { Look(); });
}

// A node is not the judge of its own program, while there is another.
bool ReleaseTask::IsJudge() const {
  for (ReplicaId number : registrar_.Up()) {
    const NodeEntry* node = registrar_.directory().Find(number);
    if (node != nullptr && node->name != release_->key.node) return number == self_;
  }
  return true;
}

void ReleaseTask::Gather() {
  if (!IsJudge()) {
    // The news that the release has ended may have been lost.
    for (ReplicaId node : registrar_.Up()) {
      if (node != self_) registrar_.Send(node, HaveDirectory{registrar_.directory().version});
    }
    return judge_.reset();
  }
  const std::map<ReplicaId, PaymentCounts> round = std::exchange(round_, {{self_, TakeCounts()}});
  for (ReplicaId node : registrar_.Up()) {
    if (node != self_) registrar_.Send(node, question());
  }
  if (!judge_.has_value()) {
    judge_.emplace(*release_);
    return;
  }
  std::optional<ReleaseVerdict> verdict = judge_->Hear(registrar_.directory(), round);
  if (verdict.has_value() && tasks_.running() == 0) tasks_.Spawn(Propose(*std::move(verdict)));
}

PaymentCounts ReleaseTask::TakeCounts() {
  counts_.process = replica_.incarnation().value;
  counts_.divergences = ports_.metrics->counter("paxledger_state_divergences_total").value();
  counts_.disturbed =
      ports_.engine->pressure().no_room || ports_.metrics->gauge("paxledger_shards_moving").value() > 0;
  return std::exchange(counts_, {});
}

void ReleaseTask::Handle(ReplicaId from, const ClusterMessage& message) {
  const auto is_current = [this](const AskCounts& ask) { return release_.has_value() && ask == question(); };
  if (const auto* ask = std::get_if<AskCounts>(&message)) {
    if (is_current(*ask)) return registrar_.Send(from, ToldCounts{*ask, TakeCounts()});
    // One of the two has missed the news.
    registrar_.Send(from, HaveDirectory{registrar_.directory().version});
  } else if (const auto* told = std::get_if<ToldCounts>(&message); told != nullptr && is_current(told->of)) {
    round_[from] = told->counts;
  }
}

// One that is lost is found again in the next round.
Task<void> ReleaseTask::Propose(ReleaseVerdict verdict) {
  verdict.by.at_us = ports_.clock->WallMicros();
  verdict.by.who = kTheCluster;
  if (verdict.kind == ReleaseVerdict::Kind::kTakeBack)
    Log(LogLevel::kWarn, "cluster", "rolling back a rollout")
        .With("version", verdict.version)
        .With("why", verdict.by.why);
  DirectoryCommand command{.request = absl::StrCat("verdict-", self_.value, "-", verdict.by.at_us),
                           .change = verdict};
  absl::StatusOr<DirectoryResult> result =
      co_await registrar_.Propose(std::move(command), DeadlineAfter(*ports_.clock, kVerdictPatience));
  (void)result;
}

}  // namespace paxledger
