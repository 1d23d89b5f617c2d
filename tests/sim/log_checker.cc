#include "tests/sim/log_checker.h"

#include <algorithm>
#include <cstring>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "tests/sim/amounts.h"
#include "txn/shard/command.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

JournalFold::Balance BalanceIn(const Totals& totals) {
  return {{totals.debits_posted, totals.credits_posted}, {totals.debits_pending, totals.credits_pending}};
}

std::string Shown(const JournalFold::Balance& balance) {
  return absl::StrCat("debits ", ShowAmount(balance.posted.debits), ", credits ",
                      ShowAmount(balance.posted.credits), ", pending ", ShowAmount(balance.held.debits),
                      " and ", ShowAmount(balance.held.credits));
}

}  // namespace

LogChecker::LogChecker(SimCluster& cluster, Fail fail)
    : cluster_(cluster),
      fail_(std::move(fail)),
      truth_(cluster.shards()),
      applied_(cluster.capacity() + 1, std::vector<LogIndex>(cluster.shards())),
      durable_(applied_),
      incarnations_(cluster.capacity() + 1),
      fold_(cluster.shards(), [this](std::string what) { fail_(std::move(what)); }, cluster.ledger()) {}

void LogChecker::CheckInheritance(uint32_t machine) {
  if (cluster_.lost(machine) || cluster_.set_back(machine)) return;
  Replica& replica = cluster_.node(machine)->replica();
  if (replica.incarnation() <= incarnations_[machine]) {
    fail_(absl::StrCat("dc", machine, " has no greater incarnation than the process before it"));
  }
  for (uint32_t s = 0; s < cluster_.shards(); ++s) {
    if (!replica.Serves(ShardId{s})) continue;
    // Of the last one it may have the vote alone: that it is chosen is written with the next.
    LogIndex found = replica.Status(ShardId{s}).highest_seen;
    if (found >= durable_[machine][s]) continue;
    fail_(absl::StrCat("dc", machine, " finds shard ", s, " up to index ", found.value,
                       " on its disk, but had called it durable up to ", durable_[machine][s].value));
  }
}

void LogChecker::OnRecovered(uint32_t machine) {
  CheckInheritance(machine);
  for (uint32_t s = 0; s < cluster_.shards(); ++s) {
    if (!cluster_.hosts(machine, ShardId{s})) continue;
    ShardMachine& books = cluster_.node(machine)->machine(ShardId{s});
    LogIndex at = books.applied();
    applied_[machine][s] = at;
    // What it replayed above its checkpoint, and the entries that it knew chosen and applies first of all.
    LogIndex from = at;
    while (from.value > 1 && books.DigestsAt(LogIndex{from.value - 1}).has_value()) --from.value;
    for (; from.value > 0 && from <= at; from = Next(from)) Compare(machine, ShardId{s}, from);
  }
}

void LogChecker::OnWork(uint32_t machine) {
  Node* node = cluster_.node(machine);
  if (node == nullptr) return;
  // One that has not served has said nothing: the next may have its number.
  if (cluster_.serving(machine)) incarnations_[machine] = node->replica().incarnation();
  ReplicaId self{static_cast<uint16_t>(machine)};
  for (uint32_t s = 0; s < cluster_.shards(); ++s) {
    std::optional<HeldThrough> held = node->replica().HeldAt(ShardId{s}, self);
    durable_[machine][s] = held.has_value() ? held->durable : LogIndex{};
    if (!cluster_.hosts(machine, ShardId{s})) continue;
    LogIndex& last = applied_[machine][s];
    LogIndex now = node->machine(ShardId{s}).applied();
    if (now < last) last = LogIndex{};  // given up meanwhile, and begun anew
    // In the event that applied an entry its replica may have begun to take a snapshot: what it applied first of all is read
    // where the next one applies it, since here no entry can be read any more.
    LogIndex known{node->replica().Serves(ShardId{s}) ? now.value : truth_[s].size()};
    while (last < std::min(now, known)) {
      last = Next(last);
      Compare(machine, ShardId{s}, last);
    }
  }
}

void LogChecker::Compare(uint32_t machine, ShardId shard, LogIndex index) {
  Node& node = *cluster_.node(machine);
  ShardMachine& books = node.machine(shard);
  std::optional<DigestsAtIndex> seen = books.DigestsAt(index);
  if (!seen.has_value()) {
    if (index == books.applied())
      fail_(absl::StrCat("shard ", shard.value, " knows no digest of its own index"));
    return;
  }
  std::vector<Truth>& truth = truth_[shard.value];
  if (cluster_.altered(machine, shard)) {
    const bool cured = index.value <= truth.size() && truth[index.value - 1].state == seen->state;
    if (!cured) return;
    cluster_.NoteCured(machine, shard);
  }
  if (index.value <= truth.size()) {
    const Truth& known = truth[index.value - 1];
    if (known.journal != seen->journal) {
      fail_(absl::StrCat("dc", machine, " applied another value at shard ", shard.value, ", index ",
                         index.value, " than was applied before"));
    } else if (known.state != seen->state) {
      fail_(absl::StrCat("dc", machine, " has another state after shard ", shard.value, ", index ",
                         index.value, " than was seen before"));
    }
    return;
  }
  // A disk that rots may not even hold what it has applied; others will apply it as well.
  if (cluster_.lost(machine)) return;
  if (index.value != truth.size() + 1) {
    // What came as a snapshot from a disk that rots, the third applies as well.
    for (uint32_t other = 1; other <= cluster_.size(); ++other)
      if (cluster_.lost(other)) return;
    fail_(absl::StrCat("dc", machine, " applied shard ", shard.value, ", index ", index.value,
                       " before anybody applied the one before"));
    return;
  }
  truth.push_back({seen->journal, seen->state});
  ++entries_;
  uint64_t head;
  std::memcpy(&head, seen->state.bytes.data(), sizeof(head));
  cluster_.scheduler().Note(EventKind::kNote, machine, 0, "applied first: shard, index, state", shard.value,
                            index.value, head);
  Fold(node, shard, index);
  if (index == books.applied()) CheckBooks(shard, books);
}

void LogChecker::Fold(Node& node, ShardId shard, LogIndex index) {
  absl::StatusOr<SharedBytes> value = node.replica().ReadEntry(shard, index);
  if (!value.ok()) {
    fail_(absl::StrCat("an applied entry cannot be read: ", value.status().ToString()));
    return;
  }
  absl::StatusOr<Envelope> envelope = DecodeEnvelope(**value);
  if (!envelope.ok()) return fail_("an applied entry cannot be decoded");
  JournalFold::Claim claim = [&](const Try& of, LogIndex at) -> std::optional<Decision> {
    for (const TransactionRecord& record : node.machine(shard).FindTransaction(of.key)) {
      if (record.of == of && record.body_at == at) return record.decision;
    }
    return std::nullopt;
  };
  std::vector<TxnCommand> commands;
  for (const Command& command : envelope->commands) {
    if (command.machine != MachineId::kTxn) continue;
    absl::StatusOr<TxnCommand> decoded = DecodeTxnCommand(command.bytes);
    if (!decoded.ok()) {
      if (!cluster_.network().WasMadeUp(command.bytes)) return fail_("an applied command cannot be decoded");
      continue;  // it must count for nothing
    }
    commands.push_back(*std::move(decoded));
  }
  fold_.BeginEntry(shard, envelope->stamp_us, commands, envelope->level);
  for (const TxnCommand& command : commands) {
    ++commands_;
    fold_.Add(shard, index, command, claim);
  }
  if (index == node.machine(shard).applied()) CheckTouched(shard, node.machine(shard), commands);
}

void LogChecker::CheckTouched(ShardId shard, ShardMachine& books, const std::vector<TxnCommand>& commands) {
  for (const std::string& account : std::set<std::string>(fold_.unsettled(shard))) {
    if (const Account* held = books.FindAccount({cluster_.ledger(), account}))
      fold_.Settle(shard, account, *held);
  }
  for (const TxnCommand& command : commands) {
    const Transaction* body = nullptr;
    if (const auto* execute = std::get_if<ExecuteCommand>(&command)) body = &execute->body;
    if (const auto* finish = std::get_if<FinishCommand>(&command)) body = fold_.BodyOf(finish->of);
    if (body == nullptr || IsBookOfTheDoor(body->ledger)) continue;
    for (const std::string& account : AccountsOf(*body)) CheckAccount(shard, books, account);
  }
}

void LogChecker::CheckBooks(ShardId shard, ShardMachine& books) {
  auto complain = [&](const char* what) {
    fail_(absl::StrCat("the books of shard ", shard.value, " ", what, " at index ", books.applied().value));
  };
  JournalFold::Balance all = fold_.SumOf(shard);
  for (const auto& [counterpart, sums] : fold_.ClearingOf(shard)) all.Add(sums);
  for (const AssetTotals& row : books.TotalsByAsset()) {  // one asset is in use
    if (row.asset == EntryOf(ClosedPeriod{}).asset && row.totals == Totals{}) continue;
    if (row.totals.debits_posted != row.totals.credits_posted ||
        row.totals.debits_pending != row.totals.credits_pending) {
      complain("do not balance");
    }
    if (row.asset.starts_with('!')) continue;  // notes of access, which are no money
    if (BalanceIn(row.totals) != all) complain("do not say what the entries add up to");
  }
  for (const ClearingTotals& row : books.Clearing()) {
    auto sums = fold_.ClearingOf(shard).find(row.counterpart.value);
    bool same = sums != fold_.ClearingOf(shard).end() && BalanceIn(row.totals) == sums->second;
    if (!same) complain("have another clearing account than the entries add up to");
  }
}

void LogChecker::CheckAccount(ShardId shard, ShardMachine& books, const std::string& account) {
  if (ShardOfAccount(cluster_.ledger(), account, cluster_.shards()) != shard) return;
  const Account* held = books.FindAccount({cluster_.ledger(), account});
  const JournalFold::Balance* due = fold_.BalanceOf(account);
  if ((held == nullptr) != (due == nullptr)) {
    fail_(absl::StrCat("account ", account, " is known to the books or to the entries only"));
  } else if (held != nullptr && BalanceIn(held->totals) != *due) {
    fail_(absl::StrCat("account ", account, " holds at shard ", shard.value, ", index ",
                       books.applied().value, " ", Shown(BalanceIn(held->totals)), "; the entries add up to ",
                       Shown(*due)));
  }
}

}  // namespace paxledger::sim
