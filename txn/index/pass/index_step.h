#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "txn/index/pass/document_feed.h"
#include "txn/index/pass/index_changes.h"
#include "txn/index/pass/journal_slice.h"

namespace paxledger {

/// Feeds one slice of the journal to all indexes of a pass. It reads only immutable history, and stops for what only the shard's state knows.
/// Threads: the worker calls `Continue`. Between those calls, the event loop gives what the phase asks for.
class IndexStep {
 public:
  enum class Phase : uint8_t {
    kEntries,   // those that the slice misses
    kOutcomes,  // `questions`
    kAssets,    // of the class lines that lack them
    kDone,
  };
  struct Shard {
    ShardId id;
    uint32_t shards;
    LogTime strict_since;
  };
  /// About an OpenAccount, a declined Execute, or a Prepare that no row of the slice lists.
  struct Question {
    CommandKind kind;
    std::string_view ledger;
    std::string_view id;
    Digest digest;
    std::optional<uint32_t> attempt;  // if each attempt has other transfers
    LogIndex entry;
    CommandOutcome* outcome;
  };

  /// `pass` is one of `indexes`. It takes a snapshot of `engine`.
  IndexStep(std::shared_ptr<const IndexSet> indexes, const IndexPass& pass, Engine& engine, Shard shard);

  void Continue();
  /// After an error, no index has changed.
  const absl::Status& status() const { return status_; }
  Phase phase() const { return phase_; }
  JournalSlice& slice() { return slice_; }
  const std::vector<Question>& questions() const { return questions_; }
  std::deque<IndexChange>& changes() { return changes_.all(); }
  /// A copy that lives as long as the step.
  std::string_view Keep(const std::string& asset) { return *assets_.insert(asset).first; }
  JournalPosition position() const { return position_; }

 private:
  /// How far the lines of an entry's row have been added.
  struct RowCursor {
    const EntryRow& row;
    uint32_t transaction = 0;
    uint32_t posting = 0;
  };

  void AskAbout(LogIndex index, JournalSlice::Entry& entry, uint32_t position);
  void AskAboutAll();
  LogTime TimeOf(const JournalSlice::Entry& entry);
  void AddEntry(const JournalSlice::Entry& entry);
  /// Adds the lines of the transactions that a Finish committed, up to the Execute at `position`.
  void AddLinesBefore(uint32_t position, RowCursor* cursor);
  void AddLines(const CommandView& command, RowCursor* cursor);

  const std::shared_ptr<const IndexSet> indexes_;
  Engine& engine_;
  const std::shared_ptr<EngineReader> rows_;
  const Shard shard_;
  JournalPosition position_;
  JournalSlice slice_;
  IndexChanges changes_;
  DocumentFeed documents_;
  std::vector<LedgerIndex*> undecided_;
  std::vector<Question> questions_;
  std::set<std::string> assets_;
  CommandView command_;
  CommandView body_;
  Phase phase_ = Phase::kEntries;
  absl::Status status_;
};

}  // namespace paxledger
