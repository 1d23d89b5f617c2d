#include "ops/ledgerctl/payments/payment_calls.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/approval_words.h"
#include "ops/ledgerctl/cli/words/refusal_words.h"
#include "ops/ledgerctl/payments/declined_account.h"
#include "ops/ledgerctl/payments/payment_views.h"

namespace paxledger {
namespace {

ExitCode PrintAnswer(const Arguments& arguments, const ClientAnswer& answer, std::string_view command) {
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
  SayIfApprovalNeeded(*record);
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
  if (!arguments.Given("json")) SayIfApprovalNeeded(problem);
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

}  // namespace

std::vector<Flag> WithPaymentFlags(std::vector<Flag> own) {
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
       {"dry-run", "", "", "show what would happen, and change nothing"},
       {"force", "", "", "skip balance and spending limits; needs the scope transfers:force"},
       {"advice", "", "",
        "like --force, but pass freezes and never count as spending; needs transfers:advice"},
       {"rest", "", "", "refund what earlier refunds have left"},
       {"pending", "", "", "hold the refund until you capture or void it"},
       {"keep-rest", "", "", "keep the rest of the hold for later captures; needs an amount"},
       {"over-capture", "", "", "let the amount exceed the hold"},
       {"expected-amount", "DECIMAL", "", "decline the adjustment unless exactly this much is held"},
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
       {"annotations", "NAME=TEXT,...", "", "only transactions whose annotations now have these values"},
       {"with-annotations", "", "", "also read the annotations of the transaction"},
       {"related", "", "", "also list the captures, voids, adjustments and refunds of each result"},
       {"max", "N", "100", "show at most this many; 0 shows all"},
       kAllFlag});
  return WithConnectionFlags(std::move(own));
}

ExitCode SendPayment(std::string_view command, const Arguments& arguments, Client& client,
                     absl::FunctionRef<absl::StatusOr<TransferWrite>()> prepare) {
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

ExitCode GetPayment(std::string_view command, const Arguments& arguments, Client& client) {
  const std::string target =
      absl::StrCat(LedgerPath(arguments), command == kTransferName ? "/transfers/" : "/transactions/",
                   UrlEncode(arguments.positional()[1]),
                   arguments.Given("with-annotations") ? "?with_annotations=true" : "");
  return PrintAnswer(arguments, client.Call({.target = target, .timeout = absl::Seconds(30)}), command);
}

ExitCode CancelPayment(std::string_view command, const Arguments& arguments, Client& client) {
  const CancelTarget target = command == kTransferName ? CancelTarget::kTransfer : CancelTarget::kTransaction;
  const std::string& id = arguments.positional()[1];
  const ClientAnswer answer = client.Call(CancelRequest(arguments.Get("ledger"), target, id));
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

}  // namespace paxledger
