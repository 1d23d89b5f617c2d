#include "warehouse/usage/usage_meter.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "txn/shard/placement.h"

namespace paxledger::warehouse {
namespace {

constexpr size_t kLookBackBytes = 16 << 20;
constexpr absl::Duration kFinishPause = absl::Milliseconds(100);
constexpr int kFinishRounds = 20;

/// The cluster's own ledgers, and its own transactions: expiries.
bool IsInternal(std::string_view name) { return name.starts_with('!'); }

/// nullopt: the command is not about a transaction.
std::optional<IdEvent> EventOf(const JournalCursor::Entry& entry, size_t position, LogTime at) {
  using enum IdEvent::Kind;
  const CommandView& command = entry.commands[position];
  IdEvent event{kResolved, ByteReader(command.digest.view()).U64(), command.attempt, at};
  if (command.kind == CommandKind::kExecute || command.kind == CommandKind::kPrepare) {
    const bool is_committed = entry.commits[position].has_value();
    event.kind = command.kind == CommandKind::kPrepare ? kPrepared : is_committed ? kExecuted : kNotExecuted;
    event.legs = static_cast<uint32_t>(command.body.transfers.size());
    event.bytes = static_cast<uint32_t>(entry.envelope.commands[position].bytes.size());
  } else if (command.kind == CommandKind::kFinish) {
    const DecisionKind decision = command.decision.kind;
    event.kind = decision == DecisionKind::kCommitted ? kCommitted
                 : decision == DecisionKind::kRefused ? kDeclined
                                                      : kAbandoned;
    if (event.kind == kCommitted) event.at = command.decision.committed_at;
  } else if (command.kind != CommandKind::kResolve) {
    return std::nullopt;
  }
  return event;
}

}  // namespace

UsageMeter::UsageMeter(JournalSource& source, UsageStore& store, UsageOptions options)
    : source_(source), store_(store), options_(std::move(options)), state_(store) {}

absl::Status UsageMeter::CheckCluster(const UsagePosition& saved) const {
  const auto mismatch = [](absl::string_view why) {
    return absl::FailedPreconditionError(
        absl::StrCat(why, ". Nothing was changed. Use another state folder"));
  };
  if (saved.books_id != cluster_.books.id || saved.shards.size() != cluster_.shard_count)
    return mismatch(absl::StrCat("the state folder has the usage of another cluster, ", saved.cluster_id));
  if (saved.cluster_id != cluster_.id && cluster_.books.drill)
    return mismatch(
        "this cluster is a copy for a restore drill, and the state folder has the usage of another one");
  if (saved.generation > cluster_.books.generation)
    return mismatch(
        "the state folder was written after a restore, and this cluster is from before that restore");
  return absl::OkStatus();
}

absl::StatusOr<bool> UsageMeter::IsInJournals(const UsagePosition& saved) {
  const bool was_restored = saved.cluster_id != cluster_.id && !cluster_.books.cuts.empty();
  const BooksCut* restore = was_restored ? &cluster_.books.cuts.back() : nullptr;
  for (uint32_t shard = 0; shard < cluster_.shard_count; ++shard) {
    // The last run may have read from a node that was ahead of this one.
    if (const absl::StatusOr<LogIndex> end = source_.CatchUp(ShardId{shard}); !end.ok()) return end.status();
    const JournalCursor::Place& place = saved.shards[shard];
    absl::StatusOr<bool> has = source_.HasEntry(ShardId{shard}, place.index, place.sha256, restore);
    if (!has.value_or(false)) return has;
  }
  return true;
}

absl::StatusOr<UsageMeter::Beginning> UsageMeter::Start() {
  absl::StatusOr<JournalSource::Cluster> cluster = source_.ReadCluster();
  if (!cluster.ok()) return cluster.status();
  cluster_ = *std::move(cluster);
  position_ = {cluster_.books.id, cluster_.books.generation, cluster_.id,
               std::vector<JournalCursor::Place>(cluster_.shard_count)};
  absl::StatusOr<std::optional<UsagePosition>> read = state_.ReadPosition();
  if (!read.ok()) return read.status();
  std::optional<UsagePosition>& saved = *read;
  if (!saved.has_value()) return Beginning::kContinued;
  if (absl::Status same = CheckCluster(*saved); !same.ok()) return same;
  const absl::StatusOr<bool> fits = IsInJournals(*saved);
  if (!fits.ok()) return fits.status();
  if (*fits) {
    position_.shards = std::move(saved->shards);
    position_.in_doubt = std::move(saved->in_doubt);
    return Beginning::kContinued;
  }
  if (saved->cluster_id == cluster_.id) {
    return absl::FailedPreconditionError(
        "the cluster's journal differs from what was counted, and no restore explains this. Nothing was "
        "changed. Run `ledgerctl audit run`");
  }
  if (absl::Status cleared = store_.Clear(); !cleared.ok()) return cleared;
  return Beginning::kRestored;
}

absl::StatusOr<Date> UsageMeter::CatchUp(LogTime now) {
  absl::Status done = ReadAllShards();
  for (const JournalCursor::Place& place : position_.shards) now = std::max(now, place.clock);
  // The next round has all entries from before `now`. More can follow, because a client has its response before the Finish is written.
  for (int round = 0; done.ok() && round < kFinishRounds; ++round) {
    options_.pause(kFinishPause);
    done = ReadAllShards();
    if (FirstInDoubt() > now) break;
  }
  if (done.ok()) done = Save();
  if (!done.ok()) return done;
  return UtcDay(std::min(FirstInDoubt(), LogTime{now.value - kSettledAfterUs}));
}

LogTime UsageMeter::FirstInDoubt() const {
  LogTime first{kLogTimeMaxUs};
  for (const auto& [key, since] : position_.in_doubt) first = std::min(first, since);
  return first;
}

absl::Status UsageMeter::ReadAllShards() {
  std::vector<LogIndex> ends;
  entries_total_ = entries_read_;
  for (uint32_t shard = 0; shard < cluster_.shard_count; ++shard) {
    const absl::StatusOr<LogIndex> end = source_.CatchUp(ShardId{shard});
    if (!end.ok()) return end.status();
    const LogIndex read = position_.shards[shard].index;
    entries_total_ += ends.emplace_back(std::max(*end, read)).value - read.value;
  }
  absl::Status done;
  for (uint32_t shard = 0; done.ok() && shard < cluster_.shard_count; ++shard)
    done = ReadShard(ShardId{shard}, ends[shard]);
  return done;
}

absl::Status UsageMeter::ReadShard(ShardId shard, LogIndex end) {
  JournalCursor::Place& place = position_.shards[shard.value];
  JournalCursor cursor(source_, shard, place, kLookBackBytes);
  const auto count = [&](const JournalCursor::Entry& entry) { return CountEntry(shard, cursor, entry); };
  for (bool is_first = true; is_first || place.index < end; is_first = false) {
    if (absl::Status read = cursor.ReadPage(count); !read.ok()) return read;
    // Only the first page can move the end, or a busy shard would have none.
    if (is_first) end = std::max(end, cursor.end());
    if (cursor.place().index == place.index && place.index < end)
      return absl::UnavailableError(absl::StrCat("the node's replica of shard ", shard.value, " is behind"));
    entries_read_ += cursor.place().index.value - place.index.value;
    place = cursor.place();
    options_.on_progress(entries_read_, std::max(entries_read_, entries_total_));
    if (state_.unsaved() + entries_read_ - entries_saved_ < options_.save_every) continue;
    if (absl::Status saved = Save(); !saved.ok()) return saved;
  }
  return absl::OkStatus();
}

absl::Status UsageMeter::Save() {
  // If the cluster is still the same now, all that was read is from it.
  const absl::StatusOr<JournalSource::Cluster> cluster = source_.ReadCluster();
  if (!cluster.ok()) return cluster.status();
  if (*cluster != cluster_)
    return absl::AbortedError("another cluster responded during the run. Run the command again");
  entries_saved_ = entries_read_;
  return state_.Save(position_);
}

absl::Status UsageMeter::CountEntry(ShardId shard, JournalCursor& cursor, const JournalCursor::Entry& entry) {
  const LogTime at = cursor.place().clock;
  const uint32_t shards = cluster_.shard_count;
  absl::Status done;
  for (size_t i = 0; done.ok() && i < entry.commands.size(); ++i) {
    const CommandView& command = entry.commands[i];
    if (command.kind == CommandKind::kClose || IsInternal(command.ledger)) continue;
    const auto bytes = static_cast<int64_t>(entry.envelope.commands[i].bytes.size());
    // The row lists the changes that took effect, and the openings that were put off.
    const bool is_listed = std::ranges::binary_search(entry.row.changes, command.position);
    if (command.kind == CommandKind::kChangeAccount && is_listed)
      state_.Add(command.ledger, {UtcDay(at), {.journal_bytes = bytes}});
    if (command.kind == CommandKind::kOpenAccount && !is_listed &&
        ShardOfAccount(command.ledger, command.id, shards) == shard)
      done = CountAccount(command.ledger, command.id, at, bytes);
    const std::optional<IdEvent> event = EventOf(entry, i, at);
    if (event.has_value() && ShardOfTransaction(command.ledger, command.id, shards) == shard)
      done = CountAtHome(command, *event);
    if (const std::optional<uint32_t> commit = entry.commits[i]; done.ok() && commit.has_value())
      done = CountCreditedAccounts(shard, cursor, entry.row.transactions[*commit]);
  }
  return done;
}

absl::Status UsageMeter::CountAtHome(const CommandView& command, const IdEvent& event) {
  const std::string key = UsageState::KeyOfId(command.ledger, command.id);
  // Most payments commit at once. The shard allows that only for an unused id, which saves the lookup.
  const bool is_unused = event.kind == IdEvent::Kind::kExecuted && event.attempt == 1;
  const absl::StatusOr<IdState> before = is_unused ? IdState{} : state_.ReadId(key);
  if (!before.ok()) return before.status();
  const IdStep step = CountId(*before, event);
  if (step.state == *before) return absl::OkStatus();
  state_.PutId(key, step.state);
  position_.in_doubt.erase(key);
  if (step.state.phase == IdState::Phase::kInDoubt) position_.in_doubt.emplace(key, event.at);
  for (const DayUsage& change : {step.undone, step.added}) {
    // An expiry that loses against a capture is nobody's decline.
    if (change.usage.declines == 0 || !IsInternal(command.id)) state_.Add(command.ledger, change);
  }
  return absl::OkStatus();
}

absl::Status UsageMeter::CountAccount(std::string_view ledger, std::string_view id, LogTime at,
                                      int64_t bytes) {
  const absl::StatusOr<bool> is_new = state_.NoteAccount(ledger, id);
  if (is_new.value_or(false)) state_.Add(ledger, {UtcDay(at), {.new_accounts = 1, .journal_bytes = bytes}});
  return is_new.status();
}

// If a committed transaction credits an account that no command has opened, the chart has opened it.
absl::Status UsageMeter::CountCreditedAccounts(ShardId shard, JournalCursor& cursor,
                                               const PostedTransaction& posted) {
  const absl::StatusOr<const CommandView*> command = cursor.FindBody(posted);
  if (!command.ok()) return command.status();
  absl::Status done;
  for (const TransferView& transfer : (*command)->body.transfers) {
    const std::string_view ledger = CreditLedger(transfer, (*command)->ledger);
    if (ShardOfAccount(ledger, transfer.credit_account, cluster_.shard_count) == shard)
      done.Update(CountAccount(ledger, transfer.credit_account, cursor.place().clock, 0));
  }
  return done;
}

}  // namespace paxledger::warehouse
