#include "files/rows/apply_profile.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kRecordsChecked = 1000;

std::vector<size_t> ColumnsOf(std::string_view text, const Cells& header) {
  return Template::Parse(text, header).value_or(Template()).columns();
}

/// Whether the user's `option` reads the same columns as the profile's.
bool Agrees(const File& file, const Mapping& options, std::string_view option) {
  return ColumnsOf(file.given.Get(option), file.header) == ColumnsOf(options.Get(option), file.header);
}

/// Somebody may have converted the amounts in a spreadsheet.
bool AmountsHaveDecimals(const File& file) {
  const std::vector<size_t> columns = ColumnsOf(file.given.Get("amount"), file.header);
  size_t seen = 0;
  bool found = false;
  file.ForEachRecord([&](const Record& record, uint64_t, size_t) {
    found = std::ranges::any_of(columns, [&](size_t column) {
      return record.cells[column].find_first_of(".,") != std::string::npos;
    });
    return !found && ++seen < kRecordsChecked;
  });
  return found;
}

/// What a profile may add to a mapping whose amount the user chose.
Mapping SafeOptions(const File& file, const Mapping& options) {
  std::string names = "credit-words debit-words footer";
  if (!AmountsHaveDecimals(file)) names += " implied-decimals";
  if (Agrees(file, options, "amount") && Agrees(file, options, "amount-out") &&
      Agrees(file, options, "direction")) {
    names += " balance by-balance listed-only moves skip total-credits total-debits";
    if (Agrees(file, options, "fee")) names += " charges fee-direction fee-included ignore";
  }
  Mapping safe;
  for (const auto& [name, value] : options.values()) {
    if (Listed(name, names)) safe.Propose(name, value);
  }
  return safe;
}

/// A column that the user filters with --take is no longer the profile's to decide.
std::string WithoutTakenColumns(const File& file, std::string_view rules) {
  std::vector<size_t> taken;
  for (std::string_view filter : Split(file.given.Get("take"), ";")) {
    for (const size_t column : ColumnsOf(Cat("{column:", Trim(TakeUntil(&filter, "=")), "}"), file.header))
      taken.push_back(column);
  }
  std::string kept;
  for (const std::string_view rule : Split(rules, ";")) {
    const std::vector<size_t> columns = ColumnsOf(rule.substr(0, rule.find('=')), file.header);
    if (columns.size() != 1 || std::ranges::count(taken, columns.front()) == 0)
      kept += Cat(kept.empty() ? "" : ";", rule);
  }
  return kept;
}

void AddOptions(const Mapping& options, File* file) {
  for (const auto& [name, value] : options.values()) {
    const bool applies = file->purpose == Purpose::kImport ||
                         std::ranges::count(OptionsFor(file->purpose), name, &Option::name) > 0;
    if (!applies || name == "encoding") continue;  // the file is decoded by now
    if (file->rejects && Listed(name, "balance total-credits total-debits")) continue;
    std::string text = value;
    if (Listed(name, "moves skip")) {
      // The user's entries come first, and so decide first.
      text = WithoutTakenColumns(*file, value);
      if (text.empty() || Holds(file->given.Get(name), text)) continue;
      if (!file->given.Get(name).empty()) {
        text = Cat(file->given.Get(name), ";", text);
        for (Mapping* mapping : {&file->given, &file->mapping}) mapping->Forget(name);
      }
    }
    for (Mapping* mapping : {&file->given, &file->mapping}) mapping->Propose(name, text);
  }
}

absl::Status ApplyLayout(const Profile& profile, const Layout& layout, std::string_view title, File* file) {
  if (!layout.rejection.empty() && !file->given.Has("amount"))
    return Unreadable("this file (", title, ") cannot be booked: ", layout.rejection);
  Mapping options = profile.Resolve(layout, file->header);
  options.Propose(profile.defaults());
  if (!layout.rejection.empty()) options = profile.defaults();
  // The profile's net amount and its list of explained columns rest on its own amount and fee.
  for (const char* option : {"amount", "fee"}) {
    if (!file->given.Has(option) || Agrees(*file, options, option)) continue;
    for (const char* dependent : {"ignore", "charges", "fee-included"}) options.Forget(dependent);
  }
  AddOptions(options, file);
  file->notes.push_back(Cat("profile: ", title));
  if (!layout.note.empty()) file->notes.push_back(layout.note);
  return absl::OkStatus();
}

absl::Status ApplyNamed(const Profile& named, File* file) {
  if (const Layout* layout = named.Recognise(file->header))
    return ApplyLayout(named, *layout, layout->title, file);
  // The user may have left columns out of the export, or names the missing ones with flags.
  Layout first = named.layouts().front();
  for (const char* option : {"listed-only", "moves", "skip", "ignore"}) first.options.Forget(option);
  const Mapping options = named.Resolve(first, file->header);
  const auto known = [&](const char* option) { return options.Has(option) || file->given.Has(option); };
  if (known("amount") && known("date")) return ApplyLayout(named, first, first.title, file);
  std::string expected;
  for (const Layout& layout : named.layouts()) {
    if (layout.rejection.empty())
      expected +=
          Cat(expected.empty() ? "" : "; ", layout.title, " (", absl::StrJoin(layout.header, ", "), ")");
  }
  return AskFor("mapping",
                "the file is none of the exports that this --mapping knows: ", Clipped(expected, 1000),
                ". Its columns are: ", Clipped(absl::StrJoin(file->header, ", "), 1000));
}

}  // namespace

bool IsHeaderOfAProfile(const Profile& named, const Cells& cells) {
  constexpr size_t kColumnsMin = 2;
  if (cells.size() < kColumnsMin) return false;
  if (!named.layouts().empty()) return named.Recognise(cells) != nullptr;
  // Data rows are the usual case, and no header has so many cells that begin with a digit.
  if (std::ranges::count_if(cells,
                            [](const std::string& cell) { return !cell.empty() && IsDigit(cell[0]); }) > 1)
    return false;
  return std::ranges::any_of(ParsedBuiltInProfiles(),
                             [&](const Profile& profile) { return profile.Recognise(cells) != nullptr; });
}

absl::Status ApplyProfile(const Profile& named, File* file) {
  if (file->purpose == Purpose::kAccounts) return absl::OkStatus();
  if (!named.layouts().empty()) return ApplyNamed(named, file);
  if (file->header_line == 0) return absl::OkStatus();
  for (size_t i = 0; i < BuiltInProfiles().size(); ++i) {
    const Profile& profile = ParsedBuiltInProfiles()[i];
    const Layout* layout = profile.Recognise(file->header);
    if (layout == nullptr) continue;
    file->source_from_header = !file->given.Has("amount") && !file->given.Has("source");
    if (!file->given.Has("amount"))
      return ApplyLayout(profile, *layout, Cat(BuiltInProfiles()[i].name, ", ", layout->title), file);
    if (layout->rejection.empty())
      AddOptions(SafeOptions(*file, profile.Resolve(*layout, file->header)), file);
    file->notes.push_back(Cat("the file looks like an export of ", BuiltInProfiles()[i].name, " (",
                              layout->title, "); the flags that you gave override its profile"));
    break;
  }
  return absl::OkStatus();
}

}  // namespace paxledger::files
