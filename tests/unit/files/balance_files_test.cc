// A table of balances gets the options and checks of a table of payments.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"

namespace paxledger::files {
namespace {

/// The balance of each row, or its code; or the options that the reader asks for.
std::string BalancesIn(const std::string& text, std::string_view options = "") {
  Mapping mapping = Mapping::Parse(options).value();
  mapping.Propose(Mapping::Parse("asset = EUR/2\ncredit = {account}\namount = {balance}").value());
  const absl::StatusOr<File> file = Inspect("", Spool(text), mapping, Purpose::kAccounts);
  if (!file.ok()) return Cat("asks ", absl::StrJoin(AskedOptions(file.status()), " "));
  std::string rows;
  Read(*file, [&](const Row& row) {
    AddText(&rows, row.standing == Standing::kPayment ? row.amount.Text() : row.code);
    return true;
  });
  return rows;
}

TEST(BalanceFiles, AColumnThatMayGiveTheSignIsNotPassedOver) {
  const std::string marked = "account,balance,dr_cr\n1,500.00,CR\n2,300.00,DR\n";
  EXPECT_EQ(BalancesIn(marked), "asks direction");
  EXPECT_EQ(BalancesIn(marked, "direction = {dr_cr}"), "500.00 -300.00");
  EXPECT_EQ(BalancesIn(marked, "direction ="), "500.00 300.00");
  EXPECT_THAT(BalancesIn("account,balance,x\n1,300.00,DR\n"), testing::StartsWith("asks direction"));
  const std::string two_sides = "account,balance,owed\n1,500.00,0.00\n2,0.00,300.00\n";
  EXPECT_EQ(BalancesIn(two_sides), "500.00 invalid_amount");
  EXPECT_EQ(BalancesIn(two_sides, "amount-out = {owed}"), "500.00 -300.00");
  EXPECT_EQ(BalancesIn(two_sides, "ignore = owed"), "500.00 0.00");
}

TEST(BalanceFiles, AColumnThatMayGiveTheUnitIsNotPassedOver) {
  EXPECT_EQ(BalancesIn("account,balance,unit\n1,500,cents\n"), "asks minor-units ignore");
  EXPECT_EQ(BalancesIn("account,balance,held_in\n1,5.00,EUR\n2,5.00,USD\n"), "asks currency");
}

TEST(BalanceFiles, OnlyTheUserSkipsARow) {
  EXPECT_EQ(BalancesIn("account,balance,status\n1,5.00,active\n2,0.00,closed\n"), "5.00 0.00");
  const std::string cancelled = "account,balance,status\n1,5.00,active\n2,7.00,cancelled\n";
  EXPECT_EQ(BalancesIn(cancelled), "asks moves skip ignore");
  EXPECT_EQ(BalancesIn(cancelled, "skip = status=cancelled"), "5.00 not_done");
  EXPECT_EQ(BalancesIn(cancelled, "ignore = {status}"), "5.00 7.00");
  EXPECT_EQ(BalancesIn("account,balance,status\n1,5.00,active\n2,7.00,superseded\n"),
            "asks moves skip ignore");
}

TEST(BalanceFiles, AnEmptyCellIsNoBalanceOfZero) {
  EXPECT_EQ(BalancesIn("account,balance\n1,0.00\n2,\n"), "0.00 invalid_amount");
}

TEST(BalanceFiles, AFixedAmountDependsOnNoColumn) {
  EXPECT_EQ(BalancesIn("account,status,dr_cr,held_in\n1,cancelled,DR,USD\n2,x,CR,USD\n", "amount = 5"),
            "5.00 5.00");
}

}  // namespace
}  // namespace paxledger::files
