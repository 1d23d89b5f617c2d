#include "files/rows/reader.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/cells/zone.h"
#include "files/formats/formats.h"
#include "files/rows/apply_profile.h"
#include "files/rows/checks/checks.h"
#include "files/rows/file_claims.h"
#include "files/rows/header.h"
#include "files/rows/own_account.h"
#include "files/rows/rejects.h"
#include "files/rows/row_selection.h"
#include "files/rows/survey.h"

namespace paxledger::files {
namespace {

/// The order of a date format, for cells that it does not describe to the letter. That of ISO 8601 says nothing of others.
void AddOrderOfFormat(Mapping* mapping) {
  const std::string_view format = mapping->Get("date-format");
  std::string order;
  for (std::string_view part : Split(format, "%")) {
    if (part.find_first_of("Yymde") == 0) order += part.front() == 'e' ? "d" : Folded(part.substr(0, 1));
  }
  if (std::ranges::count(kDateOrders, order) > 0 && !format.starts_with("%Y-"))
    mapping->Propose("date-order", order);
}

absl::Status BindTemplate(const File& file, std::string_view option, Template* bound) {
  absl::StatusOr<Template> parsed = Template::Parse(file.mapping.Get(option), file.header);
  if (!parsed.ok())
    return WrongOption(option, " '", file.mapping.Get(option), "': ", parsed.status().message());
  *bound = *std::move(parsed);
  return absl::OkStatus();
}

absl::Status ReadZone(File* file) {
  const std::string_view name = file->mapping.Get("time-zone");
  if (name.empty()) return absl::OkStatus();
  if (Holds(name, "{")) return BindTemplate(*file, "time-zone", &file->zone_of_row);
  const std::optional<absl::TimeZone> zone = LoadZone(name);
  if (!zone.has_value())
    return WrongOption("time-zone", ": ", Quoted(name),
                       " is unknown; use a name such as Europe/Berlin from the package tzdata");
  file->zone = *zone;
  return absl::OkStatus();
}

absl::Status ReadWordOptions(File* file) {
  file->credit_words.Add(file->mapping.Get("credit-words"));
  file->debit_words.Add(file->mapping.Get("debit-words"));
  file->footer.Add(file->mapping.Get("footer"));
  file->ignored.Add(file->mapping.Get("ignore"));
  return BindTemplate(*file, "fee-direction", &file->fee_direction);
}

/// Decodes the file, finds its header, and replaces the profile by the options that it gives this file.
absl::StatusOr<File> OpenWithProfile(std::string name, const Spool& bytes, Mapping mapping, Purpose purpose) {
  const absl::StatusOr<Profile> profile = Profile::Parse(mapping);
  if (!profile.ok()) return WrongOption("mapping", ": ", profile.status().message());
  const std::string_view usual_encoding =
      profile->layouts().empty() ? "" : profile->layouts().front().options.Get("encoding");
  absl::StatusOr<Table> table = ReadTable(bytes, mapping, HeaderSought(mapping), usual_encoding);
  if (!table.ok()) return table.status();
  File file{std::move(name), purpose, *std::move(table), std::move(mapping)};
  absl::Status status = FindHeader(&file);
  file.given.ForgetSections();
  file.mapping.ForgetSections();
  if (status.ok()) status = ApplyProfile(*profile, &file);
  if (!status.ok()) return status;
  return file;
}

/// A message that quotes garbled names of columns must say why they are.
absl::Status WithEncodingDoubt(const File& file, const absl::Status& status) {
  const absl::Status doubt = file.table.encoding.Doubt(absl::StrJoin(file.header, ""));
  if (doubt.ok() || std::ranges::count(AskedOptions(status), "encoding") > 0 ||
      file.table.encoding.Doubt(ToStd(status.message())).ok())
    return status;
  return AlsoAsk("encoding", WithMessage(status, Cat(status.message(), "; ", doubt.message())));
}

}  // namespace

absl::StatusOr<Mapping> ResolveProfile(const Spool& bytes, Mapping mapping, Purpose purpose) {
  if (mapping.sections().empty()) return mapping;
  absl::StatusOr<File> file = OpenWithProfile("", bytes, std::move(mapping), purpose);
  if (!file.ok()) return file.status();
  if (!file->table.encoding.name.empty() && file->table.encoding.doubts.empty() &&
      !file->table.encoding.name.starts_with("UTF"))
    file->given.Propose("encoding", file->table.encoding.name);
  return std::move(file->given);
}

absl::StatusOr<Cells> ReadHeader(const Spool& bytes, Mapping mapping, Purpose purpose) {
  const absl::StatusOr<File> file = OpenWithProfile("", bytes, std::move(mapping), purpose);
  if (!file.ok()) return file.status();
  return file->header_line == 0 ? Cells() : file->header;
}

absl::StatusOr<File> Inspect(std::string name, const Spool& bytes, Mapping mapping, Purpose purpose) {
  const auto failure = [&](const absl::Status& status) {
    return name.empty() ? status : WithContext(ToAbsl(name), status);
  };
  for (const Option& option : OptionsFor(Purpose::kImport)) {
    const bool applies = purpose != Purpose::kReconcile ||
                         std::ranges::count(OptionsFor(purpose), option.name, &Option::name) > 0;
    if (!applies && option.name != "asset") mapping.Forget(option.name);
  }
  // Rejects are given back with the options of the file that they came from.
  if (Holds(SpoolReader(bytes).NextLine().value_or(""), "_fee_id")) {
    for (const char* option : {"encoding", "format"}) mapping.Forget(option);
  }
  AddOrderOfFormat(&mapping);
  absl::StatusOr<File> file = OpenWithProfile(name, bytes, std::move(mapping), purpose);
  if (!file.ok()) return failure(file.status());
  for (const auto step : {ReadWordOptions, ReadZone, CheckClosingBalanceOption, FindRoles, ReadRowOptions,
                          ChooseAccount, Survey, ChooseAccountByBalances, FindUnbookedRows}) {
    if (const absl::Status done = step(&*file); !done.ok()) return failure(WithEncodingDoubt(*file, done));
  }
  if (!bytes.status().ok()) return failure(bytes.status());
  return file;
}

Balances Read(const File& file, absl::FunctionRef<bool(const Row&)> each) {
  RowReader reader(file);
  FileClaims claims(file, reader);
  uint64_t next = 0;
  if (!absl::SimpleAtoi(ToAbsl(file.mapping.Get("row-base")), &next)) next = 1;
  std::optional<Row> held;  // its text may go on
  bool wanted = true;
  file.ForEachRecord([&](Record& record, uint64_t position, size_t fields) {
    // Blank ones count too: the ids of earlier imports depend on it.
    const uint64_t number = next++;
    if (std::ranges::all_of(record.cells, &std::string::empty)) return true;
    if (!file.statement.empty() && IsOfOtherAccount(file, record)) return true;
    if (held.has_value()) {
      if (const std::string more = reader.Continuation(record); !more.empty()) {
        if (held->texts[kText].size() < kFieldBytesMax) AddText(&held->texts[kText], more);
        return true;
      }
      wanted = each(*held);
    }
    Row& row = held.emplace();
    row.record = record;
    row.position = position;
    if (!absl::SimpleAtoi(ToAbsl(RejectCell(file, record, kRejectRow)), &row.number)) row.number = number;
    reader.Read(fields, &row);
    claims.See(&row);
    return wanted;
  });
  if (wanted && held.has_value()) each(*held);
  return claims.End();
}

std::vector<std::string> Describe(const File& file) {
  const Table& table = file.table;
  std::string form = Cat(file.name, file.name.empty() ? "" : ": ", table.format, ", ",
                         table.sheet.empty() ? table.encoding.name : "sheet " + Quoted(table.sheet));
  if (!table.delimiter.empty()) form += ", delimiter " + Quoted(table.delimiter);
  if (table.statements.empty())
    form += file.header_line == 0 ? ", no header" : Cat(", header in line ", file.header_line);
  if (!file.statement.empty()) form += ", account " + file.statement;
  if (std::ranges::any_of(table.statements, &Statement::reversals_turned))
    form += ", sign of reversals inverted because the balances add up only that way";
  std::vector<std::string> lines = {form};
  lines.insert(lines.end(), file.notes.begin(), file.notes.end());
  return lines;
}

}  // namespace paxledger::files
