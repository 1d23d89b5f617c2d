#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "replication/store/fifo_queue.h"
#include "txn/shard/archive/archive_catalog.h"
#include "txn/shard/changes/event_entries.h"
#include "txn/shard/notice.h"

namespace paxledger {

/// A committed transaction as its home shard tells it: where its body is, and when it was committed.
struct OutboxEvent {
  QueuePosition at;
  std::string ledger;
  LogTime committed_at;
  LogIndex body_at;
  uint32_t command = 0;    // of the entry at `body_at`
  Amount moved = 0;        // where the body does not say it; else 0
  Boxed<Notice> notice{};  // where it is no committed transaction; of kRefused alone there is a body
  /// Of `ReadTimed`. A refusal is dated by a vote that may be older than anything its home knew of it: it is ordered by the entry that
  /// told it. All else is by `committed_at`.
  LogTime ordered_at{};
};

/// The committed transactions whose home is this shard, each once, in the order in which the log finished them, and notices: what other
/// systems follow. Derived from the journal, and in no digest.
/// Owns:    its queues. Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#outbox
class Outbox {
 public:
  static constexpr uint64_t kOwedMax = uint64_t{64} << 20;  // events

  /// Pruned events are read through `archive`, which may be null.
  Outbox(ShardId shard, uint64_t kept_min, Engine& engine, const ArchiveCatalog* archive = nullptr);

  /// The key of the row in kQueues that has the events of an entry.
  static std::string RowKey(ShardId shard, LogIndex index);
  /// While this is set, no event is trimmed.
  void set_permanent(bool permanent) {
    queue_.set_permanent(permanent);
    times_.set_permanent(permanent);
  }

  [[nodiscard]] absl::Status Recover();

  /// The entry being applied committed a transaction.
  void Add(std::string_view ledger, LogTime committed_at, LogIndex body_at, uint32_t command, Amount moved);
  /// It did something else that is told.
  void AddNotice(std::string_view ledger, LogTime at, const Notice& notice, LogIndex body_at = {},
                 uint32_t command = 0);
  /// The ledgers of its events so far.
  const std::vector<std::string>& ledgers_of_entry() const { return ledgers_of_entry_; }
  /// True: `NoteTime` is due for it.
  [[nodiscard]] bool EndEntry(LogIndex index);
  /// After the entry at `index` the shard's clock stood at `clock`, and all events of later entries have times above `closed`.
  void NoteTime(LogIndex index, LogTime clock, LogTime closed);
  /// A release that noted none has filled it.
  bool lacks_times() const;

  QueuePosition head() const;
  /// Events before the head have existed.
  bool was_trimmed() const { return queue_.kept() != queue_.appended() || head() != queue_.head(); }
  QueuePosition tail() const { return queue_.tail(); }
  uint64_t appended() const { return queue_.appended(); }
  /// From the entry after `applied` on, `Skip` knows the ledgers of each entry.
  void IndexLedgers(LogIndex applied) { entries_.Start(applied); }
  /// Moves `from` past entries that have no event of the ledger. An empty ledger skips nothing.
  QueuePosition Skip(const std::string& ledger, QueuePosition from) const;
  /// See FifoQueue::Read.
  absl::StatusOr<std::vector<OutboxEvent>> Read(QueuePosition from, size_t limit) const;

  struct TimedEvents {
    std::vector<OutboxEvent> events;
    LogTime closed;  // those behind them have later times
  };
  /// The same, with `ordered_at`.
  absl::StatusOr<TimedEvents> ReadTimed(QueuePosition from, size_t limit) const;

  struct Place {
    QueuePosition from;  // no event before it has a later time than was asked for...
    LogTime gone_until;  // ...unless this is not 0: those that were trimmed may have times up to here
  };
  /// Errors: kDataLoss  a row is damaged
  absl::StatusOr<Place> Seek(LogTime after) const;

  /// Events with later times are not trimmed, up to `kOwedMax` of them. Until this is said all are owed: a replica may catch up on days
  /// before anybody could tell it.
  void Owe(LogTime after) { owed_after_ = after; }
  void set_owed_max(uint64_t events) { owed_max_ = events; }
  uint32_t kept_percent() const {
    return queue_.permanent() ? 0 : static_cast<uint32_t>(100 * queue_.kept() / owed_max_);
  }

  void AppendRows(EngineBatch* batch);
  void RowsWritten();

 private:
  struct Time {
    LogIndex index;
    LogTime clock;
    LogTime closed;
  };
  /// `rest` follows the fields that every event has.
  void AddEvent(std::string_view ledger, LogTime at, LogIndex body_at, uint32_t command,
                std::string_view rest);
  absl::StatusOr<std::vector<Time>> ReadTimes(LogIndex from, size_t limit) const;
  absl::StatusOr<std::vector<QueueItem>> ReadItems(QueuePosition from, size_t limit) const;

  const ArchiveCatalog* archive_;
  FifoQueue queue_;
  FifoQueue times_;  // of every few hundred events, and of each entry that tells a refusal
  EventEntries entries_;
  std::vector<std::string> ledgers_of_entry_;
  uint64_t kept_min_;
  uint64_t owed_max_ = kOwedMax;
  LogTime owed_after_;
  bool tells_refusal_ = false;  // the entry that is being applied
  ByteBuffer event_;            // the one that is being encoded
  uint32_t events_in_entry_ = 0;
  ByteBuffer entry_;  // of the entry that is being applied
};

}  // namespace paxledger
