// A reconciliation as CSV, which goes to spreadsheets and may come back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "audit/reconcile/external_statement.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

TEST(ReconciliationCsv, HasTextsAsTextsAndAmountsAsNumbersAndIsReadAgain) {
  ReconciledBooks books;
  books.request.asset = "USD/2";
  books.there.lines = {{"=2+2", audit::Flow::kDebit, 700, 20'000},
                       {"'=2+2", audit::Flow::kCredit, 5, 20'000}};
  books.there.line_in_file = {2, 3};
  books.here = {{"@bill", audit::Flow::kDebit, 1250, 20'000}};
  books.transfer_ids = {"-pay"};
  books.result.missing_here = {0, 1};
  books.result.missing_there = {0};
  std::string csv;
  for (const auto& document : RenderReconciliation(books)) {
    if (document.content_type == "text/csv") csv = document.body;
  }
  EXPECT_THAT(csv, HasSubstr("missing_here,,2,'=2+2,2024-10-04,-7.00,"));
  EXPECT_THAT(csv, HasSubstr("missing_here,,3,''=2+2,2024-10-04,0.05,"));
  EXPECT_THAT(csv, HasSubstr(",'-pay,'@bill,2024-10-04,-12.50\n"));

  audit::StatementFormat format;
  format.reference = "{their_reference}";
  format.amount = "{their_amount}";
  format.date = "{their_date}";
  csv.resize(csv.find("missing_there"));
  const absl::StatusOr<audit::ExternalStatement> again = audit::ReadExternalStatement(csv, format, 2);
  ASSERT_TRUE(again.ok()) << again.status();
  ASSERT_EQ(again->lines.size(), 2u);
  EXPECT_EQ(again->lines[0].reference, "=2+2");
  EXPECT_TRUE(again->lines[0].amount == 700);
  EXPECT_EQ(again->lines[1].reference, "'=2+2");
}

}  // namespace
}  // namespace paxledger
