#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/decimal.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/filters.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/personal.h"
#include "ops/ledgerctl/refusal_words.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"
#include "ops/ledgerctl/transfer_writes.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl transfer";
constexpr absl::Duration kTimeout = absl::Seconds(30);
constexpr uint64_t kTransfersInAPage = 100;
constexpr char kHelp[] =
    R"(ledgerctl transfer post --debit ID --credit ID --amount DECIMAL    moves it now; with --execute-on, plans it for that day
ledgerctl transfer hold --debit ID --credit ID --amount DECIMAL    holds it until it is posted, voided or expired
ledgerctl transfer post ID [--amount DECIMAL [--keep-rest]]        posts a hold, or a part of it
ledgerctl transfer void ID                                         gives up a hold or a plan
ledgerctl transfer reverse ID                                      moves a posted transfer back, once
ledgerctl transfer reverse ID --amount DECIMAL | --rest            refunds a part, or what the parts have left
ledgerctl transfer transaction DEBIT,CREDIT,AMOUNT...              several, all or nothing
ledgerctl transfer get ID                                          shows one with its outcome
ledgerctl transfer personal ID                                     opens its sealed text
ledgerctl transfer list --account ID | --reference TEXT | --code TEXT | --status pending | ...    finds them; all that is given must fit

The same transfer again under the same --id is booked once, and shows the first outcome, at any data centre. Without --id every run
is a new transfer: running it twice pays twice. A DATE is a business day of the ledger, as 2026-03-31.
To find by metadata, words, amounts or refusals the ledger needs `ledgerctl ledger set --search`.

Flags:
)";
constexpr std::string_view kTransactionName = "ledgerctl transaction";
constexpr char kTransactionHelp[] = R"(ledgerctl transaction get ID
ledgerctl transaction reverse ID [TRANSFER=AMOUNT...]

Shows a transaction with its outcome and all of its transfers, or refunds them, all or nothing. `ledgerctl transfer transaction` posts one.
A TRANSFER is its id, or its number from 0. One that is not named is refunded in full; an AMOUNT of 0 leaves it out.
Without --id every run is a new refund.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done, or found; 1 refused, or not found; 2 wrong usage; 3 the outcome is not known: send it again with the
            same --id; 4 no data centre answers
)";

std::vector<Flag> WithWritingFlags(std::vector<Flag> own) {
  own.insert(own.end(),
             {{"id", "ID", "", "the new transfer's or transaction's id; else one is made and shown"},
              {"date", "DATE", "", "the business day that it counts for; else that of its commit"},
              {"concerns", "DATE", "", "of a correction: the day that it is about, which may be closed"},
              {"code", "TEXT", "", "what kind of transfer it is, for reports"},
              {"reference", "TEXT", "", "your own, as an invoice number"},
              {"dry-run", "", "", "show what would happen, and change nothing"}});
  return WithConnectionFlags(std::move(own));
}

std::vector<Flag> TransferFlags() {
  return WithWritingFlags({
      {"debit", "ID", "", "post, hold: the account that pays"},
      {"credit", "ID", "", "post, hold: the account that is paid"},
      {"amount", "DECIMAL", "",
       "as 10.50; of 'post ID': all that is held where it is absent; list: just so much"},
      {"up-to", "", "", "post: as much as the limits of both accounts allow, at most the amount"},
      {"timeout", "DURATION", "", "hold: until it expires, as 30m or 168h; else never"},
      {"notice", "DURATION", "", "hold: so long before it expires an event says so"},
      {"execute-on", "DATE", "", "post: the cluster pays on this day, and tries each hour until it can"},
      {"retry-until", "DATE", "", "with --execute-on: the last day on which it tries; else that one"},
      {"rest", "", "", "reverse: what earlier refunds have left"},
      {"subject", "ID", "", "the person whom it is about; list: that person's"},
      {"personal", "JSON", "", "an object, which is sealed with the subject's key"},
      {"keep-rest", "", "", "post ID: what is not posted stays held"},
      {"asset", "CODE/SCALE", "", "as USD/2; else the paying account's"},
      {"account", "ID", "", "list: on either side"},
      {"status", "STATUS", "",
       "list: pending, posted, voided, expired, refused, planned, executed or lapsed"},
      kMetadataFilterFlag,
      {"reference-prefix", "WORDS", "", "list: each begins a word of the reference"},
      {"amount-min", "DECIMAL", "",
       "list: at least so much; as --amount, it needs --account or --asset for its decimals"},
      {"amount-max", "DECIMAL", "", "list: at most so much"},
      {"on", "DATE", "", "list: of this business day"},
      {"from-date", "DATE", "", "list: of this one or a later one"},
      {"until-date", "DATE", "", "list: of this one or an earlier one"},
      {"follows", "ID", "", "list: the refunds and posts of this transfer, or the payment of this plan"},
      {"max", "N", "100", "list: at most so many; 0: all"},
      kAllFlag,
  });
}

std::string AmountOf(const boost::json::object& transfer, std::string_view name) {
  const absl::StatusOr<uint32_t> scale = AssetScale(JsonText(transfer, "asset"));
  return FormatDecimal(JsonAmount(transfer, name), scale.ok() ? *scale : 0);
}

void PrintTransfer(const boost::json::object& transfer) {
  Table table({"transfer", JsonText(transfer, "id")});
  for (const char* name : {"kind", "follows", "debit_account", "credit_account"}) {
    if (const std::string text = JsonText(transfer, name); !text.empty()) table.Add({name, text});
  }
  if (transfer.contains("amount")) table.Add({"amount", AmountOf(transfer, "amount")});
  for (const char* name : {"asset", "status", "refusal", "committed_at", "expires_at", "resolved_by",
                           "reversed_by", "code", "reference", "effective_date", "concerns", "execute_on",
                           "retry_until", "due_at", "last_refusal", "plan", "subject"}) {
    if (const std::string text = JsonText(transfer, name); !text.empty()) table.Add({name, text});
  }
  for (const char* name : {"posted_amount", "remaining_amount", "refunded_amount", "refundable_amount"}) {
    if (transfer.if_contains(name) != nullptr) table.Add({name, AmountOf(transfer, name)});
  }
  if (const int64_t tries = JsonInteger(transfer, "tries"); tries > 0)
    table.Add({"tries", absl::StrCat(tries)});
  if (const boost::json::object& figures = JsonObject(transfer, "refusal_figures"); !figures.empty()) {
    table.Add({"refused_at", JsonText(figures, "refused_at")});
    const std::string words = FiguresInWords(figures, JsonText(transfer, "asset"));
    if (!words.empty()) table.Add({"why", words});
  }
  WriteTable(table);
}

void PrintTransaction(const boost::json::object& transaction) {
  Say("transaction %s: %s\n", JsonText(transaction, "id"), JsonText(transaction, "status"));
  for (const char* name : {"refusal", "committed_at"}) {
    if (const std::string text = JsonText(transaction, name); !text.empty()) Say("%s: %s\n", name, text);
  }
  Table table({"transfer", "debit", "credit", "amount", "asset", "status"});
  for (const boost::json::value& value : JsonArray(transaction, "transfers")) {
    if (!value.is_object()) continue;
    const boost::json::object& transfer = value.get_object();
    table.Add({JsonText(transfer, "id"), JsonText(transfer, "debit_account"),
               JsonText(transfer, "credit_account"), AmountOf(transfer, "amount"),
               JsonText(transfer, "asset"), JsonText(transfer, "status")});
  }
  WriteTable(table);
}

ExitCode PrintAnswer(const Arguments& arguments, const ClientAnswer& answer,
                     std::string_view command = kName) {
  if (absl::IsDeadlineExceeded(answer.failure)) {
    ReportFailure(command, answer.failure);
    return ExitCode::kUnfinished;
  }
  if (const absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(command, status);
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  const absl::StatusOr<boost::json::object> record = ParseJsonObject(answer.body);
  if (!record.ok()) return ReportFailure(command, record.status());
  if (JsonTrue(*record, "dry_run")) Say("dry run: nothing was changed\n");
  if (record->if_contains("transfers") != nullptr) {
    PrintTransaction(*record);
  } else {
    PrintTransfer(*record);
  }
  return ExitCode::kOk;
}

/// `asset`: of the write, where that is known.
void TellFigures(std::string_view command, const Arguments& arguments, Client& client,
                 const ClientAnswer& answer, std::string asset) {
  const boost::json::object problem = ParseJsonObject(answer.body).value_or(boost::json::object());
  const Words& given = arguments.positional();
  std::string known_by;
  if (problem.contains("limit")) known_by = "/accounts/" + UrlEncode(JsonText(problem, "account"));
  if (problem.contains("paid") && given.size() > 1) known_by = "/transfers/" + UrlEncode(given[1]);
  if (asset.empty() && !known_by.empty()) {
    const ClientAnswer read =
        client.Call({.target = LedgerPath(arguments) + known_by, .timeout = absl::Seconds(5)});
    asset = JsonText(ReadObject(read).value_or(boost::json::object()), "asset");
  }
  if (const std::string words = FiguresInWords(problem, asset); !words.empty())
    Complain("%s: %s\n", command, words);
}

ExitCode Send(const Arguments& arguments, Client& client, absl::StatusOr<TransferWrite> write,
              std::string_view command = kName) {
  if (absl::IsInvalidArgument(write.status())) return ReportUsage(command, write.status());
  if (!write.ok()) return ReportFailure(command, write.status());
  const ClientAnswer answer = client.Call(std::move(write->request));
  if (absl::IsUnknown(AnswerStatus(answer))) {
    Complain("%s: it is not known yet whether this was booked: run the same command again%s%s\n", command,
             write->id.empty() ? "" : ", with --id ", write->id);
  } else if (!AnswerStatus(answer).ok() && !write->id.empty()) {
    Complain("%s: id %s\n", command, write->id);
  }
  const ExitCode code = PrintAnswer(arguments, answer, command);
  if (code == ExitCode::kRefused) TellFigures(command, arguments, client, answer, write->asset);
  return code;
}

/// Errors: kInvalidArgument  the command line is wrong; others: the account cannot be read
absl::StatusOr<std::string> FiltersOf(const Arguments& arguments, Client& client) {
  absl::StatusOr<std::string> filters = MetadataQuery(arguments);
  if (!filters.ok()) return filters;
  *filters += QueryOf(arguments, {"account", "status", "code", "reference", "reference-prefix", "on",
                                  "from-date", "until-date", "follows", "subject"});
  if (QueryOf(arguments, {"amount", "amount-min", "amount-max"}).empty()) return filters;
  if (!arguments.Given("account") && !arguments.Given("asset"))
    return absl::InvalidArgumentError(
        "an amount needs --account or --asset, which says how many decimals it has");
  const absl::StatusOr<std::string> asset = FindAsset(arguments, client, arguments.Get("account"));
  if (!asset.ok()) return asset.status();
  for (const auto& [flag, parameter] : {std::pair("amount", "amount"), std::pair("amount-min", "amount_min"),
                                        std::pair("amount-max", "amount_max")}) {
    if (!arguments.Given(flag)) continue;
    const absl::StatusOr<Uint128> amount = InMinorUnits(arguments.Get(flag), *asset);
    if (!amount.ok()) return amount.status();
    absl::StrAppend(&*filters, "&", parameter, "=", FormatDecimal(*amount, 0));
  }
  return filters;
}

std::vector<std::string> RowOf(const boost::json::object& t) {
  const boost::json::object& figures = JsonObject(t, "refusal_figures");
  const std::string refusal = JsonText(t, "refusal");
  std::vector<std::string> row = {
      refusal.empty() ? JsonText(t, "committed_at") : JsonText(figures, "refused_at"),
      JsonText(t, "id"),
      JsonText(t, "debit_account"),
      JsonText(t, "credit_account"),
      AmountOf(t, "amount"),
      JsonText(t, "asset"),
      refusal.empty() ? JsonText(t, "status") : refusal,
      JsonText(t, "reference")};
  if (!refusal.empty()) row.push_back(FiguresInWords(figures, JsonText(t, "asset")));
  return row;
}

ExitCode PrintList(const Arguments& arguments, Client& client) {
  const absl::StatusOr<uint64_t> max = ListedMax(arguments);
  if (!max.ok()) return ReportUsage(kName, max.status());
  const absl::StatusOr<std::string> filters = FiltersOf(arguments, client);
  if (absl::IsInvalidArgument(filters.status())) return ReportUsage(kName, filters.status());
  if (!filters.ok()) return ReportFailure(kName, filters.status());
  std::vector<std::string> header(
      {"committed at", "transfer", "debit", "credit", "amount", "asset", "status", "reference"});
  if (arguments.Get("status") == "refused") {
    header.front() = "refused at";
    header.emplace_back("why");
  }
  Table table(std::move(header));
  // With --json each line is a transfer, so the last one says whether there is more.
  std::optional<boost::json::object> last;
  const absl::StatusOr<bool> more =
      WalkList(client, {LedgerPath(arguments) + "/transfers", *filters, "", kTransfersInAPage}, *max,
               [&](const boost::json::object& t, const auto&) {
                 if (arguments.Given("json")) {
                   if (last.has_value()) WriteJson(boost::json::serialize(*last));
                   last = t;
                   return;
                 }
                 table.Add(RowOf(t));
               });
  if (!last.has_value() && arguments.Given("json") && more.value_or(false)) last.emplace();
  if (last.has_value()) {
    (*last)["has_more"] = more.value_or(true);
    WriteJson(boost::json::serialize(*last));
  }
  if (!more.ok()) return ReportFailure(kName, more.status());
  if (!arguments.Given("json")) WriteTable(table);
  if (*more) SayThereIsMore(kName);
  return ExitCode::kOk;
}

/// What is wrong with the words; empty: nothing.
std::string WrongWords(const Arguments& arguments) {
  const std::vector<std::string>& given = arguments.positional();
  const std::string verb = given.empty() ? "" : given[0];
  if (verb == "post" && given.size() <= 2) return "";
  if (verb == "hold" && given.size() == 1) return "";
  if ((verb == "void" || verb == "reverse" || verb == "get" || verb == "personal") && given.size() == 2)
    return "";
  if (verb == "transaction" || (verb == "list" && given.size() == 1)) return "";
  return "'post', 'hold', 'post ID', 'void ID', 'reverse ID', 'transaction DEBIT,CREDIT,AMOUNT...', 'get "
         "ID', "
         "'personal ID' or "
         "'list' is needed";
}

/// What would be left out in silence: money would move at once, or in full.
absl::Status CheckFlags(const Arguments& arguments) {
  const std::string& verb = arguments.positional()[0];
  const bool is_new = verb == "transaction" || (verb != "list" && arguments.positional().size() == 1);
  absl::Status status = CheckPersonal(arguments);
  for (const char* name : {"date", "concerns", "execute-on", "retry-until"}) {
    if (arguments.Given(name) && arguments.Get(name).empty())
      status.Update(absl::InvalidArgumentError(absl::StrCat("--", name, " is a date, as 2026-03-31")));
  }
  if (verb != "post" || !is_new)
    status.Update(arguments.Forbid({"execute-on", "retry-until"}, "'post' of a new transfer"));
  if (verb != "hold") status.Update(arguments.Forbid({"notice"}, "'hold'"));
  if (verb != "reverse") status.Update(arguments.Forbid({"rest"}, "'reverse ID'"));
  if (verb == "void" || verb == "list")
    status.Update(arguments.Forbid({"date", "concerns"}, "what moves money; 'list' takes --on"));
  if (!is_new) status.Update(arguments.Forbid({"personal"}, "new transfers"));
  if (verb == "list") return status;
  if (!is_new) status.Update(arguments.Forbid({"subject"}, "new transfers, and 'list'"));
  status.Update(arguments.Forbid({"on", "from-date", "until-date"},
                                 "'list'; --date dates a transfer, --execute-on plans one"));
  status.Update(
      arguments.Forbid({"metadata", "reference-prefix", "amount-min", "amount-max", "follows"}, "'list'"));
  return status;
}

ExitCode Run(const Arguments& arguments) {
  if (const std::string wrong = WrongWords(arguments); !wrong.empty())
    return ReportUsage(kName, absl::InvalidArgumentError(wrong));
  if (const absl::Status flags = CheckFlags(arguments); !flags.ok()) return ReportUsage(kName, flags);
  absl::StatusOr<std::unique_ptr<Client>> connected = Connect(arguments, 1);
  if (!connected.ok()) return ReportUsage(kName, connected.status());
  Client& client = **connected;
  const std::vector<std::string>& given = arguments.positional();
  const std::string& verb = given[0];
  if (verb == "list") return PrintList(arguments, client);
  if (verb == "personal") return PrintPersonal(kName, arguments, client, "transfers", given[1]);
  if (verb == "transaction")
    return Send(arguments, client, WriteTransaction(arguments, client, {given.begin() + 1, given.end()}));
  if (given.size() == 1) return Send(arguments, client, WritePayment(arguments, client, verb));
  if (verb != "get") return Send(arguments, client, WriteFollowUp(arguments, client, verb, given[1]));
  return PrintAnswer(
      arguments,
      client.Call({.target = absl::StrCat(LedgerPath(arguments), "/transfers/", UrlEncode(given[1])),
                   .timeout = kTimeout}));
}

ExitCode OfTransaction(const Arguments& arguments) {
  const std::vector<std::string>& given = arguments.positional();
  const bool reverses = given.size() >= 2 && given[0] == "reverse";
  if (!reverses && (given.size() != 2 || given[0] != "get"))
    return ReportUsage(kTransactionName, absl::InvalidArgumentError("'get ID' or 'reverse ID' is needed"));
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kTransactionName, client.status());
  if (reverses) {
    return Send(arguments, **client,
                WriteTransactionRefund(arguments, **client, given[1], {given.begin() + 2, given.end()}),
                kTransactionName);
  }
  return PrintAnswer(
      arguments,
      (*client)->Call({.target = absl::StrCat(LedgerPath(arguments), "/transactions/", UrlEncode(given[1])),
                       .timeout = kTimeout}),
      kTransactionName);
}

}  // namespace

ExitCode RunTransaction(const Words& words) {
  return RunCommand({kTransactionName, kTransactionHelp, WithWritingFlags({}), kExitCodes}, words,
                    OfTransaction);
}

ExitCode RunTransfer(const Words& words) {
  return RunCommand({kName, kHelp, TransferFlags(), kExitCodes}, words, Run);
}

}  // namespace paxledger
