#include "tests/sim/orders/shop_history.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/check.h"
#include "tests/sim/orders/shop_orders.h"

namespace paxledger::sim {
namespace {

using Sums = std::map<std::string, int64_t>;
using Legs = std::vector<ShopResponse::Leg>;

Sums BalancesOf(const Legs& legs) {
  Sums moved;
  for (const ShopResponse::Leg& leg : legs) {
    moved[leg.debit] -= leg.amount;
    moved[leg.credit] += leg.amount;
  }
  return moved;
}

int64_t ToCustomer(const Legs& legs) {
  Sums moved = BalancesOf(legs);
  return moved["buyer"] + moved["wallet"];
}

class OrderHistory {
 public:
  OrderHistory(Shop& shop, Random& random, std::string id, ShopCounts& counts)
      : shop_(shop),
        random_(random),
        counts_(counts),
        id_(std::move(id)),
        order_(DrawShopOrder(random, shop.has_sources() ? ShopSources::kSometimes : ShopSources::kNever)) {}

  void Play() {
    const ShopResponse created =
        Send({{"/transactions", absl::StrFormat(R"({"id":"%s"%s})", id_, order_.fields)}}).front();
    Expect(created.status == 201, "a valid order is booked");
    is_held_ = order_.is_held;
    if (is_held_) Capture();
    if (!order_.is_held) NoteCapture(id_, created);
    for (int64_t steps = random_.Between(1, 8); steps > 0; --steps) Step();
    if (is_held_) Expect(Act(id_, "void", "").status < 500, "a hold can be voided");
    while (!pending_.empty()) ResolvePending();
    const ShopResponse rest = Refund({.fields = R"(,"rest":true)"});
    if (used_.contains("chargeback") || used_.contains("paid_by") || used_.contains("leg") ||
        payments_.empty())
      return;
    Expect(rest.status != 400, "the rest of an order can be refunded");
    for (const auto& [account, balance] : balances_)
      Expect(balance == 0, "a full refund restores every balance");
  }

 private:
  struct Asked {
    std::string kind = "amount";
    std::string fields{};
    int64_t amount = 0;
    std::string seller{};  // whose items it selects, keeps or pays for
    std::string kept{};
    bool is_pending = false;
    std::string path{};  // empty: that of the order's refund
  };
  struct Booked {
    std::string id;
    Legs legs;
  };

  void Expect(bool holds, const char* promise) const {
    if (holds) return;
    absl::PrintF("%s", log_);
    std::fflush(stdout);
    Check(false, promise);
  }

  std::vector<ShopResponse> Send(const std::vector<ShopRequest>& requests) {
    std::vector<ShopResponse> responses = shop_.Send(requests);
    for (size_t i = 0; i < requests.size(); ++i) {
      absl::StrAppend(&log_, requests[i].path, " ", requests[i].body, "\n  ", responses[i].status, " ",
                      responses[i].problem);
      for (const ShopResponse::Leg& leg : responses[i].legs)
        absl::StrAppend(&log_, " ", leg.name, "=", leg.amount);
      log_ += "\n";
      ++counts_.requests;
      counts_.booked += responses[i].status == 201 ? 1 : 0;
    }
    return responses;
  }

  /// The metadata looks like a part of the request.
  ShopRequest RequestTo(std::string path, const std::string& fields, int64_t amount) {
    last_id_ = absl::StrCat(id_, "-", ++requests_);
    return {std::move(path),
            absl::StrFormat(R"({"id":"%s"%s%s%s})", last_id_, fields,
                            amount == 0 ? "" : absl::StrFormat(R"(,"amount":"%d")", amount),
                            random_.Chance(1, 8) ? R"(,"metadata":{"transfers":{"item_a":"1"}})" : "")};
  }

  ShopResponse Act(const std::string& target, const char* action, const std::string& fields,
                   int64_t amount = 0) {
    return Send({RequestTo(absl::StrCat("/transactions/", target, "/", action), fields, amount)}).front();
  }

  /// `sign` is 1 if the legs take effect, and -1 if they cease to. `opens` is 1 if they pay the order, and -1 if they refund it.
  void Count(const Legs& legs, int sign, int opens) {
    for (const auto& [account, moved] : BalancesOf(legs)) {
      balances_[account] += sign * moved;
      counts_.balances[account] += sign * moved;
    }
    for (const ShopResponse::Leg& leg : legs) open_[leg.name] += leg.amount * sign * opens;
  }
  int64_t Paid() { return -balances_["buyer"] - balances_["wallet"]; }

  void CheckMoved(const Legs& legs, int64_t to_customer, int64_t amount) {
    Expect(amount == 0 || to_customer <= amount, "the customer moves at most the amount");
    Expect(amount == 0 || !order_.is_declared || to_customer == amount,
           "the customer moves exactly the amount");
    Expect(!order_.is_declared || to_customer >= 0, "a request never turns the customer's net around");
    Expect(used_.contains("leg") || BalancesOf(legs)["via"] == 0, "the clearing account stays at zero");
  }

  void NoteCapture(const std::string& id, const ShopResponse& capture) {
    Count(capture.legs, 1, 1);
    payments_.push_back({id, capture.legs});
    if (!refunds_.empty() || !pending_.empty() || !used_.empty()) used_.insert("late capture");
  }

  std::vector<std::string> ItemsOf(const std::string& seller) const {
    std::vector<std::string> names;
    for (const auto& [name, amount] : order_.items) {
      if (name.ends_with("_" + seller)) names.push_back(name);
    }
    return names;
  }
  const std::string& Any(const std::vector<std::string>& names) { return names[random_.Below(names.size())]; }

  void Capture() {
    const std::string seller = Any(order_.sellers);
    const uint64_t form = random_.Below(order_.is_declared ? 6 : 3);
    const int64_t amount =
        form == 0 || form == 4 || form == 5 ? 0 : random_.Between(400, order_.items.at("item_" + seller));
    const bool keeps_rest = form != 0 && random_.Chance(2, 3);
    std::string fields = keeps_rest ? R"(,"final":false)" : "";
    if (form == 3 || form == 4) fields += R"(,"only":)" + JsonNames(ItemsOf(seller));
    if (form == 5)
      absl::StrAppendFormat(&fields, R"(,"transfers":{"item_%s":"%d"})", seller, random_.Between(450, 500));
    const ShopResponse capture = Act(id_, "capture", fields, amount);
    if (capture.status != 201) return;
    is_held_ = keeps_rest;
    CheckMoved(capture.legs, -ToCustomer(capture.legs), amount);
    for (const std::string& other : order_.sellers)
      Expect(form < 3 || other == seller || BalancesOf(capture.legs)[other] == 0,
             "other sellers are untouched");
    for (const ShopResponse::Leg& leg : capture.legs) captured_[leg.name] += leg.amount;
    for (const auto& [item, held] : order_.items)
      Expect(is_adjusted_ || captured_[item] <= held, "no item is captured beyond its hold");
    NoteCapture(last_id_, capture);
  }

  void Step() {
    const uint64_t choice = random_.Below(16);
    if (choice < 3 && is_held_) return Capture();
    if (choice == 3 && is_held_) return Adjust();
    if (choice < 6 && !pending_.empty()) return ResolvePending();
    if (choice < 7 && !refunds_.empty()) return Undo();
    if (payments_.empty()) return;
    if (choice == 7) return Race();
    Refund(DrawRefund());
  }

  void Adjust() {
    const int64_t amount = random_.Between(2000, 9000);
    const ShopResponse adjusted = Act(id_, "adjust", "", amount);
    is_adjusted_ = true;
    Expect(adjusted.status != 201 || !order_.is_declared || -ToCustomer(adjusted.legs) == amount,
           "an adjustment holds exactly the amount");
  }

  int64_t DrawAmount() {
    const int64_t choices[] = {1, 500, Paid() / 3, Paid() - 100, Paid(), random_.Between(1, 3000)};
    return std::max<int64_t>(1, choices[random_.Below(6)]);
  }

  Asked DrawRefund() {
    constexpr const char* kKinds[] = {"amount", "amount",  "item",       "seller", "keep",
                                      "keep",   "paid_by", "chargeback", "leg"};
    Asked asked{kKinds[random_.Below(std::size(kKinds))], "", DrawAmount(), Any(order_.sellers)};
    if (asked.kind == "leg" || (!order_.is_declared && (asked.kind == "item" || asked.kind == "seller")))
      return DrawRefundOfLeg(asked.seller);
    if (asked.kind == "item") {
      asked.amount = 0;
      asked.fields =
          absl::StrFormat(R"(,"transfers":{"item_%s":"%d"})", asked.seller, random_.Between(1, 500));
    } else if (asked.kind == "seller") {
      asked.fields = R"(,"only":)" + JsonNames(ItemsOf(asked.seller));
    } else if (asked.kind == "paid_by") {
      asked.fields = absl::StrFormat(R"(,"paid_by":{"%s_%s":"goodwill"})",
                                     order_.has_clearing ? "net" : "item", asked.seller);
    } else if (asked.kind == "chargeback") {
      asked.fields = R"(,"force":true,"over_refund":true)";
      asked.amount =
          std::max<int64_t>(1, -ToCustomer(payments_.front().legs) * (random_.Chance(1, 2) ? 4 : 9) / 10);
      if (!order_.is_declared && random_.Chance(1, 2))
        asked.path = absl::StrCat("/transactions/", payments_.back().id, "/refund");
    }
    if (asked.kind == "keep" || (asked.kind == "chargeback" && random_.Chance(3, 10))) {
      asked.kept = asked.kind == "keep" && random_.Chance(1, 4) ? "item_" + asked.seller : Any(order_.fees);
      asked.fields += absl::StrFormat(R"(,"keep":["%s"])", asked.kept);
    }
    if ((asked.kind == "seller" || asked.kind == "keep") && random_.Chance(1, 2)) {
      asked.amount = 0;
      asked.fields += R"(,"rest":true)";
    }
    asked.is_pending = asked.kind != "chargeback" && random_.Chance(1, 5);
    if (asked.is_pending) asked.fields += R"(,"pending":true)";
    return asked;
  }

  /// By a route that names one leg, or one capture.
  Asked DrawRefundOfLeg(const std::string& seller) {
    const Booked& payment = payments_[random_.Below(payments_.size())];
    const std::string item = "item_" + seller;
    const auto leg = std::ranges::find_if(
        payment.legs, [&](const ShopResponse::Leg& one) { return one.name == item && one.amount != 0; });
    const uint64_t route = random_.Below(order_.is_declared ? 2 : 3);
    if (route == 0 && order_.is_held)
      return {
          "leg", R"(,"rest":true)", 0, "", "", false, absl::StrCat("/transactions/", payment.id, "/refund")};
    if (leg == payment.legs.end()) return {.amount = DrawAmount()};
    if (route < 2)
      return {"leg",
              "",
              random_.Chance(1, 2) ? leg->amount : random_.Between(1, leg->amount),
              "",
              "",
              false,
              absl::StrCat("/transfers/", leg->id, "/refund")};
    return {"leg", absl::StrFormat(R"(,"others":"none","transfers":{"%s":"%d"})", item,
                                   std::max<int64_t>(1, open_[item]))};
  }

  ShopRequest RequestOf(const Asked& asked) {
    return RequestTo(asked.path.empty() ? absl::StrCat("/transactions/", id_, "/refund") : asked.path,
                     asked.fields, asked.amount);
  }

  ShopResponse Refund(const Asked& asked) {
    const int64_t paid = Paid();
    const ShopResponse refund = Send({RequestOf(asked)}).front();
    if (order_.is_declared && asked.kind == "leg")
      Expect(refund.status == 409, "a declared order is refunded only as a whole");
    const bool is_plain = !used_.contains("chargeback") &&
                          (asked.kind == "amount" || asked.kind == "paid_by") && asked.amount != 0 &&
                          asked.amount <= paid;
    if (order_.is_declared && (is_plain || (asked.kind == "chargeback" && asked.kept.empty())))
      Expect(refund.status == 201, "a chargeback, or a refund within the payment, is accepted");
    if (refund.status != 201) return refund;
    if (!order_.is_declared && asked.kept.starts_with("item") && asked.amount == 0 && used_.empty())
      CheckKeptItem(asked, refund);
    NoteRefund(asked, last_id_, refund);
    if (asked.kind != "chargeback") CheckLimit(ToCustomer(refund.legs), paid);
    CheckRates();
    return refund;
  }

  std::vector<Asked> RefundsOfEachItem() const {
    std::vector<Asked> asked;
    for (const ShopResponse::Leg& leg : payments_.front().legs) {
      if (order_.items.contains(leg.name) && leg.amount != 0)
        asked.push_back(
            {.kind = "leg", .amount = leg.amount, .path = absl::StrCat("/transfers/", leg.id, "/refund")});
    }
    return asked;
  }

  /// The limit must also hold if each of them alone is within it.
  void Race() {
    std::vector<Asked> asked = {DrawRefund(), DrawRefund()};
    if (!order_.is_declared && random_.Chance(1, 2)) asked = RefundsOfEachItem();
    std::erase_if(asked, [](const Asked& one) { return one.kind == "chargeback"; });
    std::vector<ShopRequest> requests;
    std::vector<std::string> ids;
    for (const Asked& one : asked) {
      requests.push_back(RequestOf(one));
      ids.push_back(last_id_);
      if (one.kind == "leg" && !order_.is_declared) used_.insert("leg");
    }
    if (requests.empty()) return;
    const int64_t paid = Paid();
    const std::vector<ShopResponse> refunds = Send(requests);
    for (size_t i = 0; i < refunds.size(); ++i) {
      if (refunds[i].status == 201) NoteRefund(asked[i], ids[i], refunds[i]);
    }
    CheckLimit(paid - Paid(), paid);
  }

  void CheckLimit(int64_t refunded, int64_t paid) const {
    if (order_.is_declared || !order_.has_other_payers)
      Expect(refunded <= std::max<int64_t>(0, paid), "the customer never gets back more than was paid");
  }

  void NoteRefund(const Asked& asked, const std::string& id, const ShopResponse& refund) {
    used_.insert(asked.kind);
    if (!asked.path.empty()) used_.insert("leg");
    Sums moved = BalancesOf(refund.legs);
    CheckMoved(refund.legs, ToCustomer(refund.legs), asked.amount);
    for (const ShopResponse::Leg& leg : refund.legs)
      Expect(leg.name != asked.kept || leg.amount == 0, "a leg that is kept stays");
    for (const std::string& other : order_.sellers) {
      const bool is_selective = asked.kind == "seller" || asked.kind == "item";
      Expect(!is_selective || other == asked.seller || moved[other] == 0, "other sellers are untouched");
    }
    if (asked.kind == "paid_by") {
      Expect(!order_.is_declared || moved[asked.seller] == 0, "paid_by leaves the seller as it was");
      Expect(moved[asked.seller] <= 0 || moved["goodwill"] == 0, "paid_by gives the seller no gain");
    }
    Count(refund.legs, 1, -1);
    (asked.is_pending ? pending_ : refunds_).push_back({id, refund.legs});
  }

  void CheckKeptItem(const Asked& asked, const ShopResponse& refund) {
    Sums back;
    for (const ShopResponse::Leg& leg : refund.legs) back[leg.name] += leg.amount;
    for (const std::string& seller : order_.sellers) {
      const std::string payout = "net_" + seller;
      Expect(back[payout] == (seller == asked.seller ? 0 : open_[payout]),
             "a kept item changes only its own shares");
    }
  }

  void CheckRates() {
    const auto disturbs = [this](const char* kind) { return used_.contains(kind); };
    if (!order_.is_declared ||
        std::ranges::any_of(std::array{"keep", "chargeback", "undo", "late capture"}, disturbs))
      return;
    for (const ShopOrder::Rated& share : order_.rated) {
      int64_t base = 0;
      for (const std::string& item : share.of) base += open_[item];
      Expect(
          std::abs(open_[share.name] * share.denominator - base * share.numerator) <= 3 * share.denominator,
          "a share stays within 3 units of its rate");
    }
  }

  /// 0: all of it.
  int64_t DrawPart(const Booked& refund) {
    const int64_t whole = ToCustomer(refund.legs);
    return whole > 1 && random_.Chance(1, 2) ? random_.Between(1, whole - 1) : 0;
  }

  void Undo() {
    const auto at = refunds_.begin() + static_cast<std::ptrdiff_t>(random_.Below(refunds_.size()));
    const Booked refund = std::move(*at);
    refunds_.erase(at);
    const int64_t amount = DrawPart(refund);
    const ShopResponse undo = Act(refund.id, "refund", "", amount);
    Expect(undo.status == 201 || !order_.is_declared, "a refund can be undone");
    if (undo.status != 201) return;
    used_.insert("undo");
    CheckMoved(undo.legs, -ToCustomer(undo.legs), amount);
    for (const auto& [account, moved] : BalancesOf(refund.legs))
      Expect(amount != 0 || BalancesOf(undo.legs)[account] == -moved,
             "an undo reverses the recorded transfers");
    Count(undo.legs, 1, 1);
  }

  void ResolvePending() {
    const Booked refund = pending_.back();
    pending_.pop_back();
    const bool captures = random_.Chance(2, 3);
    int64_t amount = captures ? DrawPart(refund) : 0;
    ShopResponse resolved = Act(refund.id, captures ? "capture" : "void", "", amount);
    if (resolved.status == 400 && !order_.is_declared) resolved = Act(refund.id, "capture", "", amount = 0);
    Expect(resolved.status == 201, "a pending refund can be captured or voided");
    if (!captures || amount != 0) used_.insert("undo");
    Count(refund.legs, -1, -1);
    if (!captures) return;
    CheckMoved(resolved.legs, ToCustomer(resolved.legs), amount);
    Count(resolved.legs, 1, -1);
    refunds_.push_back({last_id_, resolved.legs});
  }

  Shop& shop_;
  Random& random_;
  ShopCounts& counts_;
  const std::string id_;
  const ShopOrder order_;
  std::string log_;
  int requests_ = 0;
  std::string last_id_;
  bool is_held_ = false;
  bool is_adjusted_ = false;
  Sums captured_;  // by leg
  Sums balances_;  // a pending refund counts as booked
  Sums open_;      // by leg: captured less refunded
  std::set<std::string> used_;
  std::vector<Booked> payments_;
  std::vector<Booked> refunds_;  // that can be undone
  std::vector<Booked> pending_;
};

}  // namespace

void PlayShopOrder(Shop& shop, Random& random, const std::string& id, ShopCounts* counts) {
  OrderHistory(shop, random, id, *counts).Play();
}

}  // namespace paxledger::sim
