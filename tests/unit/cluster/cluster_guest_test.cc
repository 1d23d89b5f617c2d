// What a node's registrar and mover hear of others, who may be no peers or may be wrong.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/cluster_message.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

class ClusterGuest : public testing::Test {
 protected:
  Registrar& registrar() { return cluster_.node(1).registrar(); }
  /// What a guest with a certificate of `name` is answered, if it is within a few seconds.
  std::vector<ClusterMessage> Say(std::string_view name, const ClusterMessage& message) {
    auto answers = std::make_shared<std::vector<ClusterMessage>>();
    registrar().HandleGuest(name, EncodeClusterMessage(message),
                            [answers](const ClusterMessage& answer) { answers->push_back(answer); });
    cluster_.RunFor(absl::Seconds(6));
    return *answers;
  }
  /// One that sends node 3 away, as nobody ever decided.
  Directory MadeUp() {
    Directory directory = registrar().directory();
    directory.version += 10;
    directory.nodes.back().state = NodeState::kGone;
    return directory;
  }

  ShellCluster cluster_{1, 1, ShellCluster::Founders::kOnePerDataCentre};
};

TEST_F(ClusterGuest, AStrangersDirectoryIsNotHeard) {
  const Directory before = registrar().directory();
  Say("dc9", DirectoryNews{MadeUp()});
  EXPECT_EQ(registrar().directory(), before);
  EXPECT_FALSE(registrar().IsGone(ReplicaId{3}));
  EXPECT_EQ(cluster_.Metric(1, "paxledger_guest_messages_refused_total"), 1u);
}

TEST_F(ClusterGuest, ANodeThatCameBackTellsWhatItMissed) {
  Say("dc2", DirectoryNews{MadeUp()});
  EXPECT_TRUE(registrar().IsGone(ReplicaId{3})) << "the directory has its name, under another number";
}

TEST_F(ClusterGuest, MayAskForTheDirectoryAndForItsOwnNumberAlone) {
  std::vector<ClusterMessage> answers = Say("dc9", AskDirectory{});
  ASSERT_EQ(answers.size(), 1u);
  EXPECT_EQ(std::get<DirectoryNews>(answers[0]).directory, registrar().directory());
  auto requested = [](std::string request, auto change) {
    return ProposeCommand{1, DirectoryCommand{.request = std::move(request), .change = std::move(change)}};
  };
  EXPECT_TRUE(Say("dc3", requested("a", ReplaceNode{.name = "dc2"})).empty()) << "another's number";
  EXPECT_TRUE(Say("dc3", requested("b", SetNodeState{.name = "dc3", .state = NodeState::kDraining})).empty());
  EXPECT_TRUE(Say("dc3", requested("c", ReplaceNode{.name = "dc3", .peer_address = "elsewhere:1"})).empty())
      << "where peers find it is for an operator to say";
  EXPECT_EQ(registrar().directory().version, 0u);
  answers = Say("dc3", requested("d", ReplaceNode{.name = "dc3"}));
  ASSERT_EQ(answers.size(), 1u);
  EXPECT_EQ(std::get<CommandDone>(answers[0]).result->number, ReplicaId{4});
}

TEST_F(ClusterGuest, AShardThatThereIsNotIsNotHosted) {
  auto reply = [](const ClusterMessage&) {};
  registrar().Handle(HostShard{ShardId{ShellCluster::kShards}, 0}, reply);
  registrar().Handle(HostShard{ShardId{UINT32_MAX}, 0}, reply);
  cluster_.RunFor(absl::Seconds(1));
  EXPECT_EQ(cluster_.node(1).replica().Hosted().size(), size_t{ShellCluster::kShards});
  EXPECT_FALSE(DecodeClusterMessage(EncodeClusterMessage(HostShard{ShardId{UINT32_MAX}, 0})).ok());
}

TEST_F(ClusterGuest, NoVersionShutsOutAllThatFollow) {
  Directory last = registrar().directory();
  last.version = UINT64_MAX;
  EXPECT_FALSE(DecodeClusterMessage(EncodeClusterMessage(DirectoryNews{last})).ok());
  Directory forgetful = registrar().directory();
  forgetful.version += 1;
  forgetful.nodes.pop_back();
  forgetful.next_number = 3;
  registrar().Handle(DirectoryNews{forgetful}, [](const ClusterMessage&) {});
  EXPECT_EQ(registrar().directory().next_number, 4u);
}

}  // namespace
}  // namespace paxledger
