// CSV, which comes from anybody and goes to spreadsheets: whatever texts are written are read again as they were, no cell of them is a
// formula to a program that splits at commas, semicolons, tabs or bars, and random bytes are read without harm.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/check.h"
#include "base/text/csv.h"

namespace paxledger {
namespace {

using Records = std::vector<std::vector<std::string>>;
constexpr std::string_view kFormulas[] = {
    "=", "+", "-", "@", "\xEF\xBC\x9D", "\xEF\xBC\x8B", "\xEF\xBC\x8D", "\xEF\xBC\xA0"};

/// A byte says how long the next cell is, or with 0xE0 and more that the record is over.
Records RecordsOf(std::string_view input) {
  Records records(1);
  while (!input.empty()) {
    const auto bytes = static_cast<uint8_t>(input.front());
    input.remove_prefix(1);
    if (bytes >= 0xE0) {
      records.emplace_back();
      continue;
    }
    records.back().emplace_back(input.substr(0, bytes));
    input.remove_prefix(records.back().back().size());
  }
  // An empty line is no record.
  std::erase_if(records, [](const auto& record) {
    return record.empty() || (record.size() == 1 && record.front().empty());
  });
  return records;
}

std::string Written(const Records& records) {
  std::string csv;
  for (const std::vector<std::string>& record : records) {
    for (size_t i = 0; i < record.size(); ++i) {
      if (i > 0) csv.push_back(',');
      AppendCsvField(&csv, record[i]);
    }
    csv.append("\r\n");
  }
  return csv;
}

Records Read(std::string_view csv, char delimiter) {
  CsvReader reader(csv, delimiter);
  Records records;
  std::vector<std::string> record;
  while (reader.Next(&record)) records.push_back(record);
  return records;
}

/// The cells as a spreadsheet has them that splits at any of `separators`, and minds quotes where a cell begins with one.
std::vector<std::string> CellsOf(std::string_view csv, std::string_view separators) {
  std::vector<std::string> cells(1);
  bool quoted = false;
  bool begins = true;
  for (size_t i = 0; i < csv.size(); ++i) {
    const char c = csv[i];
    const bool doubled = quoted && c == '"' && i + 1 < csv.size() && csv[i + 1] == '"';
    if (doubled) {
      cells.back().push_back(c);
      ++i;
    } else if (c == '"' && (quoted || begins)) {
      quoted = !quoted;
      begins = false;
    } else if (!quoted && (separators.find(c) != std::string_view::npos || c == '\r' || c == '\n')) {
      cells.emplace_back();
      begins = true;
    } else {
      cells.back().push_back(c);
      begins = false;
    }
  }
  return cells;
}

void CheckHarmless(std::string_view csv) {
  for (const std::string_view separators : {",", ";", "\t", "|", ",;\t"}) {
    for (const std::string& cell : CellsOf(csv, separators)) {
      std::string_view text = cell;
      text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n\v\f"), text.size()));
      for (const std::string_view formula : kFormulas)
        Check(!text.starts_with(formula), "no cell of text begins a formula");
    }
  }
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  const paxledger::Records records = paxledger::RecordsOf(input);
  const std::string csv = paxledger::Written(records);
  paxledger::Check(paxledger::Read(csv, ',') == records, "what was written is read again");
  paxledger::CheckHarmless(csv);
  for (const char delimiter : {',', ';', '\t'}) {
    const paxledger::Records found = paxledger::Read(input, delimiter);
    paxledger::CheckHarmless(paxledger::Written(found));
  }
  return 0;
}
