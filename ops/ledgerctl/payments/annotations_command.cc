#include "ops/ledgerctl/payments/annotations_command.h"

#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/change_words.h"
#include "ops/ledgerctl/payments/payment_calls.h"
#include "ops/ledgerctl/payments/payment_views.h"

namespace paxledger {
namespace {

std::string AnnotationsPath(const Arguments& arguments) {
  return absl::StrCat(LedgerPath(arguments), "/transactions/", UrlEncode(arguments.positional()[1]),
                      "/annotations");
}

ExitCode PrintAnnotations(const Arguments& arguments, const ClientAnswer& answer) {
  const absl::StatusOr<boost::json::object> result = ReadObject(answer);
  if (!result.ok()) return ReportFailure(kTransactionName, result.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  if (JsonTrue(*result, "dry_run")) Say("dry run: nothing was changed\n");
  TextTable table({"transaction", JsonText(*result, "transaction_id")});
  table.Add({"version", absl::StrCat(JsonInteger(*result, "version"))});
  if (result->contains("author")) table.Add({"author", AuthorInWords(*result, "author")});
  if (result->contains("annotations")) table.Add({"annotations", ExactJsonText(result->at("annotations"))});
  WriteTable(table);
  return ExitCode::kOk;
}

ExitCode ShowAnnotations(const Arguments& arguments, Client& client) {
  return PrintAnnotations(arguments, client.Call({.target = AnnotationsPath(arguments)}));
}

ExitCode Annotate(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  absl::StatusOr<std::string> patch = MergePatchJson("annotations", {given.begin() + 2, given.end()});
  if (!patch.ok()) return ReportUsage(kTransactionName, patch.status());
  ClientRequest request{
      .method = HttpMethod::kPatch,
      .target = AnnotationsPath(arguments) + (arguments.Given("dry-run") ? "?dry_run=true" : ""),
      .body = *std::move(patch)};
  if (arguments.Given("if-version")) {
    const absl::StatusOr<uint64_t> version = arguments.GetNumber("if-version", 0, INT64_MAX);
    if (!version.ok()) return ReportUsage(kTransactionName, version.status());
    request.if_match = absl::StrCat("\"", *version, "\"");
  }
  const ClientAnswer answer = client.Call(std::move(request));
  const ExitCode code = PrintAnnotations(arguments, answer);
  if (code != ExitCode::kUnfinished && !absl::IsDeadlineExceeded(answer.failure)) return code;
  Complain("%s: the annotations may have changed: run the same command again\n", kTransactionName);
  return ExitCode::kUnfinished;
}

}  // namespace

Subcommand ShowAnnotationsSubcommand() { return {"annotations ID", "", ShowAnnotations}; }

Subcommand AnnotateSubcommand() { return {"annotate ID NAME=TEXT...", "if-version dry-run", Annotate}; }

}  // namespace paxledger
