#include "tests/sim/batch_equivalence.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/bytes.h"
#include "ledger/encoding.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/id_store/id_block.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger::sim {
namespace {

constexpr uint32_t kShards = 2;
constexpr uint64_t kAccounts = 6;
constexpr int kRounds = 4;
// A blocked transfer waits for a random time, and the two forms draw those times in different orders. So nothing blocks in a spread ledger:
// its only account with a limit is never credited.
constexpr uint64_t kEmptyAccount = 5;

bool HasRemoteConvoys() { return IsActive(Feature::kPipeline, TestLevel()); }

/// The marks of all that can happen to an item of a convoy.
std::vector<const char*> Ways() {
  std::vector<const char*> ways = {
      "txn.convoy_arrived",   "txn.convoy_left_for_a_vote", "txn.convoy_left_for_the_same_body",
      "txn.convoy_dissolved", "txn.convoy_finished",        "txn.convoy_left_unfinished"};
  if (HasRemoteConvoys())
    ways.insert(ways.end(), {"txn.remote_convoy_arrived", "txn.remote_convoy_left_unsent"});
  return ways;
}

enum class Form : uint8_t { kConvoys, kAlone };
/// kRemote: each data centre has two nodes. The forms then send their commands at different times and in different orders. So batches do not
/// overlap, no result depends on the order within a batch, and times are not compared.
enum class Hosts : uint8_t { kLocal, kRemote };
/// All that can be seen of a history, by what it is.
using Seen = std::map<std::string, std::string>;

std::string Describe(TransactionResult result, Hosts hosts) {
  if (hosts == Hosts::kRemote) result.committed_at = {};
  return absl::StrCat("state ", result.state, ", refusal ", result.refusal, " of ", result.transfer, ", at ",
                      result.committed_at.value, ", moved ", static_cast<uint64_t>(result.moved), ", shards ",
                      result.shards.size(), result.replayed ? ", replayed" : "", ", assets ",
                      absl::StrJoin(result.assets, " "), ", token ", result.recovery_token, ", ",
                      result.reason);
}

class Play {
 public:
  Play(uint64_t seed, Form form, Hosts hosts)
      : random_(seed),
        hosts_(hosts),
        is_spread_(seed % 2 == 0),
        is_unordered_(is_spread_ || is_remote()),
        ledger_(is_spread_ ? "main" : TogetherName("main", kShards)),
        cluster_(seed, is_remote() ? 2 : 1, ShellCluster::Founders::kAll, kShards) {
    cluster_.convoys = form == Form::kConvoys;
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) {
      cluster_.Kill(node);
      cluster_.StartNode(node);
    }
    cluster_.FixTimes(absl::Milliseconds(3), absl::Microseconds(500));
    cluster_.RunFor(absl::Seconds(1));
  }

  Seen Run() {
    OpenAccounts();
    // The first checkpoint seeds the id store from the journal's hash chain, which can later differ between the forms (see NoteRows).
    if (!is_remote()) Checkpoint();
    for (int round = 0; round < kRounds; ++round) {
      for (uint64_t batches = 1 + random_.Below(3); batches > 0; --batches) {
        const bool hasty = !is_remote() && random_.Chance(1, 8);
        SendBatch(hasty ? absl::Milliseconds(1) : absl::Seconds(5));
        if (is_remote()) cluster_.RunUntil([this] { return unanswered_ == 0 && cluster_.Settled(); });
        // A deadline is noticed at any time within a tick of the timers: nobody asks meanwhile.
        cluster_.RunFor(absl::Microseconds(random_.Between(hasty ? 5'000 : 1, 6'000)));
      }
      cluster_.RunFor(absl::Milliseconds(100));
    }
    while (unanswered_ > 0 || !cluster_.Settled()) cluster_.RunFor(absl::Milliseconds(500));
    if (is_remote()) {
      NoteTotals();
    } else {
      is_spread_ ? NoteAccounts() : NoteRows();
    }
    return std::move(seen_);
  }
  uint64_t Hits(const char* mark) const { return cluster_.Hits(mark); }

 private:
  bool is_remote() const { return hosts_ == Hosts::kRemote; }

  void OpenAccounts() {
    std::vector<OpenAccountRequest> accounts;
    for (uint64_t i = 0; i < kAccounts; ++i) {
      accounts.push_back({{ledger_, absl::StrCat("a", i)}, {}});
      accounts.back().spec.asset = "USD/2";
      const bool is_limited = is_unordered_ ? i == kEmptyAccount : i >= 2;
      accounts.back().spec.limit = is_limited ? LimitRule::kDebitsMustNotExceedCredits : LimitRule::kNone;
    }
    cluster_.node(1).OpenAccounts(std::move(accounts), cluster_.In(1, absl::Seconds(5)),
                                  [](const std::vector<OpenAccountResult>& results) {
                                    for (const OpenAccountResult& result : results)
                                      Check(result.failure.ok(), "accounts are opened");
                                  });
    cluster_.RunFor(absl::Milliseconds(300));
  }

  /// `first`: the number of the batch's first item.
  Transaction DrawTransaction(size_t first) {
    const size_t back = sent_.empty() ? 0 : 1 + random_.Below(std::min<size_t>(sent_.size(), 60));
    if (back > 0 && random_.Chance(1, 8)) return sent_[sent_.size() - back];
    const bool may_race = is_remote() && back > 0 && sent_.size() - back >= first;
    const bool taken = back > 0 && !may_race && random_.Chance(1, 12) &&
                       taken_twice_.insert(sent_[sent_.size() - back].id).second;
    std::string id = taken ? sent_[sent_.size() - back].id : absl::StrCat("t", sent_.size());
    std::string debit = absl::StrCat("a", random_.Below(kAccounts));
    const uint64_t payee = random_.Below(kAccounts + 1);  // the last is not there
    std::string credit = absl::StrCat("a", is_unordered_ && payee == kEmptyAccount ? 0 : payee);
    Transaction transaction =
        Payment(std::move(id), std::move(debit), std::move(credit), 1 + random_.Below(100));
    transaction.ledger = ledger_;
    Transfer& transfer = transaction.transfers.front();
    transfer.asset = random_.Chance(1, 2) ? "USD/2" : "";
    if (random_.Chance(1, 5)) transfer.reference = absl::StrCat("order ", random_.Below(4));
    const uint64_t kind = random_.Below(12);
    if (kind == 0) transfer.kind = TransferKind::kHold;
    if (kind == 1 && !is_unordered_) transfer.amount_mode = AmountMode::kUpTo;
    return transaction;
  }

  void SendBatch(absl::Duration time) {
    const size_t first = sent_.size();
    for (uint64_t count = 2 + random_.Below(30); count > 0; --count) sent_.push_back(DrawTransaction(first));
    const auto via = static_cast<uint32_t>(1 + random_.Below(cluster_.nodes()));
    ++unanswered_;
    cluster_.node(via).Execute(std::vector(sent_.begin() + static_cast<std::ptrdiff_t>(first), sent_.end()),
                               LogTime{}, cluster_.In(via, time),
                               [this, first, via](const std::vector<TransactionResult>& results) {
                                 --unanswered_;
                                 for (size_t i = 0; i < results.size(); ++i)
                                   seen_[absl::StrCat("answer ", absl::Dec(first + i, absl::kZeroPad3))] =
                                       Describe(results[i], hosts_);
                                 if (is_spread_ && results.back().state == TransactionState::kCommitted)
                                   Repeat(first + results.size() - 1, via);
                               });
  }

  /// Sends an item again that has just been committed, and whose Finish is therefore still on its way.
  void Repeat(size_t item, uint32_t via) {
    ++unanswered_;
    cluster_.node(via).Execute({sent_[item]}, LogTime{}, cluster_.In(via, absl::Seconds(5)),
                               [this, item](const std::vector<TransactionResult>& results) {
                                 --unanswered_;
                                 seen_[absl::StrCat("repeat ", item)] = Describe(results.front(), hosts_);
                               });
  }

  void Checkpoint() {
    uint32_t written = 0;
    for (uint32_t shard = 0; shard < kShards; ++shard)
      cluster_.node(1).machine(ShardId{shard}).Checkpoint([&written] { ++written; });
    Check(cluster_.RunUntil([&] { return written == kShards; }), "checkpoints end");
  }

  /// A block of the id store lists ids in the order in which they finished, so it is compared id by id.
  void NoteRow(Table table, std::string_view key, std::string_view value) {
    const std::string name = absl::StrCat("row ", ToHex(key), " of ", ToAbsl(TableName(table)));
    if (table != Table::kHistory || KindOfRow(key) != TableRow::kIdBlock) {
      seen_[name] = ToHex(value);
      return;
    }
    IdBlockReader ids(value);
    while (ids.Next())
      absl::StrAppend(&seen_[absl::StrCat(name, ", id ", ToHex(ids.key()))], ToHex(ids.before()), " to ",
                      ToHex(ids.now()));
    Check(ids.ok(), "a block of ids is well formed");
  }

  /// In a spread ledger, the order of the Finish commands in an entry decides the layout of most rows.
  void NoteAccounts() {
    for (uint64_t i = 0; i < kAccounts; ++i) {
      const LedgerKey key{ledger_, absl::StrCat("a", i)};
      const ShardId shard = ShardOfAccount(key.ledger, key.id, kShards);
      std::string bytes;
      ByteWriter out(&bytes);
      WriteAccount(out, *cluster_.node(1).machine(shard).FindAccount(key));
      seen_["account " + key.id] = ToHex(bytes);
    }
    for (const char* count : {"paxledger_log_entries_total", "paxledger_log_commands_total"})
      seen_[count] = absl::StrCat(cluster_.Metric(1, count));
  }

  void NoteTotals() {
    for (uint64_t i = 0; i < kAccounts; ++i) {
      const LedgerKey key{ledger_, absl::StrCat("a", i)};
      const Totals& totals =
          cluster_.MachineOf(ShardOfAccount(key.ledger, key.id, kShards)).FindAccount(key)->totals;
      for (const Amount sum :
           {totals.debits_posted, totals.credits_posted, totals.debits_pending, totals.credits_pending})
        absl::StrAppend(&seen_["totals of " + key.id], " ", static_cast<uint64_t>(sum));
    }
  }

  void NoteRows() {
    Checkpoint();
    for (Table table : {Table::kState, Table::kTables, Table::kQueues, Table::kHistory}) {
      for (const auto& [key, value] : cluster_.disk(1).rows(table)) NoteRow(table, key, value);
    }
    // Finishes that are sent in the same instant may stand in an entry in either order: so the head is compared without the journal's chain and its checksum.
    for (uint32_t shard = 0; shard < kShards; ++shard) {
      std::string& head = seen_.at(
          absl::StrCat("row ", ToHex(StateRowKey(ShardId{shard}, StateRow::kHead, {})), " of state"));
      const std::string chain = cluster_.node(1).machine(ShardId{shard}).journal().hex();
      head.erase(head.find(chain), chain.size());
      head.resize(head.size() - 2 * sizeof(uint64_t));
    }
  }

  Random random_;
  Hosts hosts_;
  bool is_spread_;
  bool is_unordered_;  // no result may depend on the order of transfers
  std::string ledger_;
  ShellCluster cluster_;
  std::vector<Transaction> sent_;
  std::set<std::string> taken_twice_;  // ids with a second body; a third would race with that
  size_t unanswered_ = 0;
  Seen seen_;
};

}  // namespace

int CompareBatchForms(uint64_t first_seed, uint64_t histories) {
  std::map<std::string, uint64_t> ways;
  size_t compared = 0;
  std::vector<std::pair<uint64_t, Hosts>> plays;
  for (uint64_t seed = first_seed; seed < first_seed + histories; ++seed) {
    plays.emplace_back(seed, Hosts::kLocal);
    // One spread ledger and one that stays together, in eight seeds.
    if (seed % 8 < 2 && HasRemoteConvoys()) plays.emplace_back(seed, Hosts::kRemote);
  }
  for (const auto& [seed, hosts] : plays) {
    const Seen alone = Play(seed, Form::kAlone, hosts).Run();
    Play play(seed, Form::kConvoys, hosts);
    const Seen convoys = play.Run();
    for (const char* way : Ways()) ways[way] += play.Hits(way);
    compared += alone.size();
    if (alone == convoys) continue;
    const auto [left, right] = std::mismatch(alone.begin(), alone.end(), convoys.begin(), convoys.end());
    const auto show = [](const Seen& seen, Seen::const_iterator at) {
      return at == seen.end() ? "nothing" : at->first + ": " + at->second;
    };
    std::puts(absl::StrCat("FAILED: the two forms of a batch differ\n  alone:      ", show(alone, left),
                           "\n  in convoys: ", show(convoys, right),
                           "\nreplay: ledger-sim --equivalence 1 --seed ", seed)
                  .c_str());
    return 1;
  }
  std::puts(absl::StrCat(histories, " histories, ", compared, " answers and rows, all the same; ",
                         absl::StrJoin(ways, ", ", absl::PairFormatter(" ")))
                .c_str());
  constexpr uint64_t kEnoughForAllWays = 20;
  const bool all_ways = std::all_of(ways.begin(), ways.end(), [](const auto& way) { return way.second > 0; });
  if (all_ways || histories < kEnoughForAllWays) return 0;
  std::puts("FAILED: a way of a convoy was never gone");
  return 1;
}

}  // namespace paxledger::sim
