#include "txn/index/index_audit.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/mark.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

namespace {

constexpr size_t kLedgersPerList = 200;
constexpr int64_t kFinishInFlightUs = 5'000'000;
constexpr size_t kProbeStepsPerPage = 1000;
constexpr size_t kProbeStepsPerTurn = 4;

absl::Status ReplicaIsAway() { return absl::UnavailableError("this node does not serve the shard now"); }

}  // namespace

Task<absl::StatusOr<AuditPage>> IndexAudit::Serve(AuditPageRequest request, Deadline deadline) {
  if (request.part == AuditPageRequest::Part::kIndexList) return List(std::move(request), deadline);
  return request.part == AuditPageRequest::Part::kIndexProbes ? Probe(std::move(request), deadline)
                                                              : Rebuild(std::move(request), deadline);
}

AuditPage IndexAudit::BeginPage(ShardId shard, PageKind kind) {
  const ShardMachine& machine = node_.machine(shard);
  const DigestsAtIndex digests = machine.digests();
  const PageOrigin origin{node_.options().cluster_id, node_.options().data_centre, node_.shards(), shard};
  AuditPage page;
  AppendPageHead({origin, digests.index, machine.clock(), digests.journal, digests.state}, kind, &page.bytes);
  return page;
}

std::string IndexAudit::EncodeRules(ShardId shard, const std::string& ledger) {
  const LedgerRules& rules = node_.machine(shard).rules().Of(ledger).rules;
  LedgerRules indexed;
  indexed.version = rules.version;
  indexed.calendar = rules.calendar;
  indexed.search = rules.search;
  std::string bytes;
  ByteWriter out(&bytes);
  if (rules.version > 0) WriteLedgerRules(out, indexed);
  return bytes;
}

void IndexAudit::AppendDataCentres(ShardId shard, ByteWriter& out) {
  const std::vector<ReplicaId> up = node_.remote().HostsOf(shard);
  std::map<std::string, bool> reachable{{node_.options().data_centre, true}};
  for (const ReplicaId member : node_.replica().MembersOf(shard).members) {
    if (const NodeEntry* entry = registrar_.directory().Find(member))
      reachable[entry->data_centre] |= std::ranges::count(up, member) > 0;
  }
  out.Varint(reachable.size());
  for (const auto& [name, is_up] : reachable) {
    out.Bytes(name);
    out.U8(is_up ? 1 : 0);
  }
}

Task<absl::StatusOr<AuditPage>> IndexAudit::List(AuditPageRequest request, Deadline deadline) {
  const ShardId shard = request.shard;
  absl::StatusOr<LogTime> closed = ReplicaIsAway();
  if (request.after.empty() && node_.Hosts(shard))
    closed = co_await reader_.CloseShard(
        shard, LogTime{}, Deadline{std::min(deadline.monotonic_us, node_.now_us() + kFinishInFlightUs)});
  if (!node_.HasState(shard)) co_return ReplicaIsAway();
  std::set<std::string> ledgers;
  const RulesTable::All& all = node_.machine(shard).rules().all();
  for (auto at = all.upper_bound(request.after); at != all.end() && ledgers.size() < kLedgersPerList; ++at) {
    if (IsShardOfLedger(shard, at->first, node_.shards())) ledgers.insert(at->first);
  }
  ledgers.merge(indexer_.Ledgers(shard, request.after + '\0', kLedgersPerList));
  while (ledgers.size() > kLedgersPerList) ledgers.erase(std::prev(ledgers.end()));

  AuditPage page = BeginPage(shard, PageKind::kIndexList);
  ByteWriter out(&page.bytes);
  // A shard that has been idle since an upgrade to level 7 has not begun its backfill.
  const ShardMachine& machine = node_.machine(shard);
  const bool awaits_backfill = machine.applied() != LogIndex{} && machine.strict_since() == LogTime{};
  if (awaits_backfill && node_.strict()) Mark("audit.shard_idle_since_upgrade");
  const bool has_all_lookups = !awaits_backfill && machine.lookups_missing_until() == LogIndex{};
  for (const bool flag : {closed.ok(), has_all_lookups, ledgers.size() == kLedgersPerList})
    out.U8(flag ? 1 : 0);
  AppendDataCentres(shard, out);
  for (const std::string& ledger : ledgers) {
    const std::optional<IndexHead> search = indexer_.HeadOf(shard, {IndexKind::kWords, ledger});
    out.Bytes(ledger);
    out.Bytes(EncodeRules(shard, ledger));
    out.U8(indexer_.HeadOf(shard, {IndexKind::kDays, ledger}).has_value() ? 1 : 0);
    out.U8(search.has_value() ? 1 : 0);
    out.Varint(search.value_or(IndexHead()).Of(Collection::kRefused).documents);
  }
  co_return page;
}

Task<absl::StatusOr<IndexView>> IndexAudit::Open(ShardId shard, const IndexProbes* request,
                                                 Deadline deadline) {
  if (!node_.Hosts(shard)) co_return ReplicaIsAway();
  if (node_.machine(shard).applied() < request->as_of)
    co_return absl::UnavailableError("the replica is behind the audit");
  if (request->index != AuditPageRequest::kTransferIndex) {
    const IndexName name{static_cast<IndexKind>(request->index), request->ledger};
    if (!indexer_.HeadOf(shard, name).has_value())
      co_return absl::NotFoundError("an index is gone, or is being rebuilt");
    absl::StatusOr<IndexView> view = co_await indexer_.Reach(shard, name, deadline);
    co_return view;
  }
  // Its newest rows reach the disk with a checkpoint, and so do those that the backfill has added for older entries.
  if (node_.machine(shard).lookups_checkpointed() < request->as_of) {
    const Completion<bool> written(*node_.ports().executor);
    node_.machine(shard).Checkpoint([written] { written.Set(true); });
    const bool done = co_await written;
    if (!done || !node_.Hosts(shard) || node_.machine(shard).lookups_checkpointed() < request->as_of)
      co_return ReplicaIsAway();
  }
  IndexView view{node_.ports().engine->Snapshot(),
                 "",
                 {.at = node_.machine(shard).applied(), .clock = node_.machine(shard).clock()}};
  AppendBigEndian32(&view.prefix, shard.value);
  view.prefix.push_back(static_cast<char>(TableRow::kLookup));
  co_return view;
}

Task<absl::StatusOr<AuditPage>> IndexAudit::Probe(AuditPageRequest request, Deadline deadline) {
  const std::optional<IndexProbes> decoded = DecodeIndexProbes(request.probes);
  if (!decoded.has_value()) co_return absl::InvalidArgumentError("the body is not a list of index probes");
  const IndexProbes& probes = *decoded;
  const absl::StatusOr<IndexView> view = co_await Open(request.shard, &probes, deadline);
  if (!view.ok()) co_return view.status();
  AuditPage page = BeginPage(request.shard, PageKind::kIndexProbes);
  ByteWriter out(&page.bytes);
  out.Bytes(EncodeRules(request.shard, probes.ledger));

  const int64_t until_us = node_.now_us() + (deadline.monotonic_us - node_.now_us()) / 4;
  std::vector<ProbeSum> sums(1);
  sums.back().resume = probes.resume;
  for (size_t steps = 1;; ++steps) {
    const absl::Status stepped = StepProbe(*view, probes, probes.probes[sums.size() - 1], &sums.back());
    if (!stepped.ok()) sums.back() = {0, 1, {}, {}, {}};  // no range has this sum, so the audit fails
    const bool is_done = sums.back().resume.empty();
    if ((is_done && sums.size() == probes.probes.size()) || steps == kProbeStepsPerPage ||
        node_.now_us() >= until_us)
      break;
    if (is_done) sums.emplace_back();
    if (!is_done || steps % kProbeStepsPerTurn == 0) co_await LetOthersRun(*node_.ports().executor);
  }
  out.Bytes(sums.back().resume);
  for (const ProbeSum& sum : sums) {
    out.Varint(sum.rows);
    out.U64(sum.checksum);
    if (probes.index != static_cast<uint32_t>(IndexKind::kDays)) continue;
    for (const Amount amount :
         {sum.opening.debits, sum.opening.credits, sum.closing.debits, sum.closing.credits})
      out.U128(amount);
  }
  co_return page;
}

Task<bool> IndexAudit::PeerHasState(ShardId shard, Deadline deadline) {
  const AuditPageRequest list{AuditPageRequest::Part::kIndexList, shard, {}, ""};
  const std::vector<ReplicaId> hosts = node_.remote().HostsOf(shard);
  for (const ReplicaId host : hosts) {
    if (host == node_.options().self) continue;
    const absl::StatusOr<AuditPage> page = co_await node_.remote().AskAt(host, list, deadline);
    if (page.ok()) co_return true;
  }
  co_return false;
}

Task<absl::StatusOr<AuditPage>> IndexAudit::Rebuild(AuditPageRequest request, Deadline deadline) {
  const ShardId shard = request.shard;
  if (!node_.Hosts(shard)) co_return ReplicaIsAway();
  if (request.index == AuditPageRequest::kTransferIndex) {
    // Entries write this index as they are applied, so it is replaced together with the state.
    const bool can_copy = co_await PeerHasState(shard, deadline);
    if (!can_copy)
      co_return absl::UnavailableError("this index is copied from another replica, and none responds");
    if (!node_.HasState(shard)) co_return ReplicaIsAway();
    node_.replica().ReplaceState(shard,
                                 absl::DataLossError("an operator asked to rebuild the transfer index"));
    co_return AuditPage();
  }
  const auto kind = static_cast<IndexKind>(request.index);
  const std::string end = PrefixEnd(request.after + '!');
  for (const std::string& ledger : indexer_.Ledgers(shard, request.after, kLedgersPerList)) {
    if (ledger < end && indexer_.HeadOf(shard, {kind, ledger}).has_value())
      indexer_.Rebuild(shard, {kind, ledger});
  }
  // An index has no head while its rebuild deletes the old rows.
  if (!indexer_.HasRequest(shard, {kind, request.after}, end))
    co_return absl::NotFoundError("this replica has no such index: no read has needed it yet");
  co_return AuditPage();
}

}  // namespace paxledger
