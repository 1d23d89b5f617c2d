#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "txn/context/audit_requests.h"
#include "txn/context/event_requests.h"
#include "txn/context/ledger_questions.h"
#include "txn/context/read_requests.h"
#include "txn/context/settlement_questions.h"
#include "txn/context/write_requests.h"
#include "txn/shard/command.h"
#include "txn/shard/tables/transfer_index.h"

/// The requests and responses of the calls that node.proto declares. To add a call, see CONTRIBUTING.md.
namespace paxledger {

/// Whether a host learns first what was chosen before the question came (a read barrier).
enum class Freshness : uint8_t { kApplied = 0, kBarrier = 1 };

/// What the shard knows of tries, after its clock was raised to `raise_to` where a vote is missing (transactions.md rule 10).
struct VotesQuestion {
  ShardId shard;
  std::vector<Try> tries;
  Freshness freshness = Freshness::kBarrier;
  LogTime raise_to;  // 0: its clock stays
};
struct VotesAnswer {
  std::vector<std::optional<Vote>> votes;  // one for each try, of whose `of` only the attempt is told
};

/// The assets of accounts; a barrier only where one is not known.
struct AssetsQuestion {
  ShardId shard;
  std::vector<LedgerKey> accounts;
  Freshness freshness = Freshness::kBarrier;
};
struct AssetsAnswer {
  std::vector<std::string> assets;  // empty: no such account
};

// Whole requests, answered as LedgerService answers them. All keys of one live on shards that the host hosts.
struct OpenQuestion {
  std::vector<OpenAccountRequest> requests;
};
struct AccountQuestion {
  LedgerKey key;
  ReadMode mode = ReadMode::kStrong;
  LogTime after;
};
struct TransactionQuestion {
  LedgerKey key;
  std::string recovery_token;
};
struct ListQuestion {
  std::vector<ShardId> shards;
  std::string ledger;
  std::string prefix;
  std::string after;
  uint32_t limit = 0;
  ReadMode mode = ReadMode::kStrong;
};

struct StatementQuestion {
  StatementRequest request;
  ReadMode mode = ReadMode::kStrong;
  LogTime after;
};
/// What the outbox of one shard holds of a ledger.
struct OutboxQuestion {
  enum class Step : uint8_t {
    kFeed = 0,
    kLook = 1,  // how far a span above `after` should go; `from` may be none
    kTake = 2,  // the events of the span, once the shard's clock is at `until`
  };
  /// What a shard does that has not reached an `until` which is ahead of its wall clock (transactions.md rule 19).
  enum class IfAhead : uint8_t {
    kReject = 0,
    kRaise = 1,  // another shard of the ledger has reached it
    kSkip = 2,   // the shard keeps its time: it will get no event of the ledger up to `until`
  };
  ShardId shard;
  std::string ledger;
  EventsRequest::Start start = EventsRequest::Start::kPositions;
  QueuePosition from;  // kPositions
  uint32_t limit = 0;  // events to look at, of whatever ledger
  EventFilter filter{};
  Step step = Step::kFeed;
  LogTime after{};
  LogTime until{};
  IfAhead if_ahead = IfAhead::kReject;
};
struct OutboxPage {
  std::vector<CommittedEvent> events;  // shard and participants are the asker's to add
  QueuePosition from;                  // where it began
  QueuePosition next;                  // where to go on
  bool has_more = false;
  /// kLook: the time of the latest event that may be wanted; 0: none. kTake: no event up to here will be added.
  /// kFeed: the shard's clock; 0 from an older release.
  LogTime until{};
  LogTime gone_until{};  // kLook: see EventsPage
  uint32_t passed = 0;
  bool cut = false;              // kLook: it did not look at all
  bool is_local_ledger = false;  // see ShardMachine::IsLocalLedger
};

/// One shard's part of a ChangesRequest.
struct ChangesQuestion {
  ShardId shard;
  std::string table;
  LogIndex from;
};
struct ChangesAnswer {
  bool is_complete = false;
  LogIndex next{};
  std::vector<std::string> ledgers{};
  std::vector<AccountRow> rows{};
};

/// What became of transfers whose debit accounts live on the shard.
struct FollowUpsQuestion {
  ShardId shard;
  std::vector<LedgerKey> transfers;
};
struct FollowUpsAnswer {
  std::vector<std::optional<FollowUp>> follow_ups;  // one for each
};

/// See ShardMachine::TryOut.
struct TryOutQuestion {
  ShardId shard;
  std::string command;  // encoded
};
struct TryOutAnswer {
  std::optional<Vote> vote;  // of `of` only the attempt
};

/// Transfers of transactions whose home is the shard, or open holds whose debit accounts live there.
struct LookupQuestion {
  ShardId shard;
  TransferIndex::Range range;
};
struct LookupAnswer {
  std::vector<LineKey> places;   // see ShardMachine::FindTransfers
  bool is_local_ledger = false;  // see ShardMachine::IsLocalLedger
};

/// The accounts of a ledger on one shard at `at`; no ledger: only by when the shard is closed.
struct TrialBalanceQuestion {
  ShardId shard{};
  std::string ledger{};
  LogTime at{};
  bool reached = false;            // see SnapshotTime
  bool wants_last_change = false;  // no sums, only a time; see LastChangeReader
};

/// See AuditService::ReadAuditPage; the question is its request.
struct AuditPage {
  std::string bytes;
};

/// The digests of shards, each at one index; of shards that are not hosted there nothing is said.
struct DigestsQuestion {
  struct Point {
    ShardId shard;
    LogIndex index;
  };
  std::vector<Point> points;
};
struct ShardDigests {
  LogIndex applied;  // 0: the shard is not hosted there, or its state is being replaced
  LogTime clock;
  std::optional<DigestsAtIndex> at;  // nullopt: not known any more, or not yet
  bool copied = false;               // see StateHealth::copied
};
struct DigestsAnswer {
  std::vector<ShardDigests> said;  // one for each point
};

/// Which ledgers got an event, over several shards of one host.
struct HostChangesQuestion {
  ShardId shard;  // one of them; the receiver must host it
  std::vector<DigestsQuestion::Point> from{};
};
struct HostChangesAnswer {
  bool is_complete = false;
  std::vector<DigestsQuestion::Point> next{};  // only of the shards that are hosted there
  std::vector<std::string> ledgers{};
};

/// What an entry posted to the accounts of its shard, as the host has it.
struct PostedQuestion {
  ShardId shard;
  LogIndex index;
};
struct PostedAnswer {
  std::string row;  // docs/formats.md#statement-rows; empty: it posted nothing
};

/// Asks a replica to read a new segment back from the archive, and to compare it with its own history.
struct SegmentQuestion {
  ShardId shard;
  std::string record;  // an encoded SegmentRecord
};
struct SegmentAnswer {
  std::string defect;  // what is wrong with the object; empty: nothing
};

}  // namespace paxledger
