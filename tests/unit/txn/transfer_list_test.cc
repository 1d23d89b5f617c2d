// Lists of transfers by account, code, reference and status, over whole nodes.
#include <gtest/gtest.h>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

const std::string kAlice = AccountOn(ShardId{0});
const std::string kBob = AccountOn(ShardId{1});
const std::string kDave = AccountOn(ShardId{0}, 1);

class TransferList : public testing::TestWithParam<uint32_t> {
 protected:
  TransferList() : cluster(1, GetParam()) {
    cluster.Fund(kAlice, 10'000);
    cluster.Fund(kBob, 0);
    cluster.Fund(kDave, 0);
  }
  /// An id that says what it is: "{code}:{reference}:{n}".
  std::string Pay(uint32_t via, const std::string& to, const std::string& code, const std::string& reference,
                  TransferKind kind = TransferKind::kMove) {
    Transaction transaction = Payment(absl::StrCat(code, ":", reference, ":", ++count_), kAlice, to, 10);
    Transfer& transfer = transaction.transfers.front();
    transfer.kind = kind;
    transfer.code = code;
    transfer.reference = reference;
    EXPECT_EQ(cluster.Execute(via, {transaction}).front().state, TransactionState::kCommitted);
    return transaction.id;
  }
  std::vector<std::string> IdsOf(uint32_t via, TransferListRequest request) {
    std::vector<std::string> ids;
    if (request.limit == 1) request.limit = 100;
    for (int pages = 0; pages < 100; ++pages) {
      absl::StatusOr<TransferPage> page = cluster.ListTransfers(via, request);
      EXPECT_TRUE(page.ok()) << page.status();
      if (!page.ok()) return ids;
      for (const ListedTransfer& one : page->transfers)
        ids.push_back(one.of->transaction.transfers[one.transfer].id);
      if (!page->has_more) return ids;
      request.after = page->next;
    }
    ADD_FAILURE() << "the list does not end";
    return ids;
  }

  ShellCluster cluster;
  int count_ = 0;
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, TransferList, testing::Values(1u, 2u));

TEST_P(TransferList, FindsWhatWasAcknowledgedAMomentAgoByItsReference) {
  for (uint32_t i = 0; i < 12; ++i) {
    const std::string reference = absl::StrCat("inv-", i);
    const std::string id = Pay(1 + i % 3, i % 2 == 0 ? kBob : kDave, "invoice", reference);
    TransferListRequest request;
    request.reference = reference;
    EXPECT_EQ(IdsOf(1 + (i + 1) % 3, request), std::vector<std::string>{id});
  }
  TransferListRequest none;
  none.reference = "inv-";
  EXPECT_TRUE(IdsOf(1, none).empty()) << "a reference is looked up whole";
}

TEST_P(TransferList, EveryFilterIsExactAndPagesGoOn) {
  std::vector<std::string> rent, rent_of_bob, held;
  for (uint32_t i = 0; i < 30; ++i) {
    const bool to_bob = i % 3 == 0;
    const bool holds = i % 5 == 0;
    const std::string code = i % 2 == 0 ? "rent" : "food";
    const std::string id = Pay(1 + i % 3, to_bob ? kBob : kDave, code, absl::StrCat("r", i % 4),
                               holds ? TransferKind::kHold : TransferKind::kMove);
    if (i % 2 == 0) rent.push_back(id);
    if (i % 2 == 0 && to_bob && !holds) rent_of_bob.push_back(id);
    if (holds) held.push_back(id);
  }
  for (const bool restarted : {false, true}) {
    if (restarted) {
      cluster.RunFor(absl::Seconds(1));
      cluster.Kill(2);
      cluster.StartNode(2);
      cluster.RunFor(absl::Seconds(1));  // it hears of the others
      ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(20)));
    }
    for (size_t limit : {size_t{3}, size_t{100}}) {
      TransferListRequest request;
      request.limit = limit;
      request.code = "rent";
      EXPECT_EQ(IdsOf(2, request), rent) << limit;
      request.account = kBob;
      request.status = FollowUpStatus::kPosted;
      EXPECT_EQ(IdsOf(3, request), rent_of_bob) << limit;
      TransferListRequest pending;
      pending.limit = limit;
      pending.status = FollowUpStatus::kHeld;
      std::vector<std::string> found = IdsOf(1, pending);
      std::sort(held.begin(), held.end());
      EXPECT_EQ(found, held) << limit;
    }
  }
  EXPECT_TRUE(absl::IsInvalidArgument(cluster.ListTransfers(1, {}).status()));
}

}  // namespace
}  // namespace paxledger
