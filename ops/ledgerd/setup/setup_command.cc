#include "ops/ledgerd/setup/setup_command.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/durable_file.h"
#include "base/limits.h"
#include "base/node_name.h"
#include "base/text/arguments.h"
#include "cluster/json_document.h"
#include "ops/ledgerd/setup/certificate_authority.h"
#include "ops/ledgerd/setup/new_cluster.h"
#include "ops/ledgerd/setup/new_file.h"
#include "ops/ledgerd/setup/setup_deploy.h"
#include "ops/ledgerd/setup/setup_folder.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr char kSetupHelp[] = R"(
  ledgerd setup create --nodes dc1=HOST,dc2=HOST,dc3=HOST [--shards 96] [--mode leaderless]
                       [--main-ledger together] [--local] [NODE FLAGS]
      Creates a folder with the CA, the keys and the genesis file of a new cluster, and a subfolder with all
      files of each node. It never overwrites a key or a configuration file. Every `setup` command is safe to
      repeat, and takes --folder DIR (default: paxledger-setup). See docs/operating/production.md.
      --nodes        The data centre and the DNS name or IP address of each server. If you list a data centre
                     several times, its servers are named dc1-a, dc1-b, and so on.
      --shards       Cannot be changed later. Default: 96, or the number in the folder's genesis file.
      --local        Keeps each node's data in its subfolder, so that you can practise on one machine.
      --mode and --main-ledger are the same as for `ledgerd init`.
      NODE FLAGS:
      --nodes-per-host
                     Runs up to 42 nodes on each server, with consecutive ports. Use one for about every four
                     cores. The nodes of the server dc1 are named dc1-1, dc1-2, and so on. Default: 1.
      --memory-mib   The memory for all nodes of a server together. Default: a quarter of the server's memory,
                     or as much as the existing nodes have on each server.
      --https-port   Default: 7101, or the port of the existing nodes.
      --peer-port    Default: 7201, or the port of the existing nodes.
      --listen       The IP address to listen on. Default: 0.0.0.0, or :: for an IPv6 address.
      --https-names  Up to 32 more names for the HTTPS certificates, such as a load balancer's, separated by
                     commas. Default: those of the existing certificates.
      --days         The lifetime of the certificates, up to 3650. Default: 365.

  ledgerd setup deploy [--only NODE,...] [--ssh-user root] [--overwrite] [--no-start] [--wait 60] [--ca FILE]
                       [--from URL --identity KEY [--replace] [--full-replay]]
      Installs each node's files in /etc/paxledger on its server through SSH, starts the service, and waits
      until the nodes are ready. It checks all servers before it changes any, and never restarts a node. Nodes
      that share a server use /etc/paxledger/NODE and the service paxledger@NODE.
      --only         Names nodes, or servers with several nodes.
      --ssh-user     A user other than root needs sudo without a password.
      --overwrite    Replaces keys and configuration files that differ, and keeps each as NAME.previous.
      --wait         Seconds to wait for the nodes, or 0. --ca verifies them. Default: the folder's ca.pem.
      --from         Loads this backup on each server first, for a folder from `ledgerd setup restore`.
      --replace      Reuses servers of the old cluster: stops their nodes, and moves their data aside.
      --full-replay  Ignores the backup's snapshots, and replays the journal from the first entry.

  ledgerd setup add-node NAME --dc DC --host HOST [NODE FLAGS]
      Creates the files of another node, with the configuration of an existing one. A new data centre gets a
      new signing key. Register the node with `ledgerctl cluster add-node` or `grow` before you deploy it.
      With --nodes-per-host, NAME is a new or an existing server, and the command creates its missing nodes.

  ledgerd setup renew [--only NODE,...] [--https-names NAME,...] [--days 365]
      Issues new certificates for the existing keys. Install them with `ledgerd setup deploy`.

  ledgerd setup restore --old DIR --folder DIR --from URL --identity KEY [--at TIME] [--cluster ID] [--drill]
                        [--pause] [--closed] [--nodes dc1=HOST,...] [NODE FLAGS]
      Creates the folder of a cluster that starts from a backup. It keeps the CA, the signing keys, the signing
      secret and the configuration of the folder --old, and issues certificates for the new cluster id. Without
      --nodes, it uses the old hosts. With --nodes, the default of --nodes-per-host is the old cluster's number.
      The other flags are the same as for `ledgerd init --restore`. See docs/operating/restore.md.

  ledgerd setup stop [--only NODE,...] [--ssh-user root]
      Stops and disables the service on the cluster's servers through SSH. Payments stop.
)";

constexpr uint64_t kCertificateDaysMax = 3650;
constexpr size_t kHttpsNamesMax = 32;
constexpr uint64_t kWaitSecondsMax = 86'400;
constexpr uint32_t kProductionShards = 96;
constexpr uint64_t kNodesPerHostMax = limits::kNodesMax / 3;
constexpr uint64_t kNodeMemoryMibMin = 64;  // the bounds of memory_mib
constexpr uint64_t kNodeMemoryMibMax = 1 << 20;

absl::Status FlagError(absl::string_view flag, const absl::Status& why) {
  return absl::InvalidArgumentError(absl::StrCat("--", flag, ": ", why.message()));
}

absl::StatusOr<NodeFileOptions> ReadCertificateFlags(const Arguments& line) {
  const absl::StatusOr<uint64_t> days = line.GetNumber("days", 1, kCertificateDaysMax);
  if (!days.ok()) return days.status();
  NodeFileOptions options;
  options.days = static_cast<int>(*days);
  if (!line.Given("https-names")) return options;
  std::vector<std::string> names = absl::StrSplit(line.Get("https-names"), ',', absl::SkipEmpty());
  if (names.size() > kHttpsNamesMax)
    return absl::InvalidArgumentError(absl::StrCat("--https-names takes at most ", kHttpsNamesMax, " names"));
  for (std::string& name : names) {
    const std::string wildcard = name.starts_with("*.") ? "*." : "";
    const absl::StatusOr<std::string> host = CanonicalHost(name.substr(wildcard.size()));
    if (!host.ok()) return FlagError("https-names", host.status());
    name = wildcard + *host;
  }
  options.https_names = std::move(names);
  return options;
}

absl::StatusOr<NodeFileOptions> ReadNodeFlags(const Arguments& line) {
  absl::StatusOr<NodeFileOptions> options = ReadCertificateFlags(line);
  if (!options.ok()) return options;
  if (line.Given("memory-mib")) {
    const absl::StatusOr<uint64_t> memory =
        line.GetNumber("memory-mib", kNodeMemoryMibMin, kNodeMemoryMibMax);
    if (!memory.ok()) return memory.status();
    options->machine_memory_mib = static_cast<uint32_t>(*memory);
  }
  if (!line.Given("listen")) return options;
  const absl::StatusOr<std::string> address = CanonicalHost(line.Get("listen"));
  if (!address.ok() || (address->find(':') == std::string::npos &&
                        address->find_first_not_of("0123456789.") != std::string::npos))
    return absl::InvalidArgumentError(
        absl::StrCat("--listen must be an IP address without a port, not \"", line.Get("listen"), "\""));
  options->listen = *address;
  return options;
}

/// Validates a node, and gives it the ports from the command line, or else those of the closest node in `folder`.
absl::Status CompleteSpec(const Arguments& line, const SetupFolder& folder, NodeSpec& spec) {
  for (const std::string& name : {spec.data_centre, spec.name}) {
    if (!IsNodeName(name) || name.starts_with('-'))
      return absl::InvalidArgumentError(absl::StrCat(
          "\"", name, "\" cannot name a node or a data centre: use 1 to 32 letters, digits, '-' or '_'"));
  }
  const absl::StatusOr<std::string> host = CanonicalHost(spec.host);
  if (!host.ok()) return host.status();
  if (*host == "0.0.0.0" || *host == "::")
    return absl::InvalidArgumentError(absl::StrCat(*host, " is not the address of a server"));
  spec.host = *host;
  if (!folder.nodes.empty()) {
    const NodeSpec& closest = folder.ClosestTo(spec).spec;
    spec.https_port = static_cast<uint16_t>(closest.https_port - PortOffset(closest) + PortOffset(spec));
    spec.peer_port = static_cast<uint16_t>(closest.peer_port - PortOffset(closest) + PortOffset(spec));
  }
  for (const auto& [flag, port] :
       {std::pair("https-port", &spec.https_port), {"peer-port", &spec.peer_port}}) {
    if (!line.Given(flag)) continue;
    const absl::StatusOr<uint64_t> number = line.GetNumber(flag, 1, UINT16_MAX - PortOffset(spec));
    if (!number.ok()) return number.status();
    *port = static_cast<uint16_t>(*number + PortOffset(spec));
  }
  if (spec.https_port == spec.peer_port)
    return absl::InvalidArgumentError("--https-port and --peer-port must differ");
  return absl::OkStatus();
}

/// Checks what is valid for each node alone, but not for the nodes of a host together.
absl::Status CheckHosts(const Arguments& line, const std::vector<NodeSpec>& specs) {
  for (const NodeSpec& spec : specs) {
    for (const NodeSpec& other : specs) {
      if (&other != &spec && SharePort(spec, other))
        return absl::InvalidArgumentError(
            absl::StrCat(spec.name, " and ", other.name, " would use the same port on ", spec.host,
                         ". List each host once, and use --nodes-per-host for several nodes on it"));
    }
    if (!line.Given("memory-mib")) continue;
    const absl::StatusOr<uint64_t> memory =
        line.GetNumber("memory-mib", kNodeMemoryMibMin * spec.nodes_on_machine, kNodeMemoryMibMax);
    if (!memory.ok()) return memory.status();
  }
  return absl::OkStatus();
}

/// `server` describes the node that the server would have if it had only one.
absl::StatusOr<std::vector<NodeSpec>> NodesOfServer(const Arguments& line, const NodeSpec& server,
                                                    uint32_t default_count) {
  if (!line.Given("nodes-per-host")) return DivideMachine(server, default_count);
  const absl::StatusOr<uint64_t> count = line.GetNumber("nodes-per-host", 1, kNodesPerHostMax);
  if (!count.ok()) return count.status();
  return DivideMachine(server, static_cast<uint32_t>(*count));
}

uint32_t NodesOnClosestMachine(const SetupFolder& folder, const NodeSpec& spec) {
  if (folder.nodes.empty()) return 1;
  const NodeSpec& closest = folder.ClosestTo(spec).spec;
  if (closest.machine.empty()) return 1;
  return static_cast<uint32_t>(std::ranges::count_if(folder.nodes, [&](const SetupNode& node) {
    return node.spec.machine == closest.machine && node.spec.host == closest.host;
  }));
}

absl::StatusOr<std::vector<NodeSpec>> ReadNodeList(const Arguments& line, const SetupFolder& old) {
  std::vector<NodeSpec> servers;
  std::map<std::string, uint64_t> sizes;
  for (const absl::string_view item : absl::StrSplit(line.Get("nodes"), ',')) {
    const std::vector<std::string> parts = absl::StrSplit(item, '=');
    if (parts.size() != 2)
      return absl::InvalidArgumentError(
          absl::StrCat("--nodes: \"", item, "\" is not of the form DATA_CENTRE=HOST"));
    if (++sizes[parts[0]] > kNodesPerDataCentreMax)
      return absl::InvalidArgumentError(
          absl::StrCat("--nodes: ", parts[0], " has more than ", kNodesPerDataCentreMax, " hosts"));
    servers.push_back({"", parts[0], parts[1]});
  }
  std::map<std::string, uint64_t> named;
  std::vector<NodeSpec> specs;
  for (NodeSpec& server : servers) {
    server.name = DefaultNodeName(server.data_centre, named[server.data_centre]++, sizes[server.data_centre]);
    if (absl::Status valid = CompleteSpec(line, old, server); !valid.ok()) return valid;
    const auto nodes = NodesOfServer(line, server, NodesOnClosestMachine(old, server));
    if (!nodes.ok()) return nodes.status();
    specs.insert(specs.end(), nodes->begin(), nodes->end());
  }
  if (specs.size() > limits::kNodesMax)
    return absl::InvalidArgumentError(absl::StrCat("a cluster can have at most ", limits::kNodesMax,
                                                   " nodes, and this one would have ", specs.size()));
  if (absl::Status valid = CheckHosts(line, specs); !valid.ok()) return valid;
  return specs;
}

absl::StatusOr<std::vector<NodeSpec>> ReuseNodeList(const Arguments& line, const SetupFolder& old) {
  if (line.Given("nodes-per-host"))
    return absl::InvalidArgumentError("--nodes-per-host needs --nodes. Without both, the old nodes are kept");
  std::vector<NodeSpec> specs;
  for (const SetupNode& node : old.nodes) {
    const Member* member = old.genesis.FindNode(node.spec.name);
    const std::string peer_host =
        member == nullptr ? node.spec.host : HostPort::Parse(member->peer_address).value_or(HostPort{}).host;
    if (CanonicalHost(peer_host).value_or("") != node.spec.host)
      return absl::InvalidArgumentError(absl::StrCat("the old folder has two hosts for ", node.spec.name,
                                                     ", ", peer_host, " and ", node.spec.host,
                                                     ". List the servers with --nodes"));
    specs.push_back(node.spec);
    if (absl::Status valid = CompleteSpec(line, old, specs.back()); !valid.ok()) return valid;
  }
  if (absl::Status valid = CheckHosts(line, specs); !valid.ok()) return valid;
  return specs;
}

std::string PeerAddressOf(const NodeSpec& spec) { return HostPort{spec.host, spec.peer_port}.Format(); }

std::vector<Member> MembersOf(const std::vector<NodeSpec>& specs) {
  std::vector<Member> members;
  for (const NodeSpec& spec : specs)
    members.push_back({ReplicaId{}, spec.name, spec.data_centre, PeerAddressOf(spec)});
  return members;
}

/// Writes the genesis file. If the folder already has one, it must describe the same cluster, and its id stays.
absl::StatusOr<SetupFolder> OpenNewFolder(const std::string& path, NewCluster planned) {
  const std::string genesis_path = path + "/genesis.json";
  absl::Status status = MakeFolder(path, 0700);
  if (status.ok()) status = WriteNewFile(genesis_path, FormatGenesis(planned.genesis), 0600);
  if (!status.ok() && !absl::IsAlreadyExists(status)) return status;
  absl::StatusOr<SetupFolder> folder = ReadSetupFolder(path);
  if (!folder.ok()) return folder;
  planned.genesis.cluster_id = folder->genesis.cluster_id;
  planned.genesis.level = folder->genesis.level;
  planned.genesis.even_placement = folder->genesis.even_placement;
  // The tag of a restore is random, like the id.
  const std::vector<BooksCut> earlier = folder->genesis.books().cuts;
  if (planned.genesis.restored.has_value() && !earlier.empty())
    planned.genesis.restored->books.cuts.back().tag = earlier.back().tag;
  if (FormatGenesis(planned.genesis) != FormatGenesis(folder->genesis))
    return absl::FailedPreconditionError(
        absl::StrCat(genesis_path,
                     " describes a cluster with other nodes, options or another restore point. Nothing was "
                     "changed. Repeat the original command, or choose a new --folder"));
  PrintCluster(genesis_path, planned);
  return folder;
}

absl::Status Finish(const SetupFolder& folder, const std::string& deploy_flags) {
  absl::Status written = WriteEnvironment(folder);
  if (written.ok() && folder.nodes.front().config.data_dir().starts_with('/'))
    std::printf("next: ledgerd setup deploy --folder %s%s\n", folder.path.c_str(), deploy_flags.c_str());
  return written;
}

absl::StatusOr<SetupFolder> OpenExistingFolder(const std::string& path) {
  absl::StatusOr<SetupFolder> folder = ReadSetupFolder(path);
  if (folder.ok() && folder->nodes.empty())
    return absl::FailedPreconditionError(
        absl::StrCat(path, " has no subfolder with a ledgerd.json. Run the command that created it again"));
  return folder;
}

absl::StatusOr<std::vector<SetupNode>> SelectNodes(const Arguments& line, const SetupFolder& folder) {
  if (!line.Given("only")) return folder.nodes;
  const std::vector<std::string> names = absl::StrSplit(line.Get("only"), ',');
  // A node can have the name of its machine. Stopping it must not stop the machine's other nodes.
  const auto selects = [&](const std::string& name, const SetupNode& node) {
    return !name.empty() && name == (folder.Find(name) != nullptr ? node.spec.name : node.spec.machine);
  };
  for (const std::string& name : names) {
    if (std::ranges::none_of(folder.nodes, [&](const SetupNode& node) { return selects(name, node); }))
      return absl::InvalidArgumentError(
          absl::StrCat("--only: ", folder.path, " has no node or machine \"", name, "\""));
  }
  std::vector<SetupNode> nodes = folder.nodes;
  std::erase_if(nodes, [&](const SetupNode& node) {
    return std::ranges::none_of(names, [&](const std::string& name) { return selects(name, node); });
  });
  return nodes;
}

/// A folder keeps its number, so that you can repeat a command from the time when the default was lower.
absl::StatusOr<uint64_t> ReadShards(const Arguments& line) {
  if (line.Given("shards")) return line.GetNumber("shards", 1, limits::kShardsMax);
  const absl::StatusOr<SetupFolder> existing = ReadSetupFolder(line.Get("folder"));
  return existing.ok() ? existing->genesis.shards : kProductionShards;
}

absl::Status CreateCommand(const Arguments& line) {
  absl::StatusOr<NodeFileOptions> options = ReadNodeFlags(line);
  if (!options.ok()) return options.status();
  options->local = line.Given("local");
  const absl::StatusOr<std::vector<NodeSpec>> specs = ReadNodeList(line, {});
  if (!specs.ok()) return specs.status();
  const absl::StatusOr<uint64_t> shards = ReadShards(line);
  if (!shards.ok()) return shards.status();
  const absl::StatusOr<ShardMode> mode = ParseShardMode(line.Get("mode"));
  if (!mode.ok()) return FlagError("mode", mode.status());
  const std::string& main_ledger = line.Get("main-ledger");
  if (main_ledger != "together" && main_ledger != "spread")
    return absl::InvalidArgumentError("--main-ledger must be together or spread");
  const absl::StatusOr<NewCluster> planned =
      PlanCluster({MembersOf(*specs), static_cast<uint32_t>(*shards), *mode, main_ledger == "together", {}});
  if (!planned.ok()) return planned.status();
  absl::StatusOr<SetupFolder> folder = OpenNewFolder(line.Get("folder"), *planned);
  if (!folder.ok()) return folder.status();
  if (absl::Status complete = CheckSecrets(*folder); !complete.ok()) return complete;
  for (const NodeSpec& spec : *specs) {
    const absl::StatusOr<SetupNode> model =
        folder->nodes.empty() ? CreateSecrets(*folder, *options) : folder->ClosestTo(spec);
    absl::Status written = model.ok() ? WriteNode(*folder, spec, *model, *options) : model.status();
    if (!written.ok()) return written;
  }
  return Finish(*folder, "");
}

void WarnOfMissingMirrors(const SetupFolder& old, const SetupFolder& folder) {
  for (const SetupNode& node : old.nodes) {
    const SetupNode* successor = folder.Find(node.spec.name);
    if (node.config.key_mirror_dir().empty() ||
        (successor != nullptr && !successor->config.key_mirror_dir().empty()))
      continue;
    std::printf(
        "warning: no new node uses the key mirror of %s. See "
        "docs/operating/personal-data-keys.md#restore-the-keys\n",
        node.spec.name.c_str());
  }
}

absl::Status RestoreCommand(const Arguments& line) {
  const absl::StatusOr<NodeFileOptions> options = ReadNodeFlags(line);
  if (!options.ok()) return options.status();
  if (line.Given("drill") && !line.Given("nodes"))
    return absl::InvalidArgumentError("--drill needs spare servers: list them with --nodes");
  const absl::StatusOr<SetupFolder> old = OpenExistingFolder(line.Get("old"));
  if (!old.ok()) return old.status();
  if (absl::Status complete = CheckSecrets(*old); !complete.ok()) return complete;
  const auto specs = line.Given("nodes") ? ReadNodeList(line, *old) : ReuseNodeList(line, *old);
  if (!specs.ok()) return specs.status();
  const RestoreRequest source{line.Get("from"),    line.Get("identity"), line.Get("at"),
                              line.Get("cluster"), line.Given("drill"),  line.Given("pause"),
                              line.Given("closed")};
  const absl::StatusOr<NewCluster> planned =
      PlanCluster({MembersOf(*specs), 0, old->genesis.mode, true, source});
  if (!planned.ok()) return planned.status();
  if (planned->genesis.books().id != old->genesis.books().id)
    return absl::FailedPreconditionError(absl::StrCat("the backup has the data of cluster ",
                                                      planned->genesis.books().id, ", but ", old->path,
                                                      " has the keys of cluster ", old->genesis.books().id,
                                                      ". Nothing was changed. Check --old and --from"));
  absl::StatusOr<SetupFolder> folder = OpenNewFolder(line.Get("folder"), *planned);
  if (!folder.ok()) return folder.status();
  if (absl::Status copied = CopySecrets(*old, *folder); !copied.ok()) return copied;
  for (const NodeSpec& spec : *specs) {
    // The nodes of a data centre that the old cluster did not have share one new signing key.
    const bool is_new = old->ClosestTo(spec).spec.data_centre != spec.data_centre;
    const SetupNode model = (is_new && !folder->nodes.empty() ? *folder : *old).ClosestTo(spec);
    if (absl::Status written = WriteNode(*folder, spec, model, *options); !written.ok()) return written;
  }
  WarnOfMissingMirrors(*old, *folder);
  return Finish(*folder, " --from URL --identity " + source.identity);
}

/// A node that is already in the folder must have the same data centre and address.
absl::Status CheckFitsFolder(const SetupFolder& folder, const NodeSpec& spec) {
  const std::string& machine = spec.machine.empty() ? spec.name : spec.machine;
  for (const SetupNode& node : folder.nodes) {
    const NodeSpec& other = node.spec;
    const bool same_address =
        EndpointOf(other) == EndpointOf(spec) || PeerAddressOf(other) == PeerAddressOf(spec);
    const bool same_place = other.host == spec.host && other.data_centre == spec.data_centre;
    if (other.name == spec.name ? !same_address || !same_place
                                : SharePort(other, spec) || (other.machine == machine && !same_place))
      return absl::FailedPreconditionError(absl::StrCat(
          "node ", other.name, " already exists in ", other.data_centre, " at ", other.host,
          ". Nothing was changed. Choose a name and a host that no node has. To add nodes to that host, use "
          "the name ",
          other.machine.empty() ? other.name : other.machine, " and raise --nodes-per-host"));
  }
  return absl::OkStatus();
}

/// Configuration files are never overwritten, so the operator updates a node whose machine gets more nodes.
void PrintOutdatedKeys(const SetupFolder& folder, const SetupNode& node, const NodeSpec& spec,
                       const NodeFileOptions& options) {
  if (spec.nodes_on_machine <= node.spec.nodes_on_machine) return;
  cluster::NodeDocument config = node.config;
  FitToMachine(spec, node.spec, options.machine_memory_mib, config);
  std::string keys = absl::StrCat("\"machine\": \"", config.machine(), "\"");
  for (const auto& [key, value] : {std::pair("nodes_on_machine", config.nodes_on_machine()),
                                   {"min_free_mib", config.min_free_mib()},
                                   {"memory_mib", config.memory_mib()},
                                   {"memory_budget_mib", config.memory_budget_mib()}}) {
    if (value != 0) absl::StrAppend(&keys, ", \"", key, "\": ", value);
  }
  std::printf("next: in %s/%s/ledgerd.json, set %s. Deploy it with --overwrite, and restart the node\n",
              folder.path.c_str(), spec.name.c_str(), keys.c_str());
}

absl::Status AddNode(SetupFolder& folder, const NodeSpec& spec, const NodeFileOptions& options) {
  const SetupNode model = folder.ClosestTo(spec);
  if (absl::Status written = WriteNode(folder, spec, model, options); !written.ok()) return written;
  if (model.spec.name == spec.name) {
    PrintOutdatedKeys(folder, model, spec, options);
    return absl::OkStatus();
  }
  const std::string verb =
      model.spec.data_centre == spec.data_centre ? "add-node " + spec.name : "grow --node " + spec.name;
  std::printf("next: ledgerctl cluster %s --dc %s --peer '%s'\n", verb.c_str(), spec.data_centre.c_str(),
              PeerAddressOf(spec).c_str());
  return absl::OkStatus();
}

absl::Status AddNodeCommand(const Arguments& line) {
  const absl::StatusOr<NodeFileOptions> options = ReadNodeFlags(line);
  if (!options.ok()) return options.status();
  absl::StatusOr<SetupFolder> folder = OpenExistingFolder(line.Get("folder"));
  if (!folder.ok()) return folder.status();
  if (absl::Status complete = CheckSecrets(*folder); !complete.ok()) return complete;
  NodeSpec server{line.positional().front(), line.Get("dc"), line.Get("host")};
  if (absl::Status valid = CompleteSpec(line, *folder, server); !valid.ok()) return valid;
  absl::StatusOr<std::vector<NodeSpec>> specs = NodesOfServer(line, server, 1);
  if (!specs.ok()) return specs.status();
  // A node that had the server to itself becomes the machine's first node, and keeps its name and its unit.
  if (folder->Find(server.name) != nullptr) specs->front().name = server.name;
  if (absl::Status valid = CheckHosts(line, *specs); !valid.ok()) return valid;
  for (const NodeSpec& spec : *specs) {
    if (absl::Status fits = CheckFitsFolder(*folder, spec); !fits.ok()) return fits;
  }
  std::vector<std::string> names;
  for (const NodeSpec& spec : *specs) {
    if (absl::Status added = AddNode(*folder, spec, *options); !added.ok()) return added;
    names.push_back(spec.name);
  }
  return Finish(*folder, " --only " + absl::StrJoin(names, ","));
}

absl::Status RenewCommand(const Arguments& line) {
  const absl::StatusOr<NodeFileOptions> options = ReadCertificateFlags(line);
  if (!options.ok()) return options.status();
  const absl::StatusOr<SetupFolder> folder = OpenExistingFolder(line.Get("folder"));
  if (!folder.ok()) return folder.status();
  const absl::StatusOr<std::vector<SetupNode>> nodes = SelectNodes(line, *folder);
  if (!nodes.ok()) return nodes.status();
  if (const absl::StatusOr<std::string> key = ReadTextFile(folder->path + "/ca.key"); !key.ok())
    return absl::FailedPreconditionError(absl::StrCat(
        key.status().message(), ". Nothing was changed. Put the CA's key there, or renew with your own CA"));
  for (const SetupNode& node : *nodes) {
    if (absl::Status renewed = RenewNode(*folder, node, *options); !renewed.ok()) return renewed;
  }
  return Finish(*folder, line.Given("only") ? " --only " + line.Get("only") : "");
}

absl::Status DeployCommand(const Arguments& line) {
  const absl::StatusOr<uint64_t> wait = line.GetNumber("wait", 0, kWaitSecondsMax);
  if (!wait.ok()) return wait.status();
  const bool restores = !line.Get("from").empty();
  if (restores != line.Given("identity") || (line.Given("replace") && !restores))
    return absl::InvalidArgumentError(
        "--from and --identity must be given together, and --replace needs both");
  if (line.Given("full-replay") && !restores) return absl::InvalidArgumentError("--full-replay needs --from");
  const absl::StatusOr<SetupFolder> folder = OpenExistingFolder(line.Get("folder"));
  if (!folder.ok()) return folder.status();
  if (absl::Status complete = CheckSecrets(*folder); !complete.ok()) return complete;
  const absl::StatusOr<std::vector<SetupNode>> nodes = SelectNodes(line, *folder);
  if (!nodes.ok()) return nodes.status();
  if (restores && !folder->genesis.restored.has_value())
    return absl::InvalidArgumentError(absl::StrCat("--from needs a folder from `ledgerd setup restore`, and ",
                                                   folder->path, " is not one"));
  const absl::StatusOr<std::string> key = restores ? ReadTextFile(line.Get("identity")) : std::string();
  if (!key.ok()) return FlagError("identity", key.status());
  return DeployNodes(*folder, *nodes,
                     {.ssh_user = line.Get("ssh-user"),
                      .backup_url = line.Get("from"),
                      .backup_key = *key,
                      .replace = line.Given("replace"),
                      .full_replay = line.Given("full-replay"),
                      .overwrite = line.Given("overwrite"),
                      .start = !line.Given("no-start"),
                      .wait = absl::Seconds(*wait),
                      .ca_file = line.Given("ca") ? line.Get("ca") : folder->path + "/ca.pem"});
}

absl::Status StopCommand(const Arguments& line) {
  const absl::StatusOr<SetupFolder> folder = OpenExistingFolder(line.Get("folder"));
  if (!folder.ok()) return folder.status();
  const absl::StatusOr<std::vector<SetupNode>> nodes = SelectNodes(line, *folder);
  return nodes.ok() ? StopNodes(*folder, *nodes, line.Get("ssh-user")) : nodes.status();
}

struct Subcommand {
  absl::Status (*run)(const Arguments&) = nullptr;
  std::vector<Flag> flags;
  std::vector<std::string> required;
  size_t arguments = 0;
};

std::map<std::string, Subcommand> Subcommands() {
  const auto value = [](const char* name, const char* otherwise = "") {
    return Flag{name, "VALUE", otherwise, ""};
  };
  const auto toggle = [](const char* name) { return Flag{name, "", "", ""}; };
  const auto with_node_flags = [&](std::vector<Flag> flags) {
    flags.insert(flags.end(), {value("https-port"), value("peer-port"), value("listen"), value("https-names"),
                               value("days", "365"), value("nodes-per-host"), value("memory-mib")});
    return flags;
  };
  std::map<std::string, Subcommand> all;
  all["create"] = {CreateCommand,
                   with_node_flags({value("nodes"), value("shards"), value("mode", "leaderless"),
                                    value("main-ledger", "together"), toggle("local")}),
                   {"nodes"}};
  all["restore"] = {
      RestoreCommand,
      with_node_flags({value("old"), value("from"), value("identity"), value("at"), value("cluster"),
                       toggle("drill"), toggle("pause"), toggle("closed"), value("nodes")}),
      {"old", "folder", "from", "identity"}};
  all["add-node"] = {AddNodeCommand, with_node_flags({value("dc"), value("host")}), {"dc", "host"}, 1};
  all["renew"] = {RenewCommand, {value("only"), value("https-names"), value("days", "365")}, {}};
  all["deploy"] = {
      DeployCommand,
      {value("only"), value("ssh-user", "root"), toggle("overwrite"), toggle("no-start"), value("wait", "60"),
       value("ca"), value("from"), value("identity"), toggle("replace"), toggle("full-replay")},
      {}};
  all["stop"] = {StopCommand, {value("only"), value("ssh-user", "root")}, {}};
  for (auto& [name, command] : all) command.flags.push_back(value("folder", "paxledger-setup"));
  return all;
}

absl::Status Dispatch(const std::vector<std::string>& words) {
  const std::map<std::string, Subcommand> all = Subcommands();
  const auto found = all.find(words.empty() ? "" : words.front());
  if (found == all.end())
    return absl::InvalidArgumentError("the command must be create, deploy, add-node, renew, restore or stop");
  const Subcommand& command = found->second;
  const absl::StatusOr<Arguments> line = Arguments::Parse(command.flags, {words.begin() + 1, words.end()});
  if (!line.ok()) return line.status();
  if (line->positional().size() > command.arguments)
    return absl::InvalidArgumentError(
        absl::StrCat("unexpected argument \"", line->positional().back(), "\""));
  if (line->positional().size() < command.arguments)
    return absl::InvalidArgumentError("the name of the node is missing");
  for (const std::string& flag : command.required) {
    if (!line->Given(flag) || line->Get(flag).empty())
      return absl::InvalidArgumentError(absl::StrCat("--", flag, " is required"));
  }
  if (line->Get("folder").empty()) return absl::InvalidArgumentError("--folder must not be empty");
  return command.run(*line);
}

NodeExit ExitCodeOf(const absl::Status& status) {
  if (absl::IsInvalidArgument(status)) return NodeExit::kUsage;
  if (absl::IsFailedPrecondition(status) || absl::IsNotFound(status)) return NodeExit::kConfiguration;
  if (absl::IsPermissionDenied(status)) return NodeExit::kConfiguration;
  if (absl::IsUnavailable(status)) return NodeExit::kNoPeer;
  if (absl::IsResourceExhausted(status)) return NodeExit::kNoRoom;
  return absl::IsDataLoss(status) ? NodeExit::kData : NodeExit::kMachine;
}

}  // namespace

const char* SetupHelp() { return kSetupHelp; }

NodeExit RunSetup(const std::vector<std::string>& words) {
  const absl::Status status = Dispatch(words);
  if (status.ok()) return NodeExit::kOk;
  std::fflush(stdout);
  std::fprintf(stderr, "ledgerd setup: %s%s\n", std::string(status.message()).c_str(),
               absl::IsInvalidArgument(status) ? " (see --help)" : "");
  return ExitCodeOf(status);
}

}  // namespace paxledger
