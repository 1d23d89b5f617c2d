#include "backup/resend/recorded_amounts.h"

#include <map>
#include <utility>

#include "base/json/exact_json.h"
#include "base/json/json_fields.h"
#include "ledger/transfer_type.h"

namespace paxledger::backup {

namespace {

bool HasAmount(TransferType type) { return type <= TransferType::kAdjustment; }

bool LeavesAmountOpen(const Transfer& transfer) {
  return transfer.amount_mode == AmountMode::kUpTo ||
         (transfer.amount == 0 && MovesMoney(TypeOfTransfer(transfer)));
}

std::string RequestByLeg(const RecordedTransaction& recorded) {
  const Transaction& transaction = recorded.transaction;
  std::map<std::string, Amount> by_leg;
  for (size_t i = 0; i < recorded.legs.size(); ++i)
    by_leg[recorded.legs[i]] += HasAmount(TypeOfTransfer(transaction.transfers[i])) ? recorded.amounts[i] : 0;
  std::string text;
  {
    JsonFields to(&text);
    for (const auto& member : ParseJsonObject(transaction.derived->request).value_or(boost::json::object())) {
      const std::string_view name = member.key();
      if (name != "amount" && name != "rest" && name != "others" && name != "transfers")
        to.Json(name, ExactJsonText(member.value()));
    }
    if (transaction.derived->action != TransferKind::kAdjust) to.Text("others", "none");
    JsonFields legs(to.Value("transfers"));
    for (const auto& [leg, amount] : by_leg) legs.Amount(leg, amount);
  }
  return text;
}

}  // namespace

bool WouldMoveOtherAmounts(const RecordedTransaction& recorded, const boost::json::object& dry_run) {
  const Transaction& transaction = recorded.transaction;
  if (!transaction.derived.any() && !LeavesAmountOpen(transaction.transfers.front())) return false;
  std::map<std::pair<std::string, std::string>, Amount> differences;  // by accounts; they may wrap around
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    const Transfer& transfer = transaction.transfers[i];
    differences[{transfer.debit_account, transfer.credit_account}] += recorded.amounts[i];
  }
  for (const boost::json::object& transfer : dry_run.contains("transfers")
                                                 ? JsonObjects(dry_run, "transfers")
                                                 : std::vector<boost::json::object>(1, dry_run))
    differences[{JsonText(transfer, "debit_account"), JsonText(transfer, "credit_account")}] -=
        JsonAmount(transfer, "amount");
  return HasAmount(TypeOfTransaction(transaction.transfers)) &&
         std::ranges::any_of(differences, [](const auto& pair) { return pair.second != 0; });
}

Transaction WithRecordedAmounts(const RecordedTransaction& recorded) {
  Transaction exact = recorded.transaction;
  if (!HasAmount(TypeOfTransaction(exact.transfers))) return exact;
  if (!exact.derived->order.empty()) {
    exact.derived.Edit().request = RequestByLeg(recorded);
    return exact;
  }
  exact.derived = {};
  for (size_t i = 0; i < exact.transfers.size(); ++i) {
    Transfer& transfer = exact.transfers[i];
    if (!LeavesAmountOpen(transfer)) continue;
    transfer.amount = recorded.amounts[i];
    transfer.amount_mode = AmountMode::kExact;
    transfer.extras.Edit().min_balance.reset();
  }
  return exact;
}

}  // namespace paxledger::backup
