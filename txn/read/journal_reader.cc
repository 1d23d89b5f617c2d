#include "txn/read/journal_reader.h"

#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

}  // namespace

Task<absl::StatusOr<std::string>> JournalReader::Read(AuditPageRequest request, Deadline deadline) {
  const ShardId shard = request.shard;
  const bool is_elsewhere =
      !request.data_centre.empty() && request.data_centre != node_.options().data_centre;
  if ((is_elsewhere || request.part >= AuditPageRequest::Part::kIndexList) &&
      !IsActive(Feature::kOrderTerms, node_.level()))
    co_return absl::UnimplementedError("this needs format level 13: finish the upgrade first");
  // Another replica would respond in the place of one that does not serve.
  if (!is_elsewhere && !request.data_centre.empty() && node_.HasState(shard) && !node_.Hosts(shard))
    co_return absl::UnavailableError("the replica of the shard does not serve");
  const bool of_sums = request.part >= AuditPageRequest::Part::kClassTotals;
  Task<absl::StatusOr<AuditPage>> reading = is_elsewhere || !node_.HasState(shard)
                                                ? Ask(std::move(request), deadline)
                                            : of_sums ? AskShard(node_, shard, std::move(request), deadline)
                                                      : ReadHere(std::move(request), deadline);
  absl::StatusOr<AuditPage> page = co_await std::move(reading);
  if (!page.ok()) co_return page.status();
  co_return std::move(page->bytes);
}

// An audit is of one data centre: what another says takes the place of that only where there is no answer, not where it is slow.
Task<absl::StatusOr<AuditPage>> JournalReader::Ask(AuditPageRequest request, Deadline deadline) {
  const std::vector<ReplicaId> hosts = node_.remote().HostsOf(request.shard);
  const std::string data_centre =
      request.data_centre.empty() ? node_.options().data_centre : request.data_centre;
  absl::Status failure =
      absl::UnavailableError(absl::StrCat("no replica of the shard responds in data centre ", data_centre));
  for (ReplicaId host : hosts) {
    const NodeEntry* node = registrar_.directory().Find(host);
    if (node == nullptr || node->data_centre != data_centre) continue;
    absl::StatusOr<AuditPage> page = co_await node_.remote().AskAt(host, request, deadline);
    if (page.ok()) co_return page;
    failure = page.status();
  }
  if (!request.data_centre.empty()) co_return failure;
  absl::StatusOr<AuditPage> page = co_await node_.remote().Ask(request.shard, request, deadline);
  co_return page;
}

PageOrigin JournalReader::OriginOf(ShardId shard) const {
  return {node_.options().cluster_id, node_.options().data_centre, node_.shards(), shard};
}

Task<absl::StatusOr<AuditPage>> JournalReader::ReadHere(AuditPageRequest request, Deadline deadline) {
  const ShardId shard = request.shard;
  if (!node_.HasState(shard)) co_return MovedAway();
  AuditPage page;
  if (request.part == AuditPageRequest::Part::kAccounts) {
    page.bytes = AccountsPage(OriginOf(shard), node_.machine(shard), request.after, request.limit);
    co_return page;
  }
  const LogIndex last = node_.machine(shard).applied();
  LogIndex index{request.from.value == 0 ? 1 : request.from.value};
  AppendJournalHead(OriginOf(shard), node_.machine(shard), index, &page.bytes);
  for (size_t n = 0; n < request.limit && index <= last; ++n, index = Next(index)) {
    if (page.bytes.size() >= limits::kAuditPageBytesMax) break;
    absl::StatusOr<SharedBytes> value = node_.replica().ReadEntry(shard, index);
    if (!value.ok()) {
      value = co_await node_.replica().FetchEntry(shard, index, deadline);
      if (!value.ok()) co_return value.status();
      if (!node_.HasState(shard)) co_return MovedAway();
    }
    absl::StatusOr<std::string> row = co_await node_.history().ReadEntryRow(shard, index, deadline);
    if (!row.ok()) co_return row.status();
    AppendJournalEntry(**value, *row, &page.bytes);
    co_await YieldIfDue(*node_.ports().executor);
    if (!node_.HasState(shard)) co_return MovedAway();
  }
  co_return page;
}

}  // namespace paxledger
