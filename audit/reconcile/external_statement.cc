#include "audit/reconcile/external_statement.h"

#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "audit/reconcile/limits.h"
#include "base/text/column_template.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"

namespace paxledger::audit {

namespace {

constexpr std::string_view kIsoDate = "%Y-%m-%d";
constexpr size_t kIsoDateBytes = 10;
constexpr int64_t kDaySeconds = 86'400;
constexpr int64_t kSecondsOf10000 = 253'402'300'800;  // when the year 9999 is over
constexpr CsvBounds kBounds{limits::kReconciliationColumnsMax, limits::kReconciliationFieldBytesMax};

/// The templates of a format, which make a movement of a record.
class RecordReader {
 public:
  static absl::StatusOr<RecordReader> Create(const StatementFormat& format,
                                             const std::vector<std::string>& header) {
    RecordReader reader(format);
    const std::pair<const std::string*, ColumnTemplate*> templates[] = {
        {&format.reference, &reader.reference_},
        {&format.amount, &reader.amount_},
        {&format.debit, &reader.debit_},
        {&format.date, &reader.date_}};
    for (const auto& [text, parsed] : templates) {
      absl::StatusOr<ColumnTemplate> made = ColumnTemplate::Parse(*text, header);
      if (!made.ok()) return made.status();
      *parsed = *std::move(made);
    }
    return reader;
  }

  absl::StatusOr<MoneyLine> Read(const std::vector<std::string>& fields, uint64_t row, uint32_t scale) {
    MoneyLine line;
    std::string amount;
    std::string date;
    for (const auto& [from, text] :
         {std::pair(&reference_, &line.reference), std::pair(&debit_, &amount), std::pair(&date_, &date)}) {
      absl::Status rendered = Render(*from, fields, row, text);
      if (!rendered.ok()) return rendered;
    }
    // Some write 0.00 into the column that does not apply.
    bool debit = amount.find_first_not_of("0.") != std::string::npos;
    if (!debit) {
      absl::Status rendered = Render(amount_, fields, row, &amount);
      if (!rendered.ok()) return rendered;
    }
    if (!amount.empty() && (amount.front() == '-' || amount.front() == '+')) {
      if (amount.front() == '-') debit = !debit;
      amount.erase(0, 1);
    }
    absl::StatusOr<Uint128> units = ParseDecimal(amount, scale);
    if (!units.ok()) return units.status();
    line.amount = *units;
    const bool opposite = format_.perspective == Perspective::kOpposite;
    line.flow = debit != opposite ? Flow::kDebit : Flow::kCredit;
    absl::StatusOr<int64_t> day = ReadDay(std::move(date));
    if (!day.ok()) return day.status();
    line.day = *day;
    return line;
  }

 private:
  explicit RecordReader(const StatementFormat& format) : format_(format) {}

  absl::Status Render(const ColumnTemplate& from, const std::vector<std::string>& fields, uint64_t row,
                      std::string* out) {
    from.Render(fields, row, &text_);
    if (text_.size() > limits::kReconciliationFieldBytesMax)
      return absl::InvalidArgumentError(
          absl::StrCat("a template expands to more than ", limits::kReconciliationFieldBytesMax, " bytes"));
    *out = ToStd(absl::StripAsciiWhitespace(text_));
    return absl::OkStatus();
  }

  absl::StatusOr<int64_t> ReadDay(std::string text) const {
    if (format_.date_format == kIsoDate) text.resize(std::min(text.size(), kIsoDateBytes));
    absl::Time time;
    std::string error;
    if (!absl::ParseTime(format_.date_format, text, &time, &error))
      return absl::InvalidArgumentError(absl::StrCat("date '", text, "': ", error));
    const int64_t seconds = absl::ToUnixSeconds(time);
    if (seconds < 0 || seconds >= kSecondsOf10000)
      return absl::InvalidArgumentError(
          absl::StrCat("date '", text, "': the year must be from 1970 to 9999"));
    return seconds / kDaySeconds;
  }

  const StatementFormat& format_;
  ColumnTemplate reference_;
  ColumnTemplate amount_;
  ColumnTemplate debit_;
  ColumnTemplate date_;
  std::string text_;
};

absl::StatusOr<RecordReader> BeginStatement(CsvReader& csv, const StatementFormat& format, size_t* columns) {
  std::vector<std::string> header;
  if (!csv.Next(&header)) {
    if (!csv.status().ok()) return csv.status();
    return absl::InvalidArgumentError("the file is empty: its first line must name the columns");
  }
  *columns = header.size();
  return RecordReader::Create(format, header);
}

absl::Status InLine(size_t line, const absl::Status& status) {
  return absl::InvalidArgumentError(absl::StrCat("line ", line, ": ", status.message()));
}

}  // namespace

absl::Status CheckStatementFormat(std::string_view csv, const StatementFormat& format) {
  CsvReader reader(csv, format.delimiter, kBounds);
  size_t columns = 0;
  return BeginStatement(reader, format, &columns).status();
}

absl::StatusOr<ExternalStatement> ReadExternalStatement(std::string_view csv, const StatementFormat& format,
                                                        uint32_t scale) {
  CsvReader reader(csv, format.delimiter, kBounds);
  size_t columns = 0;
  absl::StatusOr<RecordReader> records = BeginStatement(reader, format, &columns);
  if (!records.ok()) return records.status();
  ExternalStatement statement;
  std::vector<std::string> fields;
  size_t text_bytes = 0;
  while (reader.Next(&fields)) {
    if (statement.lines.size() == limits::kReconciliationRowsMax)
      return absl::InvalidArgumentError(
          absl::StrCat("more than ", limits::kReconciliationRowsMax, " lines: split the period"));
    if (fields.size() != columns)
      return InLine(reader.line(), absl::InvalidArgumentError(absl::StrCat(
                                       fields.size(), " fields, where the first line has ", columns)));
    absl::StatusOr<MoneyLine> line = records->Read(fields, statement.lines.size() + 1, scale);
    if (!line.ok()) return InLine(reader.line(), line.status());
    text_bytes += line->reference.size();
    if (text_bytes > limits::kReconciliationTextBytesMax)
      return InLine(reader.line(),
                    absl::InvalidArgumentError("the total size of the references is too large"));
    statement.lines.push_back(*std::move(line));
    statement.line_in_file.push_back(reader.line());
  }
  if (!reader.status().ok()) return reader.status();
  return statement;
}

}  // namespace paxledger::audit
