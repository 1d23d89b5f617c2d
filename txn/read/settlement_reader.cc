#include "txn/read/settlement_reader.h"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/async/join.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/encoding.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_lines.h"

namespace paxledger {
namespace {

/// Finds an account's earned totals at a past time. It begins with later totals, and walks back through the account's lines to take off
/// those that were committed after that time.
struct LineWalk {
  LogTime at;
  PostingPlace next;  // nowhere: it has ended
  LineTotals totals;  // modulo 2^128 until it has ended
};

/// The work for one question.
class BasisReader {
 public:
  BasisReader(NodeContext& node, Reader& reader, SettlementsQuestion question, Deadline deadline)
      : node_(node),
        reader_(reader),
        shard_(question.shard),
        cuts_(std::move(question.cuts)),
        deadline_(deadline),
        items_(cuts_.size()) {}

  Task<absl::StatusOr<SettlementsAnswer>> Read();

 private:
  struct Item {
    SettlementBasis basis;
    LineTotals covered;  // by the earlier settlements
    LineWalk until;
    LineWalk reserve_after;
  };

  ShardMachine& machine() { return node_.machine(shard_); }
  /// To be called after each wait.
  absl::Status CheckState();
  Task<absl::Status> CloseAccounts();
  Task<absl::Status> CloseAccount(const SettlementCut* cut);
  absl::Status BeginItem(const SettlementCut& cut, Item* item);
  absl::Status BeginWalk(const std::string& key, const Account& account, const PostingChain& chain,
                         LineWalk* walk);
  Task<absl::Status> FinishWalks();
  Task<absl::StatusOr<std::string>> FetchRow(LogIndex index);
  absl::Status StepWalks(LogIndex index, std::string_view row, std::span<LineWalk* const> walks);
  absl::Status StepWalk(LogIndex index, LineWalk* walk);

  NodeContext& node_;
  Reader& reader_;
  ShardId shard_;
  std::vector<SettlementCut> cuts_;
  Deadline deadline_;
  uint64_t generation_ = 0;
  std::vector<Item> items_;
  /// By the entry that they read next, newest first. An entry has the lines of many accounts, and is read once for all of them.
  std::map<LogIndex, std::vector<LineWalk*>, std::greater<>> walks_;
  EntryLines lines_;  // of the entry that is being read
};

absl::Status BasisReader::CheckState() {
  if (!node_.Hosts(shard_) || machine().generation() != generation_)
    return absl::UnavailableError("the shard moved to another node meanwhile");
  if (deadline_.Passed(node_.now_us())) return absl::DeadlineExceededError("the request timed out");
  return absl::OkStatus();
}

Task<absl::StatusOr<SettlementsAnswer>> BasisReader::Read() {
  absl::Status status = co_await CloseAccounts();
  for (size_t i = 0; i < cuts_.size() && status.ok(); ++i) {
    co_await YieldIfDue(*node_.ports().executor);
    status = CheckState();
    if (status.ok()) status = BeginItem(cuts_[i], &items_[i]);
  }
  if (status.ok()) status = co_await FinishWalks();
  if (!status.ok()) co_return status;
  SettlementsAnswer answer;
  answer.bases.reserve(items_.size());
  for (Item& item : items_) {
    SettlementBasis& basis = answer.bases.emplace_back(std::move(item.basis));
    basis.figures.credits = item.until.totals.credits - item.covered.credits;
    basis.figures.debits = item.until.totals.debits - item.covered.debits;
    if (item.reserve_after.at >= item.until.at) continue;
    basis.recent_credits = item.until.totals.credits - item.reserve_after.totals.credits;
    if (cuts_[answer.bases.size() - 1].of_net)
      basis.recent_debits = item.until.totals.debits - item.reserve_after.totals.debits;
  }
  co_return answer;
}

Task<absl::Status> BasisReader::CloseAccounts() {
  LogTime latest;
  for (const SettlementCut& cut : cuts_) {
    if (ShardOfAccount(cut.account.ledger, cut.account.id, node_.shards()) != shard_)
      co_return absl::InternalError("an account to be settled is on another shard");
    latest = std::max(latest, cut.until);
  }
  if (node_.IsAhead(latest)) co_return absl::InvalidArgumentError("the cut-off is in the future");
  generation_ = machine().generation();
  JoinAll arrival(node_.tasks(), *node_.ports().executor);
  arrival.Spawn(node_.RaiseClock(shard_, latest, deadline_));
  arrival.Spawn(node_.Reach(shard_, deadline_));
  absl::Status status = co_await arrival.Done();
  if (status.ok()) status = CheckState();
  if (!status.ok() || Bug("settlement.cut_not_closed")) co_return status;
  // Whatever is voted on from here on commits after the cut-offs.
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < cuts_.size() && status.ok(); ++i) {
    if (!machine().InDoubtOn(cuts_[i].account).empty()) all.Spawn(CloseAccount(&cuts_[i]));
    co_await YieldIfDue(*node_.ports().executor);
    status = CheckState();
  }
  const absl::Status closed = co_await all.Done();
  co_return status.ok() ? closed : status;
}

Task<absl::Status> BasisReader::CloseAccount(const SettlementCut* cut) {
  const absl::StatusOr<LogTime> closed = co_await reader_.CloseAccount(cut->account, cut->until, deadline_);
  co_return closed.status();
}

absl::Status BasisReader::BeginItem(const SettlementCut& cut, Item* item) {
  const std::optional<AccountRow> found = machine().FindAccountRow(cut.account);
  if (!found.has_value()) return absl::OkStatus();
  std::string key;
  AppendLedgerKey(&key, cut.account.ledger, cut.account.id);
  const SettlementTable& table = machine().settlements();
  const SettledAccount settled = table.Find(key);
  item->basis = {settled.NextFigures(), 0, AvailableToDebit(found->account)};
  if (cut.until <= settled.cut) return absl::OkStatus();
  item->covered = settled.earned;
  item->until.at = cut.until;
  item->reserve_after.at = cut.reserve_after;
  const LineTotals own = table.OwnLinesAt(key, settled, cut.until);
  item->until.totals = {-own.debits, -own.credits};
  absl::Status begun = BeginWalk(key, found->account, found->chain, &item->until);
  if (!begun.ok() || cut.reserve_after >= cut.until) return begun;
  if (own.credits != 0 || (own.debits != 0 && cut.of_net)) {
    const LineTotals earlier = table.OwnLinesAt(key, settled, cut.reserve_after);
    item->reserve_after.totals = {-earlier.debits, -earlier.credits};
  }
  return BeginWalk(key, found->account, found->chain, &item->reserve_after);
}

// The index of the statement has a cell for every few lines, so a walk is short however many lines come after its time.
absl::Status BasisReader::BeginWalk(const std::string& key, const Account& account, const PostingChain& chain,
                                    LineWalk* walk) {
  if (walk->at < account.opened_at) return absl::OkStatus();
  StatementTable::ChainPoint start{
      {}, chain.newest, account.totals.debits_posted, account.totals.credits_posted};
  if (chain.latest > walk->at && chain.indexed_until >= walk->at) {
    const absl::StatusOr<std::optional<StatementTable::ChainPoint>> cell =
        machine().statements().FirstClosedAt(key, walk->at, machine().applied());
    if (!cell.ok()) return cell.status();
    start = cell->value_or(start);
  }
  walk->totals.debits += start.debits_posted;
  walk->totals.credits += start.credits_posted;
  if (chain.latest <= walk->at) return absl::OkStatus();
  walk->next = start.place;
  walks_[start.place.index].push_back(walk);
  return absl::OkStatus();
}

Task<absl::Status> BasisReader::FinishWalks() {
  while (!walks_.empty()) {
    co_await YieldIfDue(*node_.ports().executor);
    if (const absl::Status state = CheckState(); !state.ok()) co_return state;
    const LogIndex index = walks_.begin()->first;
    absl::StatusOr<std::string> row = machine().ReadEntryRow(index);
    if (!row.ok()) row = co_await FetchRow(index);
    if (!row.ok()) co_return row.status();
    const auto here = walks_.extract(walks_.begin());
    if (const absl::Status stepped = StepWalks(index, *row, here.mapped()); !stepped.ok()) co_return stepped;
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<std::string>> BasisReader::FetchRow(LogIndex index) {
  constexpr size_t kRowsAhead = 64;
  std::vector<LogIndex> ahead;
  for (auto at = walks_.begin(); at != walks_.end() && ahead.size() < kRowsAhead; ++at)
    ahead.push_back(at->first);
  co_await node_.history().FetchAhead(shard_, Series::kEntryRows, std::move(ahead), deadline_);
  if (const absl::Status state = CheckState(); !state.ok()) co_return state;
  absl::StatusOr<std::string> row = co_await node_.history().ReadEntryRow(shard_, index, deadline_);
  co_return row;
}

// The row of a batch has thousands of lines, and a question often needs only a few of them.
absl::Status BasisReader::StepWalks(LogIndex index, std::string_view row, std::span<LineWalk* const> walks) {
  uint32_t last_slot = 0;
  for (const LineWalk* walk : walks) last_slot = std::max(last_slot, walk->next.slot);
  absl::Status status = lines_.Open(index, row, last_slot);
  for (size_t i = 0; i < walks.size() && status.ok(); ++i) status = StepWalk(index, walks[i]);
  return status;
}

absl::Status BasisReader::StepWalk(LogIndex index, LineWalk* walk) {
  while (walk->next.index == index) {
    const absl::StatusOr<EntryLines::Line> found = lines_.At(walk->next.slot);
    if (!found.ok()) return found.status();
    const Posting& line = found->posting;
    if (found->committed_at > walk->at)
      (line.side == Side::kDebit ? walk->totals.debits : walk->totals.credits) -= line.amount;
    walk->next = line.older_until > walk->at ? line.previous : PostingPlace{};
  }
  if (walk->next.index != LogIndex{}) walks_[walk->next.index].push_back(walk);
  return absl::OkStatus();
}

}  // namespace

Task<absl::StatusOr<SettlementsAnswer>> ReadSettlementBases(NodeContext* node, Reader* reader,
                                                            SettlementsQuestion question, Deadline deadline) {
  BasisReader bases(*node, *reader, std::move(question), deadline);
  absl::StatusOr<SettlementsAnswer> answer = co_await bases.Read();
  co_return answer;
}

void NameCoveringSettlements(ShardMachine& machine, const LedgerKey& account,
                             std::span<StatementLine> lines) {
  std::string key;
  AppendLedgerKey(&key, account.ledger, account.id);
  const LogTime cut = machine.settlements().Find(key).cut;
  SettlementTable::Range range;
  for (StatementLine& line : lines) {
    const LogTime at = line.line.key.committed_at;
    if (at > cut || !line.of_settlement.empty()) continue;
    if (!range.Covers(at))
      range = machine.settlements().FindRange(key, at).value_or(SettlementTable::Range{});
    line.settlement = range.id;
  }
}

}  // namespace paxledger
