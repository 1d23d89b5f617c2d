#include "ops/ledgerd/setup/new_cluster.h"

#include <cstdio>
#include <random>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "base/level.h"
#include "base/random.h"

namespace paxledger {

std::string DefaultNodeName(absl::string_view data_centre, uint64_t index, uint64_t nodes_in_data_centre) {
  if (nodes_in_data_centre == 1) return std::string(data_centre);
  return absl::StrCat(data_centre, "-", std::string(1, static_cast<char>('a' + index)));
}

absl::StatusOr<NewCluster> PlanCluster(const ClusterOptions& options) {
  std::optional<BooksFound> found;
  if (!options.restore.from.empty()) {
    absl::StatusOr<BooksFound> books = FindBooks(options.restore);
    if (!books.ok()) return books.status();
    found = *std::move(books);
  }
  std::random_device device;
  Random random((uint64_t{device()} << 32) | device());
  const uint32_t shards =
      found.has_value() ? static_cast<uint32_t>(found->books.shards.size()) : options.shards;
  absl::StatusOr<Genesis> genesis = CreateGenesis(shards, options.members, random);
  if (!genesis.ok()) return genesis.status();
  genesis->mode = options.mode;
  genesis->level = kLevelMax;
  genesis->main_together = found.has_value() ? found->main_together : options.main_together;
  if (found.has_value()) genesis->restored = found->books;
  return NewCluster{*std::move(genesis), std::move(found)};
}

void PrintCluster(const std::string& path, const NewCluster& cluster) {
  const Genesis& genesis = cluster.genesis;
  std::printf("%s: cluster %s of %zu nodes and %u shards\n", path.c_str(), genesis.cluster_id.c_str(),
              genesis.members.size(), genesis.shards);
  if (!cluster.backup.has_value()) return;
  const BooksFound& found = *cluster.backup;
  if (found.last_entry_us > 0)
    std::printf("newest restored entry: %s\n", audit::TimeText(found.last_entry_us).c_str());
  std::printf("guaranteed complete up to: %s\nsource: the data of cluster %s, generation %u\n",
              audit::TimeText(found.at_us).c_str(), found.books.books.id.c_str(),
              found.books.books.generation);
  if (found.books.paused)
    std::printf(
        "scheduled transfers and expiries are paused until you run: ledgerctl cluster set timers.paused= "
        "--at-once\n");
  if (found.books.closed)
    std::printf(
        "only the keys of the configuration file work, and no webhook is sent, until you run: ledgerctl "
        "cluster set "
        "access.closed= --at-once\n");
  if (found.entries_left > 0)
    std::printf("%llu later entries of the backup are left out\n",
                static_cast<unsigned long long>(found.entries_left));
}

}  // namespace paxledger
