#pragma once

#include <cstdint>

namespace paxledger {

/// What is stored and sent has one number for all of its formats, the level (docs/formats.md#levels): the highest that this release knows.
inline constexpr uint32_t kLevelMax = 13;
/// From which on ledgers may stay together (ADR 0021).
inline constexpr uint32_t kLevelOfTogether = 3;
/// From which on the directory holds settings and the records of drills (ADR 0025).
inline constexpr uint32_t kLevelOfSettings = 4;
/// From which on there are refunds in parts, business dates, plans, periods, limits on spending and personal data (ADR 0029).
inline constexpr uint32_t kLevelOfCorrections = 5;
/// From which on all doors heed keys, approvals, webhooks and sandboxes that the books keep (ADR 0030).
inline constexpr uint32_t kLevelOfAccess = 6;
/// From which on strong reads may fence an account, statements are in the order of execution, ids can be cancelled, and a transfer is
/// visible in all of its ledgers (ADR 0031).
inline constexpr uint32_t kLevelOfStrictOrder = 7;
/// From which on a transaction is held, adjusted, captured and refunded as a whole, and transfers can be forced (ADR 0040).
inline constexpr uint32_t kLevelOfOrders = 8;
/// From which on a ledger can have a chart of accounts, which may open accounts, and shards sum groups of accounts (ADR 0041).
inline constexpr uint32_t kLevelOfCharts = 9;
/// From this level, sources count the credits of earlier legs, spending limits count whole orders, and the capture of a pending refund is
/// dated like a refund (orders.md rules 5, 6 and 8).
inline constexpr uint32_t kLevelOfOrderChecks = 10;
/// From this level, history is written once into its own table, and finished ids are in the id store (ADR 0043).
inline constexpr uint32_t kLevelOfHistory = 11;
/// From this level, history can move to an archive, events are kept permanently, and a new ledger can be on any shard (ADR 0045).
inline constexpr uint32_t kLevelOfArchive = 12;
/// From this level, an order keeps its shares and sources, transactions name their author, and approvals have events (ADR 0050).
inline constexpr uint32_t kLevelOfOrderTerms = 13;

/// Of a process: it speaks no level below the one that is in force in its cluster, and none above what its release knows. A release that
/// says nothing of it knows level 1.
struct Levels {
  uint32_t min = 1;
  uint32_t max = 1;

  /// There is one that both speak.
  bool Meet(const Levels& other) const { return max >= other.min && other.max >= min; }
  friend bool operator==(const Levels&, const Levels&) = default;
};

}  // namespace paxledger
