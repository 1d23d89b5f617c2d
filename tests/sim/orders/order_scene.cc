// orders.md on whole nodes, through the API: requests about one order race from different data centres, while nodes die and are cut off.
#include <algorithm>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/mark.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/order_history.h"

namespace paxledger::sim {
namespace {

constexpr int kOrders = 2;
constexpr int kWaves = 4;
constexpr int64_t kBuyersFunds = 30'000;

class OrderRaces {
 public:
  using enum OrderStep::Kind;

  explicit OrderRaces(uint64_t seed)
      : seed_(seed),
        random_(seed),
        placement_(seed % 4 == 0 ? LedgerPlacement::kTogether : LedgerPlacement::kSpread),
        clients_(seed, placement_) {}

  void Play() {
    for (const char* role : kRoles) {
      const bool has_limit = role != kRoles[0] && role != kVoucher;
      Expect(201, clients_.Call("/accounts",
                                absl::StrFormat(R"({"id":"%s","asset":"USD/2","limit":"%s"})", Named(role),
                                                has_limit ? "debits_must_not_exceed_credits" : "none")));
    }
    Run(Add(kOther, "/transfers", Leg("bank", "buyer", kBuyersFunds)));
    for (int order = 0; order < kOrders; ++order) PlayOrder();
    Check(clients_.cluster().RunUntil([&] { return clients_.cluster().Settled(); }),
          "everything is decided in time");
    CheckBalances();
    CheckAudit();
  }

 private:
  static constexpr const char* kPromo = "buyer-promo";
  static constexpr const char* kVoucher = "buyer-voucher";  // has no balance limit
  static constexpr const char* kRoles[] = {"bank",     "buyer",  kPromo, kVoucher,
                                           "clearing", "seller", "fees", "tax"};

  /// The seed decides which accounts share a shard.
  std::string Named(const char* role) const { return absl::StrCat(role, "-", seed_); }
  std::string Leg(const char* debit, const char* credit, int64_t amount) const {
    return absl::StrFormat(R"("debit_account":"%s","credit_account":"%s","amount":"%d")", Named(debit),
                           Named(credit), amount);
  }
  static std::string AmountField(int64_t amount) {
    return amount == 0 ? "" : absl::StrFormat(R"("amount":"%d")", amount);
  }
  static std::string Join(const std::string& fields, const std::string& more) {
    return fields.empty() || more.empty() ? fields + more : fields + "," + more;
  }
  static void Expect(int status, const HttpResponse& response) {
    if (response.status == status || response.status == 200) return;
    absl::PrintF("%s\n", response.body);
    Check(false, "a request that nothing competes with succeeds");
  }

  OrderStep* Add(OrderStep::Kind kind, std::string path, const std::string& fields, int64_t amount = 0) {
    const std::string id = absl::StrCat("r", steps_.size());
    return &steps_.emplace_back(
        kind, id,
        OrderRequest{std::move(path), "{" + Join(absl::StrFormat(R"("id":"%s")", id), fields) + "}"}, amount);
  }
  OrderStep* AddToOrder(OrderStep::Kind kind, const char* action, int64_t amount, const std::string& fields) {
    return Add(kind, absl::StrCat("/transactions/", order_, "/", action), Join(AmountField(amount), fields),
               amount);
  }
  OrderStep* Run(OrderStep* step) {
    clients_.Finish({&step->request});
    return step;
  }

  /// In a ledger that stays together, most orders are paid from three sources, of which the first has a max.
  std::string BuyersLeg() {
    promo_max_ = 0;
    if (placement_ == LedgerPlacement::kSpread || random_.Chance(1, 4))
      return Leg("buyer", "clearing", total_);
    promo_max_ = random_.Between(1, total_ + total_ / 4);
    for (const char* source : {kPromo, kVoucher}) {
      if (random_.Chance(2, 3))
        Run(Add(kOther, "/transfers", Leg("bank", source, random_.Between(1, 2 * total_))));
    }
    return absl::StrFormat(
        R"("sources":[{"account":"%s","max":"%d"},{"account":"%s"},{"account":"%s"}],"credit_account":"%s","amount":"%d")",
        Named(kPromo), promo_max_, Named(kVoucher), Named("buyer"), Named("clearing"), total_);
  }

  /// Changes the balance of a source while requests draw from it.
  OrderStep* UseSource() {
    const char* source = random_.Chance(1, 2) ? kPromo : kVoucher;
    if (random_.Chance(1, 2)) return Add(kOther, "/transfers", Leg("bank", source, total_ / 4));
    return Add(kOther, "/transfers",
               Leg(source, "bank", total_) + R"(,"amount_mode":"up_to","min_balance":"0")");
  }

  void CheckTerms(const std::vector<const OrderStep*>& steps) const {
    std::map<std::string, int64_t> captured;
    int64_t total = 0;
    for (const OrderStep* step : steps) {
      if (step->kind != kCapture || !IsBooked(*step)) continue;
      AddPostings(*step, &captured);
      total += BuyersAmount(*step);
    }
    Check(-captured[Named(kPromo)] <= promo_max_, "a source pays no more than its max");
    for (const auto& [role, own] : {std::pair("fees", total_ / 30), std::pair("tax", total_ / 12)})
      Check(std::abs(captured[Named(role)] * total_ - own * total) < 3 * total_, "an order keeps its shares");
  }

  void PlayOrder() {
    const size_t first = steps_.size();
    total_ = random_.Between(100, 9000);
    const int64_t tax = total_ / 12;
    const std::string legs = absl::StrFormat(R"("transfers":[{%s},{%s},{%s},{%s}])", BuyersLeg(),
                                             Leg("clearing", "seller", total_ - tax),
                                             Leg("seller", "fees", total_ / 30), Leg("clearing", "tax", tax));
    const int64_t timeout_s = random_.Chance(1, 2) ? 1 : 0;
    const OrderStep* hold = Run(Add(
        kHold, "/transactions", absl::StrCat(R"("pending":true,"timeout_seconds":)", timeout_s, ",", legs)));
    if (!IsBooked(*hold)) return;  // the buyer has no money left
    order_ = hold->id;
    fee_leg_ = LegThatCredits(*hold, Named("fees"));
    open_refunds_.clear();
    const int64_t late_wave = timeout_s == 0 ? kWaves : random_.Between(0, 2);  // meets the expiry
    for (int wave = 0; wave < kWaves; ++wave) {
      if (wave == late_wave)
        clients_.cluster().RunFor(absl::Milliseconds(random_.Between(wave == 0 ? 960 : 700, 1'100)));
      if (placement_ == LedgerPlacement::kSpread && random_.Chance(1, 3)) LoseCoordinator();
      Race(wave);
    }
    Run(AddToOrder(kVoid, "void", 0, ""));
    while (!open_refunds_.empty()) Run(ResolveRefund());
    std::vector<const OrderStep*> steps;
    for (size_t i = first; i < steps_.size(); ++i) steps.push_back(&steps_[i]);
    // A void is declined from the moment of the expiry, and the expiry is booked a little later.
    HttpResponse read = clients_.Call("/transactions/" + order_);
    for (int wait = 0; wait < 50 && FigureOf(read.body, {"totals", "held"}) != 0; ++wait) {
      clients_.cluster().RunFor(absl::Milliseconds(200));
      read = clients_.Call("/transactions/" + order_);
    }
    CheckOrder(steps, read.body);
    CheckTerms(steps);
  }

  OrderStep* Capture() {
    const bool keeps_rest = random_.Chance(2, 3);
    const bool over = random_.Chance(1, 6);
    const int64_t amount =
        keeps_rest || over || random_.Chance(1, 2) ? random_.Between(1, over ? 2 * total_ : total_ / 2) : 0;
    OrderStep* step =
        AddToOrder(kCapture, "capture", amount,
                   Join(keeps_rest ? R"("final":false)" : "", over ? R"("over_capture":true)" : ""));
    step->keeps_rest = keeps_rest;
    return step;
  }

  OrderStep* Adjust() {
    const int64_t amount =
        random_.Chance(3, 4) ? random_.Between(1, random_.Chance(1, 3) ? 20 : 2 * total_) : 0;
    const bool expects = random_.Chance(1, 4);
    const std::string timeout = amount == 0 || random_.Chance(1, 3)
                                    ? absl::StrCat(R"("timeout_seconds":)", random_.Between(0, 2))
                                    : "";
    OrderStep* step =
        AddToOrder(kAdjust, "adjust", amount,
                   Join(timeout, expects ? absl::StrFormat(R"("expected_amount":"%d")", total_) : ""));
    step->expected = expects ? total_ : -1;
    return step;
  }

  OrderStep* Refund() {
    const int64_t amount = random_.Chance(3, 4) ? random_.Between(1, total_ / 3) : 0;
    const std::string how = random_.Chance(1, 4)   ? R"("pending":true)"
                            : random_.Chance(1, 2) ? R"("force":true)"
                                                   : "";
    return AddToOrder(kRefund, "refund", amount, Join(amount == 0 ? R"("rest":true)" : "", how));
  }

  /// Captures or voids a pending refund, or undoes a booked one.
  OrderStep* ResolveRefund() {
    const OrderStep* refund = open_refunds_.back();
    open_refunds_.pop_back();
    const bool pending = refund->request.body.find("pending") != std::string::npos;
    const bool captures = pending && random_.Chance(1, 2);
    const char* action = captures ? "/capture" : pending ? "/void" : "/refund";
    return Add(captures ? kOther : kRestore, absl::StrCat("/transactions/", refund->id, action), "",
               BuyersAmount(*refund));
  }

  /// Gives a little of the fee back, which changes the order's state on only some of its shards.
  OrderStep* RefundFee() {
    return AddToOrder(
        kOther, "refund", 0,
        absl::StrFormat(R"("others":"none","transfers":{"%s":"%d"})", fee_leg_, random_.Between(1, 9)));
  }

  OrderStep* Forbidden() {
    if (random_.Chance(1, 2))
      return Add(kForbidden, absl::StrCat("/transfers/", order_, "~", random_.Below(4), "/capture"), "");
    OrderStep* step = Add(kForbidden, "/transfers", Leg("seller", "bank", 1) + R"(,"force":true)");
    step->request.may_force = false;
    return step;
  }

  OrderStep* AnyStep(int wave) {
    if (promo_max_ != 0 && random_.Chance(1, 5)) return UseSource();
    const uint64_t choice = random_.Below(wave == 0 ? 8 : 18);
    if (choice < 4) return Capture();
    if (choice < 6) return Adjust();
    if (choice < 7) return Forbidden();
    if (choice < 8) return random_.Chance(1, 2) ? AddToOrder(kVoid, "void", 0, "") : Capture();
    if (choice < 10 && !open_refunds_.empty()) return ResolveRefund();
    if (choice < 15) return Refund();
    if (choice < 16) return RefundFee();
    return Add(kOther, "/transfers", Leg("seller", "bank", total_) + R"(,"amount_mode":"up_to")");
  }

  void Race(int wave) {
    std::vector<OrderStep*> steps;
    std::vector<OrderRequest*> requests;
    for (int64_t n = random_.Between(2, 5); n > 0; --n)
      requests.push_back(&steps.emplace_back(AnyStep(wave))->request);
    clients_.Race(requests, random_);
    for (const OrderStep* step : steps) {
      const bool pending = step->request.body.find("pending") != std::string::npos;
      if (step->kind == kRefund && IsBooked(*step) && (pending || random_.Chance(1, 3)))
        open_refunds_.push_back(step);
    }
  }

  /// A coordinator dies when only one shard has its transfers. The order changes elsewhere, and the retry computes other transfers.
  void LoseCoordinator() {
    ShellCluster& cluster = clients_.cluster();
    OrderStep* step = AddToOrder(kRefund, "refund", 0, R"("rest":true,"force":true)");
    FollowUpRequest refund;
    refund.ledger = "main";
    refund.of = order_;
    refund.id = step->id;
    refund.kind = TransferKind::kReverse;
    refund.of_transaction = refund.rest = refund.force = true;
    const absl::StatusOr<FollowUpResult> tried = cluster.Await<FollowUpResult>(
        [&](auto done) { cluster.node(2).TryOutFollowUp(refund, cluster.In(2, absl::Seconds(5)), done); });
    if (tried.ok() && tried->result.state == TransactionState::kCommitted) {
      const PrepareCommand prepare =
          PrepareOf(tried->transaction, 1, cluster.clock(2).WallMicros() + 2'000'000);
      const ShardId shard = prepare.participants[random_.Below(prepare.participants.size())];
      if (cluster.node(2).Hosts(shard) && prepare.participants.size() > 1) HandTo(cluster, {shard}, prepare);
      const auto fee =
          std::ranges::find(tried->transaction.transfers, Named("fees"), &Transfer::debit_account);
      if (fee != tried->transaction.transfers.end())
        Run(Add(kOther, absl::StrCat("/transfers/", fee->of, "/refund"), AmountField(1)));
    }
    Run(step);
  }

  void CheckBalances() {
    std::map<std::string, int64_t> balances;
    for (const OrderStep& step : steps_) {
      if (IsBooked(step)) AddPostings(step, &balances);
    }
    for (const char* role : kRoles) {
      const std::string account = clients_.Call("/accounts/" + Named(role)).body;
      Check(FigureOf(account, {"balances", "balance"}) == balances[Named(role)],
            "an account has the balance of the responses");
      Check(FigureOf(account, {"balances", "debits_pending"}) +
                    FigureOf(account, {"balances", "credits_pending"}) ==
                0,
            "nothing stays pending");
    }
    Check(balances[Named("clearing")] == 0, "the clearing account ends at zero");
  }

  void CheckAudit() {
    clients_.CheckAudit();
    absl::PrintF("%d of %d requests booked\nmarks hit:", std::ranges::count_if(steps_, IsBooked),
                 steps_.size());
    for (const char* mark : {"order.guard_failed", "order.expanded_again", "order.expired",
                             "order.captures_searched", "order.leg_reopened", "order.equal_commit_times"}) {
      if (const uint64_t hits = clients_.cluster().Hits(mark); hits > 0) absl::PrintF(" %s %d,", mark, hits);
    }
    absl::PrintF("\n");
  }

  const uint64_t seed_;
  Random random_;
  const LedgerPlacement placement_;
  std::deque<OrderStep> steps_;
  OrderClients clients_;
  std::string order_;
  std::string fee_leg_;
  int64_t total_ = 0;
  int64_t promo_max_ = 0;  // 0: the order has no sources
  std::vector<const OrderStep*> open_refunds_;
};

}  // namespace

void PlayOrders(uint64_t seed) { OrderRaces(seed).Play(); }

}  // namespace paxledger::sim
