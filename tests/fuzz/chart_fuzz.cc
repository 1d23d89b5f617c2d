// Chart files, patterns, stored charts, and rows of the sums by class as a damaged disk may hold them.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/check.h"
#include "base/json/json_document.h"
#include "ledger/account_pattern.h"
#include "ledger/chart.h"
#include "ops/ledgerctl/charts/chart_file.h"
#include "tests/unit/replication/memory_engine.h"
#include "txn/index/class_days.h"

namespace paxledger {
namespace {

void ReadAsFile(std::string_view input) {
  const absl::StatusOr<ChartFile> file = ParseChartFile(input);
  if (!file.ok()) return;
  JsonDocument json;
  Check(json.Parse(file->json).ok() && json.root().is_object(), "a chart file becomes a JSON object");
  Check(file->LineOf(input) >= 1, "every pointer has a line");
}

void ReadAsPatterns(std::string_view input) {
  const std::string_view first = input.substr(0, input.find(' '));
  const std::string_view second = input.substr(input.rfind(' ') + 1);
  if (!IsAccountPattern(first) || !IsAccountPattern(second)) return;
  Check(PatternsOverlap(first, second) == PatternsOverlap(second, first), "overlapping is mutual");
  if (second.find('*') == std::string_view::npos)
    Check(PatternsOverlap(first, second) == MatchesPattern(first, second),
          "an id overlaps the patterns that match it");
}

void ReadAsRows(std::string_view input) {
  MemoryEngine engine;
  for (const std::string& key : {std::string("pd"), std::string("pua"), std::string("psa\0U\0\0\0\0\0\0", 11),
                                 "ps" + std::string(input.substr(0, 9))})
    engine.rows(Table::kState)[key] = input;
  const std::unique_ptr<EngineSnapshot> rows = engine.Snapshot();
  (void)ClassDayChanges::Begin(*rows, "p", Chart());
  ClassDayReader reader(*rows, "p");
  (void)reader.Uncleared("", 10);
  (void)reader.NextGroup({});
  (void)reader.DigestOf({"a", "U"});
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  paxledger::ReadAsFile(input);
  paxledger::ReadAsFile("classes:\n  - match: " + std::string(input));
  paxledger::ReadAsPatterns(input);
  paxledger::ReadAsRows(input);
  paxledger::ByteReader in(input);
  (void)paxledger::ReadChart(in).ClassOf("a:b");
  return 0;
}
