#include "tests/sim/scale_run.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "base/check.h"
#include "tests/sim/audit_checker.h"
#include "tests/sim/sim_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kScaleSecondUs = 1'000'000;
constexpr int64_t kScaleStepUs = 20'000;
constexpr int64_t kScaleWaitUsMax = 20 * kScaleSecondUs;
// Few enough that transfers seldom share a log entry.
constexpr int64_t kSinglesPerShardAndSecond = 10;
constexpr int64_t kSinglesMin = 1'000;
constexpr int64_t kScaleBatches = 96;
constexpr size_t kScaleBatchSize = 1'000;
constexpr uint64_t kSpreadAccounts = 256;
constexpr char kScaleAsset[] = "USD/2";

Plan ScalePlan(const SimOptions& options) {
  Plan plan;
  plan.data_centres = options.data_centres;
  plan.nodes_per_data_centre = options.nodes_per_data_centre;
  plan.shards = options.shards;
  plan.level = options.level;
  plan.even_placement = HasAutomaticPlacement(plan.level);
  plan.checkpoint_commands = NodeOptions().checkpoint_commands;
  plan.network = {.delay_us_min = 3'000, .delay_us_max = 3'500, .tail_per_thousand = 0};
  plan.disk.slow_per_thousand = 0;
  return plan;
}

class ScaleRun {
 public:
  explicit ScaleRun(const SimOptions& options)
      : plan_(ScalePlan(options)), random_(options.seed), cluster_(plan_, random_.Next()) {
    cluster_.on_recovered = cluster_.on_work = cluster_.on_death = cluster_.on_ingested = [](uint32_t) {};
    cluster_.on_end = [](uint32_t node) { FailOn(absl::StrCat("node ", node, " ended")); };
    cluster_.on_failure = FailOn;
    report_.plan = plan_;
  }

  ScaleReport Run() {
    Start();
    OpenAccounts();
    const int64_t singles = std::max(kSinglesMin, kSinglesPerShardAndSecond * plan_.shards * 9 / 10);
    Count("idle", [&] { RunFor(kScaleSecondUs); });
    Count("singles", [&] {
      for (int64_t i = 0; i < singles; ++i, RunFor(SinglesApartUs())) Send({NextTogether()});
    });
    Count("batches", [&] {
      for (int64_t i = 0; i < kScaleBatches; ++i, RunFor(kScaleSecondUs * 8 / 10 / kScaleBatches))
        Send(NextBatch());
    });
    LoseDataCentreUnderLoad();
    Await([&] { return AtRest(); }, "every transaction ends, and the replicas agree");
    CheckBalances();
    FailOn(CheckAudit(cluster_));
    return report_;
  }

 private:
  static void FailOn(const std::string& finding) { Check(finding.empty(), finding); }

  struct Request {
    std::vector<Transaction> transactions;  // that are not acknowledged yet
    int64_t began_us = 0;
    uint32_t node = 0;  // 0: it waits for its next attempt
  };

  int64_t now_us() { return cluster_.scheduler().now_us(); }
  void RunFor(int64_t us) { cluster_.scheduler().RunUntil(now_us() + us); }
  int64_t SinglesApartUs() const { return kScaleSecondUs / (kSinglesPerShardAndSecond * plan_.shards); }
  Deadline DeadlineAt(uint32_t node) { return DeadlineAfter(cluster_.clock(node), absl::Seconds(5)); }

  void Await(absl::FunctionRef<bool()> condition, std::string_view promise) {
    for (const int64_t end_us = now_us() + kScaleWaitUsMax; !condition(); RunFor(kScaleStepUs))
      Check(now_us() < end_us, promise);
  }

  uint32_t AnyNode() {
    for (;;) {
      const auto node = static_cast<uint32_t>(1 + random_.Below(cluster_.size()));
      if (cluster_.serving(node)) return node;
    }
  }

  void Start() {
    for (uint32_t node = 1; node <= cluster_.size(); ++node) cluster_.Boot(node);
    for (uint32_t node = 1; node <= cluster_.size(); ++node) {
      bool ready = false;
      const auto is_ready = [&] {
        if (ready || !cluster_.serving(node)) return ready;
        cluster_.node(node)->Ready([&ready](const absl::Status& status) { ready = status.ok(); });
        RunFor(1);
        return ready;
      };
      Await(is_ready, "every node becomes ready");
    }
  }

  void OpenAccounts() {
    ledgers_.resize(plan_.shards);
    for (uint32_t found = 0, n = 0; found < plan_.shards; ++n) {
      const std::string ledger = TogetherName(absl::StrCat("tenant-", n), plan_.shards);
      std::string& place = ledgers_[ShardOfRules(ledger, plan_.shards).value];
      if (place.empty()) ++found;
      place = ledger;
    }
    for (const std::string& ledger : ledgers_) {
      for (const char* id : {"payer", "payee"}) expected_[{ledger, id}];
    }
    for (uint64_t n = 0; n < kSpreadAccounts; ++n)
      expected_[{cluster_.ledger(), absl::StrCat("account-", n)}];
    size_t opened = 0;
    AccountSpec spec;
    spec.asset = kScaleAsset;
    for (const auto& [key, totals] : expected_) {
      const uint32_t node = AnyNode();
      cluster_.node(node)->OpenAccounts({{key, spec}}, DeadlineAt(node),
                                        [&opened](const std::vector<OpenAccountResult>& results) {
                                          Check(results.front().failure.ok(), "an account is opened");
                                          ++opened;
                                        });
    }
    Await([&] { return opened == expected_.size(); }, "all accounts are opened");
  }

  Transaction NextPayment(const std::string& ledger, std::string from, std::string to) {
    Transfer transfer;
    transfer.id = absl::StrCat("payment-", ++payments_);
    transfer.debit_account = std::move(from);
    transfer.credit_account = std::move(to);
    transfer.amount = 1 + random_.Below(1'000'000);
    transfer.asset = kScaleAsset;
    return {ledger, transfer.id, {transfer}};
  }
  const std::string& NextLedger() { return ledgers_[turn_++ % ledgers_.size()]; }
  Transaction NextTogether() { return NextPayment(NextLedger(), "payer", "payee"); }
  Transaction NextSpread() {
    const uint64_t from = random_.Below(kSpreadAccounts);
    const uint64_t to = (from + 1 + random_.Below(kSpreadAccounts - 1)) % kSpreadAccounts;
    return NextPayment(cluster_.ledger(), absl::StrCat("account-", from), absl::StrCat("account-", to));
  }
  std::vector<Transaction> NextBatch() {
    const std::string& ledger = NextLedger();
    std::vector<Transaction> batch(kScaleBatchSize);
    for (Transaction& transaction : batch) transaction = NextPayment(ledger, "payer", "payee");
    return batch;
  }

  void Send(std::vector<Transaction> transactions) {
    open_[++requests_] = {std::move(transactions), now_us()};
    Attempt(requests_);
  }

  void Attempt(uint64_t number) {
    Request& request = open_.at(number);
    request.node = AnyNode();
    cluster_.node(request.node)
        ->Execute(
            request.transactions, {}, DeadlineAt(request.node),
            [this, number](const std::vector<TransactionResult>& results) { OnResults(number, results); });
  }

  void RetryLater(uint64_t number) {
    open_.at(number).node = 0;
    cluster_.scheduler().After(kScaleStepUs, EventKind::kClient, nullptr,
                               [this, number] { Attempt(number); });
  }

  // An acknowledged transfer is never sent again, so the balances show it if the cluster loses one.
  void OnResults(uint64_t number, const std::vector<TransactionResult>& results) {
    Request& request = open_.at(number);
    std::vector<Transaction> sent = std::exchange(request.transactions, {});
    for (size_t i = 0; i < sent.size(); ++i) {
      const TransactionState state = results.at(i).state;
      Check(state != TransactionState::kRefused && state != TransactionState::kConflict,
            "a valid transfer is not declined");
      if (state != TransactionState::kCommitted) {
        request.transactions.push_back(std::move(sent[i]));
        continue;
      }
      const Transfer& transfer = sent[i].transfers.front();
      expected_.at({sent[i].ledger, transfer.debit_account}).debits_posted += transfer.amount;
      expected_.at({sent[i].ledger, transfer.credit_account}).credits_posted += transfer.amount;
      ++acknowledged_;
    }
    if (!request.transactions.empty()) return RetryLater(number);
    report_.longest_wait_us = std::max(report_.longest_wait_us, now_us() - request.began_us);
    open_.erase(number);
  }

  void Count(std::string name, absl::FunctionRef<void()> load) {
    constexpr int64_t kNoticesEveryUs = 500'000;
    SimNetwork& network = cluster_.network();
    const int64_t began_us = now_us();
    const LoadCounts before{{}, 0, acknowledged_, network.messages(), network.bytes()};
    std::vector<uint64_t> of_node(cluster_.size() + 1);
    for (uint32_t node = 1; node <= cluster_.size(); ++node) of_node[node] = network.messages_of(node);
    load();
    Await([&] { return open_.empty(); }, "every transfer commits");
    // Nodes that started together send their notices together, so only whole periods give their true rate.
    RunFor((kNoticesEveryUs - (now_us() - began_us) % kNoticesEveryUs) % kNoticesEveryUs);
    LoadCounts counts{std::move(name), static_cast<double>(now_us() - began_us) / 1e6,
                      acknowledged_ - before.transfers, network.messages() - before.messages,
                      network.bytes() - before.bytes};
    std::map<std::string, uint64_t> of_data_centre;
    for (uint32_t node = 1; node <= cluster_.size(); ++node) {
      of_node[node] = network.messages_of(node) - of_node[node];
      of_data_centre[cluster_.DataCentreOf(node)] += of_node[node];
    }
    for (uint32_t node = 1; node <= cluster_.size(); ++node) {
      const auto all = static_cast<double>(of_data_centre[cluster_.DataCentreOf(node)]);
      counts.busiest_share = std::max(counts.busiest_share, static_cast<double>(of_node[node]) / all);
    }
    report_.loads.push_back(std::move(counts));
  }

  void PayFor(int64_t us) {
    for (const int64_t end_us = now_us() + us; now_us() < end_us; RunFor(SinglesApartUs()))
      Send({random_.Chance(1, 8) ? NextSpread() : NextTogether()});
  }

  void LoseDataCentreUnderLoad() {
    report_.longest_wait_us = 0;
    PayFor(kScaleSecondUs / 5);
    const std::string lost = cluster_.DataCentreOf(AnyNode());
    Send(NextBatch());
    RunFor(random_.Between(0, 3 * plan_.network.delay_us_max));
    for (const auto& [number, request] : open_) report_.in_flight_at_loss += request.transactions.size();
    for (uint32_t node = 1; node <= cluster_.size(); ++node) {
      if (cluster_.DataCentreOf(node) != lost) continue;
      cluster_.Lose(node);
      cluster_.Crash(node, SimNetwork::Death::kSilent);
    }
    for (const auto& [number, request] : open_) {
      if (request.node != 0 && !cluster_.running(request.node)) RetryLater(number);
    }
    const uint64_t before = payments_;
    PayFor(kScaleSecondUs);
    report_.transfers_after_loss = payments_ - before;
    Await([&] { return open_.empty(); }, "every transfer commits without the lost data centre");
  }

  bool AtRest() {
    std::map<ShardId, DigestsAtIndex> first;
    for (uint32_t node = 1; node <= cluster_.size(); ++node) {
      if (!cluster_.counts(node)) continue;
      for (const ShardId shard : cluster_.node(node)->replica().Hosted()) {
        const ShardMachine& machine = cluster_.node(node)->machine(shard);
        const DigestsAtIndex own = machine.digests();
        const DigestsAtIndex& other = first.try_emplace(shard, own).first->second;
        if (machine.in_doubt() > 0 || own.index != other.index) return false;
        Check(own.journal == other.journal && own.state == other.state, "replicas agree at the same index");
      }
    }
    return true;
  }

  void CheckBalances() {
    size_t checked = 0;
    for (const auto& account : expected_) {
      const uint32_t node = AnyNode();
      cluster_.node(node)->ReadAccount(account.first, ReadMode::kStrong, {}, DeadlineAt(node),
                                       [&checked, &account](const absl::StatusOr<AccountRead>& read) {
                                         Check(read.ok() && read->account.has_value(),
                                               "an account is read without the lost data centre");
                                         Check(read->account->totals == account.second,
                                               "a balance is the sum of the acknowledged transfers");
                                         ++checked;
                                       });
    }
    Await([&] { return checked == expected_.size(); }, "every read gets a response");
    Await([&] { return AtRest(); }, "the replicas agree after the reads");
    report_.transfers_checked = acknowledged_;
  }

  const Plan plan_;
  Random random_;
  SimCluster cluster_;
  std::vector<std::string> ledgers_;  // by shard
  std::map<LedgerKey, Totals> expected_;
  std::map<uint64_t, Request> open_;
  uint64_t requests_ = 0;
  uint64_t payments_ = 0;
  uint64_t acknowledged_ = 0;
  size_t turn_ = 0;
  ScaleReport report_;
};

}  // namespace

std::string ScaleReport::Text() const {
  std::string text = absl::StrFormat("%d nodes in %d data centres, %d shards\n", plan.founders(),
                                     plan.data_centres, plan.shards);
  for (const LoadCounts& load : loads) {
    const double units = load.transfers > 0 ? static_cast<double>(load.transfers) : load.seconds;
    absl::StrAppendFormat(
        &text,
        "%s: %d transfers in %.1f s; %.3f messages and %.0f bytes per %s; the busiest node has %.1f%% of its "
        "data centre's messages\n",
        load.name, load.transfers, load.seconds, static_cast<double>(load.messages) / units,
        static_cast<double>(load.bytes) / units, load.transfers > 0 ? "transfer" : "second",
        100 * load.busiest_share);
  }
  absl::StrAppendFormat(
      &text,
      "a data centre was lost with %d transfers in flight, and %d more followed; the slowest took %d ms\n"
      "all %d acknowledged transfers are in the balances, and the audit passed\n",
      in_flight_at_loss, transfers_after_loss, longest_wait_us / 1'000, transfers_checked);
  return text;
}

std::string ScaleReport::Json() const {
  const auto append = [](std::string* out, const LoadCounts& load) {
    absl::StrAppendFormat(
        out, R"("%s": {"seconds": %g, "transfers": %d, "messages": %d, "bytes": %d, "busiest_share": %g})",
        load.name, load.seconds, load.transfers, load.messages, load.bytes, load.busiest_share);
  };
  return absl::StrCat("{", absl::StrJoin(loads, ", ", append), R"(, "in_flight_at_loss": )",
                      in_flight_at_loss, R"(, "transfers_after_loss": )", transfers_after_loss,
                      R"(, "longest_wait_us": )", longest_wait_us, R"(, "transfers_checked": )",
                      transfers_checked, "}\n");
}

ScaleReport RunScale(const SimOptions& options) { return ScaleRun(options).Run(); }

}  // namespace paxledger::sim
