#include "ops/ledgerd/setup/init_command.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <map>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/limits.h"
#include "base/text/arguments.h"
#include "cluster/genesis.h"
#include "ops/ledgerd/setup/new_cluster.h"
#include "ops/ledgerd/setup/new_file.h"

namespace paxledger {
namespace {

struct InitOptions {
  ClusterOptions cluster;
  std::string out;
};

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
      std::string name = DefaultNodeName(data_centre, node, nodes_per_data_centre);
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
                                                     {"pause", "", "", ""},
                                                     {"closed", "", "", ""},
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
  const auto is_given = [&line](const char* flag) { return line->Given(flag); };
  if (restores != line->Given("identity") ||
      (!restores && std::ranges::any_of(std::array{"at", "cluster", "drill", "pause", "closed"}, is_given)))
    return absl::InvalidArgumentError(
        "--restore and --identity must be given together; --pause, --closed, --at, --cluster and --drill "
        "require both");
  if (restores && (line->Given("shards") || line->Given("main-ledger")))
    return absl::InvalidArgumentError(
        "--shards and --main-ledger cannot be used with --restore: the backup determines them");
  return InitOptions{{*std::move(members),
                      static_cast<uint32_t>(*shards),
                      *mode,
                      main_ledger == "together",
                      {line->Get("restore"), line->Get("identity"), line->Get("at"), line->Get("cluster"),
                       line->Given("drill"), line->Given("pause"), line->Given("closed")}},
                     line->Get("out")};
}

}  // namespace

NodeExit RunInit(const std::vector<std::string>& words) {
  const absl::StatusOr<InitOptions> options = ReadOptions(words);
  if (!options.ok()) {
    std::fprintf(stderr, "ledgerd init: %s (see --help)\n", std::string(options.status().message()).c_str());
    return NodeExit::kUsage;
  }
  const absl::StatusOr<NewCluster> cluster = PlanCluster(options->cluster);
  if (!cluster.ok()) {
    std::fprintf(stderr, "ledgerd init: %s\n", std::string(cluster.status().message()).c_str());
    if (absl::IsUnavailable(cluster.status())) return NodeExit::kNoPeer;
    if (absl::IsPermissionDenied(cluster.status()) || absl::IsNotFound(cluster.status()))
      return NodeExit::kConfiguration;
    return absl::IsInvalidArgument(cluster.status()) ? NodeExit::kUsage : NodeExit::kData;
  }
  const absl::Status written = WriteNewFile(options->out, FormatGenesis(cluster->genesis), 0644);
  if (!written.ok()) {
    std::fprintf(stderr, "ledgerd init: %s\n", std::string(written.message()).c_str());
    return NodeExit::kMachine;
  }
  PrintCluster(options->out, *cluster);
  if (cluster->backup.has_value())
    std::printf("next, on each node: ledgerd restore --config FILE --from URL --identity FILE\n");
  return NodeExit::kOk;
}

}  // namespace paxledger
