#pragma once

#include <cstdint>
#include <set>

#include "base/log.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Reports which shards still convert their history to the layout of format level 11, and keeps the conversion going on idle shards.
/// Threads: the event loop.
class ConversionWatch {
 public:
  explicit ConversionWatch(NodeContext& node)
      : node_(node), gauge_(node.ports().metrics->gauge("paxledger_shards_converting")) {}

  /// Call this periodically for each hosted shard.
  void Look(ShardId shard) {
    if (node_.machine(shard).ContinueConversion()) {
      if (converting_.insert(shard).second)
        Log(LogLevel::kInfo, "storage", "converting the history of a shard").With("shard", shard.value);
    } else if (converting_.erase(shard) > 0) {
      Log(LogLevel::kInfo, "storage", "the history of a shard is converted").With("shard", shard.value);
    }
    std::erase_if(converting_, [this](ShardId other) { return !node_.Hosts(other); });
    gauge_.Set(static_cast<int64_t>(converting_.size()));
  }

 private:
  NodeContext& node_;
  Gauge& gauge_;
  std::set<ShardId> converting_;
};

}  // namespace paxledger
