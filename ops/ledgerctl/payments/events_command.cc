#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_document.h"
#include "base/limits.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/approval_words.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl events";
constexpr uint64_t kWaitSeconds = 10;  // below the 15 s after which many proxies give up
constexpr char kHelp[] = R"(Print or follow the event feed of a ledger.

Usage: ledgerctl events [flags]

Each committed transaction is printed once, on one line, in order within its shard. An id of another ledger is shown as LEDGER/ID.
The last line has a cursor. To continue from it, pass it to --cursor with the same --types and --account.
The types are payment, hold, hold_adjusted, hold_released, refund, refund_reversed, balance_low, hold_expiring, period_closed and
`refused` (a decline), and for scheduled transfers `plan`, `plan_voided` and `plan_lapsed` (expired). `refund` also selects refund_reversed.
`all` does not include annotated, approval_requested and approval_finished, so name them if you want them.
See docs/guides/events.md.

Examples:
  ledgerctl events --account alice --types all
  ledgerctl events --start newest --follow
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, for example because the cursor is too old
  2  the command line is wrong
  4  no node could process the request
)";

std::vector<Flag> EventFlags() {
  return WithConnectionFlags({
      {"follow", "", "", "keep waiting for new events until interrupted"},
      {"types", "all|TYPE,...", "",
       "the event types to show (default: transactions, without scheduled transfers)"},
      {"account", "ID", "", "only events of this account"},
      {"start", "WHERE", "oldest", "where to start without a cursor: oldest or newest"},
      {"cursor", "CURSOR", "", "continue from this cursor"},
      {"max", "N", "100", "show at most this many; 0 shows all; --follow ignores the default"},
      kAllFlag,
  });
}

/// "10.50 USD/2"
std::string Money(const boost::json::object& object, std::string_view name) {
  const std::string asset = JsonText(object, "asset");
  return absl::StrCat(JsonMoney(object, name, asset), " ", asset.empty() ? "minor units" : asset);
}

std::string ApprovalEventInWords(const boost::json::object& approval) {
  std::string words = absl::StrCat(JsonText(approval, "id"), "  ", JsonText(approval, "status"), "  ",
                                   JsonText(approval, "method"), " ", JsonText(approval, "path"));
  for (const auto& [label, text] :
       {std::pair("", AmountsInWords(approval)),
        std::pair("requested by ", JsonText(JsonObject(approval, "asked"), "person")),
        std::pair("decided by ", JsonText(JsonObject(approval, "decided"), "person")),
        std::pair("replaced by ", JsonText(approval, "replaced_by"))}) {
    if (!text.empty()) absl::StrAppend(&words, "  ", label, text);
  }
  return words;
}

/// Of an event that is no transaction.
std::string NoticeInWords(const boost::json::object& event, const QualifiedIds& ids) {
  if (event.contains("approval")) return ApprovalEventInWords(JsonObject(event, "approval"));
  if (event.contains("annotations"))
    return absl::StrCat(ids.Id("transaction_id"), "  version ", JsonInteger(event, "annotations_version"),
                        "  ", ExactJsonText(event.at("annotations")));
  if (event.contains("period")) return "through " + JsonText(JsonObject(event, "period"), "through");
  if (event.contains("threshold"))
    return absl::StrCat(ids.Id("transaction_id"), "  ", ids.Account("account", "account_ledger"), " has ",
                        Money(event, "balance"), ", below ", Money(event, "threshold"));
  return absl::StrCat(ids.Id("transfer_id"), "  ", ids.Debit(), " -> ", ids.Credit(), "  ",
                      Money(event, "amount"), "  ",
                      event.contains("expires_at") ? "expires at " + JsonText(event, "expires_at")
                                                   : JsonText(event, "refusal"));
}

void PrintEvent(const Arguments& arguments, const boost::json::value& value) {
  if (!value.is_object()) return;
  if (arguments.Given("json")) return WriteJson(ExactJsonText(value));
  const boost::json::object& event = value.get_object();
  const QualifiedIds of_event(event, arguments.Get("ledger"));
  const std::string head = event.contains("at")
                               ? absl::StrCat(JsonText(event, "at"), "  ", JsonText(event, "type"))
                               : JsonText(event, "committed_at");
  if (!event.contains("transaction")) return Say("%s  %s\n", head, NoticeInWords(event, of_event));
  const boost::json::object& transaction = JsonObject(event, "transaction");
  const std::string refusal = JsonText(transaction, "refusal");
  for (const boost::json::object& transfer : JsonObjects(transaction, "transfers")) {
    const QualifiedIds ids = of_event.Of(transaction).Of(transfer);
    const std::string what = MovesNothing(transfer) ? ids.Kind() : Money(transfer, "amount");
    Say("%s  %s  %s -> %s  %s%s%s\n", head, ids.Id("id"), ids.Debit(), ids.Credit(), what,
        refusal.empty() ? "" : "  ", refusal);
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
                                .timeout = absl::Seconds(kWaitSeconds + 30),
                                .server_deadline = absl::Seconds(kWaitSeconds + 5)}));
    if (!page.ok()) return ReportFailure(kName, page.status());
    const boost::json::array& events = JsonArray(*page, "data");
    for (const boost::json::value& event : events) PrintEvent(arguments, event);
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
  const absl::StatusOr<uint64_t> max = ListedMax(arguments);
  if (!max.ok()) return ReportUsage(kName, max.status());
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const bool unbounded = arguments.Given("follow") && !arguments.Given("max");
  return Follow(arguments, **client, unbounded ? UINT64_MAX : *max);
}

}  // namespace

CliCommand EventsCommand() {
  return {kName,
          kHelp,
          EventFlags(),
          kExitCodes,
          {{"", kEveryFlag, Run, {kAllOrMax, Excludes("start", "cursor")}}}};
}

}  // namespace paxledger
