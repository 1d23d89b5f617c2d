#include "ledger/paid_for.h"

#include "ledger/encoding.h"

namespace paxledger {
namespace {

constexpr unsigned kNamesLedger = 1;
constexpr unsigned kNamesRecipient = 2;
constexpr unsigned kNamesRecipientLedger = 4;
constexpr unsigned kPaysItself = 8;

}  // namespace

void WritePaidFor(ByteWriter& out, const PaidFor& paid_for) {
  const unsigned flags = (paid_for.ledger.empty() ? 0 : kNamesLedger) |
                         (paid_for.recipient.empty() ? 0 : kNamesRecipient) |
                         (paid_for.recipient_ledger.empty() ? 0 : kNamesRecipientLedger) |
                         (paid_for.is_replaced ? 0 : kPaysItself);
  out.Bytes(paid_for.account);
  out.U8(static_cast<uint8_t>(flags));
  if (flags & kNamesLedger) out.Bytes(paid_for.ledger);
  WriteAmount(out, paid_for.held);
  if (flags & kNamesRecipient) out.Bytes(paid_for.recipient);
  if (flags & kNamesRecipientLedger) out.Bytes(paid_for.recipient_ledger);
}

PaidFor ReadPaidFor(ByteReader& in) {
  PaidFor paid_for;
  paid_for.account = ReadId(in);
  const unsigned flags = in.U8();
  if (flags & kNamesLedger) paid_for.ledger = ReadLedger(in);
  paid_for.held = ReadAmount(in);
  if (flags & kNamesRecipient) paid_for.recipient = ReadId(in);
  if (flags & kNamesRecipientLedger) paid_for.recipient_ledger = ReadLedger(in);
  paid_for.is_replaced = (flags & kPaysItself) == 0;
  const unsigned flags_end = (flags & kNamesRecipient) != 0 ? 2 * kPaysItself : kNamesRecipient;
  if (flags >= flags_end || paid_for.held > kTransferAmountMax) in.Fail();
  return paid_for;
}

}  // namespace paxledger
