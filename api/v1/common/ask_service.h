#pragma once

#include <cstddef>
#include <optional>
#include <tuple>
#include <type_traits>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "base/async/task.h"
#include "services/runtime/handover.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

/// What a function of the service gives to its last parameter, the callback.
template <class... Parameters>
struct Answered {
  template <class T>
  static std::type_identity<T> Taken(std::type_identity<absl::AnyInvocable<void(T)>>);
  template <class T>
  static std::type_identity<T> Taken(std::type_identity<absl::AnyInvocable<void(absl::StatusOr<T>)>>);
  using Callback = std::tuple_element_t<sizeof...(Parameters) - 1, std::tuple<Parameters...>>;
  using Type = decltype(Taken(std::type_identity<Callback>()))::type;
};

/// Asks the service, and waits while this thread serves others.
///     absl::StatusOr<AccountRead> read = co_await Ask(context, &LedgerService::ReadAccount, key, mode, after, deadline);
/// Errors: kCancelled  the server stops, and no answer will come (ReadProblem says so); and what the service says
template <class... Parameters, class... Arguments>
Task<absl::StatusOr<typename Answered<Parameters...>::Type>> Ask(
    ApiContext& context, void (LedgerService::*function)(Parameters...), Arguments... arguments) {
  using Callback = Answered<Parameters...>::Callback;
  using Said = decltype([]<class T>(std::type_identity<absl::AnyInvocable<void(T)>>) {
    return std::type_identity<T>();
  }(std::type_identity<Callback>()))::type;
  Answer<Said> answer(context.queue);
  (context.service.*function)(std::move(arguments)..., answer.Callback());
  std::optional<Said> said = co_await answer;
  if (!said.has_value()) co_return absl::CancelledError("the server is shutting down");
  co_return *std::move(said);
}

}  // namespace paxledger
