#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/json/json_fields.h"
#include "base/text/decimal.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/approval_words.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl approval";
constexpr char kHelp[] = R"(Review requests that need a second person's approval.

Usage: ledgerctl approval COMMAND [flags]

A request expires if nobody approves it within 24 hours. See docs/guides/approvals.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected or needs approval, or the approved request failed
  2  the command line is wrong
  3  the outcome is not known: run the same command again
  4  no node could process the request
)";

std::string PathOf(const Arguments& arguments) {
  return absl::StrCat(LedgerPath(arguments), "/approvals/", UrlEncode(arguments.positional()[1]));
}

std::string ActInWords(const boost::json::object& act) {
  const std::string remark = JsonText(act, "remark");
  return absl::StrCat(JsonText(act, "person"), " with ", JsonText(act, "caller"), " at ", JsonText(act, "at"),
                      remark.empty() ? "" : ": ", remark);
}

/// An approval stores the earlier name of a route that has two.
std::string RequestInWords(const boost::json::object& approval) {
  std::string request = absl::StrCat(JsonText(approval, "method"), " ", JsonText(approval, "path"));
  for (const auto& [earlier, name] : {std::pair("/reverse", "/refund"), std::pair("/post", "/capture")}) {
    if (request.starts_with("POST ") && request.ends_with(earlier))
      return absl::StrCat(absl::StripSuffix(request, earlier), name);
  }
  return request;
}

void PrintApproval(const boost::json::object& approval) {
  TextTable table({"approval", JsonText(approval, "id")});
  table.Add({"status", JsonText(approval, "status")});
  if (const std::string next = JsonText(approval, "replaced_by"); !next.empty())
    table.Add(
        {"replaced by", next + " (the request would have moved more than was approved; nothing was booked)"});
  table.Add({"requested by", ActInWords(JsonObject(approval, "asked"))});
  table.Add({"request", RequestInWords(approval)});
  for (const auto& member : JsonObject(approval, "request")) {
    if (member.key() == "partly_hidden") {
      table.Add({"not shown", "the parts of the body that belong to ledgers that you cannot access"});
    } else {
      table.Add({std::string(member.key()), ExactJsonText(member.value())});
    }
  }
  if (const std::string amounts = AmountsInWords(approval); !amounts.empty()) table.Add({"amounts", amounts});
  table.Add({"reason", ReasonInWords(approval)});
  table.Add({"digest", JsonText(approval, "digest")});
  if (approval.contains("decided")) {
    table.Add({"decided by", ActInWords(JsonObject(approval, "decided"))});
  } else {
    table.Add({"expires at", JsonText(approval, "expires_at")});
  }
  if (const boost::json::object& outcome = JsonObject(approval, "outcome"); !outcome.empty())
    table.Add({"outcome", absl::StrCat(JsonInteger(outcome, "status"), " ", JsonText(outcome, "code"))});
  WriteTable(table);
}

void ExplainFailedApproval(const boost::json::object& approval) {
  const std::string next = JsonText(approval, "replaced_by");
  if (next.empty())
    return Complain("%s: the request was approved, but failed with %s; nothing was changed\n", kName,
                    JsonText(JsonObject(approval, "outcome"), "code"));
  Complain(
      "%s: nothing was booked, because the request would now move more than was approved\n"
      "A new approval has the new amounts. To review it, run: ledgerctl approval get %s --ledger %s\n",
      kName, next, JsonText(approval, "ledger"));
}

/// `print`: for people.
ExitCode PrintAnswer(const Arguments& arguments, const ClientAnswer& answer,
                     void (*print)(const boost::json::object&)) {
  const absl::StatusOr<boost::json::object> object = ReadObject(answer);
  if (!object.ok()) return ReportFailure(kName, object.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    print(*object);
  }
  const bool has_failed = arguments.positional()[0] == "approve" && JsonText(*object, "status") == "failed";
  if (has_failed) ExplainFailedApproval(*object);
  return has_failed ? ExitCode::kRefused : ExitCode::kOk;
}

ExitCode Decide(const Arguments& arguments, Client& client) {
  if (arguments.positional()[0] == "approve" && !arguments.Given("digest"))
    return ReportUsage(
        kName,
        absl::InvalidArgumentError(
            "--digest is needed: run `ledgerctl approval get ID` to review the request and see its digest"));
  ClientRequest request{.method = HttpMethod::kPost,
                        .target = absl::StrCat(PathOf(arguments), "/", arguments.positional()[0])};
  JsonFields(&request.body)
      .TextIfAny("digest", arguments.Get("digest"))
      .TextIfAny("remark", arguments.Get("remark"));
  return PrintAnswer(arguments, client.Call(std::move(request)), PrintApproval);
}

ExitCode List(const Arguments& arguments, Client& client) {
  const std::string& status = arguments.Get("status");
  const ListAddress list{LedgerPath(arguments) + "/approvals",
                         status == "any" ? "" : "&status=" + UrlEncode(status)};
  TextTable table({"id", "status", "requested at", "person", "request", "amounts", "reason"});
  return ShowList(kName, arguments, client, list, &table,
                  [&](const boost::json::object& approval, const auto&) {
                    const boost::json::object& asked = JsonObject(approval, "asked");
                    const std::string next = JsonText(approval, "replaced_by");
                    table.Add({JsonText(approval, "id"),
                               JsonText(approval, "status") + (next.empty() ? "" : ", replaced by " + next),
                               JsonText(asked, "at"), JsonText(asked, "person"), RequestInWords(approval),
                               AmountsInWords(approval), ReasonInWords(approval)});
                  });
}

/// A rule that is on or off.
struct SwitchRule {
  std::string_view word;
  std::string_view field;
  std::string_view meaning;
};
constexpr SwitchRule kSwitchRules[] = {
    {"chart", "chart", "changing the chart of accounts needs approval"},
    {"periods", "periods", "closing a period needs approval"},
    {"platform-keys", "platform_keys",
     "API keys for several ledgers need approval here, and in no other ledger"},
    {"reconciliation", "reconciliation", "changing an account's reconciliation settings needs approval"},
};

void PrintRules(const boost::json::object& rules) {
  const boost::json::object& amounts = JsonObject(rules, "amounts");
  for (const auto& member : amounts) {
    const std::string asset(member.key());
    Say("refunds and limits in %s need approval at %s or more\n", asset, JsonMoney(amounts, asset, asset));
  }
  bool has_rules = !amounts.empty();
  for (const SwitchRule& rule : kSwitchRules) {
    if (!JsonTrue(rules, rule.field)) continue;
    Say("%s\n", std::string(rule.meaning));
    has_rules = true;
  }
  if (!has_rules) Say("nothing needs approval in ledger %s\n", JsonText(rules, "ledger"));
}

absl::StatusOr<std::string> RulesBody(const Words& requests) {
  if (requests == Words{"none"}) return "{}";
  boost::json::object amounts;
  for (const std::string& requested : requests) {
    if (std::ranges::count(kSwitchRules, requested, &SwitchRule::word) != 0) continue;
    const size_t equals = requested.find('=');
    const std::string asset = requested.substr(0, equals);
    if (equals == std::string::npos || !IsAsset(asset) || amounts.contains(asset))
      return absl::InvalidArgumentError(absl::StrCat(
          "'", requested,
          "' must be 'periods', 'chart', 'platform-keys', 'reconciliation' or ASSET=AMOUNT, such as "
          "USD/2=1000.00, and each asset may appear only once"));
    const absl::StatusOr<Uint128> amount = InMinorUnits(requested.substr(equals + 1), asset);
    if (!amount.ok()) return amount.status();
    amounts[asset] = FormatDecimal(*amount, 0);
  }
  std::string body;
  {
    JsonFields to(&body);
    to.Json("amounts", ExactJsonText(amounts));
    // An earlier release rejects the newer fields, even if they are false.
    for (const SwitchRule& rule : kSwitchRules) {
      const bool is_on = std::ranges::count(requests, rule.word) != 0;
      if (is_on || rule.field == "periods") to.Flag(rule.field, is_on);
    }
  }
  return body;
}

ExitCode Rules(const Arguments& arguments, Client& client) {
  const std::string path = LedgerPath(arguments) + "/four-eyes";
  const Words requests(arguments.positional().begin() + 1, arguments.positional().end());
  if (requests.empty()) return PrintAnswer(arguments, client.Call({.target = path}), PrintRules);
  const absl::StatusOr<std::string> body = RulesBody(requests);
  if (!body.ok()) return ReportUsage(kName, body.status());
  return PrintAnswer(arguments, client.Call({.method = HttpMethod::kPut, .target = path, .body = *body}),
                     PrintRules);
}

ExitCode Show(const Arguments& arguments, Client& client) {
  return PrintAnswer(arguments, client.Call({.target = PathOf(arguments)}), PrintApproval);
}

}  // namespace

CliCommand ApprovalCommand() {
  const std::vector<Flag> flags = WithConnectionFlags({
      {"digest", "DIGEST", "", "the digest of the request, from `approval get`"},
      {"remark", "TEXT", "", "the reason for your decision"},
      {"status", "STATUS", "pending", "pending, approved, done, failed, declined, expired or any"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
  });
  return {kName,
          kHelp,
          flags,
          kExitCodes,
          {
              {"list", "status max all", List, {kAllOrMax}},
              {"get|show ID", "", Show},
              {"approve ID", "digest remark", Decide},
              {"decline ID", "digest remark", Decide},
              {"rules [RULE...]", "", Rules},
          }};
}

}  // namespace paxledger
