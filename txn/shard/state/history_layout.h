#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/id_store/id_store_update.h"

namespace paxledger {

/// How far a replica has moved the ids, entry rows and leaf tiles that it wrote before format level 11 out of kTables.
/// It is local to the replica, and no digest depends on it.
struct Conversion {
  /// The last checkpoint in the old layout. Old id rows are always read as of this one.
  LogIndex base;
  /// The first key that may still have to move. Empty when all have moved.
  std::string next;

  static Conversion After(ShardId shard, LogIndex base);
  bool done() const { return next.empty(); }
  bool has_ids() const;
  /// The range of keys in which `next` lies.
  EngineBatch::DeleteRange range() const;
  /// Goes on at `key` of that range; if `key` is empty, at the next range.
  void Advance(std::string key);
};

/// What the head of a checkpoint has in addition from format level 11.
/// Format:  docs/internals/formats.md#history
struct HistoryLayout {
  IdStoreHead ids;
  Conversion conversion;

  void Write(ByteWriter& out) const;
  static HistoryLayout Read(ByteReader& in);
};

/// Reads an entry row or a tile, wherever it is stored.
absl::StatusOr<std::optional<std::string>> ReadHistoryRow(EngineReader& engine, std::string_view key);

}  // namespace paxledger
