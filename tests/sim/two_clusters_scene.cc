#include <optional>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr int kOrders = 60;
constexpr int64_t kFunds = 1'000;

/// Carries one order, and remembers nothing but how far it is.
struct Courier {
  enum class Next : uint8_t { kHold, kDeliver, kPost, kVoid, kNothing };
  int order = 0;
  Next next = Next::kHold;
};

class TwoClusters {
 public:
  explicit TwoClusters(uint64_t seed) : here_(seed), there_(~seed), random_(seed) {
    here_.Fund("alice", kFunds);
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
      Step(courier);
      if (random_.Chance(1, 6)) courier.next = Courier::Next::kHold;  // it died
      std::erase_if(couriers, [](const Courier& one) { return one.next == Courier::Next::kNothing; });
      if (random_.Chance(1, 15)) FreezeOrThaw();
      const int64_t received = there_.Balance(1, "bob");
      const Totals alice = here_.Read(1, "alice")->account->totals;
      Check(static_cast<int64_t>(alice.debits_posted) <= received &&
                received <= static_cast<int64_t>(alice.debits_posted + alice.debits_pending),
            "what has arrived is paid or held, and what is paid has arrived");
    }
    Check(here_.Read(1, "alice")->account->totals.debits_pending == 0, "no money stays on its way");
    Check(here_.Balance(1, "due-to-there") == -there_.Balance(1, "due-from-here"),
          "the two clusters owe each other alike");
    absl::PrintF("%d arrived; %d outcomes unknown, %d deliveries refused\n", there_.Balance(1, "bob"),
                 unknown_, refused_);
  }

 private:
  void Step(Courier& courier) {
    using enum Courier::Next;
    const std::string id = absl::StrCat("order-", courier.order);
    const auto amount = static_cast<Amount>(courier.order) + 1;
    if (courier.next == kHold) {
      Transaction hold = Payment(id, "alice", "due-to-there", amount);
      hold.transfers.front().kind = TransferKind::kHold;
      if (const std::optional<bool> held = Send(here_, hold)) courier.next = *held ? kDeliver : kNothing;
    } else if (courier.next == kDeliver) {
      if (const std::optional<bool> paid = Send(there_, Payment(id, "due-from-here", "bob", amount)))
        courier.next = *paid ? kPost : kVoid;
      if (courier.next == kVoid) ++refused_;
    } else {
      FollowUpRequest end;
      end.of = id;
      end.kind = courier.next == kPost ? TransferKind::kPost : TransferKind::kVoid;
      const absl::StatusOr<FollowUpResult> ended = here_.FollowUp(1, end);
      Check(ended.ok() && ended->result.state == TransactionState::kCommitted,
            "all couriers end an order alike");
      courier.next = kNothing;
    }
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

  void FreezeOrThaw() {
    const auto change = [](AccountSettings& settings) {
      settings.frozen = settings.frozen == Frozen::kNone ? Frozen::kBoth : Frozen::kNone;
    };
    Check(there_.Change(1, "bob", change).ok(), "an account is changed");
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
