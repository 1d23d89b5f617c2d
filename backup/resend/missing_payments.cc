#include "backup/resend/missing_payments.h"

#include <boost/json/object.hpp>
#include <iterator>

#include "backup/resend/change_series.h"
#include "backup/resend/recorded_request.h"
#include "base/json/json_objects.h"
#include "base/text/moment.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"

namespace paxledger::backup {

void MissingPayments::Add(const Booked& booked) {
  const Transfer& transfer = booked.transfer;
  if (booked.transaction.ledger == ledger_ || transfer.kind == TransferKind::kExpire) return;
  const std::string& scheduled = transfer.extras->plan;
  for (const LedgerKey& account :
       {DebitKey(booked.transaction, transfer), CreditKey(booked.transaction, transfer)}) {
    if (account.ledger != ledger_) continue;
    const Payment payment{{booked.transaction.ledger, scheduled.empty() ? transfer.id : scheduled},
                          !scheduled.empty()};
    for (const std::string& key : {account.id, std::string()})
      queues_[key].unchecked.emplace(booked.committed_at_us, payment);
  }
}

absl::StatusOr<std::string> MissingPayments::WaitsFor(const RecordedChange& change) {
  if (!RestrictsPayments(change)) return "";
  Queue& queue = queues_[change.kind == RecordedChange::Kind::kPeriod ? "" : change.subject];
  const auto later = queue.unchecked.upper_bound(change.at_us);
  // Newest first, back to the restore point.
  for (auto at = std::make_reverse_iterator(later); at != queue.unchecked.rend() && queue.missing.empty();
       ++at) {
    const LedgerKey& key = at->second.transfer;
    const std::string name = absl::StrCat("the earlier transfer ", key.id, " of ledger ", key.ledger);
    const ClientAnswer answer =
        client_.Call({.target = LedgerPath(key.ledger) + "/transfers/" + UrlEncode(key.id)});
    if (answer.http_status == 403 || answer.http_status == 410) {
      tally_.notes.push_back(
          absl::StrCat(change.id(), ": unable to check that ", name, " is in the cluster"));
      break;
    }
    const absl::StatusOr<boost::json::object> found =
        answer.http_status == 404 ? boost::json::object() : ReadObject(answer);
    if (!found.ok()) return found.status();
    const std::string committed_at = JsonText(*found, "committed_at");
    if (committed_at.empty() || (at->second.is_scheduled && JsonText(*found, "status") == "planned")) {
      queue.missing =
          absl::StrCat("held back, because ", name, " is missing. Resend that ledger and run this ",
                       "command again, or use --all-ledgers");
    } else if (ParseMoment(committed_at).value_or(0) == at->first) {
      break;
    }
  }
  queue.unchecked.erase(queue.unchecked.begin(), later);
  return queue.missing;
}

}  // namespace paxledger::backup
