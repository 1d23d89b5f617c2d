#include "backup/resend/resend.h"

#include <algorithm>
#include <functional>
#include <set>

#include "absl/strings/str_cat.h"
#include "backup/resend/change_sender.h"
#include "backup/resend/recorded_request.h"
#include "backup/resend/transaction_sender.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/stored_request.h"

namespace paxledger::backup {

namespace {

/// What the list of ids names, each in the order of the journals.
struct Selection {
  std::vector<RecordedTransaction> transactions;
  std::vector<RecordedChange> changes;
  std::map<std::string, AccountSpec> opened_as;  // of all accounts that a request opened
};

/// Fills in `original` and `legs`.
absl::Status AddOriginals(Replayer& replayed, const std::string& ledger,
                          std::vector<RecordedTransaction>* transactions) {
  std::map<std::string, std::vector<std::string>> originals;
  std::map<std::string, std::string> holds;  // by the capture that is refunded
  for (const RecordedTransaction& recorded : *transactions) {
    originals[RefundedAsOne(recorded.transaction)];
    if (recorded.transaction.derived->action != TransferKind::kReverse) continue;
    for (const Transfer& transfer : recorded.transaction.transfers) holds[std::string(FollowedId(transfer))];
  }
  originals.erase("");
  absl::Status read = originals.empty() && holds.empty()
                          ? absl::OkStatus()
                          : ForEachTransfer(replayed, [&](const Booked& booked) {
                              if (booked.transaction.ledger != ledger) return;
                              if (originals.contains(booked.transaction.id))
                                originals[booked.transaction.id].push_back(booked.transfer.id);
                              if (holds.contains(booked.transfer.id))
                                holds[booked.transfer.id] = booked.transfer.of;
                            });
  for (RecordedTransaction& recorded : *transactions) {
    recorded.original = originals[RefundedAsOne(recorded.transaction)];
    const std::string& order = recorded.transaction.derived->order;
    if (order.empty()) continue;
    for (const Transfer& transfer : recorded.transaction.transfers) {
      const std::string followed(FollowedId(transfer));
      recorded.legs.push_back(TransactionPart(followed) == order ? followed : holds[followed]);
    }
  }
  return read;
}

/// Fills in `terms`.
absl::Status AddTerms(Replayer& replayed, const std::string& ledger,
                      std::vector<RecordedTransaction>* transactions) {
  std::map<std::string, std::vector<RecordedTransaction*>> adjustments;  // by order
  for (RecordedTransaction& recorded : *transactions) {
    const Derivation& derived = *recorded.transaction.derived;
    if (std::ranges::count(derived.guards, Guard::Of::kLastChange, &Guard::of) != 0 &&
        derived.action == TransferKind::kAdjust)
      adjustments[derived.order].push_back(&recorded);
  }
  if (adjustments.empty()) return absl::OkStatus();
  return ForEachTransfer(replayed, [&](const Booked& booked) {
    if (booked.transaction.ledger != ledger) return;
    const auto of_order = adjustments.extract(booked.transaction.id);
    if (of_order.empty()) return;
    const OrderTerms terms = TermsOfOrder(booked.transaction);
    for (RecordedTransaction* adjustment : of_order.mapped()) adjustment->terms = terms;
  });
}

absl::StatusOr<Selection> SelectListed(Replayer& replayed, const std::string& ledger,
                                       std::map<std::string, size_t> ids) {
  Selection selection;
  std::map<std::string, size_t> positions;
  absl::Status read = ForEachTransfer(replayed, [&](const Booked& booked) {
    const Transaction& transaction = booked.transaction;
    if (transaction.ledger != ledger) return;
    if (ids.erase(transaction.id) != 0) {
      positions[transaction.id] = selection.transactions.size();
      selection.transactions.push_back(
          {transaction, booked.committed_at_us, std::vector<Amount>(transaction.transfers.size())});
    }
    if (const auto position = positions.find(transaction.id); position != positions.end())
      selection.transactions[position->second]
          .amounts[static_cast<size_t>(&booked.transfer - transaction.transfers.data())] = booked.amount();
  });
  if (read.ok()) read = AddOriginals(replayed, ledger, &selection.transactions);
  if (read.ok()) read = AddTerms(replayed, ledger, &selection.transactions);
  if (!read.ok()) return read;
  if (ids.empty()) return selection;

  absl::StatusOr<std::vector<RecordedChange>> changes = ChangesOf(replayed, ledger);
  if (!changes.ok()) return changes.status();
  for (RecordedChange& change : *changes) {
    if (change.kind == RecordedChange::Kind::kOpening) selection.opened_as[change.subject] = change.spec;
    if (ids.erase(change.id()) != 0) selection.changes.push_back(std::move(change));
  }
  if (ids.empty()) return selection;
  const auto first = std::ranges::min_element(ids, {}, [](const auto& id) { return id.second; });
  return absl::InvalidArgumentError(absl::StrCat("--ids, line ", first->second,
                                                 ": the backup has no committed transaction \"", first->first,
                                                 "\" in ledger ", ledger, "; nothing was sent"));
}

/// Only the stored request names a source that paid nothing, and the accounts of a leg of 0.
void AddSourceAccounts(const Transaction& transaction, std::set<std::string>* accounts) {
  const SourcedRequest request = ReadOrderRequest(*transaction.derived).value_or(SourcedRequest{});
  for (const Transfer& leg : request.transaction.transfers) {
    if (leg.debit_ledger.empty()) accounts->insert(leg.debit_account);
    if (leg.credit_ledger.empty()) accounts->insert(leg.credit_account);
  }
  for (const std::vector<FundingSource>& sources : request.sources) {
    for (const FundingSource& source : sources) accounts->insert(source.account);
  }
}

/// By ledger.
std::map<std::string, std::set<std::string>> AccountsUsedBy(
    const std::vector<RecordedTransaction>& transactions) {
  std::map<std::string, std::set<std::string>> used;
  for (const RecordedTransaction& recorded : transactions) {
    const Transaction& transaction = recorded.transaction;
    AddSourceAccounts(transaction, &used[transaction.ledger]);
    for (const Transfer& transfer : transaction.transfers) {
      for (const LedgerKey& key : {DebitKey(transaction, transfer), CreditKey(transaction, transfer)})
        used[key.ledger].insert(key.id);
      for (const Condition& condition : transfer.conditions)
        used[transaction.ledger].insert(condition.account);
    }
  }
  return used;
}

/// By the time of the original. Those of one time keep the order in which they were added.
using ResendSteps = std::multimap<int64_t, std::function<absl::Status()>>;

/// An account whose opening or changes are listed is opened as it was. Any other that a transaction needs gets its last known settings.
void AddOpenings(Client& client, Replayer& replayed, const std::string& own_ledger,
                 const Selection& selection, ResendTally* tally, ResendSteps* steps) {
  std::set<std::string> listed;
  for (const RecordedChange& change : selection.changes) {
    if (change.kind == RecordedChange::Kind::kOpening || change.kind == RecordedChange::Kind::kAccount)
      listed.insert(change.subject);
  }
  std::map<std::string, std::set<std::string>> needed = AccountsUsedBy(selection.transactions);
  needed[own_ledger].insert(listed.begin(), listed.end());
  for (const auto& [ledger, ids] : needed) {
    for (const auto& [id, account] : AccountsOf(replayed, ledger)) {
      const bool is_listed = ledger == own_ledger && listed.contains(id);
      const bool chart_opens_it = is_listed && !selection.opened_as.contains(id);
      if (!ids.contains(id) || chart_opens_it) continue;
      steps->emplace(account.opened_at.value, [&client, tally, key = LedgerKey{ledger, id},
                                               spec = is_listed ? selection.opened_as.at(id) : account.spec] {
        return OpenAccount(client, key, spec, tally);
      });
    }
  }
}

/// A ledger's entry is on another shard, with another clock. A closed period cannot be opened again, so it waits for all transfers.
int64_t PlaceOf(const RecordedChange& change) {
  if (change.kind == RecordedChange::Kind::kLedger) return 0;
  return change.kind == RecordedChange::Kind::kPeriod ? INT64_MAX : change.at_us;
}

}  // namespace

absl::Status Resend(Client& client, Replayer& replayed, const ResendOptions& options, ResendTally* tally) {
  const absl::StatusOr<Selection> selection = SelectListed(replayed, options.ledger, options.ids);
  if (!selection.ok()) return selection.status();
  TransactionSender sender(client, options.ledger, selection->transactions, *tally);
  ResendSteps steps;
  AddOpenings(client, replayed, options.ledger, *selection, tally, &steps);
  for (const RecordedTransaction& recorded : selection->transactions)
    steps.emplace(recorded.at_us, [&] { return sender.Send(recorded); });
  std::map<std::pair<RecordedChange::Kind, std::string>, const RecordedChange*> last;
  for (const RecordedChange& change : selection->changes) {
    if (change.kind == RecordedChange::Kind::kOpening) continue;
    last[{change.kind, change.subject}] = &change;
    steps.emplace(PlaceOf(change), [&] {
      return SendChange(client, options.ledger, change, *last[{change.kind, change.subject}], tally);
    });
  }

  if (absl::Status voided = sender.VoidScheduledTransfers(); !voided.ok()) return voided;
  uint64_t done = 0;
  for (const auto& [at_us, step] : steps) {
    if (absl::Status sent = step(); !sent.ok()) return sent;
    options.show_progress({"resend", ++done, steps.size(), tally->refused.size()});
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
