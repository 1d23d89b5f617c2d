#pragma once

#include <chrono>
#include <memory>
#include <semaphore>
#include <utility>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "services/runtime/node_client.h"

namespace paxledger {

/// Runs a coroutine that calls the node to its end, on a thread that may block. Once `stopped` is true, all its calls end with kCancelled.
inline absl::Status RunBlocking(LedgerService& service, Clock& clock, absl::FunctionRef<bool()> stopped,
                                absl::FunctionRef<Task<absl::Status>(NodeClient&)> begin) {
  constexpr auto kStopCheckInterval = std::chrono::milliseconds(50);
  std::counting_semaphore<> woken(0);
  const auto queue = std::make_shared<HandoverQueue>([&woken] { woken.release(); });
  NodeClient node(service, clock, queue);
  const auto finish = [](Task<absl::Status> task, absl::Status* result) -> Task<void> {
    absl::Status ended = co_await std::move(task);
    *result = std::move(ended);
  };
  absl::Status status;
  TaskGroup tasks;
  tasks.Spawn(finish(begin(node), &status));
  while (tasks.running() > 0) {
    (void)woken.try_acquire_for(kStopCheckInterval);
    queue->Run();
    if (stopped()) queue->AbandonAll();
  }
  queue->Close();
  return status;
}

}  // namespace paxledger
