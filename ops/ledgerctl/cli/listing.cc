#include "ops/ledgerctl/cli/listing.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/exact_json.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr absl::Duration kPageTimeout = absl::Seconds(30);
constexpr int kEmptyPagesMax = 20;

}  // namespace

absl::StatusOr<uint64_t> ListedMax(const Arguments& arguments) {
  absl::StatusOr<uint64_t> max = arguments.GetNumber("max", 0, UINT32_MAX);
  if (max.ok() && (*max == 0 || arguments.Given("all"))) *max = UINT64_MAX;
  return max;
}

void SayThereIsMore(std::string_view command) {
  Complain("%s: there are more results: use --all to list them\n", command);
}

absl::StatusOr<bool> WalkList(Client& client, const ListAddress& list, uint64_t max, EachListed each) {
  const bool all = max == UINT64_MAX;
  int empty_pages = 0;
  for (std::string query = list.first_query; max > 0;) {
    const absl::StatusOr<boost::json::object> page = ReadObject(
        CallRead(client, {.target = absl::StrCat(list.path, "?limit=", std::min(max, list.page_items_max),
                                                 query, list.every_query),
                          .timeout = kPageTimeout,
                          .server_deadline = list.server_deadline}));
    if (!page.ok()) return page.status();
    if (list.on_page) list.on_page(*page);
    for (const boost::json::value& item : JsonArray(*page, "data")) {
      if (max == 0) return true;
      if (!item.is_object()) continue;
      --max;
      each(item.get_object(), *page);
    }
    if (!JsonTrue(*page, "has_more")) return false;
    empty_pages = JsonArray(*page, "data").empty() ? empty_pages + 1 : 0;
    if (!all && empty_pages >= kEmptyPagesMax && page->contains("searched_to")) {
      Complain("searched back to %s\n", JsonText(*page, "searched_to"));
      return true;
    }
    query = "&cursor=" + UrlEncode(JsonText(*page, "next_cursor"));
  }
  return true;
}

ExitCode ShowList(std::string_view command, const Arguments& arguments, Client& client,
                  const ListAddress& list, TextTable* table, EachListed add_row) {
  const absl::StatusOr<uint64_t> max = ListedMax(arguments);
  if (!max.ok()) return ReportUsage(command, max.status());
  std::string data;
  boost::json::object head;
  ListAddress noting = list;
  noting.on_page = [&](const boost::json::object& page) {
    if (list.on_page) list.on_page(page);
    for (const char* name : {"at", "on", "final", "balances"}) {
      if (page.contains(name)) head.emplace(name, page.at(name));
    }
  };
  const absl::StatusOr<bool> more =
      WalkList(client, noting, *max, [&](const boost::json::object& item, const boost::json::object& page) {
        if (!arguments.Given("json")) return add_row(item, page);
        absl::StrAppend(&data, data.empty() ? "" : ",", ExactJsonText(item));
      });
  if (!more.ok()) return ReportFailure(command, more.status());
  if (arguments.Given("json")) {
    std::string begun = ExactJsonText(head);
    begun.pop_back();
    WriteJson(absl::StrCat(begun, head.empty() ? "" : ",", "\"data\":[", data,
                           "],\"has_more\":", *more ? "true" : "false", "}"));
  } else {
    WriteTable(*table);
  }
  if (*more) SayThereIsMore(command);
  return ExitCode::kOk;
}

}  // namespace paxledger
