#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "services/runtime/handover.h"

namespace paxledger {

/// Calls `ask(i, done)` for each of `count` at once, and waits for all answers, which come on one thread.
/// Errors: kCancelled  the server stops
template <class T, class AskOne>
Task<absl::StatusOr<std::vector<T>>> Gather(std::shared_ptr<HandoverQueue> queue, size_t count, AskOne ask) {
  struct Gathered {
    std::vector<T> answers;
    size_t open = 0;
    absl::AnyInvocable<void(std::vector<T>)> done;
  };
  if (count == 0) co_return std::vector<T>();
  Answer<std::vector<T>> answer(std::move(queue));
  auto gathered = std::make_shared<Gathered>(Gathered{std::vector<T>(count), count, answer.Callback()});
  for (size_t i = 0; i < count; ++i) {
    ask(i, [gathered, i](T one) {
      gathered->answers[i] = std::move(one);
      if (--gathered->open == 0) gathered->done(std::move(gathered->answers));
    });
  }
  std::optional<std::vector<T>> answers = co_await answer;
  if (!answers.has_value()) co_return absl::CancelledError("the server is shutting down");
  co_return *std::move(answers);
}

/// Calls `ask(done)`, and waits for the answer. `T` can hold a status.
/// Errors: kCancelled  the server stops
template <class T, class AskOne>
Task<T> Await(std::shared_ptr<HandoverQueue> queue, AskOne ask) {
  Answer<T> answer(std::move(queue));
  ask(answer.Callback());
  std::optional<T> said = co_await answer;
  if (!said.has_value()) co_return absl::CancelledError("the server is shutting down");
  co_return *std::move(said);
}

}  // namespace paxledger
