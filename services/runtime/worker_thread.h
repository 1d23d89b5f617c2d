#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "base/async/task.h"
#include "base/clock.h"
#include "services/runtime/handover.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// The thread of a node's workers. They do not share a thread with clients, so neither can delay the other.
/// Borrows: the clock and the workers, until `Stop` has returned.
/// Threads: one caller, unless a function says otherwise.
class WorkerThread {
 public:
  explicit WorkerThread(Clock& clock);
  ~WorkerThread() { Stop(); }
  WorkerThread(const WorkerThread&) = delete;
  WorkerThread& operator=(const WorkerThread&) = delete;

  /// What is posted here runs on this thread. Any thread.
  const std::shared_ptr<HandoverQueue>& queue() const { return queue_; }
  /// Only on this thread itself.
  void Spawn(Task<void> task) { tasks_.Spawn(std::move(task)); }

  void Start(const std::vector<Worker*>& workers);
  /// Cancels what the tasks wait for, lets them end, and joins the thread. Does nothing the second time.
  void Stop();

 private:
  struct Schedule {
    Worker* worker = nullptr;
    int64_t due_us = 0;  // INT64_MAX during a round
  };

  void Run();
  void Wake();
  Task<void> RunRound(Schedule& schedule);

  Clock& clock_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool woken_ = false;  // guarded by `mutex_`
  std::atomic<bool> stopping_ = false;
  const std::shared_ptr<HandoverQueue> queue_;
  std::vector<Schedule> schedules_;
  TaskGroup tasks_;
  std::thread thread_;
};

}  // namespace paxledger
