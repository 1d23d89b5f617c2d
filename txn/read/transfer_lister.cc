#include "txn/read/transfer_lister.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "base/text/fields.h"
#include "ledger/payments/order_terms.h"
#include "txn/context/ledger_lookup.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

std::string TransactionOf(const std::string& transfer_id) {
  return transfer_id.substr(0, transfer_id.find('~'));
}

/// A shard indexes its older transfers at its first entry of level 7, so an idle shard gets such an entry here. Scheduled transfers are
/// indexed at once. A backfill then adds holds, voids and transfers of other ledgers.
/// Errors: kFailedPrecondition  the backfill takes longer than a request should wait
Task<absl::Status> AwaitOlderLookups(NodeContext& node, ShardId shard, LookupKind kind, Deadline deadline) {
  using enum LookupKind;
  constexpr int64_t kWaitUs = 1'000'000;
  const bool needs_backfill = kind == kAccount || kind == kCode || kind == kReference;
  if (!node.strict() || (!needs_backfill && kind != kOpenPlans)) co_return absl::OkStatus();
  const int64_t until_us = std::min(node.now_us() + kWaitUs, deadline.monotonic_us);
  while (node.Hosts(shard) && node.machine(shard).applied() != LogIndex{}) {
    if (node.machine(shard).strict_since() == LogTime{}) {
      const absl::Status raised =
          co_await node.RaiseClock(shard, LogTime{node.machine(shard).clock().value + 1}, deadline);
      if (!raised.ok()) co_return raised;
    } else if (!needs_backfill || node.machine(shard).lookups_missing_until() == LogIndex{}) {
      break;
    } else if (node.now_us() >= until_us) {
      co_return absl::FailedPreconditionError("transfers from before the upgrade are not in this list yet");
    } else {
      co_await SleepFor(*node.ports().executor, absl::Milliseconds(20));
    }
  }
  co_return absl::OkStatus();
}

bool Fits(const TransferListRequest& request, const TransferRead& of, size_t i) {
  if (of.result.state != TransactionState::kCommitted || i >= of.transaction.transfers.size()) return false;
  const Transfer& transfer = of.transaction.transfers[i];
  const LedgerKey account{request.ledger, request.account};
  const bool touches = request.account.empty() || DebitKey(of.transaction, transfer) == account ||
                       CreditKey(of.transaction, transfer) == account;
  return touches && transfer.kind != TransferKind::kPlan &&
         (request.code.empty() || transfer.code == request.code) &&
         (request.reference.empty() || transfer.reference == request.reference) &&
         (!request.status.has_value() || ListedStatus(of, i) == *request.status);
}

/// Unused standby legs are left out, so a leg can come earlier than its id says.
size_t NumberOfLeg(const Transaction& transaction, const std::string& id) {
  size_t n =
      std::min<size_t>(ParseUint64(id.substr(id.find('~') + 1)).value_or(0), transaction.transfers.size());
  while (n > 0 && (n == transaction.transfers.size() || LegId(transaction, n) != id)) --n;
  return n;
}

bool OnlyOpenHolds(const TransferListRequest& request) {
  return request.reference.empty() && request.status == FollowUpStatus::kHeld;
}

bool IsInLedger(const std::string& ledger, const Transaction& transaction, const Transfer& leg) {
  return transaction.ledger == ledger || DebitKey(transaction, leg).ledger == ledger ||
         CreditKey(transaction, leg).ledger == ledger;
}

LedgerKey TransactionAt(const TransferListRequest& request, const LineKey& place) {
  return {place.ledger.empty() ? request.ledger : place.ledger, TransactionOf(place.transaction)};
}

bool OnlyOpenPlans(const TransferListRequest& request) {
  return request.status == FollowUpStatus::kPlanned && request.account.empty() && request.code.empty() &&
         request.reference.empty();
}

/// Some of the open plans that debit or credit an account of the ledger. There is no next page. From level 14 on.
Task<absl::StatusOr<TransferPage>> ListSomePlans(NodeContext& node, FollowUps& follow_ups,
                                                 TransferListRequest request, Deadline deadline) {
  const TransferIndex::Range range{request.ledger, LookupKind::kOpenPlans, "", {}, request.limit};
  const absl::StatusOr<std::vector<LineKey>> places = co_await LookUpInLedger(node, range, deadline);
  if (!places.ok()) co_return places.status();
  std::vector<LedgerKey> plans;
  for (const LineKey& place : *places) {
    if (plans.size() < request.limit) plans.push_back(TransactionAt(request, place));
  }
  const auto reads = co_await ReadListed(follow_ups, std::move(plans), deadline);
  if (!reads.ok()) co_return reads.status();
  TransferPage page;
  for (const std::shared_ptr<TransferRead>& read : *reads) page.transfers.push_back({read, 0});
  co_return page;
}

/// A page of the open holds with one reference. The index has no standby legs, so they are found through the booked legs of their order,
/// and listed after those.
class HoldsOfReference {
 public:
  HoldsOfReference(const TransferListRequest& request, TransferPage page)
      : request_(request), page_(std::move(page)) {}

  /// `place` is that of a leg of `read`.
  void Add(LineKey place, const std::shared_ptr<TransferRead>& read) {
    const Transaction& order = read->transaction;
    if (order.transfers.empty()) return;
    if (place.transfer < order.transfers.size() && !IsStandby(order.transfers[place.transfer]))
      AddIfListed(place, {read, place.transfer});
    if (!IsStandby(order.transfers.back()) || !IsLastIndexed(order, place.transfer)) return;
    for (size_t i = 0; i < order.transfers.size(); ++i) {
      const Transfer& leg = order.transfers[i];
      if (!IsStandby(leg) || !IsInLedger(request_.ledger, order, leg)) continue;
      place.transfer = static_cast<uint32_t>(ParseUint64(leg.id.substr(leg.id.find('~') + 1)).value_or(0));
      AddIfListed(place, {read, i});
    }
  }

  TransferPage Take() && {
    LineKey last;
    for (auto& [place, listed] : holds_) {
      if (page_.transfers.size() == request_.limit) {
        page_.has_more = true;
        page_.next = std::move(last);
        break;
      }
      page_.transfers.push_back(std::move(listed));
      last = place;
    }
    return std::move(page_);
  }

 private:
  bool IsLastIndexed(const Transaction& order, size_t number) const {
    for (size_t i = number + 1; i < order.transfers.size() && !IsStandby(order.transfers[i]); ++i) {
      const Transfer& leg = order.transfers[i];
      if (leg.reference == request_.reference && IsInLedger(request_.ledger, order, leg)) return false;
    }
    return true;
  }

  void AddIfListed(const LineKey& place, ListedTransfer listed) {
    const bool is_on_page = request_.after < place && (!page_.has_more || place <= page_.next);
    if (is_on_page && Fits(request_, *listed.of, listed.transfer)) holds_.emplace(place, std::move(listed));
  }

  const TransferListRequest& request_;
  TransferPage page_;
  std::map<LineKey, ListedTransfer> holds_;
};

}  // namespace

FollowUpStatus ListedStatus(const TransferRead& read, size_t transfer) {
  if (transfer >= read.follow_ups.size()) return FollowUpStatus::kPosted;
  const std::optional<FollowUp>& follow_up = read.follow_ups[transfer];
  if (!follow_up.has_value() || follow_up->status == FollowUpStatus::kReversed ||
      follow_up->status == FollowUpStatus::kRefunded)
    return FollowUpStatus::kPosted;
  return follow_up->status;
}

Task<absl::StatusOr<TransferPage>> TransferLister::List(TransferListRequest request, Deadline deadline) {
  if (OnlyOpenPlans(request)) {
    absl::StatusOr<TransferPage> plans =
        co_await ListSomePlans(node_, follow_ups_, std::move(request), deadline);
    co_return plans;
  }
  const bool holds = OnlyOpenHolds(request);
  const bool by_account = request.reference.empty() && !holds && !request.account.empty();
  if (!holds && !by_account && request.reference.empty() && request.code.empty())
    co_return absl::InvalidArgumentError("name an account, a code, a reference, or status=pending");
  absl::StatusOr<Found> found = Found{};
  if (by_account) {
    found = co_await FindOnAccount(request, deadline);
  } else {
    found = co_await FindOnShards(request, deadline);
  }
  if (!found.ok()) co_return found.status();

  co_await YieldIfDue(*node_.ports().executor);
  std::vector<LedgerKey> transactions;
  transactions.reserve(found->places.size());
  for (const LineKey& place : found->places) transactions.push_back(TransactionAt(request, place));
  const auto reads = co_await ReadListed(follow_ups_, std::move(transactions), deadline);
  if (!reads.ok()) co_return reads.status();
  TransferPage page;
  page.has_more = found->has_more || reads->size() < found->places.size();
  found->places.resize(reads->size());
  if (!found->places.empty()) page.next = found->places.back();
  if (!holds && request.status == FollowUpStatus::kHeld) {
    // The previous page may have ended before the standby legs of its last order.
    std::vector<LedgerKey> previous;
    if (!request.after.transaction.empty()) previous.push_back(TransactionAt(request, request.after));
    const auto continued = co_await ReadListed(follow_ups_, std::move(previous), deadline);
    if (!continued.ok()) co_return continued.status();
    HoldsOfReference listed(request, std::move(page));
    if (!continued->empty()) listed.Add(request.after, continued->front());
    for (size_t i = 0; i < found->places.size(); ++i) {
      co_await YieldIfDue(*node_.ports().executor);
      listed.Add(found->places[i], (*reads)[i]);
    }
    co_return std::move(listed).Take();
  }
  for (size_t i = 0; i < found->places.size(); ++i) {
    co_await YieldIfDue(*node_.ports().executor);
    const TransferRead& read = *(*reads)[i];
    // Before level 7 the line may be of another ledger's transaction that has the same id.
    if (by_account && read.result.committed_at != found->places[i].committed_at) continue;
    const size_t transfer =
        holds ? NumberOfLeg(read.transaction, found->places[i].transaction) : found->places[i].transfer;
    if (Fits(request, read, transfer)) page.transfers.push_back({(*reads)[i], transfer});
  }
  co_return page;
}

// --- where they are -------------------------------------------------------------------------------------------------

void TransferLister::Found::KeepFirst(size_t limit) {
  if (!std::ranges::is_sorted(places)) std::ranges::sort(places);
  places.erase(std::unique(places.begin(), places.end()), places.end());
  has_more = has_more || places.size() > limit;
  if (places.size() > limit) places.resize(limit);
}

Task<absl::StatusOr<TransferLister::Found>> TransferLister::FindOnShards(TransferListRequest request,
                                                                         Deadline deadline) {
  LookupQuestion question;
  question.range.ledger = request.ledger;
  question.range.kind = request.reference.empty() ? LookupKind::kCode : LookupKind::kReference;
  if (OnlyOpenHolds(request))
    question.range.kind = node_.strict() ? LookupKind::kAllOpenHolds : LookupKind::kOpenHolds;
  question.range.value = request.reference.empty() ? request.code : request.reference;
  question.range.after = request.after;
  question.range.limit = request.limit + 1;
  Found found;
  if (OnlyOpenHolds(request) && !request.account.empty() && IsActive(Feature::kTenants, node_.level())) {
    question.range.kind = LookupKind::kOpenHoldsOfAccount;
    question.range.value = request.account;
    question.shard = ShardOfAccount(request.ledger, request.account, node_.shards());
    absl::StatusOr<LookupAnswer> holds = co_await AskShard(node_, question.shard, question, deadline);
    if (!holds.ok()) co_return holds.status();
    found.places = std::move(holds->places);
  } else {
    absl::StatusOr<std::vector<LineKey>> places = co_await LookUpInLedger(node_, question.range, deadline);
    if (!places.ok()) co_return places.status();
    found.places = *std::move(places);
  }
  found.KeepFirst(request.limit);
  co_return found;
}

Task<absl::StatusOr<LookupAnswer>> TransferLister::FindHere(LookupQuestion question, ReadScope scope) {
  const ShardId shard = question.shard;
  const absl::Status reached = co_await node_.Reach(shard, scope);
  if (!reached.ok()) co_return reached;
  const absl::Status complete = co_await AwaitOlderLookups(node_, shard, question.range.kind, scope);
  if (!complete.ok()) co_return complete;
  if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
  // What was acknowledged has its votes, and enters the index with its Finish.
  absl::Status finished =
      co_await settler_.FinishDecided(shard, node_.machine(shard).DoubtsOf(question.range), scope);
  if (!finished.ok()) co_return finished;
  if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
  const ShardMachine& machine = node_.machine(shard);
  co_return LookupAnswer{machine.FindTransfers(question.range), machine.IsLocalLedger(question.range.ledger)};
}

Task<absl::StatusOr<TransferLister::Found>> TransferLister::FindOnAccount(TransferListRequest request,
                                                                          Deadline deadline) {
  StatementRequest statement;
  statement.account = {request.ledger, request.account};
  statement.limit = request.limit;
  if (request.after.committed_at != LogTime{}) statement.after = request.after;
  absl::StatusOr<StatementPage> page =
      co_await statements_.Read(std::move(statement), ReadMode::kStrong, LogTime{}, deadline);
  if (!page.ok()) co_return page.status();
  Found found;
  found.has_more = page->has_more;
  found.places.reserve(page->lines.size());
  for (StatementLine& line : page->lines) {
    LineKey& place = found.places.emplace_back(std::move(line.line.key));
    if (node_.strict() && line.ledger != request.ledger) place.ledger = line.ledger;
  }
  if (!node_.strict()) co_return found;
  // Holds and voids post nothing, so they are not in the statement.
  LookupQuestion question{
      ShardOfAccount(request.ledger, request.account, node_.shards()),
      {request.ledger, LookupKind::kAccount, request.account, request.after, request.limit + 1}};
  absl::StatusOr<LookupAnswer> unposted = co_await AskShard(node_, question.shard, question, deadline);
  if (!unposted.ok()) co_return unposted.status();
  for (LineKey& place : unposted->places) {
    // A cursor beyond that time would pass lines that are yet to be posted.
    if (place.committed_at <= page->closed_until) found.places.push_back(std::move(place));
  }
  found.KeepFirst(request.limit);
  co_return found;
}

// --- what they are --------------------------------------------------------------------------------------------------

Task<absl::StatusOr<std::vector<std::shared_ptr<TransferRead>>>> ReadListed(FollowUps& reader,
                                                                            std::vector<LedgerKey> keys,
                                                                            Deadline deadline) {
  std::map<LedgerKey, size_t> numbers;
  std::vector<LedgerKey> distinct;
  for (const LedgerKey& key : keys) {
    if (numbers.try_emplace(key, distinct.size()).second) distinct.push_back(key);
  }
  absl::StatusOr<std::vector<TransferRead>> reads =
      co_await reader.ReadMany(std::move(distinct), limits::kListPageBytesMax, deadline);
  if (!reads.ok()) co_return reads.status();
  const auto all = std::make_shared<std::vector<TransferRead>>(*std::move(reads));
  std::vector<std::shared_ptr<TransferRead>> listed;
  for (size_t i = 0; i < keys.size() && numbers[keys[i]] < all->size(); ++i)
    listed.emplace_back(all, &(*all)[numbers[keys[i]]]);
  co_return listed;
}

}  // namespace paxledger
