#include "audit/fold/journal_format.h"

#include <algorithm>
#include <cstring>
#include <optional>
#include <utility>

#include "audit/fold/payments/fee_leg.h"

namespace paxledger::audit {
namespace {

constexpr uint8_t kPageVersion = 1;
constexpr uint8_t kValueVersion = 1;
constexpr uint8_t kCommandVersion = 1;
constexpr uint8_t kCommandWithSender = 2;
constexpr uint8_t kCommandWithDecline = 3;
constexpr uint8_t kCommandWithForcedLimit = 4;
constexpr uint8_t kBodyVersion = 1;
constexpr uint8_t kDerivedBodyVersion = 2;
constexpr uint8_t kAccountVersion = 1;
constexpr uint8_t kRowVersion = 2;
constexpr uint8_t kMachineOfNothing = 0;
constexpr uint8_t kAttachment = 255;  // names the author of the next command
constexpr uint8_t kMachineOfTransactions = 1;
constexpr uint8_t kPeriodVersion = 1;
constexpr uint64_t kTransfersMax = 4000;
constexpr uint64_t kPlanTriesMax = 1 << 24;

Amount ReadAmount(ByteReader& in) {
  const uint8_t n = in.U8();
  if (n > sizeof(Amount)) in.Fail();
  const std::string_view raw = in.Raw(in.ok() ? n : 0);
  if (!raw.empty() && raw.back() == 0) in.Fail();
  Amount amount = 0;
  std::memcpy(&amount, raw.data(), raw.size());  // little-endian machines only, as base/bytes.cc asserts
  return amount;
}

int64_t ReadTime(ByteReader& in) {
  const uint64_t us = in.Varint();
  if (us > static_cast<uint64_t>(kTimeMaxUs)) in.Fail();
  return in.ok() ? static_cast<int64_t>(us) : 0;
}

LimitRule ReadLimit(ByteReader& in, unsigned bits) {
  if (bits > 2) in.Fail();
  return in.ok() ? static_cast<LimitRule>(bits) : LimitRule::kNone;
}

std::string_view ReadSubject(ByteReader& in) {
  const std::string_view subject = in.Bytes();
  in.Bytes();  // the sealed text
  return subject;
}

Boxed<Thresholds> ReadAccountExtras(ByteReader& in, std::string_view* subject) {
  const uint64_t has = in.Varint();
  if (has == 0 || has > 31) in.Fail();
  Thresholds thresholds;
  if (has & 1) thresholds.payment = ReadAmount(in);
  if (has & 2) thresholds.day = ReadAmount(in);
  if (has & 4) thresholds.month = ReadAmount(in);
  if (has & 8) thresholds.low_balance = ReadAmount(in);
  if (has & 16) *subject = ReadSubject(in);
  return Boxed(thresholds);
}

// --- bodies ---------------------------------------------------------------------------------------------------------

void ReadConditions(ByteReader& in, BodyTransfer* t) {
  const uint64_t count = in.Varint();
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    t->condition_accounts.push_back(in.Bytes());
    in.U8();
    ReadAmount(in);
  }
}

void ReadSpecial(ByteReader& in, BodyTransfer* t) {
  unsigned special = in.U8();
  t->kind = special == 0 ? TransferKind::kAdjust : static_cast<TransferKind>(special & 7);
  if (special == 0) special = in.U8();
  t->up_to = (special & 8) != 0;
  t->keeps_rest = (special & 16) != 0;
  if (t->kind == TransferKind::kHold) t->timeout_us = ReadTime(in);
  if (t->kind >= TransferKind::kPost && t->kind != TransferKind::kPlan) t->of = in.Bytes();
  if (special & 32) t->debit_ledger = in.Bytes();
  if (special & 64) t->credit_ledger = in.Bytes();
  if (special & 128) ReadConditions(in, t);
}

void ReadSettlementRequest(ByteReader& in, BodySettlement* terms) {
  terms->until_us = ReadTime(in);
  terms->reserve_denominator = in.Varint();
  if (terms->reserve_denominator != 0) {
    terms->reserve_numerator = in.Varint();
    terms->reserve_window_us = ReadTime(in);
  }
  if (terms->until_us == 0 || terms->reserve_numerator > terms->reserve_denominator) in.Fail();
}

/// What follows the requested transfer. A settlement of 0 is never a hold.
void ReadSettled(ByteReader& in, BodyTransfer* t) {
  BodySettlement& terms = t->settlement.Edit();
  terms.max_amount = std::exchange(t->amount, ReadAmount(in));
  if (t->amount == 0) t->kind = TransferKind::kMove;
  if (in.U8() != 0) terms.recorded_amount = ReadAmount(in);
  SettledFigures& figures = terms.figures;
  if (in.U8() != 0) {
    figures.previous = in.Bytes();
    figures.after_us = ReadTime(in);
  }
  const bool is_negative = in.U8() != 0;
  figures.brought_forward = ReadAmount(in);
  if (is_negative) figures.brought_forward = WideAmount{} - figures.brought_forward;
  for (Amount* amount : {&figures.credits, &figures.debits, &figures.reserved}) *amount = ReadAmount(in);
  for (uint64_t failed = in.Varint(); failed > 0 && in.ok(); --failed) {
    const std::string_view id = in.Bytes();
    figures.failed.emplace_back(id, ReadAmount(in));
  }
  if (terms.fee_account.empty()) return;
  figures.fee = ReadAmount(in);
  if (terms.recorded_amount.has_value()) terms.recorded_fee = ReadAmount(in);
}

void ReadPayoutRules(ByteReader& in, BodySettlement* terms) {
  constexpr std::string_view kRoundings[] = {"half_up", "half_even", "down", "up"};
  terms->reserves_net = in.U8() != 0;
  terms->min_amount = ReadAmount(in);
  if (in.U8() == 0) return;
  terms->fee_account = in.Bytes();
  BodyRate& fee = terms->fee;
  for (Amount* amount : {&fee.numerator, &fee.denominator, &fee.fixed, &fee.min, &fee.max})
    *amount = ReadAmount(in);
  const uint8_t rounding = in.U8();
  if (rounding >= std::size(kRoundings) || fee.denominator == 0 || fee.denominator >> 127 != 0)
    return in.Fail();
  fee.round = kRoundings[rounding];
}

void ReadReplacedAccounts(ByteReader& in, BodyTransfer* t) {
  t->paid_for_account = in.Bytes();
  const unsigned flags = in.U8();
  if (flags & 1) t->paid_for_ledger = in.Bytes();
  t->paid_for_held = ReadAmount(in);
  if (flags & 2) t->received_for_account = in.Bytes();
  if (flags & 4) t->received_for_ledger = in.Bytes();
  t->is_payer_replaced = (flags & 8) == 0;
}

void ReadTransferExtras(ByteReader& in, BodyTransfer* t) {
  const uint64_t has = in.Varint();
  if (has == 0 || has >= 1 << 28) in.Fail();
  if (has & 1) t->paid = ReadAmount(in);
  if (has & 2) t->effective_on = ReadDay(in);
  if (has & 4) ReadDay(in);  // that it concerns
  if (has & 8) t->execute_on = ReadDay(in);
  if (has & 16) t->retry_until = ReadDay(in);
  if (has & 32) {
    t->plan = in.Bytes();
    t->plan_try = in.Varint();
    if (t->plan_try == 0 || t->plan_try > kPlanTriesMax) in.Fail();
  }
  if (has & 64) in.Varint();  // the notice of a hold
  if (has & 128) t->subject = ReadSubject(in);
  t->force = (has & 1 << 8) != 0;
  t->over_capture = (has & 1 << 9) != 0;
  t->as_one = (has & 1 << 10) != 0;
  if (has & 1 << 11) ReadAmount(in);  // the minimum balance
  if (has & 1 << 12) t->expected = ReadAmount(in);
  if (has & 1 << 13) t->new_timeout_us = ReadTime(in);
  if (has & 1 << 14) {
    t->payment = in.Bytes();
    t->payment_amount = ReadAmount(in);
  }
  if (has & 1 << 15) {
    t->reopens_until_us = in.I64();
    in.Bytes();  // the leg that it is drawn for
  }
  if (has & 1 << 16) ReadAmount(in);  // the source's maximum, which the auditor takes from the order
  if (has & 1 << 17) ReadReplacedAccounts(in, t);
  t->over_refund = (has & 1 << 18) != 0;
  if (has & 1 << 19) t->name = in.Bytes();
  if (has & 1 << 21) in.U8();  // how far the source may be drawn, which the auditor takes from the order
  if (has & 1 << 22) ReadSettlementRequest(in, &t->settlement.Edit());
  if (has & 1 << 23) {
    t->of_settlement = in.Bytes();
    t->settled_side = in.U8() == 0 ? Side::kDebit : Side::kCredit;
  }
  if (has & 1 << 24) {
    const uint8_t role = in.U8();
    t->is_declared = true;
    t->customer_sign = role == 1 ? 1 : (role == 2 ? -1 : 0);
  }
  if (has & 1 << 25) ReadPayoutRules(in, &t->settlement.Edit());
  t->advice = (has & 1 << 26) != 0;
  t->of_advice = (has & 1 << 27) != 0;
}

/// What the digest of a derived transaction covers, after its ledger and id.
void ReadRequest(ByteReader& in, Body* body) {
  if (in.U8() != 0) in.Bytes();  // the action, and the transaction that it acts on
  body->request = in.Bytes();
  for (uint64_t shards = in.Varint(); shards > 0 && in.ok(); --shards) in.Varint();
}

void ReadGuards(ByteReader& in, Body* body) {
  ReadAmount(in);
  ReadAmount(in);
  for (uint64_t guards = in.Varint(); guards > 0 && in.ok(); --guards) {
    const uint8_t kind = in.U8();
    const uint64_t shard = in.Varint();
    RowGuard guard{in.Bytes()};
    guard.shard = shard;
    guard.has_expired = in.U8() == 4;
    guard.held = ReadAmount(in);
    guard.captured = ReadAmount(in);
    if (kind == 0) body->guards.push_back(guard);
    if (kind == 6) body->set_shares.push_back(guard);
  }
}

void ReadTransfer(ByteReader& in, Body* body) {
  BodyTransfer& t = body->transfers.emplace_back();
  t.debit_ledger = body->ledger;
  t.credit_ledger = body->ledger;
  const unsigned flags = in.U8();
  t.debit_account = in.Bytes();
  t.credit_account = in.Bytes();
  t.amount = ReadAmount(in);
  if (flags & 1) in.Bytes();  // an id of its own
  if (flags & 2) t.asset = in.Bytes();
  if (flags & 4) t.effective_at_us = in.I64();
  if (flags & 8) t.code = in.Bytes();
  if (flags & 16) t.reference = in.Bytes();
  if (flags & 32) t.metadata = in.Bytes();
  if (flags & 64) ReadSpecial(in, &t);
  if (flags & 128) ReadTransferExtras(in, &t);
}

/// The body ends its command.
void ReadBodyOf(ByteReader& in, std::string_view command, Command* to) {
  const std::string_view body = command.substr(command.size() - in.remaining());
  if (!ReadBody(in.Raw(body.size()), &to->body)) in.Fail();
  to->ledger = to->body.ledger;
  to->id = to->body.id;
}

// --- commands -------------------------------------------------------------------------------------------------------

void ReadTry(ByteReader& in, Command* to) {
  to->digest = Digest::FromRaw(in.Raw(32));
  to->attempt = in.Varint();
}

void ReadKey(ByteReader& in, Command* to) {
  to->ledger = in.Bytes();
  to->id = in.Bytes();
}

void ReadParticipants(ByteReader& in, Command* to) {
  const uint64_t count = in.Varint();
  uint64_t next = 0;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    next += in.Varint();
    to->participants.push_back(ShardId{static_cast<uint32_t>(next++)});
  }
}

void SkipFigures(ByteReader& in) {
  in.I64();  // when it was refused
  in.U8();   // the side
  in.U8();   // the bound
  ReadAmount(in);
  ReadAmount(in);
  in.I64();  // when the bound is reset
  ReadDay(in);
}

Decision ReadDecision(ByteReader& in) {
  constexpr uint8_t kCommittedWithAmount = 5;
  constexpr uint8_t kRefusedWithFigures = 6;
  Decision decision;
  uint8_t kind = in.U8();
  const bool has_figures = kind == kRefusedWithFigures;
  if (has_figures) kind = static_cast<uint8_t>(DecisionKind::kRefused);
  if (kind == 0 || kind > kCommittedWithAmount) in.Fail();
  if (!in.ok()) return decision;
  decision.kind = kind == kCommittedWithAmount ? DecisionKind::kCommitted : static_cast<DecisionKind>(kind);
  if (decision.kind == DecisionKind::kCommitted) decision.committed_at_us = ReadTime(in);
  if (kind == kCommittedWithAmount) decision.amount = ReadAmount(in);
  if (decision.kind == DecisionKind::kRefused) {
    decision.refusal = in.U8();
    decision.transfer = in.Varint();
  }
  if (has_figures) SkipFigures(in);
  return decision;
}

void ReadOpenAccount(ByteReader& in, Command* to) {
  ReadKey(in, to);
  const unsigned flags = in.U8();
  if (flags > 15) in.Fail();
  to->normal_side = (flags & 1) != 0 ? Side::kCredit : Side::kDebit;
  to->settings.limit = ReadLimit(in, flags >> 1 & 3);
  to->asset = in.Bytes();
  to->settings.overdraft = ReadAmount(in);
  to->metadata = in.Bytes();
  if (flags & 8) to->settings.thresholds = ReadAccountExtras(in, &to->subject);
}

void ReadChangeAccount(ByteReader& in, Command* to) {
  ReadKey(in, to);
  to->version = in.Varint();
  const unsigned flags = in.U8();
  to->settings.limit = ReadLimit(in, flags & 3);
  to->settings.frozen = static_cast<uint8_t>(flags >> 2 & 3);
  to->settings.closed = (flags & 16) != 0;
  to->settings.overdraft = ReadAmount(in);
  to->metadata = in.Bytes();
  if (flags & 32) to->settings.thresholds = ReadAccountExtras(in, &to->subject);
  ReadTime(in);
  if (!to->settings.thresholds->LimitSpending() || in.remaining() == 0) return;
  in.I64();  // when the day and the month began: the calendar says that
  in.I64();
  PostedBefore& before = to->posted_before.emplace();
  before.day = ReadAmount(in);
  before.month = ReadAmount(in);
}

// No row says whether rules came into force, so all that makes a replica pass over them counts here too.
BusinessDays ReadCalendar(ByteReader& in) {
  constexpr int64_t kOffsetUsMax = int64_t{1} << 60;
  BusinessDays days;
  const size_t zone_bytes = in.Bytes().size();
  const uint64_t ends_minute = in.Varint();
  days.day_us = in.I64();
  const uint64_t count = in.Varint();
  if (zone_bytes > 64 || ends_minute >= 1440 || days.day_us < 24 || days.day_us > kDayUs || count > 4096)
    in.Fail();
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    const Day from = ReadDay(in);
    const int64_t offset_us = in.I64();
    if (offset_us < -kOffsetUsMax || offset_us > kOffsetUsMax) in.Fail();
    if (in.ok() && i > 0) {
      const auto& [last_from, last_us] = days.offsets_us.back();
      if (from <= last_from || offset_us + days.day_us < last_us) in.Fail();
    }
    days.offsets_us.emplace_back(from, offset_us);
  }
  return days;
}

FirstCredit ReadFirstCredit(ByteReader& in) {
  const unsigned flags = in.U8();
  FirstCredit opens{std::string(in.Bytes()), (flags & 1) != 0 ? Side::kCredit : Side::kDebit, {}};
  opens.settings.limit = ReadLimit(in, flags >> 1 & 3);
  opens.settings.overdraft = ReadAmount(in);
  if (!in.Bytes().empty() || flags > 7) in.Fail();  // it has neither metadata nor extras
  return opens;
}

/// No shard enforces requirements, but an account that the class opens must meet them (accounting.md rule 11).
void ReadRequirements(ByteReader& in, unsigned flags, ChartClass* read) {
  const std::optional<FirstCredit>& opens = read->opens;
  if ((flags & 8) != 0) {
    read->required_asset = in.Bytes();
    if (read->required_asset.empty() || (opens.has_value() && opens->asset != read->required_asset))
      in.Fail();
  }
  if ((flags & 16) != 0) {
    read->required_limit = ReadLimit(in, in.U8());
    if (opens.has_value() && opens->settings.limit != read->required_limit) in.Fail();
  }
  if ((flags & 32) != 0) {
    const unsigned side = in.U8();
    read->required_side = side == 1 ? Side::kCredit : Side::kDebit;
    if (side > 1 || (opens.has_value() && opens->normal_side != read->required_side)) in.Fail();
  }
}

/// Whether the chart is strict, its fiscal year and its closing code. None of them changes a balance.
void CheckChartHead(ByteReader& in) {
  constexpr unsigned kDaysOfMonth[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  const unsigned flags = in.U8();
  if (flags > 7) in.Fail();
  if ((flags & 2) != 0) {
    const unsigned month = in.U8();
    const unsigned day = in.U8();
    if (month < 1 || month > 12 || day < 1 || day > kDaysOfMonth[month - 1]) in.Fail();
  }
  if ((flags & 4) != 0) {
    const size_t code_bytes = in.Bytes().size();
    if (code_bytes == 0 || code_bytes > 256) in.Fail();
  }
}

WideAmount ReadSignedSum(ByteReader& in) {
  const uint64_t head = in.Varint();
  const WideAmount size(head >> 1, ReadAmount(in));
  return (head & 1) != 0 ? WideAmount{} - size : size;
}

void SkipAssets(ByteReader& in) {
  const uint64_t count = in.Varint();
  for (uint64_t i = 0; i < count && in.ok(); ++i) in.Bytes();
}

bool ReadCommand(std::string_view bytes, Command* to) {
  ByteReader in(bytes);
  const uint8_t version = in.U8();
  const uint8_t kind = in.U8();
  if (kind == 0 || kind > static_cast<uint8_t>(CommandKind::kFence)) return false;
  to->kind = static_cast<CommandKind>(kind);
  if (version == kCommandWithSender && to->kind <= CommandKind::kPrepare) {
    const uint64_t sender = in.Varint();
    if (sender == 0 || sender > UINT16_MAX) return false;
  } else if (version == kCommandWithDecline && to->kind <= CommandKind::kPrepare) {
    in.Varint();  // the sender
    in.U8();      // the reason
    in.Varint();  // the transfer
  } else if (version == kCommandWithForcedLimit && to->kind == CommandKind::kChangeAccount) {
    to->forces_limit = true;
  } else if (version != kCommandVersion) {
    return false;
  }
  switch (to->kind) {
    case CommandKind::kExecute:
      ReadTry(in, to);
      to->not_before_us = ReadTime(in) + 1;
      ReadBodyOf(in, bytes, to);
      break;
    case CommandKind::kPrepare:
      ReadTry(in, to);
      to->not_before_us = ReadTime(in) + 1;
      ReadTime(in);  // the deadline
      ReadParticipants(in, to);
      SkipAssets(in);
      ReadBodyOf(in, bytes, to);
      break;
    case CommandKind::kResolve:
      ReadKey(in, to);
      ReadTry(in, to);
      ReadParticipants(in, to);
      break;
    case CommandKind::kFinish:
      ReadKey(in, to);
      ReadTry(in, to);
      to->decision = ReadDecision(in);
      to->not_before_us = to->decision.committed_at_us;
      break;
    case CommandKind::kClose:
      to->not_before_us = ReadTime(in);
      break;
    case CommandKind::kOpenAccount:
      ReadOpenAccount(in, to);
      break;
    case CommandKind::kChangeAccount:
      ReadChangeAccount(in, to);
      break;
    case CommandKind::kSetRules:
      to->ledger = in.Bytes();
      to->rules = ReadRules(in, bytes);
      break;
    case CommandKind::kFence:
      ReadKey(in, to);
      in.U8();
      ReadTime(in);
      break;
  }
  return in.AtEnd();
}

// --- pages ----------------------------------------------------------------------------------------------------------

void ReadAccountRest(ByteReader& in, AccountRow* row) {
  const unsigned rest = in.U8();
  if (rest > ((rest & 16) != 0 ? 127 : 15)) in.Fail();
  for (int i = 0; (rest & 1) != 0 && i < 6; ++i) ReadAmount(in);  // holds in doubt
  if (rest & 2) in.I64();                                         // the gate
  if (rest & 4) in.U64();                                         // opened as
  std::string_view subject;
  if (rest & 8) row->settings.thresholds = ReadAccountExtras(in, &subject);
  // The windows of spending, which depend on votes that no journal shows.
  for (int window = 0; (rest & 16) != 0 && window < 2; ++window) {
    in.I64();
    in.I64();
    for (int i = 0; i < 3; ++i) ReadAmount(in);
  }
}

bool ReadAccount(std::string_view bytes, AccountRow* row) {
  ByteReader in(bytes);
  if (in.U8() != kAccountVersion) in.Fail();
  const unsigned flags = in.U8();
  row->settings.limit = ReadLimit(in, flags >> 1 & 3);
  row->settings.frozen = static_cast<uint8_t>(flags >> 3 & 3);
  row->settings.closed = (flags & 32) != 0;
  row->asset = in.Bytes();
  row->normal_side = (flags & 1) != 0 ? Side::kCredit : Side::kDebit;
  row->settings.overdraft = ReadAmount(in);
  row->metadata = in.Bytes();
  row->totals.debits_posted = ReadAmount(in);
  row->totals.credits_posted = ReadAmount(in);
  row->totals.debits_pending = ReadAmount(in);
  row->totals.credits_pending = ReadAmount(in);
  ReadAmount(in);  // in doubt
  ReadAmount(in);
  row->version = in.Varint();
  row->opened_at_us = in.I64();
  if (flags & 64) ReadAccountRest(in, row);
  return in.AtEnd();
}

RowPosting ReadPosting(ByteReader& in) {
  RowPosting posting;
  const uint64_t head = in.Varint();
  posting.transfer = head >> 2;
  posting.side = (head & 1) != 0 ? Side::kCredit : Side::kDebit;
  if ((head & 2) != 0) in.Varint();  // how much later an older line was committed
  posting.amount = ReadAmount(in);
  if (in.Varint() != 0) in.Varint();  // the line before it
  posting.debits_posted = ReadAmount(in);
  posting.credits_posted = ReadAmount(in);
  return posting;
}

constexpr size_t kNamedShardBytes = 5;  // a mark and four digits of base 36

std::optional<uint32_t> ShardInName(std::string_view name, char mark) {
  constexpr uint32_t kNamedMax = 1024;
  if (name.size() < kNamedShardBytes || name[name.size() - kNamedShardBytes] != mark) return std::nullopt;
  uint32_t shard = 0;
  for (char c : name.substr(name.size() - kNamedShardBytes + 1)) {
    const bool digit = c >= '0' && c <= '9';
    if (!digit && (c < 'a' || c > 'z')) return std::nullopt;
    shard = shard * 36 + static_cast<uint32_t>(digit ? c - '0' : c - 'a' + 10);
  }
  return shard < kNamedMax ? std::optional(shard) : std::nullopt;
}

ShardId HashedShard(char kind, std::string_view key, uint32_t shards) {
  std::string hashed;
  hashed.reserve(key.size() + 1);
  hashed.push_back(kind);
  hashed.append(key);
  return ShardId{static_cast<uint32_t>(PlacementHash64(hashed) % shards)};
}

}  // namespace

PageHead ReadPageHead(ByteReader& in, PagePart part) {
  PageHead head;
  if (in.U8() != kPageVersion) in.Fail();
  if (in.U8() != static_cast<uint8_t>(part)) in.Fail();
  head.part = part;
  head.cluster_id = in.Bytes();
  head.data_centre = in.Bytes();
  head.shards = static_cast<uint32_t>(in.Varint());
  head.shard = ShardId{static_cast<uint32_t>(in.Varint())};
  head.applied = LogIndex{in.Varint()};
  head.clock_us = ReadTime(in);
  head.journal = Digest::FromRaw(in.Raw(32));
  head.state = Digest::FromRaw(in.Raw(32));
  return head;
}

Rules ReadRules(ByteReader& in, std::string_view whole) {
  Rules rules;
  rules.version = in.Varint();
  const unsigned flags = in.U8();
  if (flags & 1) rules.closed_through = ReadDay(in);
  rules.search = {(flags & 2) != 0, (flags & 4) != 0, (flags & 8) != 0, {}};
  const uint64_t searched = in.Varint();
  if (flags > 31 || searched > 8) in.Fail();
  for (uint64_t i = 0; i < searched && in.ok(); ++i) {
    const size_t name_bytes = rules.search.metadata.emplace_back(in.Bytes()).size();
    if (name_bytes == 0 || name_bytes > 64) in.Fail();
  }
  rules.days = ReadCalendar(in);
  if ((flags & 16) == 0) return rules;
  if (in.Varint() == 0) in.Fail();  // the chart's version
  rules.chart = ReadChartOfAccounts(in, whole);
  return rules;
}

absl::StatusOr<JournalPage> ReadJournalPage(std::string_view bytes) {
  ByteReader in(bytes);
  JournalPage page;
  page.head = ReadPageHead(in, PagePart::kJournal);
  page.first = LogIndex{in.Varint()};
  while (in.ok() && in.remaining() > 0) {
    JournalEntry& entry = page.entries.emplace_back();
    entry.value = in.Bytes();
    entry.row = in.Bytes();
  }
  if (!in.AtEnd()) return absl::DataLossError("a page of the journal cannot be read");
  return page;
}

absl::StatusOr<AccountsPage> ReadAccountsPage(std::string_view bytes) {
  ByteReader in(bytes);
  AccountsPage page;
  page.head = ReadPageHead(in, PagePart::kAccounts);
  page.more = in.U8() != 0;
  while (in.ok() && in.remaining() > 0) {
    AccountRow& row = page.accounts.emplace_back();
    row.key = in.Bytes();
    if (!ReadAccount(in.Bytes(), &row)) in.Fail();
  }
  if (!in.AtEnd()) return absl::DataLossError("a page of accounts cannot be read");
  return page;
}

absl::StatusOr<ClassSumsPage> ReadClassSumsPage(PagePart part, std::string_view bytes) {
  ByteReader in(bytes);
  ClassSumsPage page{ReadPageHead(in, part), LogIndex{in.Varint()}, in.Varint(), {}};
  while (in.ok() && in.remaining() > 0) {
    const std::string match(in.Bytes());
    ClassSum& sum = page.sums[{match, std::string(in.Bytes())}];
    sum.accounts = in.Varint();
    for (WideAmount* figure : {&sum.debits_posted, &sum.credits_posted, &sum.debits_pending,
                               &sum.credits_pending, &sum.debit_balances})
      *figure = ReadSignedSum(in);
    if (part != PagePart::kClassDays) continue;
    sum.weighted_debits = in.U64();
    sum.weighted_credits = in.U64();
  }
  if (!in.AtEnd()) return absl::DataLossError("a page of sums cannot be read");
  return page;
}

ChartOfAccounts ReadChartOfAccounts(ByteReader& in, std::string_view whole) {
  ChartOfAccounts chart{{}, std::string(whole.substr(whole.size() - in.remaining()))};
  CheckChartHead(in);
  const uint64_t count = in.Varint();
  if (count > 1000) in.Fail();
  while (chart.classes.size() < count && in.ok()) {
    ChartClass& read = chart.classes.emplace_back();
    read.match = in.Bytes();
    read.type = in.U8();
    read.name = in.Bytes();
    const unsigned flags = in.U8();
    if (read.match.empty() || read.type < 1 || read.type > 5 || flags > 127) in.Fail();
    if ((flags & 1) != 0) read.opens = ReadFirstCredit(in);
    if ((flags & 2) != 0) read.clears_within_hours = in.Varint();
    read.pays_refunds = (flags & 4) != 0;
    ReadRequirements(in, flags, &read);
    if ((flags & 64) != 0 && (in.Bytes().empty() || read.type > 2)) in.Fail();  // overdrawn_as
  }
  return chart;
}

bool ReadBody(std::string_view bytes, Body* body) {
  ByteReader in(bytes);
  body->bytes = bytes;
  body->transfers.clear();
  body->request = {};
  body->guards.clear();
  body->set_shares.clear();
  body->digested = bytes;
  const uint8_t version = in.U8();
  if (version != kBodyVersion && version != kDerivedBodyVersion) in.Fail();
  body->ledger = in.Bytes();
  body->id = in.Bytes();
  if (version == kDerivedBodyVersion) {
    ReadRequest(in, body);
    body->digested.remove_suffix(in.remaining());
    ReadGuards(in, body);
  }
  const uint64_t count = in.Varint();
  if (count == 0 || count > kTransfersMax) in.Fail();
  for (uint64_t i = 0; i < count && in.ok(); ++i) ReadTransfer(in, body);
  if (in.ok() && body->transfers.back().settlement.any()) {
    body->digested.remove_suffix(in.remaining());
    ReadSettled(in, &body->transfers.back());
    AddFeeLeg(body);
  }
  return in.AtEnd();
}

bool ReadJournalValue(std::string_view bytes, JournalValue* value) {
  ByteReader in(bytes);
  value->commands.clear();
  value->level = 1;
  if (in.U8() != kValueVersion) in.Fail();
  in.U16();  // the owner
  in.U64();
  value->stamp_us = in.I64();
  if (in.U8() != 0) {  // a change of members
    in.U64();
    in.U16();
    in.U16();
  }
  const uint64_t count = in.Varint();
  uint8_t machine = kMachineOfNothing;
  bool ignores_expiry = false;
  bool names_caller = false;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    const bool has_submission = machine == kAttachment;
    machine = in.U8();
    const std::string_view command = in.Bytes();
    if (i == 0 && machine == kMachineOfNothing && !command.empty())
      value->level = ByteReader(command).Varint();
    if (machine == kAttachment) {
      ByteReader submission(command);
      submission.U8();
      names_caller = !submission.Bytes().empty();
      submission.Bytes();  // the person
      ignores_expiry = (submission.U8() & 2) != 0;
    }
    if (machine != kMachineOfTransactions) continue;
    Command& read = value->commands.emplace_back();
    read.number = static_cast<uint32_t>(i);
    read.body.has_author = has_submission && names_caller;
    read.body.ignores_expiry = has_submission && ignores_expiry;
    if (!ReadCommand(command, &read)) value->commands.pop_back();
  }
  return in.AtEnd();
}

bool ReadEntryRow(LogIndex index, std::string_view bytes, EntryRow* row) {
  *row = EntryRow();
  if (bytes.empty()) return true;
  ByteReader in(bytes);
  if (in.U8() != kRowVersion) in.Fail();
  const uint64_t transactions = in.Varint();
  for (uint64_t i = 0; i < transactions && in.ok(); ++i) {
    RowTransaction& transaction = row->transactions.emplace_back();
    transaction.id = in.Bytes();
    transaction.committed_at_us = ReadTime(in);
    const uint64_t distance = in.Varint();
    if (distance > index.value) in.Fail();
    transaction.body_at = LogIndex{index.value - distance};
    transaction.command = in.Varint();
    transaction.first_posting = row->postings.size();
    const uint64_t postings = in.Varint();
    for (uint64_t n = 0; n < postings && in.ok(); ++n) row->postings.push_back(ReadPosting(in));
    transaction.postings_end = row->postings.size();
  }
  const uint64_t changes = in.Varint();
  for (uint64_t i = 0; i < changes && in.ok(); ++i) row->changes.push_back(in.Varint());
  in.Varint();  // the size of the tree of transfers, which has proofs of its own
  while (in.ok() && in.remaining() > 0) {
    const uint64_t number = in.Varint();
    const size_t count = row->transactions.size();
    if (number >= count + row->postings.size()) return false;
    (number < count ? row->transactions[number].held : row->postings[number - count].exempt) = ReadAmount(in);
  }
  return in.AtEnd();
}

std::optional<PeriodRecord> ReadPeriodRecord(std::string_view metadata) {
  ByteReader in(metadata);
  if (in.U8() != kPeriodVersion) in.Fail();
  PeriodRecord period;
  period.ledger = in.Bytes();
  period.from = ReadDay(in);
  period.through = ReadDay(in);
  period.ends_at_us = in.I64();
  period.cut_us = in.I64();
  period.report = Digest::FromRaw(in.Raw(32));
  if (!in.AtEnd()) return std::nullopt;
  return period;
}

std::string_view ClientsName(std::string_view ledger) {
  // Between the name of a sandbox and its shard stands its generation.
  return ShardInName(ledger, '!').has_value() ? ledger.substr(0, ledger.find('!', 1)) : ledger;
}

ShardId ShardOfAccount(std::string_view key, uint32_t shards) {
  if (const std::optional<uint32_t> together = ShardInName(key.substr(0, key.find('\0')), '!'))
    return ShardId{*together % shards};
  return HashedShard(1, key, shards);
}

ShardId ShardOfTransaction(std::string_view ledger, std::string_view id, uint32_t shards) {
  std::optional<uint32_t> named = ShardInName(ledger, '!');
  if (!named.has_value()) named = ShardInName(id, '@');
  return named.has_value() ? ShardId{*named % shards} : HashedShard(2, KeyOf(ledger, id), shards);
}

std::string KeyOf(std::string_view ledger, std::string_view id) {
  std::string key;
  key.reserve(ledger.size() + id.size() + 1);
  key.append(ledger);
  key.push_back('\0');
  key.append(id);
  return key;
}

int64_t TimeOfEntry(const JournalValue& value, int64_t before_us) {
  int64_t at_us = std::max(std::min(value.stamp_us, kTimeMaxUs), before_us + 1);
  for (const Command& command : value.commands) at_us = std::max(at_us, command.not_before_us);
  return at_us;
}

}  // namespace paxledger::audit
