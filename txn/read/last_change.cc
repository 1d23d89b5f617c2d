#include "txn/read/last_change.h"

#include <algorithm>
#include <vector>

#include "base/async/join.h"
#include "base/mark.h"

namespace paxledger {
namespace {

constexpr size_t kEventsPerPage = 1024;

absl::Status ShardWasReplaced() {
  return absl::UnavailableError("the shard was moved or reloaded during the read");
}

}  // namespace

Task<absl::StatusOr<TrialBalance>> LastChangeReader::ReadHere(TrialBalanceQuestion question,
                                                              Deadline deadline) {
  const ShardId shard = question.shard;
  const absl::Status reached = co_await node_.Reach(shard, deadline);
  if (!reached.ok()) co_return reached;
  if (!node_.Hosts(shard)) co_return ShardWasReplaced();
  // A transaction is acknowledged before it is finished. Only the Finish writes its event and raises this shard's clock.
  const absl::Status finished =
      co_await settler_.FinishDecided(shard, node_.machine(shard).DoubtsAtHome(question.ledger), deadline);
  if (!finished.ok()) co_return finished;
  if (!node_.Hosts(shard)) co_return ShardWasReplaced();
  const LogTime clock = node_.machine(shard).clock();
  if (!node_.IsAhead(clock)) co_return TrialBalance{clock, {}};

  // Scheduled transfers and expiries leave no trace in an account's statement, and opening an account has no event.
  const absl::StatusOr<LogTime> committed = co_await LastCommit(question, deadline);
  if (!committed.ok()) co_return committed.status();
  absl::StatusOr<TrialBalance> changed = co_await accounts_.SumHere(std::move(question), deadline);
  if (changed.ok() && changed->at < *committed) {
    Mark("snapshot.commit_without_line_ahead");
    changed->at = *committed;
  }
  co_return changed;
}

Task<absl::StatusOr<LogTime>> LastChangeReader::LastCommit(TrialBalanceQuestion question, Deadline deadline) {
  const ShardId shard = question.shard;
  const ShardMachine& machine = node_.machine(shard);
  const absl::StatusOr<Outbox::Place> start = machine.outbox().Seek(question.at);
  if (!start.ok()) co_return start.status();
  const LogTime trimmed_until = std::min(start->gone_until, machine.clock());
  const std::pair key(shard, question.ledger);
  Scan scan = scans_[key];
  if (scan.generation != machine.generation() || start->from < scan.from || start->from > scan.next)
    scan = {machine.generation(), start->from, start->from};
  const auto read_page = [&] { return ReadPage(shard, question.ledger, &scan); };
  while (!deadline.Passed(node_.now_us())) {
    const absl::StatusOr<bool> has_more = co_await node_.history().Read(shard, deadline, read_page);
    if (!has_more.ok()) co_return has_more.status();
    scans_[key] = scan;
    if (!*has_more) co_return std::max(scan.latest, trimmed_until);
    co_await LetOthersRun(*node_.ports().executor);
  }
  co_return absl::DeadlineExceededError("the events of a shard whose time is ahead were not read in time");
}

absl::StatusOr<bool> LastChangeReader::ReadPage(ShardId shard, std::string_view ledger, Scan* scan) {
  if (!node_.Hosts(shard) || scan->generation == 0 || node_.machine(shard).generation() != scan->generation)
    return ShardWasReplaced();
  const Outbox& outbox = node_.machine(shard).outbox();
  if (scan->next >= outbox.tail()) return false;
  if (scan->next < outbox.head()) return absl::UnavailableError("events were trimmed during the read");
  const absl::StatusOr<std::vector<OutboxEvent>> events = outbox.Read(scan->next, kEventsPerPage);
  if (!events.ok()) return events.status();
  for (const OutboxEvent& event : *events) {
    if (event.ledger == ledger && !event.notice.any())
      scan->latest = std::max(scan->latest, event.committed_at);
  }
  const bool is_full = events->size() == kEventsPerPage;
  scan->next = is_full ? QueuePosition{events->back().at.batch, events->back().at.item + 1} : outbox.tail();
  return is_full;
}

}  // namespace paxledger
