#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/sim/journal_fold.h"
#include "tests/sim/serializability.h"
#include "tests/sim/sim_cluster.h"
#include "txn/context/read_requests.h"
#include "txn/context/write_requests.h"

namespace paxledger::sim {

std::string_view StateName(TransactionState state);
/// Whether the cluster may record `made` for a client that asks for `asked`: a refund that names no date may take its payment's.
bool IsMadeOf(Transaction made, const Transaction& asked);

/// What clients sent and were told, and whether it can all be true:
///   - a body has one outcome, whoever asks and how often; of two bodies under one id at most one has an effect
///   - a body has no effect where each request for it was told that nothing happened (transactions.md rule 17)
///   - a strong read shows what was acknowledged before it began, and nothing that was not yet sent when it ended;
///     a later read never shows less than an earlier one
///   - in the end, on every replica: what was acknowledged stands as acknowledged, and each account holds exactly the sum
///     of the transactions that committed, so none was lost, doubled or done by halves
///   - an id that was called cancelled never has an outcome, and a cancellation that came too late was told the outcome
///   - one order of all transactions and strong reads explains all of it (tests/sim/serializability)
/// Threads: one.
class History {
 public:
  using Fail = std::function<void(std::string what)>;
  History(SimCluster& cluster, Fail fail) : cluster_(cluster), fail_(std::move(fail)) {}

  /// Names a body of an id.
  struct BodyId {
    size_t id = 0;
    size_t body = 0;
  };
  /// A client is about to send a new body; `body.id` may be known already.
  BodyId Begin(Transaction body);
  /// A body of its id says the same but for an asset that one of them leaves out: that of the accounts is meant, and the outcome is the same.
  bool WasSentInOtherWords(const Transaction& body) const;
  void Acknowledged(BodyId body, const TransactionResult& result);
  /// A request for the body leaves, and it is told that nothing happened on its behalf.
  void Asked(BodyId body) { ++ids_[body.id].bodies[body.body].requests; }
  void ToldNothing(BodyId body, const TransactionResult& result);
  const Transaction& BodyOf(BodyId body) const { return ids_[body.id].bodies[body.body].body; }
  size_t ids() const { return ids_.size(); }
  bool IsAcknowledged(BodyId body) const { return ids_[body.id].bodies[body.body].acknowledged.has_value(); }
  bool IsCommitted(BodyId body) const {
    return IsAcknowledged(body) &&
           ids_[body.id].bodies[body.body].acknowledged->state == TransactionState::kCommitted;
  }
  /// A client had been told so by then.
  bool WasCommittedBefore(const std::string& id, int64_t time_us) const;
  /// What the only transfer of a committed body moved.
  Amount MovedBy(BodyId body) const;

  void OpenedAccount(const std::string& id, const AccountSpec& spec) { accounts_[id].spec = spec; }
  /// A client was told that this version of the account's settings is in force.
  void Changed(const std::string& account, uint64_t version);
  /// A strong or snapshot read of `account`, also as a row of a list, that began and ended at these times.
  void Read(const std::string& account, int64_t began_us, int64_t ended_us, const AccountRead& read,
            ReadMode mode);
  /// A trial balance of now that began then, and has just ended.
  void ReadTrialBalance(int64_t began_us, const TrialBalance& balance);
  /// A request to cancel the body's id leaves; and it is told what stands under the id.
  void Cancelling(BodyId body) { ids_[body.id].cancel_sent = true; }
  void Cancelled(BodyId body, TransactionState state);
  /// A strong read of a transaction by id.
  void ReadTransaction(BodyId body, const absl::StatusOr<TransferRead>& read);

  /// After everything settled: against the books of a data centre, and against the logs.
  void CheckFinal(uint32_t machine, const JournalFold& fold);
  SerialVerdict CheckOrder(const JournalFold& fold);

  uint64_t committed() const { return committed_; }
  uint64_t refused() const { return refused_; }
  uint64_t conflicts() const { return conflicts_; }
  uint64_t reads() const { return reads_; }

 private:
  struct Acknowledgement {
    TransactionState state;
    Outcome refusal;
    LogTime committed_at;
    Amount moved;  // where the body leaves it open
    int64_t at_us;
    bool recorded;  // false: a decline below level 7, which leaves the id free
  };
  struct Body {
    Transaction body;
    Digest digest;
    Amount moved_max;  // where the body leaves it open
    int64_t sent_us;
    std::optional<Acknowledgement> acknowledged{};
    std::optional<int64_t> seen_committed_us{};  // by a read of it
    uint32_t requests = 0;
    uint32_t told_nothing = 0;
  };
  struct Id {
    std::string id;
    std::vector<Body> bodies;
    bool cancel_sent = false;
    std::optional<TransactionState> told_to_cancel{};
  };
  struct Sums {
    Amount debits = 0;
    Amount credits = 0;
  };
  struct PastRead {
    int64_t began_us;
    int64_t ended_us;
    Sums sums;
    ReadMode mode;
  };
  struct PastCut {
    int64_t began_us;
    int64_t ended_us;
    LogTime at;
    Sums sums;
  };
  struct AccountFacts {
    AccountSpec spec;
    std::vector<BodyId> bodies;  // that touch it
    std::vector<PastRead> reads;
    std::map<uint64_t, int64_t>
        changes;  // versions of its settings, and when they were first known to be in force
  };
  static std::string Shown(const Sums& sums);
  std::string NewestOn(const AccountFacts& facts, int64_t before_us) const;
  /// `open`: what is moved where the body leaves it open.
  static Sums EffectOn(const std::string& account, const Transaction& body, Amount open);
  Amount MovedAtMost(const Transaction& body) const;
  void AddCommitted(const JournalFold& fold, SerialHistory* serial);
  void AddDeclines(const JournalFold& fold, SerialHistory* serial) const;
  void AddChanges(const JournalFold& fold, SerialHistory* serial) const;
  void AddCuts(const JournalFold& fold, SerialHistory* serial) const;
  /// Of `machine`, or, where it does not host the shard, of the next one that does: all agree by then.
  ShardMachine& BooksOf(uint32_t machine, ShardId shard);
  std::optional<Decision> DecisionOf(uint32_t machine, const Id& id, const Body& body,
                                     const JournalFold& fold);
  /// What a client sent of which the cluster made `recorded`.
  const Body* Find(const Transaction& recorded) const;
  void CheckCancellation(const Id& id, std::optional<DecisionKind> outcome);
  void CheckOutcome(const Id& id, const Body& body, const std::optional<Decision>& decision);
  /// When the plan that the cluster carried out by `payment` was sent.
  int64_t PlannedAt(const Transaction& payment);
  void CheckClearing(uint32_t machine);

  SimCluster& cluster_;
  Fail fail_;
  std::vector<Id> ids_;
  std::map<std::string, size_t> by_name_;
  std::map<std::string, AccountFacts> accounts_;
  std::vector<PastCut> cuts_;
  uint64_t committed_ = 0;
  uint64_t refused_ = 0;
  uint64_t conflicts_ = 0;
  uint64_t reads_ = 0;
};

}  // namespace paxledger::sim
