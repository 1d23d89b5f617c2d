// What indexes may cost beside other ledgers, and what they serve while they are replaced (ADR 0057).
#include <gtest/gtest.h>

#include <string>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/index/index_head.h"

namespace paxledger {

namespace {

class Indexes : public testing::Test {
 protected:
  static constexpr ShardId kShard{1};

  Indexes() {
    for (const int n : {0, 1}) cluster_.Open(AccountOn(kShard, n), LimitRule::kNone);
  }
  Deadline Soon() { return cluster_.In(1, absl::Seconds(20)); }
  void Pay(int count) {
    while (count-- > 0)
      cluster_.Pay(1, IdAt(kShard, absl::StrCat("t", ++paid_)), AccountOn(kShard, 0), AccountOn(kShard, 1),
                   1);
  }
  void SetSearch(const std::string& ledger, const SearchRules& search) {
    const RulesRequest request{.ledger = ledger, .search = search};
    ASSERT_TRUE(
        cluster_.Await<LedgerRules>([&](auto done) { cluster_.node(1).ChangeRules(request, Soon(), done); })
            .ok());
  }
  size_t Count(const std::string& ledger, std::optional<Amount> amount_min = {}) {
    SearchRequest request{ledger, Collection::kTransfers, {}, std::nullopt, {}, 10};
    request.filters.amount_min = amount_min;
    return cluster_.Await<SearchPage>([&](auto done) { cluster_.node(1).Search(request, Soon(), done); })
        .value()
        .transfers.size();
  }
  void Restart() {
    cluster_.Kill(1);
    cluster_.StartNode(1);
    cluster_.RunFor(absl::Seconds(5));
  }
  std::string HeadOnDisk(const IndexName& name) {
    cluster_.RunFor(absl::Seconds(40));
    const auto& rows = cluster_.disk(1).rows(Table::kState);
    return rows.contains(name.HeadKey(kShard)) ? rows.at(name.HeadKey(kShard)) : "";
  }

  ShellCluster cluster_ = ShellCluster::Newest();
  int paid_ = 0;
};

TEST_F(Indexes, TheHeadOfAnIdleLedgerIsNotRewritten) {
  for (const char* ledger : {"main", "idle"}) SetSearch(ledger, {{}, true});
  const std::string idle = HeadOnDisk({IndexKind::kWords, "idle"});
  const std::string busy = HeadOnDisk({IndexKind::kWords, "main"});
  Pay(3);
  EXPECT_NE(HeadOnDisk({IndexKind::kWords, "main"}), busy);
  EXPECT_EQ(HeadOnDisk({IndexKind::kWords, "idle"}), idle);
  EXPECT_NE(idle, "");
}

TEST_F(Indexes, ANewLedgerStartsAfterItsNeighboursHistory) {
  Pay(100);
  const LogIndex before = cluster_.node(1).machine(kShard).applied();
  SetSearch("new", {{}, true});
  Pay(100);
  Restart();
  EXPECT_EQ(cluster_.node(1).machine(kShard).PositionBefore("new").index, before);
  EXPECT_EQ(cluster_.node(1).machine(kShard).PositionBefore("main").index, LogIndex{});
  EXPECT_EQ(Count("new"), 0U);
}

TEST_F(Indexes, TheFirstSearchOfANewLedgerReadsNoEntryOfItsNeighbour) {
  Pay(600);
  cluster_.node(1).machine(kShard).Checkpoint([] {});
  cluster_.RunFor(absl::Seconds(1));
  Restart();
  const auto rows_for_first_search = [&](const std::string& ledger, size_t found) {
    const uint64_t before = cluster_.disk(1).rows_read();
    SetSearch(ledger, {{}, true});
    EXPECT_EQ(Count(ledger), found);
    return cluster_.disk(1).rows_read() - before;
  };
  EXPECT_LT(rows_for_first_search("new", 0), 100U);
  EXPECT_GT(rows_for_first_search("main", 10), 300U);
}

TEST_F(Indexes, SumsAreRightHoweverTheRunsAreCut) {
  const DaysRequest request{.ledger = "main", .through = kDateMax, .account = AccountOn(kShard, 1)};
  Marks::installed()->set_faults_per_thousand(300);
  for (Amount paid = 3; paid < 120; paid += 3) {
    Pay(3);
    const DaysPage page =
        cluster_.Await<DaysPage>([&](auto done) { cluster_.node(1).ReadDays(request, Soon(), done); })
            .value();
    ASSERT_EQ(page.accounts.at(0).through, (PostedSums{0, paid}));
  }
  for (const char* fault :
       {"index.short_step", "index.run_early", "index.run_ingested", "index.days_summed_early"})
    EXPECT_GT(cluster_.Hits(fault), 0U) << fault;
}

TEST_F(Indexes, TheOldEditionServesWhatItCanAndIsThenDeleted) {
  SetSearch("main", {{}, true});
  Pay(600);
  ASSERT_NE(HeadOnDisk({IndexKind::kWords, "main"}), "");
  Marks::installed()->set_faults_per_thousand(990);  // nearly every step reads one entry
  SetSearch("main", {{}, true, true});
  EXPECT_EQ(Count("main"), 10U);
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Level(1, "paxledger_index_lag_entries") > 100; },
                                absl::Seconds(1)))
      << "the search waited";
  Marks::installed()->set_faults_per_thousand(0);
  EXPECT_EQ(Count("main", 1), 10U);
  EXPECT_EQ(HeadOnDisk({IndexKind::kWords, "main"}), "");
  EXPECT_NE(HeadOnDisk({IndexKind::kOtherWords, "main"}), "");
}

}  // namespace

}  // namespace paxledger
