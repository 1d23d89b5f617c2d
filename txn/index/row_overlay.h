#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "replication/store/engine.h"

namespace paxledger {

/// Changes of rows in kState that are not written yet. A copy is cheap, and does not see later changes.
/// Threads: each copy belongs to one.
class RowOverlay {
 public:
  /// Takes puts and single deletes.
  void Apply(EngineBatch batch);
  void AppendTo(EngineBatch* batch) const;
  size_t bytes() const;

 private:
  friend class OverlaidRows;
  struct Row {
    std::string key;
    std::optional<std::string> value;  // nullopt: deleted
  };
  struct Layer {
    std::vector<std::shared_ptr<const Row>> rows;  // by key
    size_t bytes = 0;

    size_t LowerBound(std::string_view key) const;
    void Add(std::shared_ptr<const Row> row);
  };
  void MergeNewest();

  std::vector<std::shared_ptr<const Layer>>
      layers_;  // oldest first; each is less than half as long as the one before
};

/// Stored rows with the changes of an overlay.
class OverlaidRows : public EngineReader {
 public:
  OverlaidRows(std::shared_ptr<EngineReader> stored, RowOverlay changes)
      : stored_(std::move(stored)), changes_(std::move(changes)) {}

  absl::StatusOr<std::optional<std::string>> Get(Table table, std::string_view key) override;
  std::unique_ptr<EngineCursor> Scan(Table table, std::string_view begin, std::string_view end) override;
  RowOverlay& changes() { return changes_; }

 private:
  class Cursor;

  std::shared_ptr<EngineReader> stored_;
  RowOverlay changes_;
};

}  // namespace paxledger
