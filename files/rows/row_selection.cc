#include "files/rows/row_selection.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/status/statusor.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"
#include "files/rows/rejects.h"

namespace paxledger::files {
namespace {

/// Takes "COLUMN=" from the start of `entry`. In `moves` and `skip`, COLUMN can be a template.
absl::StatusOr<Template> TakeColumn(const File& file, std::string_view option, std::string_view* entry) {
  if (!Holds(*entry, "="))
    return WrongOption(option, " must have the form COLUMN=VALUE,VALUE, not ", Quoted(*entry));
  const std::string_view name = Trim(TakeUntil(entry, "="));
  const bool is_template = option != "take" && Holds(name, "{");
  absl::StatusOr<Template> column =
      Template::Parse(is_template ? std::string(name) : Cat("{column:", name, "}"), file.header);
  if (!column.ok()) return WrongOption(option, ": ", column.status().message());
  if (column->columns().empty()) return WrongOption(option, ": ", Quoted(name), " names no column");
  return column;
}

absl::Status ReadTake(File* file) {
  for (std::string_view entry : Split(file->mapping.Get("take"), ";")) {
    const absl::StatusOr<Template> column = TakeColumn(*file, "take", &entry);
    if (!column.ok()) return column.status();
    Filter& filter = file->filters.emplace_back(Filter{column->columns().front()});
    for (const std::string_view value : Split(entry, ",")) filter.values.insert(Folded(Trim(value)));
    if (entry.empty() || entry.ends_with(',')) filter.values.insert("");
  }
  return absl::OkStatus();
}

absl::Status ReadRules(std::string_view option, File* file) {
  for (std::string_view entry : Split(file->mapping.Get(option), ";")) {
    const std::string name(Trim(entry.substr(0, entry.find('='))));
    absl::StatusOr<Template> key = TakeColumn(*file, option, &entry);
    if (!key.ok()) return key.status();
    auto rule = std::ranges::find_if(file->rules, [&](const RowRule& other) {
      return other.key.columns() == key->columns() && other.key.Literal() == key->Literal();
    });
    if (rule == file->rules.end()) rule = file->rules.insert(rule, {name, *std::move(key)});
    (option == "moves" ? rule->moves : rule->skips).Add(entry.empty() ? "," : entry);
  }
  return absl::OkStatus();
}

std::string KeyText(const RowRule& rule, const Record& record) {
  return Tidy(rule.key.Render(record.cells, 0));
}

bool IsListedAsMoving(const File& file, const Record& record, size_t column) {
  return std::ranges::any_of(file.rules, [&](const RowRule& rule) {
    return std::ranges::count(rule.key.columns(), column) > 0 && rule.moves.Match(KeyText(rule, record));
  });
}

std::optional<Selection> ByRules(const File& file, const Record& record) {
  std::optional<Selection> unlisted;
  for (const RowRule& rule : file.rules) {
    const std::string text = KeyText(rule, record);
    if (rule.moves.Match(text)) continue;
    const size_t column = rule.key.columns().front();
    if (rule.skips.Match(text)) return Selection{Selection::Kind::kListedAsSkip, column, &rule};
    if (!unlisted.has_value() && !rule.moves.empty() && file.mapping.On("listed-only"))
      unlisted = {Selection::Kind::kUnlisted, column, &rule};
  }
  return unlisted;
}

Selection ByWords(const File& file, const Record& record) {
  for (const Filter& filter : file.filters) {
    if (filter.kind == Filter::Kind::kValues) continue;
    const std::string& cell = record.cells[filter.column];
    const bool of_types = filter.kind == Filter::Kind::kTypes;
    const State state = !of_types ? StateOf(Key(cell)) : MovesNoMoney(cell) ? State::kNotDone : State::kDone;
    if (state == State::kDone || IsListedAsMoving(file, record, filter.column)) continue;
    if (state == State::kNotDone) return {Selection::Kind::kNotDone, filter.column};
    if (NamesState(Key(file.header[filter.column]))) return {Selection::Kind::kUnknownStatus, filter.column};
  }
  return {};
}

}  // namespace

absl::Status ReadRowOptions(File* file) {
  absl::Status status = ReadTake(file);
  for (const char* option : {"moves", "skip"}) {
    if (status.ok()) status = ReadRules(option, file);
  }
  return status;
}

Selection Select(const File& file, const Record& record) {
  for (const Filter& filter : file.filters) {
    if (filter.kind == Filter::Kind::kValues && !filter.values.contains("*") &&
        !filter.values.contains(Folded(record.cells[filter.column])))
      return {Selection::Kind::kNotTaken, filter.column};
  }
  if (const std::optional<Selection> listed = ByRules(file, record)) return *listed;
  const Selection guessed = ByWords(file, record);
  if (guessed.kind == Selection::Kind::kMoves || !file.mapping.On("by-balance")) return guessed;
  // A rejects file has no balances. Its rows were selected before, unless their status was the problem.
  if (file.rejects) return RejectCell(file, record, kRejectCode) == "unknown_state" ? guessed : Selection();
  const auto proven = file.moves_by_balance.find(StatusAndType(file, record));
  if (proven == file.moves_by_balance.end()) return guessed;
  return proven->second ? Selection() : Selection{Selection::Kind::kListedAsSkip, guessed.column};
}

std::string StatusAndType(const File& file, const Record& record) {
  constexpr size_t kCellBytesKept = 100;
  std::string text;
  for (const Filter& filter : file.filters) {
    if (filter.kind != Filter::Kind::kValues)
      text += Cat(Clipped(record.cells[filter.column], kCellBytesKept), "\n");
  }
  return text;
}

std::string CiteSelection(const File& file, const Record& record, const Selection& selection) {
  return Cat(
      file.Place(record, selection.column), ": ",
      Quoted(selection.rule != nullptr ? KeyText(*selection.rule, record) : record.cells[selection.column]));
}

std::string AdviseMovesOrSkip(const File& file, const Record& record, const Selection& selection) {
  const std::string entry =
      selection.rule != nullptr
          ? Cat(selection.rule->name, "=", KeyText(*selection.rule, record))
          : Cat(Template::Of(selection.column, file.header), "=", record.cells[selection.column]);
  return Cat("add --moves '", Clipped(entry, 200), "' to book such rows, or --skip '", Clipped(entry, 200),
             "' if they move no money");
}

}  // namespace paxledger::files
