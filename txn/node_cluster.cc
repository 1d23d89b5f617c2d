#include "txn/node_cluster.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "base/planted.h"
#include "cluster/placement.h"

namespace paxledger {
namespace {

constexpr absl::Duration kWordPatience = absl::Seconds(10);
constexpr absl::Duration kWordPause = absl::Seconds(1);

/// As the options say, or one node in each data centre, which bears its name.
Directory CreationOf(const NodeOptions& options) {
  if (!options.creation.nodes.empty()) return options.creation;
  Directory directory;
  for (ReplicaId number : options.members) {
    std::string name = absl::StrCat("dc", number.value);
    directory.nodes.push_back(NodeEntry{.number = number, .name = name, .data_centre = name});
    directory.next_number = uint32_t{number.value} + 1;
  }
  return directory;
}

}  // namespace

LogIndex NodeCluster::HostedShard::applied() const { return ledger_->applied(); }

void NodeCluster::HostedShard::Apply(LogIndex index, const Envelope& entry, const Digest& value_digest) {
  cluster_.survey_.meter().Count(shard_, index, entry);
  if (shard_ == ShardId{0}) cluster_.machine_.Apply(index, entry);
  ledger_->Apply(index, entry, value_digest);
}

void NodeCluster::HostedShard::Release(absl::AnyInvocable<void()> done) { ledger_->Release(std::move(done)); }

absl::Status NodeCluster::HostedShard::Reload(RowsCheck* seen) {
  absl::Status read = shard_ == ShardId{0} ? cluster_.machine_.Recover() : absl::OkStatus();
  if (!read.ok()) return read;
  return ledger_->Reload(seen);
}

NodeCluster::NodeCluster(NodeContext& node)
    : node_(node),
      machine_(CreationOf(node.options()), node.shards(), *node.ports().engine,
               node.options().begun_at.empty() || Bug("restore.old_identity")
                   ? LogIndex{}
                   : node.options().begun_at.front()),
      registrar_(RegistrarOptions{.self = node.options().self,
                                  .creation = CreationOf(node.options()),
                                  .creation_addresses = node.options().creation_addresses,
                                  .level_max = node.options().level_max,
                                  .on_unknown_level = node.options().on_unknown_level},
                 node.ports(), node.replica(), machine_),
      mover_(node.options().self, node.shards(), node.ports(), node.replica(), registrar_),
      survey_(node.options().self, node.shards(), node.ports(), registrar_),
      scheduler_(node.options().self, node.ports(), node.replica(), registrar_, mover_, survey_),
      fleet_(node, registrar_) {
  mover_.set_observer([this] { scheduler_.Look(); });
}

absl::Status NodeCluster::Recover() {
  absl::Status read = registrar_.Recover(node_.options().heard);
  if (!read.ok()) return read;
  return machine_.Recover();
}

void NodeCluster::Start() {
  registrar_.Start();
  fleet_.Start();
  // Without the nodes of a creation document nothing says where replicas are wanted.
  if (!node_.options().creation.nodes.empty()) mover_.Start();
  node_.replica().set_word_handler([this] { TellWord(); });
  TellWord();
}

void NodeCluster::TellWord() {
  const std::optional<DiskWord>& word = node_.replica().word();
  if (word.has_value() && tasks_.running() == 0) tasks_.Spawn(ProposeWord(*word));
}

Task<void> NodeCluster::ProposeWord(DiskWord word) {
  const ReplicaId self = node_.options().self;
  absl::StatusOr<DirectoryResult> told =
      absl::UnavailableError("the release before does not know what it is");
  if (const NodeEntry* node = registrar_.directory().Find(self);
      node != nullptr && registrar_.directory().level > 1) {
    DirectoryCommand command{.request = absl::StrCat("trust-disk-", self.value, "-", word.write.process.value,
                                                     "-", word.write.number),
                             .if_version = 0,
                             .change = NoteTrustedDisk{{node->name, self, word.write.number, word.at_us}}};
    told =
        co_await registrar_.Propose(std::move(command), DeadlineAfter(*node_.ports().clock, kWordPatience));
  }
  if (told.ok() && node_.replica().word() == word) node_.replica().ForgetWord();
  // Another may have come meanwhile.
  node_.ports().executor->After(kWordPause, [this] { TellWord(); });
}

StateMachine& NodeCluster::MachineOf(ShardId shard, StateMachine& ledger) {
  HostedShard& hosted = hosted_.try_emplace(shard, *this, shard).first->second;
  hosted.set_ledger(ledger);
  return hosted;
}

void NodeCluster::Handle(ReplicaId from, const AppMessage& message) {
  absl::StatusOr<ClusterMessage> decoded = DecodeClusterMessage(message.bytes);
  if (!decoded.ok()) return node_.counter("paxledger_cluster_messages_malformed_total").Add();
  fleet_.Handle(from, *decoded);
  survey_.Handle(from, *decoded);
  registrar_.Handle(*decoded, [this, from](const ClusterMessage& answer) { registrar_.Send(from, answer); });
}

Task<absl::StatusOr<DirectoryResult>> NodeCluster::Propose(DirectoryCommand command, Deadline deadline) {
  if (!IsKnownAtLevel(command, registrar_.directory().level))
    co_return DirectoryResult{DirectoryOutcome::kLevelTooLow, ReplicaId{}, registrar_.directory().version};
  if (const auto* raise = std::get_if<RaiseLevel>(&command.change)) {
    if (absl::Status may = MayRaise(*raise); !may.ok()) co_return may;
  }
  absl::StatusOr<DirectoryResult> result = co_await registrar_.Propose(std::move(command), deadline);
  co_return result;
}

absl::Status NodeCluster::MayRaise(const RaiseLevel& raise) const {
  if (raise.level > node_.options().level_max) {
    return absl::FailedPreconditionError(
        absl::StrCat("this node's release supports format levels only up to ", node_.options().level_max));
  }
  for (const NodeEntry& node : registrar_.directory().nodes) {
    if (node.state == NodeState::kGone || node.number == node_.options().self) continue;
    const std::optional<uint32_t> known = node_.replica().LevelOf(node.number);
    if (known.has_value() && *known < raise.level) {
      return absl::FailedPreconditionError(absl::StrCat("the release of ", node.name,
                                                        " supports format levels only up to ", *known,
                                                        ": upgrade that node first"));
    }
    const bool left_out =
        std::find(raise.without.begin(), raise.without.end(), node.name) != raise.without.end();
    if (!known.has_value() && !left_out) {
      return absl::FailedPreconditionError(
          absl::StrCat(node.name,
                       " has not been reachable for a minute: start it, or exclude it with \"without\". An "
                       "excluded node needs the newer release before it can reconnect"));
    }
  }
  return absl::OkStatus();
}

ClusterReport NodeCluster::Report() {
  const Directory& directory = registrar_.directory();
  ClusterReport report;
  report.cluster_id = node_.options().cluster_id;
  report.data_centre = node_.options().data_centre;
  report.self = node_.options().self;
  if (const NodeEntry* self = directory.Find(report.self)) report.node = self->name;
  report.has_quorum = node_.replica().HasQuorum();
  report.clock_offset_us = node_.replica().ClockOffsetMicros() + node_.replica().ClockWithheldMicros();
  report.directory = directory;
  for (ReplicaId node : registrar_.Up()) {
    if (node != report.self) report.peers_up.push_back(node);
  }
  report.levels[report.self] = node_.options().level_max;
  for (const NodeEntry& node : directory.nodes) {
    if (std::optional<uint32_t> known = node_.replica().LevelOf(node.number))
      report.levels[node.number] = *known;
  }
  for (uint32_t i = 0; i < node_.shards(); ++i) {
    ShardId shard{i};
    ShardStatus status = node_.replica().Status(shard);
    ShardPlace place;
    place.view = mover_.ViewOf(shard, MoverTask::Held::kDurable);
    place.owner = status.owner.replica;
    place.applied = status.chosen;
    place.voting = status.voting;
    place.wanted = WantedMembers(directory, shard);
    place.step = ReportedStep(directory, place.view);
    place.step_text = DescribeStep(place.step, directory);
    report.shards.push_back(std::move(place));
  }
  return report;
}

}  // namespace paxledger
