#include "ledger/rules.h"

#include "base/limits.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr unsigned kIsClosed = 1;
constexpr unsigned kByReference = 2;
constexpr unsigned kByAmount = 4;
constexpr unsigned kKeepsRefused = 8;
constexpr unsigned kHasChart = 16;

}  // namespace

LedgerRules ForOtherShards(const LedgerRules& rules) {
  LedgerRules few;
  few.version = rules.version;
  few.closed_through = rules.closed_through;
  few.search.refused = rules.search.refused;
  few.calendar.day_us = rules.calendar.day_us;
  if (rules.closed_through.has_value()) {
    const Date last = *rules.closed_through;
    few.calendar.shifts = {{last, rules.calendar.EndOf(last).value - few.calendar.EndOf(last).value}};
  }
  return few;
}

void WriteLedgerRules(ByteWriter& out, const LedgerRules& rules) {
  const SearchRules& search = rules.search;
  out.Varint(rules.version);
  out.U8(static_cast<uint8_t>((rules.closed_through.has_value() ? kIsClosed : 0) |
                              (search.reference ? kByReference : 0) | (search.amount ? kByAmount : 0) |
                              (search.refused ? kKeepsRefused : 0) |
                              (rules.chart_version != 0 ? kHasChart : 0)));
  if (rules.closed_through.has_value()) WriteDate(out, *rules.closed_through);
  out.Varint(search.metadata.size());
  for (const std::string& name : search.metadata) out.Bytes(name);
  WriteCalendar(out, rules.calendar);
  if (rules.chart_version == 0) return;
  out.Varint(rules.chart_version);
  WriteChart(out, rules.chart);
}

LedgerRules ReadLedgerRules(ByteReader& in) {
  LedgerRules rules;
  rules.version = in.Varint();
  const unsigned flags = in.U8();
  if (flags & kIsClosed) rules.closed_through = ReadDate(in);
  rules.search.reference = (flags & kByReference) != 0;
  rules.search.amount = (flags & kByAmount) != 0;
  rules.search.refused = (flags & kKeepsRefused) != 0;
  const uint64_t names = in.Varint();
  if (flags >= 2 * kHasChart || names > limits::kSearchedMembersMax) in.Fail();
  for (uint64_t i = 0; i < names && in.ok(); ++i) {
    const std::string& name = rules.search.metadata.emplace_back(in.Bytes());
    if (name.empty() || name.size() > limits::kIdBytesMax) in.Fail();
  }
  rules.calendar = ReadCalendar(in);
  if ((flags & kHasChart) == 0) return rules;
  rules.chart_version = in.Varint();
  if (rules.chart_version == 0) in.Fail();
  rules.chart = ReadChart(in);
  return rules;
}

}  // namespace paxledger
