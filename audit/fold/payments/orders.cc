#include "audit/fold/payments/orders.h"

#include <algorithm>
#include <set>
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
constexpr int kReachShift = 32;  // a saved leg has its reach above the number of its share

size_t LegNumber(std::string_view id) {
  const size_t tilde = id.find('~');
  return tilde == std::string_view::npos ? 0 : ParseUint64(id.substr(tilde + 1)).value_or(SIZE_MAX);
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

bool Adjusts(const Body& body) {
  return std::ranges::count(body.transfers, TransferKind::kAdjust, &BodyTransfer::kind) != 0;
}

/// The shares of such an advice depend on what its legs had released, which no guard states.
bool CapturesEndedLegs(const Body& body) {
  return body.transfers.front().advice &&
         (std::ranges::any_of(body.guards, &RowGuard::has_expired) ||
          std::ranges::count(body.guards, 0U, &RowGuard::held) == std::ssize(body.guards));
}

/// Whether the coordinator saw the set shares that the auditor knows.
bool HasSameSetShares(const Body& body, const RequestedLegs& requested) {
  std::map<uint64_t, Amount> known;
  std::map<uint64_t, Amount> seen;
  for (const RequestedLeg& leg : requested) {
    if (leg.is_set) known.emplace(leg.first_part, leg.fixed);
  }
  for (const RowGuard& share : body.set_shares) seen.emplace(LegNumber(share.id), share.held);
  return known == seen;
}

void SetListedShares(const std::vector<LegChange>& changes, RequestedLegs* requested) {
  for (size_t i = 0; i < changes.size(); ++i) {
    RequestedLeg& leg = (*requested)[i];
    if (!changes[i].is_listed || leg.kind == RequestedLeg::Kind::kAmount ||
        leg.kind == RequestedLeg::Kind::kRest)
      continue;
    leg.is_set = true;
    leg.numerator = 0;
    leg.fixed = leg.min = leg.max = std::min(changes[i].captured + changes[i].amount, kAmountMax);
  }
}

ChangeTerms TermsOf(JsonValue request, const Body& body) {
  const bool adjusts = Adjusts(body);
  const bool has_total = JsonMember(request, "amount").has_value();
  return {!JsonMember(request, "final").has_value(),
          adjusts || JsonMember(request, "over_capture").has_value(), has_total,
          !has_total && JsonMemberText(request, "others") != "none"};
}

std::set<std::string_view> ListedLegs(JsonValue request) {
  std::set<std::string_view> keys;
  const std::optional<JsonValue> listed = JsonMember(request, "transfers");
  if (!listed.has_value() || !listed->is_object()) return keys;
  for (auto at = listed->begin(); at != listed->end(); ++at) {
    const std::string_view key = (*at).text();
    ++at;  // its amount
    keys.insert(key);
  }
  return keys;
}

}  // namespace

Amount OpenOrders::PairSources(const Body& body, JsonValue sources, Amount owed, size_t* next, Order* order) {
  const size_t first = owed == 0 ? order->size() : *next;
  const bool is_held = body.transfers[owed == 0 ? 0 : first].kind == TransferKind::kHold;
  for (const JsonValue source : sources) {
    const Amount max = ParseAmount(JsonMemberText(source, "max")).value_or(kAmountMax);
    if (max == 0) continue;
    Reach reach = JsonMember(source, "overdraft").has_value() ? Reach::kOverdraft : Reach::kBalance;
    if (JsonMember(source, "unlimited").has_value()) reach = Reach::kUnlimited;
    if (owed != 0 && *next < body.transfers.size() &&
        body.transfers[*next].debit_account == JsonMemberText(source, "account")) {
      const Amount paid = body.transfers[*next].amount;
      if (paid > owed) return paid;
      (*order)[*next] = {first, (*order)[*next].own, max, paid, false, reach};
      owed -= paid;
      ++*next;
    } else if (is_held) {
      order->push_back({first, 0, max, 0, false, reach});
    }
  }
  return owed;
}

OpenOrders::Opened OpenOrders::LegsOf(const Body& body) {
  Opened opened;
  Order& order = opened.order;
  for (const BodyTransfer& leg : body.transfers)
    order.push_back({order.size(), leg.kind == TransferKind::kHold ? leg.amount : 0});
  JsonDocument request;
  if (!body.transfers.front().payment.empty() || !request.ParseRecord(body.request).ok()) return opened;
  const std::optional<JsonValue> asked = JsonMember(request.root(), "transfers");
  if (!asked.has_value() || !asked->is_array()) return opened;
  opened.requested = ReadRequestedLegs(*asked);
  std::vector<LegChange> changes;
  for (const JsonValue leg : *asked)
    changes.push_back({0, 0, ParseAmount(JsonMemberText(leg, "amount")).value_or(0)});
  const RecomputedShares shares = RecomputeShares(opened.requested, changes, {});
  SetProportions(shares.amounts, &opened.requested);
  bool matches = !shares.exceed;
  size_t next = 0;
  size_t position = 0;
  for (const JsonValue leg : *asked) {
    const Amount amount = shares.amounts[position];
    opened.requested[position++].first_part = amount == 0 ? order.size() : next;
    const std::optional<JsonValue> sources = JsonMember(leg, "sources");
    if (amount != 0 && next == body.transfers.size()) {
      matches = false;
    } else if (sources.has_value()) {
      matches = PairSources(body, *sources, amount, &next, &order) == 0 && matches;
    } else if (amount == 0) {
      order.push_back({order.size()});
    } else {
      const BodyTransfer& booked = body.transfers[next++];
      matches = matches && booked.amount == amount &&
                booked.debit_account == JsonMemberText(leg, "debit_account") &&
                booked.credit_account == JsonMemberText(leg, "credit_account");
    }
  }
  opened.is_as_requested = matches && next == body.transfers.size();
  return opened;
}

void OpenOrders::Open(const Place& place, std::string_view key, const Body& body, const OpenHolds& holds) {
  Opened opened = LegsOf(body);
  for (const Leg& leg : opened.order) {
    if (leg.drawn > leg.source_max.value_or(kAmountMax))
      findings_.Add(Check::kLimitsHold, place, key,
                    absl::StrCat("transaction ", NameOfKey(key), " draws more than a source's max"));
  }
  const bool has_shares = HasShares(opened.requested);
  if (has_shares && !opened.is_as_requested)
    findings_.Add(Check::kTransactionsBalance, place, key,
                  absl::StrCat("the legs of transaction ", NameOfKey(key), " are not what its shares give"));
  if (!holds.HasLegOf(key)) return;
  open_.emplace(key, std::move(opened.order));
  if (has_shares && opened.is_as_requested) rules_.emplace(key, std::move(opened.requested));
}

void OpenOrders::Count(std::string_view hold, const Moved& moved) {
  const auto order = open_.find(hold.substr(0, hold.find('~')));
  if (order == open_.end() || LegNumber(hold) >= order->second.size()) return;
  Leg& leg = order->second[LegNumber(hold)];
  // `drawn` starts at the first hold for a source, and at 0 for any other leg.
  if (leg.own != 0)
    touched_.emplace(LegNumber(hold), Touched{leg.drawn + (leg.source_max.has_value() ? 0 : leg.own), moved});
  leg.drawn += moved.posted + moved.held - moved.released;
  leg.raised = moved.posted + moved.held > moved.released;
  released_here_ = released_here_ || moved.released != 0;
}

void OpenOrders::Follow(const Place& place, std::string_view key, const Body& body, const OpenHolds& holds,
                        ShardBooks& books) {
  const BodyTransfer& first = body.transfers.front();
  const TouchedLegs touched = std::exchange(touched_, {});
  if (first.of.empty()) {
    if (body.transfers.size() > 1 || !body.request.empty()) Open(place, key, body, holds);
    return;
  }
  const auto order = open_.find(KeyOf(body.ledger, first.of.substr(0, first.of.find('~'))));
  if (order == open_.end() || first.kind == TransferKind::kReverse) return;
  CheckSources(place, key, body, order->second,
               body.transfers.front().as_one ? holds.FlowsOf(order->first) : OpenHolds::Flows{}, books);
  static const RequestedLegs kNoRules;
  const auto rules = rules_.find(order->first);
  const RequestedLegs& requested = rules == rules_.end() ? kNoRules : rules->second;
  const bool has_basis = !CapturesEndedLegs(body);
  if (body.has_author && has_basis) CheckShares(place, key, body, order->second, requested);
  if (!requested.empty()) CheckBasis(place, key, body, touched);
  // A shard can finish a capture and an adjustment in either order, unless both change one of its holds.
  const bool is_in_order = std::exchange(released_here_, false) || Adjusts(body);
  if (!requested.empty() && has_basis && (is_in_order || HasSameSetShares(body, requested)))
    CheckRules(place, key, body, order->second, &rules->second);
  if (holds.HasLegOf(order->first)) return;
  if (rules != rules_.end()) rules_.erase(rules);
  open_.erase(order);
}

void OpenOrders::CheckBasis(const Place& place, std::string_view key, const Body& body,
                            const TouchedLegs& touched) {
  JsonDocument request;
  const bool captures = std::ranges::count(body.transfers, TransferKind::kPost, &BodyTransfer::kind) != 0;
  if ((!captures && !Adjusts(body)) || !request.ParseRecord(body.request).ok()) return;
  const ChangeTerms terms = TermsOf(request.root(), body);
  const bool takes_all = captures && terms.takes_others && ListedLegs(request.root()).empty();
  std::map<size_t, Amount> guarded;
  for (const RowGuard& guard : body.guards) guarded[LegNumber(guard.id)] = guard.captured + guard.held;
  for (const auto& [number, leg] : touched) {
    if (guarded[number] != leg.before) {
      return findings_.Add(Check::kTransactionsBalance, place, key,
                           absl::StrCat("transaction ", NameOfKey(key),
                                        " computed its shares from wrong earlier amounts of leg ", number),
                           AmountText(leg.before), AmountText(guarded[number]));
    }
    if (takes_all && leg.moved.posted != leg.moved.released) {
      return findings_.Add(
          Check::kTransactionsBalance, place, key,
          absl::StrCat("transaction ", NameOfKey(key), " did not capture what leg ", number, " held"),
          AmountText(leg.moved.released), AmountText(leg.moved.posted));
    }
  }
}

void OpenOrders::CheckRules(const Place& place, std::string_view key, const Body& body, const Order& order,
                            RequestedLegs* rules) {
  const RequestedLegs& requested = *rules;
  JsonDocument request;
  if (!request.ParseRecord(body.request).ok()) return;
  const ChangeTerms terms = TermsOf(request.root(), body);
  std::set<std::string_view> listed = ListedLegs(request.root());
  if (!terms.has_total && listed.empty() && !JsonMember(request.root(), "only").has_value())
    return;  // it takes the legs as they are held
  std::map<uint64_t, LegChange> by_part;
  for (const RowGuard& guard : body.guards) {
    if (LegNumber(guard.id) >= order.size()) continue;
    LegChange& change = by_part[order[LegNumber(guard.id)].share];
    change.captured += guard.captured;
    change.held += guard.held;
    change.is_listed = listed.erase(guard.id) != 0 || change.is_listed;
  }
  for (const BodyTransfer& transfer : body.transfers) {
    if (LegNumber(transfer.of) < order.size())
      by_part[order[LegNumber(transfer.of)].share].amount += transfer.amount;
  }
  std::vector<LegChange> changes;
  for (const RequestedLeg& leg : requested) {
    LegChange& change = changes.emplace_back(by_part[leg.first_part]);
    change.is_listed = change.is_listed || listed.contains(leg.name);
  }
  const auto takes_hold = [](const LegChange& change) { return change.amount == change.held; };
  if (terms.has_total && std::ranges::all_of(changes, takes_hold)) return;
  const RecomputedShares shares = RecomputeShares(requested, changes, terms);
  if (Adjusts(body)) SetListedShares(changes, rules);
  if (shares.exceed)
    findings_.Add(Check::kTransactionsBalance, place, key,
                  absl::StrCat("the shares of transaction ", NameOfKey(key), " exceed its amount"));
  for (size_t i = 0; i < changes.size(); ++i) {
    if (shares.amounts[i] == changes[i].amount) continue;
    return findings_.Add(
        Check::kTransactionsBalance, place, key,
        absl::StrCat("transaction ", NameOfKey(key), " does not follow the share rule of leg ",
                     requested[i].name.empty() ? absl::StrCat(i) : requested[i].name),
        AmountText(shares.amounts[i]), AmountText(changes[i].amount));
  }
}

void OpenOrders::CheckSources(const Place& place, std::string_view key, const Body& body, Order& order,
                              OpenHolds::Flows held, ShardBooks& books) {
  // Another leg may take the same account below zero in this request.
  std::map<std::string, WideAmount> may_overdraw;
  for (const BodyTransfer& transfer : body.transfers) {
    if (LegNumber(transfer.of) < order.size() && order[LegNumber(transfer.of)].reach != Reach::kBalance)
      may_overdraw[KeyOf(transfer.debit_ledger, transfer.debit_account)].Add(transfer.amount);
  }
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
    if (account == nullptr || transfer.force || leg.reach == Reach::kUnlimited) continue;
    // An account's own limit is checked elsewhere.
    if (leg.reach == Reach::kOverdraft && account->settings.limit == LimitRule::kDebitsMustNotExceedCredits)
      continue;
    if (WideAmount(account->totals.debits_posted) + account->totals.debits_pending >
        WideAmount(account->totals.credits_posted) + held[source].Net(Side::kCredit) + may_overdraw[source])
      findings_.Add(Check::kLimitsHold, place, key,
                    absl::StrCat("source ", NameOfKey(source), " pays more than it has"));
  }
}

void OpenOrders::CheckShares(const Place& place, std::string_view key, const Body& body, const Order& order,
                             const RequestedLegs& requested) {
  JsonDocument request;
  if (!request.ParseRecord(body.request).ok() || !JsonMember(request.root(), "amount").has_value() ||
      JsonMember(request.root(), "only").has_value())
    return;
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
  for (const RequestedLeg& leg : requested) {
    if (leg.kind != RequestedLeg::Kind::kAmount && leg.first_part < shares.size())
      shares[leg.first_part] = {};
  }
  for (ShareSums& share : shares) {
    if (body.transfers.front().is_declared && share.with_held == share.captured)
      share = {};  // it gets no part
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
    if (const auto rules = rules_.find(key); rules != rules_.end()) {
      out.Varint(0);  // no order has 0 legs
      WriteRequestedLegs(out, rules->second);
    }
    out.Varint(order.size());
    for (const Leg& leg : order) {
      out.Varint(leg.share | uint64_t{static_cast<uint8_t>(leg.reach)} << kReachShift);
      for (const Amount amount : {leg.own, leg.source_max.value_or(0), leg.drawn}) out.U128(amount);
    }
  }
}

void OpenOrders::Read(ByteReader& in) {
  for (uint64_t orders = in.Varint(); orders > 0 && in.ok(); --orders) {
    const std::string key(in.Bytes());
    Order& order = open_[key];
    uint64_t legs = in.Varint();
    if (legs == 0) {
      rules_[key] = ReadRequestedLegs(in);
      legs = in.Varint();
    }
    for (; legs > 0 && in.ok(); --legs) {
      Leg& leg = order.emplace_back(Leg{in.Varint(), in.U128(), in.U128(), in.U128()});
      const uint64_t reach = leg.share >> kReachShift;
      if (reach > static_cast<uint8_t>(Reach::kUnlimited)) return in.Fail();
      leg.reach = static_cast<Reach>(reach);
      leg.share -= reach << kReachShift;
      if (leg.source_max == 0U) leg.source_max.reset();
      if (leg.share >= order.size()) in.Fail();
    }
    if (order.empty()) in.Fail();
  }
}

}  // namespace paxledger::audit
