#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "txn/context/node_context.h"
#include "txn/context/read_requests.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Reads of accounts. A strong read of one account is strictly serializable (transactions.md rule 10 and ADR 0031).
/// Threads: the node's strand.
class Reader {
 public:
  Reader(NodeContext& node, Settler& settler);

  /// See AccountService::ReadAccount. kInvalidArgument: `after` is too far in the future (rule 9).
  Task<absl::StatusOr<AccountRead>> ReadAccount(LedgerKey key, ReadMode mode, LogTime after, ReadScope scope);

  /// Of an account that lives on a shard hosted here: a time up to which all that will ever be posted to the account is posted
  /// here; at or after the commit of everything that was acknowledged before the call. What is in doubt on the account is
  /// settled as a strong read does (rule 10).
  /// Errors: as ReadAccount; kUnavailable also where what is decided was not finished
  Task<absl::StatusOr<LogTime>> CloseAccount(LedgerKey key, LogTime after, Deadline deadline);

  /// The same for all accounts of a shard.
  Task<absl::StatusOr<LogTime>> CloseShard(ShardId shard, LogTime after, Deadline deadline);

  /// Of an account on a shard that is hosted here: calls `copy` on states of the shard until one has exactly what had taken effect on the
  /// account at an instant of the call, with nothing left to count. From level 7 on.
  /// Errors: as ReadAccount
  Task<absl::Status> CopySettled(LedgerKey key, std::function<void()> copy, Deadline deadline);
  /// Takes the reservations of declined transfers out of an account that was read from a hosted shard in this turn.
  /// Errors: as ReadAccount
  Task<absl::Status> ReleaseDeclined(LedgerKey key, AccountRead* read, Deadline deadline);
  /// Gives an account that was just read from `shard` the spending windows of now.
  /// Errors: kUnavailable  they need archived lines that have to be fetched first
  absl::Status ShowWindows(const LedgerKey& key, ShardId shard, Account* account);
  /// See AccountService::ListAccounts. Each account is read as by `ReadAccount`, at a moment of its own, so sums over the list may catch a
  /// transfer half way.
  Task<absl::StatusOr<AccountPage>> ListAccounts(std::string ledger, std::string prefix, std::string after,
                                                 size_t limit, ReadMode mode, Deadline deadline);
  /// The part of a list that stands on `question.shards`, all of them hosted here.
  Task<absl::StatusOr<AccountPage>> ListHere(ListQuestion question, Deadline deadline);

 private:
  /// A reservation in doubt on an account, and what its participants say.
  struct Doubt {
    InDoubt in_doubt;
    Tally tally;
    ShardId shard;         // of the account
    bool in_time = false;  // known here to be decided when the state was read
    bool decided() const { return tally.standing() != Tally::Standing::kOpen; }
    bool committed() const { return decided() && tally.decision().kind == DecisionKind::kCommitted; }
    bool committed_by(LogTime at) const { return committed() && tally.decision().committed_at <= at; }
  };

  /// Read barrier, and the shard's clock at `after` or later.
  Task<absl::Status> Arrive(ShardId shard, LogTime after, ReadScope scope);
  /// Behind a barrier: finishes the committed transactions that open accounts with this prefix (accounting.md rule 3).
  Task<absl::Status> SettleOpenings(std::vector<ShardId> shards, LedgerKey prefix, Deadline deadline);
  AccountRead ReadHere(const LedgerKey& key, ShardId shard);
  bool MayNeedArchive(const LedgerKey& key, ShardId shard);
  /// Sums the archived lines that the account's spending windows need, so that `ShowWindows` has them.
  Task<absl::Status> LoadWindows(LedgerKey key, ShardId shard, Deadline deadline);
  /// Of a shard that is hosted here.
  Task<absl::StatusOr<AccountRead>> ReadHosted(AccountQuestion question, ShardId shard, ReadScope scope);
  std::vector<Doubt> DoubtsOn(const LedgerKey& key, ShardId shard);
  /// Of the account, or of the whole shard.
  std::vector<Doubt> DoubtsOf(const std::optional<LedgerKey>& key, ShardId shard);
  Task<absl::StatusOr<LogTime>> Close(ShardId shard, std::optional<LedgerKey> key, LogTime after,
                                      Deadline deadline);
  /// Shows the doubts all votes that were chosen before the call, wherever: what was acknowledged by then is decided.
  Task<absl::Status> LearnVotes(std::vector<Doubt>* doubts, Deadline deadline);
  /// Shows them all votes of `at` or before: a participant whose clock stands there will vote later, if at all.
  Task<absl::Status> LearnVotesUntil(std::vector<Doubt>* doubts, LogTime at, Deadline deadline);
  /// Where a read ends in `round` that met something committed at `late` in the one before, where a commit takes `way_us`.
  LogTime EndAfter(LogTime late, uint32_t round, size_t doubts, int64_t way_us);
  /// Waits until what is decided is finished where the accounts live, which lifts their shards' clocks to the commit timestamps at least.
  Task<absl::Status> FinishDecided(const std::vector<Doubt>& doubts, Deadline deadline);
  /// Of those that are committed; 0: none is.
  static LogTime LatestCommit(const std::vector<Doubt>& doubts);
  /// Something is committed after the time of the read, and something else that was not decided when the state was read before that time.
  static bool MayBeOutOfOrder(const std::vector<Doubt>& doubts, LogTime at);
  /// Books what is committed at or before the time of `read`, in which it was reserved, and takes out what came to nothing.
  static void Count(const std::vector<Doubt>& doubts, AccountRead* read);
  /// A snapshot read, which before level 7 is the strong one too.
  Task<absl::StatusOr<AccountRead>> ReadDoubtful(LedgerKey key, ShardId shard, Deadline deadline);

  // strong_read.cc: rules 10b and 10c.
  /// One strong read, from round to round.
  struct StrongRead {
    LedgerKey key;
    ShardId shard;
    Deadline deadline;
    std::vector<Digest> known{};   // to be committed, before the latest barrier on `shard` began
    std::function<void()> copy{};  // see CopySettled; empty: what is committed is counted into `result`
    LogTime late{};                // the latest commit time that a round met
    LogTime fence{};               // when the read fence that it relies on began; 0: there is none
    AccountRead result{};
  };
  /// Of the transactions in doubt on the account, those that this node knows to be committed.
  std::vector<Digest> KnownCommitted(const LedgerKey& key, ShardId shard);
  /// Behind a barrier on its shard.
  Task<absl::Status> RunRounds(StrongRead* read);
  /// False: the round failed.
  Task<absl::StatusOr<bool>> CountingRound(StrongRead* read);
  Task<absl::StatusOr<bool>> CopyingRound(StrongRead* read);
  /// Steps 1 to 3 of rule 10b: nothing but `counted` has taken effect on the account since the round copied it.
  Task<absl::StatusOr<bool>> NothingElseTookEffect(StrongRead* read, std::vector<Doubt> doubts,
                                                   std::vector<Digest> counted,
                                                   const VoteBoard::AccountWatch* watch);
  Task<absl::Status> Fence(StrongRead* read);
  Task<absl::Status> ReadRow(AccountRow* row, Deadline deadline);

  /// The undecided, and the shards of which votes are missing.
  std::vector<ShardId> AskHere(std::vector<Doubt>* doubts, std::vector<Tally*>* undecided);
  /// Adds to `page` what other nodes have of the list.
  Task<absl::Status> ListElsewhere(ListQuestion question, Deadline deadline, AccountPage* page);
  Task<absl::Status> ListAt(ReplicaId host, ListQuestion question, Deadline deadline, AccountPage* page,
                            std::vector<ShardId>* unanswered);
  Task<absl::Status> ReadPage(const ListQuestion* question, Deadline deadline, AccountPage* page);

  NodeContext& node_;
  Settler& settler_;
  Counter& strong_reads_;
  Counter& local_reads_;
  Counter& doubtful_reads_;
  Counter& failed_rounds_;
  Counter& fences_;
};

}  // namespace paxledger
