#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/metrics/metrics.h"
#include "base/strong_id.h"
#include "replication/core/forgotten.h"
#include "replication/core/message.h"
#include "replication/driver/log_store.h"
#include "replication/driver/peers.h"
#include "replication/driver/replica.h"
#include "replication/rollback_guard/machine_memory.h"
#include "replication/rollback_guard/start_inquiry.h"

namespace paxledger {

/// Whether this disk still has all that was ever told of it: a process votes only when that is sure (consensus.md rules 22 to 24). The machine
/// remembers the last write; else all other members are asked, and until they have answered the replica is silent.
/// Threads: the node's strand.
/// Format:  docs/internals/formats.md#log-rows
class DiskTrust {
 public:
  struct Host {
    std::function<StartInquiry::Others()> others;
    /// Shards of which this replica is no member, as far as is known.
    std::function<std::vector<ShardId>()> not_of;
    /// Where the replica has members that were never asked, and must not vote before.
    std::function<std::vector<ShardId>()> unasked;
    /// The replicas may vote again, but for what `ForgottenOf` says.
    std::function<void()> vouched;
    /// Who is silent, and must promise too where a replica here may have forgotten a vote (rule 24).
    std::function<std::vector<ReplicaId>()> missed;
  };
  /// Borrows all.
  DiskTrust(const ReplicaPorts& ports, const Peers& peers, int64_t stop_note_us, Host host);

  /// Reads what the disk and the machine say of the process before this one. `before`: all of them, the newest first.
  /// Errors: kDataLoss  a row is damaged
  absl::Status Recover(const std::vector<Incarnation>& before);
  /// For the log of a shard that is made now.
  absl::StatusOr<Forgotten> ForgottenOf(ShardId shard) const;
  /// The same from the next start on.
  static void AddFloor(ShardId shard, const Forgotten& forgotten, EngineBatch& batch);
  /// The next start treats the disk as an older copy.
  static void AddVotesLost(EngineBatch& batch);
  /// The rows of the start of `process`. Once they are durable: `Start`.
  void AddStart(Incarnation process, EngineBatch& batch);
  void Start();

  /// A write of votes: its number, which stands in it; once it is durable, and before anything is said of it: `NoteDurable`.
  uint64_t AddWrite(EngineBatch& batch);
  void NoteDurable(uint64_t number);

  /// Call every now and then.
  void Tick();
  void Handle(ReplicaId from, const StartAnswer& answer);
  /// An operator knows that there was never a newer disk than this.
  /// Errors: kFailedPrecondition  it is known that there was
  absl::Status TrustDisk();
  /// What an operator said, until the cluster was told of it.
  const std::optional<DiskWord>& word() const { return word_; }
  void ForgetWord();

  /// This machine went back in time while the process ran: the next one must not be sure.
  void GiveUp();

  /// Nothing is written after this. Another node notes the last write, if one is there to do so; then `done`.
  void Rest(absl::AnyInvocable<void()> done);
  void HandleTaken(ReplicaId from);

  DiskStanding standing() const { return standing_; }
  uint64_t written() const { return durable_; }
  /// Writes are counted; a release that does not do that is sure of every disk.
  bool counts() const { return ports_.memory != nullptr; }
  bool sure() const { return standing_ == DiskStanding::kSure; }
  /// See Lineage.
  bool asks() const { return answered_ || !sure(); }
  /// Who has not answered yet; or who has, and without whom nothing is decided that was open then.
  std::vector<ReplicaId> WaitsFor() const;
  /// What was found before the answers came, while they are not enough to decide everything.
  DiskStanding doubt() const {
    return !sure() ? standing_ : WaitsFor().empty() ? DiskStanding::kSure : healed_from_;
  }

 private:
  absl::StatusOr<Forgotten> ReadFloor(ShardId shard) const;
  absl::Status ReadWord();
  void AddWord(EngineBatch& batch);
  absl::StatusOr<DiskStanding> Judge(const std::vector<Incarnation>& before);
  /// Whose answers are wanted: of a sure disk only where somebody was not asked; what is written of other shards now, the next start would take
  /// for a doubt of theirs.
  StartInquiry::Others ToAsk() const;
  void Ask();
  enum class By : uint8_t { kAll, kNote, kOperator, kOldRelease };
  void Vouch(By whom, const std::map<ShardId, Forgotten>& forgotten);
  bool MeetsOldRelease() const;
  /// A note of an earlier stop may still be with a node that has not answered.
  bool MayBeNoted() const;
  void NoteHeard(const DiskWrite& heard);

  const ReplicaPorts& ports_;
  const Peers& peers_;
  Host host_;
  LogStore store_;
  DiskStanding standing_ = DiskStanding::kSure;
  DiskWrite last_;               // that was handed to the disk
  uint64_t durable_ = 0;         // number of the last one that is
  std::vector<DiskWrite> ends_;  // the last writes of earlier processes, the newest first
  std::optional<StartInquiry> inquiry_;
  int64_t asked_at_us_ = 0;
  bool vouching_ = false;  // it is being made durable
  bool answered_ =
      false;  // a process from this disk was, by all others or by the one that noted its last write
  DiskStanding healed_from_ =
      DiskStanding::kSure;  // when it was, as far as what was open then is not decided
  std::optional<DiskWord> word_;
  const int64_t stop_note_us_;
  std::optional<ReplicaId> witness_;  // of the last planned stop, until it has answered
  int64_t started_at_us_ = 0;
  bool resting_ = false;              // nothing makes the disk sure any more
  bool word_given_ = false;           // by an operator
  absl::AnyInvocable<void()> rests_;  // called when the note is taken
  Gauge* doubt_ = nullptr;
  Counter* healed_ = nullptr;
};

}  // namespace paxledger
