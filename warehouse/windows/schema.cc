#include "warehouse/windows/schema.h"

#include <algorithm>

#include "base/json/json_string.h"
#include "base/json/quote_numbers.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"

namespace paxledger::warehouse {
namespace {

using enum ColumnType;

constexpr Column kTransferColumns[] = {
    {"window_number", kInteger},
    {"sequence", kInteger},
    {"ledger"},
    {"id"},
    {"transaction_id"},
    {"leg", kInteger},
    {"type"},
    {"posted", kBoolean},
    {"committed_at", kTime},
    {"debit_ledger"},
    {"debit_account"},
    {"credit_ledger"},
    {"credit_account"},
    {"asset"},
    {"amount", kAmount},
    {"code"},
    {"reference"},
    {"metadata", kJson},
    {"effective_at", kTime},
    {"effective_date", kDate},
    {"concerns", kDate},
    {"follows"},
    {"final", kBoolean},
    {"held_as_one", kBoolean},
    {"subject"},
    {"options", kJson},
    {"shard", kInteger},
    {"leaf_index", kInteger},
    {"transaction_digest"},
    {"name"},
};

constexpr Column kLineColumns[] = {
    {"window_number", kInteger},
    {"sequence", kInteger},
    {"account"},
    {"asset"},
    {"ledger"},
    {"transfer_id"},
    {"committed_at", kTime},
    {"side"},
    {"amount", kAmount},
    {"counterpart_ledger"},
    {"counterpart"},
    {"debits_posted", kAmount},
    {"credits_posted", kAmount},
    {"balance", kAmount},
};

constexpr Column kAccountColumns[] = {
    {"window_number", kInteger},
    {"account"},
    {"version", kInteger},
    {"changed_at", kTime},
    {"asset"},
    {"normal_side"},
    {"status"},
    {"frozen"},
    {"balance_limit"},
    {"overdraft", kAmount},
    {"spending_payment", kAmount},
    {"spending_day", kAmount},
    {"spending_month", kAmount},
    {"low_balance", kAmount},
    {"subject"},
    {"metadata", kJson},
};

constexpr Column kTreeColumns[] = {
    {"shard", kInteger}, {"leaf_index", kInteger}, {"level", kInteger}, {"hash"}, {"pending", kBoolean}};

constexpr Column kCalendarColumns[] = {{"window_number", kInteger},
                                       {"time_zone"},
                                       {"begins_at", kTime},
                                       {"offset_seconds", kInteger},
                                       {"last_date", kDate}};

constexpr Column kAnnotationColumns[] = {
    {"window_number", kInteger}, {"transaction_id"}, {"version", kInteger},
    {"changed_at", kTime},       {"caller"},         {"person"},
    {"annotations", kJson},
};

void AppendCopyText(std::string* out, std::string_view text) {
  for (const char c : text) {
    if (c == '\\') {
      out->append("\\\\");
    } else if (c == '\n') {
      out->append("\\n");
    } else if (c == '\r') {
      out->append("\\r");
    } else if (c == '\t') {
      out->append("\\t");
    } else if (c == '\0') {
      out->append("\xef\xbf\xbd");  // U+FFFD, because PostgreSQL cannot store a zero byte in text
    } else {
      out->push_back(c);
    }
  }
}

/// PostgreSQL stores the escape of a zero byte in JSON, but then fails every query that looks into the column.
std::string WithoutZeroEscapes(std::string_view json) {
  std::string text(json);
  for (size_t at = text.find('\\'); at != std::string::npos; at = text.find('\\', at + 2)) {
    if (text.compare(at + 1, 5, "u0000") == 0) text.replace(at + 2, 4, "fffd");
  }
  return text;
}

/// Likewise, a number that `numeric` cannot hold fails every cast to jsonb. No metadata reaches that with an exponent of four digits.
bool MayExceedNumeric(std::string_view number) {
  const size_t digits = number.find_first_not_of("eE+-0", number.find_first_of("eE"));
  return digits != std::string_view::npos && number.size() - digits > 4;
}

}  // namespace

const std::array<TableSchema, kTableCount>& Tables() {
  static constexpr std::array<TableSchema, kTableCount> kTables = {{
      {"transfers", kTransferColumns, "ledger, id"},
      {"statement_lines", kLineColumns, "account, sequence"},
      {"account_changes", kAccountColumns, "account, version"},
      {"tree_hashes", kTreeColumns, ""},
      {"calendars", kCalendarColumns, "window_number, begins_at"},
      {"annotation_changes", kAnnotationColumns, "transaction_id, version"},
  }};
  return kTables;
}

void RowWriter::BeginValue() {
  if (format_ == RowFormat::kCopyText) return;
  text_.push_back(next_ == 0 ? '{' : ',');
  text_.push_back('"');
  text_.append(columns_[next_].name);
  text_.push_back('"');
  text_.push_back(':');
}

RowWriter& RowWriter::EndValue() {
  if (++next_ < columns_.size()) {
    if (format_ == RowFormat::kCopyText) text_.push_back('\t');
    return *this;
  }
  text_.append(format_ == RowFormat::kCopyText ? "\n" : "}\n");
  next_ = 0;
  ++rows_;
  return *this;
}

RowWriter& RowWriter::Null() {
  BeginValue();
  text_.append(format_ == RowFormat::kCopyText ? "\\N" : "null");
  return EndValue();
}

RowWriter& RowWriter::Text(std::string_view text) {
  if (text.empty()) return Null();
  BeginValue();
  (format_ == RowFormat::kCopyText ? AppendCopyText : AppendJsonString)(&text_, text);
  return EndValue();
}

RowWriter& RowWriter::Plain(std::string_view text) {
  if (text.empty()) return Null();
  BeginValue();
  if (format_ == RowFormat::kNdjson) text_.push_back('"');
  text_.append(text);
  if (format_ == RowFormat::kNdjson) text_.push_back('"');
  return EndValue();
}

RowWriter& RowWriter::Integer(uint64_t number) {
  BeginValue();
  AppendUint64(&text_, number);
  return EndValue();
}

RowWriter& RowWriter::Signed(int64_t number) {
  BeginValue();
  AppendInt64(&text_, number);
  return EndValue();
}

RowWriter& RowWriter::Money(Uint128 amount) {
  BeginValue();
  if (format_ == RowFormat::kNdjson) text_.push_back('"');
  AppendAmount(&text_, amount);
  if (format_ == RowFormat::kNdjson) text_.push_back('"');
  return EndValue();
}

RowWriter& RowWriter::Flag(bool flag) {
  BeginValue();
  text_.append(flag ? "true" : "false");
  return EndValue();
}

RowWriter& RowWriter::Json(std::string_view json) {
  if (json.empty()) return Null();
  BeginValue();
  if (format_ == RowFormat::kCopyText) {
    AppendCopyText(&text_, WithoutZeroEscapes(QuoteNumbers(json, MayExceedNumeric)));
    return EndValue();
  }
  // Metadata is kept as the client wrote it. A line break in valid JSON is only white space.
  const auto begin = static_cast<std::ptrdiff_t>(text_.size());
  text_.append(json);
  std::replace_if(text_.begin() + begin, text_.end(), [](char c) { return c == '\n' || c == '\r'; }, ' ');
  return EndValue();
}

void RowWriter::Clear() {
  text_.clear();
  rows_ = 0;
}

}  // namespace paxledger::warehouse
