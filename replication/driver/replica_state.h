#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "replication/driver/command_router.h"
#include "replication/driver/disk_watch.h"
#include "replication/driver/group_commit.h"
#include "replication/driver/log_store.h"
#include "replication/driver/peers.h"
#include "replication/driver/replica.h"
#include "replication/driver/replica_turn.h"
#include "replication/driver/shard_replica.h"
#include "replication/recovery/catch_up.h"
#include "replication/recovery/journal_repair.h"
#include "replication/rollback_guard/disk_trust.h"
#include "replication/rollback_guard/lineage.h"
#include "replication/rollback_guard/resume_guard.h"
#include "replication/rollback_guard/stop_notes.h"

namespace paxledger {

/// The inside of `Replica`: its parts, put together. What events cause is gathered over a turn of the strand and carried out by `Flush` in
/// the order of `Effects`: one batch to the disk, one frame to each peer, then the chosen entries to their machines.
/// Threads: the node's strand.
class Replica::State : public ReplicaTurn {
 public:
  State(ReplicaOptions replica_options, ReplicaPorts replica_ports);

  absl::Status Recover(std::function<StateMachine&(ShardId)> machine, absl::AnyInvocable<void()> ready);
  absl::Status Submit(ShardId shard, MachineId machine, std::string_view bytes, Urgency urgency,
                      uint32_t attempt);
  Task<absl::StatusOr<LogIndex>> ReadBarrier(ShardId shard, Deadline deadline);

  bool HasQuorum() const;
  bool IsHeard(ReplicaId member) const;
  bool IsCutOff(const ShardReplica& shard) const;
  std::optional<HeldThrough> HeldAt(ShardId shard, ReplicaId replica) const;
  void Host(ShardId shard);
  bool MayDrop(ShardId shard) const;
  void Drop(ShardId shard, absl::AnyInvocable<void()> done);
  absl::Status ChangeMembers(ShardId shard, const MembershipChange& change);
  bool HearsVoters(const Configuration& members, size_t count) const;
  void SetNodes(std::vector<ReplicaId> nodes, std::vector<ReplicaId> near);
  ShardStatus Status(ShardId shard) const;
  bool Idle() const;

  void Handle(ReplicaId from, PaxosMessage& message);
  void Handle(ReplicaId from, FetchRequest& request);
  void Handle(ReplicaId from, FetchAnswer& answer);
  void Handle(ReplicaId from, BarrierRequest& request);
  void Handle(ReplicaId from, BarrierAnswer& answer);
  void Handle(ReplicaId from, ForwardedCommands& forwarded);
  void Handle(ReplicaId from, Notices& notices);
  void Handle(ReplicaId from, DiskNotice& notice);
  void Handle(ReplicaId from, RowsRequest& request);
  void Handle(ReplicaId from, RowsHead& head) { catch_up.Handle(from, head); }
  void Handle(ReplicaId from, RowsPart& part) { catch_up.Handle(from, part); }
  void Handle(ReplicaId from, AppMessage& message);
  void Handle(ReplicaId from, StartQuestion& question);
  void Handle(ReplicaId from, StartAnswer& answer) { trust.Handle(from, answer); }
  void Handle(ReplicaId from, StopNote& note);
  void Rest(absl::AnyInvocable<void()> done);

  void Retire(absl::AnyInvocable<void()> done);
  void OnPeerUp(ReplicaId peer, Incarnation incarnation);
  void OnPeerDown(ReplicaId peer);
  void OnPeerClock(ReplicaId peer, const ClockReading& clock);
  void AdmitPeer(ReplicaId peer, const Greeting& greeting, absl::AnyInvocable<void(Admission)> admitted);
  void OnSetBack() { resumed_.SetBack(); }
  void Flush();

  static constexpr uint64_t kHosted = 1;  // in the meta row of a shard; 0: as the creation document says

  // ReplicaTurn
  void Step(ShardReplica& shard, const ShardLogEvent& event) override;
  void Apply(ShardReplica& shard, const ChosenEntry& entry) override;
  void WriteGathered() override;
  void FlushSoon() override;
  void TickSoon() override;
  void Resume(ShardReplica& shard) override;

  ReplicaOptions options;
  ReplicaPorts ports;
  Lineage lineage;
  int64_t commit_us;  // moving average from proposal to applied, of entries proposed here
  std::function<void(ReplicaId, AppMessage)> app_handler;
  std::function<void()> peer_lost_handler;
  std::function<void(ShardId)> dropped_handler;
  std::function<void()> out_of_touch_handler;
  std::function<void()> set_back_handler;
  std::function<void()> word_handler;
  ShardReplicas shards;
  Peers peers;
  DiskTrust trust;
  DiskWatch disk;
  GroupCommit writes;
  CommandRouter router;
  JournalRepair journal;
  CatchUp catch_up;

 private:
  static constexpr std::string_view kRetiredName = "retired";
  static constexpr uint64_t kDropped = 2;

  // What the disk holds.
  static std::string LeftName(ShardId shard);
  absl::StatusOr<bool> WasHosted(const ShardReplica& shard) const;
  absl::Status RecoverShard(ShardReplica& shard, Forgotten forgotten);
  DiskTrust::Host TrustHost();
  void OnVouched();
  void Replay(ShardReplica& shard, LogIndex through);

  // Events.
  Moment Now(const ShardReplica& shard) const;
  void AnswerFetch(ReplicaId from, const FetchRequest& request);
  void AnswerFetchFromArchive(ReplicaId from, const FetchRequest& request);
  void AnswerNextFetch();
  void RunBarrier(ShardReplica& shard, BarrierEffects effects);
  std::optional<LogIndex> OwnBarrierAnswer(const ShardReplica& shard) const;
  Barrier::Local LocalOf(const ShardReplica& shard) const;
  void FailReads(ShardReplica& shard, const absl::Status& why);
  void AnswerRead(ShardReplica& shard, ReadTicket ticket, absl::StatusOr<LogIndex> result);

  // A turn's end.
  void ApplyGathered();
  void ApplyShard(ShardReplica& shard, size_t* bytes);
  void ApplyWaiting(ShardReplica& shard, size_t* bytes);
  void NoteDurable();

  // Who hosts what.
  void RemoveRows(ShardReplica& shard, LogIndex left_at, absl::AnyInvocable<void()> done);
  ShardNotice NoticeOf(const ShardReplica& shard) const;
  Notices OwnNotices() const;
  void SendNotices(ReplicaId to, const Notices& notices);
  void SendNoticesToAll();
  void ReportCondition(int64_t now_us);
  void TellOfChange(ShardReplica& shard);
  void EndSetBack();
  void LearnOrNot(ShardReplica& shard);
  void Learn(ShardReplica& shard, int64_t now_us);
  void LearnOn(ShardReplica& shard, size_t entries);

  // Time and the peers' health.
  bool HasQuorum(const ShardReplica& shard) const;
  bool HearsVoter(ReplicaId member) const { return peers.HeardLately(member) && !disk.IsInDoubt(member); }
  bool ClockIsUsable() const;
  void UpdateHealth();
  void ExcuseOwnStall(int64_t now_us);
  void WatchHealth();
  void LoseTouch();
  void EndWaitsIfCutOff();
  void TickBehind(int64_t now_us);
  void Wake();
  void WakeShard(ShardReplica& shard, int64_t now_us);
  void ArmTimer();

  LogStore store_;
  std::function<StateMachine&(ShardId)> machine_of_;
  /// Of who asks for one entry, that entry too: a repair must not take the place of what a learner asks for, or of other repairs.
  using FetchName = std::tuple<ReplicaId, ShardId, LogIndex>;
  std::map<FetchName, FetchRequest> fetches_;  // to be answered, one in a turn
  FetchName fetch_answered_;                   // the last one
  struct WrittenRow {
    ShardId shard;
    uint64_t life;
    event::Persisted event;
  };
  std::vector<WrittenRow> rows_written_;  // of the batch that is gathered
  ReadTicket next_ticket_ = 1;
  uint32_t apply_first_ = 0;            // the shard whose entries are next
  bool in_touch_ = false;               // with a majority
  int64_t health_at_us_ = 0;            // when the peers' health was looked at last
  int64_t notices_at_us_ = 0;           // when they are due again
  int64_t catch_up_at_us_ = INT64_MAX;  // likewise what goes on in the background
  StallMeter stalls_;
  NodeCondition condition_;  // as it was last reported
  size_t peers_heard_ = 0;
  Gauge* stalled_gauge_ = nullptr;
  Counter* entries_ = nullptr;
  Counter* commands_ = nullptr;
  Counter* log_bytes_ = nullptr;
  TimerId timer_ = 0;
  int64_t armed_at_us_ = INT64_MAX;
  bool flush_wanted_ = false;
  bool flush_posted_ = false;
  bool flushing_ = false;
  bool ready_ = false;
  bool retired_ = false;
  bool resting_ = false;  // nothing is voted, written or answered any more
  StopNotes notes_;
  ResumeGuard resumed_;
};

}  // namespace paxledger
