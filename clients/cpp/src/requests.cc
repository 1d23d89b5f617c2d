#include "clients/cpp/src/requests.h"

#include <algorithm>
#include <boost/json.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/pchars.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/json/exact_json.h"
#include "base/json/json_fields.h"

namespace paxledger {
namespace json = boost::json;
namespace {

std::string_view StdView(const json::string& s) { return {s.data(), s.size()}; }

/// The text of a member; empty where it is absent or of another type.
std::string_view TextOf(const json::object& object, std::string_view name) {
  const json::value* value = object.if_contains(name);
  const json::string* text = value == nullptr ? nullptr : value->if_string();
  return text == nullptr ? std::string_view() : StdView(*text);
}

absl::StatusOr<ItemStatus> StatusFromName(std::string_view name) {
  if (name == "posted") return ItemStatus::kPosted;
  if (name == "refused") return ItemStatus::kRefused;
  if (name == "in_doubt") return ItemStatus::kInDoubt;
  if (name == "aborted") return ItemStatus::kAborted;
  if (name == "opened") return ItemStatus::kOpened;
  if (name == "exists") return ItemStatus::kExists;
  if (name == "pending" || name == "planned") return ItemStatus::kPending;
  if (name == "invalid") return ItemStatus::kInvalid;
  if (name == "cancelled") return ItemStatus::kCancelled;
  if (name == "voided" || name == "expired" || name == "executed" || name == "lapsed")
    return ItemStatus::kExists;
  return absl::InvalidArgumentError(absl::StrCat("unknown item status '", ToAbsl(name), "'"));
}

/// Of a problem, an item of a batch, or a refused transfer.
std::string_view FirstOpenDay(const json::object& object) {
  const json::value* figures = object.if_contains("refusal_figures");
  return TextOf(figures != nullptr && figures->is_object() ? figures->get_object() : object, "first_open");
}

/// Whether a problem document has `"retryable": false`.
bool DeniesRetry(std::string_view problem) {
  const json::value document = json::parse(problem);
  const json::value* retryable = document.as_object().if_contains("retryable");
  return retryable != nullptr && retryable->is_bool() && !retryable->get_bool();
}

/// The `reason` of the first field at fault, for people.
std::string_view FirstReason(const json::object& object) {
  const json::value* errors = object.if_contains("errors");
  const json::array* list = errors == nullptr ? nullptr : errors->if_array();
  if (list == nullptr || list->empty() || !list->front().is_object()) return {};
  return TextOf(list->front().get_object(), "reason");
}

absl::StatusOr<ItemResult> ReadItem(const json::value& value) {
  const json::object* object = value.if_object();
  if (object == nullptr) return absl::InvalidArgumentError("an item in the response is not a JSON object");
  const absl::StatusOr<ItemStatus> status = StatusFromName(TextOf(*object, "status"));
  if (!status.ok()) return status.status();
  ItemResult result;
  result.status = *status;
  result.code = TextOf(*object, "code");
  if (result.code.empty()) result.code = TextOf(*object, "refusal");
  if (result.status == ItemStatus::kInvalid && result.code.empty()) result.code = "invalid_field";
  result.first_open = FirstOpenDay(*object);
  const json::value* replayed = object->if_contains("replayed");
  result.replayed = replayed != nullptr && replayed->is_bool() && replayed->get_bool();
  return result;
}

}  // namespace

void AppendTransactionJson(std::string* out, std::string_view id, std::span<const TransferFields> transfers) {
  const auto append = [](const TransferFields& one, std::string* to) { AppendTransferJson(to, one); };
  JsonFields(out).List("transfers", transfers, append).TextIfAny("id", id);
}

void AppendHeldTransactionJson(std::string* out, std::string_view id,
                               std::span<const TransferFields> transfers, int64_t timeout_seconds) {
  JsonFields to(out);
  to.List("transfers", transfers,
          [](const TransferFields& one, std::string* text) { AppendTransferJson(text, one); });
  to.TextIfAny("id", id).Flag("pending", true);
  if (timeout_seconds > 0) to.Number("timeout_seconds", timeout_seconds);
}

void AddCustomerJson(std::string* body, const CustomerFields& customer) {
  body->pop_back();
  body->append(R"(,"customer":)");
  JsonFields(body).TextList("pays", customer.pays).TextList("receives", customer.receives);
  body->push_back('}');
}

void AppendFollowUpJson(std::string* out, const FollowUpFields& follow_up) {
  JsonFields to(out);
  if (follow_up.keeps_rest) to.Flag("final", false);
  to.TextIfAny("id", follow_up.id);
  if (follow_up.amount > 0) to.Amount("amount", follow_up.amount);
  to.TextIfAny("code", follow_up.code).TextIfAny("reference", follow_up.reference);
  if (follow_up.rest) to.Flag("rest", true);
  to.TextIfAny("effective_date", follow_up.effective_date).TextIfAny("concerns", follow_up.concerns);
  if (follow_up.force) to.Flag("force", true);
  if (follow_up.advice) to.Flag("advice", true);
  if (follow_up.over_capture) to.Flag("over_capture", true);
  if (follow_up.pending) to.Flag("pending", true);
  if (follow_up.timeout_seconds.has_value()) to.Number("timeout_seconds", *follow_up.timeout_seconds);
  if (follow_up.expected_amount.has_value()) to.Amount("expected_amount", *follow_up.expected_amount);
  if (follow_up.only_named) to.Text("others", "none");
  if (follow_up.over_refund) to.Flag("over_refund", true);
  if (!follow_up.only.empty()) to.TextList("only", follow_up.only);
  if (!follow_up.keep.empty()) to.TextList("keep", follow_up.keep);
  if (!follow_up.paid_by.empty()) {
    JsonFields payers(to.Value("paid_by"));
    for (const auto& [leg, account] : follow_up.paid_by) payers.Text(leg, account);
  }
  if (follow_up.legs.empty()) return;
  JsonFields amounts(to.Value("transfers"));
  for (const LegAmount& leg : follow_up.legs) amounts.Amount(leg.transfer_id, leg.amount);
}

ClientRequest CancelRequest(std::string_view ledger, CancelTarget target, std::string_view id) {
  const auto segment = [](std::string_view text) { return boost::urls::encode(text, boost::urls::pchars); };
  return {.method = HttpMethod::kPost,
          .target = absl::StrCat("/v1/ledgers/", segment(ledger),
                                 target == CancelTarget::kTransfer ? "/transfers/" : "/transactions/",
                                 segment(id), "/cancel"),
          .body = "{}"};
}

namespace {

using QueryFields = std::vector<std::pair<std::string_view, std::string_view>>;

std::string LedgerTarget(std::string_view ledger, std::string_view path, const QueryFields& query) {
  std::string target =
      absl::StrCat("/v1/ledgers/", boost::urls::encode(ledger, boost::urls::pchars), ToAbsl(path));
  const char* separator = "?";
  for (const auto& [name, value] : query) {
    if (value.empty()) continue;
    absl::StrAppend(&target, std::exchange(separator, "&"), ToAbsl(name), "=",
                    boost::urls::encode(value, boost::urls::unreserved_chars));
  }
  return target;
}

}  // namespace

ClientRequest SetChartRequest(std::string_view ledger, std::string chart_json,
                              std::optional<uint64_t> if_version) {
  return {.method = HttpMethod::kPut,
          .target = LedgerTarget(ledger, "/chart", {}),
          .body = std::move(chart_json),
          .if_match = if_version.has_value() ? absl::StrCat("\"", *if_version, "\"") : ""};
}

ClientRequest GroupBalancesRequest(std::string_view ledger, const BalancesQuery& query) {
  QueryFields fields = {{"match", query.match},
                        {"group_by", query.group_by},
                        {"at", query.at},
                        {"on", query.on},
                        {"cursor", query.cursor}};
  for (const std::string& id : query.accounts) fields.emplace_back("account", id);
  return {.target = LedgerTarget(ledger, "/balances", fields)};
}

ClientRequest BalanceSheetRequest(std::string_view ledger, std::string_view on) {
  return {.target = LedgerTarget(ledger, "/reports/balance-sheet", {{"on", on}})};
}

ClientRequest IncomeStatementRequest(std::string_view ledger, std::string_view from_date,
                                     std::string_view until_date) {
  return {.target = LedgerTarget(ledger, "/reports/income-statement",
                                 {{"from_date", from_date}, {"until_date", until_date}})};
}

void AppendAccountJson(std::string* out, const AccountFields& account) {
  JsonFields to(out);
  to.Text("id", account.id).Text("asset", account.asset);
  to.Text("normal_side", account.normal_side).Text("limit", account.limit);
}

absl::StatusOr<std::vector<ItemResult>> ParseBatchAnswer(std::string_view body, size_t count) {
  json::monotonic_resource memory;
  json::error_code error;
  const json::value document = json::parse(json::string_view(body.data(), body.size()), error, &memory);
  const json::object* object = error ? nullptr : document.if_object();
  const json::value* data = object == nullptr ? nullptr : object->if_contains("data");
  const json::array* list = data == nullptr ? nullptr : data->if_array();
  if (list == nullptr || list->size() != count) {
    return absl::InvalidArgumentError("the batch response does not have exactly one result for each item");
  }
  std::vector<ItemResult> results;
  results.reserve(count);
  for (const json::value& value : *list) {
    absl::StatusOr<ItemResult> item = ReadItem(value);
    if (!item.ok()) return item.status();
    results.push_back(*std::move(item));
  }
  return results;
}

absl::StatusOr<ItemResult> ParseSingleAnswer(int http_status, std::string_view body) {
  if (http_status == 401 || http_status == 403) {
    return absl::PermissionDeniedError(DescribeProblem(http_status, body));
  }
  if (http_status == 200 || http_status == 201) {
    const json::value document = ParseExactJson(body);
    if (!document.is_object()) return absl::InvalidArgumentError("the response is not a JSON object");
    const std::string_view status = TextOf(document.get_object(), "status");
    ItemResult opened{.status = http_status == 201 ? ItemStatus::kOpened : ItemStatus::kExists};
    if (status == "open" || status == "closed") return opened;  // an account
    return ReadItem(document);
  }
  if (http_status == 202) return ItemResult{.status = ItemStatus::kInDoubt};
  std::string code = ProblemCode(body);
  if (http_status >= 400 && http_status < 500 && !code.empty()) {
    const bool malformed = http_status == 400 || http_status == 413;
    return ItemResult{.status = malformed ? ItemStatus::kInvalid : ItemStatus::kRefused,
                      .code = std::move(code),
                      .first_open = std::string(FirstOpenDay(json::parse(body).as_object()))};
  }
  // Without a code it is a proxy's 503, which does not say what happened behind the proxy.
  if (http_status == 503 && (code.empty() || DeniesRetry(body)))
    return ItemResult{.status = ItemStatus::kInDoubt};
  if (http_status == 503 || http_status == 429)
    return ItemResult{.status = ItemStatus::kAborted, .code = std::move(code)};
  return absl::InternalError(DescribeProblem(http_status, body));
}

std::string ProblemCode(std::string_view body) {
  json::error_code error;
  const json::value document = json::parse(json::string_view(body.data(), body.size()), error);
  if (error || !document.is_object()) return {};
  return std::string(TextOf(document.get_object(), "code"));
}

std::string DescribeProblem(int http_status, std::string_view body) {
  json::error_code error;
  const json::value document = json::parse(json::string_view(body.data(), body.size()), error);
  if (error || !document.is_object() || !document.get_object().contains("code")) {
    return absl::StrCat("HTTP ", http_status, " ", ToAbsl(body.substr(0, 200)));
  }
  const json::object& problem = document.get_object();
  std::string_view detail = TextOf(problem, "detail");
  if (detail.empty()) detail = TextOf(problem, "title");
  std::string text =
      absl::StrCat("HTTP ", http_status, " ", ToAbsl(TextOf(problem, "code")), ": ", ToAbsl(detail));
  const std::string_view reason = FirstReason(problem);
  if (detail.find(reason) == std::string_view::npos) absl::StrAppend(&text, " (", ToAbsl(reason), ")");
  return text;
}

}  // namespace paxledger
