// XLSX (ECMA-376): the stored values of one sheet.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/time/civil_time.h"
#include "base/bytes.h"
#include "base/planted.h"
#include "files/cells/amount.h"
#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"
#include "files/formats/xml.h"
#include "files/formats/zip.h"

namespace paxledger::files {
namespace {

constexpr size_t kStylesMax = 1 << 16;

/// What a number format says of a cell's meaning.
struct Style {
  bool day = false;
  bool time = false;
  size_t digits = 0;  // "00000"
  std::string currency{};
};

Style StyleOf(std::string_view code) {
  if (code.size() < 32 && code.find_first_not_of('0') == std::string_view::npos)
    return {.digits = code.size()};
  Style style;
  while (!code.empty()) {
    std::string_view shown;
    if (Take(&code, "\"")) {
      shown = Trim(TakeUntil(&code, "\""));
    } else if (Take(&code, "[")) {
      std::string_view within = TakeUntil(&code, "]");
      if (Take(&within, "$")) shown = TakeUntil(&within, "-");
    } else {
      const std::string_view c = TakeBytes(&code, Holds("\\_*", code.substr(0, 1)) ? 2 : 1);
      style.day = style.day || Holds("dDyY", c);
      style.time = style.time || Holds("hH", c);
    }
    if (IsCurrency(shown)) style.currency = shown;
  }
  return style;
}

/// A spreadsheet keeps 15 digits. What has more before the point is written so that nobody takes it for exact.
std::string NumberText(double value, const Style& style) {
  if (std::abs(value) >= 1e15) return absl::StrFormat("%.14E", value);
  const int whole_digits = std::abs(value) < 1 ? 0 : static_cast<int>(std::log10(std::abs(value))) + 1;
  std::string text = Number::Parse(absl::StrFormat("%.*f", std::max(15 - whole_digits, 0), value))->Text(0);
  if (value >= 0 && text.size() < style.digits) text.insert(0, style.digits - text.size(), '0');
  AddText(&text, style.currency);
  return text;
}

class Workbook {
 public:
  struct Sheet {
    std::string name, relation;
    bool hidden = false;
  };

  Workbook(const Spool& bytes, Zip zip)
      : zip_(std::move(zip)), strings_(bytes.Another()), string_places_(bytes.Another()) {}

  absl::Status Open() {
    const auto note = [this](const XmlElement& element) { return Note(element); };
    absl::Status read = Walk("xl/workbook.xml", note);
    if (read.ok()) read = Walk("xl/_rels/workbook.xml.rels", note);
    for (const char* kind : {"/styles", "/sharedStrings"}) {
      if (read.ok() && parts_.contains(kind)) read = Walk(parts_[kind], note);
    }
    return read;
  }
  const std::vector<Sheet>& sheets() const { return sheets_; }

  absl::StatusOr<Table> Read(const Sheet& sheet) {
    Table table(strings_);
    table.format = "XLSX";
    table.sheet = sheet.name;
    Record row;
    column_ = 0;
    const absl::Status read = Walk(parts_[sheet.relation], [&](const XmlElement& element) {
      const std::string_view path = element.path;
      if (path.ends_with("/c/v") || path.ends_with("/is/t") || path.ends_with("/is/r/t"))
        return Gather(element);
      if (path.ends_with("/c/f")) formula_ = true;
      if (path.ends_with("/row/c")) return AddCell(element, &row);
      if (!path.ends_with("/sheetData/row")) return absl::OkStatus();
      row.line =
          std::max(row.line + 1, static_cast<uint64_t>(SmallNumber(element.Attribute("r")).value_or(0)));
      column_ = 0;
      return row.cells.empty() ? absl::OkStatus() : table.Add(std::exchange(row, {row.line}));
    });
    if (!read.ok()) return Unreadable("sheet ", Quoted(sheet.name), ": ", read.message());
    return table;
  }

 private:
  absl::Status Walk(const std::string& name, OnElement each) {
    const absl::StatusOr<Spool> part = zip_.Extract(name);
    return part.ok() ? ReadXml(*part, each) : part.status();
  }

  absl::Status Gather(const XmlElement& element) {
    text_ += absl::StrReplaceAll(element.text,
                                 {{"_x000D_", "\r"}, {"_x000A_", "\n"}, {"_x0009_", "\t"}, {"_x005F_", "_"}});
    return text_.size() <= kFieldBytesMax ? absl::OkStatus() : Unreadable("a cell is larger than 64 KiB");
  }

  absl::Status Note(const XmlElement& element) {
    const std::string_view path = element.path;
    const auto attribute = [&](std::string_view name) { return std::string(element.Attribute(name)); };
    const int format = SmallNumber(element.Attribute("numFmtId")).value_or(0);
    if (path == "/sst/si/t" || path == "/sst/si/r/t") return Gather(element);
    if (path == "/sst/si") {
      std::string place;
      ByteWriter(&place).U64(strings_.size());
      string_places_.Append(place);
      strings_.AppendItem(std::exchange(text_, ""));
    } else if (path == "/workbook/workbookPr" && Listed(attribute("date1904"), "1 true")) {
      epoch_ = absl::CivilSecond(1904, 1, 1);
    } else if (path == "/workbook/sheets/sheet") {
      sheets_.push_back(
          {attribute("name"), attribute("id"), Listed(attribute("state"), "hidden veryHidden")});
    } else if (path == "/Relationships/Relationship") {
      const std::string target = attribute("Target"), type = "/" + attribute("Type");
      parts_[attribute("Id")] = parts_[type.substr(type.rfind('/'))] =
          target.starts_with('/') ? target.substr(1) : "xl/" + target;
    } else if (path == "/styleSheet/numFmts/numFmt") {
      formats_[format] = StyleOf(attribute("formatCode"));
    } else if (path == "/styleSheet/cellXfs/xf") {
      const auto within = [&](int low, int high) { return format >= low && format <= high; };
      const Style built_in{within(14, 17) || format == 22 || within(27, 31) || within(50, 58),
                           within(18, 22)};
      styles_.push_back(formats_.contains(format) ? formats_[format] : built_in);
    }
    if (std::max(sheets_.size(), parts_.size()) > kZipNamesMax ||
        std::max(styles_.size(), formats_.size()) > kStylesMax)
      return Unreadable("more than ", kZipNamesMax, " parts or ", kStylesMax,
                        " styles: save the sheet as CSV");
    return strings_.status();
  }

  Record::Kind ReadNumber(const XmlElement& cell, std::string* text) const {
    double value = 0;
    if (!absl::SimpleAtod(*text, &value) || !std::isfinite(value)) return Record::kTextCell;
    const auto index = static_cast<size_t>(SmallNumber(cell.Attribute("s")).value_or(0));
    const Style style = index < styles_.size() || Bug("files.any_style") ? styles_[index] : Style();
    if ((!style.day && !style.time) || value < 0 || value > 2'900'000) {
      *text = NumberText(value, style);
      return Record::kNumberCell;
    }
    *text = absl::FormatCivilTime(epoch_ + std::llround(value * 86'400));
    if (!style.day) text->erase(0, 11);
    if (text->ends_with("T00:00:00")) text->resize(10);
    return style.day ? Record::kDayCell : Record::kTextCell;
  }

  absl::Status AddCell(const XmlElement& cell, Record* row) {
    const std::string_view name = cell.Attribute("r"), type = cell.Attribute("t");
    size_t column = 0;
    for (char c : name.substr(0, 3))
      column = c >= 'A' && c <= 'Z' ? column * 26 + static_cast<size_t>(c - 'A' + 1) : column;
    column_ = column == 0 ? column_ + 1 : column;
    std::string text = std::exchange(text_, "");
    if (std::exchange(formula_, false) && text.empty() && type != "str") text = kNoValue;
    if (text.empty()) return absl::OkStatus();
    if (column_ > kColumnsMax) return Unreadable(name, ": more than ", kColumnsMax, " columns");
    Record::Kind kind = type == "d" ? Record::kDayCell : Record::kTextCell;
    if (type == "s") {
      const std::optional<int> index = SmallNumber(text);
      const std::string place =
          index.has_value() ? string_places_.Read(8 * static_cast<uint64_t>(*index), 8) : "";
      if (place.empty()) return Unreadable(name, ": the cell's text is missing, so the workbook is damaged");
      text = strings_.ItemAt(ByteReader(place).U64());
    } else if (type == "b") {
      text = text == "0" ? "FALSE" : "TRUE";
    } else if (type.empty() || type == "n") {
      kind = ReadNumber(cell, &text);
    }
    row->cells.resize(std::max(row->cells.size(), column_));
    row->kinds.resize(row->cells.size(), Record::kTextCell);
    row->cells[column_ - 1] = std::move(text);
    row->kinds[column_ - 1] = kind;
    return absl::OkStatus();
  }

  Zip zip_;
  Spool strings_;
  Spool string_places_;
  std::vector<Sheet> sheets_;
  std::map<std::string, std::string> parts_;  // names in the ZIP, by relation and by "/kind"
  std::map<int, Style> formats_;
  std::vector<Style> styles_;
  absl::CivilSecond epoch_{1899, 12, 30};
  std::string text_;  // of the cell or shared string that is open
  bool formula_ = false;
  size_t column_ = 0;  // of the last cell, from 1
};

/// 2: it has the header and amounts; 1: one of them.
int Likeness(const Table& sheet, IsHeader is_header) {
  bool header = false, amounts = false;
  for (const Record& record : sheet.First(200)) {
    header = header || is_header(record.cells);
    amounts = amounts || std::ranges::any_of(record.cells, [](const std::string& cell) {
                return ParseAmountCell(cell).has_value();
              });
  }
  return header + amounts;
}

}  // namespace

absl::StatusOr<Table> ReadWorkbook(const Spool& bytes, std::string_view sheet, IsHeader is_header) {
  absl::StatusOr<Zip> zip = Zip::Open(bytes);
  if (!zip.ok()) return zip.status();
  if (std::ranges::count(zip->names(), "xl/workbook.xml") == 0)
    return Unreadable(
        "this is a ZIP file, but not an Excel workbook: unpack it, or save the spreadsheet (.ods, .xlsb, "
        ".numbers) as .xlsx or CSV");
  Workbook workbook(bytes, *std::move(zip));
  if (absl::Status opened = workbook.Open(); !opened.ok()) return opened;
  std::optional<Table> best;
  std::map<int, std::vector<std::string>> by_likeness;
  std::vector<std::string> all;
  for (const Workbook::Sheet& one : workbook.sheets()) {
    all.push_back(Quoted(one.name));
    if (sheet.empty() ? one.hidden : !SameName(one.name, sheet)) continue;
    absl::StatusOr<Table> table = workbook.Read(one);
    if (!table.ok()) return table;
    const int likeness = Likeness(*table, is_header);
    by_likeness[likeness].push_back(all.back());
    if (likeness == by_likeness.rbegin()->first) best = *std::move(table);
  }
  if (!best.has_value()) return WrongOption("sheet", " must name one of ", absl::StrJoin(all, ", "));
  if (const std::vector<std::string>& alike = by_likeness.rbegin()->second; alike.size() > 1)
    return AskFor("sheet", "the payments could be in any of the sheets ", absl::StrJoin(alike, ", "),
                  ": add --sheet");
  return *std::move(best);
}

}  // namespace paxledger::files
