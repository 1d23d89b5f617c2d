#include "warehouse/exporter.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "ledger/calendar.h"
#include "txn/shard/placement.h"
#include "warehouse/follower/shard_follower.h"
#include "warehouse/windows/calendar_rows.h"

namespace paxledger::warehouse {
namespace {

// A Finish normally follows its Prepare much sooner, so the cluster is not asked about younger votes.
constexpr int64_t kFinishWithinUs = 2'000'000;
constexpr absl::Duration kPollPause = absl::Milliseconds(20);
constexpr absl::Duration kReplicaLagMax = absl::Seconds(5);
constexpr absl::Duration kStalledAfter = absl::Seconds(30);

absl::Status Stopped() { return absl::CancelledError("stopped"); }

}  // namespace

Exporter::Exporter(Source& source, Destination& destination, ExportOptions options)
    : source_(source),
      destination_(destination),
      options_(std::move(options)),
      window_(destination.row_format()) {}

Exporter::~Exporter() = default;

Position Exporter::FirstPosition() const {
  Position position{origin_.books.id, origin_.books.generation, origin_.stored_ledger, {}, 0, 0, {}};
  for (const ShardId shard : origin_.shards) position.shards.emplace_back().shard = shard;
  return position;
}

absl::Status Exporter::CheckDestination(const Position& position) const {
  const auto mismatch = [](absl::string_view why) {
    return absl::FailedPreconditionError(
        absl::StrCat(why, ". Nothing was changed. Export to another folder, prefix or --schema"));
  };
  const absl::string_view ledger = ToAbsl(ClientsName(position.stored_ledger));
  if (position.books_id != origin_.books.id)
    return mismatch("the destination has an export of another cluster");
  if (ToStd(ledger) != ClientsName(origin_.stored_ledger))
    return mismatch(absl::StrCat("the destination has an export of the ledger ", ledger));
  if (position.stored_ledger != origin_.stored_ledger ||
      !std::ranges::equal(position.shards, origin_.shards, {}, &ShardPosition::shard))
    return mismatch(
        absl::StrCat("the ledger ", ledger, " was emptied or created again after it was exported"));
  if (position.generation > origin_.books.generation)
    return mismatch(
        "the destination was written after a restore, and this cluster is from before that restore");
  if (position.generation != origin_.books.generation && origin_.books.drill)
    return mismatch(
        "this cluster is a copy for a restore drill, and the destination has an export of the real one");
  return absl::OkStatus();
}

absl::StatusOr<bool> Exporter::IsInJournals(const Position& position) {
  const bool was_restored = position.generation != origin_.books.generation && !origin_.books.cuts.empty();
  const BooksCut* restore = was_restored ? &origin_.books.cuts.back() : nullptr;
  for (const ShardPosition& shard : position.shards) {
    absl::StatusOr<bool> has = source_.HasEntry(shard.shard, shard.through, shard.through_sha256, restore);
    if (!has.value_or(false)) return has;
  }
  return true;
}

absl::Status Exporter::UndoAfterRestore() {
  const uint64_t last = window_.head.number;
  WindowHead kept = window_.head;
  while (kept.number != 0) {
    const absl::StatusOr<bool> fits = IsInJournals(kept.position);
    if (!fits.ok()) return fits.status();
    if (*fits) break;
    if (kept.position.generation == origin_.books.generation) {
      return absl::FailedPreconditionError(
          "the cluster's journal differs from what was exported, and no restore explains this. Nothing was "
          "changed. Run `ledgerctl audit run`");
    }
    const uint64_t before = kept.keeps_through.value_or(kept.number - 1);
    absl::StatusOr<WindowHead> earlier =
        before == 0 ? WindowHead{0, FirstPosition(), std::nullopt} : destination_.Read(before);
    if (!earlier.ok()) return earlier.status();
    kept = *std::move(earlier);
  }
  window_.head.position = std::move(kept.position);
  window_.head.position.generation = origin_.books.generation;
  if (kept.number == last) return absl::OkStatus();
  window_.head.number = last + 1;
  window_.head.keeps_through = kept.number;
  window_.after = window_.head.position.until;
  absl::Status written = CheckOrigin();
  if (written.ok()) written = destination_.Commit(window_);
  if (written.ok()) options_.on_written(window_);
  return written;
}

absl::Status Exporter::Start() {
  absl::StatusOr<Origin> origin = source_.ReadOrigin();
  if (!origin.ok()) return origin.status();
  origin_ = *std::move(origin);
  absl::StatusOr<std::optional<WindowHead>> last = destination_.ReadLast();
  if (!last.ok()) return last.status();
  window_.head = last->value_or(WindowHead{0, FirstPosition(), std::nullopt});
  absl::Status done = CheckDestination(window_.head.position);
  if (done.ok()) done = UndoAfterRestore();
  for (const ShardPosition& position : window_.head.position.shards) {
    shards_.push_back(
        std::make_unique<ShardFollower>(source_, origin_, position, window_.head.position.until));
    if (done.ok()) done = shards_.back()->Start();
  }
  return done;
}

absl::Status Exporter::CheckOrigin() {
  const absl::StatusOr<Origin> now = source_.ReadOrigin();
  if (!now.ok()) return now.status();
  if (now->books == origin_.books && now->stored_ledger == origin_.stored_ledger) return absl::OkStatus();
  return absl::AbortedError("the cluster was restored, or the ledger was emptied");
}

const Calendar* Exporter::NewCalendar() const {
  const LedgerRules& rules = (*std::ranges::max_element(shards_, {}, [](const auto& shard) {
                               return shard->rules().version;
                             }))->rules();
  return rules.version == 0 || CalendarSha256(rules.calendar) == window_.head.position.calendar_sha256
             ? nullptr
             : &rules.calendar;
}

// Asking for a moment makes the shards write entries, so an export of a quiet ledger only looks.
absl::StatusOr<bool> Exporter::IsIdle() {
  for (const std::unique_ptr<ShardFollower>& shard : shards_) {
    const absl::StatusOr<size_t> added = shard->ReadPage();
    if (!added.ok()) return added.status();
    added_ += *added;
    if (!shard->is_at_end() || shard->FirstRowTime().has_value() || !shard->open_votes().empty())
      return false;
  }
  return added_ < options_.window_size && NewCalendar() == nullptr;
}

absl::Status Exporter::Advance(ShardFollower& shard, LogTime moment, absl::Duration* waited) {
  const LogTime clock = shard.clock();
  const absl::StatusOr<size_t> added = shard.ReadPage();
  if (!added.ok()) return added.status();
  added_ += *added;
  const bool is_waiting = shard.is_at_end() && shard.clock() == clock;
  const LogTime cast_until = is_waiting ? moment : LogTime{shard.clock().value - kFinishWithinUs};
  if (absl::Status settled = shard.open_votes().Settle(source_, cast_until, moment); !settled.ok())
    return settled;
  if (!shard.is_at_end() || shard.closed_until() >= moment)
    return options_.pause(absl::ZeroDuration()) ? absl::OkStatus() : Stopped();
  if (!options_.pause(kPollPause)) return Stopped();
  *waited += kPollPause;
  if (*waited >= kReplicaLagMax && shard.clock() >= moment) shard.open_votes().ForgetCommitted(moment);
  if (*waited < kStalledAfter) return absl::OkStatus();
  return absl::UnavailableError("the node's journal does not advance");
}

absl::Status Exporter::CatchUp(Look look) {
  if (absl::Status same = CheckOrigin(); !same.ok()) return same;
  if (look == Look::kFirst) {
    const absl::StatusOr<bool> is_idle = IsIdle();
    if (!is_idle.ok()) return is_idle.status();
    if (*is_idle) return destination_.CheckLast(window_.head.number);
  }
  const absl::StatusOr<LogTime> moment = source_.ReadMoment();
  if (!moment.ok()) return moment.status();
  absl::Duration waited;
  while (true) {
    ShardFollower& slowest =
        **std::ranges::min_element(shards_, {}, [](const auto& shard) { return shard->closed_until(); });
    const LogTime closed = slowest.closed_until();
    if (closed >= *moment) return WriteWindows(*moment);
    // Until then, a shard may not have been read as far as its recorded position, and a window would move that back.
    const bool has_advanced = closed > window_.head.position.until;
    absl::Status done =
        has_advanced && added_ >= options_.window_size ? WriteWindows(closed) : absl::OkStatus();
    if (done.ok()) done = Advance(slowest, *moment, &waited);
    // What a restored cluster sends does not fit to what was read before.
    if (absl::IsDataLoss(done) && absl::IsAborted(CheckOrigin())) return CheckOrigin();
    if (!done.ok()) return done;
  }
}

absl::Status Exporter::WriteWindows(LogTime until) {
  // An export of an earlier release lacks the calendar, even if the ledger's time has not moved since.
  while (until > window_.head.position.until || window_.head.number == 0 ||
         (until == window_.head.position.until && NewCalendar() != nullptr)) {
    std::optional<LogTime> first;
    for (const std::unique_ptr<ShardFollower>& shard : shards_) {
      if (const std::optional<LogTime> time = shard->FirstRowTime())
        first = std::min(first.value_or(*time), *time);
    }
    // Without rows, a window still frees the hashes of other ledgers and moves the position. The first one shows that the
    // ledger is empty.
    const bool has_rows = first.has_value() && *first <= until;
    if (!has_rows && added_ < options_.window_size && window_.head.number != 0 && NewCalendar() == nullptr)
      break;
    const Date day = Calendar().DateOf(
        has_rows ? std::max(*first, LogTime{window_.head.position.until.value + 1}) : until);
    if (absl::Status written = WriteWindow(std::min(until, LogTime{Calendar().EndOf(day).value - 1}), day);
        !written.ok())
      return written;
  }
  return absl::OkStatus();
}

absl::Status Exporter::WriteWindow(LogTime until, Date day) {
  Position& position = window_.head.position;
  window_.Clear();
  ++window_.head.number;
  window_.day = DateText(day);
  window_.after = std::exchange(position.until, until);
  if (const Calendar* calendar = NewCalendar()) {
    WriteCalendarRows(*calendar, &window_);
    position.calendar_sha256 = CalendarSha256(*calendar);
  }
  for (size_t i = 0; i < shards_.size(); ++i) {
    position.shards[i] = shards_[i]->TakeRows(&window_);
    if (!destination_.keeps_proofs()) continue;
    absl::StatusOr<boost::json::object> proof =
        source_.ReadTreeProof(position.shards[i].shard, position.shards[i].tree_size);
    if (!proof.ok()) return proof.status();
    window_.trees.emplace_back(*std::move(proof));
  }
  added_ = 0;
  // Last of all reads: if the data is still the same now, all of the window is from it.
  absl::Status written = CheckOrigin();
  if (written.ok()) written = destination_.Commit(window_);
  if (written.ok()) options_.on_written(window_);
  return written;
}

}  // namespace paxledger::warehouse
