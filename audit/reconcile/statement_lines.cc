#include "audit/reconcile/statement_lines.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "audit/reconcile/limits.h"
#include "base/digest.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"

namespace paxledger::audit {
namespace {

constexpr size_t kSkippedNamed = 100;
constexpr size_t kTextBytesKept = 1000;
constexpr size_t kCodeBytesKept = 64;

/// What stands where there is no reference names nothing.
std::string Meant(const std::string& reference) {
  const std::string key = files::Key(reference);
  return key.empty() || files::Listed(key, "notprovided nonref na none null 0") ? "" : reference;
}

class LineTaker {
 public:
  LineTaker(Perspective perspective, Worksheet* sheet)
      : perspective_(perspective), sheet_(*sheet), scale_(AssetScale(sheet->asset).value_or(0)) {}

  absl::Status Take(const files::Row& row) {
    using enum files::Standing;
    if (row.standing == kRefused) return files::Unreadable(row.why);
    if (row.standing != kPayment) {
      skipped_amounts_ = skipped_amounts_ || files::Listed(row.code, "not_taken not_done zero");
      std::vector<std::string>& said = row.standing == kSkipped ? sheet_.skipped : sheet_.findings;
      if (said.size() <= kSkippedNamed) said.push_back(said.size() < kSkippedNamed ? row.why : "and more");
      return absl::OkStatus();
    }
    for (const files::Number& amount : {row.amount, row.fee}) {
      if (amount.sign() != 0) Add(row, amount);
    }
    if (sheet_.there.size() > limits::kReconciliationRowsMax)
      return files::Unreadable("more than ", limits::kReconciliationRowsMax, " lines: split the period");
    for (const std::string& text : row.texts) text_bytes_ += text.size();
    if (text_bytes_ > 4 * limits::kReconciliationTextBytesMax)
      return files::Unreadable("line ", row.record.line,
                               ": the total size of the text fields is too large: split the period");
    return absl::OkStatus();
  }

  /// Whether it skipped a line that has an amount, not only notes and balances.
  bool skipped_amounts() const { return skipped_amounts_; }

 private:
  void Add(const files::Row& row, const files::Number& amount) {
    const uint64_t in_line = ++in_line_[row.record.line];
    const bool debit = (amount.sign() < 0) != (perspective_ == Perspective::kOpposite);
    MoneyLine line{Meant(row.texts[files::kReference]), debit ? Flow::kDebit : Flow::kCredit,
                   *amount.MinorUnits(scale_), *row.day};
    line.value_day = row.value_day.value_or(line.day);
    line.line = row.record.line;
    line.name = in_line == 1 ? files::Cat(line.line) : files::Cat(line.line, ".", in_line);
    line.end_to_end_id = Meant(row.texts[files::kEndToEndId]);
    line.bank_id = row.texts[files::kBankId];
    line.batch_id = row.texts[files::kBatch];
    line.text = files::Clipped(row.texts[files::kText], kTextBytesKept);
    files::AddText(&line.text, row.texts[files::kCounterparty]);
    line.registered.import_key =
        ImportKeyOf(line.day, row.texts[files::kText], row.texts[files::kCounterparty]);
    if (row.balance.has_value()) line.registered.balance = Checksum64(row.balance->Text());
    const std::string said = files::Base32(
        Sha256(files::Cat(line.day, " ", amount.Text(), " ", line.reference, "\n", line.text)).view(), 16);
    line.id = files::Cat(said, "-", ++equals_[said]);
    if (!row.texts[files::kCode].empty())
      line.registered.fields = {{"code", files::Clipped(row.texts[files::kCode], kCodeBytesKept)}};
    line.day = row.booked_by.value_or(line.day);
    sheet_.first_day = std::min(sheet_.first_day, line.day);
    sheet_.last_day = std::max(sheet_.last_day, line.day);
    sheet_.there.push_back(std::move(line));
  }

  Perspective perspective_;
  Worksheet& sheet_;
  uint32_t scale_;
  absl::flat_hash_map<std::string, uint64_t> equals_;
  absl::flat_hash_map<uint64_t, uint64_t> in_line_;
  size_t text_bytes_ = 0;
  bool skipped_amounts_ = false;
};

}  // namespace

absl::StatusOr<Worksheet> ReadStatementLines(const files::Spool& bytes, files::Mapping mapping,
                                             std::string_view asset, Perspective perspective) {
  absl::Status status = mapping.Set("asset", asset);
  if (!status.ok()) return status;
  const absl::StatusOr<files::File> file =
      files::Inspect("", bytes, std::move(mapping), files::Purpose::kReconcile);
  if (!file.ok()) return file.status();
  Worksheet sheet;
  sheet.asset = asset;
  sheet.first_day = INT32_MAX;
  sheet.mapping = file->mapping.Text();
  sheet.reading = files::Describe(*file);
  LineTaker taker(perspective, &sheet);
  const files::Balances& balances = sheet.stated = files::Read(*file, [&](const files::Row& row) {
    status = taker.Take(row);
    return status.ok();
  });
  if (!status.ok()) return status;
  sheet.last_day = std::max(sheet.last_day, balances.last_day.value_or(0));
  sheet.first_day =
      std::min(sheet.first_day, balances.first_day.value_or(balances.last_day.value_or(INT32_MAX)));
  if (balances.opening.has_value()) sheet.opening = balances.opening->Text();
  if (balances.closing.has_value()) sheet.closing = balances.closing->Text();
  if (balances.has_later_balance)
    sheet.reading.emplace_back("there is no proof, because the file's balance is dated after its period");
  if (sheet.there.empty() && !sheet.skipped.empty() && (taker.skipped_amounts() || sheet.closing.empty()))
    sheet.findings.emplace_back("every line of the file was skipped, so nothing was compared");
  sheet.findings.insert(sheet.findings.end(), balances.findings.begin(), balances.findings.end());
  return sheet;
}

uint64_t ImportKeyOf(int64_t day, std::string_view text, std::string_view counterparty) {
  return text.empty() && counterparty.empty()
             ? 0
             : Checksum64(files::Cat(day, " ", text.substr(0, kTextBytesKept), "\n", counterparty));
}

files::Mapping MappingOf(const StatementFormat& format) {
  files::Mapping mapping;
  mapping.Propose("ignore", "*");  // such a request names its columns, and has no field to exclude others
  const std::pair<std::string_view, std::string_view> options[] = {
      {"reference", format.reference},     {"amount", format.amount},
      {"amount-out", format.debit},        {"date", format.date},
      {"date-format", format.date_format}, {"delimiter", {&format.delimiter, 1}}};
  for (const auto& [name, value] : options) {
    if (!value.empty()) mapping.Set(name, value).IgnoreError();
  }
  return mapping;
}

}  // namespace paxledger::audit
