#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "object_store/object_store.h"

namespace paxledger {

/// Runs jobs that use the archive away from the event loop. There are two implementations: threads, and the simulator's.
/// A node never changes or removes an object.
/// Threads: the event loop.
class ArchiveWorkers {
 public:
  /// Reads for clients never wait behind background work.
  enum class Lane : uint8_t { kRead, kBackground };

  virtual ~ArchiveWorkers() = default;
  /// `job` touches nothing that the event loop touches. `done` follows it, on the event loop.
  virtual void Run(Lane lane, absl::AnyInvocable<void(ObjectStore&)> job,
                   absl::AnyInvocable<void()> done) = 0;
};

/// Runs `job` in the background lane, and returns its result.
template <class Job, class Result = std::invoke_result_t<Job&, ObjectStore&>>
Task<Result> RunInBackground(ArchiveWorkers& workers, Executor& executor, Job job) {
  const auto result = std::make_shared<std::optional<Result>>();
  const Completion<bool> done(executor);
  workers.Run(
      ArchiveWorkers::Lane::kBackground,
      [result, work = std::move(job)](ObjectStore& store) mutable { result->emplace(work(store)); },
      [done] { done.Set(true); });
  const bool ran = co_await done;
  (void)ran;
  co_return std::move(**result);
}

}  // namespace paxledger
