#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/findings.h"
#include "audit/fold/holds.h"
#include "audit/fold/journal_format.h"

namespace paxledger::audit {

/// The orders that have an open hold in one shard. It checks that they keep their shares and sources (orders.md rules 9 and 10).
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
  struct Leg {
    uint64_t share = 0;  // the first booked leg of the same leg of the request
    Amount own = 0;      // that it held at first
    std::optional<Amount> source_max{};
    Amount drawn = 0;     // of a source: captured, or still held
    bool raised = false;  // by the transaction that is being posted
  };
  using Order = std::vector<Leg>;  // the booked legs, and then the sources that paid nothing

  static Order LegsOf(const Body& body);
  void CheckShares(const Place& place, std::string_view key, const Body& body, const Order& order);
  void CheckSources(const Place& place, std::string_view key, const Body& body, Order& order,
                    OpenHolds::Flows held, ShardBooks& books);

  Findings& findings_;
  std::map<std::string, Order, std::less<>> open_;
};

}  // namespace paxledger::audit
