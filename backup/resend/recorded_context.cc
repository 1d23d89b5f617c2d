#include "backup/resend/recorded_context.h"

#include <algorithm>
#include <map>

#include "backup/replay/replayed_ledgers.h"
#include "backup/resend/recorded_request.h"

namespace paxledger::backup {

absl::Status AddContext(Replayer& replayed, const std::string& stored_ledger, RecordedTransaction* recorded) {
  const Transaction& transaction = recorded->transaction;
  absl::Status status;
  std::map<std::string, Transaction> known;
  const auto find = [&](std::string_view id) -> const Transaction& {
    const auto [place, is_new] = known.try_emplace(std::string(id));
    if (!is_new) return place->second;
    absl::StatusOr<std::optional<Transaction>> found = FindCommitted(replayed, {stored_ledger, place->first});
    status.Update(found.status());
    return place->second = std::move(found).value_or(std::nullopt).value_or(Transaction{});
  };
  if (const std::string refunded = RefundedAsOne(transaction); !refunded.empty()) {
    for (const Transfer& transfer : find(refunded).transfers) recorded->original.push_back(transfer.id);
  }
  const Derivation& derived = *transaction.derived;
  if (derived.order.empty()) return status;
  for (const Transfer& transfer : transaction.transfers) {
    std::string& leg = recorded->legs.emplace_back(FollowedId(transfer));
    if (TransactionPart(leg) == derived.order) continue;
    // It refunds a capture, which names the leg.
    const std::vector<Transfer>& captures = find(TransactionPart(leg)).transfers;
    const auto capture = std::ranges::find(captures, leg, &Transfer::id);
    leg = capture == captures.end() ? "" : capture->of;
  }
  if (derived.action == TransferKind::kAdjust &&
      std::ranges::count(derived.guards, Guard::Of::kLastChange, &Guard::of) != 0) {
    const Transaction& order = find(derived.order);
    if (!order.transfers.empty()) recorded->terms = TermsOfOrder(order);
  }
  return status;
}

}  // namespace paxledger::backup
