#include "audit/fold/payments/share_rules.h"

#include <algorithm>
#include <map>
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
  leg->fixed = ParseAmount(JsonMemberText(share, "fixed")).value_or(0);
  leg->min = ParseAmount(JsonMemberText(share, "min")).value_or(0);
  leg->max = ParseAmount(JsonMemberText(share, "max")).value_or(kAmountMax);
  leg->round = JsonMemberText(share, "round");
}

Amount ValueOf(const RequestedLeg& leg, Amount base, std::string_view round) {
  Amount part = FractionOf(base, leg.numerator, leg.denominator);
  // Both products wrap around, but their difference is below the denominator.
  const Amount twice_rest = 2 * (base * leg.numerator - part * leg.denominator);
  if (round == "up") {
    part += twice_rest != 0 ? 1 : 0;
  } else if (round == "half_even" && twice_rest == leg.denominator) {
    part += part & 1;
  } else if (round != "down" && twice_rest >= leg.denominator) {
    ++part;
  }
  return std::min(std::max(WideAmount(part) + leg.fixed, WideAmount(leg.min)), WideAmount(leg.max)).low;
}

class Recomputation {
 public:
  Recomputation(const RequestedLegs& legs, const std::vector<LegChange>& changes, ChangeTerms terms)
      : legs_(legs), changes_(changes), terms_(terms), states_(legs.size()) {
    for (size_t i = 0; i < legs.size(); ++i) {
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
      result_.amounts.push_back(is_given ? changes_[i].amount : Share(i));
    }
    return result_;
  }

 private:
  struct State {
    Amount due = 0;          // in all, after the request
    bool ends_hold = false;  // it is a share, and nothing of it stays on hold
    // Of the shares that are deducted from it.
    bool has_rest = false;
    bool has_listed = false;
    WideAmount shares_captured;
    WideAmount shares_now;   // by this request, so far
    WideAmount shares_held;  // by those that are still to be computed
    WideAmount assigned;
    WideAmount assigned_at_least;
  };

  Amount Share(size_t i) {
    const RequestedLeg& leg = legs_[i];
    const LegChange& own = changes_[i];
    const LegChange& base = changes_[BaseOf(leg)];
    const Amount base_now = result_.amounts[BaseOf(leg)];
    State& state = states_[i];
    state.ends_hold =
        terms_.is_final || states_[BaseOf(leg)].ends_hold || (base_now != 0 && base_now >= base.held);
    if (base_now == 0) {
      const Amount amount = terms_.takes_others && base.held == 0 ? own.held : 0;
      state.due = own.captured + amount;
      return amount;
    }
    WideAmount less;
    for (const uint64_t earlier : leg.less) less.Add(states_[earlier].due);
    const Amount of_total = changes_[leg.of].captured + result_.amounts[leg.of];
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
    const Amount base_now = result_.amounts[BaseOf(leg)];
    const Amount base_total = changes_[BaseOf(leg)].captured + base_now;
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
  std::vector<std::pair<std::string_view, std::string_view>> credited;  // each leg's ledger and account
  std::map<std::string_view, uint64_t> earlier;
  for (const JsonValue text : legs) {
    RequestedLeg& leg = read.emplace_back();
    const std::optional<JsonValue> share = JsonMember(text, "share");
    const auto of = share.has_value() ? earlier.find(JsonMemberText(*share, "of")) : earlier.end();
    if (of != earlier.end()) {
      leg.of = of->second;
      const std::pair debited(JsonMemberText(text, "debit_ledger"), JsonMemberText(text, "debit_account"));
      uint64_t from = leg.of;
      while (credited[from] != debited && read[from].kind != Kind::kAmount) from = read[from].of;
      leg.kind = credited[from] == debited ? Kind::kDeducted : Kind::kOnTop;
      if (JsonMember(*share, "rest").has_value()) leg.kind = Kind::kRest;
      if (leg.kind == Kind::kDeducted && from != leg.of) leg.deducted_from = from;
      ReadRule(*share, earlier, &leg);
    }
    leg.name = JsonMemberText(text, "name");
    if (!leg.name.empty()) earlier.emplace(JsonMemberText(text, "name"), credited.size());
    credited.emplace_back(JsonMemberText(text, "credit_ledger"), JsonMemberText(text, "credit_account"));
  }
  return read;
}

bool HasShares(const RequestedLegs& legs) {
  return std::ranges::count(legs, Kind::kAmount, &RequestedLeg::kind) != std::ssize(legs);
}

void WriteRequestedLegs(ByteWriter& out, const RequestedLegs& legs) {
  out.Varint(legs.size());
  for (const RequestedLeg& leg : legs) {
    out.U8(leg.deducted_from.has_value() ? kSavedWithDeductedFrom : static_cast<uint8_t>(leg.kind));
    if (leg.deducted_from.has_value()) out.Varint(*leg.deducted_from);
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
    const uint8_t kind = in.U8();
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
    if (leg.denominator == 0 || leg.denominator > kAmountMax || leg.numerator > leg.denominator) in.Fail();
  }
  return legs;
}

RecomputedShares RecomputeShares(const RequestedLegs& legs, const std::vector<LegChange>& changes,
                                 ChangeTerms terms) {
  return Recomputation(legs, changes, terms).Run();
}

}  // namespace paxledger::audit
