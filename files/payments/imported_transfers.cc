#include "files/payments/imported_transfers.h"

#include <utility>

namespace paxledger {

bool NeedsOtherTime(const files::Payment& payment, LedgerDays days) {
  if (payment.standing != files::Standing::kPayment && payment.standing != files::Standing::kDoubtful)
    return false;
  if (payment.time_form == files::TimeForm::kPlain) return false;
  if (days == LedgerDays::kOwn) return true;
  if (payment.time_form == files::TimeForm::kUnreadable) return payment.has_zone;
  // Rows that differ only in such a time share their numbered ids, so they must stay interchangeable where they can.
  return !payment.counted || payment.at_us / files::kDayMicros != payment.day;
}

void DropTime(files::Payment* payment) {
  payment->at_us = payment->day * files::kDayMicros;
  payment->whole_day = true;
  payment->time_form = files::TimeForm::kPlain;
}

void SettleTime(files::Payment* payment, LedgerDays days) {
  if (payment->time_form == files::TimeForm::kPlain) return;
  if (!NeedsOtherTime(*payment, days)) return DropTime(payment);
  if (payment->time_form != files::TimeForm::kUnreadable) return;
  payment->standing = files::Standing::kRefused;
  payment->cause = "invalid_date";
  payment->why = payment->time_fault;
}

TransferFields TransferOf(const files::Payment& payment, files::Part part, std::string_view asset) {
  const bool fee = part == files::Part::kFee;
  const files::Int128 amount = fee ? payment.fee : payment.amount;
  TransferFields transfer{.id = fee ? payment.fee_id : payment.id,
                          .debit_account = fee ? payment.credit : payment.debit,
                          .credit_account = fee ? payment.fee_account : payment.credit,
                          .amount = static_cast<Amount>(amount < 0 ? -amount : amount),
                          .asset = asset,
                          .code = fee ? std::string_view("fee") : payment.code,
                          .reference = payment.reference,
                          .effective_at_us = payment.at_us,
                          .metadata = payment.metadata,
                          .subject = payment.subject,
                          .personal = payment.personal};
  if (amount < 0) std::swap(transfer.debit_account, transfer.credit_account);
  return transfer;
}

void AppendImportedTransfer(std::string* out, const files::Payment& payment, files::Part part,
                            const ImportTerms& terms) {
  TransferFields transfer = TransferOf(payment, part, terms.asset);
  transfer.advice = terms.advice;
  const std::string day =
      terms.days == LedgerDays::kOwn && payment.whole_day ? files::DayText(payment.day) : "";
  if (!day.empty()) transfer.effective_at_us = 0;
  transfer.effective_date = day;
  AppendTransferJson(out, transfer);
}

}  // namespace paxledger
