// BAI2, the cash management reports of banks in North America.
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "base/planted.h"
#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"

namespace paxledger::files {
namespace {

constexpr std::string_view kBeginnings = "02, 03, 16, 49, 88, 98, 99,";  // of records, but the first

/// Of a record and those that continue it, with a line end between.
std::string_view TakeField(std::string_view* record) {
  const std::string_view field = TakeBytes(record, record->find_first_of(",\n"));
  TakeBytes(record, 1);
  return Trim(field);
}

std::optional<Number> Whole(std::string_view field) {
  return field.empty() ? Number() : Holds(field, ".") ? std::nullopt : Number::Parse(field);
}

/// The funds type and what it brings; gives the value day where that is some of it.
std::string_view TakeFunds(std::string_view* record) {
  const std::string_view type = TakeField(record);
  const std::string_view day = type == "V" ? TakeField(record) : "";
  int more = type == "S"   ? 3
             : type == "V" ? 1
             : type == "D" ? 2 * SmallNumber(TakeField(record)).value_or(0)
                           : 0;
  for (; more > 0 && !record->empty(); --more) TakeField(record);
  return day;
}

/// Without its slash. Some banks write several in a line.
std::string_view TakeRecord(std::string_view* line) {
  size_t end = line->find('/');
  for (; end != std::string_view::npos; end = line->find('/', end + 1)) {
    std::string_view rest = line->substr(end + 1);
    const bool apart = !TakeAll(&rest, " ").empty();
    if (rest.empty() || (apart && Listed(rest.substr(0, 3), kBeginnings))) break;
  }
  const std::string_view record = TakeBytes(line, end);
  TakeAll(line, "/ ");
  return record;
}

class Bai2Reader {
 public:
  Bai2Reader(std::optional<int> decimals, Table* table) : decimals_(decimals), table_(*table) {}

  absl::Status On(std::string_view record, uint64_t line) {
    // By how many of file, group and account are open.
    constexpr std::string_view kExpected[] = {"01", "02 99", "03 98", "16 49"};
    line_ = line;
    const std::string_view type = TakeField(&record);
    if (!Listed(type, kExpected[totals_.size()]) && !(type == "16" && Bug("files.detail_outside_account")))
      return Wrong(
          Cat("record ", Quoted(type), " is not allowed here; expected one of: ", kExpected[totals_.size()]));
    if (type == "16") return Detail(record);
    if (type > "16") return Trailer(TakeField(&record));
    totals_.emplace_back();
    return type == "02" ? Group(record) : type == "03" ? Account(record) : absl::OkStatus();
  }

  absl::Status End() const {
    if (!totals_.empty()) return Wrong("the last record (99) is missing: the file is truncated");
    return table_.statements.empty() ? Unreadable("this BAI2 file contains no account") : absl::OkStatus();
  }

 private:
  absl::Status Wrong(std::string_view why) const { return Unreadable("line ", line_, ": ", why); }
  Number InUnits(const Number& amount) const {
    return amount.Shifted(
        DecimalsOf(table_.statements.back().currency) == 2 ? 2 : static_cast<uint32_t>(*decimals_));
  }

  absl::Status Group(std::string_view record) {
    std::array<std::string_view, 7> fields;
    for (std::string_view& field : fields) field = TakeField(&record);
    const auto& [receiver, sender, status, day, time, currency, modifier] = fields;
    if (status != "1")
      return Wrong(Cat("the group has status ", Quoted(status),
                       " (2 is a deletion, 3 a correction, 4 a test); only status 1 is supported"));
    day_ = ParseIsoDay(day);
    currency_ = currency.empty() ? "USD" : currency;
    modifier_ = modifier;
    table_.intraday = table_.intraday || modifier == "3";
    return day_.has_value() ? absl::OkStatus() : Wrong(Quoted(day) + " is not a valid date");
  }

  absl::Status Account(std::string_view record) {
    if (absl::Status begun =
            table_.Begin({line_, std::string(TakeField(&record)), std::string(TakeField(&record))});
        !begun.ok())
      return begun;
    Statement& statement = table_.statements.back();
    if (statement.currency.empty()) statement.currency = currency_;
    statement.first_day = statement.last_day = day_;
    if (Listed(modifier_, "1 3")) statement.finality = Finality::kInterim;
    if (const uint32_t own = DecimalsOf(statement.currency); own != 2 && !decimals_.has_value())
      return AskFor("bai2-decimals", "line ", line_, ": banks write ", statement.currency, " with ", own,
                    " decimals or with 2, depending on the bank: add --bai2-decimals");
    while (!record.empty()) {
      const std::string_view type = TakeField(&record);
      if (type.empty()) continue;  // a comma too many, before the slash
      const std::string_view written = TakeField(&record);
      const std::optional<Number> amount = Whole(written);
      if (!amount.has_value()) return Wrong(Quoted(written) + " is not a valid amount");
      totals_.back() += *amount;
      if (!written.empty() && Listed(type, "010 015"))
        (type == "010" ? statement.opening : statement.closing) = InUnits(*amount);
      const std::optional<int> count = SmallNumber(TakeField(&record));
      // The totals of an intraday report also count the details of earlier reports.
      if (!written.empty() && Listed(type, "100 400") && modifier_ != "3")
        statement.totals.push_back({type == "100" ? StatedTotal::Of::kCredits : StatedTotal::Of::kDebits,
                                    InUnits(*amount), count == 0 ? std::nullopt : count});
      TakeFunds(&record);
    }
    return absl::OkStatus();
  }

  absl::Status Detail(std::string_view record) {
    Entry entry;
    entry.line = line_;
    entry.code = TakeField(&record);
    const int type = SmallNumber(entry.code).value_or(0);
    const bool credit = (type >= 100 && type < 400) || (type >= 920 && type < 960);
    const bool debit = (type >= 400 && type < 700) || (type >= 960 && type < 1000);
    const std::string_view written = TakeField(&record);
    const std::optional<Number> amount = Whole(written);
    if (!amount.has_value() || amount->sign() < 0) return Wrong(Quoted(written) + " is not a valid amount");
    if (!credit && !debit && amount->sign() != 0)
      return Wrong(Cat("type ", Quoted(entry.code), " is neither a credit nor a debit"));
    totals_.back() += *amount;
    entry.amount = InUnits(debit ? -*amount : *amount).Text();
    entry.date = DayText(*day_);
    if (const std::optional<Day> value = ParseIsoDay(TakeFunds(&record))) entry.value_date = DayText(*value);
    entry.bank_id = TakeField(&record);
    entry.reference = TakeField(&record);
    entry.text = record;
    return table_.Add(std::move(entry));
  }

  absl::Status Trailer(std::string_view written) {
    const Number total = totals_.back();
    totals_.pop_back();
    if (!totals_.empty()) totals_.back() += total;
    if (Whole(written) == total) return absl::OkStatus();
    return Wrong(Cat("the control total is ", Quoted(written), ", but the amounts above it add up to ",
                     total.Text(0)));
  }

  std::optional<int> decimals_;
  Table& table_;
  uint64_t line_ = 0;
  std::vector<Number> totals_;
  std::optional<Day> day_;
  std::string currency_;
  std::string modifier_;  // 1 and 3: interim
};

}  // namespace

absl::Status ReadBai2(const Spool& text, std::optional<int> decimals, Table* table) {
  table->format = "BAI2";
  Bai2Reader reader(decimals, table);
  SpoolReader lines(text);
  std::string record;
  uint64_t number = 0, began = 0;
  const auto flush = [&] { return record.empty() ? absl::OkStatus() : reader.On(record, began); };
  while (const std::optional<std::string_view> whole = lines.NextLine()) {
    ++number;
    if (whole->size() + record.size() > kRecordBytesMax)
      return Unreadable("line ", number, ": a record is larger than 1 MiB");
    for (std::string_view line = Trim(*whole); !line.empty();) {
      std::string_view next = TakeRecord(&line);
      // Some banks break a long text without saying so. The control totals show where that was a damaged record instead.
      const bool broken_text = record.starts_with("16,") && !Listed(next.substr(0, 3), kBeginnings);
      if (Take(&next, "88,") || broken_text) {
        record.append("\n").append(next);
        continue;
      }
      if (absl::Status read = flush(); !read.ok()) return read;
      record = next;
      began = number;
    }
  }
  const absl::Status read = flush();
  return read.ok() ? reader.End() : read;
}

}  // namespace paxledger::files
