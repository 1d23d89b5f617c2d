#include <optional>
#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "cluster/rollout/release_plan.h"
#include "cluster/settings.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

class Releases {
 public:
  explicit Releases(uint64_t seed) : cluster_(seed), random_(seed) {
    cluster_.RunFor(absl::Seconds(2));  // until all have met
    for (int i = 0; i < 200; ++i)
      cluster_.Open(accounts_.emplace_back(AccountOn(ShardId{1}, i)), LimitRule::kNone);
  }

  void AHarmlessOneGoesEverywhere() {
    Begin({.key = {"request.timeout_ms"}, .value = "3000", .step_s = 2, .shares = {30}});
    PayUntil([&] { return Last(2).step == 1; });
    Propose(ReleaseVerdict{.version = Last(2).version, .step = 0, .kind = ReleaseVerdict::Kind::kGrow});
    Check(Last(2).state == ChangeState::kUnderWay, "a second judge does not decide the same step again");
    PayUntil([&] { return Last(3).state != ChangeState::kUnderWay; });
    Check(Of(3, Setting::kRequestTimeoutMs) == 3000, "a harmless release ends everywhere");
  }

  void ASlowOneIsTakenBack() {
    Begin({.key = {.name = "payment.gather_us", .data_centre = "dc3"}, .value = "20000", .step_s = 2});
    PayUntil([&] { return Of(3, Setting::kPaymentGatherUs) > 0; });
    Check(Of(2, Setting::kPaymentGatherUs) == 0, "a release holds in its group alone");
    cluster_.Isolate(3);
    cluster_.RunFor(absl::Seconds(35));
    Check(Of(3, Setting::kPaymentGatherUs) == 0, "who is cut off drops an unfinished release");
    Check(absl::StrContains(Last(2).verdict, "does not respond"), "a release waits while a node is away");
    cluster_.network().HealAll();
    Restart(1);
    PayUntil([&] { return Last(3).state != ChangeState::kUnderWay; });
    absl::PrintF("%s\n", Last(3).verdict);
    Check(Last(3).state == ChangeState::kTakenBack && Of(3, Setting::kPaymentGatherUs) == 0,
          "a slow release is taken back");
  }

  void AProgramThatCrashesRests() {
    Begin({.key = {std::string(kProgramOfNode)}, .value = "2.0", .step_s = 2});
    PayUntil([&] { return Last(2).step == 1; });
    for (int start = 0; start < 3; ++start) {
      Check(Last(2).state == ChangeState::kUnderWay, "the start of a new program, and one crash, are borne");
      Restart(1);
    }
    Check(Of(1, Setting::kNodeRest) == 1, "a node with a worse program rests");
    const int64_t until_us = cluster_.now_us() + 4'000'000;
    PayUntil([&] { return cluster_.now_us() > until_us; });
    Check(cluster_.node(2).replica().Status(ShardId{1}).owner.replica != ReplicaId{1},
          "who rests writes for no shard");
    cluster_.Kill(3);
    Check(cluster_.Pay(2, "last", accounts_[0], accounts_[1], 1).state == TransactionState::kCommitted,
          "who rests still votes");
  }

 private:
  const Directory& DirectoryAt(uint32_t id) { return cluster_.node(id).registrar().directory(); }
  const SettingChange& Last(uint32_t id) { return DirectoryAt(id).settings.changes.back(); }
  int64_t Of(uint32_t id, Setting setting) { return cluster_.node(id).fleet()->settings.Of(setting); }

  void Propose(decltype(DirectoryCommand::change) change) {
    bool done = false;
    cluster_.node(2).ChangeCluster({.request = absl::StrCat(++ids_), .change = std::move(change)},
                                   cluster_.In(2, absl::Seconds(5)),
                                   [&](absl::StatusOr<DirectoryResult> result) {
                                     done = result.ok() && result->outcome == DirectoryOutcome::kDone;
                                   });
    Check(cluster_.RunUntil([&] { return done; }), "the change is taken");
    cluster_.RunFor(absl::Milliseconds(20));
  }
  void Begin(const SettingWish& requested) { Propose(PlanChange(requested, DirectoryAt(2)).value()); }
  void Restart(uint32_t id) {
    cluster_.Kill(id);
    cluster_.RunFor(absl::Milliseconds(random_.Between(10, 1000)));
    cluster_.StartNode(id);
    cluster_.RunFor(absl::Seconds(3));
  }
  /// One account pays a fifth of all.
  void PayUntil(absl::FunctionRef<bool()> reached) {
    for (int sent = 0; !reached(); ++sent) {
      Check(sent < 200'000, "a release with traffic is judged");
      const size_t payer = random_.Chance(1, 5) ? 1 : 1 + random_.Below(accounts_.size() - 1);
      const auto via = static_cast<uint32_t>(1 + random_.Below(3));
      cluster_.node(via).Execute(
          {Payment(IdAt(ShardId{1}, absl::StrCat("p", ++ids_)), accounts_[payer], accounts_[0], 1)}, {},
          cluster_.In(via, absl::Seconds(5)), [](const std::vector<TransactionResult>&) {});
      cluster_.RunFor(absl::Microseconds(random_.Between(1, 300)));
    }
  }

  ShellCluster cluster_;
  Random random_;
  std::vector<std::string> accounts_;
  uint64_t ids_ = 0;
};

}  // namespace

void PlayReleases(uint64_t seed) {
  Releases releases(seed);
  releases.AHarmlessOneGoesEverywhere();
  releases.ASlowOneIsTakenBack();
  releases.AProgramThatCrashesRests();
}

}  // namespace paxledger::sim
