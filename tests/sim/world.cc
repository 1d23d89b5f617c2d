#include "tests/sim/world.h"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/mark.h"
#include "tests/sim/altered_state.h"
#include "tests/sim/archive_checker.h"
#include "tests/sim/audit_checker.h"
#include "tests/sim/backup_checker.h"
#include "tests/sim/barrier_probe.h"
#include "tests/sim/checkpoint_checker.h"
#include "tests/sim/days_checker.h"
#include "tests/sim/faults.h"
#include "tests/sim/feed_checker.h"
#include "tests/sim/history.h"
#include "tests/sim/log_checker.h"
#include "tests/sim/operators.h"
#include "tests/sim/resumed_machine.h"
#include "tests/sim/sim_cluster.h"
#include "tests/sim/warehouse_checker.h"
#include "tests/sim/workload.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kSetupUsMax = 60'000'000;
constexpr int64_t kSettleUsMax =
    90'000'000;  // liveness: after the faults end, everything has an outcome by then
constexpr int64_t kLookUs = 100'000;
// A round of comparison, the state of a peer or, where nobody gives one, the journal anew, and another round; or two of each.
constexpr int64_t kCureUsMax = 30'000'000;
constexpr int64_t kBusyUs = 3'000'000;
constexpr int64_t kNoticeUsMax = 10'000'000;  // until a resumed machine knows that it is one
constexpr int64_t kSnapshotAgeUsMin =
    5'900'000;                               // ResumeWatch::kLeapUs, and room for clocks that are adjusted
constexpr int64_t kLastVotesUs = 1'000'000;  // before a machine is resumed
// Ordinary clock jumps are 3 s at most, and a node may follow them. Stamps and reads add up to a second.
constexpr int64_t kLogTimeAheadUsMax = 5'000'000;
constexpr size_t kLinesShown = 60;

// The trace to print when a Check ends the process.
const Trace* g_trace = nullptr;

void OnAbort(int) {
  if (g_trace != nullptr) {
    std::fprintf(stderr, "the last events:\n");
    g_trace->Dump(kLinesShown);
  }
  std::signal(SIGABRT, SIG_DFL);
  std::abort();
}

/// One run, from birth to verdict.
class World {
 public:
  World(const SimOptions& options, Random& random, Verbosity verbosity)
      : plan_(DrawPlan(options, random)),
        marks_(random.Next()),
        cluster_(plan_, random.Next()),
        checker_(cluster_, [this](std::string what) { Fail(std::move(what)); }),
        history_(cluster_, [this](std::string what) { Fail(std::move(what)); }),
        workload_(
            cluster_, plan_, history_, [this](std::string what) { Fail(std::move(what)); }, random.Next()),
        faults_(cluster_, plan_, random.Next()),
        barriers_(
            cluster_, checker_, [this](std::string what) { Fail(std::move(what)); }, random.Next()),
        deaths_(random.Next()),
        operators_(cluster_, plan_, random.Next()),
        options_(options) {
    cluster_.scheduler().trace().set_echo(verbosity == Verbosity::kEveryEvent);
    cluster_.on_recovered = [this](uint32_t machine) { checker_.OnRecovered(machine); };
    cluster_.on_work = [this](uint32_t machine) { checker_.OnWork(machine); };
    cluster_.on_death = [this](uint32_t machine) {
      workload_.OnDeath(machine);
      operators_.OnDeath(machine);
    };
    cluster_.on_ingested = [this](uint32_t machine) { faults_.OnIngested(machine); };
    cluster_.on_end = [this](uint32_t machine) { OnEnd(machine); };
    cluster_.on_failure = [this](std::string what) { Fail(std::move(what)); };
    faults_.on_loss = [this](uint32_t machine) { operators_.OnLoss(machine); };
    workload_.on_request = [this](uint32_t machine) {
      return faults_.OnRequest(machine) == Faults::Fate::kDies && deaths_.Chance(1, 2);
    };
    Watch();
  }
  ~World() {
    Marks::Install(nullptr);
    g_trace = nullptr;
  }

  SimReport Run() {
    for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) cluster_.Boot(machine);
    workload_.StartSetup();
    // The accounts are funded one after another, and for each response that the plan loses the client waits for its timeout.
    const int64_t lost_us =
        plan_.answers_lost_per_thousand > 0 ? plan_.accounts * plan_.client_timeout_us : 0;
    RunUntil(kSetupUsMax + lost_us, [this] { return workload_.ready(); }, "the accounts were not opened");
    const bool scenes = plan_.alters_state || plan_.busy_account;
    if (scenes) workload_.StartClients(options_.transfers, options_.seconds * 1'000'000);
    if (plan_.alters_state) CureWhileOthersAreAway();
    if (undecidable_) return Report();
    if (plan_.busy_account) ReadWhileOthersPay();
    marks_.set_faults_per_thousand(plan_.rare_choices_per_thousand);
    faults_.Start();
    cluster_.store()->StartFaults(cluster_.scheduler(), plan_.archive.faults_per_thousand);
    operators_.Start();
    int64_t end_us = now_us() + options_.seconds * 1'000'000;
    if (!scenes) workload_.StartClients(options_.transfers, options_.seconds * 1'000'000);
    barriers_.Start(plan_.barrier_every_us);
    while (failure_.empty() && now_us() < end_us) Step(end_us);
    // Where clients waited much, they get more time.
    int64_t extended_us = end_us + 2 * options_.seconds * 1'000'000;
    while (failure_.empty() && workload_.transfers() < options_.transfers && now_us() < extended_us) {
      Step(extended_us);
    }
    Settle();
    return Report();
  }

 private:
  /// What happens is noted here from now on.
  void Watch() {
    Marks::Install(&marks_);
    g_trace = &cluster_.scheduler().trace();
  }
  int64_t now_us() { return cluster_.scheduler().now_us(); }
  void Fail(std::string what) {
    if (!options_.audit_only) End(std::move(what));
  }
  void End(std::string what) {
    if (!failure_.empty()) return;
    failure_ = std::move(what);
    std::fprintf(stderr, "FAILED at %.6f s: %s\nthe last events:\n", static_cast<double>(now_us()) / 1e6,
                 failure_.c_str());
    cluster_.scheduler().trace().Dump(kLinesShown);
  }

  void CureWhileOthersAreAway() {
    if (!failure_.empty()) return;
    AlteredState scene(cluster_, options_.seed);
    const int64_t end_us = now_us() + kCureUsMax;
    bool over = false;
    while (failure_.empty() && !over && now_us() < end_us) {
      cluster_.scheduler().RunUntil(now_us() + kLookUs / 20);
      over = scene.Step();
    }
    undecidable_ = !over && scene.undecidable();
    if (undecidable_) return;
    // Where a replica has its state from a peer from the start, no state is altered.
    if (!over && scene.begun())
      Fail("a cured replica stays out of service while others are away" + Unsettled());
    if (scene.served()) ++cured_;
    scene.End();
  }

  void ReadWhileOthersPay() {
    if (!failure_.empty()) return;
    workload_.StartBusyAccount(kBusyUs);
    const int64_t end_us = now_us() + kBusyUs;
    while (failure_.empty() && now_us() < end_us) Step(end_us);
    if (workload_.busy_reads() == 0) Fail("no read of an account is answered while it is paid without pause");
  }

  void OnEnd(uint32_t machine) {
    if (!healed_) {
      faults_.OnEnd(machine);
    } else if (cluster_.usable(machine) &&
               !cluster_.lost(machine)) {  // it was draining when the faults ended
      cluster_.Boot(machine);
    }
  }

  void Step(int64_t end_us) {
    cluster_.scheduler().RunUntil(std::min(end_us, now_us() + kLookUs));
    cluster_.TellTheTruth();
    CheckLogTime();
    if (plan_.resumed_after_us == 0 || healed_) return;
    if (snapshot_hash_ == 0 && now_us() >= plan_.snapshot_at_us) {
      snapshot_hash_ = cluster_.scheduler().trace().hash();
      // A scene may have held it up, and a younger one nobody can tell.
      resume_at_us_ = std::max(plan_.snapshot_at_us + plan_.resumed_after_us, now_us() + kSnapshotAgeUsMin);
      if (on_snapshot_) return on_snapshot_();
    }
    if (!resumes_ && now_us() >= resume_at_us_ - kLastVotesUs) {
      resumes_ = true;
      faults_.BeforeResumed();
    }
    if (!resumed_ && now_us() >= resume_at_us_) Resume();
  }

  /// transactions.md rule 19.
  void CheckLogTime() {
    const int64_t latest_us = SimClock::kEpochUs + now_us() + kLogTimeAheadUsMax;
    for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
      for (uint32_t s = 0; cluster_.counts(machine) && s < plan_.shards; ++s) {
        Node& node = *cluster_.node(machine);
        if (node.Hosts(ShardId{s}) && node.machine(ShardId{s}).clock().value > latest_us)
          return Fail(absl::StrCat("the time of shard ", s, " ran ahead of the true time"));
      }
    }
  }

  /// Plays this run again up to the snapshot; from there a machine goes on in this one.
  void Resume() {
    resumed_ = true;
    Random random(options_.seed);
    past_ = std::make_unique<World>(options_, random, Verbosity::kQuiet);
    World& past = *past_;
    past.on_snapshot_ = [this, &past] {
      Check(past.snapshot_hash_ == snapshot_hash_, "a seed gives the same run each time");
      past.failure_ = "it is of no interest any more";  // ends it
      past.cluster_.on_work = [](uint32_t) {};
      past.workload_.Finish();
      past.faults_.Stop();
      Watch();
      const uint32_t machine = faults_.OldCopy();
      bool noticed = false;
      faults_.OnResumed();
      if (!ResumeMachine(cluster_, past.cluster_, machine, kNoticeUsMax, &noticed)) return;
      faults_.Count(noticed ? "machine resumed from a snapshot" : "resumed machine that nobody can tell");
      faults_.BootLater(machine, kLookUs);
    };
    past.Run();
    Watch();
  }

  template <class Condition>
  void RunUntil(int64_t within_us, Condition condition, const std::string& complaint) {
    int64_t end_us = now_us() + within_us;
    while (failure_.empty() && !condition()) {
      if (now_us() >= end_us) {
        Fail(complaint + Unsettled());
        return;
      }
      Step(end_us);
    }
  }

  /// The second phase: a quorum is healed, and everything must come to its end.
  void Settle() {
    if (!failure_.empty()) return;
    int64_t began_us = now_us();
    cluster_.scheduler().Note(EventKind::kFault, 0, 0, "the faults end");
    faults_.StopAndHeal();
    cluster_.store()->Heal();
    healed_ = true;
    marks_.set_faults_per_thousand(0);
    workload_.Finish();
    operators_.Finish();
    barriers_.Stop();
    RunUntil(
        kSettleUsMax, [this] { return workload_.finished(); }, "a client was not told an outcome in time");
    RunUntil(
        kSettleUsMax, [this] { return operators_.finished(); }, "an operator's act does not come to its end");
    RunUntil(kSettleUsMax, [this] { return cluster_.DisksAreSure(); }, "a disk stays in doubt");
    RunUntil(
        kSettleUsMax, [this] { return cluster_.OnlyMembersRun(); },
        "a node whose number was given up is not told so");
    RunUntil(
        kSettleUsMax, [this] { return checker_.fold().holds().AnyOpen(kSettleUsMax / 2).empty(); },
        "a hold does not expire");
    const LogTime soon{SimClock::kEpochUs + now_us() + kSettleUsMax / 2};
    RunUntil(
        kSettleUsMax, [&] { return plan_.day_us == 0 || PlansEnded(cluster_, checker_.fold(), soon); },
        "a plan that is due does not end");
    RunUntil(
        kSettleUsMax, [this] { return !checker_.fold().periods().is_closing(); }, "a closing does not end");
    RunUntil(kSettleUsMax, [this] { return NothingInDoubt(); }, "a transaction stays in doubt");
    RunUntil(
        kSettleUsMax, [this] { return cluster_.InPlace(); }, "a shard does not come to where it is wanted");
    for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
      if (cluster_.counts(machine)) workload_.Look(machine);
    }
    if (plan_.day_us > 0) workload_.LookAtDays(checker_.fold());
    RunUntil(kSettleUsMax, [this] { return workload_.finished(); }, "a read was not answered in time");
    RunUntil(
        kSettleUsMax, [this] { return cluster_.JournalsWhole(); },
        "a replica does not get the whole journal");
    // Last, and at one moment: a hold may expire at any time, and its expiry is a transaction too.
    RunUntil(
        kSettleUsMax, [this] { return NothingInDoubt() && Converged(); }, "the replicas do not converge");
    if (plan_.archive.on) SettleArchive();
    settled_after_us_ = now_us() - began_us;
    if (!options_.audit_only) CheckEnd();
    if (!failure_.empty()) return;
    std::string finding = CheckAudit(cluster_);
    if (finding.empty() && !options_.audit_only) finding = CheckBackup(cluster_, options_.seed);
    if (finding.empty() && !options_.audit_only) finding = CheckWarehouse(cluster_, options_.seed);
    if (finding.empty() && IsActive(Feature::kOrderTerms, plan_.level)) {
      finding = CheckIndexes(cluster_, [this](const std::function<bool()>& done) {
        RunUntil(kSettleUsMax, done, "an audit gets no response");
      });
    }
    if (!finding.empty()) End(std::move(finding));
  }

  void SettleArchive() {
    RunUntil(
        kSettleUsMax,
        [this] {
          return IsArchiveSettled(cluster_) && cluster_.JournalsWhole() && NothingInDoubt() && Converged();
        },
        "history that is due is not archived and pruned");
    if (!failure_.empty()) return;
    if (std::string missing = LoadArchivedHistory(cluster_); !missing.empty()) End(std::move(missing));
  }

  void CheckEnd() {
    for (uint32_t machine = 1; machine <= cluster_.size() && failure_.empty(); ++machine) {
      if (cluster_.counts(machine)) history_.CheckFinal(machine, checker_.fold());
    }
    for (uint32_t machine = 1; machine <= cluster_.size() && failure_.empty(); ++machine) {
      if (!cluster_.counts(machine)) continue;
      std::string complaint = CheckFeeds(cluster_, checker_.fold(), machine);
      if (!complaint.empty()) Fail(std::move(complaint));
    }
    if (std::string wrong = CheckCheckpoints(cluster_); !wrong.empty()) Fail(std::move(wrong));
    if (failure_.empty()) checker_.fold().CheckEnd();
    if (failure_.empty()) order_ = history_.CheckOrder(checker_.fold());
    if (!order_.failure.empty()) Fail(order_.failure);
    if (!failure_.empty() || plan_.day_us == 0) return;
    std::string wrong = CheckDays(cluster_, checker_.fold(), history_, workload_.heard());
    if (!wrong.empty()) Fail(std::move(wrong));
  }

  bool NothingInDoubt() {
    for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
      if (!cluster_.counts(machine)) continue;
      for (uint32_t s = 0; s < plan_.shards; ++s) {
        bool hosts = cluster_.hosts(machine, ShardId{s});
        if (hosts && cluster_.node(machine)->machine(ShardId{s}).in_doubt() > 0) return false;
      }
    }
    return true;
  }

  bool Converged() {
    for (uint32_t s = 0; s < plan_.shards; ++s) {
      std::optional<LogIndex> index;
      for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
        if (!cluster_.counts(machine) || !cluster_.hosts(machine, ShardId{s})) continue;
        LogIndex applied = cluster_.node(machine)->machine(ShardId{s}).applied();
        if (index.has_value() && *index != applied) return false;
        index = applied;
      }
    }
    return true;
  }

  /// Where everybody stands, for the reader of a failure.
  std::string Unsettled() {
    std::string text = absl::StrCat("; ", workload_.running(), " clients wait");
    for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
      absl::StrAppend(&text, "; machine ", machine);
      if (!cluster_.serving(machine)) {
        absl::StrAppend(&text, " down");
        continue;
      }
      absl::StrAppend(&text, " ", cluster_.node(machine)->archiver().Report().last_error);
      for (uint32_t s = 0; s < plan_.shards; ++s) {
        if (!cluster_.hosts(machine, ShardId{s})) continue;
        const ShardMachine& books = cluster_.node(machine)->machine(ShardId{s});
        ShardStatus status = cluster_.node(machine)->replica().Status(ShardId{s});
        absl::StrAppend(&text, " ", s, ":", books.applied().value, "/", status.highest_seen.value);
        if (books.in_doubt() > 0) absl::StrAppend(&text, "(", books.in_doubt(), " in doubt)");
        if (!status.voting) absl::StrAppend(&text, "(not voting)");
        if (status.pruned != LogIndex{}) absl::StrAppend(&text, "(pruned ", status.pruned.value, ")");
        absl::StrAppend(&text, " of");
        for (ReplicaId member : status.members.members) absl::StrAppend(&text, " dc", member.value);
      }
    }
    return text;
  }

  SimReport Report() {
    SimReport report;
    report.failure = failure_;
    report.plan = plan_.Describe();
    report.hash = cluster_.scheduler().trace().hash();
    report.events = cluster_.scheduler().delivered();
    report.requests = workload_.requests();
    report.http_requests = workload_.http_requests();
    report.transfers = workload_.transfers();
    report.barriers = barriers_.answered();
    report.committed = history_.committed();
    report.refused = history_.refused();
    report.conflicts = history_.conflicts();
    report.reads = history_.reads();
    report.entries = checker_.entries();
    report.commands = checker_.commands();
    report.messages = cluster_.network().messages();
    report.messages_lost = cluster_.network().messages_lost();
    report.peer_bytes = cluster_.network().bytes();
    report.virtual_us = now_us();
    report.settled_after_us = settled_after_us_;
    report.reads_placed = order_.reads_placed;
    report.reads_ambiguous = order_.reads_ambiguous;
    report.faults = faults_.struck();
    report.faults.insert(operators_.done().begin(), operators_.done().end());
    if (cured_ > 0) report.faults["state cured while others are away"] = cured_;
    if (undecidable_) report.faults["altered state that nobody can judge"] = 1;
    if (workload_.busy_reads() > 0) report.faults["account paid without pause while it is read"] = 1;
    report.marks = marks_.hits();
    return report;
  }

  Plan plan_;
  Marks marks_;
  SimCluster cluster_;
  LogChecker checker_;
  History history_;
  Workload workload_;
  Faults faults_;
  BarrierProbe barriers_;
  Random deaths_;
  Operators operators_;
  SimOptions options_;
  bool healed_ = false;
  uint64_t cured_ = 0;
  bool undecidable_ = false;  // the run ends with an altered state that no replica can judge
  uint64_t snapshot_hash_ = 0;
  int64_t resume_at_us_ = INT64_MAX;
  std::function<void()> on_snapshot_;
  bool resumes_ = false;  // in a moment
  bool resumed_ = false;
  std::unique_ptr<World> past_;  // events here still name what was in it
  std::string failure_;
  int64_t settled_after_us_ = 0;
  SerialVerdict order_;
};

}  // namespace

SimReport RunWorld(const SimOptions& options, Verbosity verbosity) {
  std::signal(SIGABRT, OnAbort);
  Random random(options.seed);
  World world(options, random, verbosity);
  return world.Run();
}

}  // namespace paxledger::sim
