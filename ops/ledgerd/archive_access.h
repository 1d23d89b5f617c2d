#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "cluster/node_config.h"
#include "object_store/object_store.h"
#include "txn/segments/archive_options.h"
#include "txn/segments/archive_workers.h"

namespace paxledger {

/// Errors: kInvalidArgument  the file cannot be read, or has no key; the text names the file
absl::StatusOr<ArchiveKeys> ReadArchiveKeys(const ArchiveConfig& config);

/// Checks that this node can read objects of the archive: see CheckArchiveObjects.
/// Errors: kFailedPrecondition  it cannot; the text says why
absl::Status CheckArchiveHas(const ArchiveConfig& config, const std::vector<std::string>& objects);

/// The threads on which a node uses its archive. Each has its own connection.
/// Owns:    the threads. Borrows the executor.
class ArchiveThreads : public ArchiveWorkers {
 public:
  ArchiveThreads(const std::string& url, Executor& executor);
  /// Drops the jobs that wait. It waits only briefly for those that run, because a store may hang.
  ~ArchiveThreads() override;
  ArchiveThreads(const ArchiveThreads&) = delete;
  ArchiveThreads& operator=(const ArchiveThreads&) = delete;

  void Run(Lane lane, absl::AnyInvocable<void(ObjectStore&)> job, absl::AnyInvocable<void()> done) override;

 private:
  struct Shared;
  static void Work(const std::shared_ptr<Shared>& shared, Lane lane);

  std::shared_ptr<Shared> shared_;
};

}  // namespace paxledger
