#include "tests/sim/orders/shop_orders.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"

namespace paxledger::sim {
namespace {

using Names = std::vector<std::string>;

class OrderDrawer {
 public:
  OrderDrawer(Random& random, bool may_have_sources)
      : random_(random), has_sources_(may_have_sources && random.Chance(1, 4)) {}

  ShopOrder Draw() && {
    order_.is_declared = random_.Chance(2, 3);
    order_.is_held = random_.Chance(1, 2);
    order_.has_clearing = random_.Chance(3, 5);
    order_.sellers = {"a", "b", "c"};
    order_.sellers.resize(random_.Below(3) + 1);
    for (const std::string& seller : order_.sellers) AddSeller(seller);
    AddExtras();
    if (order_.is_held) order_.fields += R"(,"pending":true)";
    if (order_.is_declared)
      absl::StrAppendFormat(&order_.fields, R"(,"customer":{"pays":%s,"receives":%s})", JsonNames(pays_),
                            JsonNames(receives_));
    absl::StrAppend(&order_.fields, R"(,"transfers":[)", absl::StrJoin(legs_, ","), "]");
    return std::move(order_);
  }

 private:
  void AddLeg(const std::string& name, const std::string& debit, const std::string& credit,
              const std::string& amount) {
    std::string payer = absl::StrFormat(R"("debit_account":"%s")", debit);
    if (debit == "buyer" && has_sources_ && random_.Chance(1, 2))
      payer = absl::StrFormat(
          R"("sources":[{"account":"wallet","max":"%d","unlimited":true},{"account":"buyer","unlimited":true}])",
          random_.Between(1, 3000));
    legs_.push_back(
        absl::StrFormat(R"({"name":"%s",%s,"credit_account":"%s",%s})", name, payer, credit, amount));
    if (debit == "buyer") pays_.push_back(name);
    if (credit == "buyer") receives_.push_back(name);
  }

  void AddItem(const std::string& name, const std::string& credit) {
    order_.items[name] = random_.Between(700, 9000);  // enough for the highest fees
    AddLeg(name, "buyer", credit, absl::StrFormat(R"("amount":"%d")", order_.items[name]));
  }

  /// Only a declared order can have a share of several legs.
  void AddShare(const std::string& name, const std::string& debit, const std::string& credit, Names of,
                const std::string& terms) {
    if (!order_.is_declared) of.resize(1);
    AddLeg(name, debit, credit,
           absl::StrFormat(R"("share":{"of":%s,%s})",
                           of.size() == 1 ? "\"" + of.front() + "\"" : JsonNames(of), terms));
  }

  void AddRated(const std::string& debit, const std::string& credit, ShopOrder::Rated share) {
    AddShare(share.name, debit, credit, share.of,
             absl::StrFormat(R"("rate":"%d/%d")", share.numerator, share.denominator));
    order_.rated.push_back(std::move(share));
  }

  void AddSeller(const std::string& seller) {
    constexpr const char* kFees[] = {R"("rate":"1/10")", R"("fixed":"250")",
                                     R"("rate":"29/1000","fixed":"30")", R"("rate":"1/20","min":"300")"};
    const std::string till = order_.has_clearing ? "via" : seller;
    Names own = {"item_" + seller};
    if (order_.is_declared && random_.Chance(1, 2)) own.push_back("shipping_" + seller);
    for (const std::string& name : own) AddItem(name, till);
    all_.insert(all_.end(), own.begin(), own.end());
    AddShare("fee_" + seller, till, "fees", own, kFees[random_.Below(4)]);
    order_.fees.push_back("fee_" + seller);
    if (random_.Chance(1, 4)) AddShare("feevat_" + seller, till, "tax", {"fee_" + seller}, R"("rate":"1/5")");
    if (random_.Chance(1, 2)) AddShare("vat_" + seller, till, "tax", {own.front()}, R"("rate":"19/119")");
    if (order_.has_clearing) AddShare("net_" + seller, till, seller, own, R"("rest":true)");
    if (random_.Chance(3, 10)) AddRated("buyer", "tax", {"tax_" + seller, own, 8875, 100'000});
  }

  void AddExtras() {
    const auto draws = [this] { return random_.Chance(1, 4); };
    if (draws()) {
      AddShare("service", "buyer", "fees", all_, R"("fixed":"199")");
      order_.fees.emplace_back("service");
    }
    if (draws() || (!order_.is_declared && draws())) AddCoupon();
    if (draws()) AddItem("tip_a", "a");
    if (!order_.is_declared && random_.Chance(1, 2)) return;
    const size_t before = legs_.size();
    if (draws()) AddRated("promo", "a", {"subsidy_a", {"item_a"}, 1, 5});
    for (const auto& [name, terms] :
         {std::pair("psp", R"("rate":"29/1000","fixed":"30")"), std::pair("courier", R"("rate":"1/3")")}) {
      if (!draws() && (order_.is_declared || !draws())) continue;
      AddShare(name, "fees", name, all_, terms);
      order_.fees.emplace_back(name);
    }
    order_.has_other_payers = legs_.size() != before;
  }

  void AddCoupon() {
    if (!order_.is_declared)
      return AddRated("a", "buyer", {"coupon", {"item_a"}, random_.Between(1, 250), 1001});
    if (random_.Chance(1, 2))
      return AddRated("promo", "buyer", {"coupon", all_, random_.Between(1, 900), 3001});
    ShopOrder::Rated coupon{"coupon", all_, random_.Between(1, 450), 0};
    for (const std::string& item : all_) coupon.denominator += order_.items[item];
    AddShare(coupon.name, "promo", "buyer", all_, absl::StrFormat(R"("amount":"%d")", coupon.numerator));
    order_.rated.push_back(std::move(coupon));
  }

  Random& random_;
  const bool has_sources_;
  ShopOrder order_;
  Names legs_;
  Names all_;  // the items, without the tip
  Names pays_;
  Names receives_;
};

}  // namespace

std::string JsonNames(const std::vector<std::string>& names) {
  return names.empty() ? "[]" : absl::StrCat("[\"", absl::StrJoin(names, "\",\""), "\"]");
}

ShopOrder DrawShopOrder(Random& random, ShopSources sources) {
  const bool may_have_sources = sources == ShopSources::kSometimes;
  return OrderDrawer(random, may_have_sources).Draw();
}

}  // namespace paxledger::sim
