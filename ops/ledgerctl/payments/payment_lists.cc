#include "ops/ledgerctl/payments/payment_lists.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/text/decimal.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/refusal_words.h"
#include "ops/ledgerctl/payments/payment_calls.h"

namespace paxledger {
namespace {

constexpr uint64_t kTransfersInAPage = 100;

/// Errors: kInvalidArgument  the command line is wrong; others: the account cannot be read
absl::StatusOr<std::string> FiltersOf(const Arguments& arguments, Client& client) {
  absl::StatusOr<std::string> filters = MetadataQuery(arguments);
  if (!filters.ok()) return filters;
  absl::StatusOr<std::string> annotations = MetadataQuery(arguments, "annotations");
  if (!annotations.ok()) return annotations;
  *filters += *annotations;
  if (arguments.Given("with-annotations")) *filters += "&with_annotations=true";
  *filters += QueryOf(arguments, {"account", "status", "code", "reference", "reference-prefix", "on",
                                  "from-date", "until-date", "follows", "subject"});
  if (arguments.Given("related")) *filters += "&related=true";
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

std::vector<std::string> TransferRow(const boost::json::object& t, const std::string& ledger) {
  const QualifiedIds ids(t, ledger);
  const boost::json::object& figures = JsonObject(t, "refusal_figures");
  const std::string refusal = JsonText(t, "refusal");
  std::vector<std::string> row = {
      refusal.empty() ? JsonText(t, "committed_at") : JsonText(figures, "refused_at"),
      ids.Id("id"),
      ids.Debit(),
      ids.Credit(),
      MovesNothing(t) ? "" : DecimalAmount(t, "amount"),
      JsonText(t, "asset"),
      refusal.empty() ? JsonText(t, "status") : refusal,
      JsonText(t, "reference"),
      ids.Kind()};
  if (!refusal.empty()) row.push_back(FiguresInWords(figures, JsonText(t, "asset")));
  return row;
}

std::vector<std::string> TransactionRow(const boost::json::object& transaction, const std::string& ledger) {
  const std::vector<boost::json::object> totals = JsonObjects(transaction, "totals");
  const auto figure = [&](std::string_view name) {
    return absl::StrJoin(totals, " ", [&](std::string* out, const boost::json::object& of) {
      *out += name == "asset" ? JsonText(of, name) : DecimalAmount(of, name);
    });
  };
  const QualifiedIds ids(transaction, ledger);
  const std::string refusal = JsonText(transaction, "refusal");
  return {refusal.empty() ? JsonText(transaction, "committed_at")
                          : JsonText(JsonObject(transaction, "refusal_figures"), "refused_at"),
          ids.Id("id"),
          figure("total"),
          figure("held"),
          figure("captured"),
          figure("refunded"),
          figure("asset"),
          refusal.empty() ? JsonText(transaction, "status") : refusal,
          JsonText(transaction, "reference"),
          ids.Kind()};
}

TextTable ListTable(std::string_view command, const Arguments& arguments) {
  const bool declined = arguments.Get("status") == "refused";
  const char* time = declined ? "declined at" : "committed at";
  std::vector<std::string> header(
      {time, "transfer", "debit", "credit", "amount", "asset", "status", "reference", "kind"});
  if (command == kTransactionName)
    header = {time,       "transaction", "total",  "held",      "captured",
              "refunded", "asset",       "status", "reference", "kind"};
  if (declined && command != kTransactionName) header.emplace_back("reason");
  if (arguments.Given("with-annotations")) header.insert(header.begin() + 2, "annotations");
  return TextTable(std::move(header));
}

bool HasAsset(const boost::json::object& item, const std::string& asset) {
  return JsonText(item, "asset") == asset ||
         std::ranges::any_of(JsonObjects(item, "transfers"),
                             [&](const auto& leg) { return JsonText(leg, "asset") == asset; });
}

ExitCode PrintList(std::string_view command, const Arguments& arguments, Client& client) {
  const bool whole = command == kTransactionName;
  const absl::StatusOr<uint64_t> max = ListedMax(arguments);
  if (!max.ok()) return ReportUsage(command, max.status());
  const absl::StatusOr<std::string> filters = FiltersOf(arguments, client);
  if (absl::IsInvalidArgument(filters.status())) return ReportUsage(command, filters.status());
  if (!filters.ok()) return ReportFailure(command, filters.status());
  TextTable table = ListTable(command, arguments);
  // With --json each line is a transfer, so the last one says whether there is more.
  std::optional<boost::json::object> last;
  const absl::StatusOr<bool> more = WalkList(
      client,
      {LedgerPath(arguments) + (whole ? "/transactions" : "/transfers"), *filters, "", kTransfersInAPage},
      *max, [&](const boost::json::object& t, const auto&) {
        // The server compares minor units, whatever their asset.
        if (arguments.Given("asset") && !HasAsset(t, arguments.Get("asset"))) return;
        if (arguments.Given("json")) {
          if (last.has_value()) WriteJson(ExactJsonText(*last));
          last = t;
          return;
        }
        std::vector<std::string> row = (whole ? TransactionRow : TransferRow)(t, arguments.Get("ledger"));
        if (arguments.Given("with-annotations"))
          row.insert(row.begin() + 2, ExactJsonText(JsonObject(t, "annotations")));
        table.Add(std::move(row));
      });
  if (!last.has_value() && arguments.Given("json") && more.value_or(false)) last.emplace();
  if (last.has_value()) {
    (*last)["has_more"] = more.value_or(true);
    WriteJson(ExactJsonText(*last));
  }
  if (!more.ok()) return ReportFailure(command, more.status());
  if (!arguments.Given("json")) WriteTable(table);
  if (*more) SayThereIsMore(command);
  return ExitCode::kOk;
}

Subcommand ListWith(ExitCode (*run)(const Arguments&, Client&)) {
  return {"list",
          "account status code reference reference-prefix metadata amount amount-min amount-max asset "
          "on from-date until-date follows subject annotations with-annotations related max all",
          run,
          {kAllOrMax, Needs("asset", "amount amount-min amount-max"),
           Excludes("amount", "amount-min amount-max"), Excludes("on", "from-date until-date")}};
}

}  // namespace

Subcommand ListTransfersSubcommand() {
  return ListWith(
      [](const Arguments& arguments, Client& client) { return PrintList(kTransferName, arguments, client); });
}

Subcommand ListTransactionsSubcommand() {
  return ListWith([](const Arguments& arguments, Client& client) {
    return PrintList(kTransactionName, arguments, client);
  });
}

std::string DecimalAmount(const boost::json::object& item, std::string_view name) {
  const absl::StatusOr<uint32_t> scale = AssetScale(JsonText(item, "asset"));
  return FormatDecimal(JsonAmount(item, name), scale.ok() ? *scale : 0);
}

}  // namespace paxledger
