#pragma once

#include <cstdint>
#include <map>
#include <string_view>

/// Whole nodes in virtual time, in situations that random faults do not bring about. What does not hold fails a check.
namespace paxledger::sim {

/// Twice what the hosts of a shard can answer for 10 s, then 60% of it.
void PlayOverload(uint64_t seed);
/// A harmless setting and a slow one are released, while judges are lost and cut off.
void PlayReleases(uint64_t seed);
/// Transfers go between two clusters (ADR 0026), while couriers and nodes die.
void PlayTwoClusters(uint64_t seed);
/// Wall clocks step forward and back, and nodes restart with wrong clocks. The time of the ledger must not follow.
void PlayClocks(uint64_t seed);
/// A transfer takes effect on an account while a strong read of it waits for the vote on another.
void PlayOvertakenRead(uint64_t seed);
/// A capture overtakes the refund of the rest of its order, whose other shard has a clock that is ahead.
void PlayOvertakenRefund(uint64_t seed);
/// The node that closes a period dies, and nobody asks again.
void PlayAbandonedClosing(uint64_t seed);
/// Captures, voids, adjustments, expiries and refunds of one order race from different data centres, while nodes die and are cut off.
void PlayOrders(uint64_t seed);
/// Likewise for orders with shares, whose refunds keep a fee, are paid by another account or exceed the payment.
void PlayRides(uint64_t seed);
/// Orders of several sellers, with and without a declared customer, keep their promises through the API and under faults.
void PlayShops(uint64_t seed);
/// The same for 1,000 orders on the pure function Plan.
void PlayPlans(uint64_t seed);
/// Advices capture holds and orders while those expire or are voided, and while the account's limits and the calendar change.
void PlayAdvices(uint64_t seed);
/// First credits open accounts and the chart changes, while sums and reports are read, and nodes die and are cut off.
void PlayCharts(uint64_t seed);
/// Settlements of one account race with earnings and failed payouts, while a data centre dies or is cut off.
void PlaySettlements(uint64_t seed);
/// Patches of a transaction's annotations race from different data centres, while nodes die and are cut off.
void PlayAnnotations(uint64_t seed);
/// A fault of one node or data centre never heals. Every request at the others must end in time, and owners must come to rest.
void PlayLiveness(uint64_t seed);
/// A node crashes at each step of writing an index run.
void PlayIndexRuns(uint64_t seed);

/// False: there is no such scene.
inline bool PlayScene(std::string_view name, uint64_t seed) {
  const std::map<std::string_view, void (*)(uint64_t)> scenes = {{"overload", PlayOverload},
                                                                 {"releases", PlayReleases},
                                                                 {"liveness", PlayLiveness},
                                                                 {"two-clusters", PlayTwoClusters},
                                                                 {"clocks", PlayClocks},
                                                                 {"orders", PlayOrders},
                                                                 {"rides", PlayRides},
                                                                 {"shops", PlayShops},
                                                                 {"plans", PlayPlans},
                                                                 {"advices", PlayAdvices},
                                                                 {"charts", PlayCharts},
                                                                 {"annotations", PlayAnnotations},
                                                                 {"settlements", PlaySettlements},
                                                                 {"index-runs", PlayIndexRuns},
                                                                 {"overtaken-read", PlayOvertakenRead},
                                                                 {"overtaken-refund", PlayOvertakenRefund},
                                                                 {"abandoned-closing", PlayAbandonedClosing}};
  const auto scene = scenes.find(name);
  if (scene != scenes.end()) scene->second(seed);
  return scene != scenes.end();
}

}  // namespace paxledger::sim
