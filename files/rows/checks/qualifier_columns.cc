#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "absl/strings/ascii.h"
#include "absl/time/time.h"
#include "files/cells/asked_options.h"
#include "files/cells/column_hints.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/cells/zone.h"
#include "files/rows/checks/checks.h"
#include "files/rows/row_selection.h"

namespace paxledger::files {
namespace {

using Values = std::map<std::string, uint64_t>;

template <class Test>
std::optional<uint64_t> FirstValue(const Values& values, Test test) {
  const auto found = std::ranges::find_if(values, [&](const auto& value) { return test(value.first); });
  return found == values.end() ? std::nullopt : std::optional(found->second);
}

std::string CiteCell(const File& file, size_t column, uint64_t position) {
  const Record record = file.RecordAt(position);
  return Cat(file.Place(record, column), ": ", Quoted(record.cells[column]));
}

bool HasKnownName(const File& file, Role role) {
  return std::ranges::any_of(file.roles[role].columns(), [&](size_t column) {
    return RoleOfName(ReadColumnName(file.header[column]).key).has_value();
  });
}

/// The position of a record whose cell in this column may mean a debit.
std::optional<uint64_t> PossibleDebit(const ColumnCensus& census, const File& file, size_t column) {
  const Values& values = census.values[column];
  if (NamesState(Key(file.header[column]))) return std::nullopt;
  const auto is_word = [](const std::string& value) { return Key(value).size() > 1 && !HasDigit(value); };
  const std::optional<uint64_t> debit = FirstValue(values, [&](const std::string& value) {
    return is_word(value) && (file.DirectionOfWord(value) < 0 || SuggestsOutflow(value) ||
                              (values.size() > 1 && SuggestsCost(value)));
  });
  // The user who takes only the debits has chosen the accounts to match.
  if (values.size() == 1 && std::ranges::any_of(file.filters, [&](const Filter& filter) {
        return filter.kind == Filter::Kind::kValues && filter.column == column;
      }))
    return std::nullopt;
  if (debit.has_value()) return debit;
  if (values.size() < 2 || values.size() > 3 || FirstValue(values, HasDigit).has_value()) return std::nullopt;
  const auto is_credit = [&](const std::string& value) {
    return is_word(value) && file.DirectionOfWord(value) > 0;
  };
  const std::optional<uint64_t> other =
      FirstValue(values, [&](const auto& value) { return !is_credit(value); });
  const std::optional<Role> role = RoleOfName(ReadColumnName(file.header[column]).key);
  const bool pair_in_name = Split(file.header[column], "/").size() == 2 && !role.has_value() &&
                            FirstValue(values, [&](const std::string& value) {
                              return Holds(Folded(file.header[column]), Folded(value));
                            }).has_value();
  // In a language that the reader does not know, any two values that repeat may be "in" and "out".
  const bool unknown_language = !HasKnownName(file, kAmount) && !HasKnownName(file, kDate) &&
                                !role.has_value() && file.roles[kDebit].columns().empty() &&
                                file.roles[kCredit].columns().empty() && census.rows > 2;
  if (pair_in_name || (values.size() == 2 && (unknown_language || FirstValue(values, is_credit).has_value())))
    return other;
  return std::nullopt;
}

absl::Status CheckDirection(const ColumnCensus& census, const File& file, size_t column) {
  const std::optional<uint64_t> debit = PossibleDebit(census, file, column);
  if (!debit.has_value()) return absl::OkStatus();
  const bool known = !FirstValue(census.values[column], [&](const std::string& value) {
                        return file.DirectionOfWord(value) == 0;
                      }).has_value();
  return AskFor("direction credit-words debit-words debit credit", CiteCell(file, column, *debit),
                " may give the direction of the row, and the amounts have no signs: add --direction '",
                Template::Of(column, file.header), "'",
                known ? "" : " and list its values in --credit-words and --debit-words",
                ", or add --direction '' if ",
                file.purpose == Purpose::kAccounts ? "no balance is negative"
                                                   : "every row goes from --debit to --credit");
}

absl::Status CheckFeeDirection(const ColumnCensus& census, const File& file, size_t column) {
  const Values& values = census.values[column];
  const std::optional<uint64_t> credit =
      FirstValue(values, [&](const std::string& value) { return file.DirectionOfWord(value) > 0; });
  const size_t fee = file.roles[kFee].columns().front();
  if (!credit.has_value() || !(SuggestsFee(file.header[column]) || column + 1 == fee || column == fee + 1) ||
      FirstValue(values, [&](const std::string& value) {
        return file.DirectionOfWord(value) == 0;
      }).has_value())
    return absl::OkStatus();
  // The direction of signed amounts may stand beside the fee too.
  if (!SuggestsFee(file.header[column]) && !file.Has(kDirection)) return absl::OkStatus();
  return AskFor("fee-direction", CiteCell(file, column, *credit),
                " may mean that the fee is returned: add --fee-direction '",
                Template::Of(column, file.header), "', or --fee-direction '' if every fee is a charge");
}

absl::Status CheckStatus(const ColumnCensus& census, const File& file, size_t column) {
  const auto covers = [&](const RowRule& rule) { return std::ranges::count(rule.key.columns(), column) > 0; };
  if (std::ranges::count(file.filters, column, &Filter::column) > 0) return absl::OkStatus();
  for (const auto& seen : census.values[column]) {
    const std::string& value = seen.first;
    const uint64_t position = seen.second;
    const auto lists = [&](const RowRule& rule) { return covers(rule) && rule.moves.Match(value); };
    if (!SuggestsFailure(value) || std::ranges::any_of(file.rules, lists)) continue;
    return AskFor("moves skip", CiteCell(file, column, position), " may mean that no money has moved: ",
                  AdviseMovesOrSkip(file, file.RecordAt(position), {.column = column}));
  }
  return absl::OkStatus();
}

absl::Status CheckUnit(const ColumnCensus& census, const File& file, size_t column) {
  const std::optional<uint64_t> unit = FirstValue(census.values[column], [&](const std::string& value) {
    if (SuggestsScale(file.header[column])) return SmallNumber(value).value_or(0) > 0;
    return value == "分" || (Pieces(value).size() <= 2 && !HasDigit(value) && NamesMinorUnits(value));
  });
  if (!unit.has_value()) return absl::OkStatus();
  return AskFor("minor-units ignore", CiteCell(file, column, *unit),
                " may be the unit of the amounts: add --minor-units if they are in cents, or --ignore '",
                Template::Of(column, file.header), "' if they are not");
}

absl::Status CheckZone(const ColumnCensus& census, const File& file, size_t column) {
  const Values& values = census.values[column];
  const bool named = SuggestsZone(file.header[column]);
  // A city alone is more likely a place than a zone.
  const auto is_no_zone = [](const std::string& value) {
    return (!Holds(value, "/") && value != absl::AsciiStrToUpper(value)) || Key(value).size() < 3 ||
           value.find_first_of("+-") == 0 || !ParseZoneCell(value).has_value();
  };
  if (!named && FirstValue(values, is_no_zone).has_value()) return absl::OkStatus();
  const std::optional<uint64_t> local = FirstValue(values, [](const std::string& value) {
    const std::optional<absl::TimeZone> zone = ParseZoneCell(value);
    return !zone.has_value() || (zone != absl::UTCTimeZone() && !Listed(value, "Etc/UTC Etc/GMT"));
  });
  if (!local.has_value()) return absl::OkStatus();
  return AskFor("time-zone", CiteCell(file, column, *local),
                " may be the time zone of the row: add --time-zone '", Template::Of(column, file.header),
                "', or name one zone for all rows, as in --time-zone UTC");
}

}  // namespace

absl::Status CheckQualifierColumns(const ColumnCensus& census, const File& file, Signs signs) {
  const Mapping& mapping = file.mapping;
  // Where both accounts come from the row, they give its direction.
  const bool direction_open = !census.signed_amounts && signs == Signs::kUnproven &&
                              !mapping.Has("direction") && !file.Has(kAmountOut) && file.IsOfOneAccount();
  const bool fee_direction_open = !file.roles[kFee].columns().empty() && !file.Has(kNet) &&
                                  !mapping.Has("fee-direction") && !mapping.Has("charges");
  const bool status_open = signs == Signs::kUnproven && !mapping.On("listed-only");
  const bool unit_open = !census.decimals && !mapping.Has("minor-units") && !mapping.Has("implied-decimals");
  const bool zone_open = census.local_times && !mapping.Has("time-zone") && file.purpose == Purpose::kImport;
  absl::Status status;
  for (size_t column = 0; column < file.header.size() && status.ok(); ++column) {
    const size_t values = census.values[column].size();
    if (values == 0 || file.IsIgnored(column)) continue;
    const bool few = values <= ColumnCensus::kValuesMax;
    const bool unused = !file.Reads(column);
    const bool describes = unused || std::ranges::count(file.roles[kCode].columns(), column) > 0;
    if (fee_direction_open && few && unused) status.Update(CheckFeeDirection(census, file, column));
    if (direction_open && few && describes) status.Update(CheckDirection(census, file, column));
    if (status_open && few && unused) status.Update(CheckStatus(census, file, column));
    if (unit_open && few && unused) status.Update(CheckUnit(census, file, column));
    if (zone_open && unused) status.Update(CheckZone(census, file, column));
  }
  return status;
}

}  // namespace paxledger::files
