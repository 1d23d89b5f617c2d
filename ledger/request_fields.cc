#include "ledger/request_fields.h"

#include "base/json/json_time.h"

namespace paxledger {

void AddRequestNotes(JsonFields& to, const Transfer& transfer) {
  to.TextIfAny("code", transfer.code).TextIfAny("reference", transfer.reference);
  if (!transfer.metadata.empty()) to.Json("metadata", transfer.metadata);
  if (transfer.effective_at_us != 0) AddTime(to, "effective_at", transfer.effective_at_us);
  AddRequestFields(to, *transfer.extras);
  to.TextIfAny("subject", transfer.extras->personal.subject);
}

void AddTransferRequest(JsonFields& to, const Transfer& transfer) {
  to.TextIfAny("debit_account", transfer.debit_account).Text("credit_account", transfer.credit_account);
  to.TextIfAny("debit_ledger", transfer.debit_ledger).TextIfAny("credit_ledger", transfer.credit_ledger);
  to.Amount("amount", transfer.amount).TextIfAny("asset", transfer.asset);
  if (transfer.kind == TransferKind::kHold)
    to.Flag("pending", true).Number("timeout_seconds", transfer.timeout_us / 1'000'000);
  if (transfer.amount_mode == AmountMode::kUpTo) to.Text("amount_mode", "up_to");
  if (!transfer.conditions.empty()) to.List("conditions", transfer.conditions, AppendCondition);
  AddRequestNotes(to, transfer);
}

void AppendCondition(const Condition& condition, std::string* out) {
  JsonFields to(out);
  to.Text("account", condition.account);
  JsonFields(to.Value(condition.figure == BalanceKind::kAvailable ? "available" : "balance"))
      .Amount(condition.comparison == Comparison::kAtLeast ? "gte" : "lte", condition.amount);
}

}  // namespace paxledger
