#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/time/clock.h"
#include "ops/ledgerctl/backup/archive_maintenance.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cluster/archive_progress.h"
#include "ops/ledgerctl/cluster/archive_view.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl archive";
constexpr char kHelp[] = R"(Watch, verify, repair or copy the history archive.

Usage: ledgerctl archive COMMAND [flags]

Nodes that have an archive move history there when it is older than the setting archive.keep_local_s.
`status` and `wait` need the scope cluster:read. The others need audit:read, and `repair` also cluster:write.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or there is no archive to wait for
  2  the command line is wrong
  3  the work did not finish within --timeout, or an object cannot be read
  4  a node or a store did not respond
)";

constexpr absl::Duration kPollInterval = absl::Milliseconds(250);
/// A node updates `due` about once a second, so a single poll can be out of date.
constexpr absl::Duration kQuietMin = absl::Milliseconds(1500);
constexpr absl::Duration kUnreachableMax = absl::Seconds(5);

/// Decides from a series of polls which shards are finished.
class ArchiveWait {
 public:
  /// Returns what is unfinished, one text for each node. The poll began at `asked` and ended at `answered`.
  std::vector<std::string> Update(const std::vector<NodeArchiveProgress>& nodes, absl::Time asked,
                                  absl::Time answered) {
    std::vector<std::string> unfinished;
    for (const NodeArchiveProgress& node : nodes) {
      if (!node.configured) continue;
      std::vector<uint32_t> due;
      bool is_confirmed = true;
      for (const ShardArchiveProgress& shard : node.shards) {
        Watched& replica =
            replicas_.try_emplace({node.name, shard.shard}, Watched{shard.applied}).first->second;
        if (shard.pruned_through >= replica.first_applied) continue;
        if (shard.due) {
          replica.quiet_since.reset();
          due.push_back(shard.shard);
          continue;
        }
        if (!replica.quiet_since.has_value()) replica.quiet_since = answered;
        is_confirmed = is_confirmed && asked - *replica.quiet_since >= kQuietMin;
      }
      if (!due.empty()) {
        unfinished.push_back(
            absl::StrCat(node.name, " has history due on shard ", absl::StrJoin(due, ", "),
                         node.last_error.empty() ? "" : ". Its last error: ", node.last_error));
      } else if (!is_confirmed) {
        unfinished.push_back(node.name + " has had nothing due for less than 1.5 seconds");
      }
    }
    return unfinished;
  }

 private:
  struct Watched {
    uint64_t first_applied = 0;
    std::optional<absl::Time> quiet_since{};
  };
  std::map<std::pair<std::string, uint32_t>, Watched> replicas_;  // by node and shard
};

/// Names every node that could not be read, with the code of the first.
absl::Status UnreadNodes(const std::vector<NodeArchiveProgress>& nodes) {
  absl::Status first;
  std::vector<std::string> causes;
  for (const NodeArchiveProgress& node : nodes) {
    if (node.failure.ok()) continue;
    first.Update(node.failure);
    causes.push_back(absl::StrCat("cannot read the status of ", node.name, ": ", node.failure.message()));
  }
  return {first.code(), absl::StrJoin(causes, "; ")};
}

ExitCode ShowArchiveStatus(const Arguments& arguments) {
  absl::StatusOr<ArchivePoller> poller = ArchivePoller::Create(arguments);
  if (!poller.ok()) return ReportUsage(kName, poller.status());
  const std::vector<NodeArchiveProgress> nodes = poller->Poll();
  arguments.Given("json") ? WriteJson(ArchiveProgressJson(nodes)) : PrintArchiveProgress(nodes);
  const absl::Status unread = UnreadNodes(nodes);
  return unread.ok() ? ExitCode::kOk : ReportFailure(kName, unread);
}

ExitCode WaitForArchive(const Arguments& arguments) {
  const absl::StatusOr<absl::Duration> timeout = arguments.GetDuration("timeout");
  if (!timeout.ok()) return ReportUsage(kName, timeout.status());
  const absl::Time give_up = absl::Now() + *timeout;
  absl::StatusOr<ArchivePoller> poller = ArchivePoller::Create(arguments);
  if (!poller.ok()) return ReportUsage(kName, poller.status());
  ArchiveWait wait;
  for (absl::Time all_read = absl::Now();; poller->Pause(kPollInterval)) {
    const absl::Time asked = absl::Now();
    const std::vector<NodeArchiveProgress> nodes = poller->Poll();
    const absl::Time now = absl::Now();
    const std::vector<std::string> unfinished = wait.Update(nodes, asked, now);
    if (const absl::Status unread = UnreadNodes(nodes); !unread.ok()) {
      const bool may_pass = absl::IsUnavailable(unread) || absl::IsDeadlineExceeded(unread);
      if (may_pass && now < std::min(give_up, all_read + kUnreachableMax)) continue;
      return ReportFailure(kName, unread);
    }
    all_read = now;
    if (const std::string why = WhyNothingIsArchived(nodes); !why.empty())
      return ReportFailure(kName, absl::FailedPreconditionError(why));
    if (!unfinished.empty() && now < give_up) continue;
    if (const std::string warning = WarnOfPartialArchive(nodes); !warning.empty()) Complain("%s\n", warning);
    if (arguments.Given("json")) WriteJson(ArchiveProgressJson(nodes));
    if (!unfinished.empty()) {
      Complain("%s: not finished after %s. Archiving continues in the background.\n", kName,
               arguments.Get("timeout"));
      for (const std::string& cause : unfinished) Complain("%s\n", cause);
      return ExitCode::kUnfinished;
    }
    if (!arguments.Given("json")) Say("the archive is up to date\n");
    return ExitCode::kOk;
  }
}

}  // namespace

CliCommand ArchiveCliCommand() {
  return {
      kName,
      kHelp,
      WithArchiveMaintenanceFlags(WithConnectionFlags({{"timeout", "DURATION", "600s", "how long to wait"}})),
      kExitCodes,
      {{"status", "", ShowArchiveStatus},
       {"wait", "timeout", WaitForArchive},
       {"verify", "", VerifyArchive},
       {"repair",
        "from identity scratch cluster archive archive-key",
        RepairArchive,
        {Needs("identity scratch cluster archive archive-key", "from")}},
       {"copy", "archive archive-key to", CopyArchive}}};
}

}  // namespace paxledger
