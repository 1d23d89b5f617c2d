#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tests/unit/replication/memory_engine.h"
#include "txn/index/day_run.h"
#include "txn/index/index_view.h"
#include "txn/index/search/word_writer.h"

namespace paxledger {

/// A day index and a search index on an engine in memory. It has the layout of format level 12 until `head.BeginPacking()`.
struct StoredIndex {
  struct Document {
    std::vector<std::string> words;
    LogTime at{1};
  };

  /// Each gets its number as its id.
  absl::Status Add(std::span<const Document> documents) {
    OverlaidRows rows(stored(), overlay);
    CollectionHead& transfers = head.Of(Collection::kTransfers);
    CollectionWriter writer(rows, {"p", Collection::kTransfers}, transfers);
    for (const Document& document : documents) {
      writer.Add(std::to_string(transfers.documents), 0, document.at,
                 std::vector<std::string_view>(document.words.begin(), document.words.end()));
      head.clock = std::max(head.clock, document.at);
    }
    absl::Status finished = writer.Finish();
    overlay = rows.changes();
    return finished;
  }
  void WriteRun() {
    EngineBatch batch;
    std::exchange(overlay, {}).AppendTo(&batch);
    Check(AppendDayRun(engine, "p", head, *std::exchange(days, std::make_shared<DayTail>()), &batch).ok(),
          "a run is made");
    engine.Write(std::move(batch), Durability::kSync, [] {});
    engine.PumpAll();
    head = DecodeIndexHead(EncodeIndexHead(head)).value();
  }
  IndexView View() { return {std::make_shared<OverlaidRows>(stored(), overlay), "p", head, days}; }
  std::shared_ptr<EngineReader> stored() { return {std::shared_ptr<void>(), &engine}; }

  MemoryEngine engine;
  IndexHead head;
  RowOverlay overlay;
  std::shared_ptr<DayTail> days = std::make_shared<DayTail>();
};

}  // namespace paxledger
