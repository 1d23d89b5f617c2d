#include <unistd.h>

#include <algorithm>
#include <iostream>
#include <iterator>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "absl/time/clock.h"
#include "base/json/json_fields.h"
#include "base/json/json_string.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/node_status.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cluster/accept_clock.h"
#include "ops/ledgerctl/cluster/cluster_view.h"
#include "ops/ledgerctl/cluster/rebalance_plan.h"
#include "ops/ledgerctl/cluster/settings_command.h"
#include "ops/version.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl cluster";
constexpr absl::Duration kTimeout = absl::Seconds(30);
constexpr absl::Duration kLook = absl::Milliseconds(500);
constexpr absl::Duration kHearingPatience =
    absl::Seconds(10);  // peers' heartbeats say it, once they are connected
constexpr char kHelp[] = R"(Manage nodes, shards, settings and upgrades.

Usage: ledgerctl cluster COMMAND [flags]

The cluster moves data in the background, and resumes after a crash. Running the same command again changes nothing.
Commands that move data wait for the move unless you add --no-wait. Interrupting them does not stop it.
See docs/operating/cluster-changes.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected
  2  the command line is wrong
  3  the outcome is not known, or the work did not finish within --timeout
  4  no node could process the request
  5  a rollout was rolled back
)";

std::vector<Flag> ClusterFlags() {
  return WithConnectionFlags(
      {{"dc", "NAME", "", "the data centre of the new node (required)"},
       {"node", "NAME", "", "the name of the new node (default: that of the data centre)"},
       {"peer", "HOST:PORT", "", "the address where the node listens for other nodes"},
       {"https", "HOST:PORT", "", "the address where the node listens for clients"},
       {"to", "NAME", "", "the node to move the replica to (required)"},
       {"machine", "NAME", "", "act on all nodes with this machine label, instead of one node"},
       {"apply", "", "", "make the moves, instead of only showing them"},
       {"yes", "", "", "do not ask for confirmation"},
       {"except", "NAME,...", "",
        "skip these nodes, which are down; they will need the new release to return"},
       {"give-up-data-centre", "", "", "drain the node even if it is the last one of its data centre"},
       {"why", "TEXT", "", "the reason for the change, stored in the history"},
       {"step", "DURATION", "240s", "how long to monitor each step of the rollout"},
       {"shares", "N,...", "1,10,50", "for settings of requests: the percentage of accounts in each step"},
       {"at-once", "", "", "apply the change immediately, without steps or monitoring"},
       {"program", "NAME", kRelease, "the name of the new release"},
       {"no-wait", "", "", "do not wait until the data has moved"},
       {"timeout", "DURATION", "600s", "how long to wait"}});
}

/// One run of the command.
class ClusterSession {
 public:
  ClusterSession(const Arguments& arguments, Client& client) : arguments_(arguments), client_(client) {}

  ExitCode Status();
  ExitCode AddNode() { return Add(operand(), arguments_.Get("dc")); }
  ExitCode Grow();
  ExitCode Drain() { return SetState(operand(), "draining"); }
  ExitCode Activate() { return SetState(operand(), "active"); }
  ExitCode Remove();
  ExitCode Replace();
  ExitCode SetAddress();
  ExitCode Pin();
  ExitCode Unpin();
  ExitCode Rebalance();
  ExitCode Wait();
  ExitCode Upgrade();
  ExitCode TrustDisk();
  ExitCode CanStop();

 private:
  /// The word after the verb.
  const std::string& operand() const { return arguments_.positional()[1]; }
  ExitCode Add(const std::string& name, const std::string& data_centre);
  ExitCode SetState(const std::string& name, std::string_view state);
  absl::StatusOr<ClusterView> Read();
  /// Reads until the node that answers has heard who holds each shard.
  /// Errors: those of `Read`; kUnavailable  it does not hear it
  absl::StatusOr<ClusterView> ReadHolders();
  void Rest();
  ExitCode Change(HttpMethod method, std::string target, std::string body);
  ExitCode Finish(const std::string& said);
  void ShowProgress(const ClusterView& view, size_t total);
  /// Reports a failed `Read`. If this command made a change before it, the report says so.
  ExitCode ReportUnread(const absl::Status& read) const;

  const Arguments& arguments_;
  Client& client_;
  uint64_t version_ = 0;  // of the directory after the change
  uint64_t number_ = 0;   // of the node that was changed
  std::string raw_;       // what `Read` read
  std::string told_;      // why it was not read, while it is waited for
  absl::Time shown_ = absl::InfinitePast();
};

absl::StatusOr<ClusterView> ClusterSession::Read() {
  ClientAnswer answer = client_.Call({.target = "/v1/cluster", .timeout = kTimeout});
  if (absl::Status status = AnswerStatus(answer); !status.ok()) return status;
  raw_ = std::move(answer.body);
  return ParseClusterView(raw_);
}

absl::StatusOr<ClusterView> ClusterSession::ReadHolders() {
  const absl::Time give_up = absl::Now() + kHearingPatience;
  while (true) {
    absl::StatusOr<ClusterView> view = Read();
    const ClusterView::Shard* unheard = view.ok() ? view->FirstUnheard() : nullptr;
    if (unheard == nullptr) return view;
    if (absl::Now() > give_up) {
      return absl::UnavailableError(absl::StrCat(view->node, " cannot determine which nodes hold shard ",
                                                 unheard->shard,
                                                 ". Nothing was changed. Make sure that a majority of the "
                                                 "shard's replicas are running, then try again"));
    }
    Rest();
  }
}

void ClusterSession::Rest() {
  client_.After(kLook, [this] { client_.Stop(); });
  client_.Run();
}

ExitCode ClusterSession::Change(HttpMethod method, std::string target, std::string body) {
  ClientRequest request{
      .method = method, .target = std::move(target), .body = std::move(body), .timeout = kTimeout};
  ClientAnswer answer = client_.Call(request);
  // A node of an older release may not know the route.
  for (size_t asked = 1; answer.http_status == 404 && asked < client_.endpoints(); ++asked) {
    request.prefer = answer.endpoint + 1;
    answer = client_.Call(request);
  }
  if (absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  absl::StatusOr<boost::json::object> result = ParseJsonObject(answer.body);
  if (!result.ok()) return ReportFailure(kName, result.status());
  version_ = static_cast<uint64_t>(JsonInteger(*result, "version"));
  number_ = static_cast<uint64_t>(JsonInteger(*result, "number"));
  return ExitCode::kOk;
}

ExitCode ClusterSession::Status() {
  absl::StatusOr<ClusterView> view = Read();
  if (!view.ok()) return ReportFailure(kName, view.status());
  WriteDocument(arguments_.Given("json") ? raw_ + "\n" : RenderClusterView(*view));
  return ExitCode::kOk;
}

ExitCode ClusterSession::Add(const std::string& name, const std::string& data_centre) {
  std::string body;
  JsonFields(&body)
      .TextIfAny("data_centre", data_centre)
      .TextIfAny("peer_address", arguments_.Get("peer"))
      .TextIfAny("https_address", arguments_.Get("https"));
  ExitCode added =
      Change(HttpMethod::kPut, absl::StrCat("/v1/cluster/nodes/", UrlEncode(name)), std::move(body));
  if (added != ExitCode::kOk) return added;
  if (arguments_.Given("json")) {
    std::string said;
    JsonFields(&said).Text("node", name).Number("number", number_).Number("version", version_);
    WriteJson(said);
    return ExitCode::kOk;
  }
  Say("%s was added as node %d. Start it on its machine, listening for peers at %s:\n"
      "  ledgerd run --config FILE     with \"node\": \"%s\", \"data_centre\": \"%s\", the cluster's "
      "genesis.json\n"
      "  and a peer certificate for %s.<cluster id>, signed by the cluster's CA\n"
      "Then run: ledgerctl cluster wait\n",
      name, number_, arguments_.Get("peer"), name, data_centre, name);
  return ExitCode::kOk;
}

ExitCode ClusterSession::Grow() {
  const std::string& data_centre = arguments_.Get("dc");
  const std::string name = arguments_.Get("node").empty() ? data_centre : arguments_.Get("node");
  absl::StatusOr<ClusterView> view = Read();
  if (!view.ok()) return ReportFailure(kName, view.status());
  for (const ClusterView::Node& node : view->nodes) {
    if (node.data_centre != data_centre || node.name == name) continue;
    return ReportFailure(kName,
                         absl::FailedPreconditionError(absl::StrCat(
                             "data centre ", data_centre,
                             " already has a node. To add another one, use `ledgerctl cluster add-node`")));
  }
  return Add(name, data_centre);
}

ExitCode ClusterSession::SetState(const std::string& name, std::string_view state) {
  std::string body;
  {
    JsonFields to(&body);
    to.Text("state", state);
    if (arguments_.Given("give-up-data-centre")) to.Flag("give_up_data_centre", true);
  }
  ExitCode changed =
      Change(HttpMethod::kPut, absl::StrCat("/v1/cluster/nodes/", UrlEncode(name)), std::move(body));
  if (changed != ExitCode::kOk) return changed;
  return Finish(absl::StrCat(name, " is ", ToAbsl(state)));
}

ExitCode ClusterSession::Remove() {
  const std::string& name = operand();
  absl::StatusOr<ClusterView> view = ReadHolders();
  if (!view.ok()) return ReportFailure(kName, view.status());
  const ClusterView::Node* node = view->FindNode(name);
  if (node == nullptr) {
    Say("%s\n", arguments_.Given("json") ? "{\"removed\":true}"
                                         : absl::StrCat("the cluster has no node named ", name,
                                                        "; it may already have been removed"));
    return ExitCode::kOk;
  }
  // Those too that it only keeps for the others: it may be the last to have the whole journal.
  if (size_t replicas = view->ReplicasOf(node->number); replicas > 0) {
    return ReportFailure(kName,
                         absl::FailedPreconditionError(absl::StrCat(
                             name, " was not removed, because it still holds data of ", replicas,
                             " shards. Run `ledgerctl cluster drain` for it, and wait until that finishes")));
  }
  std::string body;
  JsonFields(&body).Text("state", "gone");
  ExitCode changed =
      Change(HttpMethod::kPut, absl::StrCat("/v1/cluster/nodes/", UrlEncode(name)), std::move(body));
  if (changed != ExitCode::kOk) return changed;
  Say("%s\n", arguments_.Given("json") ? "{\"removed\":true}" : name + " was removed from the cluster");
  return ExitCode::kOk;
}

ExitCode ClusterSession::Replace() {
  const std::string& name = operand();
  absl::StatusOr<ClusterView> view = Read();
  const ClusterView::Node* node = view.ok() ? view->FindNode(name) : nullptr;
  if (node != nullptr && node->replicas == 0) {
    view = ReadHolders();
    node = view.ok() ? view->FindNode(name) : nullptr;
  }
  if (!view.ok()) return ReportFailure(kName, view.status());
  if (node == nullptr)
    return ReportFailure(kName, absl::NotFoundError("the cluster has no node named " + name));
  if (node->up) {
    return ReportFailure(kName, absl::FailedPreconditionError(
                                    absl::StrCat(name,
                                                 " is running, and only a lost node can be replaced. To take "
                                                 "it out of the cluster, use `ledgerctl cluster drain`")));
  }
  number_ = node->number;
  if (node->replicas == 0 && arguments_.Given("peer") && arguments_.Get("peer") != node->peer_address) {
    return ReportFailure(kName, absl::FailedPreconditionError(absl::StrCat(
                                    name, " holds no data and is expected at ", node->peer_address,
                                    ", so --peer cannot be applied; nothing was changed")));
  }
  // A number that holds nothing yet is one that waits for its machine: the same command again gives out no other.
  if (node->replicas > 0) {
    std::string body;
    JsonFields(&body)
        .Text("request", absl::StrCat("replace:", name, ":", node->number))
        .TextIfAny("peer_address", arguments_.Get("peer"))
        .TextIfAny("https_address", arguments_.Get("https"));
    ExitCode replaced = Change(
        HttpMethod::kPost, absl::StrCat("/v1/cluster/nodes/", UrlEncode(name), "/replace"), std::move(body));
    if (replaced != ExitCode::kOk) return replaced;
  }
  if (arguments_.Given("json")) {
    std::string said;
    JsonFields(&said).Text("node", name).Number("number", number_);
    WriteJson(said);
    return ExitCode::kOk;
  }
  Say("the cluster no longer expects the old data of %s. Run this on the replacement machine, with an empty "
      "data directory:\n"
      "  ledgerd rejoin --config FILE\nThen run: ledgerctl cluster wait\n",
      name);
  return ExitCode::kOk;
}

ExitCode ClusterSession::SetAddress() {
  const std::string& name = operand();
  const std::string& address = arguments_.Get("peer");
  std::string body;
  JsonFields(&body).Text("peer_address", address);
  const ExitCode changed =
      Change(HttpMethod::kPut, absl::StrCat("/v1/cluster/nodes/", UrlEncode(name)), std::move(body));
  if (changed != ExitCode::kOk) return changed;
  if (arguments_.Given("json")) {
    std::string said;
    JsonFields(&said).Text("node", name).Text("peer_address", address).Number("version", version_);
    WriteJson(said);
  } else {
    Say("the other nodes now contact %s at %s. Set peers.listen in its configuration, and start it there\n",
        name, address);
  }
  return ExitCode::kOk;
}

ExitCode ClusterSession::Pin() {
  const std::string& shard = operand();
  std::string body;
  JsonFields(&body).Text("pin", arguments_.Get("to"));
  ExitCode changed =
      Change(HttpMethod::kPut, absl::StrCat("/v1/cluster/shards/", UrlEncode(shard)), std::move(body));
  if (changed != ExitCode::kOk) return changed;
  return Finish(absl::StrCat("shard ", shard, " is pinned to ", arguments_.Get("to")));
}

ExitCode ClusterSession::Unpin() {
  const std::string& shard = operand();
  std::string body;
  JsonFields(&body).Text("unpin", "");  // whatever it is pinned to
  ExitCode changed =
      Change(HttpMethod::kPut, absl::StrCat("/v1/cluster/shards/", UrlEncode(shard)), std::move(body));
  if (changed != ExitCode::kOk) return changed;
  return Finish(absl::StrCat("shard ", shard, " is unpinned: the cluster chooses its nodes again"));
}

ExitCode ClusterSession::Rebalance() {
  const absl::StatusOr<boost::json::object> plan =
      ReadObject(client_.Call({.target = "/v1/cluster/rebalance", .timeout = kTimeout}));
  if (!plan.ok()) return ReportFailure(kName, plan.status());
  const boost::json::array& moves = JsonArray(*plan, "moves");
  const int64_t queued = JsonInteger(*plan, "queued_moves");
  if (!arguments_.Given("json")) {
    WriteDocument(RenderRebalanceTables(*plan));
    if (queued > 0) Say("Earlier moves that are still queued: %d. The plan includes their effect.\n", queued);
    if (moves.empty()) Say("No further move would make the cluster more even.\n");
  }
  if (!arguments_.Given("apply")) {
    if (arguments_.Given("json")) {
      WriteJson(ExactJsonText(*plan));
    } else if (!moves.empty()) {
      Say("This was a dry run. To make these moves, run: ledgerctl cluster rebalance --apply\n");
    }
    return ExitCode::kOk;
  }
  if (const absl::Status known = CheckAllNodesReported(*plan); !known.ok())
    return ReportFailure(kName, known);
  boost::json::object body;
  body["moves"] = moves;
  const ExitCode changed = Change(HttpMethod::kPost, "/v1/cluster/rebalance", ExactJsonText(body));
  if (changed != ExitCode::kOk) return changed;
  return Finish(absl::StrCat("Moves added to the queue: ", moves.size()));
}

ExitCode ClusterSession::Finish(const std::string& said) {
  if (!arguments_.Given("json")) Say("%s\n", said);
  if (!arguments_.Given("no-wait")) return Wait();
  if (arguments_.Given("json")) Say("{\"version\":%d}\n", version_);
  return ExitCode::kOk;
}

void ClusterSession::ShowProgress(const ClusterView& view, size_t total) {
  if (arguments_.Given("json")) return;
  const bool terminal = isatty(STDERR_FILENO) == 1;
  if (!terminal && absl::Now() - shown_ < absl::Seconds(3)) return;
  shown_ = absl::Now();
  constexpr size_t kWidth = 24;
  const size_t done = view.in_place();
  std::string bar(kWidth * done / total, '#');
  bar.resize(kWidth, '.');
  std::string step = view.next_step();
  if (view.queued_moves > 0) step = absl::StrCat("queued moves: ", view.queued_moves, "; ", step);
  Redraw(
      absl::StrCat("[", bar, "] ", done, " of ", total, " shards in place", step.empty() ? "" : "; ", step));
  if (terminal && done == total) Complain("\n");
}

ExitCode ClusterSession::ReportUnread(const absl::Status& read) const {
  return ReportFailure(kName, version_ == 0 ? read : UnreadAfterWrite(read));
}

ExitCode ClusterSession::Wait() {
  absl::StatusOr<absl::Duration> timeout = arguments_.GetDuration("timeout");
  if (!timeout.ok()) return ReportUsage(kName, timeout.status());
  const absl::Time give_up = absl::Now() + *timeout;
  while (true) {
    absl::StatusOr<ClusterView> view = Read();
    // Waiting does not fix a 401 or 403.
    if (absl::IsPermissionDenied(view.status())) return ReportUnread(view.status());
    // A node that has not heard of the change yet does not know what is to move.
    const bool current = view.ok() && view->version >= version_;
    if (!view.ok() && view.status().message() != told_) {
      told_ = std::string(view.status().message());
      Complain("still trying: %s\n", told_);
    }
    if (current) ShowProgress(*view, view->shards.size());
    if (current && view->in_place() == view->shards.size()) {
      if (arguments_.Given("json")) WriteJson(raw_);
      return ExitCode::kOk;
    }
    if (absl::Now() > give_up) {
      if (!view.ok()) return ReportUnread(view.status());
      Complain("%s: timed out before all shards were in place: %s\n", kName, view->next_step());
      return ExitCode::kUnfinished;
    }
    Rest();
  }
}

ExitCode ClusterSession::Upgrade() {
  const bool finishes = operand() == "finish";
  absl::StatusOr<ClusterView> view = Read();
  if (!view.ok()) return ReportFailure(kName, view.status());
  const std::vector<std::string> without = absl::StrSplit(arguments_.Get("except"), ',', absl::SkipEmpty());
  const uint64_t at_hand = view->LevelAtHand(without);
  if (finishes) {
    // Where a node is in the way the cluster says which, and what to do.
    uint64_t wanted = at_hand;
    for (const ClusterView::Node& node : view->nodes) wanted = std::max(wanted, node.level_max);
    std::string body;
    {
      JsonFields to(&body);
      to.Number("level", wanted);
      to.List("without", without,
              [](const std::string& name, std::string* out) { AppendJsonString(out, name); });
    }
    ExitCode changed = Change(HttpMethod::kPut, "/v1/cluster/level", std::move(body));
    if (changed != ExitCode::kOk) return changed;
    view->level = wanted;
  }
  if (arguments_.Given("json")) {
    std::string said;
    JsonFields(&said).Number("level", view->level).Number("level_at_hand", std::max(at_hand, view->level));
    WriteJson(said);
    return ExitCode::kOk;
  }
  WriteDocument(finishes
                    ? absl::StrCat("The cluster is at format level ", view->level,
                                   ". Releases that do not support this level can no longer open its data.\n")
                    : RenderLevels(*view));
  return ExitCode::kOk;
}

ExitCode ClusterSession::CanStop() {
  const absl::StatusOr<std::string> named = NodeOrMachine(arguments_);
  if (!named.ok()) return ReportUsage(kName, named.status());
  const std::string& name = *named;
  absl::StatusOr<ClusterView> view = ReadHolders();
  if (!view.ok()) return ReportFailure(kName, view.status());
  absl::StatusOr<std::vector<std::string>> absent = SelectNodes(*view, name, arguments_.Get("machine"));
  if (!absent.ok()) return ReportFailure(kName, absent.status());
  // Who runs and does not vote is as good as stopped.
  std::vector<std::string> in_doubt;
  for (const NodeStatus& node : ReadNodeHealth(client_)) {
    if (node.failure.ok() && !node.disk_waits_for.empty()) in_doubt.push_back(node.data_centre);
  }
  std::vector<std::string> missing;
  for (const ClusterView::Node& node : view->nodes) {
    const bool votes =
        node.up && std::find(in_doubt.begin(), in_doubt.end(), node.data_centre) == in_doubt.end();
    if (!votes && std::ranges::find(*absent, node.name) == absent->end()) missing.push_back(node.name);
  }
  absent->insert(absent->end(), missing.begin(), missing.end());
  const size_t stopped = view->ShardsWithout(absent->front(), *absent);
  if (arguments_.Given("json")) {
    std::string said;
    JsonFields(&said).Flag("can_stop", stopped == 0).Number("shards_without_majority", stopped);
    WriteJson(said);
  } else if (stopped == 0) {
    Say("payments continue while %s is stopped\n", name);
  } else {
    Say("%d of %d shards cannot confirm payments while %s is stopped: %s\n", stopped, view->shards.size(),
        name,
        missing.empty() ? "they have too few replicas that are up to date"
                        : absl::StrCat(absl::StrJoin(missing, ", "), " must be up and voting first"));
  }
  return stopped == 0 ? ExitCode::kOk : ExitCode::kRefused;
}

ExitCode ClusterSession::TrustDisk() {
  const std::string& name = operand();
  std::optional<size_t> at;
  absl::Status denied;
  for (size_t i = 0; i < client_.endpoints() && !at.has_value(); ++i) {
    const ClientAnswer answer =
        client_.Call({.target = "/v1/cluster", .timeout = absl::Seconds(8), .only = i});
    if (absl::IsPermissionDenied(AnswerStatus(answer))) denied = AnswerStatus(answer);
    absl::StatusOr<ClusterView> view = ParseClusterView(answer.body);
    if (AnswerStatus(answer).ok() && view.ok() && view->node == name) at = i;
  }
  if (!at.has_value() && !denied.ok()) return ReportFailure(kName, denied);
  if (!at.has_value()) {
    return ReportFailure(kName, absl::UnavailableError(absl::StrCat(
                                    name, " does not respond at any of the endpoints. Nothing was changed")));
  }
  if (!arguments_.Given("yes")) {
    Complain(
        "If the disk or the machine of %s was ever restored from a copy, this command can lose confirmed "
        "payments.\n"
        "Type the name of the node to continue: ",
        name);
    std::string typed;
    if (!std::getline(std::cin, typed) || typed != name) {
      Complain("nothing was changed\n");
      return ExitCode::kRefused;
    }
  }
  const ClientAnswer answer =
      client_.Call({.method = HttpMethod::kPost,
                    .target = absl::StrCat("/v1/cluster/nodes/", UrlEncode(name), "/trust-disk"),
                    .timeout = kTimeout,
                    .only = at});
  if (absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  if (arguments_.Given("json")) {
    WriteJson(answer.body);
  } else {
    Say("%s votes on payments again\n", name);
  }
  return ExitCode::kOk;
}

/// Flags without which the subcommand cannot work.
absl::Status CheckRequiredFlags(const Arguments& arguments) {
  const std::string& verb = arguments.positional()[0];
  const Words required = verb == "add-node" || verb == "grow" ? Words{"dc", "peer"}
                         : verb == "move"                     ? Words{"to"}
                         : verb == "set-address"              ? Words{"peer"}
                                                              : Words{};
  for (const std::string& flag : required) {
    if (arguments.Get(flag).empty()) return absl::InvalidArgumentError(absl::StrCat(verb, " needs --", flag));
  }
  return absl::OkStatus();
}

template <ExitCode (ClusterSession::*kRun)()>
ExitCode RunCluster(const Arguments& arguments, Client& client) {
  absl::Status usage = CheckRequiredFlags(arguments);
  usage.Update(CheckClusterDurations(arguments));
  return usage.ok() ? (ClusterSession(arguments, client).*kRun)() : ReportUsage(kName, usage);
}

}  // namespace

CliCommand ClusterCommand() {
  constexpr FlagRule kWaitOrNot = Excludes("no-wait", "timeout");
  std::vector<Subcommand> subcommands = {
      {"status", "", RunCluster<&ClusterSession::Status>},
      // These two never wait, so --no-wait is true of them.
      {"add-node NAME", "dc peer https no-wait", RunCluster<&ClusterSession::AddNode>},
      {"grow", "dc peer https node no-wait", RunCluster<&ClusterSession::Grow>},
      {"drain NAME", "give-up-data-centre no-wait timeout", RunCluster<&ClusterSession::Drain>, {kWaitOrNot}},
      {"activate NAME", "no-wait timeout", RunCluster<&ClusterSession::Activate>, {kWaitOrNot}},
      {"remove NAME", "", RunCluster<&ClusterSession::Remove>},
      {"replace NAME", "peer https", RunCluster<&ClusterSession::Replace>},
      {"set-address NAME", "peer", RunCluster<&ClusterSession::SetAddress>},
      {"move SHARD", "to no-wait timeout", RunCluster<&ClusterSession::Pin>, {kWaitOrNot}},
      {"unpin SHARD", "no-wait timeout", RunCluster<&ClusterSession::Unpin>, {kWaitOrNot}},
      {"rebalance",
       "apply no-wait timeout",
       RunCluster<&ClusterSession::Rebalance>,
       {kWaitOrNot, Needs("no-wait timeout", "apply")}},
      {"wait", "timeout", RunCluster<&ClusterSession::Wait>},
      {"can-stop [NAME]", "machine", RunCluster<&ClusterSession::CanStop>},
      {"trust-disk NAME", "yes", RunCluster<&ClusterSession::TrustDisk>},
      {"accept-clock [NAME]", "yes", AcceptClock},
      {"upgrade status", "except", RunCluster<&ClusterSession::Upgrade>, {Needs("except", "json")}},
      {"upgrade finish", "except", RunCluster<&ClusterSession::Upgrade>},
  };
  std::ranges::move(SettingsSubcommands(), std::back_inserter(subcommands));
  return {kName, kHelp, ClusterFlags(), kExitCodes, std::move(subcommands)};
}

}  // namespace paxledger
