// Orders with named legs and shares, through the API. Their captures race with refunds that keep a fee, are paid by the platform or exceed
// the payment, while nodes die and are cut off.
#include <algorithm>
#include <cstdlib>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/order_history.h"

namespace paxledger::sim {
namespace {

class RideRaces {
 public:
  using enum OrderStep::Kind;

  explicit RideRaces(uint64_t seed)
      : seed_(seed),
        random_(seed),
        clients_(seed, seed % 4 == 0 ? LedgerPlacement::kTogether : LedgerPlacement::kSpread) {}

  void Play() {
    OpenAccounts();
    for (int ride = 0; ride < kRides; ++ride) PlayRide();
    clients_.CheckAudit();
    Balances balances = PostingsFrom(0);
    for (const char* role : kRoles) {
      const std::string account = clients_.Call("/accounts/" + AccountOf(role)).body;
      Check(FigureOf(account, {"balances", "balance"}) == balances[AccountOf(role)],
            "an account has the balance of the responses");
      Check(FigureOf(account, {"balances", "debits_pending"}) == 0, "nothing stays pending");
    }
    absl::PrintF("%d of %d requests booked; %d kept the fee, %d were paid by the platform, %d exceeded\n",
                 std::ranges::count_if(steps_, IsBooked), steps_.size(), CountBooked("\"keep\""),
                 CountBooked("paid_by"), CountBooked("over_refund"));
  }

 private:
  using Balances = std::map<std::string, int64_t>;
  static constexpr int kRides = 2;
  static constexpr int kRaces = 5;
  static constexpr int64_t kBookingFee = 250;
  static constexpr const char* kRoles[] = {"bank",    "buyer", "via",    "tax",
                                           "booking", "fees",  "driver", "goodwill"};

  /// The seed decides which accounts share a shard.
  std::string AccountOf(const char* role) const { return absl::StrCat(role, "-", seed_); }
  static bool Uses(const OrderStep& step, const char* field) {
    return step.request.body.find(field) != std::string::npos;
  }
  int64_t CountBooked(const char* field) const {
    return std::ranges::count_if(
        steps_, [field](const OrderStep& step) { return IsBooked(step) && Uses(step, field); });
  }

  /// `fields` is empty or begins with a comma. In it, `-$` makes a role the id of its account.
  OrderStep* Add(OrderStep::Kind kind, std::string path, const std::string& fields, int64_t amount = 0) {
    const std::string id = absl::StrCat("r", steps_.size());
    std::string body = absl::StrFormat(R"({"id":"%s"%s%s})", id,
                                       amount == 0 ? "" : absl::StrFormat(R"(,"amount":"%d")", amount),
                                       absl::StrReplaceAll(fields, {{"$", absl::StrCat(seed_)}}));
    return &steps_.emplace_back(kind, id, OrderRequest{std::move(path), std::move(body)}, amount);
  }
  OrderStep* AddToRide(OrderStep::Kind kind, const char* action, int64_t amount, const std::string& fields) {
    return Add(kind, absl::StrCat("/transactions/", ride_, "/", action), fields, amount);
  }
  OrderStep* Run(OrderStep* step) {
    clients_.Finish({&step->request});
    return step;
  }

  void OpenAccounts() {
    chart_ = {
        .path = "/chart",
        .body = absl::StrFormat(R"({"classes":[{"match":"%s","type":"liability","pays_refunds":true}]})",
                                AccountOf("goodwill")),
        .is_put = true};
    clients_.Finish({&chart_});
    Check(chart_.outcome.value_or(HttpResponse{}).status / 100 == 2, "a chart is accepted");
    for (const char* role : kRoles) {
      const std::string body = absl::StrFormat(R"({"id":"%s","asset":"USD/2","limit":"%s"})", AccountOf(role),
                                               role == kRoles[0] ? "none" : "debits_must_not_exceed_credits");
      Check(clients_.Call("/accounts", body).status < 300, "an account is opened");
    }
    Run(Add(kOther, "/transfers", R"(,"debit_account":"bank-$","credit_account":"buyer-$")", 200'000));
    Run(Add(kOther, "/transfers", R"(,"debit_account":"bank-$","credit_account":"goodwill-$")", 9'000));
  }

  void PlayRide() {
    const size_t first = steps_.size();
    fare_ = random_.Between(1'000, 9'000);
    const OrderStep* hold = Run(Add(kHold, "/transactions",
                                    absl::StrFormat(R"(,"pending":true,"transfers":[
      {"name":"charge","debit_account":"buyer-$","credit_account":"via-$","amount":"%d"},
      {"name":"tax","debit_account":"via-$","credit_account":"tax-$","share":{"of":"charge","rate":"1/12"}},
      {"name":"booking","debit_account":"via-$","credit_account":"booking-$","share":{"of":"charge","fixed":"%d"}},
      {"name":"fee","debit_account":"via-$","credit_account":"fees-$","share":{"of":"charge","less":["tax","booking"],"rate":"1/4"}},
      {"name":"driver","debit_account":"via-$","credit_account":"driver-$","share":{"of":"charge","rest":true}}])",
                                                    fare_, kBookingFee)));
    Check(IsBooked(*hold), "a request that nothing competes with succeeds");
    ride_ = hold->id;
    for (int race = 0; race < kRaces; ++race) Race(race);
    Run(AddToRide(kVoid, "void", 0, ""));
    while (!open_refunds_.empty()) Run(ResolveRefund());
    std::vector<const OrderStep*> steps;
    for (size_t i = first; i < steps_.size(); ++i) steps.push_back(&steps_[i]);
    CheckOrder(steps, clients_.Call("/transactions/" + ride_).body);
    CheckShares(steps);
    CheckRefunds(steps);
    Check(PostingsFrom(first)[AccountOf("via")] == 0, "the clearing account ends at zero");
    RefundRestOfDriver(steps);
  }

  void Race(int race) {
    std::vector<OrderStep*> steps;
    std::vector<OrderRequest*> requests;
    for (int64_t n = random_.Between(2, 5); n > 0; --n)
      requests.push_back(&steps.emplace_back(AnyStep(race))->request);
    clients_.Race(requests, random_);
    for (const OrderStep* step : steps) {
      if (step->kind == kRefund && IsBooked(*step) && (Uses(*step, "pending") || random_.Chance(1, 3)))
        open_refunds_.push_back(step);
    }
  }

  OrderStep* AnyStep(int race) {
    const uint64_t choice = random_.Below(race == 0 ? 4 : 14);
    if (choice < 3) return Capture();
    if (choice < 4) return AddToRide(kAdjust, "adjust", random_.Between(1, 2 * fare_), "");
    if (choice < 7 && !open_refunds_.empty()) return ResolveRefund();
    if (choice < 13) return Refund();
    return Add(kOther, "/transfers",
               R"(,"debit_account":"driver-$","credit_account":"bank-$","amount_mode":"up_to")", fare_);
  }

  OrderStep* Capture() {
    const bool keeps_rest = random_.Chance(4, 5);
    OrderStep* step = AddToRide(kCapture, "capture", random_.Between(1, keeps_rest ? fare_ / 2 : 2 * fare_),
                                keeps_rest ? R"(,"final":false)" : R"(,"over_capture":true)");
    step->keeps_rest = keeps_rest;
    return step;
  }

  OrderStep* Refund() {
    const uint64_t choice = random_.Below(8);
    const bool exceeds = choice == 0;
    const int64_t amount = choice == 1 ? 0 : random_.Between(1, exceeds ? fare_ : fare_ / 6);
    std::string fields = amount == 0 ? R"(,"rest":true)" : "";
    if (exceeds) fields += R"(,"force":true,"over_refund":true)";
    if (!exceeds && random_.Chance(1, 3)) fields += R"(,"pending":true)";
    if (amount != 0 && random_.Chance(1, 2)) fields += R"(,"keep":["booking"])";
    if (random_.Chance(1, 2)) fields += R"(,"paid_by":{"driver":"goodwill-$"})";
    OrderStep* step = AddToRide(kRefund, "refund", amount, fields);
    step->over_refund = exceeds;
    return step;
  }

  /// Captures or voids a pending refund, or undoes a booked one.
  OrderStep* ResolveRefund() {
    const OrderStep* refund = open_refunds_.back();
    open_refunds_.pop_back();
    const bool pending = Uses(*refund, "pending");
    const bool captures = pending && random_.Chance(1, 2);
    const char* action = captures ? "/capture" : pending ? "/void" : "/refund";
    OrderStep* step =
        Add(captures ? kOther : kRestore, absl::StrCat("/transactions/", refund->id, action), "");
    step->amount = BuyersAmount(*refund);
    resolved_[step] = refund;
    return step;
  }

  Balances PostingsFrom(size_t first) const {
    Balances balances;
    for (size_t i = first; i < steps_.size(); ++i) {
      if (IsBooked(steps_[i])) AddPostings(steps_[i], &balances);
    }
    return balances;
  }

  void CheckShares(const std::vector<const OrderStep*>& steps) const {
    Balances captured;
    for (const OrderStep* step : steps) {
      if (step->kind == kCapture && IsBooked(*step)) AddPostings(*step, &captured);
    }
    const int64_t total = -captured[AccountOf("buyer")];
    Check(captured[AccountOf("booking")] == (total == 0 ? 0 : kBookingFee), "a fixed fee is charged once");
    Check(std::abs(12 * captured[AccountOf("tax")] - total) <= 24, "a share keeps its rate");
  }

  /// Also of the requests that capture or undo a refund.
  void CheckRefunds(const std::vector<const OrderStep*>& steps) const {
    for (const OrderStep* step : steps) {
      const auto resolved = resolved_.find(step);
      const OrderStep& refund = resolved == resolved_.end() ? *step : *resolved->second;
      if (refund.kind != kRefund || !IsBooked(*step)) continue;
      Balances moved;
      AddPostings(*step, &moved);
      Check(!Uses(refund, "\"keep\"") || moved[AccountOf("booking")] == 0, "a fee that is kept stays");
      Check(moved[AccountOf(Uses(refund, "paid_by") ? "driver" : "goodwill")] == 0,
            "a leg's refund is paid by the account that the request names, and its undoing repays that one");
    }
  }

  /// Such a request states no amount, so the shards of both accounts must know what the platform has refunded.
  void RefundRestOfDriver(const std::vector<const OrderStep*>& steps) {
    for (const OrderStep* step : steps) {
      if (step->kind != kCapture || !IsBooked(*step)) continue;
      const std::string leg = LegThatCredits(*step, AccountOf("driver"));
      if (!leg.empty())
        Run(Add(kOther, absl::StrCat("/transfers/", leg, "/refund"), R"(,"rest":true,"force":true)"));
    }
  }

  const uint64_t seed_;
  Random random_;
  std::deque<OrderStep> steps_;
  OrderRequest chart_;
  OrderClients clients_;
  std::string ride_;
  int64_t fare_ = 0;
  std::vector<const OrderStep*> open_refunds_;
  std::map<const OrderStep*, const OrderStep*> resolved_;  // the refund that a step captures, voids or undoes
};

}  // namespace

void PlayRides(uint64_t seed) { RideRaces(seed).Play(); }

}  // namespace paxledger::sim
