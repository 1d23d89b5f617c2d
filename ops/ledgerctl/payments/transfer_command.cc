#include <optional>
#include <utility>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "base/text/decimal.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/personal.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/refusal_words.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/payments/declined_account.h"
#include "ops/ledgerctl/payments/transfer_writes.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl transfer";
constexpr absl::Duration kTimeout = absl::Seconds(30);
constexpr uint64_t kTransfersInAPage = 100;
constexpr char kHelp[] = R"(Create, hold, capture, void, refund and find transfers.

Usage: ledgerctl transfer COMMAND [flags]

These older forms still work: `post` (create), `post ID` (capture), `reverse` (refund) and `transaction` (ledgerctl transaction create).
See docs/guides/payments.md.
)";
constexpr std::string_view kTransactionName = "ledgerctl transaction";
constexpr char kTransactionHelp[] = R"(Book or refund several transfers atomically.

Usage: ledgerctl transaction COMMAND [flags]

See docs/guides/payments.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was declined or rejected, or the item was not found
  2  the command line is wrong
  3  the outcome is not known: run it again with the same --id, or cancel that id
  4  no node could process the request
)";

std::vector<Flag> WithWritingFlags(std::vector<Flag> own) {
  own.insert(
      own.end(),
      {{"id", "ID", "", "your unique id, which makes a retry safe (default: a generated id)"},
       {"asset", "CODE/SCALE", "", "the asset, such as USD/2 (default: that of the debit account)"},
       {"timeout", "DURATION", "", "expire the hold after this time, such as 30m or 7d (default: never)"},
       {"notice", "DURATION", "", "emit an event this long before the hold expires; needs --timeout"},
       {"date", "DATE", "", "the business day to book it on (default: the day of the commit)"},
       {"concerns", "DATE", "", "for a correction: the day that it corrects, which may be closed"},
       {"code", "TEXT", "", "your category for reports, such as fee"},
       {"reference", "TEXT", "", "your reference, such as an invoice number"},
       kMetadataFlag,
       {"subject", "ID", "", "the id of the person whom it is about"},
       {"personal", "JSON", "", "personal data as a JSON object, stored encrypted; needs --subject"},
       {"dry-run", "", "", "show what would happen, and change nothing"}});
  return WithConnectionFlags(std::move(own));
}

std::vector<Flag> TransferFlags() {
  return WithWritingFlags({
      {"debit", "ID", "", "the account that pays (required)"},
      {"credit", "ID", "", "the account that is paid (required)"},
      {"amount", "DECIMAL", "", "the amount, such as 10.50 (required)"},
      {"up-to", "", "", "move as much as the limits of both accounts allow, up to --amount"},
      {"execute-on", "DATE", "",
       "schedule it for this business day; a declined attempt is retried every hour"},
      {"retry-until", "DATE", "", "the last day for those retries (default: the day of --execute-on)"},
      {"rest", "", "", "refund what earlier refunds have left"},
      {"keep-rest", "", "", "keep the rest of the hold for later captures; needs --amount"},
      {"account", "ID", "", "only transfers that debit or credit this account"},
      {"status", "STATUS", "", "only transfers with this status"},
      {"reference-prefix", "WORDS", "",
       "only transfers whose reference has words that start with each of these"},
      {"amount-min", "DECIMAL", "", "only transfers of at least this amount"},
      {"amount-max", "DECIMAL", "", "only transfers of at most this amount"},
      {"on", "DATE", "", "only transfers of this business day"},
      {"from-date", "DATE", "", "only transfers of this business day or later"},
      {"until-date", "DATE", "", "only transfers of this business day or earlier"},
      {"follows", "ID", "",
       "only captures and refunds of this transfer, or the payment of this scheduled transfer"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
  });
}

std::string AmountOf(const boost::json::object& transfer, std::string_view name) {
  const absl::StatusOr<uint32_t> scale = AssetScale(JsonText(transfer, "asset"));
  return FormatDecimal(JsonAmount(transfer, name), scale.ok() ? *scale : 0);
}

void PrintTransfer(const boost::json::object& transfer) {
  Table table({"transfer", JsonText(transfer, "id")});
  for (const char* name :
       {"kind", "follows", "debit_account", "debit_ledger", "credit_account", "credit_ledger"}) {
    if (const std::string text = JsonText(transfer, name); !text.empty()) table.Add({name, text});
  }
  if (transfer.contains("amount") && !MovesNothing(transfer))
    table.Add({"amount", AmountOf(transfer, "amount")});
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
    if (!words.empty()) table.Add({"reason", words});
  }
  WriteTable(table);
}

void PrintTransaction(const boost::json::object& transaction, const std::string& ledger) {
  Say("transaction %s: %s\n", JsonText(transaction, "id"), JsonText(transaction, "status"));
  for (const char* name : {"refusal", "committed_at"}) {
    if (const std::string text = JsonText(transaction, name); !text.empty()) Say("%s: %s\n", name, text);
  }
  Table table({"transfer", "debit", "credit", "amount", "asset", "status"});
  const QualifiedIds of_transaction(transaction, ledger);
  for (const boost::json::value& value : JsonArray(transaction, "transfers")) {
    if (!value.is_object()) continue;
    const boost::json::object& transfer = value.get_object();
    const QualifiedIds ids = of_transaction.Of(transfer);
    table.Add({ids.Id("id"), ids.Debit(), ids.Credit(), AmountOf(transfer, "amount"),
               JsonText(transfer, "asset"), JsonText(transfer, "status")});
  }
  WriteTable(table);
}

ExitCode PrintAnswer(const Arguments& arguments, const ClientAnswer& answer,
                     std::string_view command = kName) {
  if (absl::IsDeadlineExceeded(answer.failure)) {
    ReportFailure(command, AnswerStatus(answer));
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
  if (JsonText(*record, "status") == "cancelled") {
    Say("%s is cancelled: nothing was booked under this id, and nothing will be\n", JsonText(*record, "id"));
  } else if (record->if_contains("transfers") != nullptr) {
    PrintTransaction(*record, arguments.Get("ledger"));
  } else {
    PrintTransfer(*record);
  }
  return ExitCode::kOk;
}

void TellFigures(std::string_view command, const Arguments& arguments, Client& client,
                 const ClientAnswer& answer, const TransferWrite& write) {
  std::string asset = write.asset;
  const boost::json::object problem = ParseJsonObject(answer.body).value_or(boost::json::object());
  const Words& given = arguments.positional();
  std::string known_by;
  if (problem.contains("limit"))
    known_by = absl::StrCat("/accounts/", UrlEncode(JsonText(problem, "account")), "?", kSnapshotParameter);
  if (problem.contains("paid") && given.size() > 1) known_by = "/transfers/" + UrlEncode(given[1]);
  if (asset.empty() && !known_by.empty()) {
    const ClientAnswer read =
        CallRead(client, {.target = LedgerPath(arguments) + known_by, .timeout = absl::Seconds(5)});
    asset = JsonText(ReadObject(read).value_or(boost::json::object()), "asset");
  }
  std::string words = FiguresInWords(problem, asset);
  if (words.empty()) words = ExplainDeclinedAccount(client, arguments.Get("ledger"), write, problem);
  if (!words.empty()) Complain("%s: %s\n", command, words);
}

/// What to do about a write whose outcome is unknown. `id`: empty if the server makes it.
void ExplainUnknown(std::string_view command, const Arguments& arguments, const std::string& id) {
  if (id.empty())
    return Complain("%s: it is not known yet whether this was booked: run the same command again\n", command);
  const bool is_transaction = command == kTransactionName || arguments.positional()[0] == "transaction";
  Complain(
      "%s: it is not known yet whether this was booked: run the same command again, with --id %s\n"
      "To make sure that it is not booked later, run: ledgerctl %s cancel %s --ledger %s\n",
      command, id, is_transaction ? "transaction" : "transfer", id, arguments.Get("ledger"));
}

/// Flag values that would be dropped from the request without notice.
absl::Status CheckValues(const Arguments& arguments) {
  for (const char* name : {"id", "date", "concerns"}) {
    if (arguments.Given(name) && arguments.Get(name).empty())
      return absl::InvalidArgumentError(absl::StrCat("--", name, " is empty"));
  }
  return absl::OkStatus();
}

ExitCode Send(const Arguments& arguments, Client& client,
              absl::FunctionRef<absl::StatusOr<TransferWrite>()> prepare, std::string_view command = kName) {
  const absl::Status values = CheckValues(arguments);
  const absl::StatusOr<TransferWrite> write = values.ok() ? prepare() : values;
  if (absl::IsInvalidArgument(write.status())) return ReportUsage(command, write.status());
  if (!write.ok()) return ReportFailure(command, write.status());
  const ClientAnswer answer = client.Call(write->request);
  const absl::Status status = AnswerStatus(answer);
  if (!status.ok() && !absl::IsUnknown(status) && !write->id.empty())
    Complain("%s: id %s\n", command, write->id);
  const ExitCode code = PrintAnswer(arguments, answer, command);
  if (absl::IsUnknown(status)) ExplainUnknown(command, arguments, write->id);
  if (code == ExitCode::kRefused) TellFigures(command, arguments, client, answer, *write);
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
        "a filter on the amount needs --account or --asset, to determine the number of decimals");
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

std::vector<std::string> RowOf(const boost::json::object& t, const std::string& ledger) {
  const QualifiedIds ids(t, ledger);
  const boost::json::object& figures = JsonObject(t, "refusal_figures");
  const std::string refusal = JsonText(t, "refusal");
  std::vector<std::string> row = {
      refusal.empty() ? JsonText(t, "committed_at") : JsonText(figures, "refused_at"),
      ids.Id("id"),
      ids.Debit(),
      ids.Credit(),
      MovesNothing(t) ? "" : AmountOf(t, "amount"),
      JsonText(t, "asset"),
      refusal.empty() ? JsonText(t, "status") : refusal,
      JsonText(t, "reference"),
      ids.Kind()};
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
      {"committed at", "transfer", "debit", "credit", "amount", "asset", "status", "reference", "kind"});
  if (arguments.Get("status") == "refused") {
    header.front() = "declined at";
    header.emplace_back("reason");
  }
  Table table(std::move(header));
  // With --json each line is a transfer, so the last one says whether there is more.
  std::optional<boost::json::object> last;
  const absl::StatusOr<bool> more =
      WalkList(client, {LedgerPath(arguments) + "/transfers", *filters, "", kTransfersInAPage}, *max,
               [&](const boost::json::object& t, const auto&) {
                 // The server compares minor units, whatever their asset.
                 if (arguments.Given("asset") && JsonText(t, "asset") != arguments.Get("asset")) return;
                 if (arguments.Given("json")) {
                   if (last.has_value()) WriteJson(boost::json::serialize(*last));
                   last = t;
                   return;
                 }
                 table.Add(RowOf(t, arguments.Get("ledger")));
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

/// `create` and `hold`.
ExitCode Pay(const Arguments& arguments, Client& client) {
  for (const char* name : {"execute-on", "retry-until"}) {
    if (arguments.Given(name) && arguments.Get(name).empty())
      return ReportUsage(kName, absl::InvalidArgumentError(absl::StrCat("--", name, " is empty")));
  }
  if (const absl::Status personal = CheckPersonal(arguments); !personal.ok())
    return ReportUsage(kName, personal);
  return Send(arguments, client, [&] { return WritePayment(arguments, client, arguments.positional()[0]); });
}

/// `transaction create`, and its legacy form `transfer transaction`.
ExitCode CreateTransaction(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  const std::string_view command = given[0] == "create" ? kTransactionName : kName;
  if (const absl::Status personal = CheckPersonal(arguments); !personal.ok())
    return ReportUsage(command, personal);
  return Send(
      arguments, client,
      [&] { return WriteTransaction(arguments, client, {given.begin() + 1, given.end()}); }, command);
}

/// `capture ID`, `void ID` and `refund ID`.
ExitCode Resolve(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  std::string route = given[0];
  if (route == "capture") route = "post";
  if (route == "refund") route = "reverse";
  return Send(arguments, client, [&] { return WriteFollowUp(arguments, client, route, given[1]); });
}

ExitCode RefundTransaction(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  return Send(
      arguments, client,
      [&] { return WriteTransactionRefund(arguments, client, given[1], {given.begin() + 2, given.end()}); },
      kTransactionName);
}

constexpr std::string_view CommandOf(CancelTarget target) {
  return target == CancelTarget::kTransfer ? kName : kTransactionName;
}

template <CancelTarget kTarget>
ExitCode Cancel(const Arguments& arguments, Client& client) {
  const std::string_view command = CommandOf(kTarget);
  const std::string& id = arguments.positional()[1];
  const ClientAnswer answer = client.Call(CancelRequest(arguments.Get("ledger"), kTarget, id));
  if (const ExitCode code = PrintAnswer(arguments, answer, command); code != ExitCode::kOk) {
    Complain("%s: %s is not known to be cancelled, so it may be booked now or later%s\n", command, id,
             code == ExitCode::kRefused ? "" : ": run the same command again");
    return code;
  }
  const std::string status = JsonText(ReadObject(answer).value_or(boost::json::object()), "status");
  if (status == "cancelled") return ExitCode::kOk;
  if (status == "refused") {
    Complain("%s: %s was already declined: nothing was booked under this id, and nothing will be\n", command,
             id);
    return ExitCode::kOk;
  }
  Complain("%s: %s was NOT cancelled: a request with this id came first, and its status is %s\n", command, id,
           status);
  return status == "in_doubt" ? ExitCode::kUnfinished : ExitCode::kRefused;
}

ExitCode GetTransfer(const Arguments& arguments, Client& client) {
  return PrintAnswer(arguments, client.Call({.target = absl::StrCat(LedgerPath(arguments), "/transfers/",
                                                                    UrlEncode(arguments.positional()[1])),
                                             .timeout = kTimeout}));
}

ExitCode GetTransaction(const Arguments& arguments, Client& client) {
  return PrintAnswer(arguments,
                     client.Call({.target = absl::StrCat(LedgerPath(arguments), "/transactions/",
                                                         UrlEncode(arguments.positional()[1])),
                                  .timeout = kTimeout}),
                     kTransactionName);
}

ExitCode GetPersonal(const Arguments& arguments, Client& client) {
  return PrintPersonal(kName, arguments, client, "transfers", arguments.positional()[1]);
}

constexpr char kWriteFlags[] = " id date concerns code reference metadata dry-run";

Subcommand CreateTransferAs(std::string_view usage) {
  return {
      usage,
      absl::StrCat("debit credit amount up-to execute-on retry-until asset subject personal", kWriteFlags),
      Pay,
      {Needs("retry-until", "execute-on"), Excludes("execute-on", "up-to date")}};
}

Subcommand CaptureAs(std::string_view usage) {
  return {usage,
          absl::StrCat("amount keep-rest asset", kWriteFlags),
          Resolve,
          {Needs("keep-rest asset", "amount")}};
}

Subcommand CreateTransactionAs(std::string_view usage) {
  return {usage,
          absl::StrCat("timeout notice asset subject personal", kWriteFlags),
          CreateTransaction,
          {Needs("notice", "timeout")}};
}

}  // namespace

CliCommand TransactionCommand() {
  return {kTransactionName,
          kTransactionHelp,
          WithWritingFlags({}),
          kExitCodes,
          {
              CreateTransactionAs("create DEBIT,CREDIT,AMOUNT..."),
              {"get ID", "", GetTransaction},
              {"refund|reverse ID [TRANSFER=AMOUNT...]", kWriteFlags, RefundTransaction},
              {"cancel ID", "", Cancel<CancelTarget::kTransaction>},
          }};
}

CliCommand TransferCommand() {
  return {kName,
          kHelp,
          TransferFlags(),
          kExitCodes,
          {
              CreateTransferAs("create"),
              {"hold",
               absl::StrCat("debit credit amount timeout notice asset subject personal", kWriteFlags),
               Pay,
               {Needs("notice", "timeout")}},
              CaptureAs("capture ID"),
              {"void ID", "id code reference metadata dry-run", Resolve},
              {"refund|reverse ID",
               absl::StrCat("amount rest asset", kWriteFlags),
               Resolve,
               {Excludes("amount", "rest"), Needs("asset", "amount rest")}},
              {"cancel ID", "", Cancel<CancelTarget::kTransfer>},
              {"get ID", "", GetTransfer},
              {"personal ID", "", GetPersonal},
              {"list",
               "account status code reference reference-prefix metadata amount amount-min amount-max asset "
               "on from-date until-date follows subject max all",
               PrintList,
               {kAllOrMax, Needs("asset", "amount amount-min amount-max"),
                Excludes("amount", "amount-min amount-max"), Excludes("on", "from-date until-date")}},
              Legacy(CreateTransferAs("post")),
              Legacy(CaptureAs("post ID")),
              Legacy(CreateTransactionAs("transaction DEBIT,CREDIT,AMOUNT...")),
          }};
}

}  // namespace paxledger
