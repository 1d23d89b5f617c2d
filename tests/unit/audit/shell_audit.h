#pragma once

#include <string>
#include <vector>

#include "tests/unit/audit/audit_books.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {

/// Waits until nothing is in doubt, and runs the auditor on the journals of the first data centre.
inline audit::AuditReport AuditOf(ShellCluster& cluster) {
  Check(cluster.RunUntil([&] { return cluster.Settled(); }), "everything is decided in time");
  AuditedBooks books;
  for (ShardId shard{0}; shard.value < cluster.node(1).shards(); ++shard.value) {
    Node& node = cluster.node(cluster.HostIn(1, shard));
    std::vector<std::string> journal;
    for (LogIndex index{1}; index <= node.machine(shard).applied(); index = Next(index)) {
      const absl::StatusOr<SharedBytes> entry = node.replica().ReadEntry(shard, index);
      Check(entry.ok(), "a replica has its whole journal");
      journal.push_back(**entry);
    }
    books.Add(node.machine(shard), journal);
  }
  return books.Audit();
}

}  // namespace paxledger
