#include "audit/fold/payments/declared_orders.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/books.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"

namespace paxledger::audit {
namespace {

/// What the transfers move or hold for the customer. A void or an expiry has no amount.
WideAmount CustomerNet(const Body& body) {
  WideAmount net;
  for (const BodyTransfer& transfer : body.transfers) {
    if (transfer.customer_sign == 0 || transfer.kind == TransferKind::kVoid ||
        transfer.kind == TransferKind::kExpire)
      continue;
    net = transfer.customer_sign > 0 ? net + transfer.amount : net - transfer.amount;
  }
  return net;
}

bool Has(const Body& body, TransferKind kind) {
  return std::ranges::count(body.transfers, kind, &BodyTransfer::kind) != 0;
}

std::string SignedText(const WideAmount& amount) {
  return amount.is_negative() ? "-" + (WideAmount{} - amount).Text() : amount.Text();
}

}  // namespace

void DeclaredOrders::Add(const Place& place, const std::string& key, const Body& body,
                         absl::FunctionRef<bool(uint64_t)> has_voted) {
  const BodyTransfer& first = body.transfers.front();
  // The expiry of a single hold is made from its row, which does not say whether its order is declared.
  const bool may_end_refund = first.kind == TransferKind::kExpire && !first.payment.empty();
  if ((!first.is_declared && !may_end_refund) || rows_.Find(key) != nullptr) return;
  const WideAmount net = CustomerNet(body);
  const std::string_view followed_id = first.of.empty() ? first.payment : first.of;
  if (followed_id.empty()) {
    rows_[key] = {key, first.kind == TransferKind::kMove ? net : WideAmount{}};
    return;
  }
  // If what it follows is not known yet, a shard that has posted that will come to this transaction later.
  Row* followed = rows_.Find(KeyOf(body.ledger, followed_id.substr(0, followed_id.find('~'))));
  if (followed == nullptr) return;
  WideAmount& open = rows_[followed->order].open;
  rows_[key] = {followed->order, first.kind == TransferKind::kHold ? net : WideAmount{}};
  CheckAmount(place, key, body, net);
  const bool is_refund =
      first.kind == TransferKind::kHold || (first.kind == TransferKind::kReverse && first.payment.empty());
  if (is_refund) {
    CheckRefund(place, key, body, net, open, has_voted);
    open = open - net;
  } else if (first.kind == TransferKind::kReverse || first.payment.empty()) {
    if (!Has(body, TransferKind::kAdjust)) open = open + net;  // an undo, or a capture of the order
  } else if (!Has(body, TransferKind::kAdjust)) {
    followed->open = followed->open - net;
    const bool keeps_rest = std::ranges::any_of(body.transfers, &BodyTransfer::keeps_rest);
    if (!keeps_rest) open = open + std::exchange(followed->open, {});
  }
}

void DeclaredOrders::CheckAmount(const Place& place, const std::string& key, const Body& body,
                                 const WideAmount& net) {
  JsonDocument request;
  if (!request.ParseRecord(body.request).ok()) return;
  const std::optional<Amount> amount = ParseAmount(JsonMemberText(request.root(), "amount"));
  if (!amount.has_value() || WideAmount(*amount) == net) return;
  findings_.Add(
      Check::kTransactionsBalance, place, key,
      absl::StrCat("the customer's net in transaction ", NameOfKey(key), " is not the amount of its request"),
      AmountText(*amount), SignedText(net));
}

void DeclaredOrders::CheckRefund(const Place& place, const std::string& key, const Body& body,
                                 const WideAmount& net, const WideAmount& open,
                                 absl::FunctionRef<bool(uint64_t)> has_voted) {
  if (net.is_negative())
    return findings_.Add(Check::kTransactionsBalance, place, key,
                         absl::StrCat("refund ", NameOfKey(key), " charges the customer"), "0 or more",
                         SignedText(net));
  const BodyTransfer& first = body.transfers.front();
  if (net == WideAmount{} || !(open - net).is_negative() || (first.over_refund && first.force)) return;
  // A shard posts all that made room for the refund before it votes on the refund.
  if (!std::ranges::all_of(body.guards, has_voted, &RowGuard::shard))
    return findings_.LeaveOut("the limit of refunds whose order has a shard that was not read up to them");
  findings_.Add(
      Check::kHoldsResolvedOnce, place, key,
      absl::StrCat("refund ", NameOfKey(key), " gives the customer more than was paid for the order"),
      absl::StrCat(SignedText(open), " at most"), SignedText(net));
}

void DeclaredOrders::Row::Write(ByteWriter& out) const {
  out.Bytes(order);
  out.U64(open.high);
  out.U128(open.low);
}

void DeclaredOrders::Row::Read(ByteReader& in) {
  order = in.Bytes();
  open.high = in.U64();
  open.low = in.U128();
}

}  // namespace paxledger::audit
