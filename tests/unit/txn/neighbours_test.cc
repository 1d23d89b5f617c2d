// What the API server of one node learns from those of the others.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/audit/neighbour_words.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

using testing::ElementsAre;

class NeighboursTest : public testing::Test {
 protected:
  NeighboursTest() {
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) AnswerAt(id);
  }
  void AnswerAt(uint32_t id) {
    cluster_.node(id).AnswerNeighbours(
        [id](const std::string& question, absl::AnyInvocable<void(std::string)> reply) {
          reply(absl::StrCat(question, " by ", id));
        });
  }
  /// "dc2: …" of each.
  std::vector<std::string> Ask(std::optional<ReplicaId> only = std::nullopt) {
    std::optional<std::vector<NeighbourAnswer>> answers;
    cluster_.node(1).AskNeighbours("asked", only, cluster_.In(1, absl::Seconds(5)),
                                   [&](std::vector<NeighbourAnswer> said) { answers = std::move(said); });
    EXPECT_TRUE(cluster_.RunUntil([&] { return answers.has_value(); }, absl::Seconds(2)));
    std::vector<std::string> texts;
    for (const NeighbourAnswer& one : *answers)
      texts.push_back(absl::StrCat(one.data_centre, ": ", one.said.value_or("silent")));
    return texts;
  }

  ShellCluster cluster_;
};

TEST_F(NeighboursTest, AllOthersAnswerOrOneAlone) {
  EXPECT_THAT(Ask(), ElementsAre("dc2: asked by 2", "dc3: asked by 3"));
  EXPECT_THAT(Ask(ReplicaId{3}), ElementsAre("dc3: asked by 3"));
}

TEST_F(NeighboursTest, WhoIsSilentIsSaidToBe) {
  cluster_.node(2).AnswerNeighbours(nullptr);  // as a release that does not know the question
  cluster_.Kill(3);
  EXPECT_THAT(Ask(), ElementsAre("dc2: silent", "dc3: silent"));
  cluster_.Isolate(2);
  EXPECT_THAT(Ask(), ElementsAre("dc2: silent", "dc3: silent"));
}

TEST(NeighbourWords, ComeBackAsTheyWere) {
  NeighbourQuestion question;
  question.call.route = RouteId::kReadReconciliation;
  question.call.path = "/p";
  question.call.id = "r-1";
  question.call.accept = "text/csv";
  question.body = Sha256("body");
  question.offset = 7;
  const std::string bytes = EncodeNeighbourQuestion(question);
  const std::optional<NeighbourQuestion> read = DecodeNeighbourQuestion(bytes);
  ASSERT_TRUE(read.has_value());
  EXPECT_EQ(EncodeNeighbourQuestion(*read), bytes);
  EXPECT_EQ(read->call.accept, "text/csv");
  question.call.route = RouteId::kPostTransfer;  // nothing that one node alone knows
  EXPECT_EQ(DecodeNeighbourQuestion(EncodeNeighbourQuestion(question)), std::nullopt);
  for (size_t size = 0; size < bytes.size(); ++size)
    EXPECT_EQ(DecodeNeighbourQuestion(std::string_view(bytes).substr(0, size)), std::nullopt) << size;
}

TEST(NeighbourWords, ALongAnswerComesInPieces) {
  HttpResponse response;
  response.content_type = "text/csv";
  for (size_t i = 0; i < 2 * limits::kNeighbourPieceBytes + 5; ++i)
    response.body.push_back(static_cast<char>('a' + i % 26));
  std::string whole;
  int pieces = 0;
  while (whole.size() < response.body.size()) {
    const std::optional<NeighbourPiece> piece =
        DecodeNeighbourPiece(EncodeNeighbourPiece(response, whole.size()));
    ASSERT_TRUE(piece.has_value());
    EXPECT_EQ(piece->total, response.body.size());
    EXPECT_EQ(piece->response.content_type, "text/csv");
    whole += piece->response.body;
    ++pieces;
  }
  EXPECT_EQ(pieces, 3);
  EXPECT_EQ(whole, response.body);
}

}  // namespace
}  // namespace paxledger
