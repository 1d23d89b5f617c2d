#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bulk/byte_buffer.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "ledger/payments/decline.h"
#include "ledger/refusal.h"
#include "ledger/rules.h"
#include "ledger/transaction_batch.h"
#include "ledger/transfer.h"
#include "txn/shard/limits.h"

namespace paxledger {

/// `(id, digest, attempt)`: what every vote, Resolve, Finish and reservation carries (transactions.md rule 1).
struct Try {
  LedgerKey key;
  Digest digest;         // SHA-256 of the transaction's canonical encoding
  uint32_t attempt = 1;  // from 1
  friend bool operator==(const Try&, const Try&) = default;
};

/// A decision on a try (transactions.md rule 2). kCommitted and kRefused are final for the id; kConflict touches only this
/// digest; kAborted allows attempt + 1.
enum class DecisionKind : uint8_t { kCommitted = 1, kRefused = 2, kConflict = 3, kAborted = 4 };
struct Decision {
  DecisionKind kind = DecisionKind::kAborted;
  Outcome refusal = Outcome::kCommitted;  // where refused: the rule...
  uint32_t transfer = 0;                  // ...and the transfer that broke it
  LogTime committed_at;                   // where committed: the largest prepare timestamp
  Amount amount =
      0;  // where committed: what was moved, if the body does not say it (rules 12 and 15); else 0
  Boxed<RefusalFigures> figures{};  // where refused, and the vote had them
  friend bool operator==(const Decision&, const Decision&) = default;
};

/// The try that cancels an id: no body has its digest, and no coordinator reaches its attempt (rule 22). It is recorded by a Resolve at the
/// id's home. From level 7 on.
inline constexpr uint32_t kCancellationAttempt = UINT32_MAX - 1;
Try CancellationOf(LedgerKey key);

/// One participant: the whole transaction in one entry. Its timestamp is the commit timestamp.
struct ExecuteCommand {
  Try of;
  Transaction body;
  LogTime after;        // a Consistency-Token: the entry's timestamp is above it (rule 9); 0: none
  ReplicaId gateway{};  // who sends it: see Vote::made_by; 0: nobody in particular
  Decline decline{};
};

/// Several participants: this shard's check, reservation and vote.
struct PrepareCommand {
  Try of;
  std::vector<ShardId> participants;
  int64_t deadline_us = 0;  // wall clock; recovery may begin limits::kRecoveryGraceUs later
  Transaction body;
  /// The asset of each transfer where the client left it out, as the gateway read it from the debit account; outside the
  /// digest, since assets never change. Empty: not known, and a shard that holds an account of that transfer votes Blocked.
  std::vector<std::string> assets;
  LogTime after;        // a Consistency-Token: the entry's timestamp is above it (rule 9); 0: none
  ReplicaId gateway{};  // who sends it: see Vote::made_by; 0: nobody in particular
  Decline decline{};
};

/// Records kResolved where no vote of the try is (rule 18), so that a late Prepare loses. Binds the id at home.
struct ResolveCommand {
  Try of;
  std::vector<ShardId> participants;
};

/// Turns reservations into postings, or releases them.
struct FinishCommand {
  Try of;
  Decision decision;
};

/// Later timestamps in this log are above `at` (rule 11); also how a clock is raised (rule 10).
struct CloseCommand {
  LogTime at;
};

struct OpenAccountCommand {
  LedgerKey key;
  AccountSpec spec;
};

/// Gives an account other settings, all at once, if it has the version that its sender read. But for metadata this is exact (rule
/// 14): while anything is in doubt on the account it only sets a gate there, until `gate_until`, and is to be sent again.
struct ChangeAccountCommand {
  LedgerKey key;
  uint64_t version = 0;  // that the account must have
  AccountSettings settings;
  LogTime gate_until;
  std::optional<SpendingOrigin> base{};  // where it gets its first limits on spending
  NewLimit new_limit = NewLimit::kMustHold;
};

/// See RulesTable::Set.
struct SetRulesCommand {
  std::string ledger;
  LedgerRules rules;
};

/// What a FenceCommand does. Recorded in the log: numbers are stable and never reused.
enum class FenceAction : uint8_t {
  kBlockWrites = 1,  // until `at`, for a strong read (rule 10c)
  kLift = 2,         // ends the read fence that began at `at`
  kBlockPlans = 3,   // until `at`, while the account is being closed (corrections.md rule 17)
};

/// See FenceTable. From level 7 on.
struct FenceCommand {
  LedgerKey account;
  FenceAction action = FenceAction::kBlockWrites;
  LogTime at;
};

using TxnCommand = std::variant<ExecuteCommand, PrepareCommand, ResolveCommand, FinishCommand, CloseCommand,
                                OpenAccountCommand, ChangeAccountCommand, SetRulesCommand, FenceCommand>;

/// Format:  docs/formats.md#commands
std::string EncodeTxnCommand(const TxnCommand& command);

/// The fields that an Execute and a Prepare share, borrowed.
struct BodyCommand {
  TransactionRef body;
  const Digest& digest;
  uint32_t attempt = 1;
  LogTime after;
  ReplicaId gateway{};
  Decline decline{};
};
/// The bytes of EncodeTxnCommand, in place of the content of `out`.
std::string_view EncodeExecute(const BodyCommand& command, ByteBuffer* out);
std::string_view EncodePrepare(const BodyCommand& command, const std::vector<ShardId>& participants,
                               int64_t deadline_us, const std::vector<std::string>& assets, ByteBuffer* out);

/// kInvalidArgument: not a command of a known kind and version.
absl::StatusOr<TxnCommand> DecodeTxnCommand(std::string_view bytes);

/// kInvalidArgument: a shard would skip it. Allocates nothing for a plain transfer.
absl::Status CheckTxnCommand(std::string_view bytes);

/// The digest of the body that makes a replay a replay.
Digest TransactionDigest(TransactionRef transaction);

/// A reservation in doubt that stood in the way.
struct Blocker {
  Try of;
  std::vector<ShardId> participants;
  int64_t deadline_us = 0;
};

enum class VoteKind : uint8_t {
  kPrepared = 1,
  kRefused = 2,
  kBlocked = 3,
  kConflict = 4,
  kResolved = 5,
  kSuperseded = 6,  // not recorded: a later attempt was seen (rule 3)
  kFinished = 7,    // not recorded: the id has its outcome; `finished` and `of.attempt` carry it
};

/// What a shard says of a try.
struct Vote {
  VoteKind kind = VoteKind::kBlocked;
  Try of;             // kSuperseded and kFinished: with the attempt that was seen, or that committed
  LogTime at;         // kPrepared: the prepare timestamp
  Amount amount = 0;  // kPrepared: the most that is moved, where the body does not say it
  Outcome refusal = Outcome::kCommitted;  // kRefused
  uint32_t transfer = 0;                  // kRefused
  std::vector<Blocker>
      blockers;       // kBlocked; at most limits::kBlockersNamedMax, may be empty (asset not known)
  Decision finished;  // kFinished
  /// The gateway whose Prepare or Execute brought it about; 0: not known, as of what was finished before.
  ReplicaId made_by{};
  Boxed<RefusalFigures> figures{};  // kRefused
  /// Of a derived transaction whose guards held: a hash of the transfers that were voted on (orders.md rule 4). Otherwise 0.
  Uint128 expansion = 0;
};

struct ShardVote {
  ShardId shard;
  Vote vote;
};

/// Rule 2 over the votes of *all* participants, none of them kSuperseded or kFinished.
Decision Decide(const std::vector<ShardVote>& votes);

}  // namespace paxledger
