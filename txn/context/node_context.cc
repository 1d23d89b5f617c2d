#include "txn/context/node_context.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <variant>

#include "base/async/join.h"
#include "base/mark.h"
#include "txn/shard/command_view.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

// A lost peer ends all waits at once, so this is only for commands that were lost on the way: rare, and doing work twice on a
// busy cluster makes it busier.
constexpr int64_t kPatienceMinUs = 1'000'000;

/// Up to a quarter more or less than `usual`. Shards fill at the same pace, and a shard's replicas at the same index: with equal spans all
/// would write their checkpoints at one moment, and no majority would be quick then.
uint32_t OwnCheckpointSpan(uint32_t usual, ShardId shard, ReplicaId self) {
  constexpr uint32_t kParts = 1024;
  constexpr uint32_t kGoldenStep = 317;  // of 512: neighbours lie far apart
  const uint32_t lot = (shard.value * 3 + self.value) * kGoldenStep % (kParts / 2);
  return usual - usual / kParts * (kParts / 4) + usual / kParts * lot;
}

NodeOptions WithBooks(NodeOptions options) {
  if (options.books.id.empty()) options.books.id = options.cluster_id;
  return options;
}

}  // namespace

NodeContext::NodeContext(NodeOptions options, ReplicaPorts ports)
    : options_(WithBooks(std::move(options))),
      ports_(ports),
      timers_(*ports.executor, *ports.clock),
      wakes_(*ports.executor, timers_),
      remote_(*this),
      board_(options_.shards, remote_, [this](ShardId shard) { return replica_.StateOf(shard).IsTrusted(); }),
      history_(*this),
      machines_(options_.shards),
      replica_(ReplicaOptions{.self = options_.self,
                              .members = options_.members,
                              .shards = options_.shards,
                              .placement = options_.placement,
                              .begun_at = options_.begun_at,
                              .routing = options_.routing,
                              .genesis = options_.genesis,
                              .catch_up = options_.catch_up,
                              .level_max = options_.level_max,
                              .stop_note_us = options_.stop_note_us},
               ports),
      mail_(replica_, *ports.executor, *ports.metrics),
      passed_(options_.shards) {
  if (options_.accounts_memory_bytes > 0) {
    state_memory_ = std::make_shared<StateMemory>(options_.accounts_memory_bytes,
                                                  options_.id_filters_memory_bytes, *ports.metrics);
  }
  replica_.set_archive(&history_);
  replica_.set_peer_lost_handler([this] { AskAnew(); });
  replica_.set_dropped_handler([this](ShardId shard) {
    board_.Forget(shard);
    AskAnew();
  });
}

NodeContext::~NodeContext() { tasks_.Abandon(); }

void NodeContext::AskAnew() {
  ++peer_losses_;
  wakes_.WakeAll();
}

bool NodeContext::IsCutOff(const std::vector<ShardId>& shards) const {
  return std::ranges::any_of(shards, [this](ShardId shard) { return replica_.IsCutOff(shard); });
}

void NodeContext::Distrust(ShardId shard) {
  was_distrusted_ = true;
  const bool trusted = replica_.StateOf(shard).IsTrusted();
  replica_.FindStateWrong(shard);
  if (!trusted) return;
  board_.Forget(shard);
  AskAnew();
}

std::unique_ptr<ShardMachine> NodeContext::MakeMachine(ShardId shard) {
  ShardMachineOptions machine;
  machine.shard = shard;
  machine.shards = options_.shards;
  machine.cluster_id = options_.books.id;
  machine.checkpoint_commands = OwnCheckpointSpan(options_.checkpoint_commands, shard, options_.self);
  machine.cached_accounts_max = options_.cached_accounts_max;
  machine.memory = state_memory_;
  machine.segments = &history_.cache();
  if (const uint64_t kept = options_.events_kept_for_tests; kept != 0) {
    machine.events_owed_max = kept;
    machine.events_kept_min = kept / 8 + 1;
    // Events are trimmed at checkpoints.
    machine.checkpoint_commands =
        static_cast<uint32_t>(std::min<uint64_t>(machine.checkpoint_commands, machine.events_kept_min));
  }
  return std::make_unique<ShardMachine>(std::move(machine), *ports_.engine, board_);
}

absl::Status NodeContext::Recover(Compose compose, absl::AnyInvocable<void()> ready) {
  // Which shards are hosted, the replica finds on its disk, and has their machines read their rows.
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    machines_[shard] = MakeMachine(ShardId{shard});
  }
  absl::Status recovered =
      replica_.Recover([this, compose = std::move(compose)](
                           ShardId shard) -> StateMachine& { return compose(shard, MachineFor(shard)); },
                       std::move(ready));
  if (!recovered.ok()) return recovered;
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    if (!replica_.Hosts(ShardId{shard})) machines_[shard].reset();
  }
  recovered_ = true;
  return absl::OkStatus();
}

ShardMachine& NodeContext::MachineFor(ShardId shard) {
  std::unique_ptr<ShardMachine>& machine = machines_[shard.value];
  if (!recovered_) return *machine;
  // Put here while the node runs: from nothing, for a replica that left has taken its rows along. What a task holds
  // of an earlier one stays good.
  if (machine == nullptr) machine = MakeMachine(shard);
  ports_.executor->Post([this, shard] {
    if (hosted_handler_) hosted_handler_(shard);
  });
  return *machine;
}

std::vector<ShardId> NodeContext::HostedShards() const {
  std::vector<ShardId> hosted;
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    if (Hosts(ShardId{shard})) hosted.push_back(ShardId{shard});
  }
  return hosted;
}

int64_t NodeContext::MonotonicOf(int64_t wall) {
  // Far enough for any deadline, and no sum with a clock overflows.
  constexpr int64_t kFarUs = int64_t{1} << 60;
  return now_us() + (std::clamp(wall, -kFarUs, kFarUs) - wall_us());
}

int64_t NodeContext::WallOf(int64_t monotonic_us) {
  return wall_us() + std::min(monotonic_us - now_us(), limits::kRequestTimeoutMaxUs);
}

int64_t NodeContext::OverdueUntil(int64_t began_us) {
  if (!IsActive(Feature::kTenants, level())) return 0;
  return timers_paused_ ? 1 : WallOf(began_us) + limits::kClockSkewMaxUs;
}

Task<absl::Status> NodeContext::SleepUntil(LogTime at, Deadline deadline) {
  const int64_t wait_us = at.value - wall_us();
  if (wait_us <= 0) co_return absl::OkStatus();
  if (deadline.Passed(now_us() + wait_us))
    co_return absl::DeadlineExceededError("timed out waiting for the clock to reach the required time");
  co_await SleepFor(*ports_.executor, absl::Microseconds(wait_us));
  co_return absl::OkStatus();
}

int64_t NodeContext::DrawPatienceMicros(uint32_t tries) {
  const int64_t patience_us = PatienceMicros() << std::min(tries, 3u);
  return patience_us + static_cast<int64_t>(ports_.random->Below(static_cast<uint64_t>(patience_us) / 4));
}

int64_t NodeContext::PatienceMicros() {
  return std::max(5 * absl::ToInt64Microseconds(replica_.TypicalCommit()), kPatienceMinUs);
}

ReadScope NodeContext::NewScope(Deadline deadline, int64_t began_us) const {
  ReadScope scope(deadline);
  scope.first_barrier = barriers_begun_ + 1;
  if (began_us != 0) scope.began_us = began_us;
  return scope;
}

LogIndex NodeContext::Reached(ShardId shard, const ReadScope& scope) const {
  const PassedBarrier& passed = passed_[shard.value];
  return passed.Serves(scope) ? passed.index : LogIndex{};
}

void NodeContext::NotePassed(ShardId shard, const PassedBarrier& barrier) {
  if (barrier.number > passed_[shard.value].number) passed_[shard.value] = barrier;
}

Task<absl::Status> NodeContext::Reach(ShardId shard, ReadScope scope) {
  const auto is_applied = [&](LogIndex index) { return Hosts(shard) && machine(shard).applied() >= index; };
  const PassedBarrier& passed = passed_[shard.value];
  if ((passed.Serves(scope) && is_applied(passed.index)) ||
      (scope.known_shard == shard && scope.known_index != LogIndex{} && is_applied(scope.known_index)))
    co_return absl::OkStatus();
  PassedBarrier barrier = BeginBarrier();
  const absl::StatusOr<LogIndex> index = co_await replica_.ReadBarrier(shard, scope);
  if (!index.ok()) co_return index.status();
  barrier.index = *index;
  NotePassed(shard, barrier);
  co_return absl::OkStatus();
}

Task<absl::Status> NodeContext::ReachAnywhere(ShardId shard, ReadScope scope) {
  if (Hosts(shard)) {
    const absl::Status reached = co_await Reach(shard, scope);
    if (reached.ok() || Hosts(shard)) co_return reached;
  }
  if (passed_[shard.value].Serves(scope)) co_return absl::OkStatus();
  const absl::StatusOr<FollowUpsAnswer> none =
      co_await remote_.Ask(shard, FollowUpsQuestion{shard, {}}, scope);
  co_return none.status();
}

Task<absl::Status> NodeContext::ReachAll(std::set<ShardId> shards, ReadScope scope) {
  if (shards.size() < 2) co_return absl::OkStatus();  // its first read does the same
  JoinAll all(tasks_, *ports_.executor);
  for (const ShardId shard : shards) all.Spawn(ReachAnywhere(shard, scope));
  absl::Status failure = co_await all.Done();
  co_return failure;
}

Task<absl::Status> NodeContext::BarrierAll(std::vector<ShardId> shards, Deadline deadline) {
  JoinAll all(tasks_, *ports_.executor);
  for (ShardId shard : shards) all.Spawn(Reach(shard, deadline));
  absl::Status failure = co_await all.Done();
  co_return failure;
}

Task<absl::Status> NodeContext::LearnVotes(std::vector<Tally*> tallies, std::vector<ShardId> shards,
                                           Freshness freshness, LogTime raise_to, Deadline deadline) {
  std::vector<ShardId> asked = shards;
  std::vector<ShardId> elsewhere = shards;
  std::erase_if(elsewhere, [this](ShardId shard) { return Hosts(shard); });
  std::erase_if(shards, [&](ShardId shard) { return freshness == Freshness::kApplied || !Hosts(shard); });
  JoinAll all(tasks_, *ports_.executor);
  for (ShardId shard : shards) all.Spawn(Reach(shard, deadline));
  all.Spawn(remote_.LearnVotes(tallies, std::move(elsewhere), freshness, raise_to, deadline));
  absl::Status failure = co_await all.Done();
  // A shard has moved to another node meanwhile.
  if (!std::ranges::all_of(shards, [this](ShardId shard) { return Hosts(shard); })) {
    failure = co_await LearnVotes(tallies, std::move(asked), freshness, raise_to, deadline);
  }
  for (Tally* tally : tallies) AskMachines(*this, *tally);
  co_return failure;
}

Task<absl::Status> NodeContext::RaiseClock(ShardId shard, LogTime at, Deadline deadline) {
  Wakeup wakeup(wakes_);
  VoteBoard::ClockWatch watch(board_, shard, at, wakeup);
  std::string close = EncodeTxnCommand(CloseCommand{at});
  for (uint32_t attempt = 0; Hosts(shard); ++attempt) {
    if (machine(shard).clock() >= at) co_return absl::OkStatus();
    if (deadline.Passed(now_us()))
      co_return absl::DeadlineExceededError("timed out advancing the shard's clock");
    absl::Status submitted = Submit(shard, close, Urgency::kNow, attempt);
    if (!submitted.ok() && (attempt == 0 || IsCutOff({shard}))) co_return submitted;
    bool raised = co_await wakeup.Wait(std::min(deadline.monotonic_us, now_us() + PatienceMicros()));
    (void)raised;
  }
  co_return absl::UnavailableError("the shard is served by other nodes now");
}

absl::StatusOr<RecordedBody> ReadBody(NodeContext& node, ShardId shard, const TransactionRecord& record) {
  if (record.body_at.value == 0)
    return absl::NotFoundError("the shard has not received the contents of the transaction");
  const absl::StatusOr<DecodedEntry> entry =
      DecodedEntry::Own(node.replica().ReadEntry(shard, record.body_at));
  if (!entry.ok()) return entry.status();
  std::optional<RecordedBody>
      earlier;  // of another attempt, whose transfers may differ if the transaction is derived
  CommandView view;
  for (uint32_t position = 0; position < entry->size(); ++position) {
    // The digest is near the start of its command, so the others need no decoding.
    constexpr size_t kHeadBytes = 48;
    if (SplitAttachment(entry->envelope().commands[position].bytes)
            .command.substr(0, kHeadBytes)
            .find(record.of.digest.view()) == std::string_view::npos)
      continue;
    if (!entry->Read(position, &view) || view.kind > CommandKind::kPrepare || view.digest != record.of.digest)
      continue;
    const int64_t stamp_us = std::min(entry->envelope().stamp_us, node.wall_us());
    RecordedBody body{view.body.Own(), view.kind == CommandKind::kPrepare
                                           ? view.deadline_us
                                           : stamp_us + limits::kRequestTimeoutMaxUs};
    if (!IsExpanded(view.body) || view.attempt == record.of.attempt) return body;
    earlier = std::move(body);
  }
  if (earlier.has_value()) return *std::move(earlier);
  return absl::DataLossError("the journal entry does not contain the transaction that the index refers to");
}

Task<absl::Status> FetchBodies(NodeContext& node, ShardId shard, LedgerKey key, Deadline deadline) {
  if (!node.Hosts(shard)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
  std::vector<TransactionRecord> records = node.machine(shard).FindTransaction(key);
  for (const TransactionRecord& record : records) {
    if (record.body_at == LogIndex{} || node.replica().ReadEntry(shard, record.body_at).ok()) continue;
    Mark("txn.body_fetched");
    absl::StatusOr<SharedBytes> fetched = co_await node.replica().FetchEntry(shard, record.body_at, deadline);
    if (!fetched.ok()) co_return fetched.status();
  }
  co_return absl::OkStatus();
}

TransactionResult ResultOf(const Decision& decision) {
  TransactionResult result;
  switch (decision.kind) {
    case DecisionKind::kCommitted:
      result.state = TransactionState::kCommitted;
      break;
    case DecisionKind::kRefused:
      result.state = TransactionState::kRefused;
      break;
    case DecisionKind::kConflict:
      result.state = TransactionState::kConflict;
      break;
    case DecisionKind::kAborted:
      result.state = TransactionState::kContended;
      break;
  }
  result.refusal = decision.refusal;
  result.transfer = decision.transfer;
  result.committed_at = decision.committed_at;
  result.moved = decision.amount;
  result.figures = decision.figures;
  return result;
}

namespace {

const std::string* AssetOf(NodeContext& node, std::string_view ledger, std::string_view id) {
  ShardId shard = ShardOfAccount(ledger, id, node.shards());
  if (!node.Hosts(shard)) return node.remote().FindAsset({std::string(ledger), std::string(id)});
  const Account* found = node.machine(shard).FindAccount(ledger, id);
  return found == nullptr ? nullptr : &found->spec.asset;
}

}  // namespace

const std::string* AssetOf(NodeContext& node, const LedgerKey& account) {
  return AssetOf(node, account.ledger, account.id);
}

std::vector<std::string> UnnamedAssets(NodeContext& node, TransactionRef body) {
  bool all_named = std::all_of(body.fields.transfers.begin(), body.fields.transfers.end(),
                               [](const Transfer& transfer) { return !transfer.asset.empty(); });
  if (all_named) return {};
  std::vector<std::string> assets;
  for (const Transfer& transfer : body.fields.transfers) {
    const std::string* asset = AssetOf(node, body.LedgerOf(transfer.debit_ledger), transfer.debit_account);
    assets.push_back(asset == nullptr ? transfer.asset : *asset);
  }
  InferAssets(body, &assets);
  return assets;
}

std::vector<ShardId> ReadAssets(NodeContext& node, TransactionRef body, std::vector<std::string>* assets) {
  std::vector<ShardId> unknown;
  for (size_t i = 0; i < body.fields.transfers.size(); ++i) {
    if (!body.fields.transfers[i].asset.empty()) continue;
    assets->resize(body.fields.transfers.size());
    if (!(*assets)[i].empty()) continue;
    const LedgerKey key = body.DebitKey(body.fields.transfers[i]);
    if (const std::string* asset = AssetOf(node, key)) {
      (*assets)[i] = *asset;
      continue;
    }
    const ShardId shard = ShardOfAccount(key.ledger, key.id, node.shards());
    if (std::ranges::find(unknown, shard) == unknown.end()) unknown.push_back(shard);
  }
  if (!unknown.empty()) InferAssets(body, assets);
  return unknown;
}

void InferAssets(TransactionRef body, std::vector<std::string>* assets) {
  if (assets->size() < 2 || std::ranges::count(*assets, std::string()) == 0) return;
  std::map<LedgerKey, std::string> credited;
  for (size_t i = 0; i < assets->size(); ++i) {
    const Transfer& transfer = body.fields.transfers[i];
    std::string& asset = (*assets)[i];
    if (const auto earlier = credited.find(body.DebitKey(transfer));
        asset.empty() && earlier != credited.end())
      asset = earlier->second;
    if (const std::string& known = transfer.asset.empty() ? asset : transfer.asset; !known.empty())
      credited.emplace(body.CreditKey(transfer), known);
  }
}

std::vector<LedgerKey> UnknownAssets(NodeContext& node, TransactionRef body) {
  std::vector<LedgerKey> unknown;
  for (const Transfer& transfer : body.fields.transfers) {
    if (!transfer.asset.empty()) continue;
    LedgerKey key = body.DebitKey(transfer);
    if (node.Hosts(ShardOfAccount(key.ledger, key.id, node.shards()))) continue;
    if (node.remote().FindAsset(key) == nullptr) unknown.push_back(std::move(key));
  }
  std::sort(unknown.begin(), unknown.end());
  unknown.erase(std::unique(unknown.begin(), unknown.end()), unknown.end());
  return unknown;
}

void SendFinish(NodeContext& node, const Tally& tally, Urgency urgency, uint32_t round) {
  const std::vector<ShardId> unfinished = tally.Unfinished();
  if (unfinished.empty()) return;
  const std::string encoded = EncodeTxnCommand(FinishCommand{tally.decided_try(), tally.decision()});
  for (const ShardId shard : unfinished) node.Submit(shard, encoded, urgency, round).IgnoreError();
}

void AskMachines(NodeContext& node, Tally& tally) {
  for (ShardId shard : tally.participants()) {
    if (!node.Hosts(shard)) continue;
    std::optional<Vote> vote = node.machine(shard).FindVote(tally.of());
    if (vote.has_value()) tally.See(shard, *vote);
  }
}

}  // namespace paxledger
