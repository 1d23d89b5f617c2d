#pragma once

#include <cstdint>
#include <string>

#include "absl/status/status.h"
#include "audit/jobs/jobs.h"
#include "services/privacy/vault.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/node_client.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Records that the key of `subject` is to be destroyed at this time. Repeating it changes nothing.
/// Errors: those of `SystemRows::Put`
/// Format: docs/internals/formats.md#access-rows
Task<absl::Status> ScheduleKeyExpiry(NodeClient& node, SubjectId subject, int64_t expires_at_us,
                                     Deadline deadline);

/// Destroys the keys of uploads whose retention time has ended, and removes their jobs from memory. Every node runs it, and each step can
/// be repeated. A node that is down destroys its copy of a key when it returns (`KeyRepair`).
class UploadExpiry : public Worker {
 public:
  UploadExpiry(NodeClient& node, Vault& vault, audit::JobTable& jobs, const BooksOrigin& origin)
      : node_(node), vault_(vault), jobs_(jobs), origin_(origin) {}
  Task<int64_t> RunOnce() override;

 private:
  Task<absl::Status> DestroyDueKeys();
  Task<absl::Status> DestroyKey(std::string row);

  NodeClient& node_;
  Vault& vault_;
  audit::JobTable& jobs_;
  const BooksOrigin& origin_;
  std::string done_through_;  // the rows up to this id need no more work
};

}  // namespace paxledger
