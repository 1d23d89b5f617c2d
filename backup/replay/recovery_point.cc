#include "backup/replay/recovery_point.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "audit/report/text.h"
#include "backup/format/journal_feed.h"
#include "base/bytes.h"
#include "base/planted.h"
#include "base/status/cause.h"
#include "base/text/moment.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger::backup {
namespace {

// Exceeds the clock skew between data centres. An entry that appears this long after a time T has a timestamp after T.
constexpr int64_t kClockSkewMarginUs = 10'000'000;
// Nearly every transaction is finished sooner. Who takes longer is cut off, which loses no consistency.
constexpr int64_t kInFlightUs = 10'000'000;

// A shard can stamp an entry this much earlier than another shard stamped its cause (transactions.md rule 9).
constexpr int64_t kStampSkewUs = 2'000'000;

/// A try of a transaction.
using TryKey = std::string;

TryKey KeyOf(const CommandView& command) {
  std::string key;
  ByteWriter out(&key);
  out.Bytes(command.ledger);
  out.Bytes(command.id);
  out.Raw(command.digest.view());
  out.Varint(command.attempt);
  return key;
}

constexpr std::string_view kRulesPrefix = "rules ";

TryKey KeyOfRules(const CommandView& command) {
  return absl::StrCat(ToAbsl(kRulesPrefix), command.rules->version, " ", ToAbsl(command.ledger));
}

constexpr std::string_view kLockPrefix = "period lock ";

TryKey KeyOfPeriodLock(std::string_view ledger, Date through) {
  return absl::StrCat(ToAbsl(kLockPrefix), through.value, " ", ToAbsl(ledger));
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

/// Goes through the objects of a backup from the newest to the oldest, until each shard has its entries from a moment on.
class TailReader {
 public:
  TailReader(ObjectStore& store, const BackupListing& listing, const std::vector<Identity>& identities)
      : store_(store), listing_(listing), identities_(identities), tails_(listing.whole.size()) {}

  /// By shard: the entries later than `from_us` up to the first later than `until_us`, and some more on both sides, such as
  /// their causes.
  absl::StatusOr<std::vector<Tail>> Read(int64_t from_us, int64_t until_us) {
    from_us = std::max<int64_t>(from_us, 0);
    std::vector<Mark> at = listing_.whole;
    std::vector<std::string> names;
    // Several writers may have written at once, each a part that the other lacks.
    for (bool moved = true; moved;) {
      moved = false;
      for (auto writer = listing_.writers.rbegin(); writer != listing_.writers.rend(); ++writer) {
        const std::vector<SliceObject> slices = WithoutJoinedParts(writer->slices);
        for (auto object = slices.rbegin(); object != slices.rend(); ++object) {
          const bool all_there =
              std::none_of(at.begin(), at.end(), [&](const Mark& mark) { return mark.clock_us > from_us; });
          if (all_there) return Open(names, at, until_us);
          if (writer->first_missing != 0 && object->first >= writer->first_missing) continue;
          const std::string name =
              SliceName(listing_.cluster_id, writer->writer, object->first, object->last);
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
            needed = needed || part.from.clock_us - kStampSkewUs <= until_us;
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
    absl::StatusOr<SliceHead> head = FetchSliceHead(store_, name);
    if (!head.ok()) return head.status();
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
                  ReadEntries(slice, &at, [&](const CopiedEntry& entry) { return Take(entry, until_us); });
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
      if (at[shard].index < listing_.whole[shard].index && at[shard].clock_us <= until_us)
        return absl::DataLossError(absl::StrCat("entry ", at[shard].index.value + 1, " of shard ", shard,
                                                " is missing from the backup"));
    }
    return std::move(tails_);
  }

  absl::Status Take(const CopiedEntry& entry, int64_t until_us) {
    if (entry.mark.index > listing_.whole[entry.shard.value].index) return absl::OkStatus();
    Tail::Entry& taken = tails_[entry.shard.value].entries.emplace_back();
    taken.mark = entry.mark;
    const absl::StatusOr<DecodedEntry> decoded = DecodedEntry::View(entry.value);
    // A later entry is left out, so an older release can still restore a time before an upgrade.
    if (!decoded.ok()) return entry.mark.clock_us > until_us ? absl::OkStatus() : decoded.status();
    decoded->ForEachCommand([&](const CommandView& command) {
      if (command.kind == CommandKind::kPrepare) {
        const TryKey key = KeyOf(command);
        participants_[key] = command.participants;
        taken.prepared.push_back(key);
      }
      if (command.kind == CommandKind::kFinish && command.decision.kind == DecisionKind::kCommitted)
        taken.committed.emplace_back(KeyOf(command), command.decision.committed_at.value);
      if (command.kind == CommandKind::kSetRules) TakeRules(entry.shard, command, &taken);
      if (command.kind == CommandKind::kOpenAccount && command.ledger == kBookOfPeriods)
        TakePeriod(command, &taken);
    });
    return absl::OkStatus();
  }

  /// A version that is missing where versions are given out would be given out again, with other content.
  void TakeRules(ShardId shard, const CommandView& command, Tail::Entry* taken) {
    if (const std::optional<Date> through = command.rules->closed_through)
      taken->prepared.push_back(KeyOfPeriodLock(command.ledger, *through));
    const TryKey key = KeyOfRules(command);
    if (shard == ShardOfRules(command.ledger, static_cast<uint32_t>(tails_.size()))) {
      participants_[key] = {shard};
      taken->prepared.push_back(key);
    } else {
      taken->committed.emplace_back(key, taken->mark.clock_us);
    }
  }

  /// By its cut every shard had the period lock, and the ledger's shards had committed all that its report covers.
  /// Only those shards have an entry at or after the cut. The lock can be the last entry of the others.
  void TakePeriod(const CommandView& command, Tail::Entry* taken) {
    const std::optional<ClosedPeriod> period = PeriodIn(command.spec.metadata);
    if (!period.has_value()) return;
    const TryKey key = absl::StrCat("period ", period->through.value, " ", period->ledger);
    participants_[key] = ShardsOfLedger(period->ledger, static_cast<uint32_t>(tails_.size()));
    const TryKey lock = KeyOfPeriodLock(period->ledger, period->through);
    for (uint32_t shard = 0; shard < tails_.size(); ++shard) participants_[lock].push_back(ShardId{shard});
    for (const TryKey& needed : {key, lock}) taken->committed.emplace_back(needed, period->cut.value);
  }

  ObjectStore& store_;
  const BackupListing& listing_;
  const std::vector<Identity>& identities_;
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
  std::vector<int64_t> complete_us(tails->size(), whole_us);  // by shard: no entry up to then is missing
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
        // The lock of an idle shard can be older than all that was read.
        if (committed.first.starts_with(kLockPrefix) && committed.second <= complete_us[shard.value])
          return true;
        return shard.value < tails->size() && (prepared[shard.value].contains(committed.first) ||
                                               (*tails)[shard.value].end().clock_us >= committed.second);
      });
    };
    for (size_t shard = 0; shard < tails->size(); ++shard) {
      Tail& tail = (*tails)[shard];
      const auto bad = std::find_if(tail.entries.begin(), tail.entries.end(), [&](const Tail::Entry& entry) {
        return !std::all_of(entry.committed.begin(), entry.committed.end(), founded);
      });
      if (bad == tail.entries.end()) continue;
      for (const auto& committed : bad->committed) {
        if (!founded(committed)) kept_us = std::min(kept_us, committed.second - 1);
      }
      complete_us[shard] = std::min(complete_us[shard], bad->mark.clock_us - 1);
      tail.entries.erase(bad, tail.entries.end());
      again = true;
    }
  }
  return kept_us;
}

/// The latest time up to `at_us` that does not separate an entry from its cause on another shard. Commits never precede their votes. A copy
/// of a ledger's rules can precede the original, and older releases could record a period before its last lock.
int64_t LatestCausalTime(const std::vector<Tail>& tails, int64_t at_us) {
  std::map<TryKey, int64_t> first_us;
  std::multimap<int64_t, const Tail::Entry*, std::greater<>> recent;
  for (const Tail& tail : tails) {
    for (const Tail::Entry& entry : tail.entries) {
      for (const TryKey& key : entry.prepared) {
        if (key.starts_with(kRulesPrefix)) first_us.emplace(key, entry.mark.clock_us);
      }
      if (entry.mark.clock_us > at_us - kStampSkewUs) recent.emplace(entry.mark.clock_us, &entry);
    }
  }
  for (const auto& [entry_us, entry] : recent) {
    for (const auto& [key, needed_us] : entry->committed) {
      const auto original = first_us.find(key);
      if ((original == first_us.end() ? needed_us : original->second) > at_us)
        at_us = std::min(at_us, entry_us - 1);
    }
  }
  return at_us;
}

Cut CutOf(const BackupListing& listing, const std::vector<Tail>& tails, int64_t at_us) {
  Cut cut;
  cut.at_us = at_us;
  for (size_t shard = 0; shard < tails.size(); ++shard) {
    cut.shards.push_back(tails[shard].end());
    cut.entries_left += listing.newest[shard].index.value - tails[shard].end().index.value;
  }
  return cut;
}

/// The time up to which the backup has every entry of every shard. It does not depend on the backup writer's clock.
int64_t CompleteThrough(const BackupListing& listing) {
  const auto earliest =
      std::min_element(listing.whole.begin(), listing.whole.end(),
                       [](const Mark& a, const Mark& b) { return a.clock_us < b.clock_us; });
  return earliest == listing.whole.end() ? 0 : earliest->clock_us;
}

/// The time of the last entry of all.
int64_t LastOf(const BackupListing& listing) {
  int64_t last_us = 0;
  for (const Mark& mark : listing.whole) last_us = std::max(last_us, mark.clock_us);
  return last_us;
}

std::string LastTimeText(const BackupListing& listing) {
  const int64_t until_us = RestorableUntil(listing);
  return until_us <= 0 ? ""
                       : absl::StrCat("The latest time that you can give with --at is ",
                                      audit::TimeText(until_us), ". ");
}

absl::Status GapError(const BackupListing& listing) {
  const uint64_t left_out =
      JournalPosition{listing.newest, {}}.entries() - JournalPosition{listing.whole, {}}.entries();
  const std::string gap = listing.end_is_unknown
                              ? absl::StrCat("its last writer cannot be read (", listing.damaged.back(), ")")
                              : absl::StrCat(left_out, " entries in and after it cannot be restored");
  return absl::FailedPreconditionError(
      absl::StrCat("the backup has a gap, and ", gap, ". ", LastTimeText(listing),
                   "If a node or a disk survived, fill the gap first with `ledgerctl backup run --once` or "
                   "`ledgerctl backup salvage`. Otherwise use `--at gap` for everything before the gap"));
}

struct CutSearch {
  ObjectStore& store;
  const std::string& cluster_id;
  const std::vector<Identity>& identities;
  RecoveryTarget target;
  std::set<std::string> ignored;
};

absl::StatusOr<ListedCut> FindCutWithout(const CutSearch& search, const JournalPosition& verified) {
  const auto find = [&](const JournalPosition& from) -> absl::StatusOr<ListedCut> {
    absl::StatusOr<BackupListing> listing =
        ReadListingFrom(search.store, search.cluster_id, from, nullptr, search.ignored);
    if (!listing.ok()) return listing.status();
    if (listing->has_hole() && !search.target.up_to_gap) return GapError(*listing);
    const std::optional<int64_t>& at_us = search.target.at_us;
    absl::StatusOr<Cut> cut = at_us.has_value() ? CutAt(search.store, *listing, search.identities, *at_us)
                                                : NewestCut(search.store, *listing, search.identities);
    if (!cut.ok()) return cut.status();
    return ListedCut{*std::move(listing), *std::move(cut)};
  };
  absl::StatusOr<ListedCut> found = find(verified);
  if (!absl::IsDataLoss(found.status()) || verified.shards.empty()) return found;
  return find(JournalPosition{});
}

}  // namespace

int64_t RestorableUntil(const BackupListing& listing) {
  int64_t until_us = listing.whole.empty() ? 0 : INT64_MAX;
  for (size_t shard = 0; shard < listing.whole.size(); ++shard) {
    const Mark& whole = listing.whole[shard];
    int64_t complete_at_us = 0;
    for (const WriterView& writer : listing.writers) {
      if (whole.index == listing.newest[shard].index)
        complete_at_us = std::max(complete_at_us, writer.newest.complete_at_us);
      // Only the head of a slice is sure to speak of what its own writer has copied.
      if (writer.covered().shards[shard].index <= whole.index)
        complete_at_us = std::max(
            {complete_at_us, writer.before_gap.complete_at_us, writer.covered().slice.complete_at_us});
    }
    until_us = std::min(until_us, std::max(whole.clock_us, complete_at_us - kClockSkewMarginUs));
  }
  return until_us;
}

absl::StatusOr<Cut> CutAt(ObjectStore& store, const BackupListing& listing,
                          const std::vector<Identity>& identities, int64_t at_us) {
  const int64_t until_us = RestorableUntil(listing);
  if (at_us > until_us && listing.has_hole()) return GapError(listing);
  if (at_us > until_us) {
    return absl::FailedPreconditionError(
        until_us <= 0
            ? "the first copy of the backup was not finished, so no point in time can be restored"
            : absl::StrCat("the latest time that you can give with --at is ", audit::TimeText(until_us),
                           "; omit --at to restore everything in the backup"));
  }
  TailReader reader(store, listing, identities);
  const bool sure = at_us <= CompleteThrough(listing);
  absl::StatusOr<std::vector<Tail>> tails =
      reader.Read(sure ? at_us - kStampSkewUs : std::min(at_us, LastOf(listing)) - kInFlightUs, at_us);
  if (!tails.ok()) return tails.status();
  at_us = LatestCausalTime(*tails, at_us);
  for (Tail& tail : *tails) {
    std::erase_if(tail.entries, [&](const Tail::Entry& entry) { return entry.mark.clock_us > at_us; });
  }
  if (!sure) at_us = CutUnfounded(&*tails, reader.participants(), at_us);
  return CutOf(listing, *tails, at_us);
}

absl::StatusOr<Cut> NewestCut(ObjectStore& store, const BackupListing& listing,
                              const std::vector<Identity>& identities) {
  const int64_t until_us = RestorableUntil(listing);
  if (listing.has_hole() && LastOf(listing) == 0)
    return absl::DataLossError(
        "the beginning of the backup is missing, so its journal cannot be replayed. Copy it again with "
        "`ledgerctl "
        "backup run --once` or `ledgerctl backup salvage`");
  if (until_us <= 0 && !listing.has_hole())
    return absl::FailedPreconditionError(
        "the first copy of the backup was not finished, so nothing can be restored");
  TailReader reader(store, listing, identities);
  absl::StatusOr<std::vector<Tail>> tails =
      reader.Read(std::min(until_us, LastOf(listing)) - kInFlightUs, std::numeric_limits<int64_t>::max());
  if (!tails.ok()) return tails.status();
  const int64_t kept_us =
      Bug("backup.finish_without_votes") ? until_us : CutUnfounded(&*tails, reader.participants(), until_us);
  return CutOf(listing, *tails, kept_us);
}

absl::StatusOr<ListedCut> FindCutFrom(ObjectStore& store, const std::string& cluster_id,
                                      const std::vector<Identity>& identities,
                                      const JournalPosition& verified, std::optional<int64_t> at_us) {
  return FindCutWithout({store, cluster_id, identities, {at_us, true}, {}}, verified);
}

absl::StatusOr<RecoveryTarget> ParseRecoveryTarget(const std::string& text) {
  if (text.empty() || text == "gap") return RecoveryTarget{std::nullopt, !text.empty()};
  const absl::StatusOr<int64_t> at_us = ParseMoment(text);
  if (!at_us.ok()) return at_us.status();
  return RecoveryTarget{*at_us, true};
}

absl::StatusOr<ListedCut> ChooseRecoveryPoint(ObjectStore& store, const std::string& cluster_id,
                                              const std::vector<Identity>& identities,
                                              const JournalPosition& verified, const RecoveryTarget& target) {
  for (CutSearch search{store, cluster_id, identities, target, {}};;) {
    absl::StatusOr<ListedCut> found = FindCutWithout(search, verified);
    const std::string damaged = DamagedSliceOf(found.status());
    if (!damaged.empty() && search.ignored.insert(damaged).second) continue;
    if (found.ok() || search.ignored.empty()) return found;
    return WithContext(*search.ignored.begin() + " is damaged", found.status());
  }
}

absl::Status ExplainDamagedSlice(ObjectStore& store, const std::string& cluster_id,
                                 const JournalPosition& from, const absl::Status& error) {
  const std::string damaged = DamagedSliceOf(error);
  if (damaged.empty()) return error;
  const absl::StatusOr<BackupListing> listing = ReadListingFrom(store, cluster_id, from, nullptr, {damaged});
  return {error.code(), absl::StrCat(error.message(), ". ", listing.ok() ? LastTimeText(*listing) : "",
                                     "Run `ledgerctl backup mark-damaged ", damaged,
                                     " --from URL`. Then restart the backup writer or, if the cluster is "
                                     "lost, restore with `--at gap`")};
}

}  // namespace paxledger::backup
