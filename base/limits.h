#pragma once

#include <cstddef>
#include <cstdint>

/// Every bound of the product, in one place. Those that clients meet stand in api/openapi.yaml too.
namespace paxledger::limits {

// Replication
inline constexpr size_t kReplicasMax = 7;
inline constexpr size_t kShardsMax = 1024;
inline constexpr size_t kNodesMax = 128;                 // of a cluster, at one time
inline constexpr size_t kTrustedDisksKept = 64;          // likewise
inline constexpr size_t kNodesGoneKept = 128;            // named in the directory
inline constexpr size_t kNodeNameBytesMax = 32;          // of a node or a data centre
inline constexpr size_t kEntryBytesMax = 1 << 20;        // one log value
inline constexpr size_t kCommandBytesMax = 384 << 10;    // one command: a Prepare of the largest transaction
inline constexpr size_t kShardQueueBytesMax = 64 << 20;  // commands waiting at one shard's proposer
inline constexpr size_t kFetchEntriesMax = 256;          // in one answer
inline constexpr size_t kFetchBytesMax = 512 << 10;      // chosen entries in one answer: a turn of the strand
inline constexpr size_t kFrameBytesMax = 32 << 20;       // one frame between nodes
inline constexpr size_t kPeerQueueBytesMax = 128 << 20;  // unsent bytes towards one peer; more is dropped
inline constexpr size_t kDiskQueueBytesMax = 64 << 20;   // waiting to be written; more is not taken in
/// How long a node's note of its last write serves the next start; a reboot takes less.
inline constexpr int64_t kStopNoteUs = 900'000'000;
inline constexpr int64_t kHeartbeatUs = 50'000;           // longest silence of a healthy node towards a peer
inline constexpr size_t kRowsPartBytes = 1 << 20;         // one part of rows that are sent in bulk
inline constexpr uint64_t kRowsPartsAhead = 8;            // parts asked for before they are wanted
inline constexpr size_t kRowsSessionsMax = 16;            // served at a time
inline constexpr size_t kIngestBytes = 16 << 20;          // rows that are gathered for one file
inline constexpr size_t kIngestsAhead = 2;                // such files on their way to the disk, of one shard
inline constexpr uint64_t kSnapshotBehindEntries = 8192;  // a replica further behind takes a snapshot instead
inline constexpr uint64_t kSnapshotEmptyEntries = 64;     // and an empty one already then
inline constexpr uint64_t kBackfillBytesPerSecond = 256 << 20;
inline constexpr size_t kBackfillShardsMax = 2;  // at a time
inline constexpr uint64_t kScrubBytesPerSecond = 4 << 20;
inline constexpr size_t kInstallsMax = 4;               // snapshots that a node takes at a time
inline constexpr int64_t kLazyCommandDelayUs = 10'000;  // how long a lazy command waits for company
inline constexpr int64_t kClockSkewMaxUs = 500'000;     // transactions.md rule 9

// One turn of the strand, or of an API thread, before it lets others run: heartbeats, votes and single payments wait no longer than
// that, whatever somebody else has sent.
inline constexpr size_t kAppliedBytesPerTurn = 128 << 10;  // of entries; one more may stand above it
inline constexpr size_t kBegunPerTurn = 256;               // transactions of batches...
inline constexpr size_t kBegunWeightPerTurn = 256 << 10;   // ...and their weight, see BatchPace
inline constexpr size_t kOpenedPerTurn = 256;              // accounts of a batch...
inline constexpr size_t kOpenedPartsMax = 4;               // ...of which so many parts are under way
inline constexpr size_t kResumedPerTurn = 256;             // tasks that events woke
inline constexpr int64_t kPostedPerTurnUs = 2'000;         // what other threads and the strand itself posted
inline constexpr size_t kParsedBytesPerTurn =
    256 << 10;  // of a body; a longer one is read on a thread of its own

// Transactions
inline constexpr size_t kTransfersPerTransactionMax = 1000;
inline constexpr size_t kTransactionBytesMax = 256 << 10;
inline constexpr size_t kBlockersNamedMax = 16;
inline constexpr size_t kConditionsPerTransferMax = 16;
inline constexpr int64_t kHoldTimeoutMaxUs = int64_t{10} * 366 * 86'400 * 1'000'000;
inline constexpr size_t kLedgerBytesMax =
    64 + 5;  // of the name that the books have of a ledger: see TogetherName
inline constexpr size_t kTransferIdBytesMax = 72;     // "{transaction}~{n}"
inline constexpr size_t kTransactionIdBytesMax = 80;  // with those that the cluster makes of a transfer's
inline constexpr size_t kSearchedMembersMax = 8;      // of metadata, in one ledger
inline constexpr size_t kSearchFiltersMax = 32;       // in one question, each word of a reference counted
inline constexpr int32_t kPlanDaysMax = 366;          // from `execute_on` to `retry_until`
inline constexpr uint32_t kPlanTriesMax = 1 << 24;    // one an hour
inline constexpr size_t kPersonalBytesMax = 2 << 10;  // as it is written...
inline constexpr size_t kSealedBytesMax = 4 << 10;    // ...and in the journal
inline constexpr size_t kTransactionsInFlightMax = 65'536;  // at one gateway
inline constexpr uint64_t kEventsKeptMin =
    1 << 20;  // committed transactions in the outbox of a shard; older ones may go
inline constexpr int64_t kRecoveryGraceUs = 2'000'000;  // transactions.md rule 18

// Shards that are hosted on other nodes
inline constexpr int64_t kVoteWatchUs = 90'000'000;  // after it a watch that was not ended is forgotten
inline constexpr size_t kVoteWatchesPerPeerMax = 2 * 65'536;  // at one host, of one gateway
inline constexpr size_t kPeerQuestionsMax = 4096;  // being answered by one host; of the rest another is asked
inline constexpr size_t kTriesAskedMax = 1024;     // in one question
inline constexpr size_t kAccountsAskedMax = 1024;  // in one question that opens them
inline constexpr size_t kAssetsKnownMax = 65'536;  // of accounts on other nodes, remembered by a gateway

// Questions that one node's door asks another's (docs/formats.md#neighbour-messages)
inline constexpr size_t kNeighbourQuestionsMax = 64;  // being answered by one node; the rest get no answer
inline constexpr size_t kNeighbourQuestionBytesMax = 8 << 10;
inline constexpr size_t kNeighbourPieceBytes = 512 << 10;  // of a long answer, in one message

// HTTPS
inline constexpr size_t kIdBytesMax = 64;
inline constexpr size_t kMetadataBytesMax = 4 << 10;
inline constexpr size_t kBatchItemsMax = 8192;
inline constexpr size_t kPageItemsMax = 1000;
inline constexpr size_t kPageItemsDefault = 100;
inline constexpr size_t kBodyBytesMax = 8 << 20;
inline constexpr size_t kEventsPageBytesMax = 1 << 20;  // about; one more event may stand above it
inline constexpr size_t kAuditPageBytesMax = 1 << 20;   // about; one more entry may stand above it
inline constexpr size_t kEventStreamsMax = 64;          // of one API thread of the HTTPS door
inline constexpr int64_t kEventsWaitMaxUs = 30'000'000;
inline constexpr size_t kHeaderBytesMax = 16 << 10;
inline constexpr size_t kCodeCharactersMax = 64;                           // a transfer's `code`
inline constexpr size_t kReferenceCharactersMax = 256;                     // a transfer's `reference`...
inline constexpr size_t kReferenceBytesMax = 4 * kReferenceCharactersMax;  // ...in UTF-8
inline constexpr size_t kJsonDepthMax = 32;
inline constexpr size_t kJsonNodesMax = 2 << 20;  // values and member names in one body
inline constexpr size_t kFieldErrorsMax = 16;     // named of one object; the rest are left out
// Of one node's HTTPS door. An idle client costs about 75 KiB here and a few in the kernel: 16,384 of them 1.2 GiB.
inline constexpr size_t kConnectionsMax = 16'384;
inline constexpr size_t kConnectionsUsual = 1000;  // an operator is warned where fewer find room
inline constexpr size_t kRequestsInFlightMax = 2048;
inline constexpr size_t kBodyBytesInFlightMax =
    256 << 20;  // announced by requests that are being read or answered
inline constexpr int64_t kRequestTimeoutDefaultUs = 5'000'000;
inline constexpr int64_t kRequestTimeoutMinUs = 50'000;
inline constexpr int64_t kRequestTimeoutMaxUs = 60'000'000;

// Settings, and what operators look at
inline constexpr size_t kSettingValuesMax = 1024;  // over all ledgers, data centres and nodes
inline constexpr size_t kSettingChangesKept = 100;
inline constexpr size_t kReleaseStepsMax = 8;
inline constexpr size_t kRemarkBytesMax = 255;  // of a reason, a verdict, a name or a value
inline constexpr size_t kDrillsKept = 32;
inline constexpr size_t kBackupWritersMax = 16;
inline constexpr size_t kDoorsMax = 1024;  // that a client has ever heard of

// Audit
inline constexpr size_t kReportsKept = 100;                // of audits, on the disk of one node
inline constexpr size_t kJobsWaitingMax = 16;              // of one node, with what was uploaded for them
inline constexpr size_t kJobsKept = 100;                   // that ended...
inline constexpr size_t kJobBytesKept = 256 << 20;         // ...and what they made, but for the newest
inline constexpr size_t kReconciliationRowsMax = 200'000;  // of the statement, and of the books
inline constexpr size_t kReconciliationColumnsMax = 256;
inline constexpr size_t kReconciliationFieldBytesMax =
    4 << 10;  // of a field, or of what a template makes of several
inline constexpr size_t kReconciliationTextBytesMax = 16 << 20;  // of all references that templates make
inline constexpr size_t kExportsMax = 4;  // at a time, of one API thread of the HTTPS door

}  // namespace paxledger::limits
