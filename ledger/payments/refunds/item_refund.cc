#include "ledger/payments/refunds/item_refund.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "ledger/payments/follow_up_bodies.h"

namespace paxledger {
namespace {

__extension__ using Signed = __int128;
using Amounts = std::vector<Signed>;  // by leg or by line

// All amounts of an order together stay below this, so that no sum here overflows.
constexpr Amount kOrderSumMax = Amount{1} << 120;

Signed SumAt(const Amounts& amounts, const std::vector<size_t>& positions) {
  Signed sum = 0;
  for (const size_t i : positions) sum += amounts[i];
  return sum;
}

/// `amount * part / whole`, rounded towards 0.
Signed Fraction(Signed amount, Signed part, Signed whole) {
  if (whole == 0) return 0;
  const auto size = static_cast<Signed>(ApplyRate(static_cast<Amount>(amount < 0 ? -amount : amount),
                                                  {static_cast<Amount>(part), static_cast<Amount>(whole)},
                                                  Rounding::kDown));
  return amount < 0 ? -size : size;
}

/// Lowers the amounts at `positions` in proportion until they add up to `total`. The largest remainders are rounded up.
void LowerTo(Signed total, const std::vector<size_t>& positions, Amounts* amounts) {
  const Signed whole = SumAt(*amounts, positions);
  if (whole <= total) return;
  std::vector<std::pair<Amount, size_t>> remainders;
  Signed left = total;
  for (const size_t i : positions) {
    Signed& amount = (*amounts)[i];
    const Signed part = Fraction(amount, total, whole);
    // Both products can wrap around, but their difference is below `whole`.
    remainders.emplace_back(static_cast<Amount>(amount) * static_cast<Amount>(total) -
                                static_cast<Amount>(part) * static_cast<Amount>(whole),
                            i);
    amount = part;
    left -= part;
  }
  std::ranges::sort(remainders, {}, [](const auto& one) { return std::pair(~one.first, one.second); });
  for (size_t n = 0; static_cast<Signed>(n) < left; ++n) ++(*amounts)[remainders[n].second];
}

/// What each line of an order gives back, if `open` is what its legs have paid and not yet given back.
class LineRefunds {
 public:
  /// `room`: the most that each leg may give back. It is 0 for a kept leg, and for an item that is left alone.
  LineRefunds(const OrderTerms& terms, const Amounts& open, Amounts room, const RefundedLegs& legs)
      : lines_(terms.lines), leg_room_(std::move(room)), deducted_(lines_.size()) {
    for (size_t i = 0; i < lines_.size(); ++i) {
      const OrderTerms::Line& line = lines_[i];
      const auto in = [](const std::vector<bool>& flags) {
        return [&flags](size_t at) { return flags[at]; };
      };
      const std::optional<ShareRule>& rule = line.rule;
      is_frozen_.push_back((!line.legs.empty() && std::ranges::all_of(line.legs, in(legs.kept))) ||
                           (rule.has_value() && std::ranges::all_of(rule->of, in(is_frozen_))));
      is_concerned_.push_back(rule.has_value() ? std::ranges::any_of(rule->of, in(is_concerned_))
                                               : std::ranges::any_of(line.legs, in(legs.selected)));
      open_.push_back(SumAt(open, line.legs));
      room_.push_back(is_frozen_[i] ? 0 : std::clamp<Signed>(open_[i], 0, SumAt(leg_room_, line.legs)));
      if (!rule.has_value()) items_.push_back(i);
      for (size_t n = 0; IsOnTop(i) && n < rule->of.size(); ++n) {
        if (IsOnTop(rule->of[n])) bases_on_top_.insert(rule->of[n]);
      }
      if (const std::optional<size_t> pool = terms.deducted_from[i]; rule.has_value() && pool.has_value()) {
        if (rule->is_rest) rests_.push_back({i, rule->of, *pool});
        if (!rule->is_rest) deducted_[*pool].push_back(i);
      }
    }
    std::ranges::sort(rests_, {}, [](const Rest& rest) { return rest.of.back(); });
  }

  const std::vector<size_t>& items() const { return items_; }
  Signed room(size_t line) const { return room_[line]; }
  void LimitItem(size_t line, Signed most) { room_[line] = std::min(room_[line], most); }

  /// A pool gives back only what its shares can, so that a kept share lowers its own items. Call it once, before the functions below.
  void FitPools() {
    for (const Rest& rest : std::views::reverse(rests_)) {
      SpareOtherItems(rest);
      LowerTo(room_[rest.line] + SumAt(room_, deducted_[rest.pool]), rest.of, &room_);
    }
  }

  Signed Net(const Amounts& lines) const {
    Signed net = 0;
    for (size_t i = 0; i < lines.size(); ++i) net += SignOf(lines_[i].customer) * lines[i];
    return net;
  }

  enum class Leftovers : bool { kStay, kGoBack };  // shares that are open although their items are not
  Amounts All(Leftovers leftovers = Leftovers::kGoBack) const { return Follow(room_, room_, leftovers); }

  /// `amount` is at most the net of All(). nullopt: rounding skips it.
  std::optional<Amounts> Exactly(Signed amount) const {
    const Signed whole = SumAt(room_, items_);
    const auto leftovers_at = [whole](Signed step) {
      return step == whole ? Leftovers::kGoBack : Leftovers::kStay;
    };
    Signed low = 0;
    Signed high = whole;
    if (Net(All()) == amount) return All();
    while (low + 1 < high) {
      const Signed middle = low + (high - low) / 2;
      (Net(Follow(ItemsAt(middle), room_, Leftovers::kStay)) < amount ? low : high) = middle;
    }
    std::optional<Amounts> exact = Trim(ItemsAt(high), leftovers_at(high), amount);
    // One step can move several items and their discounts, so it can pass the amount by more than the shares on top make up for.
    constexpr size_t kItemsTriedMax = 16;
    for (const Signed step : {low, low - 1, high, low - 2, high + 1, low - 3, high + 2}) {
      if (exact.has_value() || step < 0 || step > whole) continue;
      const Amounts items = ItemsAt(step);
      exact = Trim(items, Leftovers::kStay, amount);
      for (size_t n = 0, tried = 0; n < items_.size() && tried < kItemsTriedMax && !exact.has_value(); ++n) {
        Amounts more = items;
        if (++more[items_[n]] > room_[items_[n]]) continue;
        exact = Trim(more, Leftovers::kStay, amount);
        ++tried;
      }
    }
    return exact;
  }

  /// Divides each line among its sources in proportion.
  Amounts ByLeg(const Amounts& lines) const {
    Amounts legs = leg_room_;
    for (size_t i = 0; i < lines.size(); ++i) LowerTo(lines[i], lines_[i].legs, &legs);
    return legs;
  }

 private:
  struct Rest {
    size_t line;
    std::vector<size_t> of;
    size_t pool;
  };

  using Lines = std::set<size_t>;

  /// The sum of the pool's kept shares, by those of `rest.of` that they depend on.
  std::map<Lines, Signed> KeptShares(const Rest& rest) const {
    std::map<Lines, Signed> kept;
    const std::vector<size_t>& shares = deducted_[rest.pool];
    if (std::ranges::none_of(shares, [this](size_t share) { return is_frozen_[share]; })) return kept;
    std::map<size_t, Lines> bases;
    for (const size_t line : rest.of) bases[line] = {line};
    for (const size_t share : shares) {
      Lines& own = bases[share];
      for (const size_t line : lines_[share].rule->of) own.insert(bases[line].begin(), bases[line].end());
      if (is_frozen_[share]) kept[own] += std::max<Signed>(0, open_[share]);
    }
    return kept;
  }

  /// What each share of the pool that is not kept would give back, if these lines of `rest.of` ended at 0.
  Amounts SharesWithout(const Lines& emptied, const Rest& rest) const {
    Amounts back(lines_.size());
    for (const size_t line : emptied) back[line] = std::max<Signed>(0, open_[line]);
    for (const size_t share : deducted_[rest.pool]) {
      back[share] = std::clamp<Signed>(ShareBack(share, *lines_[share].rule, back, Leftovers::kGoBack), 0,
                                       room_[share]);
    }
    return back;
  }

  /// A kept share is not made up for by the tax, fee or rest of an item that it does not depend on.
  void SpareOtherItems(const Rest& rest) {
    const std::map<Lines, Signed> kept = KeptShares(rest);
    if (kept.empty()) return;
    Lines lines;
    for (const size_t line : rest.of) {
      if (room_[line] > 0) lines.insert(line);
    }
    Lines emptied = lines;
    Signed all_kept = 0;
    for (const auto& [bases, amount] : kept) {
      Signed within = 0;
      for (const auto& [others, more] : kept) within += std::ranges::includes(bases, others) ? more : 0;
      const std::vector<size_t> own(bases.begin(), bases.end());
      LowerTo(std::max<Signed>(0, OpenOf(own) - within), own, &room_);
      lines.insert(bases.begin(), bases.end());
      if (OpenOf(own) <= within)
        emptied.insert(bases.begin(), bases.end());  // only the kept shares are left of them
      all_kept += amount;
    }
    const Signed of_rest = OpenOf({lines.begin(), lines.end()}) - all_kept -
                           SumAt(SharesWithout(lines, rest), deducted_[rest.pool]);
    room_[rest.line] = std::clamp<Signed>(of_rest, 0, room_[rest.line]);
    const Amounts of_emptied = SharesWithout(emptied, rest);
    for (const size_t share : deducted_[rest.pool]) room_[share] = of_emptied[share];
  }

  Amounts ItemsAt(Signed step) const {
    Amounts items = room_;
    LowerTo(step, items_, &items);
    return items;
  }

  /// Lets the shares that the customer pays on top give back less, the last one first, until the net is `amount`.
  std::optional<Amounts> Trim(const Amounts& items, Leftovers leftovers, Signed amount) const {
    Amounts room = room_;
    Amounts back = Follow(items, room, leftovers);
    Signed excess = Net(back) - amount;
    if (excess == 0) return back;
    // A fee comes before its VAT, so that the VAT follows it.
    for (const size_t fee : std::views::reverse(bases_on_top_)) {
      if (excess <= 0) break;
      const auto is_enough = [&](Signed most) {
        room[fee] = most;
        return Net(Follow(items, room, leftovers)) >= amount;
      };
      Signed low = 0;
      Signed high = back[fee] == 0 || is_enough(0) ? 0 : back[fee];
      while (low + 1 < high) {
        const Signed middle = low + (high - low) / 2;
        (is_enough(middle) ? high : low) = middle;
      }
      room[fee] = high;
      back = Follow(items, room, leftovers);
      excess = Net(back) - amount;
    }
    for (size_t i = lines_.size(); i-- > 0 && excess > 0;) {
      if (!IsOnTop(i)) continue;
      const Signed less = std::min(excess, back[i]);
      room[i] = back[i] - less;
      excess -= less;
    }
    Amounts trimmed = Follow(items, room, leftovers);
    return Net(trimmed) == amount ? std::optional(std::move(trimmed)) : std::nullopt;
  }

  /// `back` has what the items give back. Its other entries are replaced.
  Amounts Follow(Amounts back, const Amounts& room, Leftovers leftovers) const {
    for (size_t i = 0; i < lines_.size(); ++i) {
      const std::optional<ShareRule>& rule = lines_[i].rule;
      if (!rule.has_value()) continue;
      if (rule->is_rest) {
        Balance(*std::ranges::find(rests_, i, &Rest::line), room, &back);
      } else {
        back[i] = std::clamp<Signed>(ShareBack(i, *rule, back, leftovers), 0, room[i]);
      }
    }
    // A rest can have changed a share that has a pool of its own.
    for (const Rest& rest : rests_) Balance(rest, room, &back);
    return back;
  }

  /// A difference between a share and its rule, as after a waived or kept fee, shrinks only in proportion.
  Signed ShareBack(size_t line, const ShareRule& rule, const Amounts& back, Leftovers leftovers) const {
    const Signed before = OpenOf(rule.of);
    const Signed after = before - SumAt(back, rule.of);
    if (after == before && (after != 0 || leftovers == Leftovers::kStay || !is_concerned_[line])) return 0;
    const auto by_rule = [&](Signed base, Signed less) {
      const Amount share =
          ShareOf(static_cast<Amount>(std::max<Signed>(0, base - less)), rule, rule.rounding);
      const bool is_on_top = lines_[line].customer == CustomerRole::kPays && base != 0;
      return static_cast<Signed>(std::min(share, is_on_top ? kOrderSumMax : static_cast<Amount>(base)));
    };
    const Signed less = OpenOf(rule.less);
    const Signed due = by_rule(before, less);
    // What the share gave back for the excess of one item's chargeback is not taken from the other items.
    const Signed of_excess = by_rule(before + (before - SumAt(open_, rule.of)), less) - due;
    const Signed open = std::max(open_[line], std::min(open_[line] + of_excess, due));
    return open - by_rule(after, less - SumAt(back, rule.less)) - Fraction(open - due, after, before);
  }

  /// Makes the shares of a pool give back exactly what the pool does.
  void Balance(const Rest& rest, const Amounts& room, Amounts* back) const {
    Signed left = SumAt(*back, rest.of);
    for (const size_t share : deducted_[rest.pool]) left -= (*back)[share] = std::min((*back)[share], left);
    left -= (*back)[rest.line] = std::min(left, room[rest.line]);
    for (const bool is_concerned : {true, false}) {
      for (const size_t share : std::views::reverse(deducted_[rest.pool])) {
        const Signed more =
            is_concerned_[share] == is_concerned ? std::min(left, room[share] - (*back)[share]) : 0;
        (*back)[share] += more;
        left -= more;
      }
    }
  }

  bool IsOnTop(size_t line) const {
    return lines_[line].rule.has_value() && lines_[line].customer == CustomerRole::kPays;
  }

  Signed OpenOf(const std::vector<size_t>& lines) const {
    Signed sum = 0;
    for (const size_t i : lines) sum += std::max<Signed>(0, open_[i]);
    return sum;
  }

  const std::vector<OrderTerms::Line>& lines_;
  Amounts leg_room_;
  Amounts open_;  // by line, as is `room_`
  Amounts room_;
  std::vector<bool> is_concerned_;  // it is a selected item, or depends on one
  std::vector<bool> is_frozen_;     // it is kept, or depends only on such lines
  std::vector<size_t> items_;
  Lines bases_on_top_;                         // shares on top that others are computed from
  std::vector<Rest> rests_;                    // a pool comes before the pools of its shares
  std::vector<std::vector<size_t>> deducted_;  // by pool, without the rests
};

class DeclaredRefund {
 public:
  DeclaredRefund(const FollowUpRequest& request, const Transaction& order, const OrderTerms& terms,
                 const RefundedLegs& legs)
      : request_(request), order_(order), terms_(terms), legs_(legs) {
    for (const LegTotals& leg : legs.totals) {
      captured_.push_back(static_cast<Signed>(leg.captured));
      open_.push_back(captured_.back() - static_cast<Signed>(leg.refunded));
    }
  }

  absl::StatusOr<ItemRefund> Run() const {
    LineRefunds open = LinesOf(open_);
    LineRefunds paid = LinesOf(captured_);
    const bool has_listed = LimitToListed(&open);
    paid.FitPools();
    const Signed limit = std::max<Signed>(0, NetOfLegs(open_));
    const Amounts all =
        open.All(request_.amounts.empty() ? LineRefunds::Leftovers::kGoBack : LineRefunds::Leftovers::kStay);
    const Signed refundable = std::clamp<Signed>(open.Net(all), 0, limit);
    ItemRefund refund{{}, Outcome::kCommitted, Details(paid, open, refundable)};
    if (request_.over_refund)
      return WithAmounts(request_.amounts.empty() ? Chargeback(open, paid) : ChargebackByItem(open),
                         std::move(refund));
    auto amount = static_cast<Signed>(request_.amount);
    if (IsCutShort(open)) {
      refund.decline = Outcome::kRefundExceedsPayment;
      return refund;
    }
    if (amount == 0 && request_.amounts.empty() && std::ranges::count(all, 0) == std::ssize(all)) {
      if (!request_.keep.empty() && std::ranges::max(paid.All()) == 0)
        return InvalidField("keep", "leaves nothing to refund");
      refund.decline = Outcome::kAlreadyReversed;
      return refund;
    }
    // After a chargeback, the legs can have more left than the customer has.
    if (amount == 0 && request_.rest && request_.amounts.empty() && open.Net(all) > limit) amount = limit;
    if (!has_listed || (amount == 0 ? open.Net(all) > limit : amount > refundable)) {
      refund.decline = Outcome::kRefundExceedsPayment;
      return refund;
    }
    if (amount != 0) return WithAmounts(Exactly(open, amount), std::move(refund));
    if (open.Net(all) < 0)
      return InvalidField(request_.keep.empty() ? "only" : "keep",
                          "would make the refund charge the customer: refund more items with it");
    return WithAmounts(open.ByLeg(all), std::move(refund));
  }

 private:
  static absl::StatusOr<ItemRefund> WithAmounts(const absl::StatusOr<Amounts>& amounts, ItemRefund refund) {
    if (!amounts.ok()) return amounts.status();
    for (const Signed amount : *amounts) refund.amounts.push_back(static_cast<Amount>(amount));
    return refund;
  }

  static absl::StatusOr<Amounts> Exactly(const LineRefunds& lines, Signed amount) {
    const std::optional<Amounts> back = lines.Exactly(amount);
    if (back.has_value()) return lines.ByLeg(*back);
    return InvalidField("amount",
                        "cannot be reached exactly, because of how the shares are rounded: change it by one "
                        "minor unit, or give the items' amounts in transfers");
  }

  std::optional<Signed> Listed(const std::string& key) const {
    const auto listed = request_.amounts.find(key);
    if (listed == request_.amounts.end()) return std::nullopt;
    return static_cast<Signed>(std::min(listed->second, kOrderSumMax));
  }

  LineRefunds LinesOf(const Amounts& open) const {
    Amounts room(open.size());
    for (const OrderTerms::Line& line : terms_.lines) {
      const bool is_whole = line.rule.has_value() || request_.amounts.empty() || request_.takes_others ||
                            request_.rest || Listed(line.name).has_value();
      for (const size_t leg : line.legs) {
        const Signed most = Listed(order_.transfers[leg].id).value_or(is_whole ? open[leg] : 0);
        const bool is_left_alone = legs_.kept[leg] || (!line.rule.has_value() && !legs_.selected[leg]);
        room[leg] = is_left_alone ? 0 : std::max<Signed>(0, std::min(most, open[leg]));
      }
    }
    return {terms_, open, std::move(room), legs_};
  }

  /// Also fits the pools. False: an item has less left than `transfers` asks of it.
  bool LimitToListed(LineRefunds* lines) const {
    Amounts wanted(terms_.lines.size());
    for (const size_t i : lines->items()) {
      const OrderTerms::Line& line = terms_.lines[i];
      const std::optional<Signed> by_name = Listed(line.name);
      if (by_name.has_value()) lines->LimitItem(i, wanted[i] = *by_name);
      for (const size_t leg : line.legs) {
        if (order_.transfers[leg].id != line.name) wanted[i] += Listed(order_.transfers[leg].id).value_or(0);
      }
    }
    lines->FitPools();
    return std::ranges::all_of(lines->items(), [&](size_t i) { return lines->room(i) >= wanted[i]; });
  }

  /// What is left of a second refund of the whole payment, after the excess of earlier chargebacks. So two halves of an excess equal the whole.
  Amounts OpenAgain() const {
    Amounts excess = captured_;
    for (size_t i = 0; i < excess.size(); ++i) {
      if (-open_[i] > captured_[i]) return captured_;
      if (!terms_.LineOf(i).rule.has_value()) excess[i] = std::max<Signed>(0, -open_[i]);
    }
    LineRefunds earlier(terms_, captured_, std::move(excess), legs_);
    earlier.FitPools();
    const Amounts taken = earlier.ByLeg(earlier.All(LineRefunds::Leftovers::kStay));
    Amounts left = captured_;
    for (size_t i = 0; i < left.size(); ++i) left[i] -= std::max(taken[i], -open_[i]);
    return left;
  }

  /// The excess of a chargeback of other items has taken the shares that a selected item would need.
  bool IsCutShort(const LineRefunds& open) const {
    if (request_.only.empty() || !request_.keep.empty() || request_.amount != 0 || request_.rest)
      return false;
    return std::ranges::any_of(open.items(),
                               [&](size_t i) {
                                 const std::vector<size_t>& legs = terms_.lines[i].legs;
                                 return !legs.empty() && std::ranges::all_of(legs, [this](size_t leg) {
                                   return legs_.selected[leg];
                                 }) && open.room(i) < SumAt(open_, legs);
                               }) &&
           std::ranges::min(open_) < 0;
  }

  /// Takes all that is open, and splits the excess like refunds of what was captured.
  absl::StatusOr<Amounts> Chargeback(const LineRefunds& open, const LineRefunds& paid) const {
    const Signed whole = paid.Net(paid.All());
    const Signed amount = request_.amount == 0 ? whole : static_cast<Signed>(request_.amount);
    if (whole <= 0)
      return InvalidField(
          "over_refund",
          "cannot be used, because the customer paid nothing for the items that the request concerns");
    Signed excess = amount - open.Net(open.All());
    if (excess <= 0) return Exactly(open, amount);
    LineRefunds again = LinesOf(OpenAgain());
    again.FitPools();
    Amounts of_open = open.ByLeg(open.All());
    if (const Signed part = std::min(excess, again.Net(again.All())); part > 0) {
      const absl::StatusOr<Amounts> more = Exactly(again, part);
      if (!more.ok()) return more;
      for (size_t i = 0; i < of_open.size(); ++i) of_open[i] += (*more)[i];
      excess -= part;
    }
    absl::StatusOr<Amounts> legs =
        excess % whole == 0 ? Amounts(open_.size()) : Exactly(paid, excess % whole);
    if (!legs.ok()) return legs;
    const Amounts of_paid = paid.ByLeg(paid.All());
    for (size_t i = 0; i < legs->size(); ++i) {
      if (of_paid[i] != 0 && excess / whole > static_cast<Signed>(kOrderSumMax) / of_paid[i])
        return InvalidField("amount", "is too large for this order");
      (*legs)[i] += of_open[i] + excess / whole * of_paid[i];
    }
    return legs;
  }

  /// Likewise for `transfers`. `open` is limited to what they list.
  absl::StatusOr<Amounts> ChargebackByItem(const LineRefunds& open) const {
    const Amounts of_lines = open.All(LineRefunds::Leftovers::kStay);
    Amounts legs = open.ByLeg(of_lines);
    FollowUpRequest excess = request_;
    excess.takes_others = false;
    const auto subtract = [&excess](const std::string& key, Signed taken) {
      const auto listed = excess.amounts.find(key);
      if (listed != excess.amounts.end())
        listed->second -= std::min(listed->second, static_cast<Amount>(taken));
    };
    for (const size_t i : open.items()) {
      const OrderTerms::Line& line = terms_.lines[i];
      subtract(line.name, of_lines[i]);
      for (const size_t leg : line.legs) {
        if (order_.transfers[leg].id != line.name) subtract(order_.transfers[leg].id, legs[leg]);
      }
    }
    const DeclaredRefund again(excess, order_, terms_, legs_);
    for (const Amounts& basis : {OpenAgain(), captured_}) {
      LineRefunds paid = again.LinesOf(basis);
      if (!again.LimitToListed(&paid)) continue;
      const Amounts more = paid.ByLeg(paid.All(LineRefunds::Leftovers::kStay));
      for (size_t i = 0; i < legs.size(); ++i) legs[i] += more[i];
      if (NetOfLegs(legs) >= 0) return legs;
      return InvalidField("transfers",
                          "would make the refund charge the customer: refund more items with it");
    }
    return InvalidField("transfers",
                        "exceeds what is left of an item by more than its whole price: record the "
                        "chargeback in several requests");
  }

  Signed NetOfLegs(const Amounts& legs) const {
    Signed net = 0;
    for (size_t i = 0; i < legs.size(); ++i) net += SignOf(terms_.LineOf(i).customer) * legs[i];
    return net;
  }

  RefundDetails Details(const LineRefunds& paid, const LineRefunds& open, Signed refundable) const {
    const auto shown = [](Signed amount) { return static_cast<Amount>(std::max<Signed>(0, amount)); };
    if (request_.only.empty() && request_.keep.empty()) {
      const Signed left = request_.amounts.empty() ? refundable : NetOfLegs(open_);
      return {shown(NetOfLegs(captured_)), shown(NetOfLegs(captured_) - NetOfLegs(open_)), shown(left)};
    }
    LineRefunds done = paid;
    bool is_held_back = false;  // by the refunds of other items of its pool
    for (const size_t i : paid.items()) {
      const Signed refunded = SumAt(captured_, terms_.lines[i].legs) - SumAt(open_, terms_.lines[i].legs);
      is_held_back = is_held_back || paid.room(i) - open.room(i) > refunded;
      done.LimitItem(i, refunded);
    }
    if (is_held_back && request_.amounts.empty()) {
      const Signed refunded = done.Net(done.All(LineRefunds::Leftovers::kStay));
      return {shown(refunded + refundable), shown(refunded), shown(refundable)};
    }
    const Signed of_items = paid.Net(paid.All());
    Amounts excess;
    for (size_t i = 0; i < open_.size(); ++i)
      excess.push_back(legs_.selected[i] && !legs_.kept[i] ? std::max<Signed>(0, -open_[i]) : 0);
    return {shown(of_items), shown(of_items - refundable + NetOfLegs(excess)), shown(refundable)};
  }

  const FollowUpRequest& request_;
  const Transaction& order_;
  const OrderTerms& terms_;
  const RefundedLegs& legs_;
  Amounts captured_;  // by leg
  Amounts open_;      // below 0 after a chargeback with an excess
};

absl::Status CheckRequest(const FollowUpRequest& request, const Transaction& order, const OrderTerms& terms,
                          const RefundedLegs& legs) {
  WideAmount sum(request.over_refund ? request.amount : 0);
  for (const OrderTerms::Line& line : terms.lines) {
    bool is_listed = request.amounts.contains(line.name);
    for (const size_t leg : line.legs) {
      is_listed = is_listed || request.amounts.contains(order.transfers[leg].id);
      sum = sum + legs.totals[leg].captured + legs.totals[leg].refunded;
      if (legs.kept[leg] && line.customer == CustomerRole::kReceives)
        return InvalidField("keep", "lists " + line.name +
                                        ", which the customer receives: it always goes back with its items");
    }
    if (is_listed && line.rule.has_value())
      return InvalidField("transfers",
                          "lists a share, but the shares of a declared order follow their items: list only "
                          "items, and use keep for a share that stays");
  }
  if (sum > WideAmount(kOrderSumMax))
    return InvalidField("amount", "cannot be computed, because the amounts of the order are too large");
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<ItemRefund> RefundItems(const FollowUpRequest& request, const Transaction& order,
                                       const OrderTerms& terms, const RefundedLegs& legs) {
  if (absl::Status fits = CheckRequest(request, order, terms, legs); !fits.ok()) return fits;
  return DeclaredRefund(request, order, terms, legs).Run();
}

}  // namespace paxledger
