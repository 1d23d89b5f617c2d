#include "backup/resend/resend.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/replay/recorded_changes.h"
#include "backup/resend/change_sender.h"
#include "backup/resend/missing_payments.h"
#include "backup/resend/recorded_context.h"
#include "backup/resend/transaction_sender.h"
#include "ledger/formats/shard_names.h"
#include "ledger/payments/stored_request.h"

namespace paxledger::backup {

namespace {

using ListedKind = RecordedChange::Kind;

/// What the list of ids names.
struct Selection {
  std::map<std::string, std::vector<RecordedTransaction>>
      transactions;                     // by ledger, in the order of the journals
  std::vector<RecordedChange> changes;  // in the order of time, with the unlisted ones of the same series
  std::map<LedgerKey, AccountSpec>
      opened_as;  // of the accounts with a listed opening or change, if a request opened them
};

/// The series of all listed changes. The last part of an id may be its version, or a part of its subject.
std::set<LedgerKey> SeriesOf(const IdList& ids) {
  std::set<LedgerKey> series;
  for (const auto& [key, line] : ids) {
    if (!key.id.starts_with("!/")) continue;
    series.insert(key);
    series.insert({key.ledger, key.id.substr(0, key.id.rfind('/'))});
  }
  return series;
}

absl::Status SelectTransactions(Replayer& replayed, IdList* ids, Selection* selection,
                                absl::FunctionRef<void(const Booked&)> also) {
  std::map<LedgerKey, size_t> positions;
  std::map<std::string, std::string> stored_names;
  absl::Status read = ForEachTransfer(replayed, [&](const Booked& booked) {
    also(booked);
    const Transaction& transaction = booked.transaction;
    const LedgerKey key{transaction.ledger, transaction.id};
    if (!IsSystemLedger(key.ledger) && ids->erase(key) != 0) {
      std::vector<RecordedTransaction>& of_ledger = selection->transactions[key.ledger];
      positions[key] = of_ledger.size();
      of_ledger.push_back(
          {transaction, booked.committed_at_us, std::vector<Amount>(transaction.transfers.size())});
      stored_names[key.ledger] = booked.stored_ledger;
    }
    if (const auto position = positions.find(key); position != positions.end())
      selection->transactions[key.ledger][position->second].amounts[booked.position()] = booked.amount();
  });
  for (auto& [ledger, transactions] : selection->transactions) {
    for (RecordedTransaction& recorded : transactions)
      read.Update(AddContext(replayed, stored_names[ledger], &recorded));
  }
  return read;
}

absl::Status SelectChanges(Replayer& replayed, IdList* ids, Selection* selection) {
  const std::set<LedgerKey> series = SeriesOf(*ids);
  if (series.empty()) return absl::OkStatus();
  absl::StatusOr<std::vector<RecordedChange>> changes =
      ChangesOf(replayed, std::nullopt, [&](const RecordedChange& change) {
        const bool is_listed = series.contains({change.ledger, change.series()});
        if (change.kind != ListedKind::kOpening) return is_listed;
        const RecordedChange later{.kind = ListedKind::kAccount, .subject = change.subject};
        if (is_listed || series.contains({change.ledger, later.series()}))
          selection->opened_as[{change.ledger, change.subject}] = change.spec;
        return is_listed;
      });
  if (!changes.ok()) return changes.status();
  selection->changes = *std::move(changes);
  for (const RecordedChange& change : selection->changes) ids->erase({change.ledger, change.id()});
  return absl::OkStatus();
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

std::set<LedgerKey> AccountsUsedBy(const Transaction& transaction) {
  std::set<std::string> own;
  AddSourceAccounts(transaction, &own);
  std::set<LedgerKey> used;
  for (const Transfer& transfer : transaction.transfers) {
    used.insert({DebitKey(transaction, transfer), CreditKey(transaction, transfer)});
    for (const Condition& condition : transfer.conditions) own.insert(condition.account);
  }
  for (const std::string& id : own) used.insert({transaction.ledger, id});
  return used;
}

/// The parts of a run, in their order.
enum class Phase : uint8_t {
  kControls,  // what only forbids comes first, because clients may already be let in
  kLedgers,   // their entries are on other shards, with other clocks
  kIds,
  kScheduledVoids,
  kHistory,
  kErasures,       // the history may name the subject
  kPeriods,        // a closed period cannot be opened again
  kApprovalRules,  // they would hold back the run's own refunds
  kSuspensions,
};

Phase PhaseOf(ListedKind kind) {
  switch (kind) {
    case ListedKind::kLedger:
      return Phase::kLedgers;
    case ListedKind::kSettings:
    case ListedKind::kChart:
    case ListedKind::kOpening:
    case ListedKind::kAccount:
    case ListedKind::kAnnotations:
      return Phase::kHistory;
    case ListedKind::kDeclinedId:
    case ListedKind::kCancelledId:
      return Phase::kIds;
    case ListedKind::kErasure:
      return Phase::kErasures;
    case ListedKind::kPeriod:
      return Phase::kPeriods;
    case ListedKind::kApprovalRules:
      return Phase::kApprovalRules;
    case ListedKind::kSuspension:
      return Phase::kSuspensions;
    default:
      return Phase::kControls;
  }
}

class ResendRun {
 public:
  ResendRun(Client& client, const ResendOptions& options, ResendTally& tally)
      : client_(client),
        options_(options),
        tally_(tally),
        changes_(client, options.cluster_id, tally),
        missing_(client, options.ledger, tally) {}

  absl::Status Select(Replayer& replayed) {
    IdList unknown = options_.ids;
    absl::Status read = SelectChanges(replayed, &unknown, &selection_);
    const bool may_block_others =
        !options_.ledger.empty() && std::ranges::any_of(selection_.changes, RestrictsPayments);
    read.Update(SelectTransactions(replayed, &unknown, &selection_, [&](const Booked& booked) {
      if (may_block_others) missing_.Add(booked);
    }));
    if (!read.ok()) return read;
    if (!unknown.empty()) {
      const auto first = std::ranges::min_element(unknown, {}, [](const auto& id) { return id.second; });
      const LedgerKey& key = first->first;
      return absl::InvalidArgumentError(
          absl::StrCat("--ids, line ", first->second, ": the backup has no ",
                       key.id.starts_with("!/") ? "change" : "committed transaction", " \"", key.id, "\"",
                       key.ledger.empty() ? "" : " in ledger ", key.ledger, "; nothing was sent"));
    }
    AddOpenings(replayed);
    AddTransactions();
    return AddChanges();
  }

  absl::Status SendAll() {
    uint64_t done = 0;
    for (const auto& [place, step] : steps_) {
      const std::array lists = {&tally_.refused, &tally_.notes, &tally_.by_hand};
      const std::array sizes = {lists[0]->size(), lists[1]->size(), lists[2]->size()};
      absl::Status sent = step.send();
      for (size_t i = 0; i < lists.size() && options_.ledger.empty() && !step.ledger.empty(); ++i) {
        for (size_t line = sizes[i]; line < lists[i]->size(); ++line)
          (*lists[i])[line].insert(0, step.ledger + ": ");
      }
      if (!sent.ok()) return sent;
      options_.show_progress({"resend", ++done, steps_.size(), tally_.refused.size()});
    }
    return absl::OkStatus();
  }

 private:
  struct Step {
    std::string ledger;
    std::function<absl::Status()> send;
  };

  bool IsListed(const RecordedChange& change) const {
    return options_.ids.contains({change.ledger, change.id()});
  }

  /// An account whose opening or changes are listed is opened as it was. Any other that a transaction needs gets its last known settings.
  void AddOpenings(Replayer& replayed) {
    std::set<LedgerKey> listed;
    for (const RecordedChange& change : selection_.changes) {
      if (IsListed(change) && (change.kind == ListedKind::kOpening || change.kind == ListedKind::kAccount))
        listed.insert({change.ledger, change.subject});
    }
    std::set<LedgerKey> needed = listed;
    for (const auto& [ledger, transactions] : selection_.transactions) {
      for (const RecordedTransaction& recorded : transactions)
        needed.merge(AccountsUsedBy(recorded.transaction));
    }
    ForEachAccount(replayed, [&](const AccountRow& row) {
      const LedgerKey key{std::string(ClientsName(row.key.ledger)), row.key.id};
      const bool chart_opens_it = listed.contains(key) && !selection_.opened_as.contains(key);
      if (!needed.contains(key) || chart_opens_it) return true;
      const AccountSpec& spec = listed.contains(key) ? selection_.opened_as.at(key) : row.account.spec;
      steps_.insert({{Phase::kHistory, row.account.opened_at.value},
                     {key.ledger, [this, key, spec] { return changes_.OpenAccount(key, spec); }}});
      return true;
    });
  }

  void AddTransactions() {
    for (const auto& [ledger, transactions] : selection_.transactions) {
      TransactionSender& sender =
          senders_.try_emplace(ledger, client_, ledger, transactions, tally_).first->second;
      steps_.insert(
          {{Phase::kScheduledVoids, 0}, {ledger, [&sender] { return sender.VoidScheduledTransfers(); }}});
      for (const RecordedTransaction& recorded : transactions) {
        steps_.insert({{Phase::kHistory, recorded.at_us},
                       {ledger, [this, &sender, &recorded] { return SendTransaction(sender, recorded); }}});
      }
    }
  }

  absl::Status AddChanges() {
    for (const RecordedChange& change : selection_.changes) {
      if (!IsListed(change)) changes_.AddSkipped(change);
      if (!IsListed(change) || change.kind == ListedKind::kOpening) continue;
      if (absl::Status added = changes_.AddListed(change); !added.ok()) return added;
      steps_.insert({{PhaseOf(change.kind), change.at_us},
                     {change.ledger, [this, &change] { return SendChange(change); }}});
    }
    return absl::OkStatus();
  }

  absl::Status SendTransaction(TransactionSender& sender, const RecordedTransaction& recorded) {
    const size_t declined = tally_.refused.size();
    absl::Status sent = sender.Send(recorded);
    const bool is_declined = tally_.refused.size() != declined;
    if (sender.IsLeftToCluster(recorded)) {
      awaited_ = absl::StrCat("held back, because scheduled transfer ",
                              recorded.transaction.transfers.front().extras->plan, " of ledger ",
                              recorded.transaction.ledger,
                              " is not paid yet. End the pause, and run this command again");
    }
    // What is declined now may only lack that payment.
    if (sender.IsLeftToCluster(recorded) || (is_declined && !awaited_.empty())) {
      for (const LedgerKey& account : AccountsUsedBy(recorded.transaction)) {
        for (const std::string& ledger : {account.ledger, recorded.transaction.ledger})
          held_back_[{ledger, ""}] = awaited_;
        held_back_[account] = awaited_;
      }
    }
    if (!is_declined) return sent;
    declined_.try_emplace(recorded.transaction.ledger, recorded.transaction.id);
    for (const LedgerKey& account : AccountsUsedBy(recorded.transaction))
      declined_.try_emplace(account.ledger,
                            recorded.transaction.id + " of ledger " + recorded.transaction.ledger);
    return sent;
  }

  absl::Status SendChange(const RecordedChange& change) {
    if (change.kind == ListedKind::kPeriod && declined_.contains(change.ledger)) {
      return changes_.Send(
          change, absl::StrCat("the period stays open, because ", declined_[change.ledger], " was declined"));
    }
    const auto held = held_back_.find({change.ledger, change.subject});
    if (held != held_back_.end() && (change.kind == ListedKind::kSuspension || RestrictsPayments(change)))
      return changes_.Send(change, held->second);
    // A later run could not book that payment, and would not repeat a suspension that was lifted for it.
    if (change.kind == ListedKind::kSuspension && declined_.contains(change.ledger)) {
      return changes_.Send(
          change, absl::StrCat("the ledger stays active, because ", declined_[change.ledger],
                               " was declined. Fix that or remove its row, and run this command again"));
    }
    const absl::StatusOr<std::string> waits_for = missing_.WaitsFor(change);
    return waits_for.ok() ? changes_.Send(change, *waits_for) : waits_for.status();
  }

  Client& client_;
  const ResendOptions& options_;
  ResendTally& tally_;
  Selection selection_;
  ChangeSender changes_;
  MissingPayments missing_;
  std::map<std::string, TransactionSender> senders_;  // by ledger
  std::map<std::string, std::string> declined_;  // by ledger: the first transaction on its accounts that was
  std::string awaited_;                          // why changes wait for a scheduled transfer; empty: none do
  std::map<LedgerKey, std::string> held_back_;   // the same by account; without an id, by ledger
  /// By the time of the original. Those of one time keep the order in which they were added.
  std::multimap<std::pair<Phase, int64_t>, Step> steps_;
};

}  // namespace

absl::Status Resend(Client& client, Replayer& replayed, const ResendOptions& options, ResendTally* tally) {
  ResendRun run(client, options, *tally);
  const absl::Status selected = run.Select(replayed);
  return selected.ok() ? run.SendAll() : selected;
}

}  // namespace paxledger::backup
