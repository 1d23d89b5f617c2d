#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr int kOrders = 60;
constexpr int64_t kFunds = 1'000;

/// Carries one order (ADR 0067), and remembers nothing but how far it is.
struct Courier {
  enum class Next : uint8_t { kCharge, kDeliver, kCapture, kRefund, kVoid, kNothing };
  int order = 0;
  Next next = Next::kCharge;
};

class TwoClusters {
 public:
  explicit TwoClusters(uint64_t seed) : here_(seed), there_(~seed), random_(seed) {
    here_.Fund("alice", kFunds);
    here_.Open("transit", LimitRule::kNone);
    here_.Open("due-to-there", LimitRule::kNone);
    there_.Open("due-from-here", LimitRule::kNone);
    there_.Open("bob");
  }

  void Play() {
    std::vector<Courier> couriers;
    for (int i = 0; i < 2 * kOrders; ++i)
      couriers.push_back({i / 2});  // two for each, who know nothing of each other
    while (!couriers.empty()) {
      Courier& courier = couriers[random_.Below(std::min<size_t>(couriers.size(), 8))];
      courier.next = Step(courier);
      if (random_.Chance(1, 6)) courier.next = Courier::Next::kCharge;  // it died
      std::erase_if(couriers, [](const Courier& one) { return one.next == Courier::Next::kNothing; });
      if (random_.Chance(1, 15)) FreezeOrThaw(there_, "bob");
      if (random_.Chance(1, 15)) FreezeOrThaw(here_, "alice");
      const int64_t on_its_way = kFunds - here_.Balance(1, "alice") - there_.Balance(1, "bob");
      Check(on_its_way >= 0 && on_its_way <= here_.Balance(1, "transit"),
            "money is with the payer, in transit or with the payee, and never on both sides");
    }
    Check(here_.Balance(1, "transit") == 0 && here_.Read(1, "transit")->account->totals.debits_pending == 0,
          "no money stays on its way");
    Check(here_.Balance(1, "due-to-there") == -there_.Balance(1, "due-from-here"),
          "the two clusters owe each other alike");
    absl::PrintF("%d arrived; %d outcomes unknown, %d deliveries refused\n", there_.Balance(1, "bob"),
                 unknown_, refused_);
  }

 private:
  Courier::Next Step(const Courier& courier) {
    using enum Courier::Next;
    const std::string id = absl::StrCat("order-", courier.order);
    const auto amount = static_cast<Amount>(courier.order) + 1;
    if (courier.next == kCharge) {
      Transaction charge = Payment(id + "~0", "alice", "transit", amount);
      charge.id = id;
      charge.transfers.push_back(Payment(id + "~1", "transit", "due-to-there", amount).transfers.front());
      charge.transfers.back().kind = TransferKind::kHold;
      const std::optional<bool> charged = Send(here_, charge);
      if (!charged.has_value()) return kCharge;
      return *charged ? kDeliver : kNothing;
    }
    if (courier.next == kDeliver) {
      const std::optional<bool> paid = Send(there_, Payment(id, "due-from-here", "bob", amount));
      if (!paid.has_value()) return kDeliver;
      refused_ += *paid ? 0 : 1;
      return *paid ? kCapture : kRefund;
    }
    // A frozen payer declines the refund for a time.
    if (courier.next == kRefund) return FollowUp(id + "~0", TransferKind::kReverse) ? kVoid : kRefund;
    Check(FollowUp(id + "~1", courier.next == kCapture ? TransferKind::kPost : TransferKind::kVoid),
          "all couriers end an order alike");
    return kNothing;
  }

  bool FollowUp(std::string of, TransferKind kind) {
    FollowUpRequest request;
    request.of = std::move(of);
    request.kind = kind;
    const absl::StatusOr<FollowUpResult> done = here_.FollowUp(1, request);
    return done.ok() && done->result.state == TransactionState::kCommitted;
  }

  /// Whether it was committed or refused; nullopt: the node died before it answered.
  std::optional<bool> Send(ShellCluster& cluster, const Transaction& transaction) {
    if (random_.Chance(1, 10)) {
      cluster.node(2).Execute({transaction}, {}, cluster.In(2, absl::Seconds(1)),
                              [](const std::vector<TransactionResult>&) {});
      cluster.RunFor(absl::Microseconds(random_.Between(0, 4000)));
      cluster.Kill(2);
      cluster.StartNode(2);
      cluster.RunFor(absl::Seconds(1));
      ++unknown_;
      return std::nullopt;
    }
    const TransactionState state = cluster.Execute(1, {transaction}).front().state;
    if (state != TransactionState::kCommitted && state != TransactionState::kRefused) return std::nullopt;
    return state == TransactionState::kCommitted;
  }

  static void FreezeOrThaw(ShellCluster& cluster, const std::string& account) {
    const auto change = [](AccountSettings& settings) {
      settings.frozen = settings.frozen == Frozen::kNone ? Frozen::kBoth : Frozen::kNone;
    };
    Check(cluster.Change(1, account, change).ok(), "an account is changed");
  }

  ShellCluster here_;
  ShellCluster there_;
  Random random_;
  int unknown_ = 0;
  int refused_ = 0;
};

}  // namespace

void PlayTwoClusters(uint64_t seed) { TwoClusters(seed).Play(); }

}  // namespace paxledger::sim
