#include "txn/shard/notice.h"

#include "base/json/json_member.h"
#include "base/text/fields.h"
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

EventType EventTypeOf(TransferType type) {
  switch (type) {
    case TransferType::kPayment:
    case TransferType::kCapture:
      return EventType::kPayment;
    case TransferType::kHold:
      return EventType::kHold;
    case TransferType::kVoid:
    case TransferType::kExpiry:
      return EventType::kHoldReleased;
    case TransferType::kRefund:
      return EventType::kRefund;
    case TransferType::kRefundReversal:
      return EventType::kRefundReversed;
    case TransferType::kScheduled:
      return EventType::kPlan;
    case TransferType::kScheduledVoid:
      return EventType::kPlanVoided;
    case TransferType::kAdjustment:
      return EventType::kHoldAdjusted;
  }
  return EventType::kPayment;
}

void AddRowEvent(JsonFields& row, const RowEvent& event) {
  row.Number("event_type", static_cast<int>(event.type)).Text("event_ledger", event.ledger);
}

std::optional<RowEvent> RowEventIn(std::string_view row) {
  JsonDocument document;
  if (!row.starts_with(R"({"event_type":)") || !document.Parse(row).ok()) return std::nullopt;
  const uint64_t type = ParseUint64(JsonMemberText(document.root(), "event_type")).value_or(0);
  if (type > static_cast<uint64_t>(kLastEventType)) return std::nullopt;
  RowEvent event{std::string(JsonMemberText(document.root(), "event_ledger")), static_cast<EventType>(type)};
  if (!IsAboutApproval(event.type) || event.ledger.empty()) return std::nullopt;
  return event;
}

void WriteNotice(ByteWriter& out, const Notice& notice) {
  out.U8(static_cast<uint8_t>(notice.type));
  for (const std::string* text :
       {&notice.id, &notice.debit_account, &notice.credit_account, &notice.asset, &notice.record})
    out.Bytes(*text);
  for (Amount amount : {notice.amount, notice.totals.debits_posted, notice.totals.credits_posted})
    WriteAmount(out, amount);
  out.Varint(static_cast<uint64_t>(notice.expires_at.value));
  out.U8(static_cast<uint8_t>(notice.normal_side));
  WriteDecision(out, notice.decision);
}

Notice ReadNotice(ByteReader& in) {
  const auto type = static_cast<EventType>(in.U8());
  if ((type < EventType::kRefused || type > EventType::kPeriodClosed) && !IsAboutApproval(type) &&
      type != EventType::kAnnotated) {
    in.Fail();
    return {};
  }
  Notice notice{type, std::string(in.Bytes())};
  notice.debit_account = ReadKeyOrNone(in);
  notice.credit_account = ReadKeyOrNone(in);
  notice.asset = in.Bytes();
  notice.record = in.Bytes();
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
