#include "files/formats/table.h"

#include <utility>

#include "base/bytes.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"

namespace paxledger::files {

Cells Entry::Header() {
  return {"amount",   "currency",     "date", "value-date", "reference", "end-to-end-id", "bank-id",
          "batch-id", "counterparty", "text", "code",       "state",     "account"};
}

absl::Status Table::Add(const Record& record) {
  constexpr uint64_t kAboveAndBelow = 1000;
  const auto beyond = [&](uint64_t bound, std::string_view of) {
    return Unreadable("line ", record.line, ": more than ", bound, of);
  };
  if (++size_ > kRowsMax + kAboveAndBelow) return beyond(kRowsMax, " rows; split the file");
  if (record.cells.size() > kColumnsMax) return beyond(kColumnsMax, " fields");
  item_.clear();
  ByteWriter out(&item_);
  out.Varint(record.line);
  out.Varint(record.statement);
  out.U8(record.reversal);
  out.U8(record.unended);
  out.U8(record.has_only_value_date ? 1 : 0);
  out.Bytes(record.kinds);
  out.Bytes(record.element);
  out.Bytes(record.batch_total);
  out.Varint(record.cells.size());
  for (const std::string& cell : record.cells) {
    if (cell.size() > kFieldBytesMax) return beyond(kFieldBytesMax, " bytes in a field");
    out.Bytes(Trim(cell));
  }
  if (item_.size() > kRecordBytesMax) return beyond(kRecordBytesMax, " bytes in a row");
  records_.AppendItem(item_);
  return records_.status();
}

absl::Status Table::Add(Entry entry) {
  Statement& statement = statements.back();
  const Number amount = Number::Parse(entry.amount).value_or(Number());
  if (entry.state == "booked") {
    statement.moved = statement.moved.value_or(Number()) + amount;
    statement.countings[0].Add(amount);
  }
  statement.countings[1].Add(amount);
  for (std::string* id : {&entry.reference, &entry.end_to_end_id, &entry.bank_id, &entry.batch_id}) {
    if (Listed(Key(*id), "nonref notprovided")) id->clear();
  }
  if (entry.reference.empty()) entry.reference = entry.end_to_end_id;
  if (entry.currency.empty()) entry.currency = statement.currency;
  const bool has_only_value_date = entry.date.empty();
  if (has_only_value_date) entry.date = entry.value_date;
  return Add(Record{entry.line,
                    {entry.amount, entry.currency, entry.date, entry.value_date, entry.reference,
                     entry.end_to_end_id, entry.bank_id, entry.batch_id, entry.counterparty, entry.text,
                     entry.code, entry.state, statement.account},
                    std::string(1, entry.amount_kind),
                    entry.element,
                    statements.size() - 1,
                    entry.reversal,
                    false,
                    has_only_value_date,
                    entry.batch_total});
}

absl::Status Table::Begin(Claims claims) {
  if (statements.size() == kStatementsMax)
    return Unreadable("line ", claims.line, ": more than ", kStatementsMax, " statements; split the file");
  claims.moved = Number();
  claims.countings.resize(2);
  statements.push_back({std::move(claims)});
  return absl::OkStatus();
}

void Table::Load(std::string_view item, Record* record) const {
  ByteReader in(item);
  record->line = in.Varint();
  record->statement = in.Varint();
  record->reversal = in.U8() != 0;
  record->unended = in.U8() != 0;
  record->has_only_value_date = in.U8() != 0;
  record->kinds = in.Bytes();
  record->element = in.Bytes();
  record->batch_total = in.Bytes();
  record->cells.resize(in.Varint());
  for (std::string& cell : record->cells) cell = in.Bytes();
  if (record->reversal && statements[record->statement].reversals_turned)
    record->cells[0] = (-*Number::Parse(record->cells[0])).Text();
}

void Table::ForEach(absl::FunctionRef<bool(Record&, uint64_t)> each) const {
  SpoolReader reader(records_);
  Record record;
  for (uint64_t position = 0; const std::optional<std::string_view> item = reader.NextItem();
       position = reader.offset()) {
    Load(*item, &record);
    if (!each(record, position)) return;
  }
}

Record Table::At(uint64_t position) const {
  Record record;
  Load(records_.ItemAt(position), &record);
  return record;
}

std::vector<Record> Table::First(size_t count) const {
  std::vector<Record> records;
  ForEach([&](Record& record, uint64_t position) {
    records.push_back(record);
    return records.size() < count && position < kRecordBytesMax;
  });
  return records;
}

}  // namespace paxledger::files
