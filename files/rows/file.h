#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/time/time.h"
#include "files/cells/amount.h"
#include "files/cells/mapping.h"
#include "files/cells/patterns.h"
#include "files/cells/words.h"
#include "files/formats/table.h"

namespace paxledger::files {

/// Which rows a column lets through.
struct Filter {
  enum class Kind : uint8_t { kValues, kStates, kTypes };
  size_t column = 0;
  Kind kind = Kind::kValues;
  std::set<std::string> values{};  // folded
};

/// What the options `moves` and `skip` list for one column, or for one template of columns.
struct RowRule {
  std::string name;  // as the option has it
  Template key;
  Patterns moves{}, skips{};
};

/// A row whose amount is a total or a balance of other rows.
struct SummaryRow {
  Summary kind = Summary::kNone;
  bool is_proven = false;  // if not, it may be a payment of that amount
};

/// A file with all that decides how it is read. `Inspect` (reader.h) makes it.
struct File {
  std::string name;
  Purpose purpose;
  Table table;
  Mapping given;
  Mapping mapping = given;  // and what the file proved, or its header proposed

  Cells header{};
  uint64_t header_line = 0;  // 0: there is none
  std::vector<Record> above{};
  bool rejects = false;  // of an import, given back: see rejects.h
  std::array<Template, kRoles.size()> roles{};
  std::vector<Filter> filters{};
  std::vector<RowRule> rules{};
  std::map<std::string, bool> moves_by_balance{};  // by StatusAndType (row_selection.h)
  Patterns credit_words{}, debit_words{}, footer{}, ignored{};
  Template fee_direction{}, zone_of_row{};
  bool source_from_header = false;         // a profile that the user did not name gave the option `source`
  std::optional<uint64_t> totals_at{};     // the position of a table of totals that ends the file
  std::string currency{};                  // that the header names, or a line above it
  std::string statement{};                 // the account that is meant; empty: all
  std::optional<size_t> account_column{};  // of the bank account that a row belongs to
  bool turned = false;                     // the template of the amount begins with a minus
  bool both_marks = false;  // CR and DR are written, so that an amount without either says too little
  std::optional<size_t>
      other_side{};  // a column beside the amount's that has amounts just where that has none
  std::optional<size_t> fee_currency{};  // a column
  absl::TimeZone zone{};
  std::map<uint64_t, SummaryRow> summary_rows{};  // by position
  uint64_t last_amount_at = 0;                    // the position of the last record that has one
  std::set<uint64_t> item_rows{};                 // positions of rows that only list the parts of a payment
  std::optional<std::pair<uint64_t, uint64_t>>
      unconfirmed{};                 // the first and last position of the newest rows, which lack a balance
  std::vector<std::string> notes{};  // for people: what was found, and from what

  bool Has(Role role) const { return !roles[role].empty(); }
  bool Proposed(Role role) const { return !given.Has(kRoles[role]); }
  /// Of the asset; empty: it is not known.
  std::string_view Code() const;

  /// Whether it describes one account, as a statement does. In a list of payments, both accounts come from the rows.
  bool IsOfOneAccount() const { return roles[kDebit].columns().empty() || roles[kCredit].columns().empty(); }
  /// Whether a template reads the column.
  bool Reads(size_t column) const;
  bool IsIgnored(size_t column) const;
  /// As DirectionOf, but the options credit-words and debit-words come first.
  int DirectionOfWord(std::string_view word) const;

  /// Those below the header, with at least its cells. `fields`: how many were there.
  void ForEachRecord(absl::FunctionRef<bool(Record&, uint64_t position, size_t fields)> each) const;
  Record RecordAt(uint64_t position) const;
  std::string TextOf(const Record& record, Role role) const;
  std::optional<AmountCell> AmountOf(const Record& record, Role role) const;
  std::optional<DayCell> DayOf(const Record& record, Role role) const;

  /// `line 7, column 4 "amount"`, `May!D7 "amount"`, `line 90, Ntry[3], amount`
  std::string Place(const Record& record, std::optional<size_t> column = {}) const;
  /// The place, and the text as it stands there.
  std::string Cite(const Record& record, Role role) const;
};

/// A number of a sheet has a dot, whatever the file's decimal mark is.
std::optional<AmountCell> AmountIn(const Record& record, size_t column);

}  // namespace paxledger::files
