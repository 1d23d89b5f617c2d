#pragma once

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/json/json_member.h"
#include "base/level.h"
#include "base/log.h"
#include "tests/unit/api/api_nodes.h"
#include "tests/unit/api/handler_door.h"
#include "txn/ledger_names.h"

namespace paxledger::approval_test {

/// A node's, whose wall clock a test may set forward without living through that time.
class ServerClock : public Clock {
 public:
  explicit ServerClock(Clock& node) : node_(node) {}
  int64_t WallMicros() override { return node_.WallMicros() + ahead_us; }
  int64_t MonotonicMicros() override { return node_.MonotonicMicros(); }
  int64_t ahead_us = 0;

 private:
  Clock& node_;
};

/// A member of the answer, or of an object in it.
inline std::string Member(const HttpResponse& response, std::string_view name, std::string_view inner = "") {
  JsonDocument document;
  if (!document.Parse(response.body).ok()) return "";
  if (inner.empty()) return std::string(JsonMemberText(document.root(), name));
  return std::string(JsonMemberText(JsonMember(document.root(), name).value_or(document.root()), inner));
}

/// Alice has paid 5,000 to the shop as `pay`; from 1,000 on things wait. Each key is its own name.
class World {
  std::map<uint32_t, std::unique_ptr<LedgerNames>>
      names_;  // first, since they must outlive the nodes' callbacks

 public:
  static std::vector<ApiKey> Keys() {
    return {{"ada", Sha256("ada"), {"*"}},
            {"ada-2", Sha256("ada-2"), {"*"}, {}, "ada"},
            {"bob", Sha256("bob"), {"corrector"}},
            {"of-main", Sha256("of-main"), {"corrector"}, {"main"}}};
  }

  explicit World(uint64_t seed = 1, uint32_t level = kLevelMax) : cluster(seed, level) {
    SetLogLevel(LogLevel::kError);
    for (uint32_t id = 1; id <= 3; ++id) {
      clocks[id] = std::make_unique<ServerClock>(cluster.clock(id));
      names_[id] = std::make_unique<LedgerNames>(cluster.node(id), LedgerPlacement::kSpread);
      doors[id] = std::make_unique<HandlerDoor>(*names_[id], *clocks[id], Keys());
      doors[id]->context().ids = IdMaker(id);
    }
    cluster.RunFor(absl::Milliseconds(300));
    cluster.Fund("alice", 9000);
    cluster.Fund("shop", 0);
    EXPECT_EQ(cluster.Pay(1, "pay", "alice", "shop", 5000).state, TransactionState::kCommitted);
    EXPECT_EQ(Ask("ada", "PUT", "/four-eyes", R"({"amounts":{"USD/2":"1000"}})").status, 200);
  }
  ~World() {
    doors.clear();
    background_.Abandon();
  }

  /// A path that does not begin with /v1 is one of the ledger main.
  HandlerDoor::Awaited Send(const std::string& key, std::string method, const std::string& path,
                            std::string body = "", uint32_t via = 1) {
    HttpRequest request = HandlerDoor::Request(
        std::move(method), path.starts_with("/v1") ? path : "/v1/ledgers/main" + path, std::move(body));
    request.authorization = "Bearer " + key;
    request.if_match = if_match;
    return doors[via]->Send(std::move(request));
  }
  HttpResponse Await(const HandlerDoor::Awaited& answer) {
    EXPECT_TRUE(RunUntil([&] { return answer->has_value(); }));
    return answer->value_or(HttpResponse{.status = 0, .headers = "", .body = ""});
  }
  HttpResponse Ask(const std::string& key, std::string method, const std::string& path, std::string body = "",
                   uint32_t via = 1) {
    return Await(Send(key, std::move(method), path, std::move(body), via));
  }
  HandlerDoor::Awaited SendDecision(const std::string& key, const HttpResponse& waits,
                                    const std::string& verb = "approve", uint32_t via = 1) {
    return Send(key, "POST", absl::StrCat(Member(waits, "approval", "url"), "/", verb),
                absl::StrCat(R"({"digest":")", Member(waits, "approval", "digest"), "\"}"), via);
  }
  HttpResponse Approve(const std::string& key, const HttpResponse& waits) {
    return Await(SendDecision(key, waits));
  }
  HttpResponse Refund(std::string body, uint32_t via = 1) {
    return Ask("ada", "POST", "/transfers/pay/reverse", std::move(body), via);
  }

  template <class Condition>
  bool RunUntil(Condition condition, absl::Duration time = absl::Seconds(30)) {
    const auto serve = [&] {
      for (auto& [id, door] : doors) door->context().queue->Run();
      return condition();
    };
    return cluster.RunUntil(serve, time);
  }
  /// One round at each of these API servers, at once.
  template <class Pick>
  void Do(Pick worker, const std::vector<uint32_t>& via) {
    for (const uint32_t id : via) background_.Spawn(Round(worker(doors[id]->workers())));
    EXPECT_TRUE(RunUntil([&] { return background_.running() == 0; }));
  }
  template <class T>
  absl::StatusOr<T> Run(Task<absl::StatusOr<T>> task) {
    absl::StatusOr<T> result;
    background_.Spawn(Store(std::move(task), &result));
    EXPECT_TRUE(RunUntil([&] { return background_.running() == 0; }));
    return result;
  }
  void Kill(uint32_t id) {
    doors.erase(id);
    cluster.Kill(id);
  }

  NodesBehindServers cluster;
  std::map<uint32_t, std::unique_ptr<ServerClock>> clocks;
  std::map<uint32_t, std::unique_ptr<HandlerDoor>> doors;
  std::string if_match;

 private:
  template <class T>
  static Task<void> Store(Task<T> task, T* result) {
    *result = co_await std::move(task);
  }
  static Task<void> Round(Worker& worker) {
    const int64_t next_us = co_await worker.RunOnce();
    EXPECT_GT(next_us, 0);
  }
  TaskGroup background_;
};

inline Worker& FinishApprovals(ApiWorkers& workers) { return workers.approvals; }

}  // namespace paxledger::approval_test
