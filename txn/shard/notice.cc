#include "txn/shard/notice.h"

#include "ledger/encoding.h"
#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

std::string ReadKeyOrNone(ByteReader& in) {
  const std::string_view key = in.Bytes();
  if (!key.empty() && key.find('\0') == std::string_view::npos) in.Fail();
  return std::string(key);
}

}  // namespace

EventType EventTypeOf(TransferKind kind) {
  switch (kind) {
    case TransferKind::kMove:
    case TransferKind::kPost:
      return EventType::kPayment;
    case TransferKind::kHold:
      return EventType::kHold;
    case TransferKind::kVoid:
    case TransferKind::kExpire:
      return EventType::kHoldReleased;
    case TransferKind::kReverse:
      return EventType::kRefund;
    case TransferKind::kPlan:
      return EventType::kPlan;
    case TransferKind::kCancel:
      return EventType::kPlanVoided;
    case TransferKind::kAdjust:
      return EventType::kHoldAdjusted;
  }
  return EventType::kPayment;
}

void WriteNotice(ByteWriter& out, const Notice& notice) {
  out.U8(static_cast<uint8_t>(notice.type));
  for (const std::string* text :
       {&notice.id, &notice.debit_account, &notice.credit_account, &notice.asset, &notice.period})
    out.Bytes(*text);
  for (Amount amount : {notice.amount, notice.totals.debits_posted, notice.totals.credits_posted})
    WriteAmount(out, amount);
  out.Varint(static_cast<uint64_t>(notice.expires_at.value));
  out.U8(static_cast<uint8_t>(notice.normal_side));
  WriteDecision(out, notice.decision);
}

Notice ReadNotice(ByteReader& in) {
  const uint8_t type = in.U8();
  if (type < static_cast<uint8_t>(EventType::kRefused) ||
      type > static_cast<uint8_t>(EventType::kPeriodClosed)) {
    in.Fail();
    return {};
  }
  Notice notice{static_cast<EventType>(type), std::string(in.Bytes())};
  notice.debit_account = ReadKeyOrNone(in);
  notice.credit_account = ReadKeyOrNone(in);
  notice.asset = in.Bytes();
  notice.period = in.Bytes();
  for (Amount* amount : {&notice.amount, &notice.totals.debits_posted, &notice.totals.credits_posted})
    *amount = ReadAmount(in);
  notice.expires_at = LogTime{ReadTime(in)};
  const uint8_t side = in.U8();
  if (side > 1) in.Fail();
  notice.normal_side = side == 0 ? Side::kDebit : Side::kCredit;
  notice.decision = ReadDecision(in);
  return notice;
}

}  // namespace paxledger
