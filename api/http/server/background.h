#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "absl/functional/any_invocable.h"
#include "api/v1/workers.h"
#include "services/jobs/upload_expiry.h"
#include "services/privacy/key_repair.h"
#include "services/runtime/worker_thread.h"
#include "services/tracing/trace_flusher.h"

namespace paxledger {

/// What a node's API does without a client: it runs the workers, and replies to other nodes. It has a thread of its own.
/// Threads: one caller.
class ApiBackground {
 public:
  /// `tracer` may be null.
  ApiBackground(const ApiDependencies& shared, Tracer* tracer, uint64_t seed);

  void Start();
  void Stop();

 private:
  void Reply(std::string question, absl::AnyInvocable<void(std::string)> reply);

  WorkerThread thread_;
  ApiContext context_;
  ApiWorkers workers_{context_};
  std::optional<KeyRepair> key_repair_;
  std::optional<UploadExpiry> upload_expiry_;
  std::optional<TraceFlusher> trace_flusher_;
};

}  // namespace paxledger
