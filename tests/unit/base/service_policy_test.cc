#include "base/service_policy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/level.h"
#include "cluster/cluster.pb.h"
#include "replication/net/peer.pb.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/context/node.pb.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

void ExpectOwnPolicy(const QuestionBody& body) {
  std::string frame;
  AppendNodeMessage(Question{0, 0, body}, &frame);
  txn_wire::NodeMessage sent;
  ASSERT_TRUE(sent.ParseFromString(frame));
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  txn_wire::Question::GetReflection()->ListFields(sent.items(0).question(), &fields);
  EXPECT_EQ(fields.at(0)->message_type()->name(), PolicyOf(body).name + "Question");
  EXPECT_GT(PolicyOf(body).within_us, 0);
  EXPECT_LE(PolicyOf(body).within_us, limits::kRequestTimeoutMaxUs);
}

TEST(Services, EachQuestionHasItsOwnPolicy) {
  []<class... Kinds>(const std::variant<Kinds...>&) { (ExpectOwnPolicy(Kinds{}), ...); }(QuestionBody{});
}

TEST(Services, EachOtherMessageBelongsToAMethod) {
  const google::protobuf::Descriptor& kinds = *wire::Message::descriptor();
  for (int i = 0; i < kinds.field_count(); ++i) {
    const google::protobuf::Descriptor* kind = kinds.field(i)->message_type();
    if (kind != nullptr && kind != wire::App::descriptor())
      EXPECT_EQ(PolicyOf(*kind).within_us, 0) << "consensus keeps its timers";
  }
  const google::protobuf::FileDescriptor& file = *cluster::AskCounts::descriptor()->file();
  ASSERT_EQ(static_cast<size_t>(file.message_type_count()), std::variant_size_v<ClusterMessage>);
  for (int i = 0; i < file.message_type_count(); ++i)
    EXPECT_LE(PolicyOf(*file.message_type(i)).level, kLevelMax);
}

/// What node 2 answers to a frame within a moment, by call.
std::map<uint64_t, absl::StatusCode> Answers(const std::string& frame) {
  std::map<uint64_t, absl::StatusCode> answers;
  ShellCluster cluster;
  cluster.node(1).replica().set_app_handler([&](ReplicaId, const AppMessage& message) {
    for (const NodeMessage& one : DecodeNodeMessages(message.bytes).value_or(std::vector<NodeMessage>())) {
      if (const auto* answer = std::get_if<NodeReply>(&one))
        answers[answer->call] = answer->body.status().code();
    }
  });
  cluster.node(1).replica().SendApp(ReplicaId{2}, AppMessage{static_cast<uint32_t>(MachineId::kTxn), frame});
  cluster.RunFor(absl::Milliseconds(200));
  return answers;
}

TEST(Services, AQuestionOfANewerReleaseIsAnsweredAndTakesNoOtherWithIt) {
  std::string frame;
  AppendNodeMessage(Question{1, 1'000'000, VotesQuestion{}}, &frame);
  txn_wire::NodeMessage newer;
  txn_wire::Question* question = newer.add_items()->mutable_question();
  question->set_call(2);
  txn_wire::Question::GetReflection()->MutableUnknownFields(question)->AddLengthDelimited(99, "new");
  const auto answers = Answers(frame + newer.SerializeAsString());
  EXPECT_EQ(answers.at(1), absl::StatusCode::kOk);
  EXPECT_EQ(answers.at(2), absl::StatusCode::kUnimplemented);
}

TEST(Services, ReadsLeaveRoomForPayments) {
  constexpr uint64_t kReads = limits::kPeerQuestionsMax;
  std::string frame;
  for (uint64_t call = 1; call <= kReads; ++call)
    AppendNodeMessage(Question{call, 1'000'000, AccountQuestion{{"main", "a"}, ReadMode::kStrong, {}}},
                      &frame);
  AppendNodeMessage(Question{kReads + 1, 1'000'000, VotesQuestion{}}, &frame);
  const auto answers = Answers(frame);
  EXPECT_EQ(answers.at(kReads / 2), absl::StatusCode::kOk);
  EXPECT_EQ(answers.at(kReads / 2 + 1), absl::StatusCode::kResourceExhausted);
  EXPECT_EQ(answers.at(kReads + 1), absl::StatusCode::kOk);
}

}  // namespace
}  // namespace paxledger
