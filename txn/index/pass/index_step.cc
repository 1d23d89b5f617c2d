#include "txn/index/pass/index_step.h"

#include <algorithm>
#include <utility>

#include "txn/shard/tables/line_key.h"

namespace paxledger {

namespace {

absl::Status BodyIsMissing() {
  return absl::DataLossError("a row refers to a transfer that the journal does not have");
}

}  // namespace

IndexStep::IndexStep(std::shared_ptr<const IndexSet> indexes, const IndexPass& pass, Engine& engine,
                     Shard shard)
    : indexes_(std::move(indexes)),
      engine_(engine),
      rows_(engine.Snapshot()),
      shard_(shard),
      position_(pass.position),
      slice_(shard.id, Next(pass.position.index)),
      changes_(pass, rows_),
      documents_(shard.id, shard.shards, slice_, changes_) {
  for (const std::string& ledger : pass.undecided) {
    for (LedgerIndex* index : changes_.IndexesOf(ledger)) {
      undecided_.push_back(index);
      for (const IndexHead::Undecided& place : index->head.undecided) slice_.Refer(place.index);
    }
  }
}

void IndexStep::Continue() {
  if (phase_ == Phase::kEntries) {
    status_ = slice_.Load(engine_, *rows_);
    if (!status_.ok() || !slice_.missing().empty()) return;
    AskAboutAll();
    phase_ = Phase::kOutcomes;
    if (!questions_.empty()) return;
  }
  if (phase_ == Phase::kOutcomes) {
    for (LedgerIndex* index : undecided_) documents_.Resume(*index);
    while (status_.ok() && Next(position_.index) < slice_.end()) {
      position_.index = Next(position_.index);
      AddEntry(slice_.at(position_.index));
    }
    documents_.Suspend();
    phase_ = Phase::kAssets;
    if (!status_.ok() || std::ranges::any_of(changes(), &IndexChange::lacks_assets)) return;
  }
  for (IndexChange& change : changes()) change.status = change.Finish();
  slice_ = {shard_.id, slice_.end()};  // so that the event loop need not free it
  phase_ = Phase::kDone;
}

void IndexStep::AskAbout(LogIndex index, JournalSlice::Entry& entry, uint32_t position) {
  if (position >= entry.outcomes.size()) return;
  CommandOutcome& outcome = entry.outcomes[position];
  if (outcome.kind != CommandOutcome::Kind::kUnknown || !entry.decoded.Read(position, &command_)) return;
  outcome.kind = CommandOutcome::Kind::kNoEffect;
  entry.not_before_us = std::max(entry.not_before_us, command_.not_before_us);
  if (!documents_.NeedsOutcome(command_)) return;
  const std::optional<uint32_t> attempt =
      IsExpanded(command_.body) ? std::optional(command_.attempt) : std::nullopt;
  questions_.push_back(
      {command_.kind, command_.ledger, command_.id, command_.digest, attempt, index, &outcome});
}

void IndexStep::AskAboutAll() {
  for (const LedgerIndex* index : undecided_) {
    for (const IndexHead::Undecided& place : index->head.undecided)
      AskAbout(place.index, slice_.at(place.index), place.command);
  }
  for (LogIndex index = slice_.first(); index < slice_.end(); index = Next(index)) {
    JournalSlice::Entry& entry = slice_.at(index);
    for (uint32_t position = 0; position < entry.decoded.size(); ++position) AskAbout(index, entry, position);
  }
}

// An Execute commits at the time of its entry, so a batch need not be decoded to learn that time.
LogTime IndexStep::TimeOf(const JournalSlice::Entry& entry) {
  int64_t not_before_us = entry.not_before_us;
  for (uint32_t position = 0; position < entry.decoded.size(); ++position) {
    if (!entry.outcomes[position].is_listed || !entry.decoded.Read(position, &command_)) continue;
    if (command_.kind == CommandKind::kExecute) return entry.outcomes[position].at;
    not_before_us = std::max(not_before_us, command_.not_before_us);
  }
  return EntryTime(entry.decoded.envelope(), position_.clock, not_before_us);
}

void IndexStep::AddEntry(const JournalSlice::Entry& entry) {
  position_.clock = TimeOf(entry);
  RowCursor cursor{entry.row};
  for (uint32_t position = 0; position < entry.decoded.size() && status_.ok(); ++position) {
    if (!entry.decoded.Read(position, &command_)) continue;
    documents_.Add(command_, {position_.index, position, position_.clock}, entry.outcomes[position]);
    if (command_.kind != CommandKind::kExecute || !entry.outcomes[position].is_listed) continue;
    AddLinesBefore(position, &cursor);
    AddLines(command_, &cursor);
  }
  AddLinesBefore(entry.decoded.size(), &cursor);
}

void IndexStep::AddLinesBefore(uint32_t position, RowCursor* cursor) {
  while (status_.ok() && cursor->transaction < cursor->row.transactions.size()) {
    const PostedTransaction& next = cursor->row.transactions[cursor->transaction];
    if (next.body_at == position_.index && next.command == position) return;
    if (!slice_.at(next.body_at).decoded.Read(next.command, &body_) || body_.kind > CommandKind::kPrepare)
      status_ = BodyIsMissing();
    if (status_.ok()) AddLines(body_, cursor);
  }
}

void IndexStep::AddLines(const CommandView& command, RowCursor* cursor) {
  const std::vector<Posting>& postings = cursor->row.postings;
  for (; cursor->posting < postings.size() && postings[cursor->posting].transaction == cursor->transaction;
       ++cursor->posting) {
    const Posting& posting = postings[cursor->posting];
    if (posting.transfer >= command.body.transfers.size()) {
      status_ = BodyIsMissing();
      return;
    }
    const PostedTransaction& of = cursor->row.transactions[cursor->transaction];
    const TransferView& transfer = command.body.transfers[posting.transfer];
    const bool debits = posting.side == Side::kDebit;
    const std::string_view account = debits ? transfer.debit_account : transfer.credit_account;
    for (LedgerIndex* index : changes_.IndexesOf(debits ? DebitLedger(transfer, command.ledger)
                                                        : CreditLedger(transfer, command.ledger))) {
      if (IsSearchIndex(index->name.kind)) continue;
      IndexChange& change = changes_.Of(*index);
      const Date date = change.days.DateOf(transfer, of.committed_at);
      if (index->name.kind == IndexKind::kClasses) {
        change.class_lines.push_back({account,
                                      transfer.asset,
                                      date,
                                      change.days.DayOf(of.committed_at),
                                      of.committed_at,
                                      {position_.index, cursor->posting},
                                      posting});
        change.lacks_assets = change.lacks_assets || transfer.asset.empty();
        continue;
      }
      const VotePosition body{of.body_at, of.command};
      const DayLine line{posting.amount,
                         of.id,
                         of.committed_at,
                         body,
                         posting.transfer | (posting.deferred ? LineKey::kDeferredRank : 0),
                         posting.side,
                         OrderingVote(shard_.strict_since, of.committed_at, body) == body,
                         posting.older_until >= of.committed_at};
      change.day_lines.push_back({line, account, date});
    }
  }
  ++cursor->transaction;
}

}  // namespace paxledger
