// ADR 0057: a node crashes after each event of an index run in turn, and its indexes must then have each transfer once.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {

namespace {

class IndexRunScene {
 public:
  explicit IndexRunScene(uint64_t seed)
      : cluster_(seed, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {}, kLevelMax), random_(seed) {
    for (uint32_t shard = 0; shard < 2; ++shard) cluster_.Open(AccountOn(ShardId{shard}), LimitRule::kNone);
    ChangeSearch();
  }

  /// False: a run had ended before that event.
  bool CrashDuringRun(int events) {
    Pay();
    CheckIndexes();
    if (random_.Chance(1, 4)) ChangeSearch();
    // Only node 1 runs, so that the marks are its own.
    cluster_.RunFor(absl::Milliseconds(50));
    for (const uint32_t other : {2U, 3U}) cluster_.Pause(other);
    const uint64_t begun = cluster_.Hits("index.run_begun");
    Check(cluster_.RunUntil([&] { return cluster_.Hits("index.run_begun") > begun; }), "a run begins");
    const uint64_t written = cluster_.Hits("index.run_written");
    Marks::installed()->set_faults_per_thousand(ingests_ ? 700 : 0);
    while (events-- > 0) cluster_.scheduler().RunOne();
    Marks::installed()->set_faults_per_thousand(0);
    const bool was_running = cluster_.Hits("index.run_written") == written;
    cluster_.Kill(1);
    for (const uint32_t other : {2U, 3U}) cluster_.Resume(other);
    cluster_.StartNode(1);
    cluster_.RunFor(absl::Seconds(5));
    CheckIndexes();
    return was_running;
  }

 private:
  Deadline Soon() { return cluster_.In(1, absl::Seconds(20)); }

  void ChangeSearch() {
    search_.reference = !search_.reference;
    const RulesRequest request{.ledger = "main", .search = search_};
    Check(cluster_.Await<LedgerRules>([&](auto done) { cluster_.node(1).ChangeRules(request, Soon(), done); })
              .ok(),
          "the search setting changes");
  }

  void Pay() {
    std::vector<Transaction> payments;
    for (uint64_t left = 1 + random_.Below(6); left > 0; --left)
      payments.push_back(Payment(*paid_.insert(absl::StrCat("t", paid_.size())), AccountOn(ShardId{0}),
                                 AccountOn(ShardId{1}), 1));
    for (const TransactionResult& result : cluster_.Execute(1, payments, absl::Seconds(30)))
      Check(result.state == TransactionState::kCommitted, "a payment is made");
  }

  void CheckIndexes() {
    const DaysRequest sums{.ledger = "main",
                           .of = DaysRequest::Of::kAccounts,
                           .through = kDateMax,
                           .limit = 10,
                           .only_moved = true};
    const auto days =
        cluster_.Await<DaysPage>([&](auto done) { cluster_.node(1).ReadDays(sums, Soon(), done); });
    const SearchRequest search{"main", Collection::kTransfers, {}, std::nullopt, {}, 1000};
    const auto page =
        cluster_.Await<SearchPage>([&](auto done) { cluster_.node(1).Search(search, Soon(), done); });
    std::multiset<std::string> found;
    for (size_t i = 0; page.ok() && i < page->transfers.size(); ++i)
      found.insert(page->transfers[i].of->transaction.id);
    const auto has_all = [this](const DatedAccount& account) {
      return account.through.debits + account.through.credits == paid_.size();
    };
    Check(days.ok() && std::ranges::count_if(days->accounts, has_all) == 2 && found == paid_,
          "the indexes have each transfer once");
  }

  ShellCluster cluster_;
  Random random_;
  const bool ingests_ = random_.Chance(1, 2);  // as it does with a large run
  SearchRules search_{{}, false, true};
  std::multiset<std::string> paid_;
};

}  // namespace

void PlayIndexRuns(uint64_t seed) {
  IndexRunScene scene(seed);
  for (int events = 0, late_crashes = 0; late_crashes < 4; ++events)
    late_crashes += scene.CrashDuringRun(events) ? 0 : 1;
}

}  // namespace paxledger::sim
