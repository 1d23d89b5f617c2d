#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "ledger/calendar.h"
#include "replication/store/engine.h"
#include "txn/context/ledger_requests.h"
#include "txn/shard/state/shard_values.h"

/// The lines of a ledger's accounts by business day, and their sums over 1, 32 and 1,024 days: a balance on any day is a few dozen rows,
/// however many lines there are (corrections.md rule 5).
/// Errors: kDataLoss  a row is damaged
/// Format:  docs/internals/formats.md#day-index
namespace paxledger {

struct DaySum {
  PostedSums sums;
  LogTime latest;        // commit time among its lines
  Date last = kDateMin;  // day among them
};

/// Gathers lines, to be written in one batch.
class DayRows {
 public:
  explicit DayRows(std::string prefix) : prefix_(std::move(prefix)) {}

  void Add(std::string_view account, Date date, const LedgerLine& line, EngineBatch* batch);
  /// Adds what was gathered to `count` more of the sums on disk. True: those were all.
  absl::StatusOr<bool> AddSums(Engine& engine, size_t count, EngineBatch* batch);

 private:
  std::string prefix_;
  std::map<std::string, DaySum> sums_;
};

class DayReader {
 public:
  /// Of what was committed up to `cut`, all of which `rows` has. Borrows them.
  DayReader(EngineSnapshot& rows, std::string prefix, LogTime cut)
      : rows_(rows), prefix_(std::move(prefix)), cut_(cut) {}

  absl::StatusOr<PostedSums> Through(std::string_view account, Date date);
  /// Up to `limit` of those that `request` asks for, with their totals.
  absl::StatusOr<std::vector<std::pair<Date, LedgerLine>>> Lines(const DayLinesRequest& request,
                                                                 size_t limit);

 private:
  absl::Status AddSpans(std::string_view account, Date date, int level, uint32_t first, uint32_t last,
                        PostedSums* sums);
  absl::Status TakeOffLater(std::string_view account, Date date, PostedSums* sums);

  EngineSnapshot& rows_;
  std::string prefix_;
  LogTime cut_;
};

}  // namespace paxledger
