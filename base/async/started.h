#pragma once

#include <coroutine>
#include <exception>
#include <optional>
#include <utility>

#include "base/async/task.h"

namespace paxledger {

/// A task that runs beside the task that started it. That one must await it once, before it returns.
///     Started<Rules> rules = Start(ReadRules());
///     absl::Status written = co_await Write();
///     Rules read = co_await rules;
/// Threads: one strand.
template <class T>
class [[nodiscard]] Started {
 public:
  struct promise_type {  // NOLINT(readability-identifier-naming)
    Started get_return_object() { return Started(std::coroutine_handle<promise_type>::from_promise(*this)); }
    std::suspend_never initial_suspend() noexcept { return {}; }
    auto final_suspend() noexcept {
      struct Resume : std::suspend_always {
        std::coroutine_handle<> await_suspend(std::coroutine_handle<promise_type> ended) noexcept {
          return ended.promise().awaiter;
        }
      };
      return Resume{};
    }
    void return_value(T result) { value.emplace(std::move(result)); }
    void unhandled_exception() { exception = std::current_exception(); }

    std::coroutine_handle<> awaiter = std::noop_coroutine();
    std::optional<T> value;
    std::exception_ptr exception;
  };

  Started(Started&& other) noexcept : frame_(std::exchange(other.frame_, nullptr)) {}
  Started& operator=(Started&&) = delete;
  ~Started() {
    if (frame_) frame_.destroy();
  }

  bool await_ready() const noexcept { return frame_.done(); }
  void await_suspend(std::coroutine_handle<> awaiter) noexcept { frame_.promise().awaiter = awaiter; }
  T await_resume() {
    promise_type& ended = frame_.promise();
    if (ended.exception) std::rethrow_exception(ended.exception);
    return std::move(ended.value).value();  // NOLINT(bugprone-unchecked-optional-access)
  }

 private:
  explicit Started(std::coroutine_handle<promise_type> frame) : frame_(frame) {}
  std::coroutine_handle<promise_type> frame_;
};

template <class T>
Started<T> Start(Task<T> task) {
  T result = co_await std::move(task);
  co_return result;
}

}  // namespace paxledger
