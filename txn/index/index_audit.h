#pragma once

#include <set>
#include <string>

#include "base/async/task.h"
#include "cluster/registrar.h"
#include "txn/context/audit_requests.h"
#include "txn/context/node_context.h"
#include "txn/index/index_probes.h"
#include "txn/index/indexer.h"
#include "txn/read/reader.h"
#include "txn/shard/journal/pages.h"

namespace paxledger {

/// Shows an auditor the indexes of the replicas on this node, and rebuilds one on request (ADR 0055).
/// Threads: the node's strand, which it gives up between a few rows.
/// Format:  docs/internals/formats.md#index-probes
class IndexAudit {
 public:
  IndexAudit(NodeContext& node, const Registrar& registrar, Reader& reader, Indexer& indexer)
      : node_(node), registrar_(registrar), reader_(reader), indexer_(indexer) {}

  /// Errors: kInvalidArgument  the probes are malformed; kNotFound  there is no such index; and those of Indexer::Reach
  Task<absl::StatusOr<AuditPage>> Serve(AuditPageRequest request, Deadline deadline);

 private:
  Task<absl::StatusOr<AuditPage>> List(AuditPageRequest request, Deadline deadline);
  Task<absl::StatusOr<AuditPage>> Probe(AuditPageRequest request, Deadline deadline);
  Task<absl::StatusOr<AuditPage>> Rebuild(AuditPageRequest request, Deadline deadline);
  Task<bool> PeerHasState(ShardId shard, Deadline deadline);
  Task<absl::StatusOr<IndexView>> Open(ShardId shard, const IndexProbes* request, Deadline deadline);
  AuditPage BeginPage(ShardId shard, PageKind kind);
  std::string EncodeRules(ShardId shard, const std::string& ledger);
  void AppendDataCentres(ShardId shard, ByteWriter& out);

  NodeContext& node_;
  const Registrar& registrar_;
  Reader& reader_;
  Indexer& indexer_;
};

}  // namespace paxledger
