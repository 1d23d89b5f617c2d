// What a peer may say at all. Each message here was taken by the decoder, and would have ended a process or a shard.
#include "replication/net/message_rules.h"

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "gmock/gmock.h"
#include "gtest/gtest.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr LogIndex kFar{uint64_t{1} << 60};
constexpr ReplicaId kTwo{2};

SharedBytes Shared(std::string bytes) { return std::make_shared<const std::string>(std::move(bytes)); }
SharedBytes Entry(const std::string& command = "") {
  std::string encoded = EncodeCommand(MachineId::kTxn, command);
  return Shared(EncodeEnvelope(Owner{kTwo, Incarnation{7}}, 1'000, {encoded}));
}

PaxosMessage Proposal() {
  PaxosMessage m;
  m.index = LogIndex{5};
  m.value = Entry();
  m.mine = {Ballot::Of(3, kTwo), Ballot::Of(0, kTwo), Sha256(*m.value)};
  m.yours = {Ballot::Of(1, kTwo), Ballot{}, Digest{}};
  m.proposed = Ballot::Of(3, kTwo);
  m.proposed_digest = Sha256(*m.value);
  m.chosen = LogIndex{4};
  m.chosen_digest = Sha256("four");
  return m;
}

template <class Change>
PeerMessage But(Change change) {
  PaxosMessage m = Proposal();
  change(m);
  return m;
}

void ExpectRefused(const std::vector<std::pair<const char*, PeerMessage>>& messages) {
  for (const auto& [what, message] : messages) {
    EXPECT_EQ(CheckPeerMessage(message).code(), absl::StatusCode::kInvalidArgument) << what;
  }
}

TEST(MessageRules, WhatNodesSayIsHeard) {
  ForwardedCommands forwarded{ShardId{1}, 4, Urgency::kLazy, {}, LogIndex{9}};
  forwarded.commands = {Shared(EncodeCommand(MachineId::kTxn, "pay")),
                        Shared(EncodeCommand(MachineId::kNoop, ""))};
  RowsRequest done;  // a session of rows ends so, and names no entries
  done.kind = RowsKind::kLog;
  done.part = 3;
  RowsRequest state;  // all rows of a machine are of no entry
  PaxosMessage nothing;
  nothing.chosen_digest = Sha256("the creation document");
  for (const PeerMessage& message : std::vector<PeerMessage>{
           Proposal(), nothing, FetchRequest{ShardId{1}, LogIndex{2}, LogIndex{300}},
           FetchAnswer{ShardId{1}, {{LogIndex{2}, Entry()}, {LogIndex{3}, Entry("x")}}, LogIndex{2}},
           FetchAnswer{ShardId{1}, {}, LogIndex{2}, true}, BarrierRequest{ShardId{1}, UINT64_MAX},
           BarrierAnswer{ShardId{1}, 9, LogIndex{12}, LogIndex{11}}, forwarded, Notices{}, DiskNotice{true},
           done, state, RowsHead{}, RowsPart{.shard = {}, .next = "", .rows = Shared("")},
           AppMessage{99, "anything"}}) {
    EXPECT_TRUE(CheckPeerMessage(message).ok()) << message.index() << ": " << CheckPeerMessage(message);
  }
}

TEST(MessageRules, RecordsThatNoReplicaHoldsAreRefused) {
  ExpectRefused({
      {"an accepted value above the promise", But([](auto& m) { m.mine.promised = Ballot{}; })},
      {"a vote without a value", But([](auto& m) { m.mine.digest = Digest{}; })},
      {"a value without a vote", But([](auto& m) { m.yours.digest = Sha256("x"); })},
      {"a ballot of nobody", But([](auto& m) { m.mine.promised = Ballot::Of(9, ReplicaId{}); })},
      {"a ballot after which there is none", But([](auto& m) { m.mine.promised.packed = UINT64_MAX; })},
      {"a ballot in no round", But([](auto& m) { m.yours.promised.packed = 2; })},
      {"a proposal without a value", But([](auto& m) { m.proposed_digest = Digest{}; })},
      {"an entry that cannot be read", But([](auto& m) { m.value = Shared("garbage"); })},
      {"no entry at all", But([](auto& m) { m.value = Shared(""); })},
      {"an index after which there is none", But([](auto& m) { m.index = LogIndex{UINT64_MAX}; })},
      {"as many chosen entries as there can be", But([](auto& m) { m.chosen = kFar; })},
      {"chosen, but not what", But([](auto& m) { m.chosen_digest = Digest{}; })},
  });
}

TEST(MessageRules, EntriesAndCommandsMustBeWhole) {
  std::string two = EncodeCommand(MachineId::kTxn, "a") + EncodeCommand(MachineId::kTxn, "b");
  std::string cut = EncodeCommand(MachineId::kTxn, "pay").substr(0, 3);
  std::string long_one = EncodeCommand(MachineId::kTxn, std::string(limits::kEntryBytesMax, 'x'));
  auto forwarded = [](std::string command) {
    return ForwardedCommands{
        .shard = {}, .commands = {Shared(EncodeCommand(MachineId::kTxn, "pay")), Shared(std::move(command))}};
  };
  ExpectRefused({
      {"no command", forwarded("")},
      {"two in one", forwarded(two)},
      {"cut short", forwarded(cut)},
      {"longer than an entry", forwarded(long_one)},
      {"forwarded without end", ForwardedCommands{.shard = {}, .hops = UINT32_MAX, .commands = {}}},
      {"a hole between entries",
       FetchAnswer{ShardId{1}, {{LogIndex{2}, Entry()}, {LogIndex{4}, Entry()}}, LogIndex{2}}},
      {"other entries than were asked for", FetchAnswer{ShardId{1}, {{LogIndex{3}, Entry()}}, LogIndex{2}}},
      {"an entry that cannot be read", FetchAnswer{ShardId{1}, {{LogIndex{2}, Shared("x")}}, LogIndex{2}}},
  });
}

TEST(MessageRules, NumbersFarOffAreRefused) {
  RowsRequest rows;
  rows.kind = RowsKind::kLog;
  RowsRequest backwards = rows;
  backwards.from = LogIndex{5};
  RowsHead head;
  head.members.since = LogIndex{1};
  ShardNotice notice{ShardId{1}, Configuration{{}, {kTwo}}, kFar, {}, {}};
  ExpectRefused({
      {"a barrier that nobody reaches", BarrierAnswer{ShardId{1}, 9, kFar, LogIndex{11}}},
      {"a notice of as many entries", Notices{{notice}}},
      {"commands of one who knows as many", ForwardedCommands{.shard = {}, .commands = {}, .chosen = kFar}},
      {"a fetch up to there", FetchRequest{ShardId{1}, LogIndex{1}, kFar}},
      {"rows from before the first entry", rows},
      {"rows backwards", backwards},
      {"members of a later entry than the rows", head},
  });
}

TEST(MessageRules, TimesThatNoClockShowsAreRefused) {
  PeerFrame frame;
  frame.times = {.wall_us = 1'766'000'000'000'000, .sent_us = 5, .echo_us = 4, .held_us = 1};
  EXPECT_TRUE(CheckPeerFrame(frame).ok());
  for (int64_t FrameTimes::* field :
       {&FrameTimes::wall_us, &FrameTimes::sent_us, &FrameTimes::echo_us, &FrameTimes::held_us}) {
    for (int64_t far_off : {INT64_MIN, int64_t{-1}, INT64_MAX}) {
      PeerFrame wrong = frame;
      wrong.times.*field = far_off;
      EXPECT_FALSE(CheckPeerFrame(wrong).ok()) << far_off;
    }
  }
}

}  // namespace
}  // namespace paxledger
