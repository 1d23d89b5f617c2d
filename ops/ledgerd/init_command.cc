#include "ops/ledgerd/init_command.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <map>
#include <optional>
#include <random>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "audit/report/text.h"
#include "base/durable_file.h"
#include "base/level.h"
#include "base/limits.h"
#include "base/random.h"
#include "cluster/genesis.h"
#include "ops/ledgerctl/arguments.h"
#include "ops/ledgerd/restored_genesis.h"

namespace paxledger {
namespace {

constexpr uint64_t kNodesPerDataCentreMax = 26;  // they are named by letters

struct InitOptions {
  std::vector<Member> members;
  uint32_t shards = 0;
  ShardMode mode = ShardMode::kLeaderless;
  bool main_together = true;
  std::string out;
  RestoreWish restore;  // from nowhere: the cluster begins without books
};

// Nodes of a data centre are called as it, where it has one, or else dc1-a, dc1-b, ...
std::string NodeName(absl::string_view data_centre, uint64_t node, uint64_t nodes_per_data_centre) {
  if (nodes_per_data_centre == 1) return std::string(data_centre);
  return absl::StrCat(data_centre, "-", std::string(1, static_cast<char>('a' + node)));
}

// `names` are data centres, "dc1,dc2"; `peers` says where their nodes are, "dc1=host:port,dc2=host:port", in any order.
absl::StatusOr<std::vector<Member>> ReadMembers(const std::string& names, uint64_t nodes_per_data_centre,
                                                const std::string& peers) {
  std::map<std::string, std::string> addresses;
  for (absl::string_view pair : absl::StrSplit(peers, ',', absl::SkipEmpty())) {
    std::vector<std::string> parts = absl::StrSplit(pair, absl::MaxSplits('=', 1));
    if (parts.size() != 2 || !addresses.emplace(parts[0], parts[1]).second) {
      return absl::InvalidArgumentError(
          absl::StrCat("--peers: \"", pair, "\" is not of the form name=host:port, or is given twice"));
    }
  }
  std::vector<Member> members;
  for (absl::string_view data_centre : absl::StrSplit(names, ',')) {
    for (uint64_t node = 0; node < nodes_per_data_centre; ++node) {
      std::string name = NodeName(data_centre, node, nodes_per_data_centre);
      auto address = addresses.extract(name);
      if (address.empty()) {
        return absl::InvalidArgumentError(absl::StrCat("--peers has no address for node \"", name, "\""));
      }
      members.push_back(Member{ReplicaId{}, name, std::string(data_centre), address.mapped()});
    }
  }
  if (!addresses.empty()) {
    return absl::InvalidArgumentError(
        absl::StrCat("--peers names \"", addresses.begin()->first,
                     "\", which is not a node of any data centre in --data-centres"));
  }
  return members;
}

absl::StatusOr<InitOptions> ReadOptions(const std::vector<std::string>& words) {
  absl::StatusOr<Arguments> line = Arguments::Parse({{"data-centres", "NAME,...", "", ""},
                                                     {"nodes-per-dc", "N", "1", ""},
                                                     {"peers", "NAME=HOST:PORT,...", "", ""},
                                                     {"shards", "N", "12", ""},
                                                     {"mode", "leaderless|primary", "leaderless", ""},
                                                     {"main-ledger", "together|spread", "together", ""},
                                                     {"restore", "URL", "", ""},
                                                     {"identity", "FILE", "", ""},
                                                     {"at", "TIME", "", ""},
                                                     {"cluster", "ID", "", ""},
                                                     {"drill", "", "", ""},
                                                     {"out", "FILE", "genesis.json", ""}},
                                                    words);
  if (!line.ok()) return line.status();
  if (!line->positional().empty()) {
    return absl::InvalidArgumentError(absl::StrCat("unexpected argument \"", line->positional()[0], "\""));
  }
  if (!line->Given("data-centres") || !line->Given("peers")) {
    return absl::InvalidArgumentError("--data-centres and --peers must be given");
  }
  absl::StatusOr<uint64_t> nodes = line->GetNumber("nodes-per-dc", 1, kNodesPerDataCentreMax);
  if (!nodes.ok()) return nodes.status();
  absl::StatusOr<std::vector<Member>> members =
      ReadMembers(line->Get("data-centres"), *nodes, line->Get("peers"));
  if (!members.ok()) return members.status();
  absl::StatusOr<uint64_t> shards = line->GetNumber("shards", 1, limits::kShardsMax);
  if (!shards.ok()) return shards.status();
  absl::StatusOr<ShardMode> mode = ParseShardMode(line->Get("mode"));
  if (!mode.ok()) return absl::InvalidArgumentError(absl::StrCat("--mode ", mode.status().message()));
  const std::string main_ledger = line->Get("main-ledger");
  if (main_ledger != "together" && main_ledger != "spread")
    return absl::InvalidArgumentError("--main-ledger must be together or spread");
  const bool restores = line->Given("restore");
  if (restores != line->Given("identity") ||
      (!restores && (line->Given("at") || line->Given("cluster") || line->Given("drill"))))
    return absl::InvalidArgumentError(
        "--restore and --identity must be given together; --at, --cluster and --drill require both");
  if (restores && (line->Given("shards") || line->Given("main-ledger")))
    return absl::InvalidArgumentError(
        "--shards and --main-ledger cannot be used with --restore: the backup determines them");
  return InitOptions{*std::move(members),
                     static_cast<uint32_t>(*shards),
                     *mode,
                     main_ledger == "together",
                     line->Get("out"),
                     {line->Get("restore"), line->Get("identity"), line->Get("at"), line->Get("cluster"),
                      line->Given("drill")}};
}

// Fails where there is a file `path`.
bool NameNewFile(const std::string& fresh, const std::string& path) {
  if (::renameat2(AT_FDCWD, fresh.c_str(), AT_FDCWD, path.c_str(), RENAME_NOREPLACE) == 0) return true;
  if (errno != EINVAL) return false;  // else the file system cannot do it: so by a second name
  return ::link(fresh.c_str(), path.c_str()) == 0 && ::unlink(fresh.c_str()) == 0;
}

// Whole and synced under its name, or not there: whoever ends this process in the middle leaves no part of a document, which no later
// call would overwrite.
bool WriteNewFile(const std::string& path, const std::string& text) {
  const std::string fresh = absl::StrCat(path, ".", ::getpid(), ".new");
  const bool named = WriteSynced(fresh, text, 0644).ok() && NameNewFile(fresh, path);
  const int failure = errno;
  if (!named) ::unlink(fresh.c_str());
  errno = failure;
  return named && SyncFolder(FolderOf(path)).ok();
}

}  // namespace

NodeExit RunInit(const std::vector<std::string>& words) {
  absl::StatusOr<InitOptions> options = ReadOptions(words);
  if (!options.ok()) {
    std::fprintf(stderr, "ledgerd init: %s (see --help)\n", std::string(options.status().message()).c_str());
    return NodeExit::kUsage;
  }
  std::optional<BooksFound> found;
  if (!options->restore.from.empty()) {
    absl::StatusOr<BooksFound> books = FindBooks(options->restore);
    if (!books.ok()) {
      std::fprintf(stderr, "ledgerd init: %s\n", std::string(books.status().message()).c_str());
      return absl::IsInvalidArgument(books.status()) ? NodeExit::kUsage : NodeExit::kData;
    }
    found = *std::move(books);
    options->shards = static_cast<uint32_t>(found->books.shards.size());
    options->main_together = found->main_together;
  }
  std::random_device device;
  Random random((uint64_t{device()} << 32) | device());
  absl::StatusOr<Genesis> genesis = CreateGenesis(options->shards, options->members, random);
  if (!genesis.ok()) {
    std::fprintf(stderr, "ledgerd init: %s\n", std::string(genesis.status().message()).c_str());
    return NodeExit::kUsage;
  }
  genesis->mode = options->mode;
  genesis->level = kLevelMax;
  genesis->main_together = options->main_together;
  if (found.has_value()) genesis->restored = found->books;
  if (!WriteNewFile(options->out, FormatGenesis(*genesis))) {
    std::fprintf(stderr, "ledgerd init: %s: %s\n", options->out.c_str(), std::strerror(errno));
    return NodeExit::kMachine;
  }
  std::printf("%s: cluster %s of %zu nodes and %u shards\n", options->out.c_str(),
              genesis->cluster_id.c_str(), genesis->members.size(), genesis->shards);
  if (found.has_value()) {
    if (found->last_entry_us > 0)
      std::printf("newest restored entry: %s\n", audit::TimeText(found->last_entry_us).c_str());
    std::printf("guaranteed complete up to: %s\nsource: the data of cluster %s, generation %u\n",
                audit::TimeText(found->at_us).c_str(), found->books.books.id.c_str(),
                found->books.books.generation);
    if (found->entries_left > 0)
      std::printf("%llu later entries of the backup are left out\n",
                  static_cast<unsigned long long>(found->entries_left));
    std::printf("next, on each node: ledgerd restore --config FILE --from URL --identity FILE\n");
  }
  return NodeExit::kOk;
}

}  // namespace paxledger
