#include "txn/read/reader.h"

#include <algorithm>
#include <utility>

#include "base/async/join.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/core/limits.h"
#include "txn/read/account_slices.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

namespace {

void Append(AccountPage part, AccountPage* page) {
  page->staleness_us = std::max(page->staleness_us, part.staleness_us);
  page->has_more = page->has_more || part.has_more;
  page->accounts.insert(page->accounts.end(), std::make_move_iterator(part.accounts.begin()),
                        std::make_move_iterator(part.accounts.end()));
}

/// Brings what was appended in order, and keeps a page of it.
void Finish(size_t limit, AccountPage* page) {
  std::sort(page->accounts.begin(), page->accounts.end(),
            [](const AccountRow& a, const AccountRow& b) { return a.key.id < b.key.id; });
  page->has_more = page->has_more || page->accounts.size() > limit;
  if (page->accounts.size() > limit) page->accounts.resize(limit);
}

/// Before level 7 hosts know no snapshot reads, and their strong ones are just that.
ReadMode ModeForHosts(const NodeContext& node, ReadMode mode) {
  return mode == ReadMode::kSnapshot && !node.strict() ? ReadMode::kStrong : mode;
}

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }
absl::Status InFuture() { return absl::InvalidArgumentError("the time lies in the future"); }

// A read that met something committed later than it looked lifts the clock past that, by this and then twice as much each time: clocks of
// other shards may run ahead. Where many pay, it lifts the clock ahead of all that is under way, which is then committed before its end; no
// further ahead of the wall clock than the other constant says, since what comes next has later times.
constexpr int64_t kAheadUs = 500;
constexpr int64_t kAheadOfWallUsMax = limits::kClockSkewMaxUs / 2;
constexpr size_t kFewDoubts = 4;
constexpr uint32_t kReadRoundsMax = 10;

}  // namespace

Reader::Reader(NodeContext& node, Settler& settler)
    : node_(node),
      settler_(settler),
      strong_reads_(node.counter("paxledger_reads_total{mode=\"strong\"}")),
      local_reads_(node.counter("paxledger_reads_total{mode=\"local\"}")),
      doubtful_reads_(node.counter("paxledger_reads_doubtful_total")),
      failed_rounds_(node.counter("paxledger_read_rounds_failed_total")),
      fences_(node.counter("paxledger_read_fences_total")) {}

absl::Status Reader::ShowWindows(const LedgerKey& key, ShardId shard, Account* account) {
  ShardMachine& machine = node_.machine(shard);
  if (!account->windows.any() || machine.strict_since() == LogTime{}) return absl::OkStatus();
  const absl::StatusOr<SpendingWindows> windows =
      machine.WindowsOf(key, std::max(machine.clock(), LogTime{node_.wall_us()}));
  if (absl::IsDataLoss(windows.status())) StopOnDamage(windows.status());
  if (windows.ok()) account->windows = Boxed(*windows);
  return windows.status();
}

bool Reader::MayNeedArchive(const LedgerKey& key, ShardId shard) {
  ShardMachine& machine = node_.machine(shard);
  if (machine.archive().pruned_through() == LogIndex{}) return false;
  const Account* account = machine.FindAccount(key);
  return account != nullptr && account->windows.any();
}

Task<absl::Status> Reader::LoadWindows(LedgerKey key, ShardId shard, Deadline deadline) {
  const auto count = [&] {
    ShardMachine& machine = node_.machine(shard);
    return machine.WindowsOf(key, std::max(machine.clock(), LogTime{node_.wall_us()}));
  };
  const absl::StatusOr<SpendingWindows> windows = co_await node_.history().Read(shard, deadline, count);
  co_return windows.status();
}

AccountRead Reader::ReadHere(const LedgerKey& key, ShardId shard) {
  AccountRead read;
  const Account* account = node_.machine(shard).FindAccount(key);
  // It fails only if the calendar has changed since LoadWindows. The stored windows are then those from before that change.
  if (account != nullptr) ShowWindows(key, shard, &read.account.emplace(*account)).IgnoreError();
  read.at = node_.machine(shard).clock();
  return read;
}

std::vector<Reader::Doubt> Reader::DoubtsOn(const LedgerKey& key, ShardId shard) {
  std::vector<Doubt> doubts;
  for (InDoubt& in_doubt : node_.machine(shard).InDoubtOn(key)) {
    Tally tally(in_doubt.vote.of, in_doubt.participants);
    doubts.push_back(Doubt{std::move(in_doubt), std::move(tally), shard});
  }
  return doubts;
}

Task<absl::StatusOr<AccountRead>> Reader::ReadAccount(LedgerKey key, ReadMode mode, LogTime after,
                                                      ReadScope scope) {
  ShardId shard = ShardOfAccount(key.ledger, key.id, node_.shards());
  if (mode == ReadMode::kLocal && node_.Hosts(shard) && node_.machine(shard).clock() >= after) {
    local_reads_.Add();
    if (MayNeedArchive(key, shard)) {
      const absl::Status loaded = co_await LoadWindows(key, shard, scope);
      if (!loaded.ok()) co_return loaded;
    }
    AccountRead read = ReadHere(key, shard);
    read.staleness_us = std::max<int64_t>(node_.wall_us() - read.at.value, 0);
    co_return read;
  }
  AccountQuestion question{std::move(key), ModeForHosts(node_, mode), after};
  if (node_.Hosts(shard)) {
    absl::StatusOr<AccountRead> read = co_await ReadHosted(question, shard, scope);
    // Else what was read may be out of a state that is known to be wrong by now.
    if (node_.Hosts(shard)) co_return read;
  }
  absl::StatusOr<AccountRead> elsewhere = co_await node_.remote().Ask(shard, std::move(question), scope);
  co_return elsewhere;
}

Task<absl::StatusOr<AccountRead>> Reader::ReadHosted(AccountQuestion question, ShardId shard,
                                                     ReadScope scope) {
  const bool strong = question.mode == ReadMode::kStrong && node_.strict();
  std::vector<Digest> known = strong ? KnownCommitted(question.key, shard) : std::vector<Digest>();
  if (strong) scope = Deadline(scope);  // its barrier must begin after `known` was read
  absl::Status arrived = co_await Arrive(shard, question.after, scope);
  if (arrived.ok() && MayNeedArchive(question.key, shard))
    arrived = co_await LoadWindows(question.key, shard, scope);
  if (!arrived.ok()) co_return arrived;
  const Account* account = node_.machine(shard).FindAccount(question.key);
  if (account == nullptr) {
    const absl::Status settled = co_await SettleOpenings({shard}, question.key, scope);
    if (!settled.ok() || !node_.Hosts(shard)) co_return settled.ok() ? MovedAway() : settled;
    account = node_.machine(shard).FindAccount(question.key);
  }
  if (account != nullptr && AnythingInDoubt(*account) && strong) {
    StrongRead read{std::move(question.key), shard, scope, std::move(known)};
    const absl::Status done = co_await RunRounds(&read);
    if (!done.ok()) co_return done;
    co_return std::move(read.result);
  }
  if (account != nullptr && AnythingInDoubt(*account)) {
    absl::StatusOr<AccountRead> doubtful = co_await ReadDoubtful(question.key, shard, scope);
    co_return doubtful;
  }
  co_return ReadHere(question.key, shard);
}

Task<absl::Status> Reader::SettleOpenings(std::vector<ShardId> shards, LedgerKey prefix, Deadline deadline) {
  std::vector<Doubt> doubts;
  for (ShardId shard : shards) {
    if (!node_.Hosts(shard)) co_return MovedAway();
    for (InDoubt& in_doubt : node_.machine(shard).OpeningsOf(prefix.ledger, prefix.id)) {
      Tally tally(in_doubt.vote.of, in_doubt.participants);
      doubts.push_back(Doubt{std::move(in_doubt), std::move(tally), shard});
    }
  }
  if (doubts.empty() || Bug("chart.read_misses_opening")) co_return absl::OkStatus();
  Mark("chart.read_met_opening");
  absl::Status status = co_await LearnVotes(&doubts, deadline);
  std::erase_if(doubts, [](const Doubt& doubt) { return !doubt.committed(); });
  if (status.ok()) status = co_await FinishDecided(doubts, deadline);
  co_return status;
}

Task<absl::Status> Reader::Arrive(ShardId shard, LogTime after, ReadScope scope) {
  // Rule 19: a time in the future is valid only on a shard that has reached it.
  const bool in_future = after.value > node_.wall_us() + limits::kClockSkewMaxUs;
  if (in_future && !node_.guards_clock()) co_return InFuture();
  strong_reads_.Add();
  const absl::Status reached = co_await node_.Reach(shard, scope);
  if (!reached.ok()) co_return reached;
  if (node_.machine(shard).clock() < after) {
    if (in_future) co_return InFuture();
    absl::Status raised = co_await node_.RaiseClock(shard, after, scope);
    if (!raised.ok()) co_return raised;
  }
  co_return node_.Hosts(shard) ? absl::OkStatus() : MovedAway();
}

Task<absl::StatusOr<LogTime>> Reader::CloseAccount(LedgerKey key, LogTime after, Deadline deadline) {
  ShardId shard = ShardOfAccount(key.ledger, key.id, node_.shards());
  return Close(shard, std::move(key), after, deadline);
}

Task<absl::StatusOr<LogTime>> Reader::CloseShard(ShardId shard, LogTime after, Deadline deadline) {
  return Close(shard, std::nullopt, after, deadline);
}

std::vector<Reader::Doubt> Reader::DoubtsOf(const std::optional<LedgerKey>& key, ShardId shard) {
  if (key.has_value()) return DoubtsOn(*key, shard);
  std::vector<Doubt> doubts;
  for (InDoubt& in_doubt : node_.machine(shard).AllReserved()) {
    Tally tally(in_doubt.vote.of, in_doubt.participants);
    doubts.push_back(Doubt{std::move(in_doubt), std::move(tally), shard});
  }
  return doubts;
}

Task<absl::StatusOr<LogTime>> Reader::Close(ShardId shard, std::optional<LedgerKey> key, LogTime after,
                                            Deadline deadline) {
  absl::Status arrived = co_await Arrive(shard, after, deadline);
  if (!arrived.ok()) co_return arrived;
  LogTime closed = node_.machine(shard).clock();
  std::vector<Doubt> doubts = DoubtsOf(key, shard);
  if (doubts.empty()) co_return closed;
  doubtful_reads_.Add();
  // What was acknowledged before the call is decided, and must lie before the end; what comes later is not waited for.
  absl::Status learned = co_await LearnVotes(&doubts, deadline);
  if (!learned.ok()) co_return learned;
  const LogTime due = LatestCommit(doubts);
  if (due > closed) {
    absl::Status raised = co_await node_.RaiseClock(shard, due, deadline);
    if (!raised.ok()) co_return raised;
  }
  if (!node_.Hosts(shard)) co_return MovedAway();
  closed = node_.machine(shard).clock();
  doubts = DoubtsOf(key, shard);
  absl::Status known = co_await LearnVotesUntil(&doubts, closed, deadline);
  if (!known.ok()) co_return known;
  if (!node_.Hosts(shard)) co_return MovedAway();
  std::erase_if(doubts, [closed](const Doubt& d) { return !d.committed_by(closed); });
  // A statement adds nothing itself: what is committed must be posted.
  absl::Status finished = co_await FinishDecided(doubts, deadline);
  if (!finished.ok()) co_return finished;
  co_return closed;
}

// Rule 10 as ADR 0011 mends it. What was acknowledged before another transaction began, of which the answer shows the effect, has all its
// votes when the answer's state is read; so asking afterwards finds it decided. It must lie at or before the time of the answer: else the
// clock is lifted past it, and all is read anew. What is decided only later was acknowledged to nobody by then: it stands in the answer by
// its time alone, and a read does not go after it.
Task<absl::StatusOr<AccountRead>> Reader::ReadDoubtful(LedgerKey key, ShardId shard, Deadline deadline) {
  Mark("txn.doubtful_read");
  doubtful_reads_.Add();
  LogTime late;
  std::vector<Doubt> doubts;
  int64_t way_us =
      absl::ToInt64Microseconds(node_.replica().TypicalCommit());  // to a majority and back, at least
  for (uint32_t round = 0; round < kReadRoundsMax; ++round) {
    if (round > 0) {
      Mark("txn.read_again");
      const int64_t began_us = node_.now_us();
      const LogTime end = EndAfter(late, round, doubts.size(), way_us);
      absl::Status raised = co_await node_.RaiseClock(shard, end, deadline);
      if (!raised.ok()) co_return raised;
      way_us = std::max(way_us, node_.now_us() - began_us);
      if (!node_.Hosts(shard)) co_return MovedAway();
    }
    AccountRead read = ReadHere(key, shard);
    doubts = DoubtsOn(key, shard);
    for (Doubt& doubt : doubts) {
      AskMachines(node_, doubt.tally);
      doubt.in_time = doubt.decided();
    }
    const int64_t asked_us = node_.now_us();
    absl::Status learned = co_await LearnVotes(&doubts, deadline);
    if (!learned.ok()) co_return learned;
    way_us = std::max(way_us, node_.now_us() - asked_us);
    // To include the committed without regard to time would let two readers see two transactions in opposite orders.
    if (Bug("txn.read_includes_committed")) {
      read.at = LogTime{INT64_MAX};  // whatever is committed is counted, at no time in particular
      Count(doubts, &read);
      read.at = node_.machine(shard).clock();
      co_return read;
    }
    late = LatestCommit(doubts);
    if (late > read.at) continue;
    absl::Status known = co_await LearnVotesUntil(&doubts, read.at, deadline);
    if (!known.ok()) co_return known;
    late = LatestCommit(doubts);
    if (MayBeOutOfOrder(doubts, read.at)) continue;
    if (late > read.at) Mark("txn.read_left_out_later");
    Count(doubts, &read);
    co_return read;
  }
  co_return absl::UnavailableError("the account was too busy to be read in time");
}

LogTime Reader::EndAfter(LogTime late, uint32_t round, size_t doubts, int64_t way_us) {
  const LogTime past_it{late.value + (kAheadUs << round)};
  if (round == 1 && doubts <= kFewDoubts) return past_it;
  // One commit until this is written, and as long until what is under way by then has its votes, which may have to wait for their turn.
  return std::max(past_it, LogTime{node_.wall_us() + std::min(3 * way_us, kAheadOfWallUsMax)});
}

// Then the second may have begun after the first was acknowledged, by way of accounts that this read does not see: who pays on what somebody
// was paid who waited for the first.
bool Reader::MayBeOutOfOrder(const std::vector<Doubt>& doubts, LogTime at) {
  bool before = false;
  bool after = false;
  for (const Doubt& doubt : doubts) {
    if (!doubt.committed()) continue;
    if (!doubt.committed_by(at)) after = true;
    if (doubt.committed_by(at) && !doubt.in_time) before = true;
  }
  return before && after;
}

LogTime Reader::LatestCommit(const std::vector<Doubt>& doubts) {
  LogTime latest;
  for (const Doubt& doubt : doubts) {
    if (doubt.committed()) latest = std::max(latest, doubt.tally.decision().committed_at);
  }
  return latest;
}

std::vector<ShardId> Reader::AskHere(std::vector<Doubt>* doubts, std::vector<Tally*>* undecided) {
  std::vector<ShardId> silent;
  undecided->clear();
  for (Doubt& doubt : *doubts) {
    AskMachines(node_, doubt.tally);
    if (doubt.decided()) continue;
    undecided->push_back(&doubt.tally);
    for (ShardId shard : doubt.tally.Missing()) silent.push_back(shard);
  }
  std::sort(silent.begin(), silent.end());
  silent.erase(std::unique(silent.begin(), silent.end()), silent.end());
  return silent;
}

Task<absl::Status> Reader::LearnVotes(std::vector<Doubt>* doubts, Deadline deadline) {
  std::vector<Tally*> undecided;
  std::vector<ShardId> silent = AskHere(doubts, &undecided);
  if (silent.empty()) co_return absl::OkStatus();
  absl::Status learned = co_await node_.LearnVotes(std::move(undecided), std::move(silent),
                                                   Freshness::kBarrier, LogTime{}, deadline);
  co_return learned;
}

Task<absl::Status> Reader::LearnVotesUntil(std::vector<Doubt>* doubts, LogTime at, Deadline deadline) {
  std::vector<Tally*> undecided;
  std::vector<ShardId> silent = AskHere(doubts, &undecided);
  if (silent.empty()) co_return absl::OkStatus();
  // An entry is written only where the clock is behind and the vote is missing. Elsewhere the hosts do so.
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (ShardId shard : silent) {
    if (node_.Hosts(shard)) all.Spawn(node_.RaiseClock(shard, at, deadline));
  }
  all.Spawn(node_.LearnVotes(undecided, std::move(silent), Freshness::kApplied, at, deadline));
  absl::Status learned = co_await all.Done();
  AskHere(doubts, &undecided);
  co_return learned;
}

Task<absl::Status> Reader::FinishDecided(const std::vector<Doubt>& doubts, Deadline deadline) {
  std::vector<Settler::Due> due;
  for (const Doubt& doubt : doubts) {
    if (!doubt.decided()) continue;
    const InDoubt& of = doubt.in_doubt;
    due.push_back({{of.vote.of, of.participants, of.deadline_us}, doubt.shard});
  }
  return settler_.FinishHere(std::move(due), deadline);
}

void Reader::Count(const std::vector<Doubt>& doubts, AccountRead* read) {
  for (const Doubt& doubt : doubts) {
    if (!doubt.decided() || (doubt.committed() && !doubt.committed_by(read->at))) continue;
    Check(read->account.has_value(), "a reservation is on an account");
    for (const Leg& leg : doubt.in_doubt.legs) {
      Release(*read->account, leg);
      if (doubt.committed()) Post(*read->account, Decided(leg, doubt.tally.decision().amount));
    }
  }
}

Task<absl::Status> Reader::ReleaseDeclined(LedgerKey key, AccountRead* read, Deadline deadline) {
  std::vector<Doubt> doubts = DoubtsOn(key, ShardOfAccount(key.ledger, key.id, node_.shards()));
  absl::Status learned = co_await LearnVotes(&doubts, deadline);
  std::erase_if(doubts, [](const Doubt& doubt) { return doubt.committed(); });
  Count(doubts, read);
  co_return learned;
}

Task<absl::StatusOr<AccountPage>> Reader::ListAccounts(std::string ledger, std::string prefix,
                                                       std::string after, size_t limit, ReadMode mode,
                                                       Deadline deadline) {
  if (mode != ReadMode::kLocal) strong_reads_.Add();
  mode = ModeForHosts(node_, mode);
  const std::vector<ShardId> shards = ShardsOfLedger(ledger, node_.shards());
  ListQuestion here{{},  std::move(ledger), std::move(prefix), std::move(after), static_cast<uint32_t>(limit),
                    mode};
  ListQuestion elsewhere = here;
  for (ShardId shard : shards) (node_.Hosts(shard) ? here : elsewhere).shards.push_back(shard);
  if (elsewhere.shards.empty()) {
    absl::StatusOr<AccountPage> page = co_await ListHere(std::move(here), deadline);
    co_return page;
  }
  AccountPage others;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  all.Spawn(ListElsewhere(std::move(elsewhere), deadline, &others));
  absl::StatusOr<AccountPage> page = co_await ListHere(std::move(here), deadline);
  absl::Status failure = co_await all.Done();
  if (!page.ok()) co_return page;
  if (!failure.ok()) co_return failure;
  Append(std::move(others), &*page);
  Finish(limit, &*page);
  co_return page;
}

Task<absl::Status> Reader::ListElsewhere(ListQuestion question, Deadline deadline, AccountPage* page) {
  std::vector<ShardId> left = question.shards;
  absl::Status failure = absl::DeadlineExceededError("not all accounts were read in time");
  for (uint32_t round = 0; !left.empty() && round < limits::kReplicasMax && !deadline.Passed(node_.now_us());
       ++round) {
    JoinAll all(node_.tasks(), *node_.ports().executor);
    std::vector<ShardId> unanswered;
    size_t asked = 0;
    for (auto& [host, shards] : node_.remote().ByHost(left, round)) {
      asked += shards.size();
      question.shards = shards;
      all.Spawn(ListAt(host, question, deadline, page, &unanswered));
    }
    failure = co_await all.Done();
    if (asked < left.size()) co_return absl::UnavailableError("no node that hosts a shard is up");
    left = std::move(unanswered);
  }
  co_return left.empty() ? absl::OkStatus() : failure;
}

Task<absl::Status> Reader::ListAt(ReplicaId host, ListQuestion question, Deadline deadline, AccountPage* page,
                                  std::vector<ShardId>* unanswered) {
  std::vector<ShardId> shards = question.shards;
  absl::StatusOr<AccountPage> part = co_await node_.remote().AskAt(host, std::move(question), deadline);
  if (part.ok()) {
    Append(*std::move(part), page);
    co_return absl::OkStatus();
  }
  unanswered->insert(unanswered->end(), shards.begin(), shards.end());
  co_return part.status();
}

Task<absl::StatusOr<AccountPage>> Reader::ListHere(ListQuestion question, Deadline deadline) {
  AccountPage page;
  if (question.mode == ReadMode::kLocal) {
    const absl::Status read = co_await ReadPage(&question, deadline, &page);
    if (!read.ok()) co_return read;
    co_return page;
  }
  absl::Status barrier = co_await node_.BarrierAll(question.shards, deadline);
  if (barrier.ok())
    barrier = co_await SettleOpenings(question.shards, {question.ledger, question.prefix}, deadline);
  if (barrier.ok()) barrier = co_await ReadPage(&question, deadline, &page);
  if (!barrier.ok()) co_return barrier;
  const auto moved = [&] {
    return std::ranges::any_of(question.shards, [this](ShardId shard) { return !node_.Hosts(shard); });
  };
  const auto is_in_doubt = [](const AccountRow& row) { return AnythingInDoubt(row.account); };
  if (std::ranges::none_of(page.accounts, is_in_doubt)) co_return page;
  if (question.mode == ReadMode::kStrong && node_.strict()) {
    JoinAll all(node_.tasks(), *node_.ports().executor);
    for (AccountRow& row : page.accounts) {
      if (AnythingInDoubt(row.account)) all.Spawn(ReadRow(&row, deadline));
    }
    const absl::Status read = co_await all.Done();
    if (!read.ok() || moved()) co_return read.ok() ? MovedAway() : read;
    co_return page;
  }
  // After a barrier of every participant the votes of all that was acknowledged are known here: what they decide is
  // finished, and the page is made again.
  std::vector<Doubt> doubts;
  for (const AccountRow& row : page.accounts) {
    if (!AnythingInDoubt(row.account)) continue;
    ShardId shard = ShardOfAccount(row.key.ledger, row.key.id, node_.shards());
    for (Doubt& doubt : DoubtsOn(row.key, shard)) doubts.push_back(std::move(doubt));
  }
  std::vector<Tally*> undecided;
  std::vector<ShardId> silent = AskHere(&doubts, &undecided);
  std::erase_if(silent, [&](ShardId shard) {
    return std::find(question.shards.begin(), question.shards.end(), shard) != question.shards.end();
  });
  if (!silent.empty()) {
    absl::Status learned = co_await node_.LearnVotes(std::move(undecided), std::move(silent),
                                                     Freshness::kBarrier, LogTime{}, deadline);
    if (!learned.ok()) co_return learned;
  }
  // A list counts nothing itself, so what is decided must be posted.
  absl::Status finished = co_await FinishDecided(doubts, deadline);
  if (finished.ok()) finished = co_await ReadPage(&question, deadline, &page);
  if (!finished.ok()) co_return finished;
  if (moved()) co_return MovedAway();
  co_return page;
}

Task<absl::Status> Reader::ReadPage(const ListQuestion* question, Deadline deadline, AccountPage* page) {
  const auto hosts = [this](ShardId shard) { return node_.Hosts(shard); };
  if (!std::ranges::all_of(question->shards, hosts)) co_return MovedAway();
  *page = {};
  for (ShardId shard : question->shards)
    page->staleness_us = std::max(page->staleness_us, node_.wall_us() - node_.machine(shard).clock().value);
  const AccountSlices::Range range{question->ledger, question->prefix, question->after};
  absl::StatusOr<std::vector<AccountRow>> rows =
      co_await MergeAccounts(node_, question->shards, range, size_t{question->limit} + 1);
  if (!rows.ok()) co_return rows.status();
  page->accounts = *std::move(rows);
  page->has_more = page->accounts.size() > question->limit;
  if (page->has_more) page->accounts.pop_back();
  for (AccountRow& row : page->accounts) {
    if (!row.account.windows.any()) continue;
    co_await YieldIfDue(*node_.ports().executor);
    const ShardId shard = ShardOfAccount(row.key.ledger, row.key.id, node_.shards());
    if (!hosts(shard)) co_return MovedAway();
    absl::Status loaded;
    if (MayNeedArchive(row.key, shard)) loaded = co_await LoadWindows(row.key, shard, deadline);
    if (!loaded.ok()) co_return loaded;
    // Its totals and its windows must be of one state.
    row.account = ReadHere(row.key, shard).account.value_or(row.account);
  }
  co_return std::ranges::all_of(question->shards, hosts) ? absl::OkStatus() : MovedAway();
}

}  // namespace paxledger
