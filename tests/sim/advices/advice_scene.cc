// orders.md rules 19 and 20 on whole nodes, through the API: advices race with expiries, voids, each other and changes of their account.
#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "tests/sim/advices/advice_history.h"
#include "tests/sim/archive_checker.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/sim_archive.h"
#include "tests/unit/audit/shell_audit.h"

namespace paxledger::sim {
namespace {

class AdviceRaces {
 public:
  using enum OrderStep::Kind;

  explicit AdviceRaces(uint64_t seed)
      : seed_(seed), random_(seed), store_(seed), clients_(seed, LedgerPlacement::kSpread) {}

  void Play() {
    if (seed_ % 2 == 1) StartArchive();
    round_starts_.push_back(cluster().clock(1).WallMicros() - 1'000'000);
    StartDayAt(round_starts_.front());
    for (const char* role : kRoles) {
      const std::string account = absl::StrFormat(R"({"id":"%s","asset":"USD/2"})", Named(role));
      Check(clients_.Call("/accounts", account).status < 300, "an account is opened");
    }
    for (int round = 0; round < kRounds; ++round) {
      PlayRound();
      CheckHolds();
      if (has_limit_) CheckSpent();
      round_starts_.push_back(cluster().clock(1).WallMicros());
      cluster().RunFor(absl::Milliseconds(workers_.empty() ? 100 : random_.Between(100, 3'000)));
    }
    CheckAllowance();
    CheckBalances();
    CheckAudit();
  }

 private:
  static constexpr int kRounds = 6;
  static constexpr const char* kRoles[] = {"buyer", "shop", "fees"};

  /// A hold has only one kind of the captures that hide how much of it an advice found open.
  enum class Shape : uint8_t { kExpires, kCapturedInParts, kOverCaptured };
  struct Hold {
    HoldHistory history;
    Shape shape = Shape::kExpires;
    bool is_order = false;
  };

  ShellCluster& cluster() { return clients_.cluster(); }
  /// The seed decides which accounts share a shard.
  std::string Named(const char* role) const { return absl::StrCat(role, "-", seed_); }
  void Settle() {
    Check(cluster().RunUntil([&] { return cluster().Settled(); }), "everything is decided in time");
  }

  /// History leaves the nodes within a second, so that counts of spending read archived lines.
  void StartArchive() {
    cluster().edit_options = [this](uint32_t id, NodeOptions* options) {
      workers_[id] = &all_workers_.emplace_back(store_, cluster().strand(id), 4'000, seed_ + id);
      options->checkpoint_commands = 4;
      options->archive = {.workers = workers_[id],
                          .keys = std::make_shared<const ArchiveKeys>(ArchiveKeys{std::string(32, 'k')}),
                          .cache_bytes = 16'000,
                          .segment_bytes = 4'000,
                          .block_bytes = 1'000,
                          .delay_us_min = 200'000,
                          .delay_us_max = 200'000,
                          .takeover_us = 400'000,
                          .keep_local_us = 0,
                          .scrub_every_us = 0};
    };
    for (uint32_t id = 1; id <= cluster().nodes(); ++id) {
      clients_.Kill(id);
      clients_.Start(id);
      Check(cluster().RunUntil([&] { return cluster().AllHearEachOther(); }), "a node comes back in time");
    }
  }

  /// The window of the spending limit then starts there, and is counted again.
  void StartDayAt(int64_t at_us) {
    RulesRequest rules{.ledger = "main",
                       .calendar = Calendar{.zone = absl::StrCat("Sim/", at_us), .shifts = {}}};
    rules.calendar->shifts.push_back({Date{0}, at_us % rules.calendar->day_us});
    const auto change = [&](auto done) {
      cluster().node(1).ChangeRules(rules, cluster().In(1, absl::Seconds(30)), std::move(done));
    };
    Check(cluster().Await<LedgerRules>(change).ok(), "the calendar is changed");
    day_starts_us_ = at_us;
  }

  AdviceStep* Add(OrderStep::Kind kind, std::string path, const std::string& fields, int64_t amount) {
    AdviceStep& step = steps_.emplace_back();
    step.kind = kind;
    step.id = absl::StrCat("r", steps_.size());
    step.request = {std::move(path), absl::StrFormat(R"({"id":"%s"%s})", step.id, fields)};
    step.amount = amount;
    step.is_advice = fields.find("advice") != std::string::npos;
    step.over_capture = fields.find("over_capture") != std::string::npos;
    step.keeps_rest = fields.find("final") != std::string::npos;
    return &step;
  }

  std::string Purchase(int64_t amount) const {
    return absl::StrFormat(R"("debit_account":"%s","credit_account":"%s","amount":"%d")", Named("buyer"),
                           Named("shop"), amount);
  }
  std::string MaybeAdvice(uint64_t of_four) { return random_.Chance(of_four, 4) ? R"(,"advice":true)" : ""; }

  AdviceStep* Payment(int64_t amount, const std::string& advice) {
    return payments_.emplace_back(Add(kOther, "/transfers", "," + Purchase(amount) + advice, amount));
  }

  /// An order pays a tenth of what it captures as a fee.
  void OpenHold() {
    Hold hold{.history = {}, .shape = static_cast<Shape>(random_.Below(3)), .is_order = random_.Chance(1, 3)};
    const int64_t amount = random_.Between(20, 400);
    const std::string advice = MaybeAdvice(1);
    const std::string order = absl::StrFormat(
        R"("transfers":[{"name":"price",%s%s},{"name":"fee","debit_account":"%s","credit_account":"%s","share":{"of":"price","rate":"1/10"}%s}])",
        Purchase(amount), advice, Named("shop"), Named("fees"), advice);
    AdviceStep* step = Add(
        kHold, hold.is_order ? "/transactions" : "/transfers",
        absl::StrFormat(R"(,"pending":true,"timeout_seconds":%d,%s)", hold.shape == Shape::kExpires ? 1 : 0,
                        hold.is_order ? order : Purchase(amount) + advice),
        amount);
    clients_.Finish({&step->request});
    Check(IsBooked(*step) || !step->is_advice, "no limit or freeze declines an advice");
    hold.history.hold = step;
    if (IsBooked(*step)) holds_.push_back(std::move(hold));
  }

  AdviceStep* Change(Hold& hold) {
    const AdviceStep& opened = *hold.history.hold;
    const std::string path = absl::StrCat(opened.request.path, "/", opened.id);
    const bool is_over = hold.shape == Shape::kOverCaptured && random_.Chance(1, 2);
    const bool keeps_rest = hold.shape == Shape::kCapturedInParts && random_.Chance(2, 3);
    const int64_t amount = random_.Between(1, is_over ? 2 * opened.amount : 2 * opened.amount / 3);
    const std::string how = is_over ? R"(,"over_capture":true,"advice":true)"
                                    : MaybeAdvice(3) + (keeps_rest ? R"(,"final":false)" : "");
    AdviceStep* step =
        random_.Chance(1, 4)
            ? Add(kVoid, path + "/void", "", 0)
            : Add(kCapture, path + "/capture", absl::StrFormat(R"(,"amount":"%d"%s)", amount, how), amount);
    hold.history.changes.push_back(step);
    return step;
  }

  OrderRequest* Patch(std::string body) {
    return &patches_.emplace_back(
        OrderRequest{.path = "/accounts/" + Named("buyer"), .body = std::move(body), .is_patch = true});
  }
  void FinishPatch(OrderRequest* patch) {
    clients_.Finish({patch});
    const HttpResponse response = patch->outcome.value_or(HttpResponse{});
    if (response.status != 200) absl::FPrintF(stderr, "%s: %s\n", patch->body, response.body);
    Check(response.status == 200, "a forced limit, a freeze and a spending limit are always set");
  }

  /// The buyer has no money, so a balance limit is below the debt.
  OrderRequest* AnyPatch() {
    if (random_.Chance(1, has_limit_ ? 5 : 2)) {
      has_limit_ = !has_limit_;
      return Patch(has_limit_ ? absl::StrFormat(R"({"spending":{"day":"%d"}})", random_.Between(100, 3'000))
                              : R"({"spending":null})");
    }
    const uint64_t choice = random_.Below(5);
    if (choice == 0)
      return Patch(R"({"limit":"debits_must_not_exceed_credits","overdraft":"10","force":true})");
    return Patch(choice == 1 ? R"({"frozen":"debits"})" : R"({"limit":"none","frozen":"none"})");
  }

  void PlayRound() {
    // The auditor checks spending only in the seeds that keep their calendar.
    if (seed_ % 3 != 0 && random_.Chance(1, 2))
      StartDayAt(round_starts_[random_.Below(round_starts_.size())]);
    for (int64_t n = random_.Between(1, 2); n > 0; --n) OpenHold();
    if (random_.Chance(2, 3))
      cluster().RunFor(absl::Milliseconds(random_.Between(940, 1'010)));  // meets the expiries
    std::vector<OrderRequest*> requests;
    for (int64_t n = random_.Between(3, 6); n > 0; --n) {
      if (holds_.empty() || random_.Chance(1, 4)) {
        const std::string advice = MaybeAdvice(2);
        requests.push_back(&Payment(random_.Between(1, 300), advice)->request);
        continue;
      }
      const size_t newest = std::min<size_t>(holds_.size(), random_.Chance(1, 4) ? holds_.size() : 2);
      requests.push_back(&Change(holds_[holds_.size() - 1 - random_.Below(newest)])->request);
    }
    // Each response to a patch shows the balances of its moment, so only one copy of it is under way.
    OrderRequest* patch = AnyPatch();
    clients_.Send(patch);
    clients_.Race(requests, random_);
    FinishPatch(patch);
    for (const AdviceStep* payment : payments_)
      Check(IsBooked(*payment) || !payment->is_advice, "no limit or freeze declines an advice");
  }

  void CheckHolds() {
    for (Hold& hold : holds_) {
      const std::string path = absl::StrCat("/transfers/", hold.history.hold->id, hold.is_order ? "~0" : "");
      hold.history.read = clients_.Call(path).body;
      for (int wait = 0;
           hold.shape == Shape::kExpires && FigureOf(hold.history.read, {"remaining_amount"}) != 0; ++wait) {
        Check(wait < 100, "a hold expires in time");
        cluster().RunFor(absl::Milliseconds(200));
        hold.history.read = clients_.Call(path).body;
      }
      CheckHold(hold.history);
    }
    Settle();
  }

  int64_t CheckSpent() {
    SpentRange expected;
    for (const Hold& hold : holds_) AddSpending(hold.history, day_starts_us_, &expected);
    for (const AdviceStep* payment : payments_) AddSpending(*payment, day_starts_us_, &expected);
    const std::string account = clients_.Call("/accounts/" + Named("buyer")).body;
    const int64_t spent = FigureOf(account, {"spent", "day"});
    if (spent >= expected.least && spent <= expected.most) return spent;
    absl::FPrintF(stderr, "spent %d to %d, but: %s\n", expected.least, expected.most, account);
    Check(false, "an advice is not spending, and frees no allowance");
    return spent;
  }

  /// A read counts on its own, so this asks the shard's vote too.
  void CheckAllowance() {
    FinishPatch(Patch(R"({"limit":"none","frozen":"none","spending":{"day":"1"}})"));
    FinishPatch(Patch(absl::StrFormat(R"({"spending":{"day":"%d"}})", CheckSpent() + 10)));
    for (const int64_t amount : {10, 1}) {
      AdviceStep* payment = Payment(amount, "");
      clients_.Finish({&payment->request});
      Check(IsBooked(*payment) == (amount == 10), "a spending limit leaves exactly what was not spent");
    }
    Settle();
  }

  void CheckBalances() {
    std::map<std::string, int64_t> balances;
    for (const AdviceStep& step : steps_) {
      if (IsBooked(step)) AddPostings(step, &balances);
    }
    int64_t fees = 0;
    int64_t pending = 0;
    for (const Hold& hold : holds_) {
      fees += hold.is_order ? (hold.history.captured() + 5) / 10 : 0;
      pending += FigureOf(hold.history.read, {"remaining_amount"});
    }
    Check(balances[Named("fees")] == fees, "a share applies to all captures of its order, however late");
    for (const char* role : kRoles) {
      const std::string account = clients_.Call("/accounts/" + Named(role)).body;
      Check(FigureOf(account, {"balances", "balance"}) == balances[Named(role)],
            "an account has the balance of the responses");
      Check(role != kRoles[0] || FigureOf(account, {"balances", "debits_pending"}) == pending,
            "a hold is released once");
    }
  }

  void CheckAudit() {
    const uint64_t fetched = cluster().Hits("archive.block_fetched");
    if (!workers_.empty()) LoadHistory();
    const audit::AuditReport report = AuditOf(cluster());
    for (const audit::Finding& finding : report.findings)
      Check(false, ("the audit passes, but it found: " + finding.text).c_str());
    for (const std::string& note : report.not_checked)
      Check(note.ends_with("calendar changed"),
            "the audit leaves out only the spending of a day whose calendar changed");
    int late = 0;
    for (const Hold& hold : holds_) {
      for (const AdviceStep* step : hold.history.changes)
        late += IsBooked(*step) && IsLate(hold.history, *step) ? 1 : 0;
    }
    absl::PrintF(
        "%d of %d requests booked, %d late captures\nmarks hit: archive.block_fetched %d, "
        "limit.window_recounted %d,\n",
        std::ranges::count_if(steps_, IsBooked), steps_.size(), late, fetched,
        cluster().Hits("limit.window_recounted"));
  }

  /// The audit reads the journals between two events, so it cannot wait for the archive.
  void LoadHistory() {
    cluster().RunFor(absl::Seconds(5));
    const auto is_idle = [](const auto& workers) { return workers.second->idle(); };
    Check(cluster().RunUntil([&] { return cluster().Settled() && std::ranges::all_of(workers_, is_idle); }),
          "the archive comes to rest");
    for (const auto& [id, workers] : workers_)
      Check(LoadArchivedHistory(cluster().node(id), *workers).empty(), "the archive has all pruned history");
  }

  const uint64_t seed_;
  Random random_;
  SimObjectStore store_;
  std::deque<SimArchiveWorkers> all_workers_;       // also of nodes that have died
  std::map<uint32_t, SimArchiveWorkers*> workers_;  // by node; empty: there is no archive
  std::deque<AdviceStep> steps_;
  std::deque<OrderRequest> patches_;
  OrderClients clients_;
  std::vector<Hold> holds_;
  std::vector<AdviceStep*> payments_;
  std::vector<int64_t> round_starts_;
  int64_t day_starts_us_ = 0;
  bool has_limit_ = false;
};

}  // namespace

void PlayAdvices(uint64_t seed) { AdviceRaces(seed).Play(); }

}  // namespace paxledger::sim
