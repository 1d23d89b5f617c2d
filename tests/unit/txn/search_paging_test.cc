// A cursor of a search works on every node, however early each of them built its index.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr ShardId kHome{0};
constexpr ShardId kOther{1};

/// Node 1 indexes a transfer while it is in doubt, and a later one meanwhile. Node 2 indexes both afterwards.
std::vector<std::string> PagesOfTwoNodes(ShellCluster& cluster) {
  const std::string alice = AccountOn(kHome);
  const std::string bob = AccountOn(kOther);
  const std::string dave = AccountOn(kHome, 1);
  for (const std::string& account : {alice, bob, dave}) cluster.Open(account, LimitRule::kNone);
  SearchRequest request;
  request.ledger = "main";
  request.filters.account = alice;
  request.limit = 1;
  const auto search = [&](uint32_t via) {
    const absl::StatusOr<SearchPage> page = cluster.Await<SearchPage>([&](auto done) {
      cluster.node(via).Search(request, cluster.In(via, absl::Seconds(20)), std::move(done));
    });
    EXPECT_TRUE(page.ok()) << page.status();
    return page.value_or(SearchPage{});
  };
  // Every ledger finds payments by their subject.
  const auto payment = [&](const std::string& id, const std::string& to) {
    Transaction body = Payment(IdAt(kHome, id), alice, to, 5);
    body.transfers.front().extras.Edit().personal.subject = "17";
    return body;
  };
  request.filters.subject = "17";
  const Transaction slow = payment("slow", bob);
  HandTo(cluster, {kHome}, PrepareOf(slow, 1, cluster.clock(2).WallMicros() + 60'000'000));
  cluster.Execute(2, {payment("quick", dave)});
  EXPECT_EQ(search(1).transfers.size(), 1U);
  EXPECT_EQ(cluster.Execute(2, {slow}).front().state, TransactionState::kCommitted);
  std::vector<std::string> ids;
  for (const uint32_t via : {1U, 2U}) {
    const SearchPage page = search(via);
    for (const ListedTransfer& found : page.transfers) ids.push_back(found.of->transaction.id);
    request.place = page.next;
  }
  return ids;
}

TEST(SearchPaging, PagesFromDifferentNodesNeitherSkipNorRepeat) {
  ShellCluster cluster = ShellCluster::Newest();
  EXPECT_THAT(PagesOfTwoNodes(cluster), testing::ElementsAre(IdAt(kHome, "slow"), IdAt(kHome, "quick")));
}

TEST(SearchPaging, NodesNumberTheirDocumentsAlikeBeforeLevel7Too) {
  ShellCluster cluster(1, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {},
                       LevelOf(Feature::kAccess));
  EXPECT_THAT(PagesOfTwoNodes(cluster), testing::ElementsAre(IdAt(kHome, "slow"), IdAt(kHome, "quick")));
}

}  // namespace
}  // namespace paxledger
