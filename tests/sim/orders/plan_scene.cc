// The histories of shop_history.h on the pure function Plan, without a cluster: a map takes the place of the shards.
#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "api/v1/requests/parse.h"
#include "base/check.h"
#include "ledger/encoding.h"
#include "ledger/payments/holds/set_shares.h"
#include "ledger/payments/holds/source_draws.h"
#include "ledger/payments/plan.h"
#include "ledger/payments/refunds/broken_guards.h"
#include "ledger/payments/standby_legs.h"
#include "ledger/payments/stored_request.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/shop_history.h"

namespace paxledger::sim {
namespace {

class PlannedShop final : public Shop {
 public:
  bool has_sources() const override { return true; }

  /// All are planned from the same state. One whose guards fail by its turn is planned again.
  std::vector<ShopResponse> Send(const std::vector<ShopRequest>& requests) override {
    std::vector<absl::StatusOr<Expansion>> bodies;
    bodies.reserve(requests.size());
    for (const ShopRequest& request : requests) bodies.push_back(Expand(request));
    std::vector<ShopResponse> responses;
    for (size_t i = 0; i < requests.size(); ++i) {
      if (bodies[i].ok() && !GuardsHold(bodies[i]->transaction)) bodies[i] = Expand(requests[i]);
      responses.push_back(Book(bodies[i]));
    }
    return responses;
  }

  /// What this release books never has a warning.
  void CheckNoWarnings(const std::string& order) const {
    std::vector<TransferRead> related;
    for (size_t i = 1; i < ids_.size(); ++i) related.push_back(Read(ids_[i]));
    const std::vector<BrokenGuard> broken = FindBrokenGuards(Read(order), related);
    for (size_t i = 0; i < broken.size(); ++i) {
      if (broken[i] == BrokenGuard::kNone) continue;
      for (const std::string& id : ids_)
        absl::PrintF("%s %s %s\n", id, booked_.at(id).derived->order, booked_.at(id).derived->request);
      absl::PrintF("%s: %s\n", ids_[i + 1], std::string(NameOfBrokenGuard(broken[i])));
      std::fflush(stdout);
      Check(false, "a request that the guards allow gets no warning");
    }
  }

 private:
  TransferRead Read(const std::string& id) const {
    TransferRead read{booked_.at(id), {}, {}};
    read.result.state = TransactionState::kCommitted;
    read.result.committed_at = LogTime{std::ranges::find(ids_, id) - ids_.begin() + 1};
    AddStandbyLegs(&read);
    read.follow_ups.assign(read.transaction.transfers.size(), std::nullopt);
    for (size_t i = 0; i < read.follow_ups.size(); ++i) {
      if (const auto row = rows_.find(LegId(read.transaction, i)); row != rows_.end())
        read.follow_ups[i] = row->second;
    }
    return read;
  }

  OrderState StateOf(const std::string& id) const {
    OrderState state{Read(id), {}};
    for (const std::string& other : ids_) {
      const Transaction& body = booked_.at(other);
      if (FollowedTransaction(body) == id &&
          std::ranges::count(body.transfers, TransferKind::kPost, &Transfer::kind) != 0)
        state.captures.push_back(Read(other));
    }
    return state;
  }

  absl::StatusOr<Expansion> Expand(const ShopRequest& sent) const {
    JsonDocument json;
    Check(json.Parse(sent.body).ok(), "a request is JSON");
    const std::vector<std::string> path = absl::StrSplit(sent.path, '/', absl::SkipEmpty());
    if (path.size() == 1) {
      ParsedTransaction parsed = ParseTransaction(json.root(), "main");
      if (!parsed.errors.empty()) return absl::InvalidArgumentError(parsed.errors.front().reason);
      Expansion order = ExpandSources(
          {std::move(parsed.transaction), std::move(parsed.sources), false, std::move(parsed.rules)}, {},
          ShardId{}, kLevelMax);
      for (Transfer& leg : order.transaction.transfers) leg.asset = "USD/2";
      return order;
    }
    const std::map<std::string, TransferKind> kinds = {{"capture", TransferKind::kPost},
                                                       {"void", TransferKind::kVoid},
                                                       {"adjust", TransferKind::kAdjust},
                                                       {"refund", TransferKind::kReverse}};
    ParsedFollowUp parsed =
        ParseFollowUp(json.root(), kinds.at(path[2]),
                      path[0] == "transfers" ? FollowUpOf::kTransfer : FollowUpOf::kTransaction);
    Check(parsed.errors.empty(), "a request is well formed");
    parsed.request.ledger = "main";
    parsed.request.of = path[1];
    parsed.request.level = kLevelMax;
    return PlanFor(parsed.request);
  }

  absl::StatusOr<Expansion> PlanFor(const FollowUpRequest& sent) const {
    OrderState state = StateOf(std::string(TransactionPart(sent.of)));
    const absl::StatusOr<FollowUpRequest> request = RequestOn(state.order, sent);
    if (!request.ok()) return request.status();
    const TransferRead first = Read(ids_.front());
    if (NeedsPayersOfOrder(state.order)) state.payers_of_shares = PayersOfShares(first.transaction);
    if (NeedsFirstOrder(*request, state.order) && NeedsRowsOf(first, *request, state.order))
      state.first_order = std::make_shared<const OrderState>(StateOf(ids_.front()));
    state.sources = SourcesToRead(*request, state.order.transaction);
    for (auto& [account, balance] : state.sources) balance = SourceBalance{};
    if (const std::string change = ChangeWithSetShares(*request, state.order); !change.empty())
      state.last_change_guards = booked_.at(change).derived->guards;
    state.dating.undoes_refunds = true;
    BodyForm form = FormOf(*request, state.order);
    if (form == BodyForm::kStated && NeedsGuards(state, *request)) form = BodyForm::kGuarded;
    absl::StatusOr<Expansion> body = Plan(state, *request, form, [](const LedgerKey&) { return ShardId{}; });
    if (body.ok() && form == BodyForm::kDerived) {
      const FollowUpRequest stored =
          ReadFollowUpRequest(*body->transaction.derived).value_or(FollowUpRequest{});
      Check(stored.amounts == request->amounts && stored.amount == request->amount &&
                stored.only == request->only,
            "the stored request reads as it was sent, whatever its metadata says");
    }
    return body;
  }

  bool GuardsHold(const Transaction& body) const {
    return std::ranges::all_of(body.derived->guards, [this](const Guard& guard) {
      const auto row = rows_.find(guard.id);
      if (guard.of != Guard::Of::kTransfer || row == rows_.end()) return true;
      return guard.status == static_cast<uint8_t>(row->second.status) &&
             guard.left == row->second.remaining && guard.used == row->second.posted;
    });
  }

  ShopResponse Book(const absl::StatusOr<Expansion>& body) {
    if (!body.ok())
      return {absl::IsAlreadyExists(body.status()) ? 409 : 400, std::string(body.status().message())};
    if (body->decline.any()) return {422, std::string(OutcomeCode(body->decline.reason))};
    const Transaction& transaction = body->transaction;
    const auto exceeds = [this](const Transfer& leg) {
      const auto row = rows_.find(leg.of);
      return leg.kind == TransferKind::kReverse && !leg.extras->over_refund && row != rows_.end() &&
             leg.amount > row->second.remaining;
    };
    if (std::ranges::any_of(transaction.transfers, exceeds)) {
      Check(transaction.transfers.size() == 1, "only the shard declines the refund of one transfer");
      return {422, "refund_exceeds_payment"};
    }
    ShopResponse response{201};
    for (const Transfer& leg : transaction.transfers) {
      Apply(leg);
      response.legs.push_back({leg.id, leg.extras->name, leg.debit_account, leg.credit_account,
                               static_cast<int64_t>(leg.amount)});
    }
    ids_.push_back(transaction.id);
    for (Transfer& leg : (booked_[transaction.id] = transaction).transfers) leg.asset = "USD/2";
    return response;
  }

  /// `change` is negative if a refund is undone or released.
  void CountRefund(const std::string& payment, Amount paid, int64_t change) {
    FollowUp& row = rows_[payment];
    row.held = paid;
    row.posted += static_cast<Amount>(change);
    row.remaining = row.held - std::min(row.held, row.posted);
    row.status = row.remaining == 0 ? FollowUpStatus::kReversed : FollowUpStatus::kRefunded;
  }

  void Apply(const Transfer& leg) {
    const TransferExtras& extras = *leg.extras;
    const auto amount = static_cast<int64_t>(leg.amount);
    int64_t of_payment = amount;
    if (leg.kind == TransferKind::kHold) {
      rows_[leg.id] = {FollowUpStatus::kHeld, leg.amount, leg.amount, 0, {}, {}, {}, {}};
    } else if (leg.kind == TransferKind::kReverse) {
      CountRefund(leg.of, IsPart(leg) ? extras.paid : leg.amount, amount);
      of_payment = -amount;
    } else if (ChangesHold(leg.kind)) {
      FollowUp& hold = rows_[leg.of];
      const Amount before = hold.posted + hold.remaining;
      hold.posted += leg.kind == TransferKind::kPost ? leg.amount : 0;
      hold.remaining = leg.keeps_rest ? hold.remaining - std::min(hold.remaining, leg.amount) : 0;
      if (leg.kind == TransferKind::kAdjust) hold.held = hold.posted + (hold.remaining = leg.amount);
      hold.status = hold.remaining != 0
                        ? FollowUpStatus::kHeld
                        : (hold.posted != 0 ? FollowUpStatus::kPosted : FollowUpStatus::kVoided);
      hold.last = leg.id;
      of_payment = static_cast<int64_t>(hold.posted + hold.remaining - before);
    }
    if (!extras.payment.empty()) CountRefund(extras.payment, extras.payment_amount, of_payment);
  }

  std::map<std::string, Transaction> booked_;
  std::vector<std::string> ids_;  // in the order of their commits
  std::map<std::string, FollowUp> rows_;
};

}  // namespace

void PlayPlans(uint64_t seed) {
  constexpr int kHistories = 1000;
  Random random(seed);
  ShopCounts counts;
  for (int history = 0; history < kHistories; ++history) {
    PlannedShop shop;
    PlayShopOrder(shop, random, "o", &counts);
    shop.CheckNoWarnings("o");
  }
  absl::PrintF("%d histories; %d of %d requests booked\n", kHistories, counts.booked, counts.requests);
}

}  // namespace paxledger::sim
