#include <openssl/crypto.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <initializer_list>
#include <new>
#include <string>
#include <system_error>
#include <vector>

#include "base/log.h"
#include "ops/ledgerd/descriptors.h"
#include "ops/ledgerd/node_exit.h"
#include "ops/ledgerd/restore_command.h"
#include "ops/ledgerd/run_command.h"
#include "ops/ledgerd/setup/init_command.h"
#include "ops/ledgerd/setup/setup_command.h"
#include "ops/ledgerd/try_command.h"
#include "ops/version.h"

namespace paxledger {

/// Generated from cluster/node_config.proto.
const char* ConfigHelp();

namespace {

constexpr char kTryHelp[] = R"(
  ledgerd try [--port 7100] [--folder paxledger-try]
      Runs one small node on 127.0.0.1 with a sandbox ledger, for a laptop or a CI job. Do not use it for
      real money. It creates a certificate and an API key in the folder, prints example requests, and then
      prints "ready". Start it with the same folder to keep your data.
)";

constexpr char kInitHelp[] = R"(
  ledgerd init --data-centres dc1,dc2,dc3 --peers dc1=host:port,dc2=host:port,dc3=host:port
               [--nodes-per-dc 1] [--shards 12] [--mode leaderless] [--main-ledger together]
               [--out genesis.json]
      Writes the genesis file of a new cluster to --out. Copy it to every node. An existing file is never
      overwritten.
      --peers        The address at which each node listens for the other nodes. List every node. With
                     several nodes per data centre, their names are dc1-a, dc1-b, dc2-a, and so on.
      --shards       The number of partitions of the data. You cannot change it later.
      --mode         leaderless: the nodes share the writing. primary: one node writes for each shard, and
                     the others write only while that node is down.
      --main-ledger  together: all accounts of the ledger "main" are on one shard, so its transfers never
                     cross shards. spread: its accounts are on all shards, so several nodes in a data
                     centre share the work.
)";

constexpr char kRunHelp[] = R"(
  ledgerd run --config FILE [--seed HOST:PORT,...] [--default-settings]
      Runs a node and logs to standard error. FILE is JSON; `ledgerd --help-config` describes its keys.
      The node applies changes to api_keys, log_level, connections_max and its certificates within a second.
      On SIGTERM, SIGINT or SIGQUIT, it finishes the requests in progress, hands over to the other nodes and
      exits. On SIGTERM, it first reports "not ready" and keeps serving for stop_notice_ms. SIGHUP, which a
      closed terminal also sends, does not stop it.
      --seed              A node that was added later (ledgerctl cluster add-node), or that rejoins, first
                          gets its node number from the cluster. It asks these peers, and then the nodes in
                          the genesis file.
      --default-settings  Ignores the cluster settings. If a value stops every node, start the nodes with
                          this flag, and then roll back the value (ledgerctl cluster undo).
)";

constexpr char kRejoinHelp[] = R"(
  ledgerd rejoin --config FILE
      Recovers a node that lost its disk. The node starts with an empty data directory, gets a new node
      number from the cluster, copies its data from the other nodes, and continues as `ledgerd run`. It is
      safe to run this command again.

  ledgerd rejoin --config FILE --keep-data
      Recovers a node whose disk may be an older copy. Use it when too few nodes can verify the disk
      (ledgerctl status reports this) but a majority of the nodes is up. The node keeps its data, gets a new
      node number, and copies what it is missing from the other nodes. Afterwards, start it with
      `ledgerd run`, because each run with --keep-data uses up another node number.
)";

constexpr char kRestoreHelp[] = R"(
  ledgerd init --restore URL --identity KEY [--at TIME] [--cluster ID] [--drill] [--pause] [--closed]
               --data-centres dc1,dc2,dc3 --peers dc1=host:port,dc2=host:port,dc3=host:port [--out genesis.json]
      Writes the genesis file of a new cluster that starts from a backup (ledgerctl backup run). The new
      cluster has its own id, so that it cannot be mistaken for the old one. Its backup is stored separately.
      --identity  The file with the private key of the backup.
      --at        Restores the data as it was at TIME. Default: the latest data in the backup. If the backup
                  has a gap, `--at gap` restores everything before it.
      --pause     Pauses scheduled transfers and expiries until you remove the setting timers.paused.
      --closed    Accepts only the keys of the configuration file, and sends no webhook, until you remove the
                  setting access.closed.
      --cluster   The cluster to restore, if URL holds the backups of several.
      --drill     Creates a read-only test cluster. It rejects all writes, signs nothing and is not backed up.

  ledgerd restore --config FILE --from URL --identity KEY [--full-replay]
      Restores the backup into the data directory of one node of that cluster. The directory must be empty,
      except for `keys`. Run this on every node before `ledgerd run`. If it is interrupted, run it again.
      If a node loses its disk later, use `ledgerd rejoin` instead.
      --full-replay  Ignores the backup's snapshots, and replays the journal from the first entry.
)";

constexpr char kOtherHelp[] = R"(
  ledgerd --help-config
      Lists the keys of the configuration file.
  ledgerd --version
)";

constexpr char kExitCodes[] = R"(
Exit codes:
   0  success, or stopped by a signal
  64  invalid command line
  65  the data is damaged, or its format is newer than this release supports
  68  a node that joins or rejoins cannot reach any other node of the cluster, or `ledgerd setup` cannot
      reach a server, or a node that it started is not ready, or the store of a backup is unavailable
  69  a port is in use, or its address does not belong to this machine
  70  rejected by the other nodes, which have seen newer data from this node. Its disk may have been emptied
      or restored from an old copy. Recover it with `ledgerd rejoin`
  71  an operating system error, such as a missing permission
  73  the disk of the data directory is full. Free some space, then start the node again
  74  a disk write failed, or a file is damaged. Acknowledged writes are safe. Check the disk, then start the
      node again. It repairs damaged files from the other nodes
  75  another process is using the data directory
  76  the machine went back in time while the node ran, for example because it was resumed from a snapshot.
      Start the node again
  78  invalid configuration: a wrong key or value, or a file or certificate that cannot be used
 134  an internal check failed. The last line of the log says which
)";

int WriteHelp(std::initializer_list<const char*> commands) {
  std::fputs("ledgerd - a node of a PaxLedger cluster\n", stdout);
  for (const char* command : commands) std::fputs(command, stdout);
  std::fputs(kExitCodes, stdout);
  return static_cast<int>(NodeExit::kOk);
}

bool AsksForHelp(const std::string& word) { return word == "--help" || word == "-h"; }

[[noreturn]] void EndRefused(const char* what, const char* why) {
  {
    Log(LogLevel::kError, "ledgerd", what)
        .With("why", why)
        .With("exit", static_cast<int>(NodeExit::kMachine));
  }
  ::_exit(static_cast<int>(NodeExit::kMachine));
}

// Libraries throw where the machine refuses a thread or memory. What they had begun is not known then, so the process ends as if
// killed, which loses nothing; but it says why.
[[noreturn]] void EndOnException() {
  try {
    if (std::exception_ptr thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::system_error& refused) {
    EndRefused("the operating system refused a thread or another resource; acknowledged writes are safe",
               refused.what());
  } catch (const std::bad_alloc& refused) {
    EndRefused("out of memory; acknowledged writes are safe", refused.what());
  } catch (const std::exception& fault) {
    std::fprintf(stderr, "an unexpected exception: %s\n", fault.what());
  }
  std::abort();
}

int Main(const std::vector<std::string>& words) {
  if (!words.empty() && words[0] == "--help-config") {
    std::fputs(ConfigHelp(), stdout);
    return static_cast<int>(NodeExit::kOk);
  }
  if (!words.empty() && words[0] == "--version") {
    std::printf("ledgerd %s\n", VersionText().c_str());
    return static_cast<int>(NodeExit::kOk);
  }
  if (!words.empty() && (AsksForHelp(words[0]) || words[0] == "help"))
    return WriteHelp({kTryHelp, SetupHelp(), kInitHelp, kRunHelp, kRejoinHelp, kRestoreHelp, kOtherHelp});
  if (words.empty() || (words[0] != "init" && words[0] != "run" && words[0] != "rejoin" &&
                        words[0] != "restore" && words[0] != "try" && words[0] != "setup")) {
    std::fputs(
        "usage: ledgerd try | ledgerd setup|init ... | ledgerd run|rejoin|restore --config FILE ...; see "
        "ledgerd --help\n",
        stderr);
    return static_cast<int>(NodeExit::kUsage);
  }
  std::vector<std::string> rest(words.begin() + 1, words.end());
  if (std::any_of(rest.begin(), rest.end(), AsksForHelp)) {
    if (words[0] == "try") return WriteHelp({kTryHelp});
    if (words[0] == "setup") return WriteHelp({SetupHelp()});
    if (words[0] == "init") return WriteHelp({kInitHelp, kRestoreHelp});
    return WriteHelp({words[0] == "run" ? kRunHelp : words[0] == "rejoin" ? kRejoinHelp : kRestoreHelp});
  }
  if (words[0] == "try") return static_cast<int>(RunTry(rest));
  if (words[0] == "setup") return static_cast<int>(RunSetup(rest));
  if (words[0] == "init") return static_cast<int>(RunInit(rest));
  if (words[0] == "restore") return static_cast<int>(RunRestore(rest));
  return static_cast<int>(RunNode(words[0] == "run" ? Entry::kRun : Entry::kRejoin, rest));
}

// Asio clears OpenSSL's error queue before each TLS operation. That frees 32 null pointers, and jemalloc takes its slow path for each.
void FreeUnlessNull(void* memory, const char* /*file*/, int /*line*/) {
  if (memory != nullptr) std::free(memory);
}

}  // namespace
}  // namespace paxledger

int main(int argc, char** argv) {
  CRYPTO_set_mem_functions(nullptr, nullptr, paxledger::FreeUnlessNull);
  paxledger::OpenStandardStreams();
  // Whoever read what is written here may be gone: that is an error of the write, not the end of the process.
  ::signal(SIGPIPE, SIG_IGN);
  std::set_terminate(paxledger::EndOnException);
  return paxledger::Main(std::vector<std::string>(argv + 1, argv + argc));
}
