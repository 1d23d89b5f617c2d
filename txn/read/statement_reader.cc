#include "txn/read/statement_reader.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "ledger/encoding.h"
#include "txn/read/settlement_reader.h"
#include "txn/shard/placement.h"
#include "txn/write/body_reader.h"

namespace paxledger {
namespace {

constexpr size_t kLinesPerStep = 32;

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }
/// The accounts of a transfer, seen from one of them.
struct Ends {
  std::string_view own;
  std::string_view own_ledger;
  std::string_view other;
  std::string_view other_ledger;
};
Ends EndsOf(const TransactionView& transaction, const TransferView& transfer, Side side) {
  Ends ends{transfer.debit_account, DebitLedger(transfer, transaction.ledger), transfer.credit_account,
            CreditLedger(transfer, transaction.ledger)};
  if (side == Side::kCredit) {
    std::swap(ends.own, ends.other);
    std::swap(ends.own_ledger, ends.other_ledger);
  }
  return ends;
}

absl::Status TooLate() { return absl::DeadlineExceededError("the statement could not be read in time"); }

}  // namespace

Task<absl::StatusOr<StatementPage>> StatementReader::Read(StatementRequest request, ReadMode mode,
                                                          LogTime after, Deadline deadline) {
  ShardId shard = ShardOfAccount(request.account.ledger, request.account.id, node_.shards());
  if (mode == ReadMode::kSnapshot) mode = ReadMode::kStrong;  // a statement is a snapshot in any case
  if (!node_.Hosts(shard)) {
    absl::StatusOr<StatementPage> page =
        co_await node_.remote().Ask(shard, StatementQuestion{std::move(request), mode, after}, deadline);
    co_return page;
  }
  ShardMachine& machine = node_.machine(shard);
  if (mode == ReadMode::kLocal && machine.clock() >= after) {
    LogTime closed = machine.ClosedUntil(request.account);
    int64_t staleness_us = std::max<int64_t>(node_.wall_us() - closed.value, 0);
    absl::StatusOr<StatementPage> page = co_await ReadHere(shard, std::move(request), closed, deadline);
    if (page.ok()) page->staleness_us = staleness_us;
    co_return page;
  }
  absl::StatusOr<LogTime> closed = co_await reader_.CloseAccount(request.account, after, deadline);
  if (!closed.ok()) co_return closed.status();
  absl::StatusOr<StatementPage> page = co_await ReadHere(shard, std::move(request), *closed, deadline);
  co_return page;
}

Task<absl::StatusOr<StatementPage>> StatementReader::ReadHere(ShardId shard, StatementRequest request,
                                                              LogTime closed, Deadline deadline) {
  if (!node_.Hosts(shard)) co_return MovedAway();
  const LedgerKey key = request.account;
  const Account* account = node_.machine(shard).FindAccount(key);
  if (account == nullptr) co_return absl::NotFoundError("no such account");
  StatementPage page;
  page.spec = account->spec;
  page.closed_until = closed;
  StatementRange range{request.from, std::min(request.until, closed), request.order, std::move(request.after),
                       request.limit};
  std::optional<StatementScan> scan = node_.machine(shard).ScanStatement(key, std::move(range));
  if (!scan.has_value()) co_return absl::NotFoundError("no such account");
  while (true) {
    if (!node_.Hosts(shard)) co_return MovedAway();
    absl::StatusOr<StatementScan::Progress> progress =
        co_await node_.history().StepStatement(shard, &*scan, kLinesPerStep, deadline);
    if (!progress.ok()) co_return progress.status();
    if (*progress == StatementScan::Progress::kDone) break;
    if (deadline.Passed(node_.now_us())) co_return TooLate();
    co_await YieldIfDue(*node_.ports().executor);
  }
  page.has_more = scan->has_more();
  absl::Status bodies =
      co_await ReadBodies(shard, &key, scan->TakeLines(), &page, deadline,
                          request.with_metadata ? LineMetadata::kIncluded : LineMetadata::kOmitted);
  if (!bodies.ok()) co_return bodies;
  co_return page;
}

Task<absl::Status> StatementReader::ReadBodies(ShardId shard, const LedgerKey* account,
                                               std::vector<LedgerLine> lines, StatementPage* page,
                                               Deadline deadline, LineMetadata metadata) {
  BodyReader bodies(node_, shard);
  page->lines.reserve(lines.size());
  for (LedgerLine& line : lines) {
    absl::StatusOr<const TransactionView*> body = bodies.Read(line.body_at, line.command);
    if (absl::IsUnavailable(body.status()) || absl::IsDataLoss(body.status())) {
      // The bodies of a quiet account lie in different blocks of the archive, which can be fetched at the same time.
      std::vector<LogIndex> ahead;
      for (size_t i = page->lines.size(); i < lines.size(); ++i) ahead.push_back(lines[i].body_at);
      co_await node_.history().FetchAhead(shard, Series::kJournal, std::move(ahead), deadline);
      absl::Status fetched = co_await bodies.Fetch(line.body_at, deadline);
      if (!fetched.ok()) co_return fetched;
      body = bodies.Read(line.body_at, line.command);
    }
    if (!body.ok()) co_return body.status();
    const TransactionView& transaction = **body;
    if (transaction.id != line.key.transaction || line.key.transfer >= transaction.transfers.size())
      co_return absl::DataLossError("a statement line refers to a transfer that is not in its transaction");
    const TransferView& transfer = transaction.transfers[line.key.transfer];
    const Ends ends = EndsOf(transaction, transfer, line.side);
    if (ends.own_ledger != account->ledger || ends.own != account->id)
      co_return absl::DataLossError("a statement line refers to a transfer between other accounts");
    StatementLine& out = page->lines.emplace_back();
    out.transfer_id = transfer.id.empty()
                          ? DerivedTransferId(transaction.id, line.key.transfer, transaction.transfers.size())
                          : std::string(transfer.id);
    out.counterpart = std::string(ends.other);
    out.ledger = std::string(transaction.ledger);
    if (ends.other_ledger != ends.own_ledger) out.counterpart_ledger = std::string(ends.other_ledger);
    out.effective_at_us = transfer.effective_at_us;
    out.effective_on = transfer.extras->effective_on;
    out.concerns = transfer.extras->concerns;
    out.name = transfer.extras->name;
    out.code = std::string(transfer.code);
    out.reference = std::string(transfer.reference);
    if (metadata == LineMetadata::kIncluded) out.metadata = std::string(transfer.metadata);
    out.follows = std::string(transfer.of);
    if (transfer.extras->of_settlement->side == line.side)
      out.of_settlement = IsSettlement(transaction) ? transaction.id : transfer.extras->of_settlement->id;
    out.line = std::move(line);
    if (!node_.ports().executor->IsSliceOver()) continue;
    if (deadline.Passed(node_.now_us())) co_return TooLate();
    co_await LetOthersRun(*node_.ports().executor);
  }
  if (!node_.Hosts(shard)) co_return MovedAway();
  NameCoveringSettlements(node_.machine(shard), *account, std::span(page->lines).last(lines.size()));
  co_return absl::OkStatus();
}

Task<absl::StatusOr<HoldsPage>> StatementReader::HoldsHere(HoldsRequest request, Deadline deadline) {
  const LedgerKey key{request.ledger, request.account};
  const ShardId shard = ShardOfAccount(key.ledger, key.id, node_.shards());
  absl::StatusOr<HoldsPage> page;
  const std::function<void()> copy = [&] { page = HoldsNow(request, shard); };
  if (request.mode == ReadMode::kStrong && node_.strict()) {
    const absl::Status settled = co_await reader_.CopySettled(key, copy, deadline);
    if (!settled.ok()) co_return settled;
  } else {
    const absl::StatusOr<LogTime> closed = co_await reader_.CloseAccount(key, LogTime{}, deadline);
    if (!closed.ok()) co_return closed.status();
    if (!node_.Hosts(shard)) co_return MovedAway();
    copy();
    if (!page.ok()) co_return page;
    const absl::Status released = co_await reader_.ReleaseDeclined(key, &page->account, deadline);
    if (!released.ok()) co_return released;
  }
  if (!node_.Hosts(shard)) co_return MovedAway();
  if (!page.ok()) co_return page;
  const absl::Status added = co_await AddExpiries(shard, &page->holds, deadline);
  if (!added.ok()) co_return added;
  co_return page;
}

Task<absl::Status> StatementReader::AddExpiries(ShardId shard, std::vector<OpenHold>* holds,
                                                Deadline deadline) {
  std::map<ShardId, std::vector<OpenHold*>> elsewhere;
  for (OpenHold& open : *holds) {
    const LedgerKey debit = SplitLedgerKey(open.hold.debit_account);
    const ShardId owner = ShardOfAccount(debit.ledger, debit.id, node_.shards());
    if (owner != shard) elsewhere[owner].push_back(&open);
  }
  for (const auto& [owner, some] : elsewhere) {
    FollowUpsQuestion question{owner, {}};
    for (const OpenHold* open : some) question.transfers.push_back(open->key);
    const absl::StatusOr<FollowUpsAnswer> answer =
        co_await AskShard(node_, owner, std::move(question), deadline);
    if (!answer.ok()) co_return answer.status();
    if (answer->follow_ups.size() != some.size())
      co_return absl::UnavailableError("another node sent a response that does not match the request");
    for (size_t i = 0; i < some.size(); ++i)
      some[i]->hold.expires_at = answer->follow_ups[i].value_or(FollowUp{}).expires_at;
  }
  co_return absl::OkStatus();
}

absl::StatusOr<HoldsPage> StatementReader::HoldsNow(const HoldsRequest& request, ShardId shard) {
  const LedgerKey key{request.ledger, request.account};
  ShardMachine& machine = node_.machine(shard);
  const Account* account = machine.FindAccount(key);
  if (account == nullptr) return absl::NotFoundError("no such account");
  HoldsPage page{{*account, machine.clock(), 0}, {}, false};
  for (auto& [hold, row] : machine.HoldsOn(key, request.after, request.limit + 1))
    page.holds.push_back({std::move(hold), std::move(row)});
  page.has_more = page.holds.size() > request.limit;
  if (page.has_more) page.holds.pop_back();
  return page;
}

}  // namespace paxledger
