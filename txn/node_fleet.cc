#include "txn/node_fleet.h"

#include <algorithm>
#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "cluster/rollout/release_plan.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr absl::Duration kAnnouncePatience = absl::Seconds(10);
constexpr int kGenerationShift = 32;

std::string_view AccountOf(const Transaction& transaction) {
  return transaction.transfers.empty() ? std::string_view() : transaction.transfers.front().debit_account;
}

/// A true refusal is a good answer.
bool IsBad(const TransactionResult& result) {
  return result.state != TransactionState::kCommitted && result.state != TransactionState::kRefused &&
         result.state != TransactionState::kConflict;
}

}  // namespace

NodeFleet::NodeFleet(NodeContext& node, Registrar& registrar)
    : node_(node),
      registrar_(registrar),
      release_(node.options().self, node.ports(), node.replica(), registrar, [this] { Show(); }),
      view_(std::make_shared<const FleetView>()) {}

void NodeFleet::Start() {
  registrar_.set_observer([this] { Follow(); });
  Follow();
  if (!node_.options().door.empty()) tasks_.Spawn(Announce());
}

std::shared_ptr<const FleetView> NodeFleet::view() const {
  std::lock_guard lock(mutex_);
  return view_;
}

void NodeFleet::Follow() {
  release_.Follow();
  Show();
  // The format level may be raised while the node runs.
  if (HasAutomaticPlacement(view_->directory.level) && view_->self.machine != node_.options().machine &&
      !std::exchange(announced_machine_, true))
    tasks_.Spawn(AnnounceMachine());
}

void NodeFleet::Show() {
  const NodeOptions& options = node_.options();
  auto view = std::make_shared<FleetView>();
  view->directory = registrar_.directory();
  view->books = options.books.id.empty() || options.books.drill ? options.cluster_id : options.books.id;
  view->doors_version = (uint64_t{options.books.generation} << kGenerationShift) + view->directory.version;
  if (const NodeEntry* self = view->directory.Find(options.self)) view->self = *self;
  if (!options.default_settings)
    view->settings = Settings(ValuesInForce(view->directory), release_.in_force(), view->self);

  const auto changed = [&](Setting setting) {
    return view->settings.Of(setting) != view_->settings.Of(setting);
  };
  const auto bytes = [&](Setting setting) { return static_cast<uint64_t>(view->settings.Of(setting)) << 20; };
  if (changed(Setting::kScrubMibPerSecond)) node_.replica().SetScrubRate(bytes(Setting::kScrubMibPerSecond));
  if (changed(Setting::kBackfillMibPerSecond))
    node_.replica().SetBackfillRate(bytes(Setting::kBackfillMibPerSecond));
  node_.remote().set_hedges(view->settings.Of(Setting::kCallsHedge) != 0);
  // A pause and a closed cluster protect money, so --default-settings does not end them.
  const auto is_on = [&](Setting setting, std::string_view name) {
    return options.default_settings ? view->directory.settings.ValueOf({.name = std::string(name)}) == "1"
                                    : view->settings.Of(setting) != 0;
  };
  view->is_closed = is_on(Setting::kAccessClosed, kAccessClosedName);
  node_.ports().metrics->gauge("paxledger_access_closed").Set(view->is_closed ? 1 : 0);
  view->timers_paused = is_on(Setting::kTimersPaused, kTimersPausedName);
  node_.set_timers_paused(view->timers_paused);
  node_.ports().metrics->gauge("paxledger_timers_paused").Set(node_.timers_paused() ? 1 : 0);
  node_.replica().Spare(options.default_settings ? std::set<ReplicaId>() : CordonedNodes(view->directory));
  std::lock_guard lock(mutex_);
  view_ = std::move(view);
}

Task<void> NodeFleet::Announce() {
  const DirectoryCommand command{
      .request = absl::StrCat("door-", node_.options().self.value, "-", node_.replica().incarnation().value),
      .change = SetNodeAddresses{.name = view_->self.name, .https_address = node_.options().door}};
  while (view_->self.https_address != node_.options().door) {
    absl::StatusOr<DirectoryResult> told =
        co_await registrar_.Propose(command, DeadlineAfter(*node_.ports().clock, kAnnouncePatience));
    if (told.ok()) break;
  }
}

Task<void> NodeFleet::AnnounceMachine() {
  const DirectoryCommand command{.request = absl::StrCat("machine-", node_.options().self.value, "-",
                                                         node_.replica().incarnation().value),
                                 .change = SetNodeMachine{view_->self.name, node_.options().machine}};
  // It may have been called while the directory's machine applies an entry, and must not submit from there.
  co_await SleepFor(*node_.ports().executor, absl::Milliseconds(1));
  for (;;) {
    const absl::StatusOr<DirectoryResult> told =
        co_await registrar_.Propose(command, DeadlineAfter(*node_.ports().clock, kAnnouncePatience));
    if (told.ok()) co_return;
  }
}

int64_t NodeFleet::GatherMicros(TransactionRef first) {
  const int64_t every_us =
      view_->settings.Of(Setting::kPaymentGatherUs, ClientsName(first.ledger), AccountOf(first.fields));
  return every_us == 0 ? 0 : every_us - node_.wall_us() % every_us;
}

Done<std::vector<TransactionResult>> NodeFleet::Counted(TransactionRef first, int64_t began_us,
                                                        Done<std::vector<TransactionResult>> done) {
  const std::optional<uint64_t> lot = release_.LotFor(ClientsName(first.ledger), AccountOf(first.fields));
  if (!lot.has_value()) return done;
  return [this, lot, began_us, done = std::move(done)](std::vector<TransactionResult> results) mutable {
    release_.counts().Add(*lot, node_.now_us() - began_us);
    if (std::ranges::any_of(results, IsBad)) release_.counts().NoteBad(*lot);
    done(std::move(results));
  };
}

std::vector<DoubtfulTransaction> NodeFleet::Doubtful() {
  std::map<std::pair<std::string, std::string>, DoubtfulTransaction> found;
  const int64_t now_us = node_.wall_us() - node_.replica().ClockOffsetMicros();  // as most nodes have it
  for (ShardId shard : node_.HostedShards()) {
    for (InDoubt& doubt : node_.machine(shard).Overdue(now_us + limits::kRecoveryGraceUs)) {
      const LedgerKey& key = doubt.vote.of.key;
      found[{key.ledger, key.id}] = {
          {std::string(ClientsName(key.ledger)), key.id}, std::move(doubt.participants), doubt.deadline_us};
    }
  }
  std::vector<DoubtfulTransaction> doubtful;
  for (auto& [key, one] : found) doubtful.push_back(std::move(one));
  std::ranges::sort(doubtful, {}, &DoubtfulTransaction::due_us);
  doubtful.resize(std::min(doubtful.size(), limits::kPageItemsMax));
  return doubtful;
}

uint64_t NodeFleet::LagEntries(ShardId shard) const {
  const ShardStatus status = node_.replica().Status(shard);
  LogIndex newest = status.durable;
  for (ReplicaId member : status.members.members)
    newest = std::max(newest, node_.replica().HeldAt(shard, member).value_or(HeldThrough{}).durable);
  return newest.value - status.durable.value;
}

void NodeFleet::Measure() {
  const auto set = [this](std::string_view name, auto value) {
    node_.ports().metrics->gauge(name).Set(static_cast<int64_t>(value));
  };
  uint64_t lag = 0, in_doubt = 0, owned = 0;
  const int64_t wall_us = node_.wall_us() - node_.replica().ClockOffsetMicros();  // as most nodes have it
  int64_t ahead_us = 0;
  for (ShardId shard : node_.replica().Hosted()) {
    lag += LagEntries(shard);
    if (node_.Hosts(shard)) ahead_us = std::max(ahead_us, node_.machine(shard).clock().value - wall_us);
    if (node_.Hosts(shard)) in_doubt += node_.machine(shard).in_doubt();
    if (node_.replica().Status(shard).owner.replica == node_.options().self) ++owned;
  }
  const Directory& directory = registrar_.directory();
  const std::set<ReplicaId> up = registrar_.Up();
  const SettingChange* release = directory.settings.UnderWay();
  set("paxledger_quorum", node_.replica().HasQuorum());
  set("paxledger_nodes_away", std::ranges::count_if(directory.nodes, [&](const NodeEntry& node) {
        return node.state == NodeState::kActive && !up.contains(node.number);
      }));
  set("paxledger_lag_entries", lag);
  set("paxledger_clock_withheld_us", node_.replica().ClockWithheldMicros());
  set("paxledger_shard_time_ahead_us", ahead_us);
  set("paxledger_shards_owned", owned);
  set("paxledger_in_doubt", in_doubt);
  set("paxledger_in_doubt_overdue", Doubtful().size());
  set("paxledger_books_differed",
      node_.was_distrusted() || node_.ports().metrics->gauge("paxledger_shards_diverged").value() > 0);
  set("paxledger_level", directory.level);
  set("paxledger_directory_version", directory.version);
  set("paxledger_settings_ignored", view_->settings.ignored().size());
  set("paxledger_release_step", release == nullptr ? 0 : release->step + 1);
  set("paxledger_release_waiting", release != nullptr && !release->verdict.empty());
  set("paxledger_resting", view_->settings.Of(Setting::kNodeRest));
}

}  // namespace paxledger
