#include "audit/fold/orders.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"

namespace paxledger::audit {
namespace {

constexpr Amount kAmountMax = ~Amount{0} >> 1;
// Minor units. A share is compared with the largest one, and each of the two may be up to 3 from its exact value.
constexpr Amount kRoundingBefore = 6;
constexpr Amount kRoundingAfter = 9;

size_t LegNumber(std::string_view id) {
  const size_t tilde = id.find('~');
  return tilde == std::string_view::npos ? 0 : ParseUint64(id.substr(tilde + 1)).value_or(SIZE_MAX);
}

/// `amount * part / whole`, rounded down. `part` is at most `whole`, which is at most kAmountMax.
Amount FractionOf(Amount amount, Amount part, Amount whole) {
  Amount units = 0;
  Amount rest = 0;
  for (int bit = 127; bit >= 0; --bit) {
    units *= 2;
    for (const Amount more : {rest, (amount >> bit & 1) * part}) {
      rest += more;
      if (rest < whole) continue;
      rest -= whole;
      ++units;
    }
  }
  return units;
}

struct ShareSums {
  Amount own = 0;
  Amount captured = 0;
  Amount with_held = 0;   // captured and held before the request
  Amount with_asked = 0;  // captured before the request, and captured or held by it
};

/// By how much the share that is furthest off misses the order's own proportions.
Amount Deviation(const std::vector<ShareSums>& shares, Amount ShareSums::* sum) {
  const ShareSums& largest = *std::ranges::max_element(shares, {}, &ShareSums::own);
  Amount worst = 0;
  for (const ShareSums& share : shares) {
    const Amount exact = FractionOf(largest.*sum, share.own, largest.own);
    worst = std::max(worst, std::max(exact, share.*sum) - std::min(exact, share.*sum));
  }
  return worst;
}

}  // namespace

OpenOrders::Order OpenOrders::LegsOf(const Body& body) {
  Order order;
  for (const BodyTransfer& leg : body.transfers)
    order.push_back({order.size(), leg.kind == TransferKind::kHold ? leg.amount : 0});
  JsonDocument request;
  if (!body.transfers.front().payment.empty() || !request.ParseRecord(body.request).ok()) return order;
  const std::optional<JsonValue> asked = JsonMember(request.root(), "transfers");
  if (!asked.has_value()) return order;
  size_t next = 0;
  for (const JsonValue leg : *asked) {
    const size_t first = next;
    const std::optional<JsonValue> sources = JsonMember(leg, "sources");
    if (!sources.has_value() || first >= body.transfers.size()) {
      ++next;
      continue;
    }
    Amount owed = ParseAmount(JsonMemberText(leg, "amount")).value_or(0);
    for (const JsonValue source : *sources) {
      const Amount max = ParseAmount(JsonMemberText(source, "max")).value_or(kAmountMax);
      if (max == 0) continue;
      if (owed != 0 && next < body.transfers.size() &&
          body.transfers[next].debit_account == JsonMemberText(source, "account")) {
        const Amount paid = body.transfers[next].amount;
        order[next] = {first, order[next].own, max, paid};
        owed -= std::min(owed, paid);
        ++next;
      } else if (body.transfers[first].kind == TransferKind::kHold) {
        order.push_back({first, 0, max});
      }
    }
  }
  return order;
}

void OpenOrders::Count(std::string_view hold, const Moved& moved) {
  const auto order = open_.find(hold.substr(0, hold.find('~')));
  if (order == open_.end() || LegNumber(hold) >= order->second.size()) return;
  Leg& leg = order->second[LegNumber(hold)];
  leg.drawn += moved.posted + moved.held - moved.released;
  leg.raised = moved.posted + moved.held > moved.released;
}

void OpenOrders::Follow(const Place& place, std::string_view key, const Body& body, const OpenHolds& holds,
                        ShardBooks& books) {
  const BodyTransfer& first = body.transfers.front();
  if (first.of.empty()) {
    if (body.transfers.size() == 1 && body.request.empty()) return;
    Order order = LegsOf(body);
    for (const Leg& leg : order) {
      if (leg.drawn > leg.source_max.value_or(kAmountMax))
        findings_.Add(Check::kLimitsHold, place, key,
                      absl::StrCat("transaction ", NameOfKey(key), " draws more than a source's max"));
    }
    if (holds.HasLegOf(key)) open_.emplace(key, std::move(order));
    return;
  }
  const auto order = open_.find(KeyOf(body.ledger, first.of.substr(0, first.of.find('~'))));
  if (order == open_.end() || first.kind == TransferKind::kReverse) return;
  CheckSources(place, key, body, order->second,
               body.transfers.front().as_one ? holds.FlowsOf(order->first) : OpenHolds::Flows{}, books);
  if (body.has_author) CheckShares(place, key, body, order->second);
  if (!holds.HasLegOf(order->first)) open_.erase(order);
}

void OpenOrders::CheckSources(const Place& place, std::string_view key, const Body& body, Order& order,
                              OpenHolds::Flows held, ShardBooks& books) {
  for (const BodyTransfer& transfer : body.transfers) {
    const size_t number = LegNumber(transfer.of);
    if (number >= order.size()) {
      findings_.Add(
          Check::kHoldsResolvedOnce, place, key,
          absl::StrCat("transaction ", NameOfKey(key), " changes a leg that its order does not have"));
      continue;
    }
    Leg& leg = order[number];
    if (!std::exchange(leg.raised, false) || !leg.source_max.has_value() || !body.has_author) continue;
    const std::string source = KeyOf(transfer.debit_ledger, transfer.debit_account);
    if (leg.drawn > *leg.source_max) {
      findings_.Add(Check::kLimitsHold, place, key,
                    absl::StrCat("source ", NameOfKey(source), " pays more than its max"),
                    AmountText(*leg.source_max), AmountText(leg.drawn));
    }
    const FoldedAccount* account = books.Find(source);
    if (account != nullptr && !transfer.force &&
        WideAmount(account->totals.debits_posted) + account->totals.debits_pending >
            WideAmount(account->totals.credits_posted) + held[source].Net(Side::kCredit))
      findings_.Add(Check::kLimitsHold, place, key,
                    absl::StrCat("source ", NameOfKey(source), " pays more than it has"));
  }
}

void OpenOrders::CheckShares(const Place& place, std::string_view key, const Body& body, const Order& order) {
  JsonDocument request;
  if (!request.ParseRecord(body.request).ok() || !JsonMember(request.root(), "amount").has_value()) return;
  std::vector<ShareSums> shares(order.size());
  for (const Leg& leg : order) shares[leg.share].own += leg.own;
  for (const RowGuard& guard : body.guards) {
    if (LegNumber(guard.id) >= order.size()) continue;
    ShareSums& share = shares[order[LegNumber(guard.id)].share];
    share.captured += guard.captured;
    share.with_held += guard.captured + guard.held;
    share.with_asked += guard.captured;
  }
  for (const BodyTransfer& transfer : body.transfers) {
    if (LegNumber(transfer.of) < order.size())
      shares[order[LegNumber(transfer.of)].share].with_asked += transfer.amount;
  }
  // A leg with its own hold may have been voided for good, and requests by leg may have changed the proportions.
  const auto has_ended = [](const ShareSums& share) { return share.own != 0 && share.with_held == 0; };
  if (!body.transfers.front().as_one && std::ranges::any_of(shares, has_ended)) return;
  if (std::max(Deviation(shares, &ShareSums::captured), Deviation(shares, &ShareSums::with_held)) >
      kRoundingBefore)
    return;
  if (const Amount off = Deviation(shares, &ShareSums::with_asked); off > kRoundingAfter) {
    findings_.Add(Check::kTransactionsBalance, place, key,
                  absl::StrCat("transaction ", NameOfKey(key), " does not keep the shares of its order"),
                  "each leg within rounding", absl::StrCat("a leg is off by ", AmountText(off)));
  }
}

void OpenOrders::Write(ByteWriter& out) const {
  out.Varint(open_.size());
  for (const auto& [key, order] : open_) {
    out.Bytes(key);
    out.Varint(order.size());
    for (const Leg& leg : order) {
      out.Varint(leg.share);
      for (const Amount amount : {leg.own, leg.source_max.value_or(0), leg.drawn}) out.U128(amount);
    }
  }
}

void OpenOrders::Read(ByteReader& in) {
  for (uint64_t orders = in.Varint(); orders > 0 && in.ok(); --orders) {
    Order& order = open_[std::string(in.Bytes())];
    for (uint64_t legs = in.Varint(); legs > 0 && in.ok(); --legs) {
      Leg& leg = order.emplace_back(Leg{in.Varint(), in.U128(), in.U128(), in.U128()});
      if (leg.source_max == 0U) leg.source_max.reset();
      if (leg.share >= order.size()) in.Fail();
    }
    if (order.empty()) in.Fail();
  }
}

}  // namespace paxledger::audit
