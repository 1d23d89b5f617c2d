#include "files/rows/header.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "files/cells/asked_options.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/apply_profile.h"
#include "files/rows/rejects.h"

namespace paxledger::files {
namespace {

constexpr size_t kRecordsTried = 500;

bool IsValue(const std::string& cell) {
  return ParseAmountCell(cell).has_value() || ParseDayCell(cell).has_value();
}

std::ptrdiff_t KnownWords(const Cells& cells) {
  return std::ranges::count_if(cells, [](const std::string& cell) {
    return !HasDigit(cell) && RoleOfName(ReadColumnName(cell).key).has_value();
  });
}

/// Without empty cells at the end.
size_t Width(const Cells& cells) {
  size_t width = cells.size();
  while (width > 0 && cells[width - 1].empty()) --width;
  return width;
}

/// Of the records with a day or an amount; of two that are as usual, the greater.
size_t UsualWidth(const std::vector<Record>& records) {
  std::map<size_t, size_t> counts;
  std::pair<size_t, size_t> usual;
  for (const Record& record : records) {
    const size_t width = Width(record.cells);
    if (std::ranges::any_of(record.cells, IsValue)) usual = std::max(usual, {counts[width] += width, width});
  }
  return usual.second;
}

/// Whether the column says CR or DR in some rows, and nothing else.
bool MarksDirections(const std::vector<Record>& records, size_t column) {
  bool any = false;
  for (const Record& record : records) {
    if (column >= record.cells.size() || record.cells[column].empty()) continue;
    if (DirectionOf(record.cells[column]) == 0) return false;
    any = true;
  }
  return any;
}

const Record* BestHeader(const std::vector<Record>& records, const HeaderSought& sought) {
  const size_t usual = UsualWidth(records);
  const Record* best = nullptr;
  std::tuple<bool, bool, std::ptrdiff_t, size_t> best_worth;
  bool rows_began = false;
  for (const Record& record : records) {
    const size_t width = Width(record.cells);
    const bool texts = std::ranges::none_of(record.cells, IsValue);
    const bool fits = (texts || sought.by_name()) && sought(record.cells);
    const std::tuple worth(fits, texts, KnownWords(record.cells), width);
    if ((fits || (texts && !rows_began && 2 * width > usual)) && worth > best_worth) {
      best = &record;
      best_worth = worth;
    } else if (!texts && width >= usual) {
      // Whatever looks better further down, no payment is taken for a title.
      if (best != nullptr && std::get<0>(best_worth) && std::get<1>(best_worth) &&
          Width(best->cells) + 1 >= usual)
        break;
      rows_began = true;
    }
  }
  return best;
}

}  // namespace

HeaderSought::HeaderSought(const Mapping& mapping) : profile_(Profile::Parse(mapping).value_or(Profile())) {
  for (std::string_view role : kRoles) {
    for (const std::string& name : Template::Names(mapping.Get(role))) names_.insert(Folded(Tidy(name)));
  }
}

bool HeaderSought::operator()(const Cells& cells) const {
  if (IsRejectsHeader(cells)) return true;
  if (names_.empty()) return KnownWords(cells) >= 2 || IsHeaderOfAProfile(profile_, cells);
  std::set<std::string> there;
  for (const std::string& cell : cells) there.insert(Folded(Tidy(cell)));
  return std::ranges::includes(there, names_);
}

absl::Status FindHeader(File* file) {
  if (!file->table.statements.empty()) {
    file->header = Entry::Header();
    return absl::OkStatus();
  }
  const std::vector<Record> records = file->table.First(kRecordsTried);
  if (records.empty()) return Unreadable("the file is empty");
  const Record* header = nullptr;
  if (IsRejectsHeader(records.front().cells)) {
    header = &records.front();
  } else if (const std::optional<int> line = SmallNumber(file->given.Get("header-line"))) {
    const auto found = std::ranges::find(records, static_cast<uint64_t>(*line), &Record::line);
    if (found == records.end())
      return WrongOption("header-line", ": line ", *line, " is empty, or is not among the first ",
                         kRecordsTried, " rows");
    header = &*found;
  } else if (!file->given.On("no-header")) {
    header = BestHeader(records, HeaderSought(file->given));
  }
  if (header == nullptr) {
    std::map<size_t, size_t> counts;
    std::pair<size_t, size_t> usual;
    for (const Record& record : records)
      usual = std::max(usual, {++counts[record.cells.size()], record.cells.size()});
    while (file->header.size() < std::max(usual.second, UsualWidth(records)))
      file->header.push_back(Cat(file->header.size() + 1));
    return absl::OkStatus();
  }
  file->header = header->cells;
  // A last column without a name is one only where most rows use it, or it marks some.
  const size_t width = std::clamp(UsualWidth(records), Width(header->cells), header->cells.size());
  file->header.resize(width + (width < header->cells.size() && MarksDirections(records, width)));
  file->header_line = header->line;
  file->above.assign(records.data(), header);
  if (IsRejectsHeader(file->header)) TakeAsRejects(file);
  return absl::OkStatus();
}

}  // namespace paxledger::files
