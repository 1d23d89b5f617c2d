#include "ops/ledgerctl/accounts/postings_command.h"

#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/table.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account statement";

std::string OwnOrOriginal(const boost::json::object& line, std::string_view name) {
  return JsonText(JsonText(line, name).empty() ? JsonObject(line, "original") : line, name);
}

/// As in the totals by code.
std::string CodeOf(const boost::json::object& line) {
  const std::string latest = JsonText(JsonObject(line, "original"), "latest_code");
  return latest.empty() || !JsonText(line, "code").empty() ? OwnOrOriginal(line, "code") : latest;
}

void AddLine(const boost::json::object& line, const QualifiedIds& ids, std::string_view asset,
             TextTable* table) {
  const bool debit = JsonText(line, "side") == "debit";
  const std::string amount = JsonMoney(line, "amount", asset);
  std::vector<std::string> row(
      {JsonText(line, "committed_at"), JsonText(line, "type"), ids.Id("transfer_id"), ids.Counterpart(),
       debit ? amount : "", debit ? "" : amount, JsonMoney(line, "balance", asset), CodeOf(line),
       OwnOrOriginal(line, "reference"), JsonText(line, "name"), JsonText(line, "settlement")});
  if (line.contains("date")) row.insert(row.begin(), JsonText(line, "date"));
  table->Add(std::move(row));
}

std::string FirstPage(const Arguments& arguments) {
  std::string query = QueryOf(arguments, {"from", "until", "on", "from-date", "until-date", "settlement"});
  if (arguments.Given("newest-first")) query += "&order=newest_first";
  return query;
}

}  // namespace

ExitCode PrintPostings(const Arguments& arguments, Client& client) {
  std::vector<std::string> header({"committed at", "type", "transfer", "counterpart", "debit", "credit",
                                   "balance", "code", "reference", "name", "settlement"});
  if (!QueryOf(arguments, {"on", "from-date", "until-date"}).empty()) header.insert(header.begin(), "date");
  TextTable table(std::move(header));
  const ListAddress list{
      absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(arguments.positional()[1]), "/postings"),
      FirstPage(arguments), ConsistencyQuery(arguments)};
  return ShowList(kName, arguments, client, list, &table,
                  [&](const boost::json::object& line, const boost::json::object& page) {
                    AddLine(line, {line, arguments.Get("ledger")}, JsonText(page, "asset"), &table);
                  });
}

}  // namespace paxledger
