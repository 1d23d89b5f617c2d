#include "txn/write/rules_keeper.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/async/join.h"
#include "base/level.h"
#include "base/status/cause.h"
#include "replication/core/envelope.h"
#include "txn/shard/command_view.h"
#include "txn/shard/journal/command_lookup.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

/// Whether a shard without accounts of the ledger would vote differently with these rules than with none. The period lock does not count,
/// because PeriodCloser brings it to every shard.
bool AffectsOtherShards(const LedgerRules& rules) {
  return rules.search.refused || rules.calendar.day_us != Calendar().day_us;
}

}  // namespace

Task<absl::StatusOr<LedgerRules>> RulesKeeper::Read(std::string ledger, Deadline deadline) {
  const ShardId shard = ShardOfRules(ledger, node_.shards());
  absl::StatusOr<KeptRules> kept =
      co_await AskShard(node_, shard, RulesQuestion{shard, std::move(ledger)}, deadline);
  if (!kept.ok()) co_return kept.status();
  co_return std::move(kept->rules);
}

Task<absl::StatusOr<LedgerRules>> RulesKeeper::Propose(std::string ledger, LedgerRules next,
                                                       Deadline deadline) {
  const ShardId shard = ShardOfRules(ledger, node_.shards());
  absl::StatusOr<KeptRules> kept =
      co_await AskShard(node_, shard, RulesQuestion{shard, std::move(ledger), std::move(next)}, deadline);
  if (!kept.ok()) co_return kept.status();
  co_return std::move(kept->rules);
}

Task<absl::StatusOr<LedgerRules>> RulesKeeper::Change(RulesRequest request, Deadline deadline) {
  absl::StatusOr<LedgerRules> rules = co_await Read(request.ledger, deadline);
  if (!request.calendar.has_value() && !request.search.has_value() && !request.chart.has_value())
    co_return rules;
  bool may_be_applied = false;
  bool has_proposed = false;
  bool affects_others = false;
  while (rules.ok() && !(request.only_first && rules->version != 0)) {
    LedgerRules next = *rules;
    if (request.search.has_value()) next.search = *request.search;
    if (request.calendar.has_value()) {
      next.calendar = next.closed_through.has_value()
                          ? Spliced(next.calendar, *next.closed_through, *request.calendar)
                          : *request.calendar;
    }
    if (request.chart.has_value() && (next.chart_version == 0 || next.chart != *request.chart)) {
      if (request.replaces.has_value() && std::ranges::count(*request.replaces, next.chart_version) == 0) {
        co_return may_be_applied ? absl::DeadlineExceededError("the chart has been replaced again")
                                 : absl::AlreadyExistsError(std::to_string(next.chart_version));
      }
      next.chart = *request.chart;
      ++next.chart_version;
    }
    if (next == *rules) break;
    if (request.made_of.value_or(rules->version) != rules->version)
      co_return absl::AbortedError("another request changed the ledger's settings at the same time");
    const uint64_t proposed = ++next.version;
    has_proposed = true;
    affects_others = affects_others || AffectsOtherShards(*rules);
    rules = co_await Propose(request.ledger, std::move(next), deadline);
    may_be_applied = may_be_applied || (rules.ok() && rules->version > proposed);
  }
  if (!rules.ok() || rules->version == 0) co_return rules;
  // A request that changes nothing may be the retry of one that switched `search.refused` off and reached only some shards.
  affects_others =
      affects_others || AffectsOtherShards(*rules) || (request.search.has_value() && !has_proposed);
  const absl::StatusOr<std::vector<KeptRules>> spread = co_await Spread(
      request.ledger, *rules, affects_others ? Reach::kAllShards : Reach::kOwnShards, deadline);
  if (!spread.ok()) co_return spread.status();
  co_return rules;
}

Task<absl::StatusOr<std::vector<KeptRules>>> RulesKeeper::Spread(std::string ledger, LedgerRules rules,
                                                                 Reach reach, Deadline deadline) {
  if (!IsActive(Feature::kTenants, node_.level())) reach = Reach::kAllShards;
  std::vector<KeptRules> kept(node_.shards());
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (ShardId shard; shard.value < node_.shards(); ++shard.value) {
    const bool is_own = IsShardOfLedger(shard, ledger, node_.shards());
    if (!is_own && reach == Reach::kOwnShards) continue;
    RulesQuestion question{shard, ledger, is_own ? rules : ForOtherShards(rules)};
    all.Spawn(AskShard(node_, shard, std::move(question), deadline, &kept[shard.value]));
  }
  absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  co_return kept;
}

Task<absl::Status> RulesKeeper::Mend(std::string ledger, LedgerRules rules, Deadline deadline) {
  const absl::StatusOr<std::vector<KeptRules>> spread =
      co_await Spread(std::move(ledger), std::move(rules), Reach::kOwnShards, deadline);
  co_return spread.ok() ? absl::UnavailableError("the ledger's settings are being changed") : spread.status();
}

Task<absl::StatusOr<ChartVersion>> RulesKeeper::ChartHere(ChartQuestion question, Deadline deadline) {
  const absl::StatusOr<KeptRules> kept = co_await AnswerHere({question.shard, question.ledger}, deadline);
  if (!kept.ok()) co_return kept.status();
  const uint64_t version = question.version == 0 ? kept->charts.size() : question.version;
  if (version == 0 || version > kept->charts.size()) co_return absl::NotFoundError("no such chart");
  const ChartCommand& set_by = kept->charts[version - 1];
  if (version == kept->charts.size()) co_return ChartVersion{version, set_by.at, kept->rules.chart};
  absl::StatusOr<SharedBytes> value = node_.replica().ReadEntry(question.shard, set_by.entry);
  if (!value.ok()) value = co_await node_.replica().FetchEntry(question.shard, set_by.entry, deadline);
  if (!value.ok()) co_return AsUnavailable(value.status());
  CommandLookup lookup([&value](LogIndex) { return value; });
  const absl::StatusOr<const CommandView*> command = lookup.FindRules(set_by.entry, set_by.command);
  if (!command.ok()) co_return command.status();
  co_return ChartVersion{version, set_by.at, (*command)->rules->chart};
}

Task<absl::StatusOr<KeptRules>> RulesKeeper::AnswerHere(RulesQuestion question, ReadScope scope) {
  const ShardId shard = question.shard;
  if (!question.set.has_value()) {
    const absl::Status reached = co_await node_.Reach(shard, scope);
    if (!reached.ok()) co_return reached;
  }
  const SetRulesCommand command{question.ledger, question.set.value_or(LedgerRules{})};
  Wakeup wakeup(node_.wakes());
  // A period lock waits on every shard at once, so each wait must wake only for its own shard. Older simulations keep their schedule.
  std::optional<VoteBoard::ClockWatch> own_entries;
  std::optional<VoteBoard::EntryWatch> all_entries;
  if (IsActive(Feature::kTenants, node_.level())) {
    own_entries.emplace(node_.board(), shard, LogTime{}, wakeup);
  } else {
    all_entries.emplace(node_.board(), wakeup);
  }
  int64_t again_us = 0;
  uint64_t losses = node_.peer_losses();
  for (uint32_t round = 0;;) {
    if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
    const KeptRules& kept = node_.machine(shard).rules().Of(question.ledger);
    if (kept.rules.version >= command.rules.version) co_return kept;
    if (scope.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("a shard did not apply the ledger's settings in time");
    // Also where the shard's clock had not passed the end of the period.
    if (std::exchange(losses, node_.peer_losses()) != node_.peer_losses() || node_.now_us() >= again_us) {
      absl::Status submitted = node_.Submit(shard, EncodeTxnCommand(command), Urgency::kNow, round);
      if (!submitted.ok() && round == 0) co_return submitted;
      if (!submitted.ok() && node_.IsCutOff({shard}))
        co_return absl::DeadlineExceededError("a majority of data centres became unreachable");
      ++round;
      again_us = node_.now_us() + node_.PatienceMicros();
    }
    const bool applied = co_await wakeup.Wait(std::min(again_us, scope.monotonic_us));
    (void)applied;
  }
}

}  // namespace paxledger
