// Bodies of requests, and of records, field by field.
#include <array>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/fields.h"
#include "tests/sim/http_fields.h"
#include "tests/sim/http_words.h"
#include "tests/sim/sim_api.h"

namespace paxledger::sim {
namespace {

constexpr std::array<std::string_view, 6> kKinds = {"move", "hold", "post", "void", "expire", "reverse"};
constexpr std::array<std::string_view, 4> kFrozen = {"none", "debits", "credits", "both"};

void AppendRaw(std::string* out, std::string_view name, std::string_view json) {
  AppendJsonString(&out->append(out->back() == '{' ? "" : ","), name);
  out->append(":").append(json);
}

void AppendConditions(std::string* out, const std::vector<Condition>& conditions) {
  std::string list = "[";
  for (const Condition& condition : conditions) {
    std::string bound = "{";
    AppendAmountMember(&bound, condition.comparison == Comparison::kAtLeast ? "gte" : "lte",
                       condition.amount);
    std::string item = "{";
    AppendMember(&item, "account", condition.account);
    AppendRaw(&item, condition.figure == BalanceKind::kAvailable ? "available" : "balance", bound + "}");
    absl::StrAppend(&list, list.size() > 1 ? "," : "", item, "}");
  }
  AppendRaw(out, "conditions", list + "]");
}

void AppendFields(std::string* out, const Transfer& transfer) {
  AppendMember(out, "debit_account", transfer.debit_account);
  AppendMember(out, "credit_account", transfer.credit_account);
  AppendAmountMember(out, "amount", transfer.amount);
  if (!transfer.asset.empty()) AppendMember(out, "asset", transfer.asset);
  if (transfer.kind == TransferKind::kHold) AppendRaw(out, "pending", "true");
  if (transfer.timeout_us != 0)
    AppendRaw(out, "timeout_seconds", absl::StrCat(transfer.timeout_us / 1'000'000));
  if (transfer.amount_mode == AmountMode::kUpTo) AppendMember(out, "amount_mode", "up_to");
  if (!transfer.conditions.empty()) AppendConditions(out, transfer.conditions);
}

std::string FollowUpBody(const Transaction& transaction) {
  const Transfer& transfer = transaction.transfers.front();
  std::string body = "{";
  AppendMember(&body, "id", transaction.id);
  if (transfer.kind == TransferKind::kPost && transfer.amount != 0)
    AppendAmountMember(&body, "amount", transfer.amount);
  if (transfer.keeps_rest) AppendRaw(&body, "final", "false");
  return body + "}";
}

std::optional<std::vector<Condition>> ReadConditions(JsonValue list) {
  std::vector<Condition> conditions;
  for (JsonValue item : list) {
    Condition& condition = conditions.emplace_back();
    condition.account = Text(item, "account");
    std::optional<JsonValue> bound = Member(item, "available");
    if (!bound.has_value()) {
      condition.figure = BalanceKind::kBalance;
      bound = Member(item, "balance");
    }
    if (!bound.has_value()) return std::nullopt;
    std::optional<Amount> amount = AmountOf(*bound, "gte");
    if (!amount.has_value()) {
      condition.comparison = Comparison::kAtMost;
      amount = AmountOf(*bound, "lte");
    }
    if (!amount.has_value()) return std::nullopt;
    condition.amount = *amount;
  }
  return conditions;
}

}  // namespace

HttpRequest RequestTo(std::string_view method, std::string target) {
  HttpRequest request;
  request.method = method;
  request.target = std::move(target);
  request.host = "simulated";
  request.authorization = SimApi::Authorization();
  if (method != "GET") request.content_type = "application/json";
  return request;
}

std::optional<JsonValue> Member(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (auto at = object.begin(); at != object.end(); ++at) {
    bool here = (*at).text() == name;
    ++at;
    if (here) return *at;
  }
  return std::nullopt;
}

std::string Text(JsonValue object, std::string_view name) {
  std::optional<JsonValue> value = Member(object, name);
  return value.has_value() && value->is_string() ? std::string(value->text()) : std::string();
}

std::optional<Amount> AmountOf(JsonValue object, std::string_view name) {
  return ParseAmount(Text(object, name));
}

void AppendMember(std::string* out, std::string_view name, std::string_view value) {
  AppendJsonString(&out->append(out->back() == '{' ? "" : ","), name);
  AppendJsonString(&out->append(":"), value);
}

void AppendAmountMember(std::string* out, std::string_view name, Amount amount) {
  std::string digits;
  AppendAmount(&digits, amount);
  AppendMember(out, name, digits);
}

std::optional<Transfer> ReadTransferFields(JsonValue record) {
  Transfer transfer;
  transfer.id = Text(record, "id");
  transfer.debit_account = Text(record, "debit_account");
  transfer.credit_account = Text(record, "credit_account");
  transfer.asset = Text(record, "asset");
  transfer.of = Text(record, "follows");
  std::optional<Amount> amount = AmountOf(record, "amount");
  if (!amount.has_value()) return std::nullopt;
  transfer.amount = *amount;
  const std::string kind = Text(record, "kind");
  for (size_t i = 0; i < kKinds.size(); ++i) {
    if (kKinds[i] == kind) transfer.kind = static_cast<TransferKind>(i);
  }
  if (Text(record, "amount_mode") == "up_to") transfer.amount_mode = AmountMode::kUpTo;
  std::optional<JsonValue> timeout = Member(record, "timeout_seconds");
  std::optional<uint64_t> seconds = timeout.has_value() ? ParseUint64(timeout->raw()) : std::nullopt;
  std::optional<JsonValue> list = Member(record, "conditions");
  std::optional<std::vector<Condition>> conditions = list.has_value() ? ReadConditions(*list) : std::nullopt;
  if (!seconds.has_value() || !conditions.has_value()) return std::nullopt;
  transfer.timeout_us = static_cast<int64_t>(*seconds) * 1'000'000;
  transfer.conditions = *std::move(conditions);
  return transfer;
}

HttpRequest PostRequest(const Transaction& transaction) {
  const std::string ledger = absl::StrCat("/v1/ledgers/", transaction.ledger);
  const Transfer& first = transaction.transfers.front();
  if (FollowsUp(first.kind)) {
    const std::string_view act = kKinds[static_cast<size_t>(first.kind)];
    HttpRequest request = RequestTo("POST", absl::StrCat(ledger, "/transfers/", first.of, "/", ToAbsl(act)));
    request.body = FollowUpBody(transaction);
    return request;
  }
  const bool alone = transaction.transfers.size() == 1;
  HttpRequest request = RequestTo("POST", absl::StrCat(ledger, alone ? "/transfers" : "/transactions"));
  request.body = "{";
  AppendMember(&request.body, "id", transaction.id);
  if (alone) {
    AppendFields(&request.body, first);
  } else {
    std::string list = "[";
    for (const Transfer& transfer : transaction.transfers) {
      std::string item = "{";
      AppendFields(&item, transfer);
      absl::StrAppend(&list, list.size() > 1 ? "," : "", item, "}");
    }
    AppendRaw(&request.body, "transfers", list + "]");
  }
  request.body += "}";
  return request;
}

HttpRequest ChangeSettingsRequest(const LedgerKey& key, const AccountSettings& settings) {
  HttpRequest request = RequestTo("PATCH", absl::StrCat("/v1/ledgers/", key.ledger, "/accounts/", key.id));
  request.body = "{";
  AppendMember(&request.body, "frozen", kFrozen[static_cast<size_t>(settings.frozen)]);
  AppendMember(&request.body, "status", settings.closed ? "closed" : "open");
  if (settings.limit != LimitRule::kNone) AppendAmountMember(&request.body, "overdraft", settings.overdraft);
  request.body += "}";
  return request;
}

}  // namespace paxledger::sim
