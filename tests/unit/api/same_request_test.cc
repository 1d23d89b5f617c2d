// A request that comes again in another spelling is the same request; one with another meaning is not, whatever the spelling.
#include "api/v1/requests/same_request.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/bodies.gen.h"
#include "api/v1/requests/merge_patch.h"
#include "base/json/canonical_json.h"
#include "base/json/json_document.h"
#include "base/random.h"
#include "base/system_clock.h"
#include "ledger/encoding.h"
#include "ledger/settings.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"
#include "txn/shard/command.h"

namespace paxledger {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr char kTransfers[] = "/v1/ledgers/main/transfers";

std::string Canonical(std::string_view text) {
  JsonDocument document;
  EXPECT_TRUE(document.Parse(text).ok()) << text;
  std::string out;
  AppendCanonicalJson(&out, document.root());
  return out;
}

TEST(CanonicalJson, HasOneSpellingForEachMeaning) {
  EXPECT_EQ(Canonical(R"( { "b" : 1.0 , "\u0061" : [ "\u0065\/" , null ] } )"), R"({"a":["e/",null],"b":1})");
  for (const char* one : {"1", "1.0", "1e0", "10E-1", "0.1e+1", "1.000", "100e-0002"})
    EXPECT_EQ(Canonical(one), "1") << one;
  for (const char* zero : {"0", "-0", "0.00", "0e9"}) EXPECT_EQ(Canonical(zero), "0") << zero;
  EXPECT_EQ(Canonical("-12.50"), "-125e-1");
  EXPECT_EQ(Canonical("1200"), "12e2");
  // Neither is a double.
  EXPECT_NE(Canonical("9007199254740993"), Canonical("9007199254740992"));
  EXPECT_NE(Canonical("1e99999999999999999999"), Canonical("1e99999999999999999998"));
  EXPECT_NE(Canonical(R"({"a":null})"), Canonical("{}"));
  EXPECT_NE(Canonical("[1,2]"), Canonical("[2,1]"));
  EXPECT_NE(Canonical("\"1\""), Canonical("1"));
}

TEST(MergePatch, ChangesNothingWhereOnlyTheSpellingDiffers) {
  const std::string kept = R"({"a":[{"x":1,"y":2}],"b":1.0})";
  EXPECT_EQ(MergePatch(kept, R"({"b":1,"a":[{"y":2,"x":1}]})"), kept);
  EXPECT_EQ(MergePatch(kept, R"({"b":2})"), R"({"a":[{"x":1,"y":2}],"b":2})");
}

TEST(IsOpenedAsMeant, KnowsAnAccountWhateverWasChangedSince) {
  Account account;
  account.spec = {"USD/2", Side::kCredit, LimitRule::kNone, 0, R"({"tier":"gold","region":"eu"})"};
  AccountSpec again = account.spec;
  again.metadata = R"({ "region": "eu", "tier": "gold" })";
  EXPECT_TRUE(IsOpenedAsMeant(account, again));
  AccountSettings settings = SettingsOf(account);
  settings.frozen = Frozen::kDebits;
  PutInForce(settings, &account);
  EXPECT_TRUE(IsOpenedAsMeant(account, again));
  settings.metadata = R"({"tier":"silver","region":"eu"})";
  PutInForce(settings, &account);
  again.metadata = R"({"region":"eu","tier":"gold"})";
  EXPECT_TRUE(IsOpenedAsMeant(account, again)) << "only a checksum of the first metadata is left";
  again.metadata = R"({"region":"eu","tier":"silver"})";
  EXPECT_FALSE(IsOpenedAsMeant(account, again));
  EXPECT_THAT(DifferencesOf(account, again), IsEmpty());
}

// --- through the API server -----------------------------------------------------------------------------------------------

/// Binds ids to bytes, as the shards do.
class ByteBooks : public FakeService {
 public:
  void Execute(TransactionBatch transactions, LogTime, Deadline,
               absl::AnyInvocable<void(std::vector<TransactionResult>)> done) override {
    std::vector<TransactionResult> results;
    for (Transaction& transaction : transactions.Own()) {
      const auto [at, is_new] = recorded_.try_emplace(transaction.id, transaction);
      TransactionResult& result = results.emplace_back();
      const bool is_same = TransactionDigest(at->second) == TransactionDigest(transaction);
      result.state = is_same ? TransactionState::kCommitted : TransactionState::kConflict;
      result.replayed = is_same && !is_new;
      result.committed_at = LogTime{5};
      result.assets = AssetsOf(transaction);
    }
    done(std::move(results));
  }
  void TryOut(Transaction transaction, Deadline deadline,
              absl::AnyInvocable<void(absl::StatusOr<TransactionResult>)> done) override {
    Execute({std::move(transaction)}, {}, deadline,
            [&done](std::vector<TransactionResult> results) { done(std::move(results.front())); });
  }
  void ReadTransaction(LedgerKey key, std::string, Deadline,
                       absl::AnyInvocable<void(absl::StatusOr<TransferRead>)> done) override {
    if (!readable) return done(absl::UnavailableError("no majority answers"));
    TransferRead read{recorded_.at(key.id), {}, {}};
    read.result.state = TransactionState::kCommitted;
    read.result.assets = AssetsOf(read.transaction);
    done(std::move(read));
  }
  bool readable = true;

 private:
  static std::vector<std::string> AssetsOf(const Transaction& transaction) {
    return std::vector<std::string>(transaction.transfers.size(), "USD/2");
  }
  std::map<std::string, Transaction> recorded_;
};

/// Writes JSON as no two libraries do.
class Speller {
 public:
  explicit Speller(uint64_t seed) : random_(seed) {}

  bool Flip() { return random_.Below(2) == 0; }
  std::string Space() { return std::string(random_.Below(3) == 0 ? 1 : 0, Flip() ? ' ' : '\n'); }
  std::string Text(std::string_view text) {
    std::string out = "\"";
    for (char c : text) {
      if (c == '"' || random_.Below(4) == 0) {
        absl::StrAppend(&out, "\\u00", absl::Hex(static_cast<uint8_t>(c), absl::kZeroPad2));
      } else {
        out.push_back(c);
      }
    }
    return out + "\"";
  }
  std::string Number(uint64_t number) {
    switch (random_.Below(4)) {
      case 0:
        return absl::StrCat(number, ".0");
      case 1:
        return number == 0 ? "0.00" : absl::StrCat(number, "0e-1");
      case 2:
        return absl::StrCat(number, "E0");
      default:
        return absl::StrCat(number);
    }
  }
  std::string Object(std::vector<std::pair<std::string, std::string>> members) {
    for (size_t i = members.size(); i > 1; --i) std::swap(members[i - 1], members[random_.Below(i)]);
    std::string out = "{" + Space();
    for (const auto& [name, value] : members) {
      if (&name != &members.front().first) out += ",";
      absl::StrAppend(&out, Space(), Text(name), Space(), ":", Space(), value, Space());
    }
    return out + "}";
  }
  std::string Time() {
    const char* kSpellings[] = {"2026-01-31T12:00:00Z", "2026-01-31t12:00:00.000000z",
                                "2026-01-31T12:00:00.0+00:00"};
    return absl::StrCat("\"", kSpellings[random_.Below(3)], "\"");
  }

 private:
  Random random_;
};

/// What a payment says, apart from how.
struct Payment {
  std::string id;
  uint64_t amount = 1;
  std::string reference;
  uint64_t order = 0;
  std::string shop;
  std::vector<uint64_t> items;
  bool is_held = false;
};

Payment RandomPayment(std::string id, Random& random) {
  Payment payment;
  payment.id = std::move(id);
  payment.amount = 1 + random.Below(1'000'000);
  payment.reference = absl::StrCat("inv-", random.Below(1000));
  payment.order = (uint64_t{1} << 53) + random.Below(1000);
  payment.shop = absl::StrCat("shop \"", random.Below(10), "\"");
  for (uint64_t i = 0; i < random.Below(4); ++i) payment.items.push_back(random.Below(100));
  payment.is_held = random.Below(2) == 0;
  return payment;
}

/// Fields that say nothing are written or left out.
std::string Spell(const Payment& payment, Speller& speller) {
  std::string items = "[";
  for (uint64_t item : payment.items)
    absl::StrAppend(&items, items.size() > 1 ? "," : "",
                    speller.Object({{"n", speller.Number(item)}, {"v", "1"}}));
  items += "]";
  const std::string metadata = speller.Object(
      {{"order", speller.Number(payment.order)}, {"shop", speller.Text(payment.shop)}, {"items", items}});
  std::vector<std::pair<std::string, std::string>> members = {
      {"id", speller.Text(payment.id)},
      {"debit_account", speller.Text("alice")},
      {"credit_account", speller.Text("bob")},
      {"amount", speller.Flip() ? absl::StrCat(payment.amount) : speller.Text(absl::StrCat(payment.amount))},
      {"reference", speller.Text(payment.reference)},
      {"effective_at", speller.Time()},
      {"metadata", metadata}};
  if (payment.is_held || speller.Flip()) members.emplace_back("pending", payment.is_held ? "true" : "false");
  if (speller.Flip()) members.emplace_back("asset", speller.Flip() ? "null" : "\"USD/2\"");
  if (speller.Flip()) members.emplace_back("timeout_seconds", "0");
  if (speller.Flip()) members.emplace_back("amount_mode", "\"exact\"");
  if (speller.Flip()) members.emplace_back("code", speller.Flip() ? "null" : "\"\"");
  if (speller.Flip()) members.emplace_back("conditions", "[]");
  if (speller.Flip()) members.emplace_back("debit_ledger", speller.Flip() ? "null" : "\"main\"");
  return speller.Object(std::move(members));
}

/// The field that it changes.
std::string ChangeOne(Payment* payment, Random& random) {
  switch (random.Below(6)) {
    case 0:
      ++payment->amount;
      return "/amount";
    case 1:
      payment->reference += "x";
      return "/reference";
    case 2:
      ++payment->order;
      return "/metadata";
    case 3:
      payment->shop += " ";
      return "/metadata";
    case 4:
      payment->items.push_back(1);
      return "/metadata";
    default:
      payment->is_held = !payment->is_held;
      return "/pending";
  }
}

class SameRequestTest : public testing::Test {
 protected:
  HttpResponse Post(const std::string& target, std::string body, const std::string& key = "") {
    HttpRequest request = HandlerDoor::Request("POST", target, std::move(body));
    if (!key.empty()) request.authorization = "Bearer " + key;
    return door_.Ask(std::move(request));
  }
  SystemClock clock_;
  ByteBooks books_;
  HandlerDoor door_{books_, clock_, {{"writer", Sha256("writer"), {"transfers:write"}}}};
};

TEST_F(SameRequestTest, IsAReplayInAnySpellingAndAConflictWithAnyOtherValue) {
  for (uint64_t seed = 1; seed <= 400; ++seed) {
    Random random(seed);
    Speller speller(seed);
    Payment payment = RandomPayment(absl::StrCat("pay-", seed), random);
    const std::string first = Spell(payment, speller);
    HttpResponse answer = Post(kTransfers, first);
    ASSERT_EQ(answer.status, 201) << answer.body << "\n" << first;
    const std::string again = Spell(payment, speller);
    answer = Post(kTransfers, again);
    ASSERT_EQ(answer.status, 200) << answer.body << "\n" << first << "\n" << again;
    ASSERT_THAT(answer.headers, HasSubstr("Idempotent-Replayed: true"));
    const std::string field = ChangeOne(&payment, random);
    answer = Post(kTransfers, Spell(payment, speller));
    ASSERT_EQ(answer.status, 409) << "seed " << seed << ": " << field;
    ASSERT_THAT(answer.body, HasSubstr(absl::StrCat(R"("errors":[{"pointer":")", field, R"(","code":)")));
  }
}

TEST_F(SameRequestTest, HoldsOfEachItemOfABatchAndOfATransaction) {
  Random random(7);
  Speller speller(7);
  std::vector<Payment> payments;
  for (int i = 0; i < 50; ++i) payments.push_back(RandomPayment(absl::StrCat("item-", i), random));
  const auto spell = [&] {
    std::string items;
    for (const Payment& payment : payments)
      absl::StrAppend(&items, items.empty() ? "" : ",", Spell(payment, speller));
    return absl::StrCat(R"({"transfers":[{"id":"bad"},)", items, "]}");
  };
  const std::string batch = absl::StrCat(kTransfers, "/batch");
  EXPECT_THAT(Post(batch, spell()).body, Not(HasSubstr("replayed")));
  ++payments[3].amount;
  const std::string body = Post(batch, spell()).body;
  size_t replayed = 0;
  for (size_t at = 0; (at = body.find(R"("replayed":true)", at)) != std::string::npos; ++at) ++replayed;
  EXPECT_EQ(replayed, 49u);
  EXPECT_THAT(body, HasSubstr(R"({"id":"item-3","status":"refused","code":"idempotency_conflict","errors":[)"
                              R"({"pointer":"/transfers/4/amount")"));

  const auto whole = [](const char* metadata) {
    return absl::StrCat(
        R"({"id":"both","transfers":[{"debit_account":"a","credit_account":"b","amount":"1"},)",
        R"({"debit_account":"a","credit_account":"c","amount":"2","metadata":)", metadata, "}]}");
  };
  const std::string transactions = "/v1/ledgers/main/transactions";
  EXPECT_EQ(Post(transactions, whole(R"({"x":1,"y":2})")).status, 201);
  EXPECT_EQ(Post(transactions, whole(R"({"y":2,"x":1})")).status, 200);
  EXPECT_EQ(Post(transactions + "?dry_run=true", whole(R"({"y":2,"x":1})")).status, 200);
  EXPECT_THAT(Post(transactions, whole("{}")).body, HasSubstr("/transfers/1/metadata"));
}

TEST_F(SameRequestTest, IsNotGuessedWhereWhatWasRecordedCannotBeRead) {
  const auto body = [](const char* metadata) {
    return absl::StrCat(R"({"id":"p","debit_account":"a","credit_account":"b","amount":"1","metadata":)",
                        metadata, "}");
  };
  EXPECT_EQ(Post(kTransfers, body(R"({"x":1,"y":2})")).status, 201);
  books_.readable = false;
  const HttpResponse answer = Post(kTransfers, body(R"({"y":2,"x":1})"));
  EXPECT_EQ(answer.status, 503);
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("retryable":true)"), HasSubstr("this attempt had no effect")));
}

TEST_F(SameRequestTest, TellsAWriterWhoMayNotReadOnlyThatItDiffers) {
  const std::string body = R"({"id":"p","debit_account":"a","credit_account":"b","amount":"1"})";
  const std::string other = R"({"id":"p","debit_account":"a","credit_account":"b","amount":"2"})";
  EXPECT_EQ(Post(kTransfers, body, "writer").status, 201);
  EXPECT_THAT(Post(kTransfers, other).body, HasSubstr("/amount"));
  const HttpResponse answer = Post(kTransfers, other, "writer");
  EXPECT_EQ(answer.status, 409);
  EXPECT_THAT(answer.body, Not(HasSubstr("amount")));
}

TEST(DifferencesOf, TakesWhatWasLeftOutForWhatItStoodFor) {
  TransferRead recorded;
  Transfer& post = recorded.transaction.transfers.emplace_back(TransferOf("post-1", "a"));
  post.kind = TransferKind::kPost;
  post.of = "hold-1";
  post.amount = 0;
  recorded.result.state = TransactionState::kCommitted;
  recorded.result.moved = 1000;
  Transaction asked = recorded.transaction;
  asked.transfers[0].amount = 1000;
  EXPECT_THAT(DifferencesOf(recorded, asked), IsEmpty());
  asked.transfers[0].amount = 999;
  EXPECT_THAT(DifferencesOf(recorded, asked), ElementsAre("/amount"));
  asked.transfers[0].kind = TransferKind::kVoid;
  EXPECT_THAT(DifferencesOf(recorded, asked), ElementsAre(""));

  Transfer& transfer = recorded.transaction.transfers[0] = TransferOf("t", "a");
  transfer.conditions = {{"a", BalanceKind::kAvailable, Comparison::kAtLeast, 5},
                         {"a", BalanceKind::kBalance, Comparison::kAtMost, 9}};
  recorded.result.assets = {"USD/2"};
  asked = recorded.transaction;
  std::swap(asked.transfers[0].conditions[0], asked.transfers[0].conditions[1]);
  asked.transfers[0].conditions.push_back(asked.transfers[0].conditions[0]);
  asked.transfers[0].asset = "USD/2";
  EXPECT_THAT(DifferencesOf(recorded, asked), IsEmpty());
  asked.transfers[0].asset = "EUR/2";
  EXPECT_THAT(DifferencesOf(recorded, asked), ElementsAre("/asset"));
}

}  // namespace
}  // namespace paxledger
