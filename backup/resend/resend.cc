#include "backup/resend/resend.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "backup/resend/recorded_request.h"
#include "base/json/json_document.h"
#include "base/json/json_member.h"
#include "base/json/json_objects.h"
#include "base/text/url_encode.h"
#include "clients/cpp/src/answer_status.h"
#include "clients/cpp/src/requests.h"
#include "ledger/order_terms.h"

namespace paxledger::backup {

namespace {

/// In the order of their commits.
absl::StatusOr<std::vector<Transaction>> Find(Replayer& replayed, const std::string& ledger,
                                              std::map<std::string, size_t> ids) {
  std::multimap<int64_t, Transaction> found;
  absl::Status read = ForEachTransfer(replayed, [&](const Booked& booked) {
    if (booked.transaction.ledger != ledger || ids.erase(booked.transaction.id) == 0) return;
    found.emplace(booked.committed_at_us, booked.transaction);
  });
  if (!read.ok()) return read;
  if (!ids.empty()) {
    const auto first = std::min_element(ids.begin(), ids.end(),
                                        [](const auto& a, const auto& b) { return a.second < b.second; });
    return absl::InvalidArgumentError(
        absl::StrCat("--ids, line ", first->second, ": the backup has no committed transaction \"",
                     first->first, "\" in ledger ", ledger, "; nothing was sent"));
  }
  std::vector<Transaction> transactions;
  for (auto& [at_us, transaction] : found) transactions.push_back(std::move(transaction));
  return transactions;
}

/// The ids of the transfers of each transaction that is refunded as one.
using Originals = std::map<std::string, std::vector<std::string>>;

absl::StatusOr<Originals> FindOriginals(Replayer& replayed, const std::string& ledger,
                                        const std::vector<Transaction>& transactions) {
  Originals originals;
  for (const Transaction& transaction : transactions) originals[RefundedAsOne(transaction)];
  originals.erase("");
  if (originals.empty()) return originals;
  absl::Status read = ForEachTransfer(replayed, [&](const Booked& booked) {
    const auto original = originals.find(booked.transaction.id);
    if (booked.transaction.ledger == ledger && original != originals.end())
      original->second.push_back(booked.transfer.id);
  });
  if (!read.ok()) return read;
  return originals;
}

/// Money is booked also where the person was forgotten since, or the new cluster keeps no keys.
bool RefusesSubject(const ClientAnswer& answer) {
  const std::string code = ProblemCode(answer.body);
  return code == "subject_forgotten" || code == "no_key_store";
}

std::string SealedNote(const std::string& what) {
  return absl::StrCat(
      what, ": it is in the ledger without its personal data, which is encrypted and cannot be resent");
}

/// One that is there stays as it is.
absl::Status OpenAccount(Client& client, const LedgerKey& key, AccountSpec spec, ResendTally* tally) {
  const bool sealed = !spec.extras->personal.sealed.empty();
  ClientAnswer answer = client.Call(RequestOf(key, spec));
  if (RefusesSubject(answer)) {
    spec.extras.Edit().personal = {};
    answer = client.Call(RequestOf(key, spec));
  }
  if (answer.http_status == 404)
    return absl::FailedPreconditionError(
        absl::StrCat("the cluster has no ledger ", key.ledger,
                     ": create it with `ledgerctl ledger create`, then run this command again"));
  if (answer.http_status == 201 && sealed) tally->notes.push_back(SealedNote("account " + key.id));
  return answer.http_status == 409 ? absl::OkStatus() : AnswerStatus(answer);
}

/// A source must exist even if it paid nothing, and then only the stored request names it.
void AddSourceAccounts(const Transaction& transaction, std::set<std::string>* accounts) {
  JsonDocument request;
  // The transaction's metadata is stored in each leg, two levels deeper than it was sent.
  if (!HasSources(transaction) || !request.ParseRecord(transaction.derived->request).ok()) return;
  const std::optional<JsonValue> legs = JsonMember(request.root(), "transfers");
  if (!legs.has_value()) return;
  for (const JsonValue leg : *legs) {
    if (const std::optional<JsonValue> sources = JsonMember(leg, "sources")) {
      for (const JsonValue source : *sources) accounts->emplace(JsonMemberText(source, "account"));
    }
  }
}

absl::Status OpenAccounts(Client& client, Replayer& replayed, const std::vector<Transaction>& transactions,
                          ResendTally* tally) {
  std::map<std::string, std::set<std::string>> needed;  // by ledger
  for (const Transaction& transaction : transactions) {
    AddSourceAccounts(transaction, &needed[transaction.ledger]);
    for (const Transfer& transfer : transaction.transfers) {
      for (const LedgerKey& key : {DebitKey(transaction, transfer), CreditKey(transaction, transfer)})
        needed[key.ledger].insert(key.id);
      for (const Condition& condition : transfer.conditions)
        needed[transaction.ledger].insert(condition.account);
    }
  }
  for (const auto& [ledger, ids] : needed) {
    for (const auto& [id, account] : AccountsOf(replayed, ledger)) {
      if (!ids.contains(id)) continue;
      if (absl::Status opened = OpenAccount(client, {ledger, id}, account.spec, tally); !opened.ok())
        return opened;
    }
  }
  return absl::OkStatus();
}

ClientAnswer ReadTransfer(Client& client, const std::string& ledger, const std::string& id) {
  return client.Call(
      {.target = absl::StrCat("/v1/ledgers/", UrlEncode(ledger), "/transfers/", UrlEncode(id))});
}

/// Only the cluster pays a plan: sent by a client too, it could be paid twice.
absl::Status LookAtPlan(Client& client, const Transaction& payment, ResendTally* tally) {
  const std::string& plan = payment.transfers.front().extras->plan;
  const absl::StatusOr<boost::json::object> now = ReadObject(ReadTransfer(client, payment.ledger, plan));
  if (!now.ok() && !absl::IsNotFound(now.status())) return now.status();
  const std::string status = now.ok() ? JsonText(*now, "status") : "not in the ledger";
  const std::string head =
      absl::StrCat(payment.id, ": the payment of scheduled transfer ", plan, " was not resent; ");
  if (status == "executed") {
    ++tally->there;
  } else if (status == "planned") {
    tally->notes.push_back(head + "the scheduled transfer is still open, so the cluster will attempt it");
  } else {
    tally->refused.push_back(absl::StrCat(head, "the scheduled transfer is ", status,
                                          ": create a transfer if the money is still owed"));
  }
  return absl::OkStatus();
}

/// Whether the books have it with the very text that the backup has.
bool IsThereSealed(Client& client, const std::string& ledger, const Transfer& transfer) {
  const absl::StatusOr<boost::json::object> now = ReadObject(ReadTransfer(client, ledger, transfer.id));
  std::string sealed;
  return now.ok() && !JsonText(*now, "committed_at").empty() &&
         absl::WebSafeBase64Unescape(JsonText(*now, "personal_sealed"), &sealed) &&
         sealed == transfer.extras->personal.sealed;
}

/// What a dry run says. `transaction` loses its subjects where it passes only without them, or was sent so before.
ClientAnswer Try(Client& client, const std::vector<std::string>& original, Transaction* transaction) {
  const auto dry_run = [&] {
    ClientRequest request = RequestOf(*transaction, original);
    request.target.append("?dry_run=true");
    return client.Call(std::move(request));
  };
  ClientAnswer answer = dry_run();
  if (!RefusesSubject(answer) && ProblemCode(answer.body) != "idempotency_conflict") return answer;
  for (Transfer& transfer : transaction->transfers) transfer.extras.Edit().personal = {};
  return dry_run();
}

absl::Status Send(Client& client, Transaction transaction, const std::vector<std::string>& original,
                  ResendTally* tally) {
  if (!transaction.transfers.front().extras->plan.empty()) return LookAtPlan(client, transaction, tally);
  const auto with_text = std::ranges::find_if(transaction.transfers, [](const Transfer& transfer) {
    return !transfer.extras->personal.sealed.empty();
  });
  const bool sealed = with_text != transaction.transfers.end();
  if (sealed && IsThereSealed(client, transaction.ledger, *with_text)) {
    ++tally->there;
    return absl::OkStatus();
  }
  ClientAnswer answer = Try(client, original, &transaction);
  if (AnswerStatus(answer).ok()) answer = client.Call(RequestOf(transaction, original));
  if (!answer.failure.ok()) {
    const absl::Status failure = AnswerStatus(answer);
    return {failure.code(), absl::StrCat(transaction.id, ": ", failure.message())};
  }
  if (transaction.transfers.front().kind == TransferKind::kExpire &&
      ProblemCode(answer.body) == "pending_expired") {
    ++tally->there;
    return absl::OkStatus();
  }
  if (answer.http_status == 404 || answer.http_status == 409 || answer.http_status == 422) {
    tally->refused.push_back(
        absl::StrCat(transaction.id, ": ", DescribeProblem(answer.http_status, answer.body)));
    return absl::OkStatus();
  }
  if (absl::Status sent = AnswerStatus(answer); !sent.ok()) return sent;
  ++(answer.replayed ? tally->there : tally->posted);
  if (sealed) tally->notes.push_back(SealedNote(transaction.id));
  return absl::OkStatus();
}

}  // namespace

absl::Status Resend(Client& client, Replayer& replayed, const ResendOptions& options, ResendTally* tally) {
  const absl::StatusOr<std::vector<Transaction>> transactions = Find(replayed, options.ledger, options.ids);
  if (!transactions.ok()) return transactions.status();
  absl::StatusOr<Originals> originals = FindOriginals(replayed, options.ledger, *transactions);
  if (!originals.ok()) return originals.status();
  if (absl::Status opened = OpenAccounts(client, replayed, *transactions, tally); !opened.ok()) return opened;
  uint64_t done = 0;
  for (const Transaction& transaction : *transactions) {
    const std::vector<std::string>& original = (*originals)[RefundedAsOne(transaction)];
    if (absl::Status sent = Send(client, transaction, original, tally); !sent.ok()) return sent;
    options.show_progress({"resend", ++done, transactions->size(), tally->refused.size()});
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
