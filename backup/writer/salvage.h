#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/history_archive.h"
#include "backup/writer/slice_writer.h"
#include "cluster/genesis.h"

namespace paxledger::backup {

struct Salvaged {
  uint64_t entries = 0;     // that were added
  uint64_t unreadable = 0;  // shards with later committed entries that could not be read
  uint64_t undecided = 0;   // other shards with a later request that these disks do not show to be committed
};

struct SalvageOptions {
  const HistoryArchive* archive = nullptr;
  bool include_undecided = false;  // takes the next entry of each shard even without a majority
};

/// Adds to a backup what only the disks of its cluster have: entries that one of them knows to be chosen, or that a majority of the shard's
/// members accepted under one ballot (consensus.md rule 3). The disks are only read. `writer` has begun where the backup is whole.
/// Errors: kInvalidArgument  two directories are of one node
///         kDataLoss         a disk cannot be read, or has another journal than the backup; and those of the store
[[nodiscard]] absl::StatusOr<Salvaged> Salvage(const Genesis& genesis,
                                               const std::vector<std::string>& data_dirs, SliceWriter& writer,
                                               int64_t now_us, const SalvageOptions& options = {});

}  // namespace paxledger::backup
