#pragma once

#include <cstdint>

namespace paxledger {

/// All stored and sent formats share one number, the format level (docs/internals/formats.md#levels). This is the highest that this release knows.
inline constexpr uint32_t kLevelMax = 14;

/// The table of features. Each has the format level from which it is active. Ask `IsActive`, and do not compare levels.
enum class Feature : uint8_t {
  /// Ledgers can stay together on one shard (ADR 0021).
  kTogether = 3,
  /// The directory holds settings and the records of drills (ADR 0025).
  kSettings = 4,
  /// Partial refunds, business dates, scheduled transfers, periods, spending limits and personal data (ADR 0029).
  kCorrections = 5,
  /// API keys, approvals, webhooks and sandboxes are stored in the cluster (ADR 0030).
  kAccess = 6,
  /// Strong reads can fence an account, statements are in the order of execution, ids can be cancelled, and a transfer is visible in all of
  /// its ledgers (ADR 0031).
  kStrictOrder = 7,
  /// A transaction is held, adjusted, captured and refunded as a whole, and transfers can be forced (ADR 0040).
  kOrders = 8,
  /// A ledger can have a chart of accounts, which may open accounts, and shards sum groups of accounts (ADR 0041).
  kCharts = 9,
  /// Sources count the credits of earlier legs, spending limits count whole orders, and the capture of a pending refund is dated like a
  /// refund (orders.md rules 5, 6 and 8).
  kOrderChecks = 10,
  /// History is written once into its own table, and finished ids are in the id store (ADR 0043).
  kHistory = 11,
  /// History can move to an archive, events are kept permanently, and a new ledger can be on any shard (ADR 0045).
  kArchive = 12,
  /// An order keeps its shares and sources, transactions name their author, and approvals have events (ADR 0050).
  kOrderTerms = 13,
  /// Indexes have packed rows and share a position, and shards record first entries and captures (ADR 0057).
  kIndexRuns = 13,
  /// Open holds are on disk and cause no decline once overdue, nodes follow what changed instead of reading everything, and the limits are
  /// those of a platform (ADR 0058).
  kTenants = 13,
  /// The owner of a shard can have several log entries in flight (consensus.md rules 27 to 32).
  kPipeline = 13,
  /// A transaction in doubt reserves only its largest shortfall against a balance limit (transactions.md rule 6).
  kShortfall = 13,
  /// The directory places shards evenly, and queues the moves of a rebalance (ADR 0063).
  kAutomaticPlacement = 13,
  /// Convoys reach shards on other nodes (ADR 0065).
  kRemoteConvoys = 13,
  /// The legs of an order can have names and shares, and a source can use its overdraft (ADR 0068).
  kShares = 13,
  /// A refund can keep legs or be paid by another account, and a forced refund can exceed the payment (ADR 0069).
  kRefundOptions = 13,
  /// A transfer can settle an account up to a cut-off (ADR 0070).
  kSettlements = 13,
  /// Transactions have annotations (ADR 0071).
  kAnnotations = 13,
  /// A chart can have a fiscal year and a closing code, and a class can have requirements (ADR 0072).
  kChartRules = 13,
  /// The approval rules of one ledger can govern the API keys for several ledgers (ADR 0073).
  kPlatformKeys = 14,
  /// An order can declare its customer's legs, and the limit of its refunds is guarded on every route (ADR 0075).
  kDeclaredOrders = 14,
  /// Two nodes exchange messages on a connection that either of them dialled. It depends on their releases, not on the level in force (ADR 0076).
  kPeerLinks = 14,
  /// A settlement can have a minimum, a fee, and a reserve on net earnings (ADR 0075).
  kPayouts = 14,
  /// An account can have reconciliation settings, and an approval rule for them (ADR 0077).
  kReconciliationSettings = 14,
  /// A ledger can be suspended and deleted, and a restored cluster can be closed (ADR 0078).
  kLedgerStatus = 14,
  /// A transfer can be an advice, a limit can be forced below the debt, transfers name their approver, and a class can show its overdrafts
  /// separately (ADR 0081).
  kAdvices = 14,
  /// Checkpoints append busy accounts to a log, and an account's row has the total of its holds (ADR 0082).
  kAccountLog = 14,
};

constexpr uint32_t LevelOf(Feature feature) { return static_cast<uint32_t>(feature); }
/// `level`: that of the cluster for a request, and that of the entry in a state machine.
constexpr bool IsActive(Feature feature, uint64_t level) { return level >= LevelOf(feature); }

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
