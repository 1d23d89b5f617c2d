#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "replication/store/fifo_queue.h"
#include "txn/context/write_requests.h"
#include "txn/shard/notice.h"
#include "txn/shard/state/shard_values.h"

/// Reads of the event feed.
namespace paxledger {

/// Which events are wanted.
struct EventFilter {
  uint32_t types = 0;         // a bit for each EventType; 0: the committed transactions, without plans
  std::string account;        // empty: any
  bool cross_ledger = false;  // also transactions of other ledgers on this one's accounts; from level 7 on
  /// Of a span, from level 13 on: names and prefixes such as "shop-*", whose events are read instead of the ledger's own. They match
  /// sandboxes if the ledger is one, and otherwise the other ledgers.
  std::vector<std::string> ledgers{};

  /// What `all` means, and what a webhook gets by default. Approvals and annotations have events only for those who name them.
  static constexpr uint32_t kAllTypes = (1U << static_cast<int>(EventType::kRefundReversed)) - 1;

  /// Whoever follows refunds also learns that one was undone.
  bool Has(EventType type) const {
    return (types >> static_cast<int>(type) & 1) != 0 ||
           (type == EventType::kRefundReversed && Has(EventType::kRefund));
  }
  bool HasApprovals() const {
    return Has(EventType::kApprovalRequested) || Has(EventType::kApprovalFinished);
  }

  /// Whether the feed of `ledger` has the transfer, whatever its type. `owner` is the ledger of its transaction.
  bool Concerns(const auto& transfer, std::string_view owner, std::string_view ledger) const {
    const auto is_asked = [&](std::string_view its_ledger, std::string_view id) {
      return (its_ledger.empty() ? owner : its_ledger) == ledger && (account.empty() || id == account);
    };
    return (account.empty() && owner == ledger) || is_asked(transfer.debit_ledger, transfer.debit_account) ||
           is_asked(transfer.credit_ledger, transfer.credit_account);
  }

  /// The type with which the feed of `ledger` has a committed `Transaction`, or a view of one. nullopt: it does not have it.
  std::optional<EventType> Select(const auto& transaction, std::string_view ledger) const {
    const auto is_visible = [&](const auto& transfer) {
      return EventFilter{}.Concerns(transfer, transaction.ledger, ledger);
    };
    const TransferType whole = TypeOfTransaction(transaction.transfers | std::views::filter(is_visible));
    std::optional<TransferType> selected;
    for (const auto& transfer : transaction.transfers) {
      // Only a new hold beside a payment is an event in its own right.
      const TransferType type = transfer.kind == TransferKind::kHold ? TransferType::kHold : whole;
      const bool is_asked = types == 0 ? !IsAboutPlan(transfer.kind) : Has(EventTypeOf(type));
      if (is_asked && Concerns(transfer, transaction.ledger, ledger))
        selected = std::min(selected.value_or(type), type);
    }
    return selected.has_value() ? std::optional(EventTypeOf(*selected)) : std::nullopt;
  }
};

/// Events by their time, over all shards (docs/guides/webhooks.md): all that will ever have one above `after`, up to a time that the answer names.
struct EventSpan {
  LogTime after;
  LogTime until{INT64_MAX};  // the answer ends here at the latest...
  LogTime at_least{};        // ...and tries to come this far, which is past, though there is no event
};

/// Which committed transactions are wanted, out of every shard's outbox.
struct EventsRequest {
  enum class Start : uint8_t { kOldest, kNewest, kPositions };
  std::string ledger;
  Start start = Start::kOldest;
  std::vector<QueuePosition> from;  // kPositions: one per shard
  size_t limit = 1;
  Deadline wait;  // until when to wait for a first one
  EventFilter filter{};
  /// From level 6 on. Then `limit` is about, no event is waited for, and `from` is empty or the `next` of an answer that ended at `after` or before.
  std::optional<EventSpan> span{};
  /// Nothing is read: the outboxes of this node keep what is later, and need not keep more for webhooks.
  std::optional<LogTime> owed_after{};
  /// Set for a feed that must not be behind. Its page has what a majority had chosen this long before the call, or before the end of a wait
  /// without an event. If that cannot be confirmed, the call fails with kUnavailable.
  std::optional<int64_t> current_within_us{};
};

struct CommittedEvent {
  ShardId shard;  // the transaction's home
  QueuePosition at;
  LogTime committed_at;
  Transaction transaction;
  Amount moved = 0;  // see TransactionResult
  std::vector<ShardId> participants;
  Boxed<Notice> notice{};  // where it is no committed transaction; of a refused one there is the body
  LogTime ordered_at{};    // in a span: see OutboxEvent
  std::vector<Original> originals{};  // as in TransferRead
  std::string ledger{};               // whose feed has it; only with EventFilter::ledgers
};

struct EventsPage {
  std::vector<CommittedEvent>
      events;  // of each shard in its order; over shards about in the order of their commits
  std::vector<QueuePosition> from;  // one per shard: where it began...
  std::vector<QueuePosition> next;  // ...and where to go on
  bool has_more = false;
  uint32_t era = 0;          // of the books, as the API server knows it (api/v1/requests/cursors.h)
  int64_t staleness_us = 0;  // the age of the oldest shard's newest entry
  // Of a span, whose events are by time, then by shard and position:
  LogTime until{};            // it has all up to here
  LogTime latest{};           // events up to here are known to exist
  LogTime gone_until{};       // not 0: events up to here may have been trimmed, and nothing was read
  uint64_t passed = 0;        // events of whatever ledger that `next` has left behind
  uint32_t kept_percent = 0;  // of `owed_after`: how much the fullest outbox keeps of what it may
  bool skips_others =
      false;  // of `owed_after`: no event is trimmed, and those of other ledgers cost a reader nothing
};

/// What has changed since an earlier call.
struct ChangesRequest {
  std::string table;  // the prefix of some system rows, such as "hook:"; empty: ledgers that got an event
  std::vector<LogIndex> from;  // the `next` of that call; empty at first
};
struct ChangesPage {
  bool is_complete = false;  // otherwise anything may have changed before `next`
  std::vector<LogIndex> next{};
  std::vector<std::string> ledgers{};  // by their clients' names
  std::vector<AccountRow> rows{};
};

}  // namespace paxledger
