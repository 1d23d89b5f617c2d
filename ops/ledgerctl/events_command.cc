#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/wire/json.h"
#include "base/limits.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/filters.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl events";
constexpr uint64_t kWaitSeconds = 20;
constexpr char kHelp[] = R"(ledgerctl events [flags]

Prints committed transactions, a line each, as the cluster's feed has them: every one once, in the order of each shard. The
last line names the cursor from which a later call goes on; give the same --types and --account with it.
Types: payment, hold, hold_released, refund, plan, plan_voided, refused, balance_low, hold_expiring, plan_lapsed, period_closed.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done; 1 refused (also: the cursor is too old); 2 wrong usage; 4 no data centre answers
)";

std::vector<Flag> EventFlags() {
  return WithConnectionFlags({
      {"follow", "", "", "go on waiting for more, until interrupted"},
      {"types", "all|TYPE,...", "", "these events, each with its type; else the transactions, without plans"},
      {"account", "ID", "", "only what concerns this account"},
      {"start", "WHERE", "oldest", "without a cursor: oldest or newest"},
      {"cursor", "CURSOR", "", "go on from here"},
      {"max", "N", "100", "at most so many; 0: all that there are; with --follow only where it is given"},
      kAllFlag,
  });
}

/// Of an event that is no transaction.
std::string NoticeInWords(const boost::json::object& event) {
  const auto text = [&](std::string_view name) { return JsonText(event, name); };
  const auto money = [&](std::string_view name) {
    return absl::StrCat(JsonMoney(event, name, text("asset")), " ", text("asset"));
  };
  if (event.contains("period")) return "through " + JsonText(JsonObject(event, "period"), "through");
  if (event.contains("threshold"))
    return absl::StrCat(text("transaction_id"), "  ", text("account"), " has ", money("balance"), ", below ",
                        money("threshold"));
  return absl::StrCat(text("transfer_id"), "  ", text("debit_account"), " -> ", text("credit_account"), "  ",
                      money("amount"), "  ",
                      event.contains("expires_at") ? "expires at " + text("expires_at") : text("refusal"));
}

void PrintTyped(const boost::json::object& event) {
  const std::string head = absl::StrCat(JsonText(event, "at"), "  ", JsonText(event, "type"));
  if (!event.contains("transaction")) return Say("%s  %s\n", head, NoticeInWords(event));
  const boost::json::object& transaction = JsonObject(event, "transaction");
  const std::string refusal = JsonText(transaction, "refusal");
  for (const boost::json::object& transfer : JsonObjects(transaction, "transfers")) {
    const std::string asset = JsonText(transfer, "asset");
    Say("%s  %s  %s -> %s  %s %s%s%s\n", head, JsonText(transfer, "id"), JsonText(transfer, "debit_account"),
        JsonText(transfer, "credit_account"), JsonMoney(transfer, "amount", asset),
        asset.empty() ? "minor units" : asset, refusal.empty() ? "" : "  ", refusal);
  }
}

void PrintEvent(const boost::json::value& value, const bool json) {
  if (!value.is_object()) return;
  if (json) {
    WriteJson(boost::json::serialize(value));
    return;
  }
  const boost::json::object& event = value.get_object();
  if (event.contains("at")) return PrintTyped(event);
  const boost::json::object& transaction = JsonObject(event, "transaction");
  for (const boost::json::value& item : JsonArray(transaction, "transfers")) {
    if (!item.is_object()) continue;
    const boost::json::object& transfer = item.get_object();
    Say("%s  %s  %s -> %s  %s %s\n", JsonText(event, "committed_at"), JsonText(transfer, "id"),
        JsonText(transfer, "debit_account"), JsonText(transfer, "credit_account"),
        JsonText(transfer, "amount"), JsonText(transfer, "asset"));
  }
}

/// Reads pages until there is no more, or for ever.
ExitCode Follow(const Arguments& arguments, Client& client, uint64_t left) {
  const bool follow = arguments.Given("follow");
  const bool json = arguments.Given("json");
  std::string cursor = arguments.Get("cursor");
  bool more = true;
  while (left > 0 && (more || follow)) {
    std::string target = absl::StrCat(LedgerPath(arguments),
                                      "/events?limit=", std::min<uint64_t>(left, limits::kPageItemsMax));
    target += QueryOf(arguments, {"types", "account"});
    if (follow) absl::StrAppend(&target, "&wait=", kWaitSeconds);
    if (cursor.empty()) {
      absl::StrAppend(&target, "&start=", UrlEncode(arguments.Get("start")));
    } else {
      absl::StrAppend(&target, "&cursor=", UrlEncode(cursor));
    }
    // The server waits by the parameter, longer than it takes for other answers.
    const absl::StatusOr<boost::json::object> page =
        ReadObject(client.Call({.target = std::move(target),
                                .timeout = absl::Seconds(2 * kWaitSeconds),
                                .server_deadline = absl::Seconds(kWaitSeconds + 5)}));
    if (!page.ok()) return ReportFailure(kName, page.status());
    const boost::json::array& events = JsonArray(*page, "data");
    for (const boost::json::value& event : events) PrintEvent(event, json);
    FlushOutput();
    left -= std::min<uint64_t>(left, events.size());
    cursor = JsonText(*page, "next_cursor");
    more = JsonTrue(*page, "has_more");
  }
  if (json) {
    std::string line = "{\"next_cursor\":";
    AppendJsonString(&line, cursor);
    WriteJson(absl::StrCat(line, ",\"has_more\":", more ? "true" : "false", "}"));
  } else {
    Say("next cursor: %s\n", cursor);
  }
  if (more) SayThereIsMore(kName);
  return ExitCode::kOk;
}

ExitCode Run(const Arguments& arguments) {
  if (!arguments.positional().empty())
    return ReportUsage(kName, absl::InvalidArgumentError("too many words"));
  const absl::StatusOr<uint64_t> max = ListedMax(arguments);
  if (!max.ok()) return ReportUsage(kName, max.status());
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const bool unbounded = arguments.Given("follow") && !arguments.Given("max");
  return Follow(arguments, **client, unbounded ? UINT64_MAX : *max);
}

}  // namespace

ExitCode RunEvents(const Words& words) {
  return RunCommand({kName, kHelp, EventFlags(), kExitCodes}, words, Run);
}

}  // namespace paxledger
