#pragma once

#include <cstdint>
#include <map>

#include "absl/status/status.h"
#include "base/merkle.h"
#include "base/strong_id.h"
#include "ops/backup/built_books.h"
#include "ops/backup/journal_feed.h"
#include "ops/ledgerctl/backup/verify_result.h"
#include "ops/ledgerctl/cli/progress.h"

namespace paxledger {

/// Replays entries, and compares the data with the state digests and signed tree heads in the backup. Each
/// difference becomes a finding in the result.
/// Borrows: the result, and the books that `set_books` names before the first call.
class ComparingReplay : public backup::JournalSink {
 public:
  /// `entries`: how many there will be, for the progress display.
  ComparingReplay(VerifyResult& result, uint64_t shards, uint64_t entries)
      : shards_(shards), result_(result), progress_("restore", entries, {"entries", "findings"}) {}

  void set_books(backup::BuiltBooks& books) { books_ = &books; }
  absl::Status Begin(const backup::Slice& slice) override;
  absl::Status Take(const backup::CopiedEntry& entry) override;

 private:
  void CompareHeads(ShardId shard);
  void AddDifference(ShardId shard, const char* what, const char* who);

  backup::BuiltBooks* books_ = nullptr;
  uint64_t shards_;
  VerifyResult& result_;
  uint64_t replayed_ = 0;
  Progress progress_;
  std::map<ShardId, std::map<LogIndex, merkle::Tree>> heads_;  // that were not reached yet
};

}  // namespace paxledger
