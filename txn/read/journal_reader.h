#pragma once

#include <string>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "cluster/registrar.h"
#include "txn/context/audit_requests.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/shard/audit_pages.h"

namespace paxledger {

/// Gives auditors what they fold: the journal of a shard exactly as it is hashed, with what this replica says that each entry
/// did, and the accounts that came of it. Every page carries a position and the digests there, read together. A replica that is known to be
/// wrong answers too, for itself: an audit is there to see it.
/// Threads: the node's strand, which it gives up between a few entries.
/// Format:  docs/formats.md#audit-pages
class JournalReader {
 public:
  JournalReader(NodeContext& node, const Registrar& registrar) : node_(node), registrar_(registrar) {}

  /// See AuditService::ReadAuditPage.
  Task<absl::StatusOr<std::string>> Read(AuditPageRequest request, Deadline deadline);
  /// Of a shard that is hosted here.
  Task<absl::StatusOr<AuditPage>> ReadHere(AuditPageRequest request, Deadline deadline);

 private:
  /// Of a shard that is hosted elsewhere.
  Task<absl::StatusOr<AuditPage>> Ask(AuditPageRequest request, Deadline deadline);
  PageOrigin OriginOf(ShardId shard) const;

  NodeContext& node_;
  const Registrar& registrar_;
};

}  // namespace paxledger
