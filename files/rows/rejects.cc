#include "files/rows/rejects.h"

#include <algorithm>

#include "base/text/csv.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr std::ptrdiff_t kBefore = 3;
constexpr std::string_view kOwn = "file:";  // before a name that one of ours has

size_t OwnColumns(const File& file) {
  return file.header.size() - (file.rejects ? size_t{kRejectColumns} : 0);
}

/// A few rows prove less than the whole file did, and have no running balance.
std::string Reading(const File& file) {
  std::string text;
  for (const auto& [name, value] : file.mapping.values()) {
    if (name != "balance" && (!file.given.Has(name) || Listed(name, "decimal date-order")))
      text += Cat(name, "=", value, ";");
  }
  if (!file.Has(kCurrency) && !file.currency.empty()) text += Cat("currency=", file.currency, ";");
  if (!file.mapping.Has("decimal") && file.table.delimiter.empty() && file.table.format != "OFX")
    text += "decimal=dot;";
  return text;
}

std::string Line(const Cells& cells) {
  std::string line;
  for (const std::string& cell : cells) {
    AppendCsvField(&line, cell);
    line += &cell == &cells.back() ? "\r\n" : ",";
  }
  return line;
}

}  // namespace

Cells RejectsNames(const File& file) {
  Cells names = {"row", "id", "code"};
  for (size_t i = 0; i < OwnColumns(file); ++i)
    names.push_back(Cat(Listed(Folded(file.header[i]), "row id code") ? kOwn : "", file.header[i]));
  names.insert(names.end(), {"_more", "_id", "_fee_id", "_place", "_why", "_read"});
  return names;
}

Cells RejectCells(const File& file, const Reject& reject) {
  Record record = file.RecordAt(reject.position);
  Cells cells = {Cat(reject.row), reject.id, reject.code};
  std::string more(RejectCell(file, record, kRejectMore));
  for (size_t i = 0; i < record.cells.size(); ++i) {
    if (record.KindOf(i) == Record::kNumberCell && file.mapping.Get("decimal") == "comma")
      std::ranges::replace(record.cells[i], '.', ',');
    if (i < OwnColumns(file)) cells.push_back(record.cells[i]);
    if (i >= file.header.size()) AddText(&more, record.cells[i]);
  }
  if (more.empty() && Listed(reject.code, "malformed_row no_direction doubled id_twice unknown_state"))
    more = "clear this cell once the row is right";
  cells.insert(cells.end(), {more, reject.next_id, reject.next_fee_id,
                             Cat(file.name, ", ", file.Place(record)), reject.why, Reading(file)});
  return cells;
}

std::string RejectsHeader(const File& file) { return Line(RejectsNames(file)); }

std::string RejectLine(const File& file, const Reject& reject) { return Line(RejectCells(file, reject)); }

bool IsRejectsHeader(const Cells& cells) {
  return cells.size() > kRejectColumns && cells.front() == "row" && cells.back() == "_read";
}

void TakeAsRejects(File* file) {
  file->rejects = true;
  Cells& header = file->header;
  header.erase(header.begin(), header.begin() + kBefore);
  header.insert(header.end(), {"_row", "_old_id", "_code"});
  for (std::string& name : header) name.erase(0, name.starts_with(kOwn) ? kOwn.size() : 0);
  for (Mapping* mapping : {&file->given, &file->mapping}) mapping->Forget("balance");
  file->ForEachRecord([&](Record& record, uint64_t, size_t) {
    const std::string_view reading = RejectCell(*file, record, kRejectRead);
    for (std::string_view option : Split(reading, ";")) {
      const std::string_view name = TakeUntil(&option, "=");
      // A file never says whose money moves.
      const bool reads = std::ranges::count(OptionsFor(Purpose::kReconcile), name, &Option::name) > 0;
      if (reads && !file->mapping.Has(name)) file->mapping.Set(name, option).IgnoreError();
    }
    return reading.empty();
  });
}

void ArrangeReject(size_t columns, Record* record) {
  record->kinds.resize(record->cells.size(), Record::kTextCell);
  const auto turn = [&](auto begin) {
    std::rotate(begin, begin + kBefore, begin + static_cast<std::ptrdiff_t>(columns));
  };
  turn(record->cells.begin());
  turn(record->kinds.begin());
}

std::string_view RejectCell(const File& file, const Record& record, RejectColumn column) {
  return file.rejects ? record.cells[OwnColumns(file) + column] : std::string_view();
}

}  // namespace paxledger::files
