#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <utility>

#include "absl/functional/any_invocable.h"

namespace paxledger {

/// How many of a kind there may be at a time. A slot is taken before the first wait, or many at once would all find room. Whoever gave
/// his back to go on later waits for one, in turn; who begins does not.
/// Owns:    nothing; outlives its slots.
/// Threads: one.
class Slots {
 public:
  explicit Slots(size_t max) : max_(max) {}
  Slots(const Slots&) = delete;
  Slots& operator=(const Slots&) = delete;

  struct GiveBack {
    void operator()(Slots* slots) const { slots->Free(); }
  };
  /// Free again where it is destroyed.
  using Slot = std::unique_ptr<Slots, GiveBack>;

  /// nullptr: none is free.
  Slot Take() {
    if (taken_ == max_) {
      is_wanted_ = true;
      return nullptr;
    }
    ++taken_;
    return Slot(this);
  }

  /// Calls `ready` with a slot, at once or when one is free; it must not call back. Dropped unheard where the slots end before.
  void Await(absl::AnyInvocable<void(Slot)> ready) {
    if (Slot free = Take()) return ready(std::move(free));
    waiting_.push_back(std::move(ready));
  }
  /// Before any is taken.
  void set_max(size_t max) { max_ = max; }
  size_t max() const { return max_; }
  size_t taken() const { return taken_; }
  /// Somebody waits for a slot, and whoever has one should let him, now and then.
  bool is_awaited() const { return !waiting_.empty(); }
  /// Somebody was refused one since the last came back.
  bool is_wanted() const { return is_wanted_; }

 private:
  void Free() {
    is_wanted_ = false;
    if (waiting_.empty()) {
      --taken_;
      return;
    }
    absl::AnyInvocable<void(Slot)> next = std::move(waiting_.front());
    waiting_.pop_front();
    next(Slot(this));
  }

  size_t max_;
  size_t taken_ = 0;
  bool is_wanted_ = false;
  std::deque<absl::AnyInvocable<void(Slot)>> waiting_;
};

}  // namespace paxledger
