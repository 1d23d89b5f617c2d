#pragma once

#include <cstddef>
#include <utility>

#include "absl/status/status.h"
#include "base/async/executor.h"
#include "base/async/task.h"

namespace paxledger {

/// Tasks that run beside each other, for one that awaits them all.
///     JoinAll all(tasks, executor);
///     for (ShardId shard : shards) all.Spawn(Ask(shard, &answers[shard.value]));
///     absl::Status failure = co_await all.Done();
/// Stands in the frame of the task that awaits it, where what they write to may stand too.
/// Threads: one strand.
class JoinAll {
 public:
  JoinAll(TaskGroup& tasks, Executor& executor) : tasks_(tasks), ended_(executor) {}
  JoinAll(const JoinAll&) = delete;
  JoinAll& operator=(const JoinAll&) = delete;

  void Spawn(Task<absl::Status> task) {
    ++running_;
    tasks_.Spawn(Run(this, std::move(task)));
  }
  /// When the last has ended: the failure of one, if there was any. Once.
  Task<absl::Status> Done() {
    End(absl::OkStatus());
    bool ended = co_await ended_;
    (void)ended;
    co_return std::move(failure_);
  }

 private:
  static Task<void> Run(JoinAll* all, Task<absl::Status> task) {
    absl::Status ended = co_await std::move(task);
    all->End(std::move(ended));
  }
  void End(absl::Status ended) {
    if (!ended.ok()) failure_ = std::move(ended);
    if (--running_ == 0) ended_.Set(true);
  }

  TaskGroup& tasks_;
  Completion<bool> ended_;
  size_t running_ = 1;  // `Done` ends the one that was never begun
  absl::Status failure_;
};

}  // namespace paxledger
