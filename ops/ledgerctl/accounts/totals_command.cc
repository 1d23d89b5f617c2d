#include "ops/ledgerctl/accounts/totals_command.h"

#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

/// The last page, with the rows of all pages. Each row is complete, so none is added to another.
absl::StatusOr<boost::json::object> ReadAllTotals(const Arguments& arguments, Client& client) {
  const std::string path =
      absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(arguments.positional()[1]), "/totals");
  boost::json::array rows;
  for (std::string query = QueryOf(arguments, {"from-date", "until-date", "group-by"});;) {
    absl::StatusOr<boost::json::object> page = ReadObject(client.Call({.target = WithQuery(path, query)}));
    if (!page.ok()) return page;
    for (const boost::json::value& row : JsonArray(*page, "data")) rows.push_back(row);
    if (!JsonTrue(*page, "has_more")) {
      (*page)["data"] = std::move(rows);
      return page;
    }
    query = "&cursor=" + UrlEncode(JsonText(*page, "next_cursor"));
  }
}

}  // namespace

ExitCode PrintAccountTotals(const Arguments& arguments, Client& client) {
  const absl::StatusOr<boost::json::object> totals = ReadAllTotals(arguments, client);
  if (!totals.ok()) return ReportFailure("ledgerctl account totals", totals.status());
  if (arguments.Given("json")) {
    WriteJson(ExactJsonText(*totals));
    return ExitCode::kOk;
  }
  const std::string asset = JsonText(*totals, "asset");
  const std::string from = JsonText(*totals, "from_date");
  const std::string until = JsonText(*totals, "until_date");
  Say("Totals of %s in %s%s%s (%s)\n", JsonText(*totals, "account"), asset,
      from.empty() ? "" : " from " + from, until.empty() ? "" : " through " + until,
      JsonTrue(*totals, "final") ? "final" : "not final");
  TextTable table({"code", "lines", "debits", "credits", "net"});
  const auto add = [&](const std::string& label, const std::string& lines, const boost::json::object& sums) {
    table.Add({label, lines, JsonMoney(sums, "debits", asset), JsonMoney(sums, "credits", asset),
               JsonMoney(sums, "net", asset)});
  };
  uint64_t all_lines = 0;
  for (const boost::json::object& row : JsonObjects(*totals, "data")) {
    const std::string code = JsonText(row, "code");
    const auto lines = static_cast<uint64_t>(JsonInteger(row, "lines"));
    add(code.empty() ? "(no code)" : code, Grouped(lines), row);
    all_lines += lines;
  }
  add("(all codes)", Grouped(all_lines), *totals);
  WriteTable(table);
  return ExitCode::kOk;
}

}  // namespace paxledger
