#pragma once

#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "backup/format/age.h"
#include "backup/snapshots/chunks.h"
#include "backup/snapshots/manifest.h"
#include "base/digest.h"

namespace paxledger::backup {

/// Durably writes the files of a snapshot to the existing folder `data_dir`, and logs its progress. It adds the
/// chunks that it finds missing or damaged to `damaged`. After an error, the folder holds incomplete files.
/// Errors: as of `FetchChunk` and local_file.h
[[nodiscard]] absl::Status DownloadSnapshot(const StoreOpener& open, const SnapshotManifest& manifest,
                                            const std::vector<Identity>& identities,
                                            const std::string& data_dir, std::set<Digest>* damaged);

/// Errors: kDataLoss  the snapshot needs one of the `damaged` chunks
[[nodiscard]] absl::Status CheckAvoids(const SnapshotManifest& manifest, const std::set<Digest>& damaged);

}  // namespace paxledger::backup
