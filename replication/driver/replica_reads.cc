// Strong reads: the barrier's driver (consensus.md rules 9-11).
#include <utility>

#include "replication/driver/replica_state.h"

namespace paxledger {
namespace {

constexpr int64_t kBarrierTickUs = 5'000;

}  // namespace

void Replica::State::Handle(ReplicaId from, BarrierRequest& request) {
  if (!ready_ || !shards.Has(request.shard)) return;
  ShardReplica& shard = shards[request.shard];
  if (!shard.hosted()) return;
  if (shard.log->owes_outcome()) Step(shard, event::OutcomeWanted{});
  std::optional<LogIndex> own = OwnBarrierAnswer(shard);
  if (!own.has_value()) return;
  ports.transport->Send(from, BarrierAnswer{request.shard, request.round, *own, shard.log->chosen()});
}

void Replica::State::Handle(ReplicaId from, BarrierAnswer& answer) {
  if (!ready_ || !shards.Has(answer.shard)) return;
  ShardReplica& shard = shards[answer.shard];
  if (!shard.hosted()) return;
  router.owners().NoteChosenAt(answer.shard, from, answer.chosen);
  if (answer.chosen > shard.log->chosen()) Step(shard, event::ToldChosen{from, answer.chosen});
  RunBarrier(shard, shard.barrier->Answer(from, answer, LocalOf(shard)));
}

std::optional<LogIndex> Replica::State::OwnBarrierAnswer(const ShardReplica& shard) const {
  if (!shard.log->may_vote()) return std::nullopt;
  return shard.log->HighestDurable();
}

Barrier::Local Replica::State::LocalOf(const ShardReplica& shard) const {
  return {shard.log->configuration(), OwnBarrierAnswer(shard), shard.applied(),
          ports.clock->MonotonicMicros()};
}

void Replica::State::RunBarrier(ShardReplica& shard, BarrierEffects effects) {
  if (effects.broadcast.has_value()) {
    for (ReplicaId member : shard.log->configuration().members) {
      if (member != options.self) ports.transport->Send(member, *effects.broadcast);
    }
    FlushSoon();
  }
  for (ReadTicket ticket : effects.ready) AnswerRead(shard, ticket, shard.applied());
  if (!shard.barrier->quiet()) {
    shard.WakeBy(ports.clock->MonotonicMicros() + kBarrierTickUs);
    ArmTimer();
  }
}

void Replica::State::AnswerRead(ShardReplica& shard, ReadTicket ticket, absl::StatusOr<LogIndex> result) {
  auto it = shard.reads.find(ticket);
  if (it == shard.reads.end()) return;
  ShardReplica::WaitingRead read = std::move(it->second);
  shard.reads.erase(it);
  ports.executor->Cancel(read.timer);
  if (shard.hosted()) shard.barrier->Cancel(ticket);
  read.done.Set(std::move(result));
}

void Replica::State::FailReads(ShardReplica& shard, const absl::Status& why) {
  while (!shard.reads.empty()) AnswerRead(shard, shard.reads.begin()->first, why);
}

Task<absl::StatusOr<LogIndex>> Replica::State::ReadBarrier(ShardId id, Deadline deadline) {
  ShardReplica& shard = shards[id];
  if (!shard.hosted()) co_return absl::UnavailableError("the shard is not hosted here");
  if (!shard.Serves())
    co_return absl::UnavailableError("the state of the shard is being replaced by a snapshot");
  if (!HasQuorum(shard))
    co_return absl::UnavailableError("a majority of data centres has been unreachable for a second");
  int64_t now_us = ports.clock->MonotonicMicros();
  if (deadline.Passed(now_us))
    co_return absl::DeadlineExceededError("the deadline passed before the read began");
  ReadTicket ticket = next_ticket_++;
  Completion<absl::StatusOr<LogIndex>> done(*ports.executor);
  TimerId timer = ports.executor->After(absl::Microseconds(deadline.monotonic_us - now_us), [this, &shard,
                                                                                             ticket] {
    AnswerRead(shard, ticket,
               absl::DeadlineExceededError("a majority of data centres did not confirm the read in time"));
  });
  shard.reads.emplace(ticket, ShardReplica::WaitingRead{done, timer});
  RunBarrier(shard, shard.barrier->Read(ticket, LocalOf(shard)));
  absl::StatusOr<LogIndex> index = co_await done;
  co_return index;
}

}  // namespace paxledger
