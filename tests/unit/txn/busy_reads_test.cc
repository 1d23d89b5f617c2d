// Reads of an account that is paid without pause: each fixes what it must see when it begins, and never chases what comes after.
#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/tables/fence_table.h"

namespace paxledger {
namespace {

const std::string kShop = AccountOn(ShardId{0});
constexpr int kPayers = 90;
// As clients of the API are used to wait.
constexpr absl::Duration kPatience = absl::Seconds(3);

struct Distance {
  uint32_t nodes_per_data_centre;
  int one_way_ms;
};

/// Payers on all shards, each of which pays the shop again as soon as it was answered, through any data centre.
class BusyReads : public testing::TestWithParam<Distance> {
 protected:
  BusyReads() : cluster_(1, GetParam().nodes_per_data_centre) {
    cluster_.Open(kShop, LimitRule::kNone);
    for (int i = 0; i < kPayers; ++i) {
      payers_.push_back(AccountOn(ShardId{static_cast<uint32_t>(i) % ShellCluster::kShards}, 1 + i));
      cluster_.Open(payers_.back(), LimitRule::kNone);
    }
    cluster_.FixTimes(absl::Milliseconds(GetParam().one_way_ms), absl::Milliseconds(1));
    for (int i = 0; i < kPayers; ++i) PayOn(i);
    cluster_.RunFor(absl::Seconds(2));
  }
  ~BusyReads() override { EXPECT_GT(acknowledged_, 0u); }

  void PayOn(int payer) {
    const uint32_t via = 1 + static_cast<uint32_t>(payer) % cluster_.nodes();
    Transaction payment =
        Payment(absl::StrCat("pay-", ++paid_), payers_[static_cast<size_t>(payer)], kShop, 1);
    payment.transfers.front().reference = "busy";
    cluster_.node(via).Execute({std::move(payment)}, LogTime{}, cluster_.In(via, absl::Seconds(10)),
                               [this, payer](const std::vector<TransactionResult>& results) {
                                 if (results.front().state == TransactionState::kCommitted) ++acknowledged_;
                                 PayOn(payer);
                               });
  }

  /// Asks each data centre, one after another; `saw` gives how many payments an answer shows, where that can be told.
  template <class Answer>
  void ReadEverywhere(
      const std::function<void(Node&, Deadline, std::function<void(absl::StatusOr<Answer>)>)>& ask,
      const std::function<uint64_t(const Answer&)>& saw, ReadMode mode = ReadMode::kSnapshot) {
    // From level 7 on a strong read may need a fence, and must first wait out the pause after that of the read before it (rule 10c).
    const bool fences = mode == ReadMode::kStrong && IsActive(Feature::kStrictOrder, TestLevel());
    const int64_t limit_ms = (100 + 24 * GetParam().one_way_ms) * (fences ? FenceTable::kPauseFactor : 1);
    for (uint32_t via = 1; via <= cluster_.nodes(); ++via) {
      const uint64_t before = acknowledged_;
      const int64_t began_us = cluster_.now_us();
      std::optional<absl::StatusOr<Answer>> answer;
      ask(cluster_.node(via), cluster_.In(via, kPatience),
          [&answer](absl::StatusOr<Answer> read) { answer = std::move(read); });
      ASSERT_TRUE(cluster_.RunUntil([&] { return answer.has_value(); }));
      const int64_t took_ms = (cluster_.now_us() - began_us) / 1000;
      ASSERT_TRUE(answer->ok()) << answer->status() << " after " << took_ms << " ms";
      EXPECT_GE(saw(**answer), before);
      // So many one after another need that at least; a chase has no end.
      EXPECT_LT(took_ms, limit_ms);
    }
  }

  ShellCluster cluster_;
  std::vector<std::string> payers_;
  uint64_t paid_ = 0;
  uint64_t acknowledged_ = 0;
};
INSTANTIATE_TEST_SUITE_P(Distances, BusyReads,
                         testing::Values(Distance{1, 5}, Distance{1, 20}, Distance{1, 75}, Distance{2, 20}),
                         [](const auto& info) {
                           return absl::StrCat(info.param.one_way_ms, "ms", info.param.nodes_per_data_centre,
                                               "Nodes");
                         });

TEST_P(BusyReads, OfTheBalanceEnd) {
  for (const ReadMode mode : {ReadMode::kSnapshot, ReadMode::kStrong, ReadMode::kStrong, ReadMode::kStrong}) {
    ReadEverywhere<AccountRead>(
        [mode](Node& node, Deadline deadline, auto done) {
          node.ReadAccount({"main", kShop}, mode, LogTime{}, deadline, std::move(done));
        },
        [](const AccountRead& read) { return static_cast<uint64_t>(read.account->totals.credits_posted); },
        mode);
  }
  EXPECT_GT(cluster_.Hits("txn.read_again") + cluster_.Hits("txn.read_left_out_later") +
                cluster_.Hits("txn.strong_read_of_doubt"),
            0u);
}

TEST_P(BusyReads, OfAListOfAccountsEnd) {
  ReadEverywhere<AccountPage>(
      [](Node& node, Deadline deadline, auto done) {
        node.ListAccounts("main", kShop, "", 10, ReadMode::kStrong, deadline, std::move(done));
      },
      [](const AccountPage& page) {
        return static_cast<uint64_t>(page.accounts.front().account.totals.credits_posted);
      },
      ReadMode::kStrong);
}

TEST_P(BusyReads, OfTheStatementEnd) {
  ReadEverywhere<StatementPage>(
      [](Node& node, Deadline deadline, auto done) {
        StatementRequest request;
        request.account = {"main", kShop};
        request.order = LineOrder::kNewestFirst;
        request.limit = 10;
        node.ReadStatement(std::move(request), ReadMode::kStrong, LogTime{}, deadline, std::move(done));
      },
      [](const StatementPage& page) { return static_cast<uint64_t>(page.lines.front().line.credits_after); });
}

TEST_P(BusyReads, OfTheTrialBalanceEnd) {
  ReadEverywhere<TrialBalance>(
      [](Node& node, Deadline deadline, auto done) {
        node.ReadTrialBalance("main", std::nullopt, deadline, std::move(done));
      },
      [](const TrialBalance& balance) {
        return static_cast<uint64_t>(balance.assets.front().credits_posted.low);
      });
}

TEST_P(BusyReads, OfTransfersByReferenceEnd) {
  ReadEverywhere<TransferPage>(
      [](Node& node, Deadline deadline, auto done) {
        TransferListRequest request;
        request.ledger = "main";
        request.reference = "busy";
        request.limit = 10;
        node.ListTransfers(std::move(request), deadline, std::move(done));
      },
      [this](const TransferPage& page) { return page.transfers.empty() ? 0 : acknowledged_; });
}

TEST_P(BusyReads, OfTransfersByAccountEnd) {
  ReadEverywhere<TransferPage>(
      [](Node& node, Deadline deadline, auto done) {
        TransferListRequest request;
        request.ledger = "main";
        request.account = kShop;
        request.limit = 10;
        node.ListTransfers(std::move(request), deadline, std::move(done));
      },
      [this](const TransferPage& page) { return page.transfers.empty() ? 0 : acknowledged_; });
}

}  // namespace
}  // namespace paxledger
