#include "txn/index/pass/document_feed.h"

#include <algorithm>

#include "txn/shard/annotation_record.h"
#include "txn/shard/placement.h"

namespace paxledger {

DocumentFeed::Indexes DocumentFeed::IndexesOf(const CommandView& command) {
  Indexes indexes;
  const auto add = [&](std::string_view ledger) {
    for (LedgerIndex* index : changes_.IndexesOf(ledger)) {
      const bool sees_it = ledger == command.ledger || IsActive(Feature::kStrictOrder, index->level);
      if (IsSearchIndex(index->name.kind) && sees_it && std::ranges::count(indexes, index) == 0)
        indexes.push_back(index);
    }
  };
  add(command.ledger);
  if (command.kind > CommandKind::kPrepare) return indexes;
  for (const TransferView& transfer : command.body.transfers) {
    if (!transfer.debit_ledger.empty()) add(transfer.debit_ledger);
    if (!transfer.credit_ledger.empty()) add(transfer.credit_ledger);
  }
  return indexes;
}

// Each is indexed once: at the home of its id, and for another ledger at its first account there.
bool DocumentFeed::IsIndexedHere(const LedgerIndex& index, const CommandView& command,
                                 const TransferView& transfer) const {
  const std::string& ledger = index.name.ledger;
  if (!IsSought(transfer, index.rules->search, index.level)) return false;
  if (ledger == command.ledger) return ShardOfTransaction(ledger, command.id, shards_) == shard_;
  const bool debits = transfer.debit_ledger == ledger;
  return (debits || transfer.credit_ledger == ledger) &&
         ShardOfAccount(ledger, debits ? transfer.debit_account : transfer.credit_account, shards_) == shard_;
}

bool DocumentFeed::HasDocuments(const LedgerIndex& index, const CommandView& command) const {
  return std::ranges::any_of(command.body.transfers, [&](const TransferView& transfer) {
    return IsIndexedHere(index, command, transfer);
  });
}

bool DocumentFeed::NeedsOutcome(const CommandView& command) {
  const bool opens = command.kind == CommandKind::kOpenAccount;
  if (command.kind > CommandKind::kPrepare && !opens) return false;
  if (opens && IsAnnotationLedger(command.ledger)) return true;
  return std::ranges::any_of(IndexesOf(command), [&](const LedgerIndex* index) {
    if (opens) return !WordsOfAccount(*index, command).empty();
    return (command.kind == CommandKind::kPrepare || index->rules->search.refused) &&
           HasDocuments(*index, command);
  });
}

void DocumentFeed::Resume(LedgerIndex& index) {
  if (index.head.undecided.empty()) return;
  for (const Place& place : std::exchange(changes_.Of(index).head.undecided, {})) {
    const JournalSlice::Entry& entry = slice_.at(place.index);
    if (entry.decoded.Read(place.command, &prepare_) && prepare_.kind == CommandKind::kPrepare)
      AddTransaction(index, prepare_, place, entry.outcomes[place.command]);
  }
}

void DocumentFeed::Suspend() {
  for (const auto& [key, place] : std::exchange(waiting_, {}))
    changes_.Of(*key.second).head.undecided.push_back(place);
  taken_.clear();
}

void DocumentFeed::Add(const CommandView& command, const Place& place, const CommandOutcome& outcome) {
  if (command.kind == CommandKind::kFinish) return AddFinished(command);
  if (command.kind <= CommandKind::kPrepare) {
    for (LedgerIndex* index : IndexesOf(command)) AddTransaction(*index, command, place, outcome);
  } else if (command.kind == CommandKind::kOpenAccount || command.kind == CommandKind::kChangeAccount) {
    if (IsAnnotationLedger(command.ledger)) return AddAnnotations(command, place, outcome);
    for (LedgerIndex* index : IndexesOf(command)) AddAccount(*index, command, place, outcome);
  }
}

void DocumentFeed::AddTransaction(LedgerIndex& index, const CommandView& command, const Place& place,
                                  const CommandOutcome& outcome) {
  using enum CommandOutcome::Kind;
  const std::pair key(command.digest, &index);
  if (command.kind == CommandKind::kExecute) {
    if (outcome.is_listed || (outcome.kind == kDeclined && taken_.insert(key).second))
      AddTransfers(index, command, place, outcome);
  } else if (outcome.kind >= kInDoubt && HasDocuments(index, command) && !taken_.contains(key)) {
    waiting_.insert_or_assign(key, place);
  }
}

void DocumentFeed::AddFinished(const CommandView& finish) {
  if (finish.decision.kind != DecisionKind::kCommitted && finish.decision.kind != DecisionKind::kRefused)
    return;
  for (auto at = waiting_.lower_bound({finish.digest, nullptr});
       at != waiting_.end() && at->first.first == finish.digest;) {
    const Place place = at->second;
    const JournalSlice::Entry& entry = slice_.at(place.index);
    if (entry.outcomes[place.command].kind == CommandOutcome::Kind::kInDoubt ||
        !entry.decoded.Read(place.command, &prepare_))
      return;
    AddTransfers(*at->first.second, prepare_, place, entry.outcomes[place.command]);
    taken_.insert(at->first);
    at = waiting_.erase(at);
  }
}

void DocumentFeed::AddTransfers(LedgerIndex& index, const CommandView& command, const Place& place,
                                const CommandOutcome& outcome) {
  const bool is_own = index.name.ledger == command.ledger;
  const bool is_declined = outcome.kind == CommandOutcome::Kind::kDeclined;
  if (is_declined && !(is_own && index.rules->search.refused)) return;
  const LogTime at = is_declined ? place.at : outcome.at;
  const std::vector<TransferView>& transfers = command.body.transfers;
  const auto add = [&](std::string_view id, size_t number, const TransferView& transfer) {
    Collection collection =
        transfer.kind == TransferKind::kPlan ? Collection::kPlans : Collection::kTransfers;
    if (is_declined) collection = Collection::kRefused;
    IndexChange& change = changes_.Of(index);
    SearchedTransfer searched{transfer, index.name.ledger, change.days.DateOf(transfer, at),
                              transfers.size() == 1 ? outcome.amount : 0};
    // A declined settlement shows the amount that was requested.
    if (is_declined && transfer.extras->settlement.any())
      searched.moved = transfer.extras->settlement->max_amount;
    change.WriterOf(collection).Add(id, number, at, words_.Of(searched, index.rules->search, index.level));
  };
  for (size_t i = 0; i < transfers.size(); ++i) {
    if (!IsIndexedHere(index, command, transfers[i])) continue;
    if (is_own) {
      add(command.id, i, transfers[i]);
    } else {
      add(ForeignDocumentId(command.ledger, command.id), i, AsForeign(transfers[i], command.ledger));
    }
  }
}

std::span<const std::string_view> DocumentFeed::WordsOfAccount(const LedgerIndex& index,
                                                               const CommandView& command) {
  const bool opens = command.kind == CommandKind::kOpenAccount;
  return words_.OfAccount(opens ? command.spec.metadata : command.settings.metadata,
                          (opens ? command.spec.extras : command.settings.extras)->personal.subject,
                          index.rules->search, index.level);
}

// Each version has a document, and a search drops those that are not the current one.
void DocumentFeed::AddAccount(LedgerIndex& index, const CommandView& command, const Place& place,
                              const CommandOutcome& outcome) {
  const bool opens = command.kind == CommandKind::kOpenAccount;
  const std::span<const std::string_view> words = WordsOfAccount(index, command);
  // The entry's row lists the changes that took effect, and the openings that did not because a chart opens the account.
  if (words.empty() || std::ranges::binary_search(slice_.at(place.index).row.changes, place.command) == opens)
    return;
  if (opens && (outcome.at != place.at || !opened_.emplace(command.id, &index).second)) return;
  changes_.Of(index)
      .WriterOf(Collection::kAccounts)
      .Add(command.id, opens ? 1 : command.version + 1, place.at, words);
}

// As for accounts, a search drops the documents of earlier versions.
void DocumentFeed::AddAnnotations(const CommandView& command, const Place& place,
                                  const CommandOutcome& outcome) {
  const bool took_effect =
      command.kind == CommandKind::kOpenAccount
          ? outcome.at == place.at && first_annotations_.insert(command.id).second
          : std::ranges::binary_search(slice_.at(place.index).row.changes, place.command);
  const std::optional<AnnotationRecord> record = took_effect ? AnnotationWrittenBy(command) : std::nullopt;
  if (!record.has_value()) return;
  const std::span<const std::string_view> words = words_.OfAnnotations(record->annotations);
  if (words.empty()) return;
  for (LedgerIndex* index :
       changes_.IndexesOf(*annotated_ledgers_.insert(record->transaction.ledger).first)) {
    if (!IsSearchIndex(index->name.kind)) continue;
    changes_.Of(*index)
        .WriterOf(Collection::kAccounts)
        .Add(record->transaction.id, record->version, place.at, words);
  }
}

}  // namespace paxledger
