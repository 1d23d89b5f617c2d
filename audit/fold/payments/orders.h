#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/payments/holds.h"
#include "audit/fold/payments/share_rules.h"

namespace paxledger::audit {

/// The orders that have an open hold in one shard. It checks that they keep their shares and sources (orders.md rules 9, 10 and 13).
/// Requests from before format level 13 did not promise that, and are only followed.
class OpenOrders {
 public:
  explicit OpenOrders(Findings& findings) : findings_(findings) {}

  /// For each transaction that the shard posts, after `holds` and `books` have it. `key` is its ledger key.
  void Follow(const Place& place, std::string_view key, const Body& body, const OpenHolds& holds,
              ShardBooks& books);
  /// For each change of a hold whose debit account is in the shard, before `Follow`.
  void Count(std::string_view hold, const Moved& moved);

  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);

 private:
  enum class Reach : uint8_t { kBalance, kOverdraft, kUnlimited };
  struct Leg {
    uint64_t share = 0;  // the first booked leg of the same leg of the request
    Amount own = 0;      // that it held at first
    std::optional<Amount> source_max{};
    Amount drawn = 0;     // of a source: captured, or still held
    bool raised = false;  // by the transaction that is being posted
    Reach reach = Reach::kBalance;
  };
  using Order = std::vector<Leg>;  // the booked legs, and then the legs and sources that paid nothing

  /// What the transaction that is being posted does to a booked leg whose debit account is in the shard.
  struct Touched {
    Amount before = 0;  // captured or held
    Moved moved;
  };
  using TouchedLegs = std::map<size_t, Touched>;

  /// A new order, and whether its booked legs are those that its request asks for.
  struct Opened {
    Order order;
    RequestedLegs requested{};
    bool is_as_requested = true;
  };

  static Opened LegsOf(const Body& body);
  /// Pairs the sources of one leg with the booked legs from `*next` on. Returns what they leave of `owed`.
  static Amount PairSources(const Body& body, JsonValue sources, Amount owed, size_t* next, Order* order);
  void Open(const Place& place, std::string_view key, const Body& body, const OpenHolds& holds);
  /// Shares are recomputed from the body's guards, so those must agree with the journal.
  void CheckBasis(const Place& place, std::string_view key, const Body& body, const TouchedLegs& touched);
  /// Also notes the shares that an adjustment sets.
  void CheckRules(const Place& place, std::string_view key, const Body& body, const Order& order,
                  RequestedLegs* rules);
  void CheckShares(const Place& place, std::string_view key, const Body& body, const Order& order,
                   const RequestedLegs& requested);
  void CheckSources(const Place& place, std::string_view key, const Body& body, Order& order,
                    OpenHolds::Flows held, ShardBooks& books);

  Findings& findings_;
  std::map<std::string, Order, std::less<>> open_;
  std::map<std::string, RequestedLegs, std::less<>> rules_;  // of those that have shares
  TouchedLegs touched_;
  bool released_here_ = false;  // by the transaction that is being posted
};

}  // namespace paxledger::audit
