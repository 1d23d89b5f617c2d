// What exports look like; tests/integration/export_test.py has the programs themselves read them.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "audit/export/journal.h"
#include "audit/export/names.h"

namespace paxledger::audit {
namespace {

constexpr int64_t kNoonUs = 1'769'860'800'000'000;  // 2026-01-31T12:00:00Z
constexpr int64_t kHourUs = 3'600'000'000;

ExportedTransfer Payment() {
  ExportedTransfer transfer;
  transfer.id = "pay-1";
  transfer.debit_account = {"main", "alice"};
  transfer.credit_account = {"main", "shop:eu"};
  transfer.amount = 1050;
  transfer.asset = "USD/2";
  transfer.committed_at_us = kNoonUs + 1;
  transfer.effective_at_us = kNoonUs - 24 * kHourUs;
  transfer.code = "invoice; [2020-01-01]";
  transfer.reference = "inv 77, \"new\"\n";
  return transfer;
}

std::string Books(JournalFormat format) {
  const JournalWriter writer(format);
  std::string out;
  writer.Begin("ledger main", kNoonUs + kHourUs, &out);
  writer.DeclareAccount({"main", "alice"}, kNoonUs - kHourUs, &out);
  writer.BringForward({"main", "alice"}, "USD/2", {0, 5000}, kNoonUs, &out);
  writer.AddTransfer(Payment(), &out);
  writer.AssertBalance({"main", "alice"}, "USD/2", {1050, 5000}, kNoonUs + kHourUs, &out);
  writer.AssertBalance({"main", "empty"}, "JPY/0", {}, kNoonUs + kHourUs, &out);
  return out;
}

TEST(ExportJournal, WritesForHledger) {
  EXPECT_EQ(Books(JournalFormat::kHledger), R"(; ledger main
; as of 2026-01-31T13:00:00.000000Z
decimal-mark .

account main:alice

2026-01-31 brought forward
    main:alice  -50.00 USD
    brought forward  50.00 USD

2026-01-31 (pay-1) invoice%3B %5B2020-01-01]
    ; reference: inv 77%2C "new"%0A
    ; committed: 2026-01-31T12:00:00.000001Z
    ; effective: 2026-01-30T12:00:00.000000Z
    main:alice  10.50 USD
    main:shop:eu  -10.50 USD

2026-02-01 balance
    main:alice  0.00 USD = -39.50 USD

2026-02-01 balance
    main:empty  0 JPY = 0 JPY
)");
}

TEST(ExportJournal, WritesForLedgerTheSameWithoutWhatItDoesNotKnow) {
  std::string hledger = Books(JournalFormat::kHledger);
  const std::string_view unknown = "decimal-mark .\n";
  hledger.erase(hledger.find(unknown), unknown.size());
  EXPECT_EQ(Books(JournalFormat::kLedger), hledger);
}

TEST(ExportJournal, WritesForBeancount) {
  EXPECT_EQ(Books(JournalFormat::kBeancount), R"(; ledger main
; as of 2026-01-31T13:00:00.000000Z
plugin "beancount.plugins.auto_accounts"

2026-01-31 open Liabilities:Main:Alice
  id: "alice"

2026-01-31 * "brought forward"
  Liabilities:Main:Alice  -50.00 USD
  Equity:Brought-Forward  50.00 USD

2026-01-31 * "invoice; [2020-01-01]"
  transfer: "pay-1"
  reference: "inv 77, %22new%22%0A"
  committed: "2026-01-31T12:00:00.000001Z"
  effective: "2026-01-30T12:00:00.000000Z"
  Liabilities:Main:Alice  10.50 USD
  Liabilities:Main:Shop--eu  -10.50 USD
2026-02-01 balance Liabilities:Main:Alice  -39.50 ~ 0 USD
2026-02-01 balance Liabilities:Main:Empty  0 ~ 0 JPY
)");
}

TEST(ExportNames, NoTwoAccountsShareAName) {
  const AccountName accounts[] = {{"main", "a"},    {"main", "A"},     {"main", "a:"},   {"main", ":a"},
                                  {"main", "a::b"}, {"main", "a:b"},   {"main", ":"},    {"main", "x-a"},
                                  {"main", "X-a"},  {"main", "X-A"},   {"main", "x.a"},  {"main", "-a"},
                                  {"main", "@a"},   {"main", "x-2Ea"}, {"main", "1"},    {"main", "x"},
                                  {"main", "X"},    {"main", "x:"},    {"Main", "a"},    {"main:a", "b"},
                                  {"main.a", "b"},  {"main", "x-X"},   {"main", "X-X"},  {"main", "::"},
                                  {"main", "a:b:"}, {"main", "."},     {"main", "x:2E"}, {"main", "x-0"},
                                  {"main", "x0"},   {"main", "x:0A"},  {"main", ".A"}};
  for (const JournalFormat format : {JournalFormat::kHledger, JournalFormat::kBeancount}) {
    std::set<std::string> names;
    for (const AccountName& account : accounts) {
      const std::string name = JournalAccount(format, account);
      EXPECT_TRUE(names.insert(name).second) << account.ledger << " " << account.id << ": " << name;
    }
  }
  EXPECT_EQ(JournalAccount(JournalFormat::kHledger, {"main", ":a::"}), "main:~:a:~:~");
  EXPECT_EQ(JournalAccount(JournalFormat::kBeancount, {"main", "acct:AB:12.x"}),
            "Liabilities:Main:Acct--AB--12-2Ex");
}

TEST(ExportNames, QuotesCommoditiesThatNeedIt) {
  EXPECT_EQ(JournalCommodity(JournalFormat::kLedger, "USD/2"), "USD");
  EXPECT_EQ(JournalCommodity(JournalFormat::kHledger, "USDT6/6"), "\"USDT6\"");
  EXPECT_EQ(JournalCommodity(JournalFormat::kBeancount, "USDT6/6"), "USDT6");
  EXPECT_EQ(JournalCommodity(JournalFormat::kBeancount, "TRUE/0"), "TRUE.X");
  EXPECT_EQ(JournalCommodity(JournalFormat::kBeancount, "X/0"), "X.X");
}

}  // namespace
}  // namespace paxledger::audit
