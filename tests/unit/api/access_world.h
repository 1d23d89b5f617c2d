#pragma once

#include <gtest/gtest.h>
#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "base/level.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "cluster/settings.h"
#include "services/auth/door_key.h"
#include "services/auth/token_verifier.h"
#include "services/system_tables/system_rows.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"
#include "tests/unit/services/test_tokens.h"

namespace paxledger {

/// `FakeService` with the rows of access, which it keeps as a cluster does, and a hold "abroad" whose credit account is in the ledger "other".
class RowService : public FakeService {
 public:
  /// From now on it is the first of a cluster's three data centres.
  void JoinCluster() {
    auto fleet = std::make_shared<FleetView>();
    fleet->directory.level = LevelOf(Feature::kAccess);
    for (uint16_t n = 1; n <= 3; ++n) {
      const std::string name = absl::StrCat("dc", n);
      fleet->directory.nodes.push_back({ReplicaId{n}, name, name, "", name + ".test:443"});
    }
    fleet->self = fleet->directory.nodes.front();
    fleet_ = std::move(fleet);
  }
  std::shared_ptr<const FleetView> fleet() const override { return fleet_; }

  /// Is asked before each reading and writing of a row of the access list, with "read" or "write"; what it gives, that fails with.
  std::function<absl::Status(std::string_view action, const std::string& row)> before;
  std::vector<NeighbourAnswer> neighbours;
  size_t writes = 0;

  void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                   DoneOr<AccountRead> done) override {
    if (key.ledger != kBookOfAccess)
      return FakeService::ReadAccount(key, mode, after, deadline, std::move(done));
    if (absl::Status failure = Before("read", key.id); !failure.ok()) return done(failure);
    AccountRead read;
    std::lock_guard lock(mutex_);
    if (rows_.contains(key.id)) read.account = rows_[key.id];
    done(std::move(read));
  }
  void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                    Done<std::vector<OpenAccountResult>> done) override {
    if (requests.size() != 1 || requests.front().key.ledger != kBookOfAccess)
      return FakeService::OpenAccounts(std::move(requests), deadline, std::move(done));
    OpenAccountResult result;
    result.failure = Before("write", requests.front().key.id);
    result.account.spec = requests.front().spec;
    std::lock_guard lock(mutex_);
    if (result.failure.ok())
      result.account = rows_.emplace(requests.front().key.id, result.account).first->second;
    done({result});
  }
  void ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                     DoneOr<ChangeAccountResult> done) override {
    if (request.key.ledger != kBookOfAccess)
      return FakeService::ChangeAccount(std::move(request), deadline, std::move(done));
    if (absl::Status failure = Before("write", request.key.id); !failure.ok()) return done(failure);
    std::lock_guard lock(mutex_);
    Account& row = rows_.at(request.key.id);
    const bool is_first = row.version == request.version;
    if (is_first) PutInForce(request.settings, &row);
    done(ChangeAccountResult{is_first ? ChangeStatus::kDone : ChangeStatus::kOtherVersion, {}, row});
  }
  void ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit, ReadMode mode,
                    Deadline deadline, DoneOr<AccountPage> done) override {
    if (ledger != kBookOfAccess)
      return FakeService::ListAccounts(ledger, prefix, after, limit, mode, deadline, std::move(done));
    AccountPage page;
    std::lock_guard lock(mutex_);
    for (const auto& [id, row] : rows_) {
      if (!id.starts_with(prefix) || id <= after) continue;
      page.has_more = page.accounts.size() == std::min<size_t>(limit, 3);
      if (page.has_more) break;
      page.accounts.push_back({{ledger, id}, row});
    }
    done(std::move(page));
  }
  void ReadTransaction(LedgerKey key, std::string token, Deadline deadline,
                       DoneOr<TransferRead> done) override {
    if (key.id != "abroad") return FakeService::ReadTransaction(key, token, deadline, std::move(done));
    TransferRead read;
    read.transaction = {key.ledger, key.id, {TransferOf(key.id, "a")}};
    read.transaction.transfers.front().credit_ledger = "other";
    done(std::move(read));
  }
  void AskNeighbours(std::string, std::optional<ReplicaId>, Deadline,
                     Done<std::vector<NeighbourAnswer>> done) override {
    done(neighbours);
  }

 private:
  absl::Status Before(std::string_view action, const std::string& row) {
    if (row != "head" && !row.starts_with("key:") && !row.starts_with("used:")) return absl::OkStatus();
    if (action == "write") ++writes;
    return before ? before(action, row) : absl::OkStatus();
  }

  std::shared_ptr<const FleetView> fleet_;
  std::mutex mutex_;
  std::map<std::string, Account> rows_;  // guarded by `mutex_`
};

struct Credential {
  std::string bearer;
  std::shared_ptr<const ClientCertificate> certificate{};
};

/// An API server with a signing secret and two issuers, whose time passes when the test says so.
class AccessWorld : public testing::Test {
 protected:
  static constexpr const char* kIssuerOfShops = "https://shops.test";

  struct HandClock : Clock {
    int64_t WallMicros() override { return 1'767'225'600'000'000 + passed_us; }
    int64_t MonotonicMicros() override { return passed_us; }
    std::atomic<int64_t> passed_us = 0;
  };

  AccessWorld() {
    SetLogLevel(LogLevel::kWarn);
    EXPECT_TRUE(verifier_.Start().ok());
    Equip(door_);
    door_.Follow();
  }
  ~AccessWorld() override {
    verifier_.Stop();
    std::remove(key_set_.c_str());
  }

  void Equip(HandlerDoor& door) {
    door.context().authenticator.set_tokens(&verifier_);
    door.context().authenticator.set_door_key(&signing_secret_);
  }
  Authenticator& authenticator() { return door_.context().authenticator; }
  void SetFileKeys(std::vector<ApiKey> keys) {
    keys.push_back({"door", Sha256("door-key"), {"*"}});
    EXPECT_TRUE(authenticator().Replace(keys).ok());
  }
  int64_t now_s() { return clock_.WallMicros() / 1'000'000; }
  void Pass(int64_t seconds) {
    clock_.passed_us += seconds * 1'000'000;
    door_.Follow();
  }
  /// As JSON.
  std::string TimeIn(int64_t seconds) {
    std::string time;
    AppendTime(&time, clock_.WallMicros() + seconds * 1'000'000);
    return TestIssuer::Quoted(time);
  }

  static Credential SecretOf(const std::string& name) { return {"pxl_live_" + name}; }
  static std::string DigestOf(const Credential& proof) {
    return TestIssuer::Quoted(Sha256(proof.bearer).hex());
  }
  static std::string NewKey(const std::string& name, const std::string& role,
                            const TestMembers& changes = {}) {
    return TestIssuer::Object({{"name", TestIssuer::Quoted(name)},
                               {"scopes", "[" + TestIssuer::Quoted(role) + "]"},
                               {"sha256", DigestOf(SecretOf(name))}},
                              changes);
  }
  static HttpRequest With(const Credential& proof, HttpRequest request) {
    request.authorization = proof.bearer.empty() ? "" : "Bearer " + proof.bearer;
    request.certificate = proof.certificate;
    return request;
  }
  HttpResponse Ask(const Credential& proof, std::string method, std::string target, std::string body = "") {
    return door_.Ask(
        With(proof, HandlerDoor::Request(std::move(method), std::move(target), std::move(body))));
  }
  HttpResponse Root(std::string method, std::string target, std::string body = "") {
    return Ask({"door-key"}, std::move(method), std::move(target), std::move(body));
  }
  static int Status(const Credential& proof, HandlerDoor& door) {
    return door.Ask(With(proof, HandlerDoor::Request("GET", "/v1/access/self"))).status;
  }
  int Status(const Credential& proof) { return Status(proof, door_); }
  HttpResponse RefuseTokens(const std::string& claim, const std::string& value,
                            const std::string& until = "") {
    return Root("POST", "/v1/access/refused-tokens",
                TestIssuer::Object({{"issuer", TestIssuer::Quoted(TestIssuer::kIssuer)},
                                    {"claim", TestIssuer::Quoted(claim)},
                                    {"value", TestIssuer::Quoted(value)},
                                    {"until", until}}));
  }
  Credential ShortToken(const Credential& of, std::string requested = "") {
    const HttpResponse answer = Ask(of, "POST", "/v1/access/tokens", std::move(requested));
    EXPECT_EQ(answer.status, 201) << answer.body;
    const size_t begin = std::min(answer.body.find("pxl_short_"), answer.body.size());
    return {answer.body.substr(begin, answer.body.find('"', begin) - begin)};
  }

  HandClock clock_;
  const std::string key_set_ = absl::StrCat(testing::TempDir(), "access-keys-", ::getpid(), ".json");
  const TestIssuer issuer_;
  const DoorKey signing_secret_ = DoorKey::Of("a door key of thirty-two bytes or more");
  TokenVerifier verifier_{Issuers(), "", nullptr, clock_};
  RowService service_;
  HandlerDoor door_{service_, clock_};

 private:
  std::vector<IssuerOptions> Issuers() const {
    IssuerOptions all = issuer_.Options(key_set_);
    all.rights = {"reader", "payer", "opener", "corrector", "auditor", "operator", "admin"};
    IssuerOptions shops = all;
    shops.name = "shops";
    shops.issuer = kIssuerOfShops;
    shops.ledgers = {"shop-*"};
    return {all, shops};
  }
};

}  // namespace paxledger
