#include "ops/backup/cut.h"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "audit/fold/journal_format.h"
#include "audit/report/text.h"
#include "base/bytes.h"
#include "base/planted.h"
#include "ops/backup/journal_feed.h"

namespace paxledger::backup {
namespace {

// The clocks of data centres differ by less. What was not there so long after a moment has a later time.
constexpr int64_t kClocksDifferUs = 10'000'000;
// Nearly every transaction is finished sooner. Who takes longer is cut off, which loses no consistency.
constexpr int64_t kInFlightUs = 10'000'000;
constexpr size_t kHeadBytes = 1 << 20;

/// A try of a transaction.
using TryKey = std::string;

TryKey KeyOf(const audit::Command& command) {
  std::string key;
  ByteWriter out(&key);
  out.Bytes(command.ledger);
  out.Bytes(command.id);
  out.Raw(command.digest.view());
  out.Varint(command.attempt);
  return key;
}

TryKey KeyOfRules(const audit::Command& command) {
  return absl::StrCat("rules ", command.rules.version, " ", ToAbsl(command.ledger));
}

/// The last entries of a shard, with what in them concerns others.
struct Tail {
  Mark from;  // what comes before them
  struct Entry {
    Mark mark;
    std::vector<TryKey> prepared;
    std::vector<std::pair<TryKey, int64_t>>
        committed;  // what needs other shards, and the time until which it does
  };
  std::vector<Entry> entries;
  const Mark& end() const { return entries.empty() ? from : entries.back().mark; }
};

/// Goes through the objects of an archive from the newest to the oldest, until each shard has its entries from a moment on.
class TailReader {
 public:
  TailReader(Store& store, const ArchiveView& archive, const std::vector<Identity>& identities)
      : store_(store), archive_(archive), identities_(identities), tails_(archive.whole.size()) {}

  /// By shard: the entries later than `from_us` up to the first later than `until_us`, and some more on both sides.
  absl::StatusOr<std::vector<Tail>> Read(int64_t from_us, int64_t until_us) {
    from_us = std::max<int64_t>(from_us, 0);
    std::vector<Mark> at = archive_.whole;
    std::vector<std::string> names;
    // Several writers may have written at once, each a part that the other lacks.
    for (bool moved = true; moved;) {
      moved = false;
      for (auto writer = archive_.writers.rbegin(); writer != archive_.writers.rend(); ++writer) {
        const std::vector<SliceObject> slices = WithoutJoinedParts(writer->slices);
        for (auto object = slices.rbegin(); object != slices.rend(); ++object) {
          const bool all_there =
              std::none_of(at.begin(), at.end(), [&](const Mark& mark) { return mark.clock_us > from_us; });
          if (all_there) return Open(names, at, until_us);
          const std::string name =
              SliceName(archive_.cluster_id, writer->writer, object->first, object->last);
          const absl::StatusOr<SliceHead*> head = HeadOf(name);
          if (!head.ok()) return head.status();
          bool needed = false;
          for (const ShardPart& part : (*head)->parts) {
            if (part.shard.value >= at.size())
              return absl::DataLossError(
                  absl::StrCat(name, " refers to a shard that the cluster did not have"));
            Mark& mark = at[part.shard.value];
            if (mark.clock_us <= from_us || part.from.index >= mark.index || part.to.index < mark.index)
              continue;
            mark = part.from;
            moved = true;
            needed = needed || part.from.clock_us <= until_us;
          }
          if (needed) names.push_back(name);
        }
      }
    }
    for (size_t shard = 0; shard < at.size(); ++shard) {
      if (at[shard].clock_us > from_us)
        return absl::DataLossError(absl::StrCat("entry ", at[shard].index.value, " of shard ", shard,
                                                " is missing from the backup"));
    }
    return Open(names, at, until_us);
  }

  /// Of the tries whose Prepare was read.
  const std::map<TryKey, std::vector<ShardId>>& participants() const { return participants_; }

 private:
  absl::StatusOr<SliceHead*> HeadOf(const std::string& name) {
    const auto known = heads_.find(name);
    if (known != heads_.end()) return &known->second;
    const absl::StatusOr<std::string> start = store_.GetStart(name, kHeadBytes);
    if (!start.ok()) return start.status();
    absl::StatusOr<SliceHead> head = ReadSliceHead(*start);
    if (!head.ok()) return absl::DataLossError(absl::StrCat(name, ": ", head.status().message()));
    return &heads_.emplace(name, *std::move(head)).first->second;
  }

  absl::StatusOr<std::vector<Tail>> Open(const std::vector<std::string>& names, std::vector<Mark> at,
                                         int64_t until_us) {
    for (size_t shard = 0; shard < at.size(); ++shard) tails_[shard].from = at[shard];
    // What one writer has may go on from what is in a later name: that is read again.
    std::vector<std::string> left(names.rbegin(), names.rend());
    for (std::vector<Mark> before; before != at;) {
      before = at;
      for (const std::string& name : std::exchange(left, {})) {
        const absl::StatusOr<std::vector<Slice>> slices = ReadSlices(store_, name, identities_);
        if (!slices.ok()) return slices.status();
        for (const Slice& slice : *slices) {
          if (absl::Status read =
                  ReadEntries(slice, &at, [&](const CopiedEntry& entry) { return Take(entry); });
              !read.ok())
            return read;
        }
        const std::vector<ShardPart>& parts = heads_.at(name).parts;
        if (std::any_of(parts.begin(), parts.end(),
                        [&](const ShardPart& part) { return at[part.shard.value].index < part.to.index; }))
          left.push_back(name);
      }
    }
    for (size_t shard = 0; shard < at.size(); ++shard) {
      if (at[shard].index < archive_.whole[shard].index && at[shard].clock_us <= until_us)
        return absl::DataLossError(absl::StrCat("entry ", at[shard].index.value + 1, " of shard ", shard,
                                                " is missing from the backup"));
    }
    return std::move(tails_);
  }

  absl::Status Take(const CopiedEntry& entry) {
    if (entry.mark.index > archive_.whole[entry.shard.value].index) return absl::OkStatus();
    Tail::Entry& taken = tails_[entry.shard.value].entries.emplace_back();
    taken.mark = entry.mark;
    if (!audit::ReadJournalValue(entry.value, &value_)) return absl::OkStatus();
    for (const audit::Command& command : value_.commands) {
      if (command.kind == audit::CommandKind::kPrepare) {
        const TryKey key = KeyOf(command);
        participants_[key] = command.participants;
        taken.prepared.push_back(key);
      }
      if (command.kind == audit::CommandKind::kFinish &&
          command.decision.kind == audit::DecisionKind::kCommitted)
        taken.committed.emplace_back(KeyOf(command), command.decision.committed_at_us);
      if (command.kind == audit::CommandKind::kSetRules) TakeRules(entry.shard, command, &taken);
      if (command.kind == audit::CommandKind::kOpenAccount && command.ledger == audit::kPeriodsLedger)
        TakePeriod(command, &taken);
    }
    return absl::OkStatus();
  }

  /// A version that is missing where versions are given out would be given out again, with other content.
  void TakeRules(ShardId shard, const audit::Command& command, Tail::Entry* taken) {
    const TryKey key = KeyOfRules(command);
    if (shard == ShardOfRules(command.ledger)) {
      participants_[key] = {shard};
      taken->prepared.push_back(key);
    } else {
      taken->committed.emplace_back(key, taken->mark.clock_us);
    }
  }

  /// By its cut every shard had the gate, and had committed all that its report is of.
  void TakePeriod(const audit::Command& command, Tail::Entry* taken) {
    const std::optional<audit::PeriodRecord> period = audit::ReadPeriodRecord(command.metadata);
    if (!period.has_value()) return;
    const TryKey key = absl::StrCat("period ", period->through, " ", period->ledger);
    std::vector<ShardId>& shards = participants_[key];
    for (uint32_t shard = 0; shard < tails_.size(); ++shard) shards.push_back(ShardId{shard});
    taken->committed.emplace_back(key, period->cut_us);
  }

  ShardId ShardOfRules(std::string_view ledger) const {
    return audit::ShardOfAccount(audit::KeyOf(ledger, ""), static_cast<uint32_t>(tails_.size()));
  }

  Store& store_;
  const ArchiveView& archive_;
  const std::vector<Identity>& identities_;
  audit::JournalValue value_;
  std::map<std::string, SliceHead> heads_;
  std::vector<Tail> tails_;

  std::map<TryKey, std::vector<ShardId>> participants_;
};

/// Cuts each shard before the first Finish whose votes are not all there, until there is none; so too before rules and closed periods that lack what they rest on.
/// `whole_us`: all entries up to then should be
/// there. Returns until when nothing is missing in what is left.
int64_t CutUnfounded(std::vector<Tail>* tails, const std::map<TryKey, std::vector<ShardId>>& participants,
                     int64_t whole_us) {
  int64_t kept_us = whole_us;
  for (bool again = true; again;) {
    again = false;
    std::vector<std::set<TryKey>> prepared(tails->size());
    for (size_t shard = 0; shard < tails->size(); ++shard) {
      for (const Tail::Entry& entry : (*tails)[shard].entries)
        prepared[shard].insert(entry.prepared.begin(), entry.prepared.end());
    }
    auto founded = [&](const std::pair<TryKey, int64_t>& committed) {
      const auto found = participants.find(committed.first);
      // Prepared before all that was read, so who takes part is not known. No vote is later than the commit.
      if (found == participants.end()) {
        return committed.second <= whole_us ||
               std::all_of(tails->begin(), tails->end(),
                           [&](const Tail& tail) { return tail.end().clock_us >= committed.second; });
      }
      return std::all_of(found->second.begin(), found->second.end(), [&](ShardId shard) {
        return shard.value < tails->size() && (prepared[shard.value].contains(committed.first) ||
                                               (*tails)[shard.value].end().clock_us >= committed.second);
      });
    };
    for (Tail& tail : *tails) {
      const auto bad = std::find_if(tail.entries.begin(), tail.entries.end(), [&](const Tail::Entry& entry) {
        return !std::all_of(entry.committed.begin(), entry.committed.end(), founded);
      });
      if (bad == tail.entries.end()) continue;
      for (const auto& committed : bad->committed) {
        if (!founded(committed)) kept_us = std::min(kept_us, committed.second - 1);
      }
      tail.entries.erase(bad, tail.entries.end());
      again = true;
    }
  }
  return kept_us;
}

Cut CutOf(const ArchiveView& archive, const std::vector<Tail>& tails, int64_t at_us) {
  Cut cut;
  cut.at_us = at_us;
  for (size_t shard = 0; shard < tails.size(); ++shard) {
    cut.shards.push_back(tails[shard].end());
    cut.entries_left += archive.newest[shard].index.value - tails[shard].end().index.value;
  }
  return cut;
}

/// Up to there nothing is missing, whatever the clock of who copied it says.
int64_t SureUntil(const ArchiveView& archive) {
  const auto earliest =
      std::min_element(archive.whole.begin(), archive.whole.end(),
                       [](const Mark& a, const Mark& b) { return a.clock_us < b.clock_us; });
  return earliest == archive.whole.end() ? 0 : earliest->clock_us;
}

/// The time of the last entry of all.
int64_t LastOf(const ArchiveView& archive) {
  int64_t last_us = 0;
  for (const Mark& mark : archive.whole) last_us = std::max(last_us, mark.clock_us);
  return last_us;
}

}  // namespace

int64_t RestorableUntil(const ArchiveView& archive) {
  return std::max(SureUntil(archive), archive.complete_at_us() - kClocksDifferUs);
}

absl::StatusOr<Cut> CutAt(Store& store, const ArchiveView& archive, const std::vector<Identity>& identities,
                          int64_t at_us) {
  const int64_t until_us = RestorableUntil(archive);
  if (at_us > until_us) {
    return absl::FailedPreconditionError(
        until_us <= 0
            ? "the first copy of the backup was not finished, so no point in time can be restored"
            : absl::StrCat("the latest time that you can give with --at is ", audit::TimeText(until_us),
                           "; omit --at to restore everything in the backup"));
  }
  TailReader reader(store, archive, identities);
  const bool sure = at_us <= SureUntil(archive);
  absl::StatusOr<std::vector<Tail>> tails =
      reader.Read(sure ? at_us : std::min(at_us, LastOf(archive)) - kInFlightUs, at_us);
  if (!tails.ok()) return tails.status();
  for (Tail& tail : *tails) {
    std::erase_if(tail.entries, [&](const Tail::Entry& entry) { return entry.mark.clock_us > at_us; });
  }
  if (!sure) at_us = CutUnfounded(&*tails, reader.participants(), at_us);
  return CutOf(archive, *tails, at_us);
}

absl::StatusOr<Cut> NewestCut(Store& store, const ArchiveView& archive,
                              const std::vector<Identity>& identities) {
  const int64_t until_us = RestorableUntil(archive);
  if (until_us <= 0)
    return absl::FailedPreconditionError(
        "the first copy of the backup was not finished, so nothing can be restored");
  TailReader reader(store, archive, identities);
  absl::StatusOr<std::vector<Tail>> tails =
      reader.Read(std::min(until_us, LastOf(archive)) - kInFlightUs, std::numeric_limits<int64_t>::max());
  if (!tails.ok()) return tails.status();
  const int64_t kept_us =
      Bug("backup.finish_without_votes") ? until_us : CutUnfounded(&*tails, reader.participants(), until_us);
  return CutOf(archive, *tails, kept_us);
}

absl::StatusOr<ArchiveCut> FindCutFrom(Store& store, const std::string& cluster_id,
                                       const std::vector<Identity>& identities,
                                       const JournalPosition& verified, std::optional<int64_t> at_us) {
  const auto find = [&](const JournalPosition& from) -> absl::StatusOr<ArchiveCut> {
    absl::StatusOr<ArchiveView> archive = ReadArchiveFrom(store, cluster_id, from);
    if (!archive.ok()) return archive.status();
    absl::StatusOr<Cut> cut = at_us.has_value() ? CutAt(store, *archive, identities, *at_us)
                                                : NewestCut(store, *archive, identities);
    if (!cut.ok()) return cut.status();
    return ArchiveCut{*std::move(archive), *std::move(cut)};
  };
  absl::StatusOr<ArchiveCut> found = find(verified);
  if (!absl::IsDataLoss(found.status()) || verified.shards.empty()) return found;
  return find(JournalPosition{});
}

absl::StatusOr<int64_t> ReadMoment(const std::string& text) {
  absl::Time at;
  for (const char* format : {absl::RFC3339_full, "%Y-%m-%d %H:%M:%E*S%Ez", "%Y-%m-%d %H:%M:%E*S %Ez",
                             "%Y-%m-%d %H:%M%Ez", "%Y-%m-%dT%H:%M%Ez"}) {
    if (absl::ParseTime(format, text, &at, nullptr)) return absl::ToUnixMicros(at);
  }
  return absl::InvalidArgumentError(absl::StrCat("\"", text,
                                                 "\" is not a time with a time zone. Use a form such as "
                                                 "2026-12-19T11:59:00Z or 2026-12-19 12:59:00+01:00"));
}

}  // namespace paxledger::backup
