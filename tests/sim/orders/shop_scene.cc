// The histories of shop_history.h through the API, while nodes die and are cut off.
#include <deque>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/order_history.h"
#include "tests/sim/orders/shop_history.h"

namespace paxledger::sim {
namespace {

ShopResponse::Leg LegIn(JsonValue transfer) {
  const auto text = [&](const char* name) { return std::string(JsonMemberText(transfer, name)); };
  const bool releases = text("kind") == "void";
  return {text("id"), text("name"), text("debit_account"), text("credit_account"),
          releases ? 0 : static_cast<int64_t>(ParseUint64(text("amount")).value_or(0))};
}

ShopResponse ResponseIn(const HttpResponse& http) {
  if (http.status >= 300) return {http.status, http.body};
  JsonDocument body;
  Check(body.Parse(http.body).ok(), "a response is JSON");
  ShopResponse response{201};
  const std::optional<JsonValue> legs = JsonMember(body.root(), "transfers");
  if (!legs.has_value()) return {201, "", {LegIn(body.root())}};
  for (const JsonValue leg : *legs) response.legs.push_back(LegIn(leg));
  return response;
}

class ClusterShop final : public Shop {
 public:
  explicit ClusterShop(uint64_t seed)
      : is_together_(seed % 3 == 0),
        faults_(seed),
        clients_(seed, is_together_ ? LedgerPlacement::kTogether : LedgerPlacement::kSpread) {
    OrderRequest& chart = requests_.emplace_back(
        "/chart", R"({"classes":[{"match":"goodwill","type":"expense","pays_refunds":true}]})");
    chart.is_put = true;
    clients_.Finish({&chart});
    for (const char* account : kAccounts)
      Check(
          clients_.Call("/accounts",
                        absl::StrFormat(
                            R"({"id":"%s","asset":"USD/2","limit":"none","normal_side":"credit"})", account))
                  .status < 300,
          "an account is opened");
  }

  bool has_sources() const override { return is_together_; }

  std::vector<ShopResponse> Send(const std::vector<ShopRequest>& requests) override {
    std::vector<OrderRequest*> sent;
    sent.reserve(requests.size());
    for (const ShopRequest& request : requests)
      sent.push_back(&requests_.emplace_back(request.path, request.body));
    // A rejection is not recorded, so the copies of one request can end differently if another request comes between them.
    requests.size() == 1 && faults_.Chance(1, 3) ? clients_.Race(sent, faults_) : clients_.Finish(sent);
    std::vector<ShopResponse> responses;
    responses.reserve(sent.size());
    for (const OrderRequest* request : sent)
      responses.push_back(ResponseIn(request->outcome.value_or(HttpResponse{})));
    return responses;
  }

  void CheckEnd(ShopCounts counts) {
    clients_.CheckAudit();
    for (const char* id : kAccounts) {
      const std::string account = clients_.Call(std::string("/accounts/") + id).body;
      Check(FigureOf(account, {"balances", "balance"}) == counts.balances[id],
            "an account has the balance of the responses");
      Check(FigureOf(account, {"balances", "debits_pending"}) == 0, "nothing stays pending");
    }
  }

 private:
  const bool is_together_;
  Random faults_;
  std::deque<OrderRequest> requests_;
  OrderClients clients_;
};

}  // namespace

void PlayShops(uint64_t seed) {
  constexpr int kOrders = 4;
  ClusterShop shop(seed);
  Random random(seed);
  ShopCounts counts;
  for (int order = 0; order < kOrders; ++order)
    PlayShopOrder(shop, random, absl::StrFormat("o%d-%d", seed, order), &counts);
  shop.CheckEnd(counts);
  absl::PrintF("%d of %d requests booked\n", counts.booked, counts.requests);
}

}  // namespace paxledger::sim
