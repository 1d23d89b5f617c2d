#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <utility>
#include <vector>

namespace paxledger {

/// A queue with one consumer thread, which takes all that is there at once.
template <class T>
class GatheringQueue {
 public:
  void Add(T item) {
    bool wake;
    {
      std::lock_guard lock(mutex_);
      wake = items_.empty();
      items_.push_back(std::move(item));
    }
    if (wake) wake_.notify_one();
  }
  /// Waits for items, not for ever; false: closed and drained.
  bool TakeAll(std::vector<T>* out) {
    out->clear();
    std::unique_lock lock(mutex_);
    wake_.wait_for(lock, kLookEvery, [this] { return closed_ || !items_.empty(); });
    out->swap(items_);
    return !closed_ || !out->empty();
  }
  /// Waits a while; true: closed meanwhile.
  bool ClosedSoon() {
    std::unique_lock lock(mutex_);
    return wake_.wait_for(lock, kLookEvery, [this] { return closed_; });
  }
  void Close() {
    {
      std::lock_guard lock(mutex_);
      closed_ = true;
    }
    wake_.notify_one();
  }

 private:
  static constexpr std::chrono::milliseconds kLookEvery{250};

  std::mutex mutex_;
  std::condition_variable wake_;
  std::vector<T> items_;  // guarded by mutex_
  bool closed_ = false;   // guarded by mutex_
};

}  // namespace paxledger
