#pragma once

#include <memory>

#include "absl/functional/any_invocable.h"

namespace boost::asio {
class io_context;  // NOLINT(readability-identifier-naming): the name is Asio's
}

namespace paxledger {

/// Runs a function on the thread of an `io_context`, at the request of any thread.
/// `asio::post` wakes that thread while it holds the context's mutex. The woken thread then blocks on the mutex, which costs two more context
/// switches. This class wakes it through an eventfd, and holds no lock meanwhile.
/// Like pending I/O, it keeps `io_context::run` from returning until `Stop` is called.
/// Threads: `Wake` from any. `Stop` and the destructor from the context's thread, or while no thread runs the context.
class LoopWaker {
 public:
  LoopWaker(boost::asio::io_context& context, absl::AnyInvocable<void()> on_wake);
  LoopWaker(const LoopWaker&) = delete;
  LoopWaker& operator=(const LoopWaker&) = delete;
  ~LoopWaker();

  /// `on_wake` runs later, never inside this call. Several calls may share one run.
  void Wake();
  /// Lets `io_context::run` return. `on_wake` does not run again.
  void Stop();

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace paxledger
