#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <tuple>
#include <type_traits>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/level.h"
#include "cluster/settings.h"
#include "services/runtime/handover.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

/// Lets the coroutines of one thread call the node.
/// Borrows: the service and the clock.
/// Threads: the one that serves the queue.
class NodeClient {
  template <class... Parameters>
  struct Callback {
    template <class T>
    static std::type_identity<T> ArgumentOf(std::type_identity<absl::AnyInvocable<void(T)>>);
    template <class T>
    static std::type_identity<T> ValueOf(std::type_identity<T>);
    template <class T>
    static std::type_identity<T> ValueOf(std::type_identity<absl::StatusOr<T>>);
    using Last = std::tuple_element_t<sizeof...(Parameters) - 1, std::tuple<Parameters...>>;
    using Argument = decltype(ArgumentOf(std::type_identity<Last>()))::type;
    using Value = decltype(ValueOf(std::type_identity<Argument>()))::type;
  };

 public:
  NodeClient(LedgerService& service, Clock& clock, std::shared_ptr<HandoverQueue> queue)
      : service_(service), clock_(clock), queue_(std::move(queue)) {}

  /// Calls a function of the service, and gives what it passes to its callback. The thread does other work meanwhile.
  ///     absl::StatusOr<AccountRead> read = co_await node.Ask(&AccountService::ReadAccount, key, mode, after, deadline);
  /// Errors: kCancelled  the server is shutting down; otherwise those of the function
  template <class Service, class... Parameters, class... Arguments>
  Task<absl::StatusOr<typename Callback<Parameters...>::Value>> Ask(void (Service::*function)(Parameters...),
                                                                    Arguments... arguments) {
    using Reply = Callback<Parameters...>::Argument;
    Answer<Reply> pending(queue_);
    (service_.*function)(std::move(arguments)..., pending.Callback());
    std::optional<Reply> reply = co_await pending;
    if (!reply.has_value()) co_return absl::CancelledError("the server is shutting down");
    co_return *std::move(reply);
  }

  /// False for a service that has no cluster behind it.
  bool has_cluster() const { return service_.fleet() != nullptr; }
  /// Without a cluster, it has no nodes and the default settings.
  std::shared_ptr<const FleetView> fleet() const {
    static const auto none = std::make_shared<const FleetView>();
    std::shared_ptr<const FleetView> view = service_.fleet();
    return view == nullptr ? none : view;
  }
  /// The cluster's format level. Without a cluster, no older node can be behind, so it is the newest.
  uint32_t level() const {
    const std::shared_ptr<const FleetView> view = service_.fleet();
    return view == nullptr ? kLevelMax : view->directory.level;
  }
  bool IsActive(Feature feature) const { return paxledger::IsActive(feature, level()); }
  Deadline DefaultDeadline() const { return {clock_.MonotonicMicros() + limits::kRequestTimeoutDefaultUs}; }

  LedgerService& service() const { return service_; }
  Clock& clock() const { return clock_; }
  const std::shared_ptr<HandoverQueue>& queue() const { return queue_; }

 private:
  LedgerService& service_;
  Clock& clock_;
  const std::shared_ptr<HandoverQueue> queue_;
};

}  // namespace paxledger
