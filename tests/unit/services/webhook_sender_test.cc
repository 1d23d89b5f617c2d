// The senders of three API servers over simulated nodes. The receiver is a function: nothing here opens a socket.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/log.h"
#include "base/random.h"
#include "base/text/fields.h"
#include "services/auth/door_key.h"
#include "services/http_client/outbound.h"
#include "services/webhooks/options.h"
#include "tests/unit/api/api_nodes.h"
#include "tests/unit/api/handler_door.h"
#include "tests/unit/txn/test_level.h"
#include "txn/ledger_names.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr uint64_t kAccounts = 8;

/// The text of the first member with that name, at whatever depth.
std::string Text(const std::string& json, const std::string& name, size_t from = 0) {
  const size_t found = json.find("\"" + name + "\":\"", from);
  if (found == std::string::npos) return "";
  const size_t begin = found + name.size() + 4;
  return json.substr(begin, json.find('"', begin) - begin);
}

/// Requests take up to 30 ms, so they overtake each other.
class Receiver : public Outbound {
 public:
  static constexpr int kLost = 0;  // as a status: the request stays under way

  explicit Receiver(NodesBehindServers& cluster) : cluster_(cluster) {}

  void Send(OutboundRequest request, absl::AnyInvocable<void(OutboundAnswer)> done) override {
    coming_.emplace(cluster_.now_us() + random_.Between(0, 30'000),
                    Request{std::move(request.body), std::move(done)});
  }
  absl::Status CheckUrl(std::string_view) const override { return absl::OkStatus(); }

  void Serve() {
    while (!coming_.empty() && coming_.begin()->first <= cluster_.now_us()) {
      Request request = std::move(coming_.extract(coming_.begin()).mapped());
      const int said = status(++heard);
      const std::string id = Text(request.body, "id", request.body.find("\"transaction\""));
      if (said == 200 && std::ranges::count(first, id) == 0) first.push_back(id);
      if (said != kLost) request.done({.status = said});
    }
  }

  std::function<int(size_t)> status = [](size_t) { return 200; };
  size_t heard = 0;
  std::vector<std::string> first;  // transactions, by their first arrival

 private:
  struct Request {
    std::string body;
    absl::AnyInvocable<void(OutboundAnswer)> done;
  };
  NodesBehindServers& cluster_;
  Random random_{1};
  std::multimap<int64_t, Request> coming_;
};

/// Hears what the API server says is owed, and says of events up to `gone_until` that they were trimmed.
class Outboxes : public LedgerNames {
 public:
  using LedgerNames::LedgerNames;
  void ReadEvents(EventsRequest request, DoneOr<EventsPage> done) override {
    owed_after = request.owed_after.value_or(owed_after);
    if (!request.span.has_value() || request.span->after >= gone_until)
      return LedgerNames::ReadEvents(std::move(request), std::move(done));
    EventsPage page;
    page.gone_until = gone_until;
    done(std::move(page));
  }

  LogTime owed_after;
  LogTime gone_until;
};

class World {
 public:
  World(uint64_t seed, LedgerPlacement main, uint32_t faster) : cluster(seed, TestLevel()), random_(seed) {
    SetLogLevel(LogLevel::kError);
    options_.faster_for_tests = faster;
    for (uint32_t id = 1; id <= 3; ++id) {
      outboxes[id] = std::make_unique<Outboxes>(cluster.node(id), main);
      doors_[id] = std::make_unique<HandlerDoor>(*outboxes[id], cluster.clock(id));
      ApiContext& context = doors_[id]->context();
      context.ids = IdMaker(id);
      context.door_key = &signing_secret_;
      context.outbound = &receiver;
      context.webhook_options = options_;
    }
    cluster.RunFor(absl::Milliseconds(300));
    for (uint64_t n = 0; n < kAccounts; ++n)
      Ask("POST", "/accounts", absl::StrCat(R"({"id":"a)", n, R"(","asset":"USD/2"})"));
  }
  ~World() {
    while (!doors_.empty()) Kill(doors_.begin()->first);
  }

  /// A path that does not begin with /v1 is one of the ledger main. Gives the body.
  std::string Ask(std::string method, const std::string& path, std::string body = "") {
    const HandlerDoor::Awaited answer = doors_.begin()->second->Send(HandlerDoor::Request(
        std::move(method), path.starts_with("/v1") ? path : "/v1/ledgers/main" + path, std::move(body)));
    EXPECT_TRUE(RunUntil([&] { return answer->has_value(); }));
    const HttpResponse response = answer->value_or(HttpResponse{.status = 0, .headers = "", .body = ""});
    EXPECT_EQ(response.status / 100, 2) << response.body;
    return response.body;
  }
  void Create(const std::string& more = "") {
    Ask("POST", "/webhooks", R"({"id":"shop","url":"https://shop.test/")" + more + "}");
  }
  std::string Shown(const std::string& name) { return Text(Ask("GET", "/webhooks/shop"), name); }

  /// At once, between the first `accounts`.
  void Pay(size_t count, uint64_t accounts = kAccounts) {
    std::vector<Transaction> payments;
    for (size_t n = 0; n < count; ++n) {
      const uint64_t from = random_.Below(accounts);
      Transfer transfer;
      transfer.id = absl::StrCat("p", paid_.size() + n);
      transfer.debit_account = absl::StrCat("a", from);
      transfer.credit_account = absl::StrCat("a", (from + 1 + random_.Below(accounts - 1)) % accounts);
      transfer.amount = 1;
      payments.push_back({"main", transfer.id, {transfer}});
    }
    const uint32_t via = doors_.begin()->first;
    std::vector<TransactionResult> results;
    outboxes[via]->Execute(payments, LogTime{}, DeadlineAfter(cluster.clock(via), absl::Seconds(20)),
                           [&](std::vector<TransactionResult> said) { results = std::move(said); });
    ASSERT_TRUE(RunUntil([&] { return !results.empty(); }));
    for (size_t n = 0; n < count; ++n) {
      ASSERT_EQ(results[n].state, TransactionState::kCommitted);
      paid_[payments[n].id] = {payments[n].transfers.front(), results[n].committed_at};
    }
  }

  void ExpectAllInOrder() {
    EXPECT_TRUE(RunUntil([&] { return receiver.first.size() == paid_.size(); }, absl::Seconds(120)))
        << receiver.first.size() << " of " << paid_.size();
    std::map<std::string, LogTime> last;
    for (const std::string& id : receiver.first) {
      const auto& [transfer, at] = paid_.at(id);
      for (const std::string& account : {transfer.debit_account, transfer.credit_account})
        EXPECT_LE(std::exchange(last[account], at), at) << id << " on " << account;
    }
  }

  bool RunUntil(const std::function<bool()>& condition, absl::Duration time = absl::Seconds(30)) {
    return cluster.RunUntil([&] { return Serve(), condition(); }, time);
  }
  void RunFor(absl::Duration time) {
    RunUntil([] { return false; }, time);
  }
  /// 0: none.
  uint32_t sender() {
    for (auto& [id, door] : doors_) {
      if (door->context().metrics.gauge("paxledger_webhooks_sent_here").value() > 0) return id;
    }
    return 0;
  }
  void Kill(uint32_t id) {
    doors_.erase(id);
    cluster.Kill(id);
    outboxes.erase(id);
  }

  NodesBehindServers cluster;
  Receiver receiver{cluster};
  std::map<uint32_t, std::unique_ptr<Outboxes>> outboxes;
  int64_t tick_us = 50'000;

 private:
  static Task<void> Round(Worker& worker) {
    const int64_t next_us = co_await worker.RunOnce();
    EXPECT_GT(next_us, 0);
  }
  void Serve() {
    receiver.Serve();
    const bool ticks = cluster.now_us() >= tick_at_us_;
    if (ticks) tick_at_us_ = cluster.now_us() + tick_us;
    for (auto& [id, door] : doors_) {
      door->context().queue->Run();
      if (ticks) rounds_.Spawn(Round(door->workers().webhooks));
    }
  }

  Random random_;
  WebhookOptions options_;
  const DoorKey signing_secret_ = DoorKey::Of("a door key of thirty-two bytes or more");
  std::map<uint32_t, std::unique_ptr<HandlerDoor>> doors_;
  std::map<std::string, std::pair<Transfer, LogTime>> paid_;
  int64_t tick_at_us_ = 0;
  TaskGroup rounds_;
};

TEST(WebhookSenders, LoseNothingAndKeepTheOrderWhenTheirNodeDiesAndEachThirdRequestFails) {
  for (uint64_t seed = 1; seed <= 4; ++seed) {
    SCOPED_TRACE(seed);
    World world(seed, seed == 4 ? LedgerPlacement::kTogether : LedgerPlacement::kSpread, 1);
    world.receiver.status = [seed](size_t heard) {
      if (heard == 20 * seed) return Receiver::kLost;
      return heard % 3 == 0 ? 500 : 200;
    };
    world.Create();
    for (int round = 0; round < 15; ++round) world.Pay(10);
    ASSERT_TRUE(world.RunUntil([&] { return world.receiver.heard >= 20 * seed; }));
    world.RunFor(absl::Seconds(6));  // a position is stored, while that request is under way
    ASSERT_NE(world.sender(), 0u);
    ASSERT_LT(world.receiver.first.size(), 150u);
    world.Kill(world.sender());
    for (int round = 0; round < 5; ++round) world.Pay(10);
    world.ExpectAllInOrder();
  }
}

TEST(WebhookSenders, TakeTurnsWhileTheReceiverIsAwayAndAllThatIsOwedIsKept) {
  World world(1, LedgerPlacement::kSpread, 100);
  world.receiver.status = [](size_t) { return 503; };
  world.Create();
  const LogTime before{ParseTime(world.Shown("delivered_until")).value_or(0)};
  world.Pay(150);
  std::set<uint32_t> senders;
  for (int second = 0; second < 70; ++second) {
    world.RunFor(absl::Seconds(1));
    senders.insert(world.sender());
  }
  senders.erase(0);
  EXPECT_GT(senders.size(), 1u);
  for (const auto& [id, outboxes] : world.outboxes) {
    EXPECT_GE(outboxes->owed_after, before);
    EXPECT_LT(outboxes->owed_after.value, before.value + 5 * kSecondUs);
  }
  world.receiver.status = [](size_t) { return 200; };
  world.ExpectAllInOrder();
}

TEST(WebhookSenders, SayUntilWhenEventsAreGone) {
  World world(1, LedgerPlacement::kSpread, 1);
  world.Create();
  world.Ask("PATCH", "/webhooks/shop", R"({"status":"paused"})");
  world.RunFor(absl::Seconds(2));
  world.Pay(5);
  const int64_t now_us = world.cluster.clock(1).WallMicros();
  for (const auto& [id, outboxes] : world.outboxes) outboxes->gone_until = LogTime{now_us};
  world.Ask("PATCH", "/webhooks/shop", R"({"status":"active"})");
  world.RunFor(absl::Seconds(5));
  EXPECT_EQ(world.Shown("status"), "expired");
  EXPECT_EQ(ParseTime(world.Shown("events_gone_until")), now_us);
  EXPECT_EQ(world.receiver.heard, 0u);
}

// Its position holds back the trimming of all outboxes, but it sees the events of others only on its ledger's shards.
// From level 13 nothing is trimmed and reads skip other ledgers, so an idle webhook writes nothing.
TEST(WebhookSenders, WithNothingToSendMoveOnEachHourIfTheirLedgerIsNotOnAllShards) {
  for (const LedgerPlacement main : {LedgerPlacement::kTogether, LedgerPlacement::kSpread}) {
    World world(1, main, 360);
    world.Create();
    const std::string begun = world.Shown("delivered_until");
    world.RunFor(absl::Seconds(8));
    EXPECT_EQ(world.Shown("delivered_until"), begun);
    world.RunFor(absl::Seconds(8));
    EXPECT_EQ(world.Shown("delivered_until") > begun,
              main == LedgerPlacement::kTogether && !IsActive(Feature::kTenants, TestLevel()));
  }
}

TEST(WebhookSenders, ThatAreBehindReadOnWithoutWaitingForTheNextTick) {
  World world(1, LedgerPlacement::kTogether, 1);
  world.Create(R"(,"account":"a7")");
  world.Ask("PATCH", "/webhooks/shop", R"({"status":"paused"})");
  world.RunFor(absl::Seconds(2));
  for (int round = 0; round < 30; ++round) world.Pay(100, 7);
  world.Ask("POST", "/transfers", R"({"id":"rare","debit_account":"a0","credit_account":"a7","amount":"1"})");
  world.tick_us = kSecondUs;
  world.Ask("PATCH", "/webhooks/shop", R"({"status":"active"})");
  world.RunFor(absl::Seconds(8));
  EXPECT_EQ(world.receiver.first, std::vector<std::string>{"rare"});
}

}  // namespace
}  // namespace paxledger
