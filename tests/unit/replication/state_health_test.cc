#include "replication/driver/state_health.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace paxledger {
namespace {

using Record = StateHealth::Record;
using Standing = StateHealth::Standing;

constexpr LogIndex kNewest{7};

struct Worth {
  bool answers = false;
  bool leaves = false;   // peers may have it
  bool witness = false;  // it counts beside that of its source
  friend bool operator==(const Worth&, const Worth&) = default;
};

Worth WorthOf(const StateHealth& health) {
  return {health.CanAnswer(kNewest, kNewest), health.MayLeave(), !health.copied()};
}

StateHealth Wrong() {
  StateHealth health;
  EXPECT_TRUE(health.FindWrong());
  return health;
}

StateHealth ReplacedAfter(StateHealth health) {
  health.Remove();
  health.Receive();
  return health;
}

TEST(StateHealth, SaysWhoMayHaveTheState) {
  struct Case {
    std::string name;
    StateHealth health;
    Worth worth;
  };
  StateHealth in_doubt;
  EXPECT_TRUE(in_doubt.Doubt());
  StateHealth damaged;
  EXPECT_TRUE(damaged.Damage());
  StateHealth gone;
  gone.Remove();
  StateHealth joined;
  joined.Join();
  StateHealth resting = Wrong();
  resting.Confirm();
  const std::vector<Case> cases = {
      {"own", StateHealth(), {true, true, true}},
      {"copied", ReplacedAfter(StateHealth()), {true, true, false}},
      {"in doubt", in_doubt, {true, false, true}},
      {"wrong", Wrong(), {false, false, true}},
      {"in the place of a wrong one", ReplacedAfter(Wrong()), {false, false, false}},
      {"resting", resting, {false, true, true}},
      {"damaged", damaged, {true, true, true}},
      {"gone", gone, {false, false, true}},
      {"not caught up", joined, {false, true, true}},
  };
  for (const Case& c : cases) EXPECT_EQ(WorthOf(c.health), c.worth) << c.name;
}

TEST(StateHealth, AnswersOnceItHoldsWhatWasChosenMeanwhile) {
  StateHealth health = ReplacedAfter(StateHealth());
  EXPECT_FALSE(health.CanAnswer(LogIndex{6}, kNewest));
  EXPECT_TRUE(health.CanAnswer(kNewest, kNewest));
}

TEST(StateHealth, AStateInThePlaceOfAWrongOneAnswersOnlyAfterAComparison) {
  StateHealth confirmed = ReplacedAfter(Wrong());
  EXPECT_TRUE(confirmed.Confirm());
  EXPECT_FALSE(WorthOf(confirmed).answers) << "it may have to rest";
  EXPECT_TRUE(confirmed.Trust());
  EXPECT_EQ(WorthOf(confirmed), (Worth{true, true, true}));

  StateHealth as_those_left = ReplacedAfter(Wrong());
  EXPECT_TRUE(as_those_left.Trust());
  EXPECT_EQ(WorthOf(as_those_left), (Worth{true, true, false})) << "it came from one of them";
}

TEST(StateHealth, AWrongStateThatIsAsThoseLeftIsNoWitness) {
  StateHealth health = Wrong();
  EXPECT_TRUE(health.Trust());
  EXPECT_EQ(WorthOf(health), (Worth{true, true, false}));
}

TEST(StateHealth, DoubtLastsThroughAReplacement) {
  StateHealth health;
  EXPECT_TRUE(health.Doubt());
  EXPECT_FALSE(health.Doubt());
  EXPECT_EQ(WorthOf(ReplacedAfter(health)), (Worth{true, false, false}));
}

TEST(StateHealth, ARestartRemembersWhatTheDiskSays) {
  EXPECT_EQ(WorthOf(StateHealth(Record::kOwn)), (Worth{true, true, true}));
  EXPECT_EQ(WorthOf(StateHealth(Record::kCopied)), (Worth{true, true, false}));
  EXPECT_EQ(WorthOf(StateHealth(Record::kWrong)), (Worth{false, false, true}));
  EXPECT_TRUE(StateHealth(Record::kInstalling).WantsRows());
}

TEST(StateHealth, AStateMadeOfTheJournalIsItsOwnWitness) {
  StateHealth health(Record::kInstalling);
  health.Replay();
  health.Remove();  // of what is left of the rows
  EXPECT_EQ(health.rows(), StateHealth::Rows::kReplaying);
  health.Remake();
  EXPECT_EQ(WorthOf(health), (Worth{true, true, true}));
}

TEST(StateHealthDeathTest, MovesThatMakeNoSenseAreBugs) {
  EXPECT_DEATH(StateHealth().Receive(), "takes the place of rows that were removed");
  EXPECT_DEATH(StateHealth().Replay(), "where no peer gives one");
  EXPECT_DEATH(StateHealth(Record::kInstalling).Trust(), "only a state that is here");
}

}  // namespace
}  // namespace paxledger
