// The checks across the files of a register. bank_month_test.cc covers single damages.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_replace.h"
#include "files/cells/text.h"
#include "tests/unit/reconciliation/reconciled_account.h"
#include "tests/unit/reconciliation/statement_files.h"

namespace paxledger::audit {
namespace {

using files::Cat;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using Items = std::vector<std::string>;

class Checks : public testing::Test {
 protected:
  /// A statement with one payment, which the ledger has too.
  DayStatement Paid(int64_t day, int64_t opening, int64_t amount, const std::string& bank_account = "40417") {
    DayStatement statement{day, day, opening, opening, {}, bank_account};
    statement.Add({Cat("INV-", bank_account, day), "Payment", amount});
    account_.Post({statement.rows.back().reference, amount, day});
    return statement;
  }
  Items Open(const std::string& file) { return OpenItemsOf(result_ = account_.Reconcile(file).value()); }
  Items Open(const DayStatement& statement, FileFormat format = FileFormat::kMt940) {
    return Open(WriteStatement(format, statement));
  }
  Items ExplainFirstCheck() {
    return OpenItemsOf(result_ = account_.Decide(
                           {"explain", {}, {result_.there.lines[result_.balance_items.front()].id}, "", ""}));
  }
  std::string Statuses() const {
    std::string letters;
    for (const files::CheckResult& check : result_.checks) letters += check.status_name().front();
    return letters;
  }

  ReconciledAccount account_;
  ReconciledBooks result_;
};

TEST_F(Checks, OneAccountHasSeveralSpellingsAndAnAlias) {
  EXPECT_THAT(Open(Paid(1, 0, 100)), IsEmpty());
  EXPECT_THAT(Open(Paid(2, 100, 200), FileFormat::kCamt), IsEmpty());
  EXPECT_EQ(Statuses(), "pppppn");
  EXPECT_THAT(Open(Paid(3, 300, 400, "55501")), Contains(HasSubstr("audit decide r2 explain --lines b")));
  EXPECT_EQ(Statuses().front(), 'f');
  result_.balance_items = {result_.balance_items.back()};
  EXPECT_THAT(ExplainFirstCheck(), IsEmpty());
  EXPECT_THAT(Open(Paid(4, 700, 800, "55501")), IsEmpty());
  EXPECT_THAT(RenderReconciliationJson(result_),
              HasSubstr(R"("bank_balance":"15.00","before_ledger":"0.00")"));
}

TEST_F(Checks, TwoBankAccountsBothHaveToBeCurrent) {
  account_.SetRules(R"({"bank_accounts":["DE00123456780000040417","55501"]})");
  account_.options.is_strict = true;
  const DayStatement second = Paid(1, 0, 50, "55501");
  account_.options.through = kMonthStart + 1;
  Open(Paid(1, 0, 100));
  EXPECT_THAT(result_.checks.back().reason, HasSubstr("listed bank account …5501"));
  EXPECT_THAT(Open(second), IsEmpty());
  account_.options.through = kMonthStart + 2;
  EXPECT_THAT(Open(Paid(2, 100, 1)), ElementsAre(HasSubstr("the latest is of 2026-03-02")));
  EXPECT_THAT(Open(Paid(2, 50, 2, "55501")), IsEmpty());
  EXPECT_THAT(RenderReconciliationJson(result_), HasSubstr(R"("bank_balance":"1.53")"));
}

TEST_F(Checks, TheFirstFileCanBeTheWrongOne) {
  account_.SetRules(R"({"bank_accounts":["40417"]})");
  const DayStatement wrong{1, 7, 0, 0, {}, "99999"};
  EXPECT_THAT(Open(wrong), IsEmpty());
  EXPECT_THAT(OpenItemsOf(account_.Review({.is_strict = true})),
              ElementsAre(HasSubstr("not in `bank_accounts`")));
  account_.SetRules("{}");
  account_.Withdraw(account_.newest().state.file);
  EXPECT_THAT(Open(Paid(1, 0, 100)), IsEmpty());
}

TEST_F(Checks, AnIntradayReportAndPagesComeInAnyOrder) {
  DayStatement whole = Paid(1, 0, 100);
  const std::string first_page =
      absl::StrReplaceAll(WriteStatement(FileFormat::kMt940, whole), {{":62F:", ":62M:"}});
  const DayStatement rest = Paid(1, 100, 200, "040417");
  EXPECT_THAT(Open(absl::StrReplaceAll(WriteStatement(FileFormat::kMt940, rest),
                                       {{":60F:", ":60M:"}, {"1/1", "1/2"}})),
              Contains(HasSubstr("the page before it is missing")));
  EXPECT_THAT(Open(first_page), IsEmpty());
  account_.options.is_strict = true;
  EXPECT_THAT(
      Open(absl::StrReplaceAll(WriteStatement(FileFormat::kCamt, whole),
                               {{"CLBD", "ITBD"}, {"BkToCstmrStmt", "BkToCstmrAcctRpt"}, {"Stmt>", "Rpt>"}})),
      IsEmpty());
}

TEST_F(Checks, AStatementRewordsTheLinesOfAnIntradayReport) {
  const std::string report =
      ":20:R\n:25:40417\n:28C:2/"
      "1\n:34F:EUR0,\n:13D:2603031200+0000\n:61:260303D1,50NCHGNONREF\n:86:Charge\n-\n";
  DayStatement statement{2, 2, 100, 100};
  statement.Add({"B-3", "Account charge March", -150, 0, "NCHG"});
  for (const bool is_late : {false, true}) {
    account_ = ReconciledAccount();
    account_.SetRules(R"({"rules":[{"name":"charges","line":{"code":"NCHG"},"fee":{"account":"fees"}}]})");
    account_.options.is_strict = true;
    account_.options.through = kMonthStart + 1;
    Open(Paid(1, 0, 100));
    EXPECT_THAT(is_late ? Open(statement) : Open(report), ElementsAre(testing::StartsWith("fee")));
    EXPECT_THAT(OpenItemsOf(account_.BookFees(result_)), IsEmpty());
    EXPECT_THAT(is_late ? Open(report) : Open(statement), IsEmpty());
  }
}

TEST_F(Checks, AFeeWhoseLineWasCorrectedIsNotInTransit) {
  account_.SetRules(R"({"rules":[{"name":"charges","line":{"text":"charge"},"fee":{"account":"fees"}}]})");
  account_.options.transit_days = 4;
  Open("date,text,amount\n2026-03-02,Charge,-2.50\n");
  const uint64_t wrong = account_.newest().state.file;
  account_.BookFees(result_);
  account_.options.replaces = wrong;
  Open("date,text,amount\n2026-03-02,Charge,-2.00\n");
  EXPECT_THAT(OpenItemsOf(account_.BookFees(result_)), ElementsAre(testing::StartsWith("ledger fee-")));
}

TEST_F(Checks, StrictModeWantsEveryNumberAndTheOpeningBalance) {
  EXPECT_THAT(Open(Paid(1, 500, 100)), IsEmpty());
  EXPECT_THAT(Open(Paid(2, 600, 100)), IsEmpty());
  const DayStatement fourth = Paid(4, 700, 100);
  EXPECT_THAT(Open(fourth), IsEmpty());
  account_.options.is_strict = true;
  EXPECT_THAT(Open(fourth), ElementsAre(HasSubstr("statement 4 of 2026-03-05 follows statement 2"),
                                        HasSubstr("had a balance of 5.00")));
  EXPECT_THAT(ExplainFirstCheck(), testing::SizeIs(1));
  account_.options.is_strict = false;
  EXPECT_THAT(Open(fourth), IsEmpty());
  account_.options.is_strict = true;
  account_.Post({"opening", 500, -20});
  EXPECT_THAT(Open(fourth), IsEmpty());
}

TEST_F(Checks, TransfersStayDueUnlessAWithdrawalReleasesThem) {
  account_.Post({"LOST-1", 70'000, 1});
  Open("date,reference,amount\n2026-03-02,OTHER-1,1.00\n");
  const uint64_t first = account_.newest().state.file;
  account_.Post({"INV-2", 100, 2});
  Open("date,reference,amount\n2026-03-03,INV-2,1.00\n");
  result_ = account_.Withdraw(first);
  EXPECT_THAT(OpenItemsOf(result_), ElementsAre("ledger LOST-1"));
  EXPECT_THAT(RenderReconciliationJson(result_),
              HasSubstr(R"("dropped":[{"there":{"line":2,"reference":"OTHER-1")"));
  EXPECT_THAT(OpenItemsOf(account_.ReconcileAgain()), ElementsAre("ledger LOST-1"));
  result_ = account_.Decide({"withdraw", {}, {Cat(first), std::string(kRelease)}, "", ""});
  EXPECT_THAT(RenderReconciliationJson(result_), HasSubstr(R"("released":[{"transfer_id":"t0")"));
  EXPECT_THAT(OpenItemsOf(result_), IsEmpty());
  EXPECT_THAT(OpenItemsOf(account_.ReconcileAgain()), IsEmpty());
}

TEST_F(Checks, AGapThatAWithdrawalLeavesCanBeExplainedAtOnce) {
  Open(Paid(1, 0, 100));
  Open(Paid(2, 100, 200));
  const uint64_t second = account_.newest().state.file;
  Open(Paid(3, 300, 400));
  result_ = account_.Withdraw(second);
  EXPECT_THAT(RenderReconciliationJson(result_), HasSubstr(R"("was_matched_with":["t1"])"));
  EXPECT_THAT(OpenItemsOf(account_.Decide(
                  {"explain", {"t1"}, {result_.there.lines[result_.balance_items.front()].id}, "", ""})),
              IsEmpty());
  EXPECT_THAT(Open(Paid(4, 700, 1)), IsEmpty());
}

TEST_F(Checks, AnOpeningBalanceAloneIsCompared) {
  Open(Paid(1, 0, 100));
  account_.Post({"INV-2", 100, 2});
  EXPECT_THAT(Open("Opening balance;7.00\nDate;Reference;Amount\n2026-03-03;INV-2;1.00\n"),
              ElementsAre(HasSubstr("opens with a balance of 7.00")));
}

}  // namespace
}  // namespace paxledger::audit
