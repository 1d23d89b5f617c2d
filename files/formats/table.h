#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "files/cells/day.h"
#include "files/cells/number.h"
#include "files/cells/template.h"
#include "files/claims/claims.h"
#include "files/formats/encoding.h"
#include "files/formats/spool.h"

namespace paxledger::files {

/// The cell of a formula that was never computed.
inline constexpr std::string_view kNoValue = "#FORMULA!";

/// A line of a table, a row of a sheet, or an entry of a statement.
struct Record {
  enum Kind : char {
    kTextCell = 't',
    kNumberCell = 'n',
    kDayCell = 'd'
  };  // a number has a dot, whatever the file's mark is

  uint64_t line = 0;
  Cells cells{};          // without outer blanks
  std::string kinds{};    // of the first cells; the rest are text
  std::string element{};  // "Ntry[3]"
  uint64_t statement = 0;
  bool reversal = false;
  bool unended = false;  // the file ends within its line
  bool has_only_value_date = false;
  std::string batch_total{};  // of the bank's entry, if this record is one of its several details

  Kind KindOf(size_t column) const {
    return column < kinds.size() ? static_cast<Kind>(kinds[column]) : kTextCell;
  }
};

/// What frames the entries of one account. Its first two countings are of the booked rows and of all rows.
struct Statement : Claims {
  bool has_later_balance = false;  // in place of a closing balance
  bool reversals_turned = false;   // the bank gave them the direction of what they take back
};

/// What the formats of banks say of a movement: the columns of their table.
struct Entry {
  std::string amount, currency, date, value_date, reference, end_to_end_id, bank_id, batch_id, counterparty,
      text, code;
  std::string state = "booked";
  uint64_t line = 0;
  std::string element, batch_total;
  bool reversal = false;
  Record::Kind amount_kind = Record::kNumberCell;

  static Cells Header();
};

/// Any file as records, in constant memory.
class Table {
 public:
  explicit Table(const Spool& origin) : records_(origin.Another()) {}

  /// Errors: kFailedPrecondition  past a bound
  [[nodiscard]] absl::Status Add(const Record& record);
  /// To the last statement.
  [[nodiscard]] absl::Status Add(Entry entry);
  [[nodiscard]] absl::Status Begin(Claims claims);

  /// Until `each` says false. It gets the position that `At` takes.
  void ForEach(absl::FunctionRef<bool(Record&, uint64_t position)> each) const;
  Record At(uint64_t position) const;
  std::vector<Record> First(size_t count) const;
  uint64_t size() const { return size_; }
  const Spool& spool() const { return records_; }

  std::string format;  // for people
  Encoding encoding;
  std::string delimiter;
  std::string sheet;
  std::vector<Statement> statements;  // none: its columns are its own, not those of Entry
  bool intraday = false;              // a later statement repeats its entries

 private:
  void Load(std::string_view item, Record* record) const;

  Spool records_;
  std::string item_;
  uint64_t size_ = 0;
};

}  // namespace paxledger::files
