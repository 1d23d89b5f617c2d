#include "api/v1/accounts/code_totals.h"

#include <iterator>

#include "base/limits.h"
#include "base/text/utf8.h"
#include "ledger/encoding.h"
#include "txn/context/node_values.h"
#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

constexpr unsigned kHasAfterCode = 1;
constexpr unsigned kHasLastLine = 2;
constexpr unsigned kHasLaterCodes = 4;

std::string ReadCursorCode(ByteReader& in) {
  const std::string_view code = in.Bytes();
  for (std::string_view rest = code; !rest.empty() && in.ok(); rest.remove_prefix(Utf8Sequence(rest))) {
    if (Utf8Sequence(rest) == 0) in.Fail();
  }
  if (!HasUpTo(limits::kCodeCharactersMax, code)) in.Fail();
  return std::string(code);
}

}  // namespace

void CodeTotals::Add(const StatementLine& line, PreferredCode preferred) {
  last_line = {
      line.date.value_or(kDateMin), line.line.key, {line.line.debits_after, line.line.credits_after}};
  const std::string& original = line.original->code;
  // An undone chargeback must cancel the chargeback, and not count as another sale.
  const std::string& own = line.code.empty() ? line.original->latest_code : line.code;
  const bool takes_original = preferred == PreferredCode::kOriginal ? !original.empty() : own.empty();
  const std::string& code = takes_original ? original : own;
  if (after_code.has_value() && code <= *after_code) return;
  CodeTotal& total = rows[code];
  ++total.lines;
  (line.line.side == Side::kDebit ? total.sums.debits : total.sums.credits) += line.line.amount;
  if (rows.size() <= kCodesMax) return;
  // The last code of a full page can only get smaller, so a code that is dropped never comes back with a partial sum.
  rows.erase(std::prev(rows.end()));
  has_later_codes = true;
}

CodeTotals CodeTotals::NextPass() const { return {cut, edition, rows.rbegin()->first}; }

std::string CodeTotals::Encode() const {
  std::string bytes;
  ByteWriter out(&bytes);
  out.Varint(static_cast<uint64_t>(cut.value));
  out.U64(edition);
  out.U8(static_cast<uint8_t>((after_code.has_value() ? kHasAfterCode : 0) |
                              (last_line.has_value() ? kHasLastLine : 0) |
                              (has_later_codes ? kHasLaterCodes : 0)));
  if (after_code.has_value()) out.Bytes(*after_code);
  if (last_line.has_value()) {
    WriteDate(out, last_line->date);
    node_values::WriteLineKey(out, last_line->key);
    WriteAmount(out, last_line->totals.debits);
    WriteAmount(out, last_line->totals.credits);
  }
  for (const auto& [code, total] : rows) {
    out.Bytes(code);
    out.Varint(total.lines);
    WriteAmount(out, total.sums.debits);
    WriteAmount(out, total.sums.credits);
  }
  return bytes;
}

std::optional<CodeTotals> CodeTotals::Decode(std::string_view bytes) {
  ByteReader in(bytes);
  CodeTotals totals{LogTime{ReadTime(in)}, in.U64()};
  const unsigned flags = in.U8();
  if ((flags & kHasAfterCode) != 0) totals.after_code = ReadCursorCode(in);
  if ((flags & kHasLastLine) != 0)
    totals.last_line = {ReadDate(in), node_values::ReadLineKey(in), {ReadAmount(in), ReadAmount(in)}};
  totals.has_later_codes = (flags & kHasLaterCodes) != 0;
  while (in.ok() && in.remaining() > 0 && totals.rows.size() < kCodesMax) {
    const std::string code = ReadCursorCode(in);
    const CodeTotal total{in.Varint(), {ReadAmount(in), ReadAmount(in)}};
    if (!totals.rows.emplace(code, total).second) in.Fail();
  }
  if (!in.AtEnd() || flags >= 2 * kHasLaterCodes || totals.cut == LogTime{} ||
      (totals.has_later_codes && totals.rows.size() < kCodesMax))
    return std::nullopt;
  return totals;
}

}  // namespace paxledger
