#include "base/json/transfer_json.h"

#include "base/json/json_fields.h"
#include "base/text/fields.h"

namespace paxledger {

void AppendTransferJson(std::string* out, const TransferFields& transfer) {
  JsonFields to(out);
  to.TextIfAny("id", transfer.id).TextIfAny("debit_account", transfer.debit_account);
  to.TextIfAny("credit_account", transfer.credit_account).Amount("amount", transfer.amount);
  to.TextIfAny("asset", transfer.asset);
  if (transfer.pending) to.Flag("pending", true);
  if (transfer.timeout_seconds > 0) to.Number("timeout_seconds", transfer.timeout_seconds);
  if (transfer.up_to) to.Text("amount_mode", "up_to");
  to.TextIfAny("code", transfer.code).TextIfAny("reference", transfer.reference);
  if (transfer.effective_at_us != 0) {
    std::string time;
    AppendTime(&time, transfer.effective_at_us);
    to.Text("effective_at", time);
  }
  if (!transfer.metadata.empty()) to.Json("metadata", transfer.metadata);
  to.TextIfAny("effective_date", transfer.effective_date).TextIfAny("concerns", transfer.concerns);
  to.TextIfAny("execute_on", transfer.execute_on).TextIfAny("retry_until", transfer.retry_until);
  if (transfer.notice_seconds > 0) to.Number("notice_seconds", transfer.notice_seconds);
  to.TextIfAny("subject", transfer.subject);
  if (!transfer.personal.empty()) to.Json("personal", transfer.personal);
  if (transfer.force) to.Flag("force", true);
  if (transfer.advice) to.Flag("advice", true);
  if (transfer.min_balance.has_value()) to.Amount("min_balance", *transfer.min_balance);
  if (transfer.sources.empty()) return;
  to.List("sources", transfer.sources, [](const SourceFields& source, std::string* text) {
    JsonFields one(text);
    one.Text("account", source.account);
    if (source.max.has_value()) one.Amount("max", *source.max);
  });
}

}  // namespace paxledger
