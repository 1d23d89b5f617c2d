// Strictly serializable reads of one account (transactions.md rules 10a to 10c, ADR 0031). A round copies the account and then learns what
// became of the transactions in doubt on it. Commit times do not say when those took effect, so a round that counts one must show that
// nothing else took effect between the copy and that moment.

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/async/join.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/read/reader.h"
#include "txn/shard/placement.h"
#include "txn/write/fences.h"

namespace paxledger {
namespace {

constexpr uint32_t kRoundsBeforeFence = 2;

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

/// `sorted` ascends.
bool Has(const std::vector<Digest>& sorted, const Digest& digest) {
  return std::ranges::binary_search(sorted, digest);
}

/// The digests of the `doubts` that are wanted, ascending.
std::vector<Digest> DigestsOf(const auto& doubts, const auto& wanted) {
  std::vector<Digest> digests;
  for (const auto& doubt : doubts) {
    if (wanted(doubt)) digests.push_back(doubt.tally.of().digest);
  }
  std::ranges::sort(digests);
  return digests;
}

constexpr auto kCommitted = [](const auto& doubt) { return doubt.committed(); };

}  // namespace

std::vector<Digest> Reader::KnownCommitted(const LedgerKey& key, ShardId shard) {
  std::vector<Doubt> doubts = DoubtsOn(key, shard);
  for (Doubt& doubt : doubts) AskMachines(node_, doubt.tally);
  return DigestsOf(doubts, kCommitted);
}

Task<absl::Status> Reader::ReadRow(AccountRow* row, Deadline deadline) {
  StrongRead read{row->key, ShardOfAccount(row->key.ledger, row->key.id, node_.shards()), deadline};
  const absl::Status done = co_await RunRounds(&read);
  if (done.ok() && read.result.account.has_value()) row->account = *std::move(read.result.account);
  co_return done;
}

Task<absl::Status> Reader::CopySettled(LedgerKey key, std::function<void()> copy, Deadline deadline) {
  const ShardId shard = ShardOfAccount(key.ledger, key.id, node_.shards());
  absl::Status status = co_await Arrive(shard, LogTime{}, deadline);
  StrongRead read{std::move(key), shard, deadline, {}, std::move(copy)};
  if (status.ok()) status = co_await RunRounds(&read);
  co_return status;
}

Task<absl::Status> Reader::RunRounds(StrongRead* read) {
  Mark("txn.strong_read_of_doubt");
  doubtful_reads_.Add();
  absl::Status status;
  for (uint32_t failed = 0; status.ok(); ++failed) {
    if (!node_.Hosts(read->shard)) co_return MovedAway();
    Task<absl::StatusOr<bool>> round = read->copy ? CopyingRound(read) : CountingRound(read);
    const absl::StatusOr<bool> passed = co_await std::move(round);
    status = passed.status();
    if (passed.value_or(true)) break;
    failed_rounds_.Add();
    if (read->deadline.Passed(node_.now_us()))
      status = absl::DeadlineExceededError("the account was too busy for a strong read");
    if (!status.ok() || !node_.Hosts(read->shard)) continue;
    JoinAll all(node_.tasks(), *node_.ports().executor);
    if (failed + 1 >= kRoundsBeforeFence) all.Spawn(Fence(read));
    all.Spawn(node_.RaiseClock(read->shard, read->late, read->deadline));
    status = co_await all.Done();
  }
  if (read->fence != LogTime{}) {
    // If this is lost, the fence expires.
    const FenceCommand lift{read->key, FenceAction::kLift, read->fence};
    node_.Submit(read->shard, EncodeTxnCommand(lift), Urgency::kNow, 0).IgnoreError();
  }
  co_return status;
}

// No result depends on the fence, so a failure only costs another round.
Task<absl::Status> Reader::Fence(StrongRead* read) {
  if (!node_.Hosts(read->shard)) co_return MovedAway();
  const LogTime now = std::max(node_.machine(read->shard).clock(), LogTime{node_.wall_us()});
  if (now >= node_.machine(read->shard).FencesOn(read->key).NextReadFence()) {
    fences_.Add();
    const FenceCommand block{read->key, FenceAction::kBlockWrites,
                             LogTime{node_.wall_us() + FenceTable::kReadFenceUs}};
    const absl::Status applied = co_await ApplyFence(node_, block, read->deadline);
    (void)applied;
    if (!node_.Hosts(read->shard)) co_return MovedAway();
  }
  const ShardMachine& machine = node_.machine(read->shard);
  if (const FenceTable::Fences fences = machine.FencesOn(read->key); fences.BlockWrites(machine.clock()))
    read->fence = fences.writes_since;
  co_return absl::OkStatus();
}

Task<absl::StatusOr<bool>> Reader::CopyingRound(StrongRead* read) {
  read->copy();
  std::vector<Doubt> doubts = DoubtsOn(read->key, read->shard);
  absl::Status status = co_await LearnVotes(&doubts, read->deadline);
  if (!status.ok()) co_return status;
  // The reservation of a declined try would still lower the copy's available balance.
  if (std::ranges::none_of(doubts, &Doubt::decided)) co_return true;
  status = co_await FinishDecided(doubts, read->deadline);
  if (!status.ok()) co_return status;
  co_return false;
}

Task<absl::StatusOr<bool>> Reader::CountingRound(StrongRead* read) {
  const VoteBoard::AccountWatch watch(node_.board(), node_.wakes(), read->key);
  const uint64_t generation = node_.machine(read->shard).generation();
  read->result = ReadHere(read->key, read->shard);
  const LogTime at = read->result.at;
  std::vector<Doubt> doubts = DoubtsOn(read->key, read->shard);
  absl::Status learned = co_await LearnVotes(&doubts, read->deadline);
  if (!learned.ok()) co_return learned;
  read->late = std::max(read->late, LatestCommit(doubts));
  if (read->late > at) co_return false;
  learned = co_await LearnVotesUntil(&doubts, at, read->deadline);
  if (!learned.ok()) co_return learned;
  std::vector<Digest> counted =
      DigestsOf(doubts, [at](const Doubt& doubt) { return doubt.committed_by(at); });
  Count(doubts, &read->result);
  if (std::ranges::includes(read->known, counted) || Bug("txn.read_not_checked_again")) co_return true;
  Mark("txn.read_checked_again");
  const absl::StatusOr<bool> alone =
      co_await NothingElseTookEffect(read, std::move(doubts), std::move(counted), &watch);
  if (!alone.value_or(false)) co_return alone;
  // A state that came as a snapshot was not told to the watch.
  co_return node_.Hosts(read->shard) && node_.machine(read->shard).generation() == generation;
}

Task<absl::StatusOr<bool>> Reader::NothingElseTookEffect(StrongRead* read, std::vector<Doubt> doubts,
                                                         std::vector<Digest> counted,
                                                         const VoteBoard::AccountWatch* watch) {
  const auto is_counted = [&counted](const Digest& digest) { return Has(counted, digest); };
  // Step 1.
  if (!node_.Hosts(read->shard)) co_return MovedAway();
  std::vector<Digest> known = DigestsOf(doubts, kCommitted);
  JoinAll all(node_.tasks(), *node_.ports().executor);
  all.Spawn(node_.BarrierAll({read->shard}, read->deadline));
  all.Spawn(LearnVotes(&doubts, read->deadline));
  absl::Status learned = co_await all.Done();
  if (!learned.ok()) co_return learned;
  if (!node_.Hosts(read->shard)) co_return MovedAway();
  read->known = std::move(known);
  read->late = std::max(read->late, LatestCommit(doubts));
  // Step 2.
  const Account* account = node_.machine(read->shard).FindAccount(read->key);
  const std::optional<Account>& copied = read->result.account;
  if (account == nullptr || !copied.has_value() || account->version != copied->version ||
      !std::ranges::all_of(watch->posted(), is_counted)) {
    Mark("txn.read_overtaken");
    co_return false;
  }
  if (Bug("txn.read_ignores_new_reservations")) co_return true;
  // Step 3. The votes of the round's own reservations were learned in step 1.
  if (!std::ranges::all_of(DigestsOf(doubts, kCommitted), is_counted)) co_return false;
  std::vector<Doubt> newer = DoubtsOn(read->key, read->shard);
  std::set<std::pair<Digest, uint32_t>> met;
  for (const Doubt& doubt : doubts) met.emplace(doubt.tally.of().digest, doubt.tally.of().attempt);
  std::erase_if(newer, [&met](const Doubt& doubt) {
    return met.contains({doubt.tally.of().digest, doubt.tally.of().attempt});
  });
  learned = co_await LearnVotes(&newer, read->deadline);
  if (!learned.ok()) co_return learned;
  read->late = std::max(read->late, LatestCommit(newer));
  if (std::ranges::none_of(newer, kCommitted)) co_return true;
  Mark("txn.read_met_new_reservation");
  co_return false;
}

}  // namespace paxledger
