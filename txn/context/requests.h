#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/clock.h"
#include "base/merkle.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "cluster/directory.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "ledger/transfer.h"
#include "replication/machine_memory.h"
#include "replication/store/engine.h"
#include "replication/store/fifo_queue.h"
#include "txn/context/try_times.h"
#include "txn/shard/notice.h"
#include "txn/shard/shard_comparison.h"
#include "txn/shard/shard_values.h"

/// What a node is asked for, and what it answers.
namespace paxledger {

/// Takes an answer, once.
template <class T>
using Done = absl::AnyInvocable<void(T)>;
template <class T>
using DoneOr = Done<absl::StatusOr<T>>;

struct OpenAccountRequest {
  LedgerKey key;
  AccountSpec spec;
};

/// New settings for an account, made of those that it had at `version`: whoever changed it meanwhile wins.
struct ChangeAccountRequest {
  LedgerKey key;
  uint64_t version = 0;
  AccountSettings settings;
  std::optional<SpendingOrigin> base{};  // the node adds it
};

struct ChangeAccountResult {
  /// kDone, kNotFound, kOtherVersion (nothing happened: read it again), or kRefused.
  ChangeStatus status = ChangeStatus::kNotFound;
  Outcome refusal = Outcome::kCommitted;
  Account account;                       // as it is here now; not where it was not found
  std::optional<LedgerKey> open_plan{};  // kRefused: it cannot be closed because of this scheduled transfer
};

struct OpenAccountResult {
  /// kUnavailable, kResourceExhausted: nothing happened. kDeadlineExceeded: unknown; ask again with the same fields.
  absl::Status failure;
  OpenStatus status = OpenStatus::kOpened;
  Account account;  // as it is here now
};

enum class TransactionState : uint8_t {
  kCommitted,
  kRefused,      // final
  kConflict,     // the id holds another body; final
  kInDoubt,      // outcome unknown: 202, `recovery_token` leads to it
  kContended,    // nothing happened; may be tried again (transactions.md rule 7)
  kUnavailable,  // nothing happened: no majority is heard, or disks are full
  kOverloaded,   // nothing happened: queues are full
  kCancelled,    // of a read: nothing happened under the id, and nothing will (rule 22)
};

struct TransactionResult {
  TransactionState state = TransactionState::kInDoubt;
  Outcome refusal = Outcome::kCommitted;
  uint32_t transfer = 0;  // where refused: the transfer that broke the rule
  LogTime committed_at;   // where committed
  Amount moved =
      0;  // where committed, and the body does not say it (`up_to`, the rest of a hold): what was moved
  std::vector<ShardId> shards;  // participants
  bool replayed = false;        // the id had this outcome before the call
  std::string recovery_token;   // where in doubt: opaque (rule 18), URL-safe
  std::string reason;  // where nothing happened and there is more to say than the state does; for people
  /// Where decided, and some transfer named no asset: the assets of the accounts, one for each transfer; empty strings where
  /// an account does not exist.
  std::vector<std::string> assets;
  Boxed<RefusalFigures> figures{};  // where refused, and they were kept
  Boxed<TryTimes> times{};
  bool unrecorded = false;  // of a refusal: it is not stored under the id, as that of a dry run is not
};

/// How a read is ordered (api/openapi.yaml, `consistency`).
enum class ReadMode : uint8_t {
  kStrong,
  kLocal,
  kSnapshot,  // has all that was acknowledged before it began, and never delays a payment
};

struct AccountRead {
  std::optional<Account> account;  // nullopt: not found
  LogTime at;                      // it answers at this timestamp; 0 for a local read of an empty shard
  int64_t staleness_us = 0;        // of a local read: age of the newest entry's stamp at most
};

struct TransferRead {
  Transaction transaction;
  TransactionResult result;
  /// Of a committed transaction: what became of each of its transfers, as many as it has; nullopt: nothing, or not a hold.
  std::vector<std::optional<FollowUp>> follow_ups;
};

/// Posts or voids a hold, voids a plan, or reverses a posted transfer (transactions.md rules 12 and 13).
struct FollowUpRequest {
  std::string ledger;
  std::string of;                           // a transfer's id: "{transaction}", or "{transaction}~{n}"
  TransferKind kind = TransferKind::kPost;  // kPost, kVoid, kReverse
  std::string
      id;  // of the new transaction; empty: one is made of `stem`, and doing the same again is a replay
  std::string stem;         // unique, where `id` is empty
  Amount amount = 0;        // kPost, where 0 is all that is held; kReverse: a part
  bool keeps_rest = false;  // kPost, with an amount
  std::string code;
  std::string reference;
  std::string metadata;
  bool rest = false;  // kReverse: what the parts before have left
  /// kReverse: `of` is a transaction, and all its transfers are refunded as one. Those that `amounts` names by so much; by 0: not at all.
  bool of_transaction = false;
  std::map<std::string, Amount> amounts{};
  int64_t effective_at_us = 0;  // kPost, kReverse
  std::optional<Date> effective_on{};
  std::optional<Date> concerns{};
  /// Whether two texts of metadata mean the same; null: only equal bytes do.
  bool (*same_metadata)(std::string_view, std::string_view) = nullptr;

  /// It needs an id of its own: done again it would be another one.
  bool refunds_in_part() const {
    return kind == TransferKind::kReverse && (amount != 0 || rest || of_transaction);
  }
};

/// The follow-up and its outcome. Where it is refused the transaction is as it was asked for.
struct FollowUpResult {
  Transaction transaction;
  TransactionResult result;
  std::optional<FollowUp>
      original{};  // of one part: how what it follows up stands now, where that could be read
};

struct AccountPage {
  std::vector<AccountRow> accounts;  // in order of id
  bool has_more = false;
  int64_t staleness_us = 0;  // of a local list: the age of the oldest shard's newest entry
};

/// Which lines of an account's statement are wanted.
struct StatementRequest {
  LedgerKey account;
  LogTime from;              // committed at this time or later...
  LogTime until{INT64_MAX};  // ...and at this time or before
  LineOrder order = LineOrder::kOldestFirst;
  std::optional<LineKey> after;  // go on behind this line
  size_t limit = 1;
};

struct StatementLine {
  LedgerLine line;
  std::string transfer_id;
  std::string counterpart;         // the transfer's other account...
  std::string counterpart_ledger;  // ...which is there; empty: in the account's own
  int64_t effective_at_us = 0;
  std::string code;
  std::string reference;
  std::optional<Date> effective_on{};
  std::optional<Date> date{};  // in a statement by business day
  std::string ledger{};  // that owns `transfer_id`; empty: a host of a release before level 7 did not say
};

/// Nothing will ever be inserted before a line that was served.
struct StatementPage {
  AccountSpec spec;
  std::vector<StatementLine> lines;
  bool has_more = false;
  LogTime closed_until;      // no line up to here will be added
  int64_t staleness_us = 0;  // of a local read
};

/// Which transfers are wanted: those that fit all that is given, of which there is at least one.
struct TransferListRequest {
  std::string ledger;
  std::string account;  // on either side
  std::string code;
  std::string reference;
  std::optional<FollowUpStatus> status;  // kHeld lists open holds; the others are looked for among the rest
  LineKey after;                         // where the page before ended; only with the same filters
  size_t limit = 1;
};

struct ListedTransfer {
  TransferRead of;  // its transaction
  size_t transfer = 0;
};

/// Ordered by commit time; where only open holds are wanted, by id. What does not fit is left out behind the index, so a page may be
/// short though there is more.
struct TransferPage {
  std::vector<ListedTransfer> transfers;
  bool has_more = false;
  LineKey next;
};

/// The accounts of one asset, summed.
struct AssetBalances {
  std::string asset;
  uint64_t accounts = 0;
  WideAmount debits_posted{};
  WideAmount credits_posted{};
  WideAmount debit_balances{};   // of accounts with more debits than credits, what they have more
  WideAmount credit_balances{};  // of the others
};

/// A ledger at one moment. Debits and credits are equal but for what crossed its border.
struct TrialBalance {
  LogTime at;
  std::vector<AssetBalances> assets;  // by name
};

/// What an auditor reads of a shard, as it is in this data centre: entries of its journal with what they did, or its accounts.
struct AuditPageRequest {
  enum class Part : uint8_t { kJournal = 0, kAccounts = 1 };
  Part part = Part::kJournal;
  ShardId shard;
  LogIndex from;      // kJournal: the first entry that is wanted
  std::string after;  // kAccounts: those whose ledger keys are above this
  size_t limit = 1;   // entries or accounts
};

/// What is asked of the Merkle tree of a shard's transfers (TransferTree): its head, and at most one proof.
struct TreeRequest {
  ShardId shard;
  // That the tree of `from` transfers is the beginning of that of `to`; `from` 0: not asked, `to` 0: that of the answer.
  uint64_t from = 0;
  uint64_t to = 0;
  // That a committed transfer that was posted is in the tree; its debit account lives on the shard. No account: not asked.
  LedgerKey debit_account;
  LineKey transfer;
};

struct TreeRead {
  merkle::Tree tree;  // as of...
  LogIndex index;
  LogTime at;
  uint64_t leaf = 0;  // of the transfer
  merkle::Path path;  // of the proof
};

/// Which events are wanted.
struct EventFilter {
  uint32_t types = 0;         // a bit for each EventType; 0: the committed transactions, without plans
  std::string account;        // empty: any
  bool cross_ledger = false;  // also transactions of other ledgers on this one's accounts; from level 7 on

  bool Has(EventType type) const { return (types >> static_cast<int>(type) & 1) != 0; }
};

/// Events by their time, over all shards (docs/webhooks.md): all that will ever have one above `after`, up to a time that the answer names.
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
};

struct EventsPage {
  std::vector<CommittedEvent>
      events;  // of each shard in its order; over shards about in the order of their commits
  std::vector<QueuePosition> from;  // one per shard: where it began...
  std::vector<QueuePosition> next;  // ...and where to go on
  bool has_more = false;
  uint32_t era = 0;  // of the books, as the door knows it (api/requests/cursors.h)
  // Of a span, whose events are by time, then by shard and position:
  LogTime until{};            // it has all up to here
  LogTime gone_until{};       // not 0: events up to here may have been trimmed, and nothing was read
  uint64_t passed = 0;        // events of whatever ledger that `next` has left behind
  uint32_t kept_percent = 0;  // of `owed_after`: how much the fullest outbox keeps of what it may
};

/// One shard as this node sees it.
struct ShardReport {
  ShardId shard;
  /// False: its replicas are on other nodes, of which only owner and members were heard; nothing else is said here.
  bool hosted = true;
  std::vector<ReplicaId> members;
  LogIndex applied;
  LogIndex highest_seen;
  ReplicaId owner;
  bool voting = true;
  LogTime clock;
  DigestsAtIndex digests;
  std::optional<DigestsAtIndex> digests_at;  // at the index that was asked for, where it is still known
  std::vector<AssetTotals> totals;
  std::vector<ClearingTotals> clearing;
  uint64_t in_doubt = 0;
  /// Said also where the shard is not served because its state was found to be wrong.
  ShardComparison comparison;
};

struct NodeReport {
  std::string cluster_id;
  BooksId books;
  std::string data_centre;
  ReplicaId self;
  bool has_quorum = false;
  int64_t clock_offset_us = 0;    // of the machine's clock
  int64_t clock_withheld_us = 0;  // see Replica::ClockWithheldMicros
  DiskUse disk;
  DiskStanding disk_standing = DiskStanding::kSure;
  std::vector<std::string> disk_waits_for;  // names of nodes
  std::vector<TrustedDisk> trusted_disks;   // in the whole cluster
  std::vector<ReplicaId> peers_up;
  std::vector<ShardReport> shards;
};

/// What the door of another node said to a question; nullopt: nothing, so that what it knows is unknown here.
struct NeighbourAnswer {
  ReplicaId node;
  std::string data_centre;
  std::optional<std::string> said;
};
/// Answers what the door of another node asks. `reply` is called once, from any thread.
using NeighbourHandler =
    std::function<void(std::string question, absl::AnyInvocable<void(std::string)> reply)>;

}  // namespace paxledger
