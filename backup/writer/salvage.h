#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/writer/slice_writer.h"
#include "cluster/genesis.h"

namespace paxledger::backup {

struct Salvaged {
  uint64_t entries = 0;  // that were added
  uint64_t undecided =
      0;  // shards in which another one follows that these disks do not show to be chosen, or cannot read
};

/// Adds to a backup what only the disks of its cluster have: entries that one of them knows to be chosen, or that a majority of the shard's
/// members accepted under one ballot (consensus.md rule 3). The disks are only read. `writer` has begun where the backup is whole.
/// Errors: kInvalidArgument  two directories are of one node
///         kDataLoss         a disk cannot be read, or has another journal than the backup; and those of the store
[[nodiscard]] absl::StatusOr<Salvaged> Salvage(const Genesis& genesis,
                                               const std::vector<std::string>& data_dirs, SliceWriter& writer,
                                               int64_t now_us);

}  // namespace paxledger::backup
