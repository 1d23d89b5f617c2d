#include "ops/ledgerctl/postings_command.h"

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/table.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account statement";

void AddLine(const boost::json::object& line, std::string_view asset, Table* table) {
  const bool debit = JsonText(line, "side") == "debit";
  const std::string amount = JsonMoney(line, "amount", asset);
  table->Add({JsonText(line, "committed_at"), JsonText(line, "transfer_id"), JsonText(line, "counterpart"),
              debit ? amount : "", debit ? "" : amount, JsonMoney(line, "balance", asset),
              JsonText(line, "code"), JsonText(line, "reference")});
}

std::string FirstPage(const Arguments& arguments) {
  std::string query;
  for (const char* name : {"from", "until"}) {
    if (arguments.Given(name)) absl::StrAppend(&query, "&", name, "=", UrlEncode(arguments.Get(name)));
  }
  if (arguments.Given("newest-first")) query += "&order=newest_first";
  return query;
}

}  // namespace

ExitCode PrintPostings(const Arguments& arguments, Client& client, const std::string& account) {
  Table table({"committed at", "transfer", "counterpart", "debit", "credit", "balance", "code", "reference"});
  const ListAddress list{absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(account), "/postings"),
                         FirstPage(arguments), arguments.Given("local") ? "&consistency=local" : ""};
  return ShowList(kName, arguments, client, list, &table,
                  [&](const boost::json::object& line, const boost::json::object& page) {
                    AddLine(line, JsonText(page, "asset"), &table);
                  });
}

}  // namespace paxledger
