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
#include "ops/ledgerd/init_command.h"
#include "ops/ledgerd/node_exit.h"
#include "ops/ledgerd/restore_command.h"
#include "ops/ledgerd/run_command.h"
#include "ops/ledgerd/try_command.h"
#include "ops/version.h"

namespace paxledger {

/// Generated from cluster/node_config.proto.
const char* ConfigHelp();

namespace {

constexpr char kTryHelp[] = R"(
  ledgerd try [--port 7100] [--folder paxledger-try]
      Runs one small node for a laptop or a CI job, with a sandbox and no real money, on 127.0.0.1. It makes its certificate and its API key
      in the folder, says how to call it, and then "ready". With the same folder it goes on where it was.
)";

constexpr char kInitHelp[] = R"(
  ledgerd init --data-centres dc1,dc2,dc3 --peers dc1=host:port,dc2=host:port,dc3=host:port
               [--nodes-per-dc 1] [--shards 12] [--mode leaderless] [--main-ledger together]
               [--out genesis.json]
      Describes a new cluster in the file --out, of which every node needs a copy. A file that exists is never overwritten.
      --peers says where the nodes listen for each other. With several nodes in each data centre they are called dc1-a,
      dc1-b, dc2-a, ..., and --peers names all.
      --shards says into how many parts the books are split; it cannot be changed later.
      --mode leaderless: the nodes share the writing. --mode primary: each part is written by one node, and by others only
      while that one is down.
      --main-ledger together: the accounts of the ledger "main" are in one part, and its transfers cross none. --main-ledger spread: they
      are in all, so that several nodes of a data centre share the work.
)";

constexpr char kRunHelp[] = R"(
  ledgerd run --config FILE [--seed HOST:PORT,...] [--default-settings]
      Runs a node until SIGTERM, SIGINT or SIGQUIT; then it finishes the requests in progress, hands over to the other nodes
      and ends. SIGHUP, which a closed terminal sends too, does not end it. It takes over api_keys, log_level, connections_max and renewed
      certificates within a second of a change.
      FILE is JSON; `ledgerd --help-config` describes its keys. The log goes to standard error.
      A node that was added to the cluster later (ledgerctl cluster add-node) asks the others for its number first: those of
      --seed (also for rejoin), then those of the genesis file.
      After SIGTERM it first says "not ready" and serves on for stop_notice_ms.
      --default-settings ignores the settings of the cluster, for a value that stops every node: start so, then take it back.
)";

constexpr char kRejoinHelp[] = R"(
  ledgerd rejoin --config FILE
      Brings back a node that lost its disk: it starts with an empty data directory, gets a new number from the cluster,
      copies its data from the other nodes, and goes on as `ledgerd run`. To run it again does no harm.

  ledgerd rejoin --config FILE --keep-data
      For a disk that may be an older copy, where too few nodes can confirm it (ledgerctl status says so) and most are there. It
      keeps its data, gets a new number, and takes from the others what it lacks. Afterwards `ledgerd run` starts it; each
      time that this is run it takes another number.
)";

constexpr char kRestoreHelp[] = R"(
  ledgerd init --restore URL --identity KEY [--at TIME] [--cluster ID] [--drill]
               --data-centres dc1,dc2,dc3 --peers dc1=host:port,dc2=host:port,dc3=host:port [--out genesis.json]
      Describes a new cluster that goes on with the books of a backup (ledgerctl backup run): as they were at TIME, or with all that is
      there. KEY is the file with the private key of the backup. The new cluster has an id of its own, so that it cannot be mistaken for the
      old one, and its backup goes to a place of its own. With --drill it is one to look at: it refuses all writes, signs nothing and is not backed up.

  ledgerd restore --config FILE --from URL --identity KEY
      Fills the data directory of a node of that cluster, which must be empty. Every node needs it before `ledgerd run`. It can be
      interrupted and run again.
)";

constexpr char kOtherHelp[] = R"(
  ledgerd --help-config
      Says what the configuration file can hold.
  ledgerd --version
)";

constexpr char kExitCodes[] = R"(
Exit codes:
   0  done, or stopped by a signal
  64  wrong command line
  65  data that is damaged, or of a newer format than this program knows
  68  a node that joins or rejoins reaches no other node of the cluster
  69  a port is taken, or its address is not of this machine
  70  refused by the other nodes: its data are older than what they know of it (was the disk emptied, or an old copy
      restored?); `ledgerd rejoin` brings it back
  71  the operating system refused something, a permission for instance
  73  no room on the disk of the data directory: free some, then start again
  74  writing to the disk failed; what was confirmed before is safe. Check the disk, then start again
  75  another process uses the data directory
  76  the machine went back in time while the node ran, as when it is resumed from a snapshot. Start it again
  78  configuration: a wrong key or value, a file or a certificate that cannot be used
 134  an internal check failed; the last line of the log says which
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
    EndRefused("the operating system refused a thread or another resource; what was confirmed is safe",
               refused.what());
  } catch (const std::bad_alloc& refused) {
    EndRefused("out of memory; what was confirmed is safe", refused.what());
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
    std::printf("ledgerd %s\n", kRelease);
    return static_cast<int>(NodeExit::kOk);
  }
  if (!words.empty() && (AsksForHelp(words[0]) || words[0] == "help"))
    return WriteHelp({kTryHelp, kInitHelp, kRunHelp, kRejoinHelp, kRestoreHelp, kOtherHelp});
  if (words.empty() || (words[0] != "init" && words[0] != "run" && words[0] != "rejoin" &&
                        words[0] != "restore" && words[0] != "try")) {
    std::fputs(
        "usage: ledgerd try | ledgerd init ... | ledgerd run|rejoin|restore --config FILE ...; see ledgerd "
        "--help\n",
        stderr);
    return static_cast<int>(NodeExit::kUsage);
  }
  std::vector<std::string> rest(words.begin() + 1, words.end());
  if (std::any_of(rest.begin(), rest.end(), AsksForHelp)) {
    if (words[0] == "try") return WriteHelp({kTryHelp});
    if (words[0] == "init") return WriteHelp({kInitHelp, kRestoreHelp});
    return WriteHelp({words[0] == "run" ? kRunHelp : words[0] == "rejoin" ? kRejoinHelp : kRestoreHelp});
  }
  if (words[0] == "try") return static_cast<int>(RunTry(rest));
  if (words[0] == "init") return static_cast<int>(RunInit(rest));
  if (words[0] == "restore") return static_cast<int>(RunRestore(rest));
  return static_cast<int>(RunNode(words[0] == "run" ? Entry::kRun : Entry::kRejoin, rest));
}

}  // namespace
}  // namespace paxledger

int main(int argc, char** argv) {
  paxledger::OpenStandardStreams();
  // Whoever read what is written here may be gone: that is an error of the write, not the end of the process.
  ::signal(SIGPIPE, SIG_IGN);
  std::set_terminate(paxledger::EndOnException);
  return paxledger::Main(std::vector<std::string>(argv + 1, argv + argc));
}
