#include "txn/orders/replay_finder.h"

#include <set>
#include <string>
#include <utility>

#include "base/status/cause.h"

namespace paxledger {
namespace {

/// Whether `last`, which ended the hold `now`, moved what `asked` says; 0 says all that was held, as a number may do too.
bool SameAmount(const TransferRead& last, Amount asked, const FollowUp& now) {
  const Amount said = last.transaction.transfers.front().amount;
  if (said == asked) return true;
  return said == 0 ? asked == last.result.moved : asked == 0 && now.held != 0 && now.posted == now.held;
}

/// Whether `asked` says all that `before` said, which followed the same transfer up. The amounts are compared apart.
bool SameWords(const FollowUpRequest& request, const Transfer& before, const Transfer& asked) {
  const bool same_metadata =
      before.metadata == asked.metadata ||
      (request.same_metadata != nullptr && request.same_metadata(before.metadata, asked.metadata));
  TransferExtras extras = *asked.extras;
  extras.source_max = before.extras->source_max;  // it depends on the format level
  return before.kind == asked.kind && !before.keeps_rest && !asked.keeps_rest && before.code == asked.code &&
         before.reference == asked.reference && before.effective_at_us == asked.effective_at_us &&
         *before.extras == extras && same_metadata;
}

std::optional<FollowUpResult> ReplayIfEqual(TransferRead read, const Derivation& asked) {
  const Derivation& derived = *read.transaction.derived;
  if (!HasOutcome(read.result) || derived.action != asked.action || derived.order != asked.order ||
      derived.request != asked.request)
    return std::nullopt;
  read.result.replayed = true;
  return FollowUpResult{std::move(read.transaction), std::move(read.result)};
}

}  // namespace

Task<Replay> ReplayFinder::FindEqual(LedgerKey key, Derivation asked, Deadline deadline) {
  absl::StatusOr<TransferRead> read = co_await transactions_.Read(std::move(key), {}, deadline);
  if (absl::IsNotFound(read.status())) co_return std::nullopt;
  if (!read.ok()) co_return AsUnavailable(read.status());
  co_return ReplayIfEqual(*std::move(read), asked);
}

Task<Replay> ReplayFinder::FindLastEqual(std::string ledger, Derivation asked, ReadScope scope) {
  const absl::StatusOr<OrderState> state = co_await orders_.ReadHolds({ledger, asked.order}, scope);
  if (!state.ok()) co_return state.status();
  std::set<std::string> ids;
  for (const std::optional<FollowUp>& row : state->order.follow_ups) {
    if (row.has_value() && !row->last.empty() && !row->last.starts_with('!'))
      ids.insert(std::string(TransactionPart(row->last)));
  }
  for (const std::string& id : ids) {
    Replay equal = co_await FindEqual({ledger, id}, asked, scope);
    if (!equal.ok() || equal->has_value()) co_return equal;
  }
  co_return std::nullopt;
}

Task<Replay> ReplayFinder::FindSame(FollowUpRequest request, Derivation asked_for, Expansion body,
                                    ReadScope scope) {
  if (body.decline.any() && body.decline.reason != Outcome::kDatedBeforePayment) co_return std::nullopt;
  // To go on without knowing would deny what an earlier attempt has done.
  const absl::StatusOr<std::optional<FollowUp>> read = co_await orders_.ReadFollowed(body.transaction, scope);
  if (!read.ok()) co_return AsUnavailable(read.status());
  const std::optional<FollowUp>& followed = *read;
  if (!followed.has_value() || followed->last.empty() || followed->last != TransactionPart(followed->last))
    co_return std::nullopt;
  absl::StatusOr<TransferRead> last =
      co_await transactions_.Read({request.ledger, followed->last}, {}, scope);
  if (!last.ok()) co_return AsUnavailable(last.status());
  if (last->transaction.transfers.empty()) co_return std::nullopt;
  if (last->transaction.derived.any()) co_return ReplayIfEqual(*std::move(last), asked_for);
  AdoptDates(last->transaction, &body);
  Transfer& asked = body.transaction.transfers.front();
  // An earlier attempt may have been booked as a part (MakePartIfRestored). Only its generated id tells it from a client's partial refund.
  const bool has_generated_id = last->transaction.id.find('@') == request.stem.size() ||
                                last->transaction.id.starts_with(kApprovedIdPrefix);
  if (has_generated_id && asked.kind == TransferKind::kReverse && IsPart(last->transaction.transfers.front()))
    asked.extras.Edit().paid = asked.amount;
  if (!SameWords(request, last->transaction.transfers.front(), asked) ||
      !SameAmount(*last, asked.amount, *followed))
    co_return std::nullopt;
  last->result.replayed = true;
  co_return FollowUpResult{std::move(last->transaction), std::move(last->result)};
}

}  // namespace paxledger
