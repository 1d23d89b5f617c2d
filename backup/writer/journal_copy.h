#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/slice.h"
#include "base/strong_id.h"
#include "txn/shard/command_view.h"

namespace paxledger::backup {

/// The journals of a cluster, followed a page at a time from where a backup ends, and what was gathered for its next slice. Pure.
class JournalCopy {
 public:
  /// `copied`: for each shard, in order. `main_ledger`: see Standing.
  JournalCopy(std::string cluster_id, std::vector<Mark> copied, std::string main_ledger);

  enum class Taken : uint8_t {
    kAll,     // the replica has no more
    kMore,    // there is more
    kBehind,  // the replica has not come as far as what was copied, or misses what follows: nothing was taken
    kOther,   // its journal is another one than was copied: nothing was taken
  };
  /// A page that was asked for from `next(shard)` on.
  /// Errors: kDataLoss  it is not; nothing was taken
  [[nodiscard]] absl::StatusOr<Taken> Take(ShardId shard, std::string page);

  size_t shards() const { return marks_.size(); }
  /// What is to be asked for.
  LogIndex next(ShardId shard) const;
  /// Time passed, in which the history may have been changed: what comes next must be seen to follow what was copied.
  void Pause() { links_.assign(links_.size(), Link::kOpen); }
  /// Does without reading the last copied entry again. The checksum at the end of the journal still shows a changed history.
  /// False: that entry was not asked for.
  bool SkipOverlap(ShardId shard) {
    if (links_[shard.value] != Link::kAsked) return false;
    links_[shard.value] = Link::kKnown;
    return true;
  }
  const std::vector<Mark>& marks() const { return marks_; }
  size_t gathered_bytes() const { return bytes_; }
  const std::string& main_ledger() const { return main_ledger_; }

  /// Tree heads that were read before all pages since the last cut, or in the place of such.
  void Keep(std::string tree_heads) { tree_heads_ = std::move(tree_heads); }
  /// What was taken since the last call, as parts and pages; the rest of the head is the writer's.
  Slice Cut();

 private:
  /// Does what comes next follow what was copied?
  enum class Link : uint8_t {
    kOpen,   // a page that goes to the end of the journal shows it, by the checksum there...
    kAsked,  // ...and where there is more the last entry that was copied, asked for once again
    kKnown,
  };

  void NoteMainLedger(const CommandView& command);

  std::string cluster_id_;
  std::string main_ledger_;
  std::vector<Mark> marks_;
  std::vector<Mark> cut_;  // as they were at the last cut
  std::vector<Link> links_;
  std::vector<std::string> pages_;
  std::string tree_heads_;
  size_t bytes_ = 0;
};

}  // namespace paxledger::backup
