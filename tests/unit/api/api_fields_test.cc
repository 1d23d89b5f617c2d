// Every field of a write, what is wrong with it, and what goes together: one line each.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/account_change.h"
#include "api/v1/requests/merge_patch.h"
#include "api/v1/requests/parse.h"
#include "api/v1/responses/render.h"
#include "base/check.h"
#include "base/json/json_document.h"
#include "base/limits.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// A parsed text that stays as long as the test.
class Json {
 public:
  explicit Json(std::string text) : text_(std::move(text)) {
    Check(document_.Parse(text_).ok(), "a test body is JSON");
  }
  JsonValue root() const { return document_.root(); }

 private:
  std::string text_;
  JsonDocument document_;
};

/// "pointer reason" of each error.
std::vector<std::string> Said(const std::vector<FieldError>& errors) {
  std::vector<std::string> said;
  for (const FieldError& error : errors) said.push_back(absl::StrCat(error.name, " ", error.reason));
  return said;
}

std::string Pay(const std::string& fields) {
  return absl::StrCat(R"({"debit_account":"a","credit_account":"b","amount":"5",)", fields, "}");
}

// --- transfers ------------------------------------------------------------------------------------------------------

TEST(TransferFields, SayWhatATransferIs) {
  const Json body(Pay(R"("pending":true,"timeout_seconds":60,"debit_ledger":"main","credit_ledger":"other",
      "conditions":[{"available":{"lte":"500","gte":100},"account":"a"},{"account":"c","balance":{"gte":"0"}}])"));
  const ParsedTransaction parsed = ParseTransfer(body.root(), "main");
  EXPECT_THAT(Said(parsed.errors), IsEmpty());
  const Transfer& transfer = parsed.transaction.transfers.at(0);
  EXPECT_EQ(transfer.kind, TransferKind::kHold);
  EXPECT_EQ(transfer.timeout_us, 60'000'000);
  EXPECT_EQ(transfer.debit_ledger, "") << "the path's own ledger need not be named";
  EXPECT_EQ(transfer.credit_ledger, "other");
  EXPECT_THAT(transfer.conditions,
              ElementsAre(Condition{"a", BalanceKind::kAvailable, Comparison::kAtLeast, 100},
                          Condition{"a", BalanceKind::kAvailable, Comparison::kAtMost, 500},
                          Condition{"c", BalanceKind::kBalance, Comparison::kAtLeast, 0}));
  const Json up_to(Pay(R"("amount_mode":"up_to","pending":false)"));
  const ParsedTransaction second = ParseTransfer(up_to.root(), "main");
  EXPECT_THAT(Said(second.errors), IsEmpty());
  EXPECT_EQ(second.transaction.transfers.at(0).amount_mode, AmountMode::kUpTo);
}

TEST(TransferFields, ComeBackAsTheyWereSent) {
  const Json body(Pay(R"("id":"h","pending":true,"conditions":[{"account":"a","available":{"gte":"100"}}])"));
  TransferRead record{ParseTransfer(body.root(), "main").transaction, {}, {}};
  record.result.state = TransactionState::kCommitted;
  std::string shown;
  AppendTransfer(&shown, record, 0);
  EXPECT_THAT(shown,
              HasSubstr(R"("conditions":[{"account":"a","available":{"gte":"100"}}],"debit_ledger":null)"));
  EXPECT_THAT(shown, HasSubstr(R"("status":"pending")"));
}

struct WrongField {
  const char* name;
  std::string fields;
  std::string said;  // "pointer reason"
};
void PrintTo(const WrongField& wrong, std::ostream* out) { *out << wrong.name; }
std::string NameOf(const testing::TestParamInfo<WrongField>& info) { return info.param.name; }

class WrongTransfer : public testing::TestWithParam<WrongField> {};
TEST_P(WrongTransfer, SaysWhatToDo) {
  const Json body(Pay(GetParam().fields));
  EXPECT_THAT(Said(ParseTransfer(body.root(), "main").errors), ElementsAre(HasSubstr(GetParam().said)));
}

std::string Bounds(size_t n) {
  std::string out = R"("conditions":[{"account":"a","balance":{"gte":"1"}})";
  for (size_t i = 1; i < n; ++i) out += R"(,{"account":"a","balance":{"gte":"1"}})";
  return out + "]";
}

INSTANTIATE_TEST_SUITE_P(
    Fields, WrongTransfer,
    testing::Values(
        WrongField{"PendingIsNoText", R"("pending":"true")", "/pending must be true or false"},
        WrongField{"TimeoutWithoutHold", R"("timeout_seconds":60)",
                   "/timeout_seconds is for holds: set pending"},
        WrongField{"TimeoutOfAMove", R"("pending":false,"timeout_seconds":60)",
                   "/timeout_seconds is for holds"},
        WrongField{"TimeoutTooLong", R"("pending":true,"timeout_seconds":316224001)",
                   "/timeout_seconds must be an integer from 0 (never expires) to 316224000"},
        WrongField{"TimeoutIsNegative", R"("pending":true,"timeout_seconds":-1)", "/timeout_seconds must be"},
        WrongField{"ModeIsUnknown", R"("amount_mode":"at_most")",
                   R"(/amount_mode must be "exact", "up_to" or "settle")"},
        WrongField{"UpToIsForced", R"("amount_mode":"up_to","force":true)", "/force cannot be combined"},
        WrongField{"MinBalanceWithoutUpTo", R"("min_balance":"0")", "/min_balance needs amount_mode"},
        WrongField{"LedgerIsNoId", R"("debit_ledger":"a b")", "/debit_ledger must be the name of a ledger"},
        WrongField{"ConditionsAreNoArray", R"("conditions":{})", "/conditions must be an array"},
        WrongField{"ConditionIsNoObject", R"("conditions":[7])", "/conditions/0 must be an object"},
        WrongField{"ConditionWithoutAccount", R"("conditions":[{"balance":{"gte":"1"}}])",
                   "/conditions/0/account is missing"},
        WrongField{"ConditionWithoutFigure", R"("conditions":[{"account":"a"}])",
                   "/conditions/0/available is missing"},
        WrongField{"ConditionIsUnknown", R"("conditions":[{"account":"a","balance":{"gte":"1"},"if":1}])",
                   "/conditions/0/if is not a field"},
        WrongField{"BoundIsMissing", R"("conditions":[{"account":"a","available":{}}])",
                   "/conditions/0/available needs gte, lte or both"},
        WrongField{"BoundIsBare", R"("conditions":[{"account":"a","available":"100"}])",
                   "/conditions/0/available must be an object such as"},
        WrongField{"BoundIsUnknown", R"("conditions":[{"account":"a","balance":{"gt":"1"}}])",
                   "/conditions/0/balance/gt is not a field"},
        WrongField{"BoundIsNegative", R"("conditions":[{"account":"a","balance":{"gte":"-1"}}])",
                   "/conditions/0/balance/gte must be a whole number of minor units"},
        WrongField{"TooManyBounds", Bounds(limits::kConditionsPerTransferMax + 1),
                   "/conditions must have at most 16 bounds"},
        WrongField{"StatusIsReadOnly", R"("remaining_amount":"5")", "/remaining_amount is read-only"}),
    NameOf);

// --- transactions ---------------------------------------------------------------------------------------------------

class WrongTransaction : public testing::TestWithParam<WrongField> {};
TEST_P(WrongTransaction, SaysWhatToDo) {
  const Json body(GetParam().fields);
  EXPECT_THAT(Said(ParseTransaction(body.root(), "main").errors), ElementsAre(HasSubstr(GetParam().said)));
}

INSTANTIATE_TEST_SUITE_P(
    Fields, WrongTransaction,
    testing::Values(
        WrongField{"NoObject", "[]", " must be an object"},
        WrongField{"NoTransfers", R"({"id":"x"})", "/transfers is missing"},
        WrongField{"Empty", R"({"transfers":[]})", "/transfers must be an array of 1 to 1000 transfers"},
        WrongField{"Unknown", absl::StrCat(R"({"memo":"x","transfers":[)", Pay(R"("code":"y")"), "]}"),
                   "/memo is not a field"},
        WrongField{
            "OwnIdOfATransfer", absl::StrCat(R"({"transfers":[)", Pay(R"("id":"mine")"), "]}"),
            "/transfers/0/id is generated from the transaction's id, as {transaction}~{n}: leave it out"},
        WrongField{
            "UpTo",
            absl::StrCat(R"({"transfers":[)", Pay(R"("code":"y")"), ",", Pay(R"("amount_mode":"up_to")"),
                         "]}"),
            "/transfers/1/amount_mode up_to is only for single transfers: send the transfer on its own"}),
    NameOf);

// --- what follows up a transfer -------------------------------------------------------------------------------------

TEST(FollowUpFields, AreAllOptional) {
  const Json empty("{}");
  for (TransferKind kind : {TransferKind::kPost, TransferKind::kVoid, TransferKind::kReverse}) {
    const ParsedFollowUp parsed = ParseFollowUp(empty.root(), kind);
    EXPECT_THAT(Said(parsed.errors), IsEmpty());
    EXPECT_EQ(parsed.request.kind, kind);
    EXPECT_FALSE(parsed.request.keeps_rest);
  }
  const Json part(R"({"id":"p","amount":"2","final":false,"code":"c","reference":"r","metadata":{"k":1}})");
  const FollowUpRequest request = ParseFollowUp(part.root(), TransferKind::kPost).request;
  EXPECT_EQ(request.id, "p");
  EXPECT_EQ(request.amount, Amount{2});
  EXPECT_TRUE(request.keeps_rest);
  EXPECT_EQ(request.code, "c");
  EXPECT_EQ(request.reference, "r");
  EXPECT_EQ(request.metadata, R"({"k":1})");
}

TEST(FollowUpFields, SayWhatToDoWhereTheyAreWrong) {
  const auto said = [](const char* text, TransferKind kind) {
    const Json body(text);
    return Said(ParseFollowUp(body.root(), kind).errors);
  };
  EXPECT_THAT(said(R"({"final":false})", TransferKind::kPost), ElementsAre(HasSubstr("/amount is missing")));
  EXPECT_THAT(said(R"({"final":0})", TransferKind::kPost), ElementsAre("/final must be true or false"));
  EXPECT_THAT(said(R"({"amount":"0"})", TransferKind::kPost),
              ElementsAre(HasSubstr("/amount must be a positive")));
  EXPECT_THAT(said(R"({"amount":"1"})", TransferKind::kVoid),
              ElementsAre(HasSubstr("capture that part instead")));
  EXPECT_THAT(said(R"({"amount":"1"})", TransferKind::kReverse), ElementsAre()) << "a refund in part";
  EXPECT_THAT(said(R"({"final":true})", TransferKind::kVoid),
              ElementsAre("/final is not a field of this request"));
  EXPECT_THAT(said("[]", TransferKind::kVoid), ElementsAre(" must be an object"));
}

// --- accounts -------------------------------------------------------------------------------------------------------

ChangedSettings Changed(const AccountSettings& settings, const std::string& text) {
  const Json body(text);
  const ParsedAccountChange parsed = ParseAccountChange(body.root());
  EXPECT_THAT(Said(parsed.errors), IsEmpty()) << text;
  return ChangeSettings(settings, parsed.change);
}

TEST(AccountChange, LeavesWhatItDoesNotName) {
  const AccountSettings before{LimitRule::kDebitsMustNotExceedCredits, 50, R"({"a":1})", Frozen::kDebits,
                               false};
  EXPECT_EQ(Changed(before, "{}").settings, before);
  AccountSettings after = before;
  after.frozen = Frozen::kNone;
  after.closed = true;
  EXPECT_EQ(Changed(before, R"({"frozen":"none","status":"closed"})").settings, after);
  EXPECT_EQ(Changed(after, R"({"frozen":"debits","status":"open"})").settings, before);
  EXPECT_EQ(Changed(before, R"({"limit":"none"})").settings.overdraft, Amount{0}) << "it goes with its limit";
  EXPECT_EQ(Changed(before, R"({"metadata":null})").settings.metadata, "");
  EXPECT_EQ(Changed(before, R"({"metadata":{"a":null}})").settings.metadata, "");
  EXPECT_EQ(Changed(before, R"({"metadata":{"b":[2]}})").settings.metadata, R"({"a":1,"b":[2]})");
}

TEST(AccountChange, FitsWhatStays) {
  EXPECT_THAT(Said(Changed({}, R"({"overdraft":"5"})").errors),
              ElementsAre("/overdraft needs a balance limit: also set limit"));
  AccountSettings full;
  full.metadata = absl::StrCat(R"({"a":")", std::string(limits::kMetadataBytesMax - 8, 'x'), R"("})");
  EXPECT_THAT(Said(Changed(full, R"({"metadata":{"b":1}})").errors),
              ElementsAre(HasSubstr("/metadata would have more than 4096 bytes")));
}

class WrongAccountChange : public testing::TestWithParam<WrongField> {};
TEST_P(WrongAccountChange, SaysWhatToDo) {
  const Json body(GetParam().fields);
  EXPECT_THAT(Said(ParseAccountChange(body.root()).errors), ElementsAre(HasSubstr(GetParam().said)));
}

INSTANTIATE_TEST_SUITE_P(
    Fields, WrongAccountChange,
    testing::Values(
        WrongField{"NoObject", "7", " must be an object"},
        WrongField{"Frozen", R"({"frozen":true})", "/frozen must be \"none\""},
        WrongField{"Status", R"({"status":"shut"})", "/status must be \"open\" or \"closed\""},
        WrongField{"Limit", R"({"limit":null})", "/limit must be \"none\""},
        WrongField{"Overdraft", R"({"overdraft":"-1"})", "/overdraft must be a whole number of minor units"},
        WrongField{"Metadata", R"({"metadata":[]})", "/metadata must be an object"},
        WrongField{"Asset", R"({"asset":"EUR/2"})", "/asset cannot be changed: create a new account"},
        WrongField{"Version", R"({"version":7})", "/version is read-only"},
        WrongField{"Unknown", R"({"freeze":true})", "/freeze is not a field"}),
    NameOf);

// --- RFC 7396, appendix A, as far as both are objects ---------------------------------------------------------------

TEST(MergePatch, FollowsTheStandard) {
  const std::vector<std::array<const char*, 3>> cases = {
      {R"({"a":"b"})", R"({"a":"c"})", R"({"a":"c"})"},
      {R"({"a":"b"})", R"({"b":"c"})", R"({"a":"b","b":"c"})"},
      {R"({"a":"b"})", R"({"a":null})", "{}"},
      {R"({"a":"b","b":"c"})", R"({"a":null})", R"({"b":"c"})"},
      {R"({"a":["b"]})", R"({"a":"c"})", R"({"a":"c"})"},
      {R"({"a":"c"})", R"({"a":["b"]})", R"({"a":["b"]})"},
      {R"({"a":{"b":"c"}})", R"({"a":{"b":"d","c":null}})", R"({"a":{"b":"d"}})"},
      {R"({"a":[{"b":"c"}]})", R"({"a":[1]})", R"({"a":[1]})"},
      {R"({"e":null})", R"({"a":1})", R"({"e":null,"a":1})"},
      {"", R"({"a":{"bb":{"ccc":null}}})", R"({"a":{"bb":{}}})"},
  };
  for (const auto& [target, patch, merged] : cases) EXPECT_EQ(MergePatch(target, patch), merged) << patch;
}

TEST(MergePatch, KeepsWhatItDoesNotTouch) {
  const std::string target = R"({ "a" : {"x": 1.50}, "\u0062": [ 1 ] })";
  EXPECT_EQ(MergePatch(target, "{}"), target);
  EXPECT_EQ(MergePatch(target, R"({"b":[ 1 ],"c":null})"), target);
  EXPECT_EQ(MergePatch(target, R"({"b":2})"), R"({"a":{"x": 1.50},"\u0062":2})");
}

TEST(TrialBalance, HasATimeBeforeTheFirstEntry) {
  EXPECT_THAT(RenderTrialBalance("main", {}).body, HasSubstr(R"("at":"1970-01-01T00:00:00)"));
}

}  // namespace
}  // namespace paxledger
