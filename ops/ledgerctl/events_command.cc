#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/wire/json.h"
#include "base/limits.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl events";
constexpr uint64_t kWaitSeconds = 20;
constexpr char kHelp[] = R"(ledgerctl events [flags]

Prints committed transactions, a line each, as the cluster's feed has them: every one once, in the order of each shard. The
last line names the cursor from which a later call goes on.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done; 1 refused (also: the cursor is too old); 2 wrong usage; 4 no data centre answers
)";

std::vector<Flag> EventFlags() {
  return WithConnectionFlags({
      {"follow", "", "", "go on waiting for more, until interrupted"},
      {"start", "WHERE", "oldest", "without a cursor: oldest or newest"},
      {"cursor", "CURSOR", "", "go on from here"},
      {"max", "N", "100", "at most so many; 0: all that there are; with --follow only where it is given"},
      kAllFlag,
  });
}

void PrintEvent(const boost::json::value& value, const bool json) {
  if (!value.is_object()) return;
  if (json) {
    WriteJson(boost::json::serialize(value));
    return;
  }
  const boost::json::object& event = value.get_object();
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
