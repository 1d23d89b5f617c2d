#include "txn/days/period_closer.h"

#include <algorithm>

#include "base/mark.h"
#include "base/planted.h"
#include "base/sha256_stream.h"
#include "txn/days/period_report.h"
#include "txn/read/moments.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr int64_t kStepUs = 10'000'000;
constexpr absl::Duration kPause = absl::Milliseconds(200);
constexpr int64_t kClosingUsMax = int64_t{6} * 3600 * 1'000'000;
constexpr size_t kClosingsMax = 256;
constexpr int64_t kLeftAloneUs = 10'000'000;  // by the first member of the shard; the second waits twice that
constexpr size_t kLedgersPerLook = 256;
constexpr size_t kTakenOverAtOnce = 8;

}  // namespace

Deadline PeriodCloser::Soon() { return Deadline{node_.now_us() + kStepUs}; }

Task<absl::StatusOr<std::optional<CloseResult>>> PeriodCloser::Known(CloseRequest request,
                                                                     Deadline deadline) {
  const absl::StatusOr<LedgerRules> rules = co_await rules_.Read(request.ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  CloseResult result;
  result.period.ledger = request.ledger;
  result.period.through = rules->closed_through.value_or(kDateMin);
  if (rules->closed_through < request.through) {
    result.state = CloseResult::State::kNotOver;
    result.period.ends_at = rules->calendar.EndOf(request.through);
    co_return result.period.ends_at.value > node_.wall_us() ? std::optional(result) : std::nullopt;
  }
  const absl::StatusOr<PeriodsPage> page =
      co_await days_.ListPeriods({request.ledger, request.through}, deadline);
  if (!page.ok()) co_return page.status();
  if (page->closing == request.through) co_return std::optional<CloseResult>();
  result.replayed = !page->periods.empty() && page->periods.front().through == request.through;
  result.state = result.replayed ? CloseResult::State::kClosed : CloseResult::State::kWithinClosed;
  if (result.replayed) result.period = page->periods.front();
  co_return std::optional(result);
}

// transactions.md rule 19: the client's clock may be ahead of this node's by the allowed skew.
bool PeriodCloser::EndsSoon(const CloseResult& result) {
  return result.state == CloseResult::State::kNotOver && node_.guards_clock() &&
         !node_.IsAhead(result.period.ends_at);
}

Task<absl::StatusOr<CloseResult>> PeriodCloser::Close(CloseRequest request, Deadline deadline) {
  absl::StatusOr<std::optional<CloseResult>> known = co_await Known(request, deadline);
  if (!known.ok()) co_return known.status();
  if (const std::optional<CloseResult> early = *known; early.has_value() && EndsSoon(*early)) {
    const absl::Status waited = co_await node_.SleepUntil(early->period.ends_at, deadline);
    if (!waited.ok()) co_return waited;
    known = co_await Known(request, deadline);
    if (!known.ok()) co_return known.status();
  }
  if (std::optional<CloseResult>& result = *known) co_return *std::move(result);
  if (request.dry_run) co_return CloseResult{};
  if (closings_.size() >= kClosingsMax)
    co_return absl::ResourceExhaustedError("too many periods are being closed");
  const auto [running, first] =
      closings_.try_emplace({request.ledger, request.through}, std::make_shared<Closing>());
  const std::shared_ptr<Closing> closing = running->second;
  const auto wakeup = std::make_shared<Wakeup>(node_.wakes());
  std::erase_if(closing->waiting, [](const std::weak_ptr<Wakeup>& waiting) { return waiting.expired(); });
  closing->waiting.push_back(wakeup);
  if (first) node_.tasks().Spawn(Run(request, closing));
  while (!closing->result.has_value() && !deadline.Passed(node_.now_us())) {
    const bool woken = co_await wakeup->Wait(deadline.monotonic_us);
    (void)woken;
  }
  // Whatever kept it from its end, the gate may stand.
  const absl::StatusOr<CloseResult> result = closing->result.value_or(CloseResult{});
  co_return result.value_or(CloseResult{});
}

// Whether the node that set a gate still lives is not asked: two that make one report only waste work.
void PeriodCloser::Look(ShardId shard) {
  const RulesTable::All& all = node_.machine(shard).rules().all();
  if (stopped_ || all.empty() || Bug("period.closing_left")) return;
  const std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
  const int64_t wait_us =
      kLeftAloneUs * (1 + (std::ranges::find(members, node_.options().self) - members.begin()));
  std::string& until = looked_until_[shard];
  auto next = all.upper_bound(until);
  for (size_t n = 0; next != all.end() && n < kLedgersPerLook && taking_over_ < kTakenOverAtOnce;
       ++n, ++next) {
    const auto& [ledger, kept] = *next;
    until = ledger;
    const std::optional<Date> through = kept.rules.closed_through;
    if (!through.has_value() || ShardOfRules(ledger, node_.shards()) != shard) continue;
    const Gate seen{*through, node_.now_us()};
    Gate& gate = gates_.try_emplace(ledger, seen).first->second;
    if (gate.through != *through) gate = seen;
    if (gate.has_period || node_.now_us() < gate.since_us + wait_us || closings_.contains({ledger, *through}))
      continue;
    gate = seen;
    ++taking_over_;
    node_.tasks().Spawn(TakeOver({ledger, *through}));
  }
  if (next == all.end()) until.clear();
}

Task<void> PeriodCloser::TakeOver(CloseRequest request) {
  const absl::StatusOr<CloseResult> result = co_await Close(request, Soon());
  --taking_over_;
  Gate& gate = gates_[request.ledger];
  if (result.ok() && result->state == CloseResult::State::kClosed && gate.through == request.through)
    gate.has_period = true;
}

Task<void> PeriodCloser::Run(CloseRequest request, std::shared_ptr<Closing> closing) {
  const int64_t until_us = node_.now_us() + kClosingUsMax;
  absl::StatusOr<CloseResult> result = absl::UnavailableError("the period was not closed in time");
  while (!result.ok() && !stopped_ && node_.now_us() < until_us) {
    const absl::Status advanced = co_await Advance(request);
    absl::StatusOr<std::optional<CloseResult>> known = co_await Known(request, Soon());
    if (const std::optional<CloseResult> ended = known.value_or(std::nullopt)) {
      result = *ended;
      result->replayed = false;
    } else if (!advanced.ok() || !known.ok()) {
      co_await SleepFor(*node_.ports().executor, kPause);
    }
  }
  closings_.erase({request.ledger, request.through});
  closing->result = std::move(result);
  for (const std::weak_ptr<Wakeup>& waiting : closing->waiting) {
    if (const std::shared_ptr<Wakeup> wakeup = waiting.lock()) wakeup->Set();
  }
}

Task<absl::Status> PeriodCloser::Advance(CloseRequest request) {
  absl::StatusOr<LedgerRules> rules = co_await rules_.Read(request.ledger, Soon());
  if (!rules.ok()) co_return rules.status();
  const absl::StatusOr<PeriodsPage> newest = co_await days_.ListPeriods({request.ledger}, Soon());
  if (!newest.ok()) co_return newest.status();
  const std::optional<Date> recorded =
      newest->periods.empty() ? std::nullopt : std::optional(newest->periods.front().through);
  if (const std::optional<Date> gated = rules->closed_through; gated.has_value() && gated > recorded) {
    ClosedPeriod period{request.ledger,
                        recorded.has_value() ? Next(*recorded) : kDateMin,
                        *gated,
                        rules->calendar.EndOf(*gated),
                        {},
                        {}};
    absl::Status completed = co_await Complete(std::move(period), *std::move(rules));
    co_return completed;
  }
  if (rules->closed_through >= request.through ||
      rules->calendar.EndOf(request.through).value > node_.wall_us())
    co_return absl::OkStatus();
  // Only behind a period that has its entry: so no shard loses the time of a gate before that is recorded.
  ++rules->version;
  rules->closed_through = request.through;
  const absl::StatusOr<LedgerRules> proposed =
      co_await rules_.Propose(request.ledger, *std::move(rules), Soon());
  co_return proposed.status();
}

Task<absl::Status> PeriodCloser::Complete(ClosedPeriod period, LedgerRules rules) {
  const absl::StatusOr<std::vector<KeptRules>> gates =
      co_await rules_.Spread(period.ledger, std::move(rules), RulesKeeper::Reach::kAllShards, Soon());
  if (!gates.ok()) co_return gates.status();
  for (const KeptRules& gate : *gates) {
    if (gate.rules.closed_through != period.through)
      co_return absl::OkStatus();  // somebody else has ended it, and closed the next
    period.cut = std::max(period.cut, gate.gate_at);
  }
  std::vector<ShardId> shards;
  if (node_.IsAhead(period.cut)) {
    // Every shard has a gate, so the cut may come from another ledger's shard. The report then waits, rather than move this ledger ahead.
    shards = ShardsOfLedger(period.ledger, node_.shards());
    const absl::StatusOr<SnapshotTime> own =
        co_await ChooseSnapshotTime(node_, period.ledger, shards, std::nullopt, Soon());
    if (!own.ok()) co_return own.status();
    if (!node_.IsAhead(own->at))
      co_return absl::UnavailableError("the time of another shard is ahead of this node's clock");
  }
  // The entry must be later than every gate, or a restore or a webhook could miss one of them.
  const ShardId of_periods = ShardOfAccount(kBookOfPeriods, "", node_.shards());
  if ((*gates)[of_periods.value].gate_at < period.cut) {
    Mark("period.recorded_after_a_later_lock");
    shards.push_back(of_periods);
  }
  if (!shards.empty()) {
    const absl::Status raised = co_await CloseShards(node_, std::move(shards), {period.cut, true}, Soon());
    if (!raised.ok()) co_return raised;
  }
  PeriodReport report;
  Sha256Stream hash;
  hash.Add(PeriodReport::Head(period));
  DaysRequest request = PeriodReport::RequestOf(period);
  for (bool more = true; more;) {
    const absl::StatusOr<DaysPage> page =
        co_await days_.ReadDays(request, Soon(), DayBooks::Confirmation::kTwoDataCentres);
    if (!page.ok()) co_return page.status();
    for (const DatedAccount& account : page->accounts) {
      co_await YieldIfDue(*node_.ports().executor);
      hash.Add(report.Lines({&account, 1}));
    }
    more = page->has_more;
    request.after = page->next;
  }
  hash.Add(PeriodReport::Tail());
  period.report = hash.End();
  const Completion<std::vector<OpenAccountResult>> done(*node_.ports().executor);
  opener_.Open({{{std::string(kBookOfPeriods), PeriodId(period.ledger, period.through)}, EntryOf(period)}},
               Soon(), [done](std::vector<OpenAccountResult> results) { done.Set(std::move(results)); });
  const std::vector<OpenAccountResult> results = co_await done;
  co_return results.front().failure;
}

}  // namespace paxledger
