#include "backup/resend/transaction_sender.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/time/clock.h"
#include "backup/resend/personal_data.h"
#include "backup/resend/recorded_request.h"
#include "base/digest.h"
#include "base/status/cause.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"

namespace paxledger::backup {

TransactionSender::TransactionSender(Client& client, const std::string& ledger,
                                     const std::vector<RecordedTransaction>& all, ResendTally& tally)
    : client_(client), ledger_(ledger), tally_(tally) {
  for (const RecordedTransaction& recorded : all) {
    const Transfer& first = recorded.transaction.transfers.front();
    if (first.kind == TransferKind::kCancel) unsent_voids_[first.of] = &recorded;
    if (!first.extras->plan.empty()) paid_.insert(first.extras->plan);
  }
}

absl::StatusOr<boost::json::object> TransactionSender::ReadTransfer(const std::string& id) {
  return ReadObject(
      client_.Call({.target = absl::StrCat(LedgerPath(ledger_), "/transfers/", UrlEncode(id))}));
}

absl::StatusOr<std::string> TransactionSender::StatusOf(const std::string& id) {
  const absl::StatusOr<boost::json::object> now = ReadTransfer(id);
  if (!now.ok() && !absl::IsNotFound(now.status())) return now.status();
  return now.ok() ? JsonText(*now, "status") : "";
}

absl::Status TransactionSender::VoidScheduledTransfers() {
  for (const auto& [id, recorded] : std::exchange(unsent_voids_, {})) {
    const absl::StatusOr<std::string> status = StatusOf(id);
    if (!status.ok()) return status.status();
    if (status->empty()) {
      unsent_voids_[id] = recorded;
    } else if (*status == "lapsed") {
      ++tally_.there;
    } else if (*status == "executed") {
      tally_.refused.push_back(absl::StrCat(recorded->transaction.id, ": scheduled transfer ", id,
                                            " was voided, but this cluster has already paid it. Refund that "
                                            "payment, or restore again with --pause"));
    } else if (absl::Status sent = Book(*recorded); !sent.ok()) {
      return sent;
    }
  }
  return absl::OkStatus();
}

absl::Status TransactionSender::Send(const RecordedTransaction& recorded) {
  const Transfer& first = recorded.transaction.transfers.front();
  if (first.kind == TransferKind::kPlan) return SendScheduled(recorded);
  if (!first.extras->plan.empty()) return SendScheduledPayment(recorded);
  if (first.kind == TransferKind::kCancel && unsent_voids_.erase(first.of) == 0) return absl::OkStatus();
  return Book(recorded);
}

absl::Status TransactionSender::SendScheduled(const RecordedTransaction& recorded) {
  const auto voided = unsent_voids_.extract(recorded.transaction.id);
  if (voided.empty()) return Book(recorded);
  // A time zone and a cut-off can begin a business day up to 26 hours before that day begins in UTC.
  const Date day = recorded.transaction.transfers.front().extras->execute_on.value_or(kDateMin);
  if (absl::FromUnixMicros(day.value * kDayUs) < absl::Now() + absl::Hours(27)) {
    tally_.notes.push_back(absl::StrCat(recorded.transaction.id,
                                        ": neither this scheduled transfer nor its void was resent, because "
                                        "it could be paid between the two"));
    return absl::OkStatus();
  }
  const absl::Status sent = Book(recorded);
  return sent.ok() ? Book(*voided.mapped()) : sent;
}

absl::Status TransactionSender::SendScheduledPayment(RecordedTransaction payment) {
  const std::string scheduled = payment.transaction.transfers.front().extras->plan;
  const absl::StatusOr<std::string> status = StatusOf(scheduled);
  if (!status.ok()) return status.status();
  const std::string head =
      absl::StrCat(payment.transaction.id, ": the payment of scheduled transfer ", scheduled);
  if (*status == "executed") {
    ++tally_.there;
  } else if (*status == "planned") {
    left_to_cluster_.insert(scheduled);
    tally_.notes.push_back(head +
                           " was not resent; the scheduled transfer is still open, so the cluster will "
                           "attempt it. Run this command again after that");
  } else if (status->empty() || *status == "posted" || *status == "lapsed" || *status == "refused") {
    // The id of the scheduled transfer is used if it is free, so that a client's retry cannot schedule it again.
    const bool is_free = status->empty() || *status == "posted";
    payment.transaction.id = is_free ? scheduled : "resent:" + Sha256(scheduled).hex().substr(0, 24);
    tally_.notes.push_back(absl::StrCat(head, " is sent as the ordinary transfer ", payment.transaction.id));
    return Book(payment);
  } else {
    tally_.refused.push_back(absl::StrCat(head, " was not resent; the scheduled transfer is ", *status,
                                          ": create a transfer if the money is still owed"));
  }
  return absl::OkStatus();
}

bool TransactionSender::IsBooked(const Transfer& transfer) {
  const bool is_expiry = transfer.kind == TransferKind::kExpire;
  const absl::StatusOr<boost::json::object> now = ReadTransfer(is_expiry ? transfer.of : transfer.id);
  return now.ok() && !JsonText(*now, "committed_at").empty() &&
         !(is_expiry && JsonText(*now, "status") == "pending");
}

bool TransactionSender::IsThereSealed(const Transfer& transfer) {
  const absl::StatusOr<boost::json::object> now = ReadTransfer(transfer.id);
  std::string sealed;
  return now.ok() && !JsonText(*now, "committed_at").empty() &&
         absl::WebSafeBase64Unescape(JsonText(*now, "personal_sealed"), &sealed) &&
         sealed == transfer.extras->personal.sealed;
}

// `transaction` loses its subjects if it passes only without them, or was sent so before.
ClientAnswer TransactionSender::DryRun(const std::vector<std::string>& original, Transaction* transaction) {
  const auto dry_run = [&] {
    ClientRequest request = RequestOf(*transaction, original);
    request.target.append("?dry_run=true");
    return client_.Call(std::move(request));
  };
  ClientAnswer answer = dry_run();
  if (!RefusesSubject(answer) && ProblemCode(answer.body) != "idempotency_conflict") return answer;
  for (Transfer& transfer : transaction->transfers) transfer.extras.Edit().personal = {};
  return dry_run();
}

absl::Status TransactionSender::Book(const RecordedTransaction& recorded) {
  const std::vector<Transfer>& transfers = recorded.transaction.transfers;
  const auto sealed = std::ranges::find_if(
      transfers, [](const Transfer& transfer) { return !transfer.extras->personal.sealed.empty(); });
  if (sealed != transfers.end() && IsThereSealed(*sealed)) {
    ++tally_.there;
    return absl::OkStatus();
  }
  const auto differs = [&recorded](const ClientAnswer& answer) {
    const absl::StatusOr<boost::json::object> body = ReadObject(answer);
    return body.ok() && !answer.replayed && WouldMoveOtherAmounts(recorded, *body);
  };
  // The original request comes first, so that the client's own retry is a replay. A settlement can state its amount and still be one.
  Transaction transaction =
      IsSettlement(recorded.transaction) ? WithRecordedAmounts(recorded) : recorded.transaction;
  ClientAnswer answer = DryRun(recorded.original, &transaction);
  const auto is_unusable = [&differs](const ClientAnswer& tried) {
    return differs(tried) || tried.http_status == 400;
  };
  const Transfer& first = transfers.front();
  const bool is_refund = first.kind == TransferKind::kReverse || IsPendingRefund(first);
  // A guard can reject a refund or capture that an earlier release booked.
  const bool states_amounts =
      differs(answer) ||
      (answer.http_status == 400 && (is_refund || !recorded.transaction.derived->order.empty()));
  if (states_amounts || ProblemCode(answer.body) == "idempotency_conflict") {
    transaction = WithRecordedAmounts(recorded);
    answer = DryRun(recorded.original, &transaction);
    if (is_refund && (is_unusable(answer) || ProblemCode(answer.body) == "idempotency_conflict")) {
      Transaction unguarded = WithRecordedAmounts(recorded, Guards::kSkip);
      ClientAnswer tried = DryRun(recorded.original, &unguarded);
      if (AnswerStatus(tried).ok())
        std::tie(transaction, answer) = std::pair(std::move(unguarded), std::move(tried));
    }
    if (is_unusable(answer)) {
      tally_.refused.push_back(transaction.id + ": it can no longer move the amounts that it moved before");
      return absl::OkStatus();
    }
  }
  const bool was_booked = answer.replayed;
  if (AnswerStatus(answer).ok()) answer = client_.Call(RequestOf(transaction, recorded.original));
  // A retry or a hedged attempt can find what the first attempt has just booked.
  if (answer.attempts > 1) answer.replayed = was_booked;
  if (AnswerStatus(answer).ok()) {
    // A payment may have come after the dry run, or the client may have sent the same request again since the restore.
    if (WouldMoveOtherAmounts(recorded, ReadObject(answer).value_or(boost::json::object())))
      tally_.notes.push_back(
          transaction.id +
          ": it is booked with other amounts than it had before. Compare both, and book the difference");
    if (sealed != transfers.end()) tally_.notes.push_back(SealedNote(transaction.id));
    if (states_amounts)
      tally_.notes.push_back(
          transaction.id +
          ": it was sent with its recorded amounts, because its request would now move others");
  }
  return Count(transaction, answer);
}

absl::Status TransactionSender::Count(const Transaction& transaction, const ClientAnswer& answer) {
  if (!answer.failure.ok()) return WithContext(transaction.id, AnswerStatus(answer));
  const TransferKind kind = transaction.transfers.front().kind;
  const bool is_inactive = IsLedgerInactive(answer);
  const bool is_declined =
      is_inactive || answer.http_status == 404 || answer.http_status == 409 || answer.http_status == 422;
  // Its payment follows, and is counted.
  if (is_declined && kind == TransferKind::kPlan && paid_.contains(transaction.id)) return absl::OkStatus();
  if ((kind == TransferKind::kExpire && ProblemCode(answer.body) == "pending_expired") ||
      (is_inactive && IsBooked(transaction.transfers.front()))) {
    ++tally_.there;
  } else if (is_declined) {
    tally_.refused.push_back(
        absl::StrCat(transaction.id, ": ", DescribeProblem(answer.http_status, answer.body)));
  } else if (absl::Status sent = AnswerStatus(answer); !sent.ok()) {
    return sent;
  } else {
    ++(answer.replayed ? tally_.there : tally_.posted);
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
