#include "files/rows/reader.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_join.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"
#include "files/rows/header.h"
#include "files/rows/rejects.h"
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

absl::Status ReadTake(File* file) {
  for (std::string_view wish : Split(file->mapping.Get("take"), ";")) {
    if (!Holds(wish, "="))
      return Question("--take must have the form COLUMN=VALUE,VALUE, not ", Quoted(wish));
    const absl::StatusOr<Template> column =
        Template::Parse(Cat("{column:", Trim(TakeUntil(&wish, "=")), "}"), file->header);
    if (!column.ok()) return Question("--take: ", column.status().message());
    Filter& filter = file->filters.emplace_back(Filter{column->columns().front()});
    for (std::string_view value : Split(wish, ",")) filter.values.insert(Folded(Trim(value)));
    if (wish.empty() || wish.ends_with(',')) filter.values.insert("");
  }
  return absl::OkStatus();
}

absl::Status ChooseStatement(File* file) {
  if (file->table.statements.empty()) return absl::OkStatus();
  if (file->table.intraday && file->purpose == Purpose::kImport && !file->mapping.On("intraday"))
    return Question("the day's statement will repeat the entries of this ", file->table.format,
                    ": import that statement instead, or add --intraday");
  const std::string wished = Key(file->mapping.Get("statement"));
  std::set<std::string> accounts;
  for (const Statement& statement : file->table.statements) {
    accounts.insert(statement.account);
    if (!wished.empty() && Key(statement.account) == wished) file->statement = statement.account;
  }
  const auto by_account = [&](Role role) {
    return std::ranges::count(file->roles[role].columns(), file->header.size() - 1) > 0;
  };
  if (wished.empty() ? accounts.size() == 1 || by_account(kDebit) || by_account(kCredit)
                     : !file->statement.empty())
    return absl::OkStatus();
  return Question("the file covers the accounts ", Clipped(absl::StrJoin(accounts, ", "), 1000),
                  ": select one with --statement");
}

absl::Status ReadZone(File* file) {
  const std::string name(file->mapping.Get("time-zone"));
  // A path would be opened.
  if (name.empty() || (name.find_first_of(".:") == std::string::npos && !name.starts_with('/') &&
                       absl::LoadTimeZone(name, &file->zone)))
    return absl::OkStatus();
  return Question("--time-zone: ", Quoted(name), " is unknown; use a name such as Europe/Berlin");
}

}  // namespace

absl::StatusOr<File> Inspect(std::string name, const Spool& bytes, Mapping mapping, Purpose purpose) {
  const auto failure = [&](const absl::Status& status) {
    return absl::Status(status.code(), Cat(name, name.empty() ? "" : ": ", status.message()));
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
  absl::StatusOr<Table> table = ReadTable(bytes, mapping, HeaderSought(mapping));
  if (!table.ok()) return failure(table.status());
  File file{name, purpose, *std::move(table), std::move(mapping)};
  for (const auto step : {FindHeader, FindRoles, ReadTake, ChooseStatement, ReadZone, Survey}) {
    if (const absl::Status done = step(&file); !done.ok()) return failure(done);
  }
  if (!bytes.status().ok()) return failure(bytes.status());
  return file;
}

Balances Read(const File& file, absl::FunctionRef<bool(const Row&)> each) {
  RowReader reader(file);
  BalanceCheck check(file);
  for (const Record& record : file.above) {
    const auto [which, balance] = reader.BalanceIn(record);
    check.Stated(which, balance);
    if (const auto period = reader.PeriodIn(record)) check.StatedPeriod(*period);
  }
  uint64_t next = 0;
  if (!absl::SimpleAtoi(ToAbsl(file.mapping.Get("row-base")), &next)) next = 1;
  std::optional<Row> held;  // its text may go on
  bool wanted = true;
  file.ForEachRecord([&](Record& record, uint64_t position, size_t fields) {
    // Blank ones count too: the ids of earlier imports depend on it.
    const uint64_t number = next++;
    if (std::ranges::all_of(record.cells, &std::string::empty)) return true;
    if (!file.statement.empty() && record.cells.back() != file.statement) return true;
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
    check.See(&row);
    return wanted;
  });
  if (wanted && held.has_value()) each(*held);
  return check.End();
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
