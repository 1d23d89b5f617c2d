#include "ledger/group_totals.h"

#include "ledger/encoding.h"

namespace paxledger {

void WriteWideAmount(ByteWriter& out, const WideAmount& amount) {
  const bool negative = IsNegative(amount);
  const WideAmount size = negative ? WideAmount{} - amount : amount;
  out.Varint(size.high << 1 | (negative ? 1 : 0));
  WriteAmount(out, size.low);
}

WideAmount ReadWideAmount(ByteReader& in) {
  const uint64_t head = in.Varint();
  const WideAmount size(head >> 1, ReadAmount(in));
  if (head == 1 && size.low == 0) in.Fail();  // a second encoding of zero
  return (head & 1) != 0 ? WideAmount{} - size : size;
}

void WriteGroupTotals(ByteWriter& out, const GroupTotals& totals) {
  out.Varint(totals.accounts);
  for (const WideAmount& sum : {totals.debits_posted, totals.credits_posted, totals.debits_pending,
                                totals.credits_pending, totals.debit_balances})
    WriteWideAmount(out, sum);
}

GroupTotals ReadGroupTotals(ByteReader& in) {
  return {in.Varint(),        ReadWideAmount(in), ReadWideAmount(in),
          ReadWideAmount(in), ReadWideAmount(in), ReadWideAmount(in)};
}

}  // namespace paxledger
