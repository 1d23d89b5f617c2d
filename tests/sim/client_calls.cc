#include "tests/sim/client_calls.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "tests/sim/history.h"
#include "tests/sim/http_words.h"

namespace paxledger::sim {
namespace {

/// The answer names what the client left open: the accounts' asset, and how much was moved.
void LeaveOpen(const Transfer& asked, Transfer* shown) {
  if (asked.asset.empty()) shown->asset.clear();
  if (asked.amount == 0 || asked.amount_mode == AmountMode::kUpTo) shown->amount = asked.amount;
  shown->keeps_rest = asked.keeps_rest;
}

/// What the cluster makes this body of. A refund of several transfers has the last one of its transaction.
FollowUpRequest RequestFor(const Transaction& body) {
  const Transfer& first = body.transfers.front();
  FollowUpRequest request;
  request.ledger = body.ledger;
  request.of = first.of;
  request.kind = first.kind == TransferKind::kCancel ? TransferKind::kVoid : first.kind;
  request.id = body.id;
  request.keeps_rest = first.keeps_rest;
  request.effective_at_us = first.effective_at_us;
  request.effective_on = first.extras->effective_on;
  request.concerns = first.extras->concerns;
  if (body.transfers.size() == 1) {
    if (first.kind == TransferKind::kPost || IsPart(first)) request.amount = first.amount;
    request.rest = IsPart(first) && first.amount == 0;
    return request;
  }
  request.of_transaction = true;
  request.of = first.of.substr(0, first.of.find('~'));
  for (size_t i = 0; !request.amounts.contains(first.of); ++i)
    request.amounts[absl::StrCat(request.of, "~", i)] = 0;
  for (const Transfer& refund : body.transfers) {
    request.amounts[refund.of] = refund.amount;
    if (refund.amount == refund.extras->paid) request.amounts.erase(refund.of);
  }
  return request;
}

}  // namespace

Task<absl::StatusOr<HttpResponse>> ClientCalls::Ask(uint32_t machine, HttpRequest request) {
  ++http_requests_;
  request.request_timeout_ms = absl::StrCat(plan_.client_timeout_us / 1000);
  Door::Send<HttpResponse> send = [sent = std::move(request)](SimCluster::Gate gate, Deadline, auto done) {
    gate.api.Serve(sent, std::move(done));
  };
  absl::StatusOr<HttpResponse> response = co_await door_.Call(machine, std::move(send));
  co_return response;
}

Task<absl::StatusOr<TransactionResult>> ClientCalls::Execute(uint32_t machine, Transaction transaction) {
  if (DrawsHttp()) {
    absl::StatusOr<HttpResponse> response = co_await Ask(machine, PostRequest(transaction));
    if (!response.ok()) co_return response.status();
    co_return Understood(ReadPosted(*response));
  }
  if (FollowsUp(transaction.transfers.front().kind)) {
    absl::StatusOr<TransactionResult> result = co_await FollowUp(machine, std::move(transaction));
    co_return result;
  }
  std::vector<Transaction> one = {std::move(transaction)};
  absl::StatusOr<std::vector<TransactionResult>> results = co_await ExecuteAll(machine, std::move(one));
  if (!results.ok()) co_return results.status();
  co_return results->front();
}

Task<absl::StatusOr<std::vector<TransactionResult>>> ClientCalls::ExecuteAll(
    uint32_t machine, std::vector<Transaction> transactions) {
  Door::Send<std::vector<TransactionResult>> send = [transactions](SimCluster::Gate gate, Deadline deadline,
                                                                   auto done) {
    gate.service.Execute(transactions, LogTime{}, deadline, std::move(done));
  };
  absl::StatusOr<std::vector<TransactionResult>> results = co_await door_.Call(machine, std::move(send));
  Check(!results.ok() || results->size() == transactions.size(), "one result for each transaction");
  co_return results;
}

Task<absl::StatusOr<TransactionResult>> ClientCalls::FollowUp(uint32_t machine, Transaction transaction) {
  const FollowUpRequest request = RequestFor(transaction);
  Door::Send<absl::StatusOr<FollowUpResult>> send = [request](SimCluster::Gate gate, Deadline deadline,
                                                              auto done) {
    gate.service.ExecuteFollowUp(request, LogTime{}, deadline, std::move(done));
  };
  absl::StatusOr<absl::StatusOr<FollowUpResult>> answer = co_await door_.Call(machine, std::move(send));
  if (!answer.ok()) co_return answer.status();
  TransactionResult nothing;
  nothing.state = TransactionState::kUnavailable;
  if (absl::IsNotFound(answer->status())) nothing.reason = kNoSuchTransfer;
  if (!answer->ok()) co_return nothing;
  // The transfers of a derived transaction are known only with its outcome.
  const bool is_unknown = request.of_transaction && (*answer)->result.state == TransactionState::kInDoubt;
  if (!is_unknown && !IsMadeOf((*answer)->transaction, transaction))
    fail_(absl::StrCat("follow-up ", transaction.id, " was made another body than its client asked for: ",
                       (*answer)->transaction.transfers.size(), " transfers, ",
                       ToAbsl(StateName((*answer)->result.state))));
  co_return (*answer)->result;
}

Task<absl::StatusOr<ChangeAnswer>> ClientCalls::ChangeSettings(uint32_t machine, LedgerKey key,
                                                               AccountSettings settings) {
  absl::StatusOr<HttpResponse> response = co_await Ask(machine, ChangeSettingsRequest(key, settings));
  if (!response.ok()) co_return response.status();
  co_return Understood(ReadChanged(*response));
}

Task<absl::StatusOr<std::vector<OpenAccountResult>>> ClientCalls::OpenAccounts(
    uint32_t machine, std::vector<OpenAccountRequest> accounts) {
  if (DrawsHttp()) {
    absl::StatusOr<HttpResponse> response = co_await Ask(machine, OpenAccountsRequest(accounts));
    if (!response.ok()) co_return response.status();
    co_return Understood(ReadOpened(*response, accounts.size()));
  }
  Door::Send<std::vector<OpenAccountResult>> send = [accounts](SimCluster::Gate gate, Deadline deadline,
                                                               auto done) {
    gate.service.OpenAccounts(accounts, deadline, std::move(done));
  };
  absl::StatusOr<std::vector<OpenAccountResult>> results = co_await door_.Call(machine, std::move(send));
  co_return results;
}

Task<absl::StatusOr<absl::StatusOr<AccountRead>>> ClientCalls::ReadAccount(uint32_t machine, LedgerKey key,
                                                                           ReadMode mode) {
  if (DrawsHttp()) {
    HttpRequest request = GetAccountRequest(key);
    if (mode == ReadMode::kSnapshot) request.target += "?consistency=snapshot";
    absl::StatusOr<HttpResponse> response = co_await Ask(machine, std::move(request));
    if (!response.ok()) co_return response.status();
    co_return Understood(ReadAccountAnswer(*response));
  }
  Door::Send<absl::StatusOr<AccountRead>> send = [key, mode](SimCluster::Gate gate, Deadline deadline,
                                                             auto done) {
    gate.service.ReadAccount(key, mode, LogTime{}, deadline, std::move(done));
  };
  absl::StatusOr<absl::StatusOr<AccountRead>> read = co_await door_.Call(machine, std::move(send));
  co_return read;
}

Task<absl::StatusOr<absl::StatusOr<TransferRead>>> ClientCalls::ReadTransaction(uint32_t machine,
                                                                                Transaction expected,
                                                                                std::string recovery_token) {
  LedgerKey key{expected.ledger, expected.id};
  if (expected.transfers.size() == 1 && DrawsHttp()) {
    absl::StatusOr<HttpResponse> response = co_await Ask(machine, GetTransferRequest(key, recovery_token));
    if (!response.ok()) co_return response.status();
    absl::StatusOr<absl::StatusOr<TransferRead>> read = Understood(ReadTransferAnswer(*response, key));
    bool found = read.ok() && read->ok() && !(*read)->transaction.transfers.empty();
    if (found) LeaveOpen(expected.transfers[0], &(*read)->transaction.transfers[0]);
    co_return read;
  }
  Door::Send<absl::StatusOr<TransferRead>> send = [key, recovery_token](SimCluster::Gate gate,
                                                                        Deadline deadline, auto done) {
    gate.service.ReadTransaction(key, recovery_token, deadline, std::move(done));
  };
  absl::StatusOr<absl::StatusOr<TransferRead>> read = co_await door_.Call(machine, std::move(send));
  co_return read;
}

Task<absl::StatusOr<absl::StatusOr<AccountPage>>> ClientCalls::ListAccounts(uint32_t machine,
                                                                            std::string ledger,
                                                                            size_t limit) {
  Door::Send<absl::StatusOr<AccountPage>> send = [ledger, limit](SimCluster::Gate gate, Deadline deadline,
                                                                 auto done) {
    gate.service.ListAccounts(ledger, "", "", limit, ReadMode::kStrong, deadline, std::move(done));
  };
  absl::StatusOr<absl::StatusOr<AccountPage>> page = co_await door_.Call(machine, std::move(send));
  co_return page;
}

Task<absl::StatusOr<TrialBalance>> ClientCalls::ReadTrialBalance(uint32_t machine, std::string ledger) {
  Door::Send<absl::StatusOr<TrialBalance>> send = [ledger](SimCluster::Gate gate, Deadline deadline,
                                                           auto done) {
    gate.service.ReadTrialBalance(ledger, std::nullopt, deadline, std::move(done));
  };
  absl::StatusOr<absl::StatusOr<TrialBalance>> balance = co_await door_.Call(machine, std::move(send));
  if (!balance.ok()) co_return balance.status();
  co_return *std::move(balance);
}

}  // namespace paxledger::sim
