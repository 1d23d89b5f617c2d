// A post of a hold over two shards is cut short at every step of the protocol, in every way: what the others then see is one of
// two legal outcomes, and no money is made or lost (transactions.md rules 2, 12 and 18).
#include <gtest/gtest.h>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

const std::string kAlice = AccountOn(ShardId{0});
const std::string kBob = AccountOn(ShardId{1});
constexpr uint32_t kGateway = 1;
constexpr int kEventsPerStep = 4;
constexpr Amount kHeld = 10;

enum class Blow { kKillsGateway, kPausesGateway, kCutsOffGateway, kKillsAnother, kCutsOffAnother };

std::string NameOf(const testing::TestParamInfo<Blow>& info) {
  switch (info.param) {
    case Blow::kKillsGateway:
      return "KillsGateway";
    case Blow::kPausesGateway:
      return "PausesGateway";
    case Blow::kCutsOffGateway:
      return "CutsOffGateway";
    case Blow::kKillsAnother:
      return "KillsAnother";
    case Blow::kCutsOffAnother:
      return "CutsOffAnother";
  }
  return "";
}

class CutEverywhere : public testing::TestWithParam<Blow> {
 protected:
  CutEverywhere() {
    cluster.Fund(kAlice, 10'000);
    cluster.Fund(kBob, 0);
  }
  uint32_t Victim() const {
    return GetParam() == Blow::kKillsAnother || GetParam() == Blow::kCutsOffAnother ? 3 : kGateway;
  }
  void Strike() {
    switch (GetParam()) {
      case Blow::kKillsGateway:
      case Blow::kKillsAnother:
        return cluster.Kill(Victim());
      case Blow::kPausesGateway:
        return cluster.Pause(Victim());
      case Blow::kCutsOffGateway:
      case Blow::kCutsOffAnother:
        return cluster.Isolate(Victim());
    }
  }
  void Heal() {
    if (!cluster.Alive(Victim())) cluster.StartNode(Victim());
    if (GetParam() == Blow::kPausesGateway) cluster.Resume(Victim());
    cluster.network().HealAll();
  }
  void Open(const std::string& hold) {
    Transaction body = Payment(hold, kAlice, kBob, kHeld);
    body.transfers.front().kind = TransferKind::kHold;
    ASSERT_EQ(cluster.Execute(2, {body}).front().state, TransactionState::kCommitted);
  }
  FollowUpRequest Of(TransferKind kind, const std::string& hold) {
    FollowUpRequest request;
    request.ledger = "main";
    request.of = hold;
    request.kind = kind;
    request.id = absl::StrCat(hold, kind == TransferKind::kPost ? ":post" : ":void");
    return request;
  }

  ShellCluster cluster;
};

INSTANTIATE_TEST_SUITE_P(Blows, CutEverywhere,
                         testing::Values(Blow::kKillsGateway, Blow::kPausesGateway, Blow::kCutsOffGateway,
                                         Blow::kKillsAnother, Blow::kCutsOffAnother),
                         NameOf);

TEST_P(CutEverywhere, APostHappensOnceOrNotAtAll) {
  Amount posted = 0;
  int undone = 0;
  bool done_before = false;
  for (int step = 0; !done_before; ++step) {
    const std::string hold = absl::StrCat("hold-", step);
    Open(hold);
    ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(20))) << step;
    // Shared with the callback, which may come after this step or never.
    auto told = std::make_shared<std::optional<TransactionState>>();
    cluster.node(kGateway).ExecuteFollowUp(Of(TransferKind::kPost, hold), LogTime{},
                                           cluster.In(kGateway, absl::Seconds(1)),
                                           [told](const absl::StatusOr<FollowUpResult>& result) {
                                             if (result.ok()) *told = result->result.state;
                                           });
    int events = 0;
    cluster.RunUntil([&] { return events++ == step * kEventsPerStep; });
    done_before = cluster.InDoubt() == 0 && told->has_value();
    Strike();
    // Whoever is left can end it: by voiding the hold, or by finding it posted.
    absl::StatusOr<FollowUpResult> ended = cluster.FollowUp(2, Of(TransferKind::kVoid, hold));
    while (!ended.ok() || ended->result.state == TransactionState::kContended ||
           ended->result.state == TransactionState::kInDoubt) {
      ASSERT_LT(cluster.now_us(), int64_t{3'600'000'000}) << "step " << step << " does not come to an end";
      ended = cluster.FollowUp(2, Of(TransferKind::kVoid, hold));
    }
    const bool was_voided = ended->result.state == TransactionState::kCommitted;
    if (!was_voided) {
      ASSERT_EQ(ended->result.refusal, Outcome::kAlreadyResolved) << step;
    }
    EXPECT_FALSE(was_voided && *told == TransactionState::kCommitted) << step;
    undone += was_voided ? 1 : 0;
    posted += was_voided ? 0 : kHeld;
    Heal();
    ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(60))) << step;
    EXPECT_FALSE(was_voided && *told == TransactionState::kCommitted) << step;
    ASSERT_EQ(cluster.Read(2, kAlice)->account->totals, (Totals{posted, 10'000, 0, 0})) << step;
    ASSERT_EQ(cluster.Read(3, kBob)->account->totals, (Totals{0, posted, 0, 0})) << step;
  }
  // Whom the post does not need cannot stop it.
  if (Victim() == kGateway) {
    EXPECT_GT(undone, 0) << "no step was early enough";
  }
  EXPECT_GT(posted, 0u) << "no step was late enough";
}

}  // namespace
}  // namespace paxledger
