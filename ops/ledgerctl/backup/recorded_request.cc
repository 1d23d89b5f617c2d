#include "ops/ledgerctl/backup/recorded_request.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "base/json/json_fields.h"
#include "ledger/request_fields.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {
namespace {

void AddNotes(const Transfer& transfer, JsonFields& to) {
  to.TextIfAny("code", transfer.code).TextIfAny("reference", transfer.reference);
  if (!transfer.metadata.empty()) to.Json("metadata", transfer.metadata);
  if (transfer.effective_at_us != 0) to.Text("effective_at", audit::TimeText(transfer.effective_at_us));
  const TransferExtras& extras = *transfer.extras;
  AddRequestFields(to, extras);
  to.TextIfAny("subject", extras.personal.subject);
}

void AppendCondition(const Condition& condition, std::string* out) {
  JsonFields to(out);
  to.Text("account", condition.account);
  JsonFields(to.Value(condition.figure == BalanceKind::kAvailable ? "available" : "balance"))
      .Amount(condition.comparison == Comparison::kAtLeast ? "gte" : "lte", condition.amount);
}

void AddTransfer(const Transfer& transfer, JsonFields& to) {
  to.Text("debit_account", transfer.debit_account).Text("credit_account", transfer.credit_account);
  to.TextIfAny("debit_ledger", transfer.debit_ledger).TextIfAny("credit_ledger", transfer.credit_ledger);
  to.Amount("amount", transfer.amount).TextIfAny("asset", transfer.asset);
  if (transfer.kind == TransferKind::kHold)
    to.Flag("pending", true).Number("timeout_seconds", transfer.timeout_us / 1'000'000);
  if (transfer.amount_mode == AmountMode::kUpTo) to.Text("amount_mode", "up_to");
  if (!transfer.conditions.empty()) to.List("conditions", transfer.conditions, AppendCondition);
  AddNotes(transfer, to);
}

/// Each transfer of the original is named: one that is not would be refunded in full.
void AddRefunds(const Transaction& refunds, const std::vector<std::string>& original, JsonFields& to) {
  AddNotes(refunds.transfers.front(), to);
  JsonFields amounts(to.Value("transfers"));
  for (const std::string& id : original) {
    const auto refund = std::ranges::find(refunds.transfers, id, &Transfer::of);
    amounts.Amount(id, refund == refunds.transfers.end() ? 0 : refund->amount);
  }
}

/// Returns the end of the path.
std::string AddTransaction(const Transaction& transaction, const std::vector<std::string>& original,
                           JsonFields& to) {
  const Transfer& first = transaction.transfers.front();
  if (const std::string refunded = RefundedAsOne(transaction); !refunded.empty()) {
    AddRefunds(transaction, original, to);
    return absl::StrCat("transactions/", UrlEncode(refunded), "/reverse");
  }
  if (transaction.transfers.size() > 1) {
    to.List("transfers", transaction.transfers, [](const Transfer& transfer, std::string* out) {
      JsonFields one(out);
      AddTransfer(transfer, one);
    });
    return "transactions";
  }
  if (!FollowsUp(first.kind)) {
    AddTransfer(first, to);
    return "transfers";
  }
  AddNotes(first, to);
  const bool posts = first.kind == TransferKind::kPost;
  if (posts && first.amount != 0) to.Amount("amount", first.amount).Flag("final", !first.keeps_rest);
  if (IsPart(first)) first.amount == 0 ? to.Flag("rest", true) : to.Amount("amount", first.amount);
  return absl::StrCat("transfers/", UrlEncode(first.of),
                      posts                                  ? "/post"
                      : first.kind == TransferKind::kReverse ? "/reverse"
                                                             : "/void");
}

void AddExtras(const AccountExtras& extras, JsonFields& to) {
  if (const SpendingLimits& limits = extras.spending; limits.any()) {
    JsonFields spending(to.Value("spending"));
    for (const auto& [name, limit] : {std::pair("payment", limits.payment), std::pair("day", limits.day),
                                      std::pair("month", limits.month)}) {
      if (limit.has_value()) spending.Amount(name, *limit);
    }
  }
  if (extras.low_balance.has_value()) to.Amount("low_balance", *extras.low_balance);
  to.TextIfAny("subject", extras.personal.subject);
}

}  // namespace

std::string RefundedAsOne(const Transaction& transaction) {
  const Transfer& first = transaction.transfers.front();
  return transaction.transfers.size() > 1 && IsPart(first) ? first.of.substr(0, first.of.find('~')) : "";
}

ClientRequest RequestOf(const Transaction& transaction, const std::vector<std::string>& original) {
  ClientRequest request{.method = HttpMethod::kPost};
  const bool expiry = transaction.transfers.front().kind == TransferKind::kExpire;
  const std::string path = AddTransaction(
      transaction, original, JsonFields(&request.body).TextIfAny("id", expiry ? "" : transaction.id));
  request.target = absl::StrCat("/v1/ledgers/", UrlEncode(transaction.ledger), "/", path);
  return request;
}

ClientRequest RequestOf(const LedgerKey& key, const AccountSpec& spec) {
  constexpr std::array<std::string_view, 3> kLimits = {"none", "debits_must_not_exceed_credits",
                                                       "credits_must_not_exceed_debits"};
  ClientRequest request{.method = HttpMethod::kPost,
                        .target = absl::StrCat("/v1/ledgers/", UrlEncode(key.ledger), "/accounts")};
  {
    JsonFields to(&request.body);
    to.Text("id", key.id)
        .Text("asset", spec.asset)
        .Text("normal_side", spec.normal_side == Side::kDebit ? "debit" : "credit");
    to.Text("limit", kLimits.at(static_cast<size_t>(spec.limit)));
    if (spec.overdraft != 0) to.Amount("overdraft", spec.overdraft);
    if (!spec.metadata.empty()) to.Json("metadata", spec.metadata);
    AddExtras(*spec.extras, to);
  }
  return request;
}

}  // namespace paxledger
