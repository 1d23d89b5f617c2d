#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/decimal.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"
#include "ops/ledgerctl/transfer_writes.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl transfer";
constexpr absl::Duration kTimeout = absl::Seconds(30);
constexpr uint64_t kTransfersInAPage = 100;
constexpr char kHelp[] =
    R"(ledgerctl transfer post --debit ID --credit ID --amount DECIMAL    moves it now
ledgerctl transfer hold --debit ID --credit ID --amount DECIMAL    holds it until it is posted, voided or expired
ledgerctl transfer post ID [--amount DECIMAL [--keep-rest]]        posts a hold, or a part of it
ledgerctl transfer void ID                                         gives up a hold
ledgerctl transfer reverse ID                                      moves a posted transfer back, once
ledgerctl transfer transaction DEBIT,CREDIT,AMOUNT...              several, all or nothing
ledgerctl transfer get ID                                          shows one with its outcome
ledgerctl transfer list --account ID | --reference TEXT | --code TEXT | --status pending    finds them; all that is given must fit

The same transfer again under the same --id is booked once, and shows the first outcome, at any data centre. Without --id every run
is a new transfer: running it twice pays twice.

Flags:
)";
constexpr std::string_view kTransactionName = "ledgerctl transaction";
constexpr char kTransactionHelp[] = R"(ledgerctl transaction get ID

Shows a transaction with its outcome and all of its transfers. `ledgerctl transfer transaction` posts one.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done, or found; 1 refused, or not found; 2 wrong usage; 3 the outcome is not known: send it again with the
            same --id; 4 no data centre answers
)";

std::vector<Flag> TransferFlags() {
  return WithConnectionFlags({
      {"debit", "ID", "", "post, hold: the account that pays"},
      {"credit", "ID", "", "post, hold: the account that is paid"},
      {"amount", "DECIMAL", "", "as 10.50; of 'post ID': all that is held where it is absent"},
      {"up-to", "", "", "post: as much as the limits of both accounts allow, at most the amount"},
      {"timeout", "DURATION", "", "hold: until it expires, as 30m or 168h; else never"},
      {"keep-rest", "", "", "post ID: what is not posted stays held"},
      {"asset", "CODE/SCALE", "", "as USD/2; else the paying account's"},
      {"id", "ID", "", "the new transfer's or transaction's id; else one is made and shown"},
      {"account", "ID", "", "list: on either side"},
      {"status", "STATUS", "", "list: pending, posted, voided or expired"},
      {"max", "N", "100", "list: at most so many; 0: all"},
      kAllFlag,
      {"code", "TEXT", "", "what kind of transfer it is, for reports"},
      {"reference", "TEXT", "", "your own, as an invoice number"},
      {"dry-run", "", "", "show what would happen, and change nothing"},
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
  table.Add({"amount", AmountOf(transfer, "amount")});
  for (const char* name : {"asset", "status", "refusal", "committed_at", "expires_at", "resolved_by",
                           "reversed_by", "code", "reference"}) {
    if (const std::string text = JsonText(transfer, name); !text.empty()) table.Add({name, text});
  }
  for (const char* name : {"posted_amount", "remaining_amount"}) {
    if (transfer.if_contains(name) != nullptr) table.Add({name, AmountOf(transfer, name)});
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

ExitCode Send(const Arguments& arguments, Client& client, absl::StatusOr<TransferWrite> write) {
  if (absl::IsInvalidArgument(write.status())) return ReportUsage(kName, write.status());
  if (!write.ok()) return ReportFailure(kName, write.status());
  const ClientAnswer answer = client.Call(std::move(write->request));
  if (absl::IsDeadlineExceeded(answer.failure) && !arguments.Given("dry-run")) {
    Complain("%s: it is not known yet whether this was booked: run the same command again%s%s\n", kName,
             write->id.empty() ? "" : ", with --id ", write->id);
  } else if (!AnswerStatus(answer).ok() && !write->id.empty()) {
    Complain("%s: id %s\n", kName, write->id);
  }
  return PrintAnswer(arguments, answer);
}

ExitCode PrintList(const Arguments& arguments, Client& client) {
  const absl::StatusOr<uint64_t> max = ListedMax(arguments);
  if (!max.ok()) return ReportUsage(kName, max.status());
  std::string filters;
  for (const char* name : {"account", "status", "code", "reference"}) {
    if (arguments.Given(name)) absl::StrAppend(&filters, "&", name, "=", UrlEncode(arguments.Get(name)));
  }
  Table table({"committed at", "transfer", "debit", "credit", "amount", "asset", "status", "reference"});
  // With --json each line is a transfer, so the last one says whether there is more.
  std::optional<boost::json::object> last;
  const absl::StatusOr<bool> more =
      WalkList(client, {LedgerPath(arguments) + "/transfers", filters, "", kTransfersInAPage}, *max,
               [&](const boost::json::object& t, const auto&) {
                 if (arguments.Given("json")) {
                   if (last.has_value()) WriteJson(boost::json::serialize(*last));
                   last = t;
                   return;
                 }
                 table.Add({JsonText(t, "committed_at"), JsonText(t, "id"), JsonText(t, "debit_account"),
                            JsonText(t, "credit_account"), AmountOf(t, "amount"), JsonText(t, "asset"),
                            JsonText(t, "status"), JsonText(t, "reference")});
               });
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
  if ((verb == "void" || verb == "reverse" || verb == "get") && given.size() == 2) return "";
  if (verb == "transaction" || (verb == "list" && given.size() == 1)) return "";
  return "'post', 'hold', 'post ID', 'void ID', 'reverse ID', 'transaction DEBIT,CREDIT,AMOUNT...', 'get ID' "
         "or "
         "'list' is needed";
}

ExitCode Run(const Arguments& arguments) {
  if (const std::string wrong = WrongWords(arguments); !wrong.empty())
    return ReportUsage(kName, absl::InvalidArgumentError(wrong));
  absl::StatusOr<std::unique_ptr<Client>> connected = Connect(arguments, 1);
  if (!connected.ok()) return ReportUsage(kName, connected.status());
  Client& client = **connected;
  const std::vector<std::string>& given = arguments.positional();
  const std::string& verb = given[0];
  if (verb == "list") return PrintList(arguments, client);
  if (verb == "transaction")
    return Send(arguments, client, WriteTransaction(arguments, client, {given.begin() + 1, given.end()}));
  if (given.size() == 1) return Send(arguments, client, WritePayment(arguments, client, verb));
  if (verb != "get") return Send(arguments, client, WriteFollowUp(arguments, client, verb, given[1]));
  return PrintAnswer(
      arguments,
      client.Call({.target = absl::StrCat(LedgerPath(arguments), "/transfers/", UrlEncode(given[1])),
                   .timeout = kTimeout}));
}

ExitCode GetTransaction(const Arguments& arguments) {
  const std::vector<std::string>& given = arguments.positional();
  if (given.size() != 2 || given[0] != "get")
    return ReportUsage(kTransactionName, absl::InvalidArgumentError("'get ID' is needed"));
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kTransactionName, client.status());
  return PrintAnswer(
      arguments,
      (*client)->Call({.target = absl::StrCat(LedgerPath(arguments), "/transactions/", UrlEncode(given[1])),
                       .timeout = kTimeout}),
      kTransactionName);
}

}  // namespace

ExitCode RunTransaction(const Words& words) {
  return RunCommand({kTransactionName, kTransactionHelp, WithConnectionFlags({}),
                     "\nExit codes: 0 found; 1 not found; 2 wrong usage; 4 no data centre answers\n"},
                    words, GetTransaction);
}

ExitCode RunTransfer(const Words& words) {
  return RunCommand({kName, kHelp, TransferFlags(), kExitCodes}, words, Run);
}

}  // namespace paxledger
