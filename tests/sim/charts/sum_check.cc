#include "tests/sim/charts/sum_check.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/json/json_member.h"

namespace paxledger::sim {
namespace {

using Figures = std::map<std::string_view, int64_t>;

int64_t MemberNumber(JsonValue object, std::string_view name) {
  int64_t number = 0;
  return absl::SimpleAtoi(ToAbsl(JsonMemberText(object, name)), &number) ? number : 0;
}

JsonValue MemberList(JsonValue object, std::string_view name) {
  const std::optional<JsonValue> list = JsonMember(object, name);
  Check(list.has_value(), "a response has its list");
  return *list;
}

/// `on`: empty for all days.
Figures WalletFigures(const KnownBooks& books, std::string_view at, std::string_view on) {
  Figures figures;
  std::map<std::string_view, int64_t> credit_balances;
  for (const BookedLeg& leg : books.legs) {
    if (leg.committed_at > at || (!on.empty() && (leg.day.empty() || leg.day > on))) continue;
    if (books.wallets.contains(leg.debit_account)) {
      figures[leg.is_held ? "debits_pending" : "debits_posted"] += leg.amount;
      credit_balances[leg.debit_account] -= leg.is_held ? 0 : leg.amount;
    }
    if (books.wallets.contains(leg.credit_account)) {
      figures[leg.is_held ? "credits_pending" : "credits_posted"] += leg.amount;
      credit_balances[leg.credit_account] += leg.is_held ? 0 : leg.amount;
    }
  }
  for (const auto& [id, balance] : credit_balances) {
    figures["credit_balances"] += std::max<int64_t>(balance, 0);
    figures["debit_balances"] += std::max<int64_t>(-balance, 0);
  }
  for (const auto& [id, opened_at] : books.wallets) figures["accounts"] += opened_at <= at ? 1 : 0;
  return figures;
}

void ExpectFigure(int64_t found, int64_t expected, const char* rule, JsonValue response) {
  if (found == expected) return;
  absl::FPrintF(stderr, "expected %d, found %d: %s\nFAILED: %s\n", expected, found, ToAbsl(response.raw()),
                rule);
  Check(false, "a sum is right");
}

constexpr char kExactRule[] = "a sum has what was committed by its moment";

void CheckBalanceSheet(const KnownBooks& books, JsonValue sheet) {
  const std::string_view on = JsonMemberText(sheet, "on");
  Figures wallets = WalletFigures(books, JsonMemberText(sheet, "at"), on.starts_with("2001") ? on : "");
  int64_t liabilities = 0;
  for (const JsonValue row : MemberList(sheet, "data")) {
    liabilities += MemberNumber(row, "liabilities");
    ExpectFigure(liabilities + MemberNumber(row, "equity") + MemberNumber(row, "unclassified"),
                 MemberNumber(row, "assets"), "a sum balances", sheet);
  }
  ExpectFigure(liabilities, wallets["credits_posted"] - wallets["debits_posted"], kExactRule, sheet);
}

void CheckGroups(const KnownBooks& books, JsonValue page) {
  constexpr std::string_view kNames[] = {"debits_posted",   "credits_posted", "debit_balances",
                                         "credit_balances", "debits_pending", "credits_pending"};
  Figures all;
  Figures wallets;
  bool has_pending = false;
  for (const JsonValue row : MemberList(page, "data")) {
    const bool is_of_wallets = JsonMemberText(row, "group").starts_with("user");
    has_pending = JsonMember(row, "debits_pending").has_value();
    wallets["accounts"] += is_of_wallets ? MemberNumber(row, "accounts") : 0;
    for (const std::string_view name : kNames) {
      all[name] += MemberNumber(row, name);
      wallets[name] += is_of_wallets ? MemberNumber(row, name) : 0;
    }
  }
  Figures expected = WalletFigures(books, JsonMemberText(page, "at"), JsonMemberText(page, "on"));
  ExpectFigure(wallets["accounts"], expected["accounts"],
               "a sum counts the accounts that were open at its moment", page);
  for (size_t i = 0; i < (has_pending ? 6U : 4U); ++i) {
    ExpectFigure(all[kNames[i]], all[kNames[i ^ 1]], "a sum balances", page);
    ExpectFigure(wallets[kNames[i]], expected[kNames[i]], kExactRule, page);
  }
}

}  // namespace

void AddBookedLegs(const std::string& response, KnownBooks* books) {
  JsonDocument document;
  Check(document.Parse(response).ok(), "a response is JSON");
  for (const JsonValue leg : MemberList(document.root(), "transfers")) {
    const auto text = [&leg](std::string_view name) { return std::string(JsonMemberText(leg, name)); };
    books->legs.push_back({text("debit_account"), text("credit_account"), MemberNumber(leg, "amount"),
                           text("status") == "pending", text("effective_date"),
                           std::string(JsonMemberText(document.root(), "committed_at"))});
  }
}

void CheckSumRead(const KnownBooks& books, const std::string& response, const std::string& acknowledged) {
  JsonDocument document;
  Check(document.Parse(response).ok(), "a response is JSON");
  Check(JsonMemberText(document.root(), "at") >= acknowledged,
        "a sum includes what was acknowledged before it was requested");
  (JsonMember(document.root(), "chart_version").has_value() ? CheckBalanceSheet : CheckGroups)(
      books, document.root());
}

}  // namespace paxledger::sim
