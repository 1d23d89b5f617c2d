// The matching rules of an account's settings.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "api/v1/requests/reconciliation_settings_body.h"
#include "files/cells/text.h"
#include "tests/unit/reconciliation/reconciled_account.h"

namespace paxledger::audit {
namespace {

using files::Cat;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

constexpr std::string_view kByParty =
    R"({"name":"by-party","same":[{"line":"text","transfer":"metadata.party"}],"days":[0,2],"result":"match"})";
constexpr std::string_view kCards =
    R"({"name":"cards","line":{"text":"acquirer"},"transfer":{"code":"card"},"group_by":"date","days":[1,3],
                                        "fee":{"rate":"3/100","fixed":"30","account":"fees"},"result":"match"})";

class Rules : public testing::Test {
 protected:
  void Use(std::string_view rules) { account_.SetRules(Cat(R"({"rules":[)", rules, "]}")); }
  std::string Party(const std::string& reference, int64_t amount, int64_t day, const std::string& party) {
    return account_.Post({reference, amount, day, {{"metadata.party", party}}});
  }
  void Card(const std::string& reference, int64_t amount, int64_t day) {
    account_.Post({reference, amount, day, {{"code", "card"}}});
  }
  /// Each row has the day of March, the reference, the text and the amount.
  std::vector<std::string> Open(const std::vector<std::string>& rows) {
    std::string csv = "date,reference,text,amount\n";
    for (const std::string& row : rows) csv += Cat("2026-03-", row, "\n");
    return OpenItemsOf(result_ = account_.Reconcile(csv).value());
  }

  ReconciledAccount account_;
  ReconciledBooks result_;
};

TEST_F(Rules, MatchWholeWordsAndNoStranger) {
  Use(kByParty);
  Party("A-1", 4'900, 1, "Müller & Söhne");
  Party("A-2", 4'900, 1, "Ann");
  Party("A-3", -4'900, 1, "West Power");
  EXPECT_THAT(Open({"02,,MUELLER + SOEHNE,49.00", "02,,Joanne,49.00", "02,,EAST MEDIA,-49.00"}),
              UnorderedElementsAre("unsettled Joanne", "unsettled EAST MEDIA"));
  EXPECT_THAT(RenderReconciliationJson(result_), HasSubstr(R"("rule":"by-party","settings_version":1)"));
}

TEST_F(Rules, OnlyProposeUnlessThePairingIsUniqueOrTheCandidatesAreAlike) {
  Use(kByParty);
  for (const char* reference : {"A-1", "A-2"}) Party(reference, 4'900, 1, "Ann");
  EXPECT_THAT(Open({"02,,Ann May,49.00", "02,,Ann June,49.00"}), IsEmpty());
  Party("B-1", 100, 2, "North");
  Party("B-2", 100, 2, "South");
  EXPECT_THAT(Open({"03,,North or South,1.00"}),
              UnorderedElementsAre("unsettled North or South", "ledger B-2"));
  EXPECT_TRUE(result_.sheet.groups.front().is_ambiguous);
  EXPECT_THAT(Open({"04,,North,1.00"}), IsEmpty()) << "now only one pairing is left";
}

TEST_F(Rules, AReferenceContradictsOnlyIfItIsOurs) {
  Use(kByParty);
  Party("INV-1001", 4'900, 1, "Ann");
  EXPECT_THAT(Open({"02,INV-1001,Ann,49.00"}), IsEmpty());
  EXPECT_THAT(Open({"03,X,Other,0.01"}), ElementsAre("bank X"));
  Party("INV-1002", 4'900, 3, "Ann");
  EXPECT_THAT(Open({"04,INV-1001,Ann,49.00"}),
              UnorderedElementsAre("bank X", "bank INV-1001", "ledger INV-1002"));
  EXPECT_THAT(Open({"05,884422113,Ann,49.00"}), UnorderedElementsAre("bank X", "bank INV-1001"));
}

TEST_F(Rules, DaysHoldForCarriedItemsAndBuiltInRules) {
  Use(R"({"name":"daily","transfer":{"code":"card"},"same":[{"line":"reference","transfer":"reference"}],"days":[0,0]})");
  account_.options.transit_days = 2;
  for (int64_t day = 1; day <= 5; ++day) Card("RENT-1", 700, day);
  EXPECT_THAT(Open({"02,RENT-1,Rent,7.00"}), IsEmpty());
  EXPECT_THAT(Open({"04,RENT-1,Rent,7.00"}), IsEmpty());
  EXPECT_THAT(Open({"05,RENT-1,Rent,7.00", "06,RENT-1,Rent,7.00"}), ElementsAre("ledger RENT-1"));
  EXPECT_EQ(result_.here[result_.result.missing_there.front()].day, kMonthStart + 2);
}

TEST_F(Rules, AFeeStaysOpenUntilItIsBooked) {
  for (const int64_t sign : {1, -1}) {
    account_ = ReconciledAccount();
    account_.options.is_opposite = sign < 0;
    account_.options.first_day = kMonthStart + 1;
    account_.options.tolerance = 1'000;
    Use(kCards);
    Card("S-1", sign * 6'000, 1);
    Card("S-2", sign * 4'000, 1);
    EXPECT_THAT(Open({"03,,Acquirer,96.70"}), ElementsAre("fee Acquirer"));
    const SuggestedTransfer fee = SuggestionFor(result_, result_.sheet.groups.front());
    EXPECT_EQ(Cat(fee.debit_account, " ", fee.credit_account, " ", static_cast<int>(fee.amount)),
              sign > 0 ? "bank fees 330" : "fees bank 330");
    Open({"03,,Acquirer,96.70"});
    EXPECT_EQ(SuggestionFor(result_, result_.sheet.groups.front()).id, fee.id);
    EXPECT_THAT(OpenItemsOf(account_.BookFees(result_)), IsEmpty());
    Card("S-3", sign * 50, 1);
    EXPECT_THAT(OpenItemsOf(account_.ReconcileAgain()), ElementsAre("ledger S-3"))
        << "a late transfer of the group";
  }
}

TEST_F(Rules, AFeeHasItsLimit) {
  Use(kCards);
  account_.options.first_day = kMonthStart + 1;
  Card("S-1", 10'000, 1);
  EXPECT_THAT(Open({"03,,Acquirer,96.69", "03,,Acquirer bonus,100.01"}),
              UnorderedElementsAre("bank Acquirer", "bank Acquirer bonus", "ledger S-1"));
  Open({"04,,Acquirer one,97.00", "04,,Acquirer two,98.00"});
  EXPECT_TRUE(result_.sheet.groups.front().is_ambiguous);
}

TEST_F(Rules, SumLinesAndTakeAWholeLineAsAFee) {
  Use(R"({"name":"parts","same":[{"line":"text","transfer":"metadata.party"}],"group_lines_by":"date","line":{"side":"credit"},"result":"match"},
         {"name":"charges","line":{"text":"charge","max":"500"},"fee":{"account":"fees"}})");
  Party("A-1", 900, 1, "Ann");
  EXPECT_THAT(
      Open({"02,,Ann first,4.00", "02,,Ann second,5.00", "02,,Charge,-5.00", "02,,Large charge,-5.01"}),
      UnorderedElementsAre("fee Charge", "bank Large charge"));
  account_.Decide({"reject", {}, {result_.there.lines[2].id}, "", ""});
  EXPECT_THAT(OpenItemsOf(account_.ReconcileAgain()),
              UnorderedElementsAre("bank Charge", "bank Large charge"));
}

TEST_F(Rules, AFeeThatWasBookedByHandIsNotSuggestedAgain) {
  Use(Cat(kCards, R"(,{"name":"charges","line":{"text":"charge"},"fee":{"account":"fees"}})"));
  Card("S-1", 10'000, 1);
  const std::string other = account_.Post({"H-1", -300, 2});
  account_.Post({"H-2", -250, 2});
  EXPECT_THAT(Open({"03,,Acquirer,97.00", "03,,Charge,-2.50"}),
              ElementsAre("unsettled Acquirer", "unsettled Charge"));
  account_.Decide({"reject", {other}, {}, "", ""});
  EXPECT_THAT(OpenItemsOf(account_.ReconcileAgain()),
              UnorderedElementsAre("fee Acquirer", "ledger H-1", "unsettled Charge"));
}

TEST_F(Rules, AChangeAppliesOnlyToOpenItems) {
  const std::string first = Party("A-1", 100, 1, "Ann");
  Party("A-2", 200, 1, "Bob");
  const std::vector<std::string> rows = {"02,7701,Ann,1.00", "02,7702,Bob,2.00"};
  EXPECT_THAT(Open(rows), testing::SizeIs(4));
  Use(kByParty);
  EXPECT_THAT(OpenItemsOf(account_.ReconcileAgain()), IsEmpty()) << "the metadata is read again";
  account_.Decide({"reopen", {first}, {}, "", ""});
  EXPECT_THAT(Open(rows), UnorderedElementsAre("bank 7701", "ledger A-1"));
  Use("");
  EXPECT_THAT(Open(rows), UnorderedElementsAre("bank 7701", "ledger A-1"));
}

TEST(ReconciliationSettings, AreStoredInOneSpellingThatCanBeReadAgain) {
  JsonDocument document;
  std::vector<FieldError> errors;
  ASSERT_TRUE(
      document
          .Parse(
              R"({"version":7, "transit_days":10, "rules":[{"result":"propose", "name":"\u0061", "days":[-20, 100],
                                 "transfer":{"metadata":{"result":"propose"}}}]})")
          .ok());
  EXPECT_EQ(
      ParseReconciliationSettings(document.root(), &errors).json,
      R"({"rules":[{"days":[-20,100],"name":"a","transfer":{"metadata":{"result":"propose"}}}],"transit_days":10})");
}

TEST(ReconciliationSettings, NameTheFieldThatIsWrong) {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {R"({"rules":[{"name":"a","days":[0,1],"result":"match"}]})", "result"},
      {R"({"rules":[{"name":"a","line":{"max":"5"},"result":"match"}]})", "result"},
      {R"({"rules":[{"name":"a","line":{"text":"--"},"result":"match"}]})", "line/text"},
      {R"({"rules":[{"name":"a","fee":{"account":"f"}}]})", "line"},
      {R"({"rules":[{"name":"a","group_by":"date","fee":{"account":"f"},"line":{"code":"x"}}]})", "fee"},
      {R"({"rules":[{"name":"a","fee":{"account":"f","rate":"3/2"}}]})", "fee/rate"},
      {R"({"rules":[{"name":"a"},{"name":"a"}]})", "name"},
      {R"({"rules":[{"name":"explain"}]})", "name"},
      {R"({"rules":[{"name":"a","days":[2,1]}]})", "days"},
      {R"({"rules":[{"name":"a","same":[{"line":"text","transfer":"party"}]}]})", "same/0/transfer"},
      {R"({"rules":[{"name":"a","same":[{"line":"text"}]}]})", "same/0/transfer"},
      {R"({"bank_accounts":"1"})", "bank_accounts"},
      {R"({"tolerance":0.05})", "tolerance"},
      {R"({"strikt":true})", "strikt"}};
  for (const auto& [json, field] : cases) {
    JsonDocument document;
    std::vector<FieldError> errors;
    ASSERT_TRUE(document.Parse(json).ok());
    ParseReconciliationSettings(document.root(), &errors);
    EXPECT_THAT(errors, ElementsAre(testing::Field(&FieldError::name, testing::EndsWith(Cat("/", field)))))
        << json;
  }
}

}  // namespace
}  // namespace paxledger::audit
