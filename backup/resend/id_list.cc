#include "backup/resend/id_list.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "base/text/csv.h"

namespace paxledger::backup {
namespace {

struct IdColumns {
  size_t id = 0;
  std::optional<size_t> ledger{};
};

/// Reads up to the header.
std::optional<IdColumns> FindColumns(CsvReader& reader) {
  constexpr int kTitleRowsMax = 20;
  std::vector<std::string> cells;
  const auto find = [&cells](absl::string_view name) -> std::optional<size_t> {
    for (size_t column = 0; column < cells.size(); ++column) {
      if (absl::EqualsIgnoreCase(absl::StrReplaceAll(cells[column], {{" ", ""}, {"_", ""}}), name))
        return column;
    }
    return std::nullopt;
  };
  for (int row = 0; row < kTitleRowsMax && reader.Next(&cells); ++row) {
    if (const std::optional<size_t> id = find("transactionid")) return IdColumns{*id, find("ledger")};
  }
  return std::nullopt;
}

absl::StatusOr<IdList> ReadColumns(CsvReader reader, IdColumns columns, std::string_view only_ledger) {
  IdList ids;
  bool has_rows = false;
  bool has_ids = false;
  const auto is_blank = [](const std::string& cell) { return absl::StripAsciiWhitespace(cell).empty(); };
  for (std::vector<std::string> cells; reader.Next(&cells);) {
    has_rows = has_rows || !std::ranges::all_of(cells, is_blank);
    const auto cell = [&cells](size_t column) {
      return std::string(column < cells.size() ? absl::StripAsciiWhitespace(cells[column]) : "");
    };
    LedgerKey key{columns.ledger.has_value() ? cell(*columns.ledger) : std::string(only_ledger),
                  cell(columns.id)};
    if (key.id.empty()) continue;
    has_ids = true;
    // A change of the whole cluster has no ledger.
    if (key.ledger.empty() && (!columns.ledger.has_value() || !key.id.starts_with("!/"))) {
      return absl::InvalidArgumentError(absl::StrCat(
          "line ", reader.line(), " has no ledger: keep the column `ledger` of `backup read --all-ledgers`"));
    }
    if (only_ledger.empty() || key.ledger == only_ledger) ids.emplace(std::move(key), reader.line());
  }
  if (!reader.status().ok()) return reader.status();
  if (has_rows && !has_ids) return absl::InvalidArgumentError("the file has rows, but no transaction ids");
  if (has_ids && ids.empty()) {
    return absl::InvalidArgumentError(absl::StrCat("the file has no row of ledger ", ToAbsl(only_ledger),
                                                   ": give --all-ledgers, or another --ledger"));
  }
  return ids;
}

}  // namespace

absl::StatusOr<IdList> ReadIdList(std::string_view text, std::string_view ledger) {
  if (text.find('\0') != std::string_view::npos)
    return absl::InvalidArgumentError("the file is UTF-16 or is not text: save it as CSV in UTF-8");
  const std::string lines = absl::StrReplaceAll(ToAbsl(text), {{"\r\n", "\n"}, {"\r", "\n"}});
  for (char delimiter : {',', ';', '\t', '|'}) {
    CsvReader reader(lines, delimiter);
    if (const std::optional<IdColumns> columns = FindColumns(reader))
      return ReadColumns(reader, *columns, ledger);
  }
  return ReadColumns(CsvReader(lines, ','), {}, ledger);
}

}  // namespace paxledger::backup
