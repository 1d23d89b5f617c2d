#include "txn/shard/tables/outbox.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <memory>
#include <utility>

#include "base/bytes.h"
#include "ledger/encoding.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint64_t kEventsPerTime = 256;
constexpr uint64_t kTimesKeptMin = 65'536;

std::string Prefix(ShardId shard, QueueRow kind) {
  std::string prefix;
  AppendBigEndian32(&prefix, shard.value);
  prefix.push_back(static_cast<char>(kind));
  return prefix;
}

}  // namespace

Outbox::Outbox(ShardId shard, uint64_t kept_min, Engine& engine, const ArchiveCatalog* archive)
    : archive_(archive),
      queue_(Prefix(shard, QueueRow::kOutbox), kept_min, engine),
      times_(Prefix(shard, QueueRow::kOutboxTimes), kTimesKeptMin, engine),
      entries_(shard, engine),
      kept_min_(kept_min) {}

std::string Outbox::RowKey(ShardId shard, LogIndex index) {
  return FifoQueue::BatchKey(Prefix(shard, QueueRow::kOutbox), index);
}

QueuePosition Outbox::head() const {
  return archive_ == nullptr ? queue_.head()
                             : std::max(queue_.head(), QueuePosition{archive_->events_from(), 0});
}

absl::Status Outbox::Recover() {
  if (absl::Status status = queue_.Recover(); !status.ok()) return status;
  if (absl::Status status = entries_.Recover(); !status.ok()) return status;
  return times_.Recover();
}

QueuePosition Outbox::Skip(const std::string& ledger, QueuePosition from) const {
  if (ledger.empty() || !queue_.permanent() || from < head() || from >= tail()) return from;
  const std::optional<LogIndex> next = entries_.Find(ledger, from.batch);
  return next.has_value() ? std::max(from, QueuePosition{*next, 0}) : tail();
}

void Outbox::Add(std::string_view ledger, LogTime committed_at, LogIndex body_at, uint32_t command,
                 Amount moved) {
  std::array<char, ByteCursor::kTrimmedMax> room{};
  ByteCursor rest(room.data());
  if (moved != 0) rest.Trimmed(moved);
  AddEvent(ledger, committed_at, body_at, command, {room.data(), rest.at()});
}

void Outbox::AddNotice(std::string_view ledger, LogTime at, const Notice& notice, LogIndex body_at,
                       uint32_t command) {
  std::string rest;
  ByteWriter out(&rest);
  WriteAmount(out, 0);
  WriteNotice(out, notice);
  AddEvent(ledger, at, body_at, command, rest);
  tells_refusal_ = tells_refusal_ || notice.type == EventType::kRefused;
}

void Outbox::AddEvent(std::string_view ledger, LogTime at, LogIndex body_at, uint32_t command,
                      std::string_view rest) {
  if (ledgers_of_entry_.empty() || ledgers_of_entry_.back() != ledger) ledgers_of_entry_.emplace_back(ledger);
  char* const begin = event_.Room(ByteCursor::BytesMax(ledger) + 3 * ByteCursor::kVarintMax + rest.size());
  ByteCursor out(begin);
  out.Bytes(ledger);
  out.Varint(static_cast<uint64_t>(at.value));
  out.Varint(body_at.value);
  out.Varint(command);
  out.Raw(rest);
  ByteWriter(&entry_).Bytes({begin, out.at()});
  ++events_in_entry_;
}

bool Outbox::EndEntry(LogIndex index) {
  if (entry_.size() == 0) return false;
  for (const std::string& ledger : ledgers_of_entry_) entries_.Note(ledger, index);
  ledgers_of_entry_.clear();
  const uint64_t before = queue_.appended();
  queue_.AppendEncoded(index, std::exchange(events_in_entry_, 0), entry_.view());
  entry_.Clear();
  return std::exchange(tells_refusal_, false) ||
         queue_.appended() / kEventsPerTime != before / kEventsPerTime;
}

void Outbox::NoteTime(LogIndex index, LogTime clock, LogTime closed) {
  std::vector<std::string> items(1);
  ByteWriter out(&items.front());
  out.Varint(static_cast<uint64_t>(clock.value));
  out.Varint(static_cast<uint64_t>(std::max<int64_t>(closed.value, 0)));
  times_.Append(index, std::move(items));
}

bool Outbox::lacks_times() const { return times_.appended() == 0 && queue_.appended() >= kEventsPerTime; }

absl::StatusOr<std::vector<Outbox::Time>> Outbox::ReadTimes(LogIndex from, size_t limit) const {
  absl::StatusOr<std::vector<QueueItem>> items =
      times_.Read(std::max(QueuePosition{from, 0}, times_.head()), limit);
  if (!items.ok()) return items.status();
  std::vector<Time> times;
  times.reserve(items->size());
  for (const QueueItem& item : *items) {
    ByteReader in(item.bytes);
    const LogTime clock{ReadTime(in)};
    times.push_back({item.at.batch, clock, LogTime{ReadTime(in)}});
    if (!in.AtEnd()) return absl::DataLossError("a time in the outbox is damaged");
  }
  return times;
}

absl::StatusOr<Outbox::TimedEvents> Outbox::ReadTimed(QueuePosition from, size_t limit) const {
  absl::StatusOr<std::vector<OutboxEvent>> events = Read(from, limit);
  if (!events.ok()) return events.status();
  // One for each event, one of the entry that `from` lies behind, and the one that `lacks_times` asked for.
  absl::StatusOr<std::vector<Time>> times = ReadTimes(from.batch, events->size() + 2);
  if (!times.ok()) return times.status();
  TimedEvents timed{*std::move(events), {}};
  auto time = times->begin();
  for (OutboxEvent& event : timed.events) {
    for (; time != times->end() && time->index < event.at.batch; ++time) timed.closed = time->closed;
    const bool by_entry =
        event.notice->type == EventType::kRefused && time != times->end() && time->index == event.at.batch;
    event.ordered_at = by_entry ? time->clock : event.committed_at;
  }
  return timed;
}

// No event has a later time than the entry that told it.
absl::StatusOr<Outbox::Place> Outbox::Seek(LogTime after) const {
  uint64_t low = 0;  // an entry whose time is not later, or none
  for (uint64_t high = times_.tail().batch.value; low < high;) {
    const uint64_t middle = high - (high - low) / 2;
    const absl::StatusOr<std::vector<Time>> next = ReadTimes(LogIndex{middle}, 1);
    if (!next.ok()) return next.status();
    if (!next->empty() && next->front().clock <= after) {
      low = next->front().index.value;
    } else {
      high = middle - 1;
    }
  }
  const QueuePosition from{LogIndex{low + 1}, 0};
  if (from >= head() || !was_trimmed()) return Place{std::max(from, head()), {}};
  const absl::StatusOr<std::vector<Time>> first = ReadTimes(LogIndex{head().batch.value - 1}, 1);
  if (!first.ok()) return first.status();
  return Place{head(), first->empty() ? LogTime{INT64_MAX} : first->front().clock};
}

void Outbox::AppendRows(EngineBatch* batch) {
  if (!queue_.permanent() && queue_.kept() > kept_min_) {
    const absl::StatusOr<Place> owed = Seek(owed_after_);
    queue_.Spare(owed.ok() ? owed->from.batch : LogIndex{}, owed_max_);
  }
  queue_.AppendRows(batch);
  times_.Spare(LogIndex{head().batch.value - 1}, UINT64_MAX);
  times_.AppendRows(batch);
  entries_.AppendRows(batch);
}

void Outbox::RowsWritten() {
  queue_.RowsWritten();
  times_.RowsWritten();
  entries_.RowsWritten();
}

absl::StatusOr<std::vector<QueueItem>> Outbox::ReadItems(QueuePosition from, size_t limit) const {
  const LogIndex pruned = archive_ == nullptr ? LogIndex{} : archive_->pruned_through();
  if (archive_ == nullptr || from.batch > pruned || from < queue_.head()) return queue_.Read(from, limit);
  if (from < head()) return absl::OutOfRangeError("the queue was trimmed past this position");
  std::vector<QueueItem> items;
  for (LogIndex next = from.batch; items.size() < limit;) {
    const absl::StatusOr<std::shared_ptr<const HistoryBlock>> block = archive_->Seek(Series::kEvents, next);
    if (!block.ok()) return block.status();
    if (*block == nullptr) break;
    for (auto row = (*block)->From(next.value); row != (*block)->rows.end() && items.size() < limit; ++row) {
      if (!FifoQueue::ReadBatch(LogIndex{row->number}, row->value, from, limit, &items))
        return absl::DataLossError("an archived row of events is damaged");
    }
    next = LogIndex{(*block)->rows.back().number + 1};
  }
  if (items.size() == limit) return items;
  absl::StatusOr<std::vector<QueueItem>> local = queue_.Read({Next(pruned), 0}, limit - items.size());
  if (!local.ok()) return local;
  std::ranges::move(*local, std::back_inserter(items));
  return items;
}

absl::StatusOr<std::vector<OutboxEvent>> Outbox::Read(QueuePosition from, size_t limit) const {
  absl::StatusOr<std::vector<QueueItem>> items = ReadItems(from, limit);
  if (!items.ok()) return items.status();
  std::vector<OutboxEvent> events;
  events.reserve(items->size());
  for (const QueueItem& item : *items) {
    ByteReader in(item.bytes);
    OutboxEvent& event = events.emplace_back();
    event.at = item.at;
    event.ledger = std::string(in.Bytes());
    event.committed_at = LogTime{ReadTime(in)};
    event.body_at = LogIndex{in.Varint()};
    event.command = static_cast<uint32_t>(in.Varint());
    if (in.remaining() > 0) event.moved = ReadAmount(in);
    if (in.remaining() > 0) event.notice = Boxed(ReadNotice(in));
    if (!in.AtEnd()) return absl::DataLossError("an event in the outbox is damaged");
  }
  return events;
}

}  // namespace paxledger
