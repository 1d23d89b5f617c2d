#include "audit/fold/payments/share_rules.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "base/wide_amount.h"

namespace paxledger::audit {
namespace {

using Kind = RequestedLeg::Kind;
constexpr Amount kAmountMax = ~Amount{0} >> 1;
constexpr uint8_t kSavedWithDeductedFrom = 4;  // in place of Kind::kDeducted
constexpr uint8_t kSavedWithPools =
    0x80;  // the kind has this bit if the fields of declared orders come first

/// The leg that a share is deducted from, or paid on top of.
uint64_t BaseOf(const RequestedLeg& leg) { return leg.deducted_from.value_or(leg.of); }

Amount Excess(const WideAmount& of, const WideAmount& over) { return of > over ? (of - over).low : 0; }

void ReadRule(JsonValue share, const std::map<std::string_view, uint64_t>& earlier, RequestedLeg* leg) {
  if (const std::optional<JsonValue> less = JsonMember(share, "less"); less.has_value() && less->is_array()) {
    for (const JsonValue name : *less) {
      if (const auto found = earlier.find(name.text()); found != earlier.end())
        leg->less.push_back(found->second);
    }
  }
  const std::string_view rate = JsonMemberText(share, "rate");
  if (const size_t slash = rate.find('/'); slash != std::string_view::npos) {
    leg->denominator = std::max<Amount>(1, ParseAmount(rate.substr(slash + 1)).value_or(1));
    leg->numerator = std::min(leg->denominator, ParseAmount(rate.substr(0, slash)).value_or(0));
  }
  leg->states_amount = JsonMember(share, "amount").has_value();
  leg->fixed = ParseAmount(JsonMemberText(share, leg->states_amount ? "amount" : "fixed")).value_or(0);
  leg->min = ParseAmount(JsonMemberText(share, "min")).value_or(0);
  leg->max = ParseAmount(JsonMemberText(share, "max")).value_or(kAmountMax);
  leg->round = JsonMemberText(share, "round");
}

std::vector<uint64_t> AllOf(const RequestedLeg& leg) {
  std::vector<uint64_t> legs = {leg.of};
  legs.insert(legs.end(), leg.also_of.begin(), leg.also_of.end());
  return legs;
}

/// False: it names no earlier leg.
bool ReadBases(JsonValue share, const std::map<std::string_view, uint64_t>& earlier, RequestedLeg* leg) {
  std::vector<uint64_t> bases;
  const auto add = [&](JsonValue name) {
    if (const auto found = earlier.find(name.text()); found != earlier.end()) bases.push_back(found->second);
  };
  const std::optional<JsonValue> of = JsonMember(share, "of");
  if (of.has_value() && of->is_string()) add(*of);
  if (of.has_value() && of->is_array()) {
    for (const JsonValue name : *of) add(name);
  }
  if (bases.empty()) return false;
  leg->of = bases.front();
  leg->also_of.assign(bases.begin() + 1, bases.end());
  return true;
}

using Account = std::pair<std::string_view, std::string_view>;  // its ledger and id

/// The nearest legs behind the last of `legs` that pay into `debited`. Empty if one way back has none, so that the share is paid on top.
std::set<uint64_t> FundingLegs(const RequestedLegs& legs, const std::vector<Account>& credited,
                               const Account& debited) {
  std::set<uint64_t> funding;
  const std::vector<uint64_t> bases = AllOf(legs.back());
  for (std::set<uint64_t> open(bases.begin(), bases.end()); !open.empty();) {
    const uint64_t latest = open.extract(std::prev(open.end())).value();
    if (credited[latest] == debited) {
      funding.insert(latest);
      continue;
    }
    if (legs[latest].kind == Kind::kAmount) return {};
    for (const uint64_t earlier : AllOf(legs[latest])) open.insert(earlier);
  }
  return funding;
}

/// Makes one pool of the pools of `funding`. Returns its first leg.
uint64_t JoinPools(const std::set<uint64_t>& funding, RequestedLegs* legs) {
  std::set<uint64_t> pools;
  for (const uint64_t leg : funding) pools.insert((*legs)[leg].pooled_with.value_or(leg));
  const uint64_t first = *pools.begin();
  for (uint64_t i = first + 1; pools.size() > 1 && i < legs->size(); ++i) {
    RequestedLeg& leg = (*legs)[i];
    if (pools.contains(leg.pooled_with.value_or(i))) leg.pooled_with = first;
    if (leg.kind >= Kind::kDeducted && pools.contains(BaseOf(leg))) leg.deducted_from = first;
  }
  return first;
}

class Recomputation {
 public:
  Recomputation(const RequestedLegs& legs, const std::vector<LegChange>& changes, ChangeTerms terms)
      : legs_(legs), changes_(changes), terms_(terms), states_(legs.size()) {
    for (size_t i = 0; i < legs.size(); ++i) {
      states_[legs[i].pooled_with.value_or(i)].pool.push_back(i);
      result_.amounts.push_back(changes[i].amount);
      if (legs[i].kind < Kind::kDeducted) continue;
      State& base = states_[BaseOf(legs[i])];
      const LegChange& change = changes[i];
      base.has_rest = base.has_rest || legs[i].kind == Kind::kRest;
      base.has_listed = base.has_listed || change.is_listed;
      base.shares_captured.Add(change.captured);
      if (change.is_listed) {
        base.shares_now.Add(change.amount);
        base.assigned.Add(WideAmount(change.captured) + change.amount);
        base.assigned_at_least = base.assigned;
      } else {
        base.shares_held.Add(change.held);
      }
    }
  }

  RecomputedShares Run() {
    for (size_t i = 0; i < legs_.size(); ++i) {
      const bool is_given = legs_[i].kind == Kind::kAmount || changes_[i].is_listed;
      states_[i].due = changes_[i].captured + changes_[i].amount;
      if (!is_given) result_.amounts[i] = Share(i);
    }
    return result_;
  }

 private:
  struct State {
    Amount due = 0;              // in all, after the request
    bool ends_hold = false;      // it is a share, and nothing of it stays on hold
    std::vector<uint64_t> pool;  // that it is the first leg of
    // Of the shares that are deducted from that pool.
    bool has_rest = false;
    bool has_listed = false;
    WideAmount shares_captured;
    WideAmount shares_now;   // by this request, so far
    WideAmount shares_held;  // by those that are still to be computed
    WideAmount assigned;
    WideAmount assigned_at_least;
  };

  /// `amount` is what the request gives them, as far as that is computed.
  LegChange SumOf(const std::vector<uint64_t>& legs) const {
    const auto add = [](Amount* sum, Amount more) { *sum += std::min(more, ~*sum); };
    LegChange sum;
    for (const uint64_t leg : legs) {
      add(&sum.captured, changes_[leg].captured);
      add(&sum.held, changes_[leg].held);
      add(&sum.amount, result_.amounts[leg]);
    }
    return sum;
  }

  Amount Share(size_t i) {
    const RequestedLeg& leg = legs_[i];
    const LegChange& own = changes_[i];
    const std::vector<uint64_t> bases = leg.kind == Kind::kOnTop ? AllOf(leg) : states_[BaseOf(leg)].pool;
    const LegChange base = SumOf(bases);
    const Amount base_now = base.amount;
    State& state = states_[i];
    state.ends_hold =
        terms_.is_final || std::ranges::all_of(bases, [&](uint64_t one) {
          return states_[one].ends_hold || (base_now != 0 && result_.amounts[one] >= changes_[one].held);
        });
    if (base_now == 0) {
      const Amount amount = terms_.takes_others && base.held == 0 ? own.held : 0;
      state.due = own.captured + amount;
      return amount;
    }
    WideAmount less;
    for (const uint64_t earlier : leg.less) less.Add(states_[earlier].due);
    const LegChange of = SumOf(AllOf(leg));
    const Amount of_total = of.captured + of.amount;
    if (of_total == 0) {
      state.due = 0;
      return Deducted(i, 0, 0);
    }
    const Amount rated = Excess(of_total, less);
    state.due = ValueOf(leg, rated, leg.round);
    if (leg.kind != Kind::kOnTop) return Deducted(i, ValueOf(leg, rated, "down"), ValueOf(leg, 0, "down"));
    Amount lacks = Excess(state.due, own.captured);
    if (!state.ends_hold || !terms_.may_exceed_hold) lacks = std::min(lacks, own.held);
    // One unit less lets the payers pay exactly the total.
    return terms_.has_total && own.amount + 1 == lacks ? own.amount : lacks;
  }

  Amount Deducted(size_t i, Amount at_least, Amount fixed_part) {
    const RequestedLeg& leg = legs_[i];
    const LegChange& own = changes_[i];
    State& state = states_[i];
    State& base = states_[BaseOf(leg)];
    const LegChange pool = SumOf(base.pool);
    const Amount base_now = pool.amount;
    const Amount base_total = pool.captured + base_now;
    const Amount unassigned = Excess(base_total, base.assigned);
    if (leg.kind == Kind::kDeducted) base.assigned_at_least.Add(at_least);
    if (base.assigned_at_least > WideAmount(base_total) || fixed_part > unassigned) result_.exceed = true;
    state.due = leg.kind == Kind::kRest ? unassigned : std::min(state.due, unassigned);
    base.assigned.Add(state.due);
    base.shares_held = base.shares_held - own.held;

    Amount left = Excess(base_total, base.shares_captured + base.shares_now);
    if (!base.has_rest) left = std::min(left, Excess(base_now, base.shares_now));
    Amount amount = Excess(state.due, own.captured);
    if (!state.ends_hold) {
      const Amount must_take = base.has_rest && !base.has_listed ? Excess(left, base.shares_held) : 0;
      amount = std::min(std::max(amount, must_take), own.held);
    }
    amount = leg.kind == Kind::kRest ? std::min(left, kAmountMax) : std::min(amount, left);
    base.shares_now.Add(amount);
    return amount;
  }

  const RequestedLegs& legs_;
  const std::vector<LegChange>& changes_;
  ChangeTerms terms_;
  std::vector<State> states_;
  RecomputedShares result_;
};

}  // namespace

Amount ValueOf(const BodyRate& rate, Amount base, std::string_view round) {
  const Amount times = rate.numerator / rate.denominator;
  if (times != 0 && base > kAmountMax / times) return rate.max;
  Amount part = base * times + FractionOf(base, rate.numerator % rate.denominator, rate.denominator);
  // Both products wrap around, but their difference is below the denominator.
  const Amount twice_rest = 2 * (base * rate.numerator - part * rate.denominator);
  if (round == "up") {
    part += twice_rest != 0 ? 1 : 0;
  } else if (round == "half_even" && twice_rest == rate.denominator) {
    part += part & 1;
  } else if (round != "down" && twice_rest >= rate.denominator) {
    ++part;
  }
  return std::min(std::max(WideAmount(part) + rate.fixed, WideAmount(rate.min)), WideAmount(rate.max)).low;
}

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

RequestedLegs ReadRequestedLegs(JsonValue legs) {
  RequestedLegs read;
  std::vector<Account> credited;
  std::map<std::string_view, uint64_t> earlier;
  for (const JsonValue text : legs) {
    RequestedLeg& leg = read.emplace_back();
    const std::optional<JsonValue> share = JsonMember(text, "share");
    if (share.has_value() && ReadBases(*share, earlier, &leg)) {
      const Account debited(JsonMemberText(text, "debit_ledger"), JsonMemberText(text, "debit_account"));
      const std::set<uint64_t> funding = FundingLegs(read, credited, debited);
      const uint64_t pool = funding.empty() ? leg.of : JoinPools(funding, &read);
      leg.kind = funding.empty() ? Kind::kOnTop : Kind::kDeducted;
      if (JsonMember(*share, "rest").has_value()) leg.kind = Kind::kRest;
      if (pool != leg.of) leg.deducted_from = pool;
      ReadRule(*share, earlier, &leg);
    }
    leg.name = JsonMemberText(text, "name");
    if (!leg.name.empty()) earlier.emplace(JsonMemberText(text, "name"), credited.size());
    credited.emplace_back(JsonMemberText(text, "credit_ledger"), JsonMemberText(text, "credit_account"));
  }
  return read;
}

void SetProportions(const std::vector<Amount>& amounts, RequestedLegs* legs) {
  for (RequestedLeg& leg : *legs) {
    if (!std::exchange(leg.states_amount, false)) continue;
    WideAmount base;
    for (const uint64_t of : AllOf(leg)) base.Add(amounts[of]);
    if (base == WideAmount{}) continue;
    leg.numerator = std::exchange(leg.fixed, 0);
    leg.denominator = std::min(base, WideAmount(kAmountMax)).low;
  }
}

bool HasShares(const RequestedLegs& legs) {
  return std::ranges::count(legs, Kind::kAmount, &RequestedLeg::kind) != std::ssize(legs);
}

void WriteRequestedLegs(ByteWriter& out, const RequestedLegs& legs) {
  out.Varint(legs.size());
  for (const RequestedLeg& leg : legs) {
    const bool names_base = leg.kind == Kind::kDeducted && leg.deducted_from.has_value();
    const bool has_pools = !leg.also_of.empty() || leg.pooled_with.has_value();
    out.U8((names_base ? kSavedWithDeductedFrom : static_cast<uint8_t>(leg.kind)) |
           (has_pools ? kSavedWithPools : 0));
    if (has_pools) {
      out.U8(leg.pooled_with.has_value() ? 1 : 0);
      if (leg.pooled_with.has_value()) out.Varint(*leg.pooled_with);
      out.Varint(leg.also_of.size());
      for (const uint64_t earlier : leg.also_of) out.Varint(earlier);
    }
    if (names_base) out.Varint(BaseOf(leg));
    out.Bytes(leg.name);
    out.Varint(leg.first_part);
    if (leg.kind == Kind::kAmount) continue;
    out.Varint(leg.of);
    out.Varint(leg.less.size());
    for (const uint64_t earlier : leg.less) out.Varint(earlier);
    for (const Amount amount : {leg.numerator, leg.denominator, leg.fixed, leg.min, leg.max})
      out.U128(amount);
    out.Bytes(leg.round);
    out.U8(leg.is_set ? 1 : 0);
  }
}

RequestedLegs ReadRequestedLegs(ByteReader& in) {
  RequestedLegs legs;
  for (uint64_t count = in.Varint(); count > 0 && in.ok(); --count) {
    const uint64_t position = legs.size();
    const auto read_earlier = [&] {
      const uint64_t earlier = in.Varint();
      if (earlier >= position) in.Fail();
      return earlier;
    };
    RequestedLeg& leg = legs.emplace_back();
    uint8_t kind = in.U8();
    if (kind >= kSavedWithPools) {
      kind -= kSavedWithPools;
      if (in.U8() != 0) leg.pooled_with = read_earlier();
      for (uint64_t more = in.Varint(); more > 0 && in.ok(); --more) leg.also_of.push_back(read_earlier());
    }
    if (kind > kSavedWithDeductedFrom) in.Fail();
    if (kind == kSavedWithDeductedFrom) leg.deducted_from = read_earlier();
    if (in.ok()) leg.kind = kind == kSavedWithDeductedFrom ? Kind::kDeducted : static_cast<Kind>(kind);
    leg.name = in.Bytes();
    leg.first_part = in.Varint();
    if (leg.kind == Kind::kAmount) continue;
    leg.of = read_earlier();
    for (uint64_t less = in.Varint(); less > 0 && in.ok(); --less) leg.less.push_back(read_earlier());
    for (Amount* amount : {&leg.numerator, &leg.denominator, &leg.fixed, &leg.min, &leg.max})
      *amount = in.U128();
    leg.round = in.Bytes();
    leg.is_set = in.U8() != 0;
    if (leg.denominator == 0 || leg.denominator > kAmountMax) in.Fail();
  }
  return legs;
}

RecomputedShares RecomputeShares(const RequestedLegs& legs, const std::vector<LegChange>& changes,
                                 ChangeTerms terms) {
  return Recomputation(legs, changes, terms).Run();
}

}  // namespace paxledger::audit
