#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl webhook";
constexpr size_t kRevivedAtOnce = 100;
constexpr char kHelp[] = R"(Send the events of a ledger to a URL.

Usage: ledgerctl webhook COMMAND [flags]

Events are delivered at least once, and in order for each account. See docs/guides/webhooks.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or the item was not found
  2  the command line is wrong
  3  the outcome is not known
  4  no node could process the request
)";

std::vector<Flag> WebhookFlags() {
  return WithConnectionFlags({
      {"url", "URL", "", "the URL that receives the events"},
      {"types", "A,B", "", "the event types to send, such as payment,refund (default: all except approvals)"},
      {"ledgers", "A,B*", "", "send the events of these ledgers; a final * matches any suffix"},
      {"account", "ID", "", "only events of this account"},
      {"unordered", "A,B", "", "accounts whose events may arrive in any order"},
      {"max-events", "N", "", "the most events in one message, up to 256 (initially 1)"},
      {"hold-for", "DURATION", "",
       "how long a rejected event delays later events of its accounts (initially 1h)"},
      {"overlap", "DURATION", "24h", "how long messages are also signed with the old secret; 0 ends it now"},
      {"from", "TIME", "", "send all events since this time"},
      {"dead-letters", "", "", "send each dead letter once more"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
  });
}

std::string PathOf(const Arguments& arguments) {
  return absl::StrCat(LedgerPath(arguments), "/webhooks/", UrlEncode(arguments.positional()[1]));
}

absl::Status AddSeconds(const Arguments& arguments, std::string_view flag, std::string_view name,
                        JsonFields& to) {
  if (!arguments.Given(flag)) return absl::OkStatus();
  const absl::StatusOr<absl::Duration> time =
      arguments.Get(flag) == "0" ? absl::ZeroDuration() : arguments.GetDuration(flag);
  if (time.ok()) to.Number(name, absl::ToInt64Seconds(*time));
  return time.status();
}

absl::Status AddSettings(const Arguments& arguments, JsonFields& to) {
  to.TextIfAny("url", arguments.Get("url")).TextIfAny("account", arguments.Get("account"));
  for (const char* list : {"types", "ledgers", "unordered"}) {
    const std::vector<std::string> names = absl::StrSplit(arguments.Get(list), ',', absl::SkipEmpty());
    if (arguments.Given(list)) to.TextList(list, names);
  }
  if (arguments.Given("max-events")) {
    const absl::StatusOr<uint64_t> most = arguments.GetNumber("max-events", 1, 256);
    if (!most.ok()) return most.status();
    to.Number("max_events", *most);
  }
  return AddSeconds(arguments, "hold-for", "hold_for_seconds", to);
}

absl::StatusOr<ClientRequest> RequestOf(const Arguments& arguments, const std::string& verb) {
  if (verb == "get" || verb == "show") return ClientRequest{.target = PathOf(arguments)};
  if (verb == "end") return ClientRequest{.method = HttpMethod::kDelete, .target = PathOf(arguments)};
  ClientRequest request{.method = HttpMethod::kPatch, .target = PathOf(arguments)};
  absl::Status status;
  {
    JsonFields to(&request.body);
    if (verb == "create") to.Text("id", arguments.positional()[1]);
    if (verb == "pause" || verb == "resume") to.Text("status", verb == "pause" ? "paused" : "active");
    to.TextIfAny("from", arguments.Get("from"));
    status = AddSettings(arguments, to);
    status.Update(AddSeconds(arguments, "overlap", "overlap_seconds", to));
  }
  if (!status.ok()) return status;
  if (verb == "create") request.target = LedgerPath(arguments) + "/webhooks";
  if (verb == "rotate" || verb == "replay") request.target += "/" + verb;
  if (verb == "create" || verb == "rotate" || verb == "replay") request.method = HttpMethod::kPost;
  // A second rotation would end the secret that the receiver has.
  if (verb == "rotate") request.repeat = Repeat::kNever;
  return request;
}

std::string Joined(const boost::json::object& object, std::string_view name) {
  return absl::StrJoin(JsonArray(object, name), ",", [](std::string* out, const boost::json::value& one) {
    if (one.is_string()) out->append(one.get_string().c_str());
  });
}

ExitCode Print(const Arguments& arguments, const ClientAnswer& answer) {
  const absl::StatusOr<boost::json::object> webhook = ReadObject(answer);
  if (!webhook.ok()) return ReportFailure(kName, webhook.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  TextTable table({"webhook", JsonText(*webhook, "id")});
  const auto add = [&](const char* name, const std::string& text) {
    if (!text.empty()) table.Add({name, text});
  };
  for (const char* name : {"status", "url", "account", "secret", "old_secret_until", "events_gone_until"})
    add(name, JsonText(*webhook, name));
  for (const char* name : {"types", "ledgers", "unordered"}) add(name, Joined(*webhook, name));
  for (const char* name : {"max_events", "hold_for_seconds"})
    add(name, std::to_string(JsonInteger(*webhook, name)));
  const boost::json::object& delivery = JsonObject(*webhook, "delivery");
  for (const char* name : {"sender", "delivered_until", "trouble", "trouble_since"})
    add(name, JsonText(delivery, name));
  add("dead_letters", std::to_string(JsonInteger(delivery, "dead_letters")));
  WriteTable(table);
  return ExitCode::kOk;
}

ExitCode List(const Arguments& arguments, Client& client) {
  TextTable table({"webhook", "status", "sender", "delivered until", "dead letters", "last error", "url"});
  return ShowList(kName, arguments, client, {LedgerPath(arguments) + "/webhooks", "", "", 100}, &table,
                  [&](const boost::json::object& webhook, const auto&) {
                    const boost::json::object& delivery = JsonObject(webhook, "delivery");
                    table.Add({JsonText(webhook, "id"), JsonText(webhook, "status"),
                               JsonText(delivery, "sender"), JsonText(delivery, "delivered_until"),
                               std::to_string(JsonInteger(delivery, "dead_letters")),
                               JsonText(delivery, "trouble"), JsonText(webhook, "url")});
                  });
}

ExitCode ListDeadLetters(const Arguments& arguments, Client& client) {
  TextTable table({"at", "event", "type", "transaction", "status", "last error"});
  return ShowList(kName, arguments, client, {PathOf(arguments) + "/dead-letters"}, &table,
                  [&](const boost::json::object& letter, const auto&) {
                    table.Add({JsonText(letter, "at"), JsonText(letter, "event_id"), JsonText(letter, "type"),
                               QualifiedIds(letter, arguments.Get("ledger")).Id("transaction_id"),
                               JsonText(letter, "status"), JsonText(letter, "trouble")});
                  });
}

ExitCode ReplayDeadLetters(const Arguments& arguments, Client& client) {
  std::vector<std::string> ids;
  const absl::StatusOr<bool> listed = WalkList(client, {PathOf(arguments) + "/dead-letters"}, UINT64_MAX,
                                               [&](const boost::json::object& letter, const auto&) {
                                                 if (JsonText(letter, "status") != "received")
                                                   ids.push_back(JsonText(letter, "id"));
                                               });
  if (!listed.ok()) return ReportFailure(kName, listed.status());
  const size_t all = ids.size();
  // The newest first: the oldest may be kept no more.
  while (!ids.empty()) {
    const std::vector<std::string> some(
        ids.end() - static_cast<std::ptrdiff_t>(std::min(ids.size(), kRevivedAtOnce)), ids.end());
    ids.resize(ids.size() - some.size());
    std::string body;
    JsonFields(&body).TextList("dead_letters", some);
    const absl::Status replayed = PostRecord(client, PathOf(arguments) + "/replay", std::move(body));
    if (!replayed.ok() && ids.size() + some.size() < all) {
      Complain("%s: only %d of %d dead letters are known to be queued for redelivery: %s\n", kName,
               all - ids.size() - some.size(), all, replayed.message());
      return ExitCode::kUnfinished;
    }
    if (!replayed.ok()) return ReportFailure(kName, replayed);
  }
  if (arguments.Given("json")) {
    WriteJson(absl::StrCat(R"({"replayed":)", all, "}"));
  } else {
    Say("dead letters queued for redelivery: %d\n", all);
  }
  return ExitCode::kOk;
}

/// The subcommands that are one request.
ExitCode Send(const Arguments& arguments, Client& client) {
  absl::StatusOr<ClientRequest> request = RequestOf(arguments, arguments.positional()[0]);
  if (!request.ok()) return ReportUsage(kName, request.status());
  return Print(arguments, CallAtLiveEndpoint(client, *std::move(request)));
}

ExitCode Create(const Arguments& arguments, Client& client) {
  if (!arguments.Given("url")) return ReportUsage(kName, absl::InvalidArgumentError("--url is needed"));
  return Send(arguments, client);
}

ExitCode Replay(const Arguments& arguments, Client& client) {
  if (arguments.Given("dead-letters")) return ReplayDeadLetters(arguments, client);
  if (arguments.Given("from")) return Send(arguments, client);
  return ReportUsage(kName, absl::InvalidArgumentError("one of --from and --dead-letters is needed"));
}

}  // namespace

CliCommand WebhookCommand() {
  return {kName,
          kHelp,
          WebhookFlags(),
          kExitCodes,
          {
              {"create ID", "url types ledgers account unordered max-events hold-for", Create},
              {"list", "max all", List, {kAllOrMax}},
              {"get|show ID", "", Send},
              {"change ID", "url unordered max-events hold-for", Send},
              {"pause ID", "", Send},
              {"resume ID", "", Send},
              {"rotate ID", "overlap", Send},
              {"dead-letters ID", "max all", ListDeadLetters, {kAllOrMax}},
              {"replay ID", "from dead-letters", Replay, {Excludes("from", "dead-letters")}},
              {"end ID", "", Send},
          }};
}

}  // namespace paxledger
