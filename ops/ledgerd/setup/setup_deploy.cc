#include "ops/ledgerd/setup/setup_deploy.h"

#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/time/clock.h"
#include "cluster/node_config.h"
#include "ops/ledgerd/repeat_request.h"
#include "ops/ledgerd/setup/certificate_authority.h"
#include "ops/ledgerd/setup/shell_word.h"

namespace paxledger {

/// Generated from server_steps.sh.
const char* ServerSteps();

namespace {

constexpr int kSshFailed = 255;               // its exit code when the connection fails
constexpr size_t kConnectionsPerHostMax = 8;  // by default, sshd drops logins when ten are in progress
constexpr const char* kStoreVariables[] = {"AWS_ACCESS_KEY_ID",  "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN",
                                           "AWS_REGION",         "AWS_DEFAULT_REGION",    "AWS_ENDPOINT_URL",
                                           "AWS_ENDPOINT_URL_S3"};

/// Such a path needs no quoting in a systemd unit or a shell.
bool IsPlainPath(const std::string& path) {
  return !path.starts_with('-') && std::ranges::all_of(path, [](unsigned char c) {
    return absl::ascii_isalnum(c) || c == '/' || c == '.' || c == '_' || c == '-' || c == '+';
  });
}

absl::Status CheckDeployable(const SetupFolder& folder, const SetupNode& node) {
  const std::string path = absl::StrCat(folder.path, "/", node.spec.name, "/");
  const auto wrong = [&](const std::string& name, absl::string_view why) {
    return absl::FailedPreconditionError(absl::StrCat(path, name, why));
  };
  const absl::StatusOr<NodeSetup> setup = LoadNodeSetup(path + "ledgerd.json");
  if (!setup.ok()) return absl::FailedPreconditionError(setup.status().message());
  if (setup->genesis.cluster_id != folder.genesis.cluster_id)
    return wrong("genesis.json", " belongs to another cluster. Replace it with the folder's genesis.json");
  for (const char* name : {"ca.pem", "peer.pem", "peer.key", "https.pem", "https.key"}) {
    if (!node.files.contains(name)) return wrong(name, " is missing");
  }
  for (const std::string stem : {"peer", "https"}) {
    if (!CertifiesKey(node.files.at(stem + ".pem"), node.files.at(stem + ".key")))
      return wrong(stem, ".pem is not a certificate for its key. Issue it again");
  }
  for (const auto& [name, text] : node.files) {
    if (!IsPlainPath(name)) return wrong(name, ": a file name can have only letters, digits and . _ - +");
  }
  const cluster::NodeDocument& config = node.config;
  for (const std::string& place :
       {config.data_dir(), config.master_key_file(), config.key_mirror_dir(), config.key_mirror_key_file()}) {
    if (!place.empty() && (!place.starts_with('/') || !IsPlainPath(place)))
      return wrong("ledgerd.json",
                   absl::StrCat(": on a server, \"", place,
                                "\" must be an absolute path of letters, digits and / . _ - +"));
  }
  for (const SetupNode& other : folder.nodes) {
    if (other.spec.host != node.spec.host || other.spec.name == node.spec.name) continue;
    if (other.config.data_dir() == config.data_dir() ||
        (!config.master_key_file().empty() && other.config.master_key_file() == config.master_key_file()))
      return wrong("ledgerd.json",
                   absl::StrCat(" has the same data_dir or master_key_file as ", other.spec.name,
                                " on the same host. Give each node its own"));
  }
  return absl::OkStatus();
}

/// The script for one step. Only the steps that need a secret get it.
std::string ScriptFor(const std::string& step, const SetupFolder& folder, const SetupNode& node,
                      const DeployOptions& options) {
  const Genesis& genesis = folder.genesis;
  const auto flag = [](bool value) { return value ? "yes" : ""; };
  std::vector<std::string> host_nodes;
  for (const SetupNode& other : folder.nodes) {
    if (other.spec.host == node.spec.host) host_nodes.push_back(other.spec.name);
  }
  const FileContents variables = {
      {"node", node.spec.name},
      {"host_nodes", absl::StrJoin(host_nodes, " ")},
      {"unit", UnitOf(node.spec)},
      {"etc", ConfigFolderOf(node.spec)},
      {"cluster", genesis.cluster_id},
      {"origin", genesis.books().id},
      {"needs_data", flag(genesis.restored.has_value() && genesis.FindNode(node.spec.name) != nullptr)},
      {"data", node.config.data_dir()},
      {"master_key", node.config.master_key_file()},
      {"mirror", node.config.key_mirror_dir()},
      {"mirror_key", node.config.key_mirror_key_file()},
      {"backup_url", options.backup_url},
      {"backup_key", step == "restore" ? options.backup_key : ""},
      {"drill", flag(genesis.books().drill)},
      {"replace", flag(options.replace)},
      {"full_replay", flag(options.full_replay)},
      {"overwrite", flag(options.overwrite)},
      {"start", flag(options.start)}};
  std::string script = ServerSteps();
  for (const auto& [name, value] : variables) absl::StrAppend(&script, name, "=", ShellWord(value), "\n");
  for (const char* name : kStoreVariables) {
    const char* value = std::getenv(name);
    if (value != nullptr && step == "restore" && options.backup_url.starts_with("s3:"))
      absl::StrAppend(&script, "export ", name, "=", ShellWord(value), "\n");
  }
  script += "each_file() {\n  :\n";
  for (const auto& [name, text] : node.files) {
    if (step == "check" || step == "install")
      absl::StrAppend(&script, "  \"$1\" ", name, " '", absl::Base64Escape(text), "'\n");
  }
  return absl::StrCat(script, "}\n", step, "_step </dev/null\n");
}

/// The script goes to standard input, so that no secret appears in a command line or on this machine's disk.
absl::StatusOr<pid_t> StartSsh(const std::string& user, const std::string& host, const std::string& script) {
  std::vector<std::string> words = {"ssh",
                                    "-T",
                                    "-o",
                                    "ConnectTimeout=15",
                                    "-o",
                                    "ServerAliveInterval=30",
                                    "-l",
                                    user,
                                    "--",
                                    host,
                                    user == "root" ? "sh" : "sudo -n sh"};
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  const int input = ::memfd_create("script", MFD_CLOEXEC);
  if (input < 0) return absl::InternalError(absl::StrCat("cannot run ssh: ", std::strerror(errno)));
  int error = ::pwrite(input, script.data(), script.size(), 0) == std::ssize(script) ? 0 : ENOMEM;
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  if (error == 0) error = ::posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  pid_t child = 0;
  std::fflush(stdout);
  if (error == 0) error = ::posix_spawnp(&child, "ssh", &actions, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&actions);
  ::close(input);
  if (error != 0) return absl::InternalError(absl::StrCat("cannot run ssh: ", std::strerror(error)));
  return child;
}

absl::Status AwaitSsh(pid_t child, const NodeSpec& spec, const std::string& step) {
  int status = 0;
  const bool exited = ::waitpid(child, &status, 0) == child && WIFEXITED(status);
  if (exited && WEXITSTATUS(status) == 0) return absl::OkStatus();
  const std::string server = absl::StrCat(spec.host, " (", spec.name, ")");
  if (!exited || WEXITSTATUS(status) == kSshFailed)
    return absl::UnavailableError(absl::StrCat("the SSH connection to ", server, " failed"));
  return absl::FailedPreconditionError(absl::StrCat("the ", step, " step failed on ", server));
}

/// Keeps the code of the first error, and the messages of all.
void AddError(absl::Status& all, const absl::Status& next) {
  if (next.ok()) return;
  all = all.ok() ? next : absl::Status(all.code(), absl::StrCat(all.message(), "; ", next.message()));
}

absl::Status WithAdvice(const absl::Status& status, absl::string_view advice) {
  return status.ok() ? status : absl::Status(status.code(), absl::StrCat(status.message(), ". ", advice));
}

absl::Status RunInParallel(const std::string& step, const SetupFolder& folder,
                           std::span<const SetupNode> nodes, const DeployOptions& options) {
  std::vector<absl::StatusOr<pid_t>> children;
  for (const SetupNode& node : nodes)
    children.push_back(StartSsh(options.ssh_user, node.spec.host, ScriptFor(step, folder, node, options)));
  absl::Status all;
  for (size_t i = 0; i < nodes.size(); ++i)
    AddError(all, children[i].ok() ? AwaitSsh(*children[i], nodes[i].spec, step) : children[i].status());
  return all;
}

/// Works on all servers at once, and on at most `per_host` nodes of each.
absl::Status RunInWaves(const std::string& step, size_t per_host, const SetupFolder& folder,
                        std::span<const SetupNode> nodes, const DeployOptions& options) {
  std::map<std::string, size_t> counts;
  std::map<size_t, std::vector<SetupNode>> waves;
  for (const SetupNode& node : nodes) waves[counts[node.spec.host]++ / per_host].push_back(node);
  absl::Status all;
  for (const auto& [number, wave] : waves) AddError(all, RunInParallel(step, folder, wave, options));
  return all;
}

/// Makes the first contact with each server alone, because `ssh` may ask the operator to confirm its host key.
absl::Status RunInTurn(const std::string& step, const SetupFolder& folder, std::span<const SetupNode> nodes,
                       const DeployOptions& options) {
  absl::Status all;
  std::set<std::string> contacted;
  std::vector<SetupNode> others;
  for (const SetupNode& node : nodes) {
    if (contacted.insert(node.spec.host).second) {
      AddError(all, RunInParallel(step, folder, {&node, 1}, options));
    } else {
      others.push_back(node);
    }
  }
  AddError(all, RunInWaves(step, kConnectionsPerHostMax, folder, others, options));
  return all;
}

absl::Status AwaitReady(const NodeSpec& spec, const std::string& ca_file, absl::Time deadline) {
  const absl::Status ready = RepeatUntilSuccess({.endpoint = EndpointOf(spec),
                                                 .ca_file = ca_file,
                                                 .path = "/readyz?all_shards",
                                                 .timeout = absl::Seconds(3),
                                                 .pause = absl::Milliseconds(200)},
                                                [&] { return absl::Now() >= deadline; });
  if (absl::IsInvalidArgument(ready)) return absl::FailedPreconditionError(ready.message());
  if (!ready.ok()) return absl::UnavailableError(absl::StrCat(spec.name, " is not ready: ", ready.message()));
  std::printf("%s: ready at %s\n", spec.name.c_str(), EndpointOf(spec).c_str());
  return absl::OkStatus();
}

}  // namespace

absl::Status DeployNodes(const SetupFolder& folder, const std::vector<SetupNode>& nodes,
                         const DeployOptions& options) {
  absl::Status status;
  for (const SetupNode& node : nodes) AddError(status, CheckDeployable(folder, node));
  if (status.ok()) status = RunInTurn("check", folder, nodes, options);
  if (!status.ok()) return WithAdvice(status, "Nothing was changed");
  // This step also changes what the nodes of a server share.
  status = RunInWaves("install", 1, folder, nodes, options);
  if (status.ok() && !options.backup_url.empty())
    status = RunInWaves("restore", kConnectionsPerHostMax, folder, nodes, options);
  if (status.ok() && options.start)
    status = RunInWaves("start", kConnectionsPerHostMax, folder, nodes, options);
  if (!status.ok()) return WithAdvice(status, "Correct the problem, and run this command again to continue");
  if (!options.start || options.wait == absl::ZeroDuration()) return status;
  const absl::Time deadline = absl::Now() + options.wait;
  for (const SetupNode& node : nodes) AddError(status, AwaitReady(node.spec, options.ca_file, deadline));
  return WithAdvice(
      status,
      "The files are installed and the services were started. Check that the servers can reach each "
      "other's peer port, and read `journalctl -u 'paxledger*'` there");
}

absl::Status StopNodes(const SetupFolder& folder, const std::vector<SetupNode>& nodes,
                       const std::string& ssh_user) {
  DeployOptions options;
  options.ssh_user = ssh_user;
  return WithAdvice(RunInTurn("stop", folder, nodes, options),
                    "Make sure that these nodes do not run. The step succeeded on any other server");
}

}  // namespace paxledger
