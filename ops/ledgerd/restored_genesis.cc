#include "ops/ledgerd/restored_genesis.h"

#include <algorithm>
#include <limits>
#include <memory>
#include <optional>
#include <random>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "backup/format/listing.h"
#include "backup/replay/recovery_point.h"
#include "backup/snapshots/catalog.h"
#include "cluster/json_document.h"
#include "object_store/object_store.h"

namespace paxledger {

absl::StatusOr<BooksFound> FindBooks(const RestoreRequest& request) {
  const absl::StatusOr<backup::RecoveryTarget> target = backup::ParseRecoveryTarget(request.at);
  if (!target.ok()) return target.status();
  const absl::StatusOr<std::string> keys = ReadTextFile(request.identity);
  if (!keys.ok()) return absl::InvalidArgumentError(keys.status().message());
  const absl::StatusOr<std::vector<backup::Identity>> identities = backup::ReadIdentities(*keys);
  if (!identities.ok())
    return absl::InvalidArgumentError(absl::StrCat(request.identity, ": ", identities.status().message()));
  const absl::StatusOr<std::unique_ptr<ObjectStore>> store = OpenStore(request.from);
  if (!store.ok()) return store.status();
  const absl::StatusOr<std::string> cluster = backup::ChooseBackup(**store, request.cluster);
  if (!cluster.ok()) return cluster.status();
  // A restore from a snapshot needs no earlier slice, so those are not listed.
  const absl::StatusOr<backup::JournalPosition> verified = backup::LastVerifiedPosition(
      **store, *cluster, *identities, target->at_us.value_or(std::numeric_limits<int64_t>::max()));
  if (!verified.ok()) return verified.status();
  const absl::StatusOr<backup::ListedCut> point =
      backup::ChooseRecoveryPoint(**store, *cluster, *identities, *verified, *target);
  if (!point.ok()) return point.status();
  const auto& [listing, cut] = *point;
  // Other restores of the same books may have a backup there too.
  uint32_t generation = listing.books.generation;
  const absl::StatusOr<std::vector<std::string>> clusters = backup::ListBackups(**store);
  if (!clusters.ok()) return clusters.status();
  for (const std::string& other : *clusters) {
    const absl::StatusOr<BooksId> books = backup::ReadBooksId(**store, other);
    if (absl::IsUnavailable(books.status())) return books.status();  // its generation must not be used again
    if (books.ok() && books->id == listing.books.id) generation = std::max(generation, books->generation);
  }
  BooksFound found;
  found.books = {{listing.books.id, generation + 1, listing.books.cuts, request.drill},
                 *cluster,
                 {},
                 request.pause,
                 request.closed};
  BooksCut& here = found.books.books.cuts.emplace_back(BooksCut{generation + 1, cut.at_us, {}});
  // Random, because two restores from copies of one backup can have the same generation.
  std::random_device device;
  here.tag = std::uniform_int_distribution<uint32_t>(1)(device);
  for (const backup::Mark& mark : cut.shards) here.last.push_back(mark.index);
  for (const backup::Mark& mark : cut.shards) found.books.shards.push_back({mark.index, mark.chain});
  found.main_together = listing.main_ledger != "spread";
  found.at_us = cut.at_us;
  for (const backup::Mark& mark : cut.shards)
    found.last_entry_us = std::max(found.last_entry_us, mark.clock_us);
  found.entries_left = cut.entries_left;
  return found;
}

}  // namespace paxledger
