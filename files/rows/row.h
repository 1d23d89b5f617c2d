#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "files/rows/file.h"

namespace paxledger::files {

enum class Standing : uint8_t {
  kPayment,
  kSkipped,  // no payment, by a rule that `code` names
  kRefused,
  kDoubtful,  // it may be a payment that was counted before
};

/// A record, read. What the file does not say is absent.
struct Row {  // NOLINT(clang-analyzer-optin.performance.Padding): grouped by meaning
  Record record;
  uint64_t position = 0;  // for File::RecordAt
  uint64_t number = 0;    // as {row} counts
  Standing standing = Standing::kPayment;
  std::string code;
  std::string why;  // with the place

  Number amount;          // a credit; with a minus a debit
  Number fee;             // likewise, so that a charge has a minus
  bool has_side = false;  // the file says "debit" or "credit", and does not just give `amount` a sign
  std::optional<Number> balance;
  std::optional<Number> total;  // that the row states, unless it is that of only some rows
  std::optional<Day> day, value_day;
  std::optional<Day> booked_by;  // the end of its statement, if the row has only a value date after that
  std::optional<int64_t> at_us;  // where the file has the time too
  TimeForm time_form = TimeForm::kPlain;
  std::string time_fault;  // why it is unreadable. The ledger's calendar decides whether that matters
  std::array<std::string, kRoles.size()> texts;  // of the roles from kReference on

  Summary summary = Summary::kNone;  // an opening or closing balance is in `balance`
  std::string currency;              // that the header names, or a line above the row
  bool other_currency = false;
  std::optional<size_t> status_column;  // whose word, and no option, made the reader skip or reject the row
  std::optional<Number> unbooked;       // by how much a row that was left out would change the balance

  /// By how much the row changes the file's running balance, or would change it.
  Number BalanceChange(const File& file) const {
    return unbooked.value_or(file.turned ? fee - amount : fee + amount);
  }
};

/// Reads records by the rules of a file, which it borrows.
class RowReader {
 public:
  explicit RowReader(const File& file);

  /// Fills in all from `row->record`, which had so many fields. In the order of the file.
  void Read(size_t fields, Row* row);
  /// The text that such a record adds to the row above; empty: it is no such record.
  std::string Continuation(const Record& record) const;
  /// The first and the last day of a line such as "Period: 2026-03-01 to 2026-03-31".
  std::optional<std::pair<Day, Day>> PeriodIn(const Record& record) const;
  /// The only date among the words of a line.
  std::optional<Day> DayAmongWords(const Record& record) const;
  /// Of a line such as "Opening balance;1.000,00", in whatever columns.
  std::pair<Summary, std::optional<Number>> BalanceIn(const Record& record) const;
  /// The cell's value by the file's decimal mark and unit, with the sign that the cell has by itself.
  std::optional<Number> Decided(const std::optional<AmountCell>& cell) const;
  /// Of the asset; nullopt: it is not known.
  std::optional<uint32_t> scale() const { return scale_; }

 private:
  /// Of the payments so far, or since the last total.
  struct Sums {
    Number credits, debits;
    uint64_t rows = 0;

    void Add(const Number& amount);
    /// Whether a total of these rows could be `amount`.
    bool Make(const Number& amount) const;
  };

  /// Credits less debits, as far as the cells say by themselves.
  Number MovedBy(const Record& record) const;
  /// Whether two rows or more make `amount`: those above, or those below a first row.
  bool IsSum(const Number& amount, const Row& row) const;
  bool MovesBalance(const Row& row, const Number& amount) const;
  std::vector<Day> DaysAmongWords(const Record& record) const;
  std::optional<Day> DayIn(const Record& record, Role role) const;
  std::optional<absl::TimeZone> ZoneOf(const Record& record) const;
  /// Of a time whose cell names its zone. The zone of the option `time-zone` resolves abbreviations such as CST.
  std::optional<absl::TimeZone> NamedZone(const std::string& name, absl::CivilSecond time,
                                          const Record& record) const;
  /// With a minus for a charge. nullopt: neither `fee-direction` nor `charges` says which it is.
  std::optional<Number> SignedFee(const Record& record, const Number& fee) const;
  Number SignedNet(const Row& row, const AmountCell& cell) const;
  void ReadUnbooked(Row* row) const;
  // Each says false where it has settled the row's standing.
  bool IsNoFooter(Row* row);
  bool SkipTableOfTotals(Row* row) const;
  bool IsRow(Row* row);
  /// Whether a file of balances has a word such as "Total" in place of the row's account.
  bool StandsForAccount(const std::string& word, const Row& row) const;
  bool IsNoTotal(Row* row) const;
  bool IsNoTotalInOtherColumn(Row* row) const;
  bool IsNoListedSummary(Row* row) const;
  bool SkipBalance(Summary summary, const std::string& word, Row* row) const;
  /// Empty: nothing suggests that the bank has not booked it yet.
  std::string WhyPending(const Row& row) const;
  bool MovesMoney(Row* row) const;
  bool IsWhole(size_t fields, Row* row) const;
  bool IsTaken(Row* row) const;
  bool ReadCell(Role role, Row* row, std::optional<AmountCell>* cell) const;
  bool ReadAmount(Row* row) const;
  bool ReadFee(Row* row) const;
  bool ReadDay(Role role, Row* row) const;
  bool ReadTime(const DayCell& cell, Row* row) const;
  bool HasItsTexts(Row* row) const;
  bool IsNoZero(Row* row) const;
  /// Before the row is in the sums.
  void DoubtSummary(Row* row) const;

  const File& file_;
  // Options that each row needs.
  std::string code_, charges_, fee_included_;
  bool unmarked_is_debit_;
  bool below_rule_ = false;  // a line of dashes has ended the table
  mutable bool looked_ahead_ = false;
  std::optional<DecimalMark> mark_;
  std::optional<DateOrder> order_;
  std::optional<uint32_t> scale_;
  uint32_t shift_ = 0;
  std::vector<size_t> keys_;  // the columns of day, id and accounts
  Sums all_, part_, of_day_;
  std::optional<Number> balance_above_;  // of the last payment
  Number change_above_;
  std::optional<Day> day_;  // of the last payment
  int64_t records_ = 0;     // so far, without notes and totals
  mutable std::pair<std::string, std::optional<absl::TimeZone>> last_zone_, last_named_zone_;
  // What the last note of its kind said of the rows below it.
  std::string currency_;
  std::string not_done_title_;
};

}  // namespace paxledger::files
