#include "ops/ledgerd/run_command.h"

#include <cstdio>
#include <string>

#include "absl/status/statusor.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/text/arguments.h"
#include "cluster/node_config.h"
#include "cluster/node_identity.h"
#include "ops/ledgerd/descriptors.h"
#include "ops/ledgerd/node_process.h"
#include "ops/ledgerd/restore_command.h"
#include "ops/ledgerd/secret_files.h"
#include "ops/ledgerd/signal_watch.h"

namespace paxledger {
namespace {

NodeExit Fail(const Failure& failure) {
  Log(LogLevel::kError, "ledgerd", failure.text).With("exit", static_cast<int>(failure.code));
  return failure.code;
}

NodeExit CodeOfEntry(const absl::Status& status) {
  if (absl::IsUnavailable(status)) return NodeExit::kNoPeer;
  if (absl::IsInvalidArgument(status) || absl::IsNotFound(status)) return NodeExit::kConfiguration;
  if (absl::IsDataLoss(status) || absl::IsFailedPrecondition(status)) return NodeExit::kData;
  return NodeExit::kMachine;
}

// What of the configuration can change while a node runs.
void ReadConfigurationAgain(const std::string& path) {
  absl::StatusOr<NodeSetup> setup = LoadNodeSetup(path);
  if (!setup.ok()) {
    Log(LogLevel::kWarn, "ledgerd",
        "the configuration file cannot be used, so the node keeps its previous configuration: correct the "
        "file, then send SIGHUP again")
        .With("why", ToStd(setup.status().message()));
    return;
  }
  SetLogLevel(setup->config.log_level);
  setup->config.key_mirror_key_path.clear();  // its disk may hang, and this thread must stay free for SIGTERM
  SecretFileCheck(setup->config).Look();
}

}  // namespace

NodeExit RunNode(Entry entry, const std::vector<std::string>& words) {
  const char* name = entry == Entry::kRun ? "run" : "rejoin";
  std::vector<Flag> flags{
      {"config", "FILE", "", ""}, {"seed", "HOST:PORT,...", "", ""}, {"default-settings", "", "", ""}};
  if (entry == Entry::kRejoin) flags.push_back({"keep-data", "", "", ""});
  absl::StatusOr<Arguments> line = Arguments::Parse(std::move(flags), words);
  if (!line.ok() || !line->Given("config") || !line->positional().empty()) {
    std::fprintf(stderr, "ledgerd %s: %s (see --help)\n", name,
                 line.ok() ? "--config FILE is required, and positional arguments are not allowed"
                           : std::string(line.status().message()).c_str());
    return NodeExit::kUsage;
  }
  SignalWatch signals;
  const std::string path = line->Get("config");
  absl::StatusOr<NodeSetup> setup = LoadNodeSetup(path);
  if (!setup.ok()) {
    bool newer = setup.status().code() == absl::StatusCode::kFailedPrecondition;
    return Fail({newer ? NodeExit::kData : NodeExit::kConfiguration, std::string(setup.status().message())});
  }
  SetLogLevel(setup->config.log_level);
  SetLogFormat(setup->config.log_format);
  setup->seeds = absl::StrSplit(line->Get("seed"), ',', absl::SkipEmpty());
  setup->default_settings = line->Given("default-settings");
  signals.OnHangUp([path] { ReadConfigurationAgain(path); });
  const uint64_t descriptors_max = RaiseDescriptorLimit();

  // What this machine cannot read is not a peer's silence, which `FindIdentity` would report alike.
  const absl::Status own = ReadNodeIdentity(setup->config.data_dir).status();
  if (absl::IsUnavailable(own)) return Fail({NodeExit::kMachine, std::string(own.message())});
  if (absl::IsDataLoss(own)) return Fail({NodeExit::kData, std::string(own.message()) + kRejoinHint});
  if (entry == Entry::kRejoin && line->Given("keep-data")) entry = Entry::kRejoinWithData;
  const absl::Status restored = entry == Entry::kRun ? CheckRestored(*setup) : absl::OkStatus();
  if (!restored.ok()) return Fail({CodeOfEntry(restored), std::string(restored.message())});
  absl::StatusOr<Directory> heard = FindIdentity(entry, *setup);
  if (!heard.ok()) return Fail({CodeOfEntry(heard.status()), std::string(heard.status().message())});

  NodeProcess node(*std::move(setup), *std::move(heard), descriptors_max, [&signals] { signals.End(); });
  if (std::optional<Failure> failure = node.Start(); failure.has_value()) return Fail(*failure);
  signals.BeginServing();
  node.Open();

  const std::string signal = signals.AwaitEnd();
  if (std::optional<Failure> failure = node.failure(); failure.has_value()) {
    node.Stop();
    return Fail(*failure);
  }
  Log(LogLevel::kInfo, "ledgerd", "draining").With("signal", signal);
  if (signal == "SIGTERM") node.GiveNotice();
  node.Drain();
  node.Stop();
  Log(LogLevel::kInfo, "ledgerd", "stopped");
  return NodeExit::kOk;
}

}  // namespace paxledger
