// A replica whose disk may have gone back in time: whom it asks, and what it may do afterwards (consensus.md rules 23 and 24).
#include "replication/rollback_guard/start_inquiry.h"

#include "base/mark.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"
#include "replication/core/shard_log.h"
#include "replication/rollback_guard/stop_notes.h"

namespace paxledger {
namespace {

using testing::ElementsAre;

constexpr ReplicaId kOne{1};
constexpr ReplicaId kTwo{2};
constexpr ReplicaId kThree{3};
constexpr ReplicaId kFour{4};
constexpr ShardId kShard{0};
constexpr ShardId kOther{1};

StartAnswer AnswerTo(const StartQuestion& question, std::vector<StartRecord> records) {
  return {question.process, question.round, question.tell, std::move(records)};
}

TEST(StartInquiry, AllForgetBeforeAnybodyTells) {
  StartInquiry inquiry(Incarnation{7});
  inquiry.SetOthers({{kShard, {kTwo, kThree}}, {kOther, {kTwo, kFour}}});
  const StartQuestion first = inquiry.question();
  EXPECT_FALSE(first.tell);
  EXPECT_THAT(inquiry.Unanswered(), ElementsAre(kTwo, kThree, kFour));
  EXPECT_FALSE(inquiry.Take(kTwo, AnswerTo(first, {{kShard, LogIndex{5}}, {kOther, LogIndex{1}}})));
  EXPECT_FALSE(inquiry.Take(kThree, AnswerTo(first, {{kShard, LogIndex{9}}})));
  EXPECT_TRUE(inquiry.Take(kFour, AnswerTo(first, {{kOther, LogIndex{2}}})));
  const StartQuestion second = inquiry.question();
  EXPECT_TRUE(second.tell);
  EXPECT_FALSE(inquiry.Take(kTwo, AnswerTo(first, {{kShard, LogIndex{5}}, {kOther, LogIndex{1}}})))
      << "an answer to the first question comes late";
  EXPECT_THAT(inquiry.Unanswered(), ElementsAre(kTwo, kThree, kFour));
  inquiry.Take(kTwo, AnswerTo(second, {{kShard, LogIndex{5}}, {kOther, LogIndex{1}}}));
  inquiry.Take(kFour, AnswerTo(second, {{kOther, LogIndex{3}}}));
  EXPECT_FALSE(inquiry.complete());
  EXPECT_TRUE(inquiry.Take(kThree, AnswerTo(second, {{kShard, LogIndex{8}}})));
  ASSERT_TRUE(inquiry.complete());
  EXPECT_EQ(inquiry.Result().at(kShard), (Forgotten{LogIndex{8}, {kTwo, kThree}}));
  EXPECT_EQ(inquiry.Result().at(kOther), (Forgotten{LogIndex{3}, {kTwo, kFour}}));
}

TEST(StartInquiry, WhoHasNoReplicaYetHasNotAnswered) {
  StartInquiry inquiry(Incarnation{7});
  inquiry.SetOthers({{kShard, {kTwo}}});
  EXPECT_FALSE(inquiry.Take(kTwo, AnswerTo(inquiry.question(), {{kOther, LogIndex{1}}})));
  EXPECT_THAT(inquiry.Unanswered(), ElementsAre(kTwo));
}

TEST(StartInquiry, OtherMembersAreAskedFromTheBeginning) {
  StartInquiry inquiry(Incarnation{7});
  inquiry.SetOthers({{kShard, {kTwo, kThree}}});
  const StartQuestion first = inquiry.question();
  inquiry.Take(kTwo, AnswerTo(first, {{kShard, LogIndex{5}}}));
  inquiry.SetOthers({{kShard, {kTwo, kThree}}});
  EXPECT_EQ(inquiry.question(), first) << "nothing has changed";
  inquiry.SetOthers({{kShard, {kTwo, kFour}}});
  EXPECT_NE(inquiry.question(), first);
  EXPECT_THAT(inquiry.Unanswered(), ElementsAre(kTwo, kFour));
}

TEST(StartInquiry, WhoIsAloneHasNobodyToAsk) {
  StartInquiry inquiry(Incarnation{7});
  inquiry.SetOthers({{kShard, {}}});
  EXPECT_TRUE(inquiry.complete());
}

TEST(StopNotes, ServeOneStartFromExactlyThere) {
  constexpr int64_t kKept = 1'000;
  StopNotes notes(kKept);
  const DiskWrite last{Incarnation{5}, 40};
  notes.Take(kTwo, last, 100, 0);
  EXPECT_FALSE(notes.Redeem(kThree, Incarnation{9}, last, 1)) << "of another node";
  EXPECT_TRUE(notes.Redeem(kTwo, Incarnation{6}, last, 1));
  EXPECT_TRUE(notes.Redeem(kTwo, Incarnation{6}, last, 2)) << "its answer may have been lost";
  EXPECT_FALSE(notes.Redeem(kTwo, Incarnation{7}, last, 3)) << "a copy of the same disk";
  EXPECT_FALSE(notes.Redeem(kTwo, Incarnation{6}, last, 4));

  notes.Take(kTwo, last, 100, 0);
  EXPECT_FALSE(notes.Redeem(kTwo, Incarnation{6}, {Incarnation{5}, 39}, 1)) << "an older copy";
  EXPECT_FALSE(notes.Redeem(kTwo, Incarnation{6}, last, 2)) << "whoever asks ends it";
  notes.Take(kTwo, last, 100, 0);
  EXPECT_FALSE(notes.Redeem(kTwo, Incarnation{6}, last, kKept - 100)) << "its time counts from its sending";
  notes.Take(kTwo, last, kKept, 0);
  EXPECT_FALSE(notes.Redeem(kTwo, Incarnation{6}, last, 0));
}

class HeldBack : public testing::Test {
 protected:
  HeldBack() { Marks::Install(&marks_); }
  ~HeldBack() override { Marks::Install(nullptr); }
  ShardLog LogWith(Forgotten forgotten) {
    return ShardLog({.shard = kShard,
                     .self = kOne,
                     .incarnation = Incarnation{10},
                     .members = {kOne, kTwo, kThree},
                     .genesis = Sha256("genesis"),
                     .silent_below = {},
                     .forgotten = std::move(forgotten)},
                    random_);
  }
  static PaxosMessage Proposal(uint64_t round, ReplicaId from) {
    PaxosMessage m;
    m.index = LogIndex{1};
    m.value = std::make_shared<const std::string>(EncodeEnvelope(Owner{from, Incarnation{1}}, 1, {}));
    m.proposed = Ballot::Of(round, from);
    m.proposed_digest = Sha256(*m.value);
    m.mine.promised = m.proposed;
    return m;
  }
  /// Whatever it writes is durable at once.
  Effects Step(ShardLog& log, const ShardLogEvent& event) {
    Effects all = log.Step(event, Moment{.now_us = now_us_ += 1'000'000});
    for (size_t i = 0; i < all.persist.size(); ++i) {
      const event::Persisted durable{all.persist[i].index, all.persist[i].serial};
      Effects more = log.Step(durable, Moment{.now_us = now_us_});
      all.persist.insert(all.persist.end(), more.persist.begin(), more.persist.end());
      all.send.insert(all.send.end(), more.send.begin(), more.send.end());
    }
    return all;
  }

  Marks marks_{1};
  Random random_{1};
  int64_t now_us_ = 1'000'000;
};

TEST_F(HeldBack, WhoHasNotAskedIsSilent) {
  ShardLog log = LogWith({Forgotten::kNotAsked, {}});
  EXPECT_FALSE(log.may_vote());
  PaxosMessage m = Proposal(1, kTwo);
  m.yours.promised = Ballot::Of(4, kTwo);  // what the process before it said
  EXPECT_TRUE(Step(log, event::Received{kTwo, m}).persist.empty());
  EXPECT_TRUE(log.voting()) << "that it forgot something is no news";
  Step(log, event::Vouched{{LogIndex{1}, {kTwo, kThree}}});
  EXPECT_TRUE(log.may_vote());
  EXPECT_EQ(marks_.hits().at("shard_log.held_back"), 1u);
}

TEST_F(HeldBack, ItAcceptsOnlyWhatAllHavePromised) {
  ShardLog log = LogWith({LogIndex{1}, {kTwo, kThree}});
  ASSERT_TRUE(log.may_vote());
  PaxosMessage m = Proposal(1, kTwo);
  Effects effects = Step(log, event::Received{kTwo, m});
  ASSERT_EQ(effects.persist.size(), 1u) << "it promises";
  EXPECT_TRUE(effects.persist[0].record.accepted.none());
  ASSERT_FALSE(effects.send.empty());
  EXPECT_TRUE(effects.send[0].message.partial) << "and says what that is worth";
  m.by_all = true;
  effects = Step(log, event::Received{kTwo, m});
  ASSERT_EQ(effects.persist.size(), 1u);
  EXPECT_EQ(effects.persist[0].record.accepted, m.proposed);
}

TEST_F(HeldBack, APartialPromiseCountsOnlyWhereNobodyIsMissing) {
  ShardLog log = LogWith({});
  Effects effects = Step(
      log, event::Proposed{
               {PendingCommand{std::make_shared<const std::string>(EncodeCommand(MachineId::kTxn, "pay"))}}});
  ASSERT_FALSE(effects.send.empty());
  const Ballot ballot = effects.send[0].message.mine.promised;
  const auto promise = [&](ReplicaId from, bool partial) {
    PaxosMessage m;
    m.index = LogIndex{1};
    m.mine.promised = ballot;
    m.partial = partial;
    return Step(log, event::Received{from, m});
  };
  EXPECT_TRUE(promise(kTwo, true).persist.empty())
      << "two of three, but one may have voted for something else";
  effects = promise(kThree, true);
  ASSERT_FALSE(effects.persist.empty());
  ASSERT_FALSE(effects.send.empty());
  EXPECT_TRUE(effects.send[0].message.by_all);
}

TEST_F(HeldBack, WhoIsAskedForgetsPromises) {
  ShardLog log = LogWith({});
  Effects effects = Step(
      log, event::Proposed{
               {PendingCommand{std::make_shared<const std::string>(EncodeCommand(MachineId::kTxn, "pay"))}}});
  const Ballot ballot = effects.send.at(0).message.mine.promised;
  effects = Step(log, event::Asked{});
  ASSERT_EQ(effects.send.size(), 2u) << "it asks for them again";
  EXPECT_TRUE(effects.send[0].message.ask);
  EXPECT_TRUE(effects.send[0].message.yours.promised.none());
  PaxosMessage m;
  m.index = LogIndex{1};
  m.mine.promised = ballot;
  EXPECT_FALSE(Step(log, event::Received{kTwo, m}).persist.empty()) << "and goes on with them";
}

TEST_F(HeldBack, WhoIsAskedForgetsWhatOthersPromisedToo) {
  ShardLog log = LogWith({});
  Effects effects = Step(
      log, event::Proposed{
               {PendingCommand{std::make_shared<const std::string>(EncodeCommand(MachineId::kTxn, "pay"))}}});
  PaxosMessage m;
  m.index = LogIndex{1};
  m.mine.promised = effects.send.at(0).message.mine.promised;
  m.partial = true;
  EXPECT_TRUE(Step(log, event::Received{kTwo, m}).persist.empty()) << "the third is missing";
  Step(log, event::Asked{});
  EXPECT_TRUE(Step(log, event::Received{kThree, m}).persist.empty())
      << "the second may have promised more to the one that asked, and that is forgotten now";
  EXPECT_FALSE(Step(log, event::Received{kTwo, m}).persist.empty());
}

TEST_F(HeldBack, AMemberThatWasNotAskedSilencesIt) {
  ShardLog log = LogWith({LogIndex{3}, {kTwo, kThree}});
  const auto learn = [&](uint64_t index, const MembershipChange& change) {
    auto value = std::make_shared<const std::string>(
        EncodeEnvelope(Owner{kTwo, Incarnation{1}}, static_cast<int64_t>(index), {}, change));
    Step(log, event::Learned{{{LogIndex{index}, value}}});
  };
  learn(1, {LogIndex{0}, kThree, kFour});
  EXPECT_FALSE(log.may_vote()) << "the fourth may have heard what this one forgot";
  Step(log, event::Vouched{{LogIndex{3}, {kTwo, kFour}}});
  EXPECT_TRUE(log.may_vote());
  for (uint64_t index = 2; index <= 4; ++index) learn(index, {});
  learn(5, {LogIndex{1}, kTwo, kThree});
  EXPECT_TRUE(log.may_vote())
      << "all that was forgotten is decided, and who came later has heard nothing of it";
}

}  // namespace
}  // namespace paxledger
