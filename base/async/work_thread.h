#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <stop_token>
#include <thread>
#include <utility>

#include "absl/functional/any_invocable.h"

namespace paxledger {

/// Does what would make its caller wait for a disk, one piece of work after another. Nothing here should take long.
/// Owns:    its thread, and what has not begun, which is dropped with it.
/// Threads: any.
class WorkThread {
 public:
  WorkThread() : thread_([this](const std::stop_token& stop) { Run(stop); }) {}
  WorkThread(const WorkThread&) = delete;
  WorkThread& operator=(const WorkThread&) = delete;

  void Post(absl::AnyInvocable<void()> work) {
    {
      std::lock_guard lock(mutex_);
      waiting_.push_back(std::move(work));
    }
    changed_.notify_one();
  }

 private:
  void Run(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (changed_.wait(lock, stop, [this] { return !waiting_.empty(); }) && !stop.stop_requested()) {
      absl::AnyInvocable<void()> work = std::move(waiting_.front());
      waiting_.pop_front();
      lock.unlock();
      work();
      lock.lock();
    }
  }

  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<absl::AnyInvocable<void()>> waiting_;  // guarded by mutex_
  std::jthread thread_;                             // ends before what it works on
};

}  // namespace paxledger
