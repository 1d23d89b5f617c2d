#include "ledger/paid_for.h"

#include "ledger/encoding.h"

namespace paxledger {

void WritePaidFor(ByteWriter& out, const PaidFor& paid_for) {
  out.Bytes(paid_for.account);
  out.U8(paid_for.ledger.empty() ? 0 : 1);
  if (!paid_for.ledger.empty()) out.Bytes(paid_for.ledger);
  WriteAmount(out, paid_for.held);
}

PaidFor ReadPaidFor(ByteReader& in) {
  PaidFor paid_for;
  paid_for.account = ReadId(in);
  const uint8_t has_ledger = in.U8();
  if (has_ledger == 1) paid_for.ledger = ReadLedger(in);
  paid_for.held = ReadAmount(in);
  if (has_ledger > 1 || paid_for.held > kTransferAmountMax) in.Fail();
  return paid_for;
}

}  // namespace paxledger
