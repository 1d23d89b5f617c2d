// Overload control against models of a cluster, and what the gate tells clients. Time is made up: nothing sleeps.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/overload/classes.h"
#include "api/middleware/overload/gate.h"
#include "api/v1/common/routes.h"
#include "base/random.h"
#include "clients/cpp/src/shedding.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

constexpr int64_t kSecondUs = 1'000'000;

/// A node that works in rounds, each for all that came during the one before, and callers who send at a fixed rate through the client's
/// `Shedding`. Each has 1,000 connections.
class Model {
 public:
  static constexpr int64_t kRoundUs = 1000;
  static constexpr int64_t kPaymentUs = 200;
  static constexpr int64_t kCapacity = kSecondUs / kPaymentUs;

  struct Caller {
    int64_t per_second = 0;
    WorkClass work = WorkClass::kPayment;
    int64_t connections = 1000;
    Shedding shedding{};
    int64_t due_us = 0;
    int64_t under_way = 0;
    int64_t served = 0;  // in the last `Run`
    int64_t shed = 0;
    int64_t refused = 0;  // of those, by the node
  };

  void Run(int64_t span_us) {
    took_us.clear();
    for (Caller& caller : callers) caller.served = caller.shed = caller.refused = 0;
    for (const int64_t end_us = now_us_ + span_us; now_us_ < end_us; now_us_ += 100) {
      for (size_t i = 0; i < callers.size(); ++i) SendDue(i);
      if (now_us_ >= round_ends_us_) NextRound();
      std::erase_if(on_the_way_, [this](const Payment& payment) { return Arrives(payment); });
      if (now_us_ % 50'000 == 0) control.Tick(rules, now_us_);
    }
    std::ranges::sort(took_us);
  }
  void Stall(int64_t span_us) { round_ends_us_ += span_us; }
  int64_t p99_us() const { return took_us[took_us.size() * 99 / 100]; }

  OverloadControl control;
  OverloadRules rules;
  std::vector<Caller> callers;
  int64_t far_us = 0;  // that every second payment needs besides, without a thread's work
  std::vector<int64_t> took_us;

 private:
  struct Payment {
    size_t caller;
    int64_t began_us;
    int64_t answered_us = 0;
  };

  void SendDue(size_t i) {
    Caller& caller = callers[i];
    for (; caller.due_us <= now_us_; caller.due_us += kSecondUs / caller.per_second) {
      if (caller.under_way == caller.connections) continue;
      const int rank = FirstRankOf(caller.work) + static_cast<int>(random_.Below(kLots));
      const std::string name = absl::StrCat(i);
      if (caller.shedding.HoldsBack(rank, now_us_)) {
        ++caller.shed;
      } else if (control.Admits({name, rank})) {
        control.meter().Begin(now_us_);
        ++caller.under_way;
        waiting_.push_back({i, now_us_});
      } else {
        ++caller.shed;
        ++caller.refused;
        caller.shedding.Hear(control.LevelFor(name), now_us_);
      }
    }
  }
  void NextRound() {
    for (Payment& payment : round_) {
      payment.answered_us = now_us_ + (random_.Chance(1, 2) ? far_us : 0);
      on_the_way_.push_back(payment);
    }
    control.meter().NoteNodeWait((now_us_ - round_began_us_) / 2);
    round_ = std::exchange(waiting_, {});
    round_began_us_ = now_us_;
    round_ends_us_ = now_us_ + kRoundUs + kPaymentUs * static_cast<int64_t>(round_.size());
  }
  bool Arrives(const Payment& payment) {
    if (payment.answered_us > now_us_) return false;
    Caller& caller = callers[payment.caller];
    took_us.push_back(now_us_ - payment.began_us);
    control.meter().End(took_us.back(), now_us_);
    control.NoteServed(1);
    --caller.under_way;
    ++caller.served;
    caller.shedding.Hear(control.LevelFor(absl::StrCat(payment.caller)), now_us_);
    return true;
  }

  Random random_{1};
  int64_t now_us_ = 0;
  int64_t round_began_us_ = 0;
  int64_t round_ends_us_ = 0;
  std::vector<Payment> waiting_, round_, on_the_way_;
};

TEST(OverloadControl, KeepsGoodputAndShortQueuesAtThreeTimesTheCapacity) {
  Model model;
  model.callers = {{3 * Model::kCapacity}};
  model.Run(3 * kSecondUs);
  model.Run(5 * kSecondUs);
  EXPECT_GT(model.callers[0].served, 5 * Model::kCapacity * 90 / 100);
  EXPECT_LT(model.p99_us(), 6 * model.rules.queue_us) << "two rounds, each half again as long as is aimed at";
  model.callers[0].per_second = Model::kCapacity / 2;
  model.Run(2 * kSecondUs);
  model.Run(11 * kSecondUs);
  EXPECT_EQ(model.callers[0].shed, 0) << "it opens again";
  EXPECT_FALSE(model.control.is_wary());
}

TEST(OverloadControl, LeavesItToTheClientsToShed) {
  Model model;
  model.callers = {{3 * Model::kCapacity}};
  model.Run(3 * kSecondUs);
  model.Run(5 * kSecondUs);
  EXPECT_LT(model.callers[0].refused, model.callers[0].served / 12) << "a refusal costs half a payment";
}

TEST(OverloadControl, IsBackAtItsCapacitySoonAfterAStall) {
  Model model;
  model.callers = {{3 * Model::kCapacity}};
  model.Run(4 * kSecondUs);
  model.Stall(400'000);
  model.Run(kSecondUs);
  model.Run(kSecondUs);
  EXPECT_GT(model.callers[0].served, Model::kCapacity * 90 / 100);
}

TEST(OverloadControl, ShedsNothingWhereItIsTurnedOff) {
  Model model;
  model.callers = {{3 * Model::kCapacity}};
  model.Run(3 * kSecondUs);
  model.rules.on = false;
  model.Run(kSecondUs);
  model.Run(kSecondUs);
  EXPECT_EQ(model.callers[0].shed, 0);
  EXPECT_GT(model.p99_us(), 150'000);
}

TEST(OverloadControl, AHiccupIsNoOverload) {
  Model model;
  model.callers = {{Model::kCapacity / 2}};
  for (const int64_t stall_us : {100'000, 400'000, 3'000'000, 400'000}) {
    model.Stall(stall_us);
    model.Run(stall_us + 2 * kSecondUs);
    EXPECT_EQ(model.callers[0].shed, 0) << stall_us;
  }
}

TEST(OverloadControl, AFarDataCentreIsNoOverload) {
  Model model;
  model.callers = {{Model::kCapacity / 2}};
  model.far_us = 300'000;
  model.Run(3 * kSecondUs);
  EXPECT_GT(model.control.reading().crowd, model.rules.requests_min);
  EXPECT_EQ(model.callers[0].shed, 0);
}

TEST(OverloadControl, ClientsThatWaitForTheirAnswersAreNoOverload) {
  Model model;
  model.callers = {{.per_second = 3 * Model::kCapacity, .connections = 200}};
  model.rules.queue_us = 5'000;
  model.Run(5 * kSecondUs);
  EXPECT_GT(model.control.reading().queue_us, model.rules.queue_us);
  EXPECT_EQ(model.callers[0].shed, 0);
}

TEST(OverloadControl, ShedsTheLessImportantFirst) {
  Model model;
  model.callers = {{Model::kCapacity / 2, WorkClass::kPayment}, {2 * Model::kCapacity, WorkClass::kRead}};
  model.Run(4 * kSecondUs);
  model.Run(4 * kSecondUs);
  EXPECT_LT(model.callers[0].shed, model.callers[0].served / 50);
  EXPECT_GT(model.callers[1].shed, 2 * model.callers[1].served);
}

TEST(OverloadControl, OneCallersLoopLeavesTheOthersTheirShares) {
  Model model;
  model.callers.assign(10, {Model::kCapacity / 10});
  model.callers[0].per_second = 2 * Model::kCapacity;
  model.Run(7 * kSecondUs);
  model.Run(2 * kSecondUs);
  for (const Model::Caller& caller : model.callers)
    EXPECT_GT(caller.served, 2 * Model::kCapacity / 10 * 2 / 3);
}

TEST(Quotas, GiveTheRateAfterTheBurstAndForgetWhoIsGone) {
  Quotas quotas;
  const Allowance allowance{{.rate = 300, .burst = 30}, 3};
  int taken = 0;
  for (int64_t now_us = 0; now_us < 10 * kSecondUs; now_us += 1000) {
    for (; quotas.Left("a", allowance, now_us).items > 0; ++taken) quotas.Take("a", allowance, 1, now_us);
  }
  EXPECT_NEAR(taken, 10 + 1000, 1);
  for (int64_t i = 0; i < 10'000; ++i) quotas.Take(absl::StrCat(i), allowance, 1, (20 + i) * kSecondUs);
  EXPECT_LT(quotas.size(), 2000U);
}

TEST(CountItems, IsNotMisledByTextsOrMetadata) {
  EXPECT_EQ(CountItems(R"({"transfers":[{"id":"}\"{","metadata":{"a":[{},{}]}}, {"id":"\\"} ,{}]})"), 3U);
  EXPECT_EQ(CountItems(R"({"transfers":[]})"), 0U);
}

TEST(AdmissionLevel, IsReadAsItIsWritten) {
  EXPECT_EQ(FormatAdmissionLevel({.rank = kLots + 42}), "1.42;ttl=2");
  EXPECT_EQ(ParseAdmissionLevel("4.127;ttl=5;door"), (AdmissionLevel{kLastRank, 5, true}));
  for (const char* wrong : {"", "1.42", "5.0;ttl=2", "1.128;ttl=2", "1;ttl=2.", "1.1;ttl=61", "-1.1;ttl=2"})
    EXPECT_FALSE(ParseAdmissionLevel(wrong).has_value()) << wrong;
}

TEST(LedgerTraffic, ListsTheBusiestLedgersOfTheLastMinute) {
  using enum LedgerTraffic::Result;
  LedgerTraffic traffic;
  traffic.Count("old", kRejected);
  traffic.Count("shop", kServed);
  traffic.Tick(59 * kSecondUs);
  traffic.Count("shop", kRejected);
  EXPECT_THAT(traffic.Busiest(), testing::ElementsAre(LedgerLoad{"shop", 2, 1}, LedgerLoad{"old", 1, 1}));
  traffic.Tick(60 * kSecondUs);
  EXPECT_THAT(traffic.Busiest(), testing::ElementsAre(LedgerLoad{"shop", 1, 1}));
  traffic.Tick(3600 * kSecondUs);
  EXPECT_THAT(traffic.Busiest(), testing::IsEmpty());
}

TEST(LedgerTraffic, ManyNamesNeitherHideABusyLedgerNorFillTheMemory) {
  LedgerTraffic traffic;
  for (int i = 0; i < 100'000; ++i) {
    traffic.Count(absl::StrCat("once-", i), LedgerTraffic::Result::kServed);
    if (i % 100 == 0) traffic.Count("shop", LedgerTraffic::Result::kServed);
  }
  EXPECT_LE(traffic.size(), LedgerTraffic::kLedgersMax);
  const std::vector<LedgerLoad> busiest = traffic.Busiest();
  ASSERT_EQ(busiest.size(), LedgerTraffic::kBusiestMax);
  EXPECT_EQ(busiest.front(), (LedgerLoad{"shop", 1000, 0}));
}

class GateTest : public testing::Test, public Clock {
 protected:
  int64_t WallMicros() override { return now_us_; }
  int64_t MonotonicMicros() override { return now_us_; }

  Call CallOf(std::string method, std::string target, std::string body = "", const char* key = "free") {
    HttpRequest head;
    head.method = std::move(method);
    head.target = std::move(target);
    head.authorization = absl::StrCat("Bearer ", key);
    head.content_type = "application/json";
    Call call = std::get<Call>(Admit(head, Routes(), authenticator_, *this));
    call.body = std::move(body);
    return call;
  }
  /// As it is answered where its handler says 201 at once.
  HttpResponse Ask(const Call& call) {
    GatePass pass;
    if (std::optional<HttpResponse> refused = gate_.Judge(call, call.body.size(), fleet_, &pass))
      return *std::move(refused);
    HttpResponse response;
    response.status = 201;
    gate_.Begin(call, pass, now_us_);
    gate_.End(pass, 0, now_us_, &response);
    return response;
  }
  Call Payment(int64_t number, const char* key = "free") {
    return CallOf("POST", "/v1/ledgers/main/transfers", absl::StrCat("{\"id\":\"", number, "\"}"), key);
  }
  /// Until half of the payments are shed. A probe waits 50 ms for the API thread, which has a core for `percent` of the time.
  void Overload(int64_t percent) {
    const Call stuck = Payment(0);
    for (int i = 0; i < 1000; ++i) {
      GatePass pass;
      ASSERT_FALSE(gate_.Judge(stuck, 0, fleet_, &pass).has_value());
      gate_.Begin(stuck, pass, now_us_);
    }
    for (int window = 0; window < 100 && metrics_.gauge("paxledger_overload_level").value() > kLots * 3 / 2;
         ++window) {
      for (int i = 0; i < 1000; ++i) Ask(Payment(i));
      gate_.NoteServerWait(50'000);
      gate_.NoteServerWork(percent);
      now_us_ += OverloadControl::kWindowUs;
      gate_.Tick(fleet_);
    }
  }

  int64_t now_us_ = 0;
  Metrics metrics_;
  FleetView fleet_;
  OverloadGate gate_{*this, metrics_};
  Authenticator authenticator_ = *Authenticator::Create(
      {{.name = "free", .sha256 = Sha256("free"), .scopes = {"*"}},
       {.name = "bound", .sha256 = Sha256("bound"), .scopes = {"*"}, .quota = {.rate = 1, .burst = 2}}});
};

TEST_F(GateTest, AKeysQuotaCountsItemsAndSaysWhenToComeBack) {
  EXPECT_EQ(Ask(Payment(1)).headers, "");
  EXPECT_EQ(Ask(Payment(1, "bound")).headers,
            "RateLimit-Policy: \"key\";q=1;w=1\r\nRateLimit: \"key\";r=1;t=1\r\n");
  const std::string ten = R"({"transfers":[{},{},{},{},{},{},{},{},{},{}]})";
  EXPECT_EQ(Ask(CallOf("POST", "/v1/ledgers/main/transfers/batch", ten, "bound")).status, 201);
  const HttpResponse refused = Ask(Payment(2, "bound"));
  EXPECT_EQ(refused.status, 429);
  EXPECT_THAT(refused.body, HasSubstr("quota_exceeded"));
  EXPECT_THAT(refused.headers, testing::StartsWith("Retry-After: 10\r\n"));
  EXPECT_EQ(Ask(CallOf("GET", "/v1/doors", "", "bound")).status, 201);
  now_us_ += 10 * kSecondUs;
  EXPECT_EQ(Ask(Payment(2, "bound")).status, 201);
}

TEST_F(GateTest, ShedsByClassAndSaysItsLevel) {
  Overload(30);
  const HttpResponse export_refused = Ask(CallOf("GET", "/v1/ledgers/main/export"));
  EXPECT_EQ(export_refused.status, 429);
  EXPECT_THAT(export_refused.headers, testing::ContainsRegex("Admission-Level: 1.[0-9]+;ttl=2\r"));
  EXPECT_EQ(Ask(CallOf("POST", "/v1/ledgers/main/transfers/batch", "{}")).status, 429);
  EXPECT_EQ(Ask(CallOf("POST", "/v1/ledgers/main/transfers/hold-1/void")).status, 201);
  EXPECT_EQ(Ask(CallOf("GET", "/v1/ledgers/main/transfers/pay-1?recovery=x")).status, 201);
  for (const char* vital : {"/readyz", "/metrics", "/v1/cluster", "/v1/audit/journal/0"})
    EXPECT_EQ(Ask(CallOf("GET", vital)).status, 201) << vital;
}

TEST_F(GateTest, SendsClientsElsewhereOnlyWhereTheServerIsFull) {
  Overload(95);
  const HttpResponse refused = Ask(CallOf("GET", "/v1/ledgers/main/accounts"));
  EXPECT_EQ(refused.status, 503);
  EXPECT_THAT(refused.body, HasSubstr("door_busy"));
  EXPECT_THAT(refused.headers, HasSubstr(";ttl=2;door\r\n"));
}

TEST_F(GateTest, NoClientHoldsBackWhatTheServerRanksBetter) {
  for (const RouteSpec& route : Routes()) {
    std::string target(route.pattern);
    for (const std::string name : {"{ledger}", "{id}"}) {
      if (const size_t at = target.find(name); at != std::string::npos)
        target.replace(at, name.size(), "main");
    }
    if (route.method != "GET" && route.method != "POST") continue;
    const ClientRequest request{route.method == "GET" ? HttpMethod::kGet : HttpMethod::kPost, target, "{}"};
    EXPECT_LE(RankOf(request) / kLots, static_cast<int>(ClassOf(CallOf(std::string(route.method), target))))
        << route.method << " " << target;
  }
}

TEST_F(GateTest, BackgroundWorkRestsOnlyBesidePayments) {
  gate_.Tick(fleet_);
  EXPECT_EQ(gate_.RestAfter(1000), 0);
  Ask(Payment(1));
  const int64_t percent = fleet_.settings.Of(Setting::kBackgroundPercent);
  EXPECT_EQ(gate_.RestAfter(percent * 10), (100 - percent) * 10);
  now_us_ += 2 * kSecondUs;
  EXPECT_EQ(gate_.RestAfter(1000), 0);
}

}  // namespace
}  // namespace paxledger
