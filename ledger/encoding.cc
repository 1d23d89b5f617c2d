#include "ledger/encoding.h"

#include <algorithm>
#include <cstring>

#include "base/check.h"
#include "base/limits.h"
#include "ledger/formats/extras_encoding.h"
#include "ledger/formats/settlement_encoding.h"
#include "ledger/limits.h"
#include "ledger/settlement.h"

namespace paxledger {
namespace {

constexpr uint8_t kAccountVersion = 1;
constexpr uint8_t kTransactionVersion = 1;
constexpr uint8_t kDerivedVersion = 2;
constexpr uint8_t kSubmissionVersion = 3;  // a submission, and then a transaction of another version

// Which of a transfer's optional fields follow. A field that is there is not empty.
constexpr uint8_t kHasId = 1;
constexpr uint8_t kHasAsset = 2;
constexpr uint8_t kHasEffectiveAt = 4;
constexpr uint8_t kHasCode = 8;
constexpr uint8_t kHasReference = 16;
constexpr uint8_t kHasMetadata = 32;
constexpr uint8_t kIsSpecial = 64;  // a byte of flags below follows, which is not 0
constexpr uint8_t kHasExtras = 128;
// The lowest three bits are the kind. From level 8 on, a zero byte before the flags adds 8 to it.
constexpr uint8_t kKindBits = 7;
constexpr uint8_t kIsUpTo = 8;
constexpr uint8_t kKeepsRest = 16;
constexpr uint8_t kHasDebitLedger = 32;
constexpr uint8_t kHasCreditLedger = 64;
constexpr uint8_t kHasConditions = 128;

// Of an account: above the two bits of `frozen` and the one of `closed`. A byte of the flags below it ends the account,
// which is not 0.
constexpr uint8_t kHasRest = 64;
constexpr uint8_t kHasHoldsInDoubt = 1;
constexpr uint8_t kHasGate = 2;
constexpr uint8_t kHasOpenedAs = 4;
constexpr uint8_t kAccountHasExtras = 8;  // also among the flags of its spec, where that stands alone
constexpr uint8_t kHasWindows = 16;
constexpr uint8_t kDayHasAllHolds = 32;
constexpr uint8_t kMonthHasAllHolds = 64;
constexpr uint8_t kHasFunded = 128;

// A transfer takes at least its flags, two ids of one byte and an amount of one.
constexpr size_t kTransferBytesMin = 7;

[[gnu::always_inline]] inline std::string_view ReadBounded(ByteReader& in, size_t bytes_max) {
  std::string_view bytes = in.Bytes();
  if (bytes.empty() || bytes.size() > bytes_max) in.Fail();
  return bytes;
}

bool HasSpaceOrControl(std::string_view text) {
  uint64_t word = 0;
  if (text.size() < sizeof(word)) return std::ranges::any_of(text, [](unsigned char c) { return c <= ' '; });
  // Eight bytes at a time: the subtraction sets a clear top bit only if some byte is too low.
  constexpr uint64_t kEachByte = UINT64_MAX / 255;
  uint64_t borrowed = 0;
  for (size_t at = 0; at < text.size(); at += sizeof(word)) {
    std::memcpy(&word, &text[std::min(at, text.size() - sizeof(word))], sizeof(word));
    borrowed |= (word - kEachByte * (' ' + 1)) & ~word;
  }
  return (borrowed & kEachByte * 0x80) != 0;
}

std::string_view ReadPrintable(ByteReader& in, size_t bytes_max) {
  std::string_view id = ReadBounded(in, bytes_max);
  if (HasSpaceOrControl(id)) in.Fail();
  return id;
}

void WriteHoldsInDoubt(ByteWriter& out, const HoldsInDoubt& holds) {
  WriteAmount(out, holds.held);
  WriteAmount(out, holds.posted);
  WriteAmount(out, holds.freed);
}

HoldsInDoubt ReadHoldsInDoubt(ByteReader& in) {
  HoldsInDoubt holds;
  holds.held = ReadAmount(in);
  holds.posted = ReadAmount(in);
  holds.freed = ReadAmount(in);
  return holds;
}

void ReadAccountRest(ByteReader& in, Account* account) {
  const uint8_t rest = in.U8();
  if (rest == 0 || ((rest & (kDayHasAllHolds | kMonthHasAllHolds)) && !(rest & kHasWindows))) in.Fail();
  if (rest & kHasHoldsInDoubt) {
    account->doubt.Edit().debit_holds = ReadHoldsInDoubt(in);
    account->doubt.Edit().credit_holds = ReadHoldsInDoubt(in);
  }
  if (rest & kHasGate) account->gate_until = LogTime{in.I64()};
  if (rest & kHasOpenedAs) account->opened_as = in.U64();
  if (rest & kAccountHasExtras) account->spec.extras = Boxed(ReadAccountExtras(in));
  if (rest & kHasWindows) {
    SpendingWindows windows = ReadSpendingWindows(in);
    windows.day.has_all_holds = (rest & kDayHasAllHolds) != 0;
    windows.month.has_all_holds = (rest & kMonthHasAllHolds) != 0;
    account->windows = Boxed(windows);
  }
  if (rest & kHasFunded) {
    const Amount funded = account->doubt.Edit().funded = ReadAmount(in);
    if (funded == 0 || funded > std::min(account->debits_in_doubt, account->credits_in_doubt)) in.Fail();
  }
}

unsigned WindowFlags(const SpendingWindows& windows) {
  return kHasWindows | (windows.day.has_all_holds ? kDayHasAllHolds : 0u) |
         (windows.month.has_all_holds ? kMonthHasAllHolds : 0u);
}

uint8_t SpecialFlags(const Transfer& t) {
  return static_cast<uint8_t>(
      (static_cast<unsigned>(t.kind) & kKindBits) | (t.amount_mode == AmountMode::kUpTo ? kIsUpTo : 0u) |
      (t.keeps_rest ? kKeepsRest : 0u) | (t.debit_ledger.empty() ? 0u : kHasDebitLedger) |
      (t.credit_ledger.empty() ? 0u : kHasCreditLedger) | (t.conditions.empty() ? 0u : kHasConditions));
}

void WriteSpecialFields(ByteWriter& out, const Transfer& t, unsigned special) {
  if (t.kind == TransferKind::kAdjust) out.U8(0);
  out.U8(static_cast<uint8_t>(special));
  if (t.kind == TransferKind::kHold) out.Varint(static_cast<uint64_t>(t.timeout_us));
  if (FollowsUp(t.kind)) out.Bytes(t.of);
  if (special & kHasDebitLedger) out.Bytes(t.debit_ledger);
  if (special & kHasCreditLedger) out.Bytes(t.credit_ledger);
  if ((special & kHasConditions) == 0) return;
  out.Varint(t.conditions.size());
  for (const Condition& condition : t.conditions) {
    out.Bytes(condition.account);
    out.U8(static_cast<uint8_t>(static_cast<unsigned>(condition.figure) |
                                static_cast<unsigned>(condition.comparison) << 1));
    WriteAmount(out, condition.amount);
  }
}

void ReadConditions(ByteReader& in, std::vector<ConditionView>* conditions) {
  uint64_t count = in.Varint();
  if (count == 0 || count > limits::kConditionsPerTransferMax) in.Fail();
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    ConditionView& condition = conditions->emplace_back();
    condition.account = ReadId(in);
    uint8_t flags = in.U8();
    if (flags > 3) in.Fail();
    condition.figure = static_cast<BalanceKind>(flags & 1);
    condition.comparison = static_cast<Comparison>(flags >> 1 & 1);
    condition.amount = ReadAmount(in);
    if (condition.amount > kTransferAmountMax) in.Fail();
  }
}

void ReadSpecialFields(ByteReader& in, TransferView* t) {
  uint8_t special = in.U8();
  t->kind = static_cast<TransferKind>(special & kKindBits);
  if (special == 0) {
    special = in.U8();
    if ((special & kKindBits) != 0) return in.Fail();
    t->kind = TransferKind::kAdjust;
  }
  t->amount_mode = (special & kIsUpTo) != 0 ? AmountMode::kUpTo : AmountMode::kExact;
  t->keeps_rest = (special & kKeepsRest) != 0;
  if (t->kind == TransferKind::kHold) {
    uint64_t timeout = in.Varint();
    if (timeout > static_cast<uint64_t>(limits::kHoldTimeoutMaxUs)) in.Fail();
    t->timeout_us = in.ok() ? static_cast<int64_t>(timeout) : 0;
  }
  if (FollowsUp(t->kind)) t->of = ReadPrintable(in, limits::kTransferIdBytesMax);
  if (special & kHasDebitLedger) t->debit_ledger = ReadLedger(in);
  if (special & kHasCreditLedger) t->credit_ledger = ReadLedger(in);
  if (special & kHasConditions) ReadConditions(in, &t->conditions);
}

bool AreOrderExtrasSound(const TransferView& t) {
  using enum TransferKind;
  const TransferExtras& extras = *t.extras;
  const bool up_to = t.amount_mode == AmountMode::kUpTo;
  if (extras.force && (up_to || IsAboutPlan(t.kind))) return false;
  if ((extras.advice && !extras.force) || (extras.of_advice && !ChangesHold(t.kind))) return false;
  if (extras.over_capture && t.kind != kPost) return false;
  if (extras.as_one && (up_to || (t.kind != kHold && !ChangesHold(t.kind)))) return false;
  if (extras.min_balance.has_value() && !up_to) return false;
  if ((extras.expected.has_value() || extras.new_timeout_us.has_value()) && t.kind != kAdjust) return false;
  const bool may_raise = t.amount != 0 && (t.kind == kAdjust || extras.over_capture);
  if ((extras.reopens.has_value() || extras.source_max.has_value()) && !may_raise) return false;
  if (extras.source_reach != SourceReach::kBalance && !extras.source_max.has_value()) return false;
  if (extras.payment.empty()) return true;
  if (t.kind == kAdjust) return t.amount == 0;
  return !up_to && !extras.over_capture && (t.kind == kHold || ResolvesHold(t.kind) || IsPart(t));
}

bool AreRefundOptionsSound(const TransferView& t) {
  const TransferExtras& extras = *t.extras;
  if (extras.over_refund && (!extras.force || !IsPart(t) || !extras.payment.empty() || t.amount == 0))
    return false;
  if (!extras.paid_for.has_value()) return true;
  const Amount held = extras.paid_for->held;
  if (IsPart(t)) return held == 0 && t.amount != 0;
  return !extras.payment.empty() && held != 0 && !t.keeps_rest &&
         (t.kind != TransferKind::kHold || held == t.amount);
}

bool AreExtrasSound(const TransferView& t, bool alone) {
  if (!AreRefundOptionsSound(t)) return false;
  if (!AreOrderExtrasSound(t)) return false;
  const TransferExtras& extras = *t.extras;
  const bool plans = t.kind == TransferKind::kPlan;
  if (extras.paid != 0 && t.kind != TransferKind::kReverse) return false;
  if (extras.of_settlement.any() && FollowedId(t).empty()) return false;
  if (extras.effective_on.has_value() && t.effective_at_us != 0) return false;
  if (extras.notice_us != 0 && !extras.new_timeout_us.has_value() && !extras.reopens.has_value() &&
      (t.kind != TransferKind::kHold || extras.notice_us >= t.timeout_us))
    return false;
  if (extras.execute_on.has_value() != plans) return false;
  if (extras.retry_until.has_value()) {
    const int32_t days = plans ? extras.retry_until->value - extras.execute_on->value : -1;
    if (days < 0 || days > limits::kPlanDaysMax) return false;
  }
  if (!plans && extras.plan.empty()) return true;
  const bool dated = t.effective_at_us != 0 || extras.effective_on.has_value();
  return alone && !dated && t.conditions.empty() && t.amount_mode == AmountMode::kExact &&
         (extras.plan.empty() || t.kind == TransferKind::kMove);
}

/// Whether the fields agree with each other; `alone`: no other transfer is in the transaction.
bool IsSound(const TransferView& t, bool alone) {
  if (t.amount > kTransferAmountMax) return false;
  if ((t.extras.any() || t.kind == TransferKind::kPlan) && !AreExtrasSound(t, alone)) return false;
  if (FollowsUp(t.kind) && !t.conditions.empty()) return false;
  if (t.amount_mode == AmountMode::kUpTo && (!alone || t.kind > TransferKind::kHold)) return false;
  if (t.keeps_rest && (t.kind != TransferKind::kPost || t.amount == 0)) return false;
  switch (t.kind) {
    case TransferKind::kMove:
    case TransferKind::kHold:
    case TransferKind::kPlan:
      return t.amount != 0;
    case TransferKind::kReverse:
      return t.amount != 0 || (alone && IsPart(t));
    case TransferKind::kPost:
      return t.amount != 0 || alone;
    case TransferKind::kAdjust:
      return t.amount != 0 || t.extras->new_timeout_us.has_value();
    case TransferKind::kVoid:
    case TransferKind::kExpire:
    case TransferKind::kCancel:
      return t.amount == 0;
  }
  return false;
}

/// The transfers are all new, all refunds, or all changes of holds. They name each earlier transfer once, and are all held as one or none is.
bool GoTogether(const TransactionView& body) {
  const std::vector<TransferView>& transfers = body.transfers;
  if (transfers.empty()) return false;
  const TransferView& first = transfers.front();
  if (first.extras->as_one && !body.derived.any() &&
      (first.kind != TransferKind::kHold || transfers.size() == 1))
    return false;
  if (transfers.size() == 1) return body.derived.any() || !first.extras->reopens.has_value();
  std::vector<std::string_view> followed;
  for (const TransferView& transfer : transfers) {
    if (transfer.extras->as_one != first.extras->as_one ||
        ChangesHold(transfer.kind) != ChangesHold(first.kind))
      return false;
    if (FollowedId(transfer).empty()) continue;
    if (!IsPart(transfer) &&
        !(body.derived.any() && (ChangesHold(transfer.kind) || IsPendingRefund(transfer))))
      return false;
    followed.push_back(FollowedId(transfer));
  }
  std::ranges::sort(followed);
  return followed.empty() ||
         (followed.size() == transfers.size() && std::ranges::adjacent_find(followed) == followed.end());
}

ShardId ReadShard(ByteReader& in) {
  const uint64_t shard = in.Varint();
  if (shard >= limits::kShardsMax) in.Fail();
  return ShardId{static_cast<uint32_t>(shard)};
}

void WriteTransactionHead(ByteWriter& out, uint8_t version, std::string_view ledger, std::string_view id) {
  out.Write(1 + ByteCursor::BytesMax(ledger) + ByteCursor::BytesMax(id), [&](ByteCursor& to) {
    to.U8(version);
    to.Bytes(ledger);
    to.Bytes(id);
  });
}

void WriteDerivation(ByteWriter& out, const Derivation& derived) {
  out.U8(static_cast<uint8_t>(derived.action));
  if (derived.action != TransferKind::kMove) out.Bytes(derived.order);
  out.Bytes(derived.request);
  out.Varint(derived.shards.size());
  for (ShardId shard : derived.shards) out.Varint(shard.value);
}

void WriteGuards(ByteWriter& out, const Derivation& derived) {
  WriteAmount(out, derived.total);
  WriteAmount(out, derived.left);
  out.Varint(derived.guards.size());
  for (const Guard& guard : derived.guards) {
    out.U8(static_cast<uint8_t>(guard.of));
    out.Varint(guard.shard.value);
    out.Bytes(guard.id);
    out.U8(guard.status);
    WriteAmount(out, guard.left);
    WriteAmount(out, guard.used);
  }
}

Derivation ReadDerivation(ByteReader& in) {
  Derivation derived;
  const uint8_t action = in.U8();
  if (action > static_cast<uint8_t>(TransferKind::kAdjust)) in.Fail();
  if (in.ok()) derived.action = static_cast<TransferKind>(action);
  if (derived.action != TransferKind::kMove) derived.order = ReadTransactionId(in);
  derived.request = ReadBounded(in, limits::kTransactionBytesMax);
  for (uint64_t count = in.Varint(); count > 0 && in.ok(); --count) {
    const ShardId shard = ReadShard(in);
    if (!derived.shards.empty() && shard <= derived.shards.back()) in.Fail();
    derived.shards.push_back(shard);
  }
  derived.total = ReadAmount(in);
  derived.left = ReadAmount(in);
  for (uint64_t count = in.Varint(); count > 0 && in.ok(); --count) {
    Guard& guard = derived.guards.emplace_back();
    const uint8_t of = in.U8();
    if (of > static_cast<uint8_t>(Guard::Of::kSetShare)) in.Fail();
    if (in.ok()) guard.of = static_cast<Guard::Of>(of);
    guard.shard = ReadShard(in);
    guard.id = ReadPrintable(in, limits::kTransferIdBytesMax);
    guard.status = in.U8();
    guard.left = ReadAmount(in);
    guard.used = ReadAmount(in);
  }
  return derived;
}

void WriteAuthor(ByteWriter& out, const Author& author) {
  out.Bytes(author.caller);
  out.Bytes(author.person);
}

Author ReadAuthor(ByteReader& in) {
  Author author{std::string(in.Bytes()), std::string(in.Bytes())};
  if (std::max(author.caller.size(), author.person.size()) > limits::kAuthorBytesMax) in.Fail();
  return author;
}

uint8_t SpecFlags(const AccountSpec& spec) {
  return static_cast<uint8_t>(static_cast<unsigned>(spec.normal_side) | static_cast<unsigned>(spec.limit)
                                                                            << 1);
}

void SetSpecFlags(ByteReader& in, unsigned flags, AccountSpec* spec) {
  spec->normal_side = static_cast<Side>(flags & 1);
  unsigned limit = (flags >> 1) & 3;
  if (limit > static_cast<unsigned>(LimitRule::kCreditsMustNotExceedDebits)) in.Fail();
  spec->limit = static_cast<LimitRule>(limit);
}

size_t SpecBytesMax(const AccountSpec& spec) {
  return ByteCursor::BytesMax(spec.asset) + ByteCursor::kTrimmedMax + ByteCursor::BytesMax(spec.metadata);
}

[[gnu::always_inline]] inline void WriteSpecFields(ByteCursor& out, const AccountSpec& spec) {
  out.Bytes(spec.asset);
  out.Trimmed(spec.overdraft);
  out.Bytes(spec.metadata);
}

void ReadSpecFields(ByteReader& in, AccountSpec* spec) {
  spec->asset = ReadId(in);
  spec->overdraft = ReadAmount(in);
  if (spec->overdraft > kTransferAmountMax) in.Fail();
  std::string_view metadata = in.Bytes();
  if (metadata.size() > limits::kMetadataBytesMax) in.Fail();
  spec->metadata = metadata;
}

void WriteTransfer(ByteWriter& out, const Transaction& transaction, size_t index) {
  const Transfer& t = transaction.transfers[index];
  const size_t count = transaction.transfers.size();
  const bool derived = t.id.empty() || (count == 1 ? t.id == transaction.id
                                                   : t.id == DerivedTransferId(transaction.id, index, count));
  unsigned flags = (derived ? 0u : kHasId) | (t.asset.empty() ? 0u : kHasAsset) |
                   (t.effective_at_us == 0 ? 0u : kHasEffectiveAt) | (t.code.empty() ? 0u : kHasCode) |
                   (t.reference.empty() ? 0u : kHasReference) | (t.metadata.empty() ? 0u : kHasMetadata);
  const uint8_t special = SpecialFlags(t);
  if (special != 0 || t.kind == TransferKind::kAdjust) flags |= kIsSpecial;
  if (t.extras.any()) flags |= kHasExtras;
  const size_t bytes_max = 1 + ByteCursor::BytesMax(t.debit_account) +
                           ByteCursor::BytesMax(t.credit_account) + ByteCursor::kTrimmedMax +
                           ByteCursor::BytesMax(t.id) + ByteCursor::BytesMax(t.asset);
  out.Write(bytes_max, [&](ByteCursor& to) {
    to.U8(static_cast<uint8_t>(flags));
    to.Bytes(t.debit_account);
    to.Bytes(t.credit_account);
    to.Trimmed(t.amount);
    if (flags & kHasId) to.Bytes(t.id);
    if (flags & kHasAsset) to.Bytes(t.asset);
  });
  if (flags & kHasEffectiveAt) out.I64(t.effective_at_us);
  if (flags & kHasCode) out.Bytes(t.code);
  if (flags & kHasReference) out.Bytes(t.reference);
  if (flags & kHasMetadata) out.Bytes(t.metadata);
  if (flags & kIsSpecial) WriteSpecialFields(out, t, special);
  if (flags & kHasExtras) WriteTransferExtras(out, *t.extras);
}

void WriteTransfers(ByteWriter& out, const Transaction& transaction) {
  out.Varint(transaction.transfers.size());
  for (size_t i = 0; i < transaction.transfers.size(); ++i) WriteTransfer(out, transaction, i);
}

void ReadTransfer(ByteReader& in, std::string_view derived_id, TransferView& t) {
  uint8_t flags = in.U8();
  t.debit_account = ReadId(in);
  t.credit_account = ReadId(in);
  t.amount = ReadAmount(in);
  if (flags & kHasId) {
    t.id = ReadPrintable(in, limits::kTransferIdBytesMax);
    if (t.id == derived_id) in.Fail();
  }
  if (flags & kHasAsset) t.asset = ReadId(in);
  if (flags & kHasEffectiveAt) {
    t.effective_at_us = in.I64();
    if (t.effective_at_us == 0) in.Fail();
  }
  if (flags & kHasCode) t.code = ReadBounded(in, limits::kMetadataBytesMax);
  if (flags & kHasReference) t.reference = ReadBounded(in, limits::kMetadataBytesMax);
  if (flags & kHasMetadata) t.metadata = ReadBounded(in, limits::kMetadataBytesMax);
  if (flags & kIsSpecial) ReadSpecialFields(in, &t);
  if (flags & kHasExtras) t.extras = Boxed(ReadTransferExtras(in));
}

}  // namespace

std::string DerivedTransferId(std::string_view transaction_id, size_t index, size_t count) {
  std::string id(transaction_id);
  if (count > 1) id.append("~").append(std::to_string(index));
  return id;
}

Transaction TransactionView::Own() const {
  Transaction owned{std::string(ledger), std::string(id), {}, derived, submission};
  owned.transfers.reserve(transfers.size());
  for (const TransferView& t : transfers) {
    Transfer& transfer = owned.transfers.emplace_back();
    transfer.id = t.id.empty() ? DerivedTransferId(id, owned.transfers.size() - 1, transfers.size())
                               : std::string(t.id);
    transfer.debit_account = t.debit_account;
    transfer.credit_account = t.credit_account;
    transfer.amount = t.amount;
    transfer.asset = t.asset;
    transfer.effective_at_us = t.effective_at_us;
    transfer.code = t.code;
    transfer.reference = t.reference;
    transfer.metadata = t.metadata;
    transfer.kind = t.kind;
    transfer.amount_mode = t.amount_mode;
    transfer.keeps_rest = t.keeps_rest;
    transfer.timeout_us = t.timeout_us;
    transfer.of = t.of;
    transfer.debit_ledger = t.debit_ledger;
    transfer.credit_ledger = t.credit_ledger;
    transfer.extras = t.extras;
    for (const ConditionView& c : t.conditions) {
      transfer.conditions.push_back({std::string(c.account), c.figure, c.comparison, c.amount});
    }
  }
  return owned;
}

void WriteAmount(ByteWriter& out, Amount amount) { out.Trimmed(amount); }

Amount ReadAmount(ByteReader& in) {
  uint8_t n = in.U8();
  if (n > 16) in.Fail();
  if (!in.ok() || n == 0) return 0;
  std::string_view raw = in.Raw(n);
  if (!in.ok()) return 0;
  if (raw.back() == 0) in.Fail();  // a second encoding of a smaller number
  Amount amount = 0;
  if (n > sizeof(uint64_t) || n + in.remaining() < sizeof(uint64_t)) {
    std::memcpy(&amount, raw.data(), raw.size());
    return amount;
  }
  uint64_t word = 0;  // a copy of a fixed size needs no call
  std::memcpy(&word, raw.data(), sizeof(word));
  return word & UINT64_MAX >> (64 - 8 * n);
}

std::string_view ReadId(ByteReader& in) { return ReadPrintable(in, limits::kLongIdBytesMax); }
std::string_view ReadLedger(ByteReader& in) { return ReadPrintable(in, limits::kLedgerBytesMax); }
std::string_view ReadTransactionId(ByteReader& in) {
  return ReadPrintable(in, limits::kTransactionIdBytesMax);
}

void WriteAccountSpec(ByteWriter& out, const AccountSpec& spec) {
  out.U8(static_cast<uint8_t>(SpecFlags(spec) | (spec.extras.any() ? kAccountHasExtras : 0u)));
  out.Write(SpecBytesMax(spec), [&](ByteCursor& to) { WriteSpecFields(to, spec); });
  if (spec.extras.any()) WriteAccountExtras(out, *spec.extras);
}

AccountSpec ReadAccountSpec(ByteReader& in) {
  AccountSpec spec;
  uint8_t flags = in.U8();
  if (flags >= 2 * kAccountHasExtras) in.Fail();
  SetSpecFlags(in, flags, &spec);
  ReadSpecFields(in, &spec);
  if (flags & kAccountHasExtras) spec.extras = Boxed(ReadAccountExtras(in));
  return spec;
}

void WriteAccount(ByteWriter& out, const Account& account) {
  const bool in_doubt = account.doubt.any();
  const bool holds = in_doubt && (account.doubt->debit_holds != HoldsInDoubt{} ||
                                  account.doubt->credit_holds != HoldsInDoubt{});
  const unsigned rest = (holds ? kHasHoldsInDoubt : 0u) | (account.gate_until != LogTime{} ? kHasGate : 0u) |
                        (account.opened_as != 0 ? kHasOpenedAs : 0u) |
                        (in_doubt && account.doubt->funded != 0 ? kHasFunded : 0u) |
                        (account.spec.extras.any() ? kAccountHasExtras : 0u) |
                        (account.windows.any() ? WindowFlags(*account.windows) : 0u);
  constexpr size_t kFixedBytesMax =
      2 + 6 * ByteCursor::kTrimmedMax + ByteCursor::kVarintMax + sizeof(int64_t);
  out.Write(kFixedBytesMax + SpecBytesMax(account.spec), [&](ByteCursor& to) {
    to.U8(kAccountVersion);
    to.U8(static_cast<uint8_t>(SpecFlags(account.spec) | static_cast<unsigned>(account.frozen) << 3 |
                               (account.closed ? 1u : 0u) << 5 | (rest != 0 ? kHasRest : 0u)));
    WriteSpecFields(to, account.spec);
    to.Trimmed(account.totals.debits_posted);
    to.Trimmed(account.totals.credits_posted);
    to.Trimmed(account.totals.debits_pending);
    to.Trimmed(account.totals.credits_pending);
    to.Trimmed(account.debits_in_doubt);
    to.Trimmed(account.credits_in_doubt);
    to.Varint(account.version);
    to.Fixed(account.opened_at.value);
  });
  if (rest == 0) return;
  out.U8(static_cast<uint8_t>(rest));
  if (holds) {
    WriteHoldsInDoubt(out, account.doubt->debit_holds);
    WriteHoldsInDoubt(out, account.doubt->credit_holds);
  }
  if (rest & kHasGate) out.I64(account.gate_until.value);
  if (rest & kHasOpenedAs) out.U64(account.opened_as);
  if (rest & kAccountHasExtras) WriteAccountExtras(out, *account.spec.extras);
  if (rest & kHasWindows) WriteSpendingWindows(out, *account.windows);
  if (rest & kHasFunded) WriteAmount(out, account.doubt->funded);
}

Account ReadAccount(ByteReader& in) {
  Account account;
  if (in.U8() != kAccountVersion) in.Fail();
  uint8_t flags = in.U8();
  if (flags > 127) in.Fail();
  SetSpecFlags(in, flags, &account.spec);
  account.frozen = static_cast<Frozen>((flags >> 3) & 3);
  account.closed = (flags & 32) != 0;
  ReadSpecFields(in, &account.spec);
  account.totals.debits_posted = ReadAmount(in);
  account.totals.credits_posted = ReadAmount(in);
  account.totals.debits_pending = ReadAmount(in);
  account.totals.credits_pending = ReadAmount(in);
  account.debits_in_doubt = ReadAmount(in);
  account.credits_in_doubt = ReadAmount(in);
  account.version = in.Varint();
  account.opened_at = LogTime{in.I64()};
  if (flags & kHasRest) ReadAccountRest(in, &account);
  return account;
}

void WriteDigestInput(ByteWriter& out, TransactionRef body) {
  const Transaction& transaction = body.fields;
  const bool is_derived = transaction.derived.any();
  WriteTransactionHead(out, is_derived ? kDerivedVersion : kTransactionVersion, body.ledger, transaction.id);
  if (is_derived) return WriteDerivation(out, *transaction.derived);
  // Only the leg of a fee is implied. A settlement with any other leg must not lose it, so that readers reject it.
  const std::vector<Transfer>& legs = transaction.transfers;
  if (!IsSettlement(transaction) || legs.size() > 2 ||
      (legs.size() == 2 && !legs[1].extras->of_settlement.any()))
    return WriteTransfers(out, transaction);
  Transaction request{{}, transaction.id, {}};
  request.transfers.push_back(AsRequested(transaction.transfers.front()));
  WriteTransfers(out, request);
}

void WriteSubmission(ByteWriter& out, const Submission& submission) {
  const bool is_approved = submission.approved_by != Author{};
  out.U8(kSubmissionVersion);
  WriteAuthor(out, submission.author);
  out.U8((submission.max_amount.has_value() ? 1 : 0) | (submission.ignores_expiry ? 2 : 0) |
         (submission.overdue_until_us != 0 ? 4 : 0) | (is_approved ? 8 : 0));
  if (submission.max_amount.has_value()) WriteAmount(out, *submission.max_amount);
  if (submission.overdue_until_us != 0) out.I64(submission.overdue_until_us);
  if (is_approved) WriteAuthor(out, submission.approved_by);
}

Submission ReadSubmission(ByteReader& in) {
  Submission submission;
  if (in.U8() != kSubmissionVersion) in.Fail();
  submission.author = ReadAuthor(in);
  const uint8_t flags = in.U8();
  submission.ignores_expiry = (flags & 2) != 0;
  if ((flags & 1) != 0) submission.max_amount = ReadAmount(in);
  if ((flags & 4) != 0) {
    submission.overdue_until_us = in.I64();
    if (submission.overdue_until_us <= 0) in.Fail();
  }
  if ((flags & 8) != 0) {
    submission.approved_by = ReadAuthor(in);
    if (submission.approved_by == Author{}) in.Fail();
  }
  if (flags > 15 || submission == Submission{}) in.Fail();
  return submission;
}

void WriteTransaction(ByteWriter& out, const Transaction& transaction) {
  if (transaction.submission.any()) WriteSubmission(out, *transaction.submission);
  WriteWithoutSubmission(out, transaction);
}

void WriteWithoutSubmission(ByteWriter& out, TransactionRef body) {
  const Transaction& transaction = body.fields;
  WriteDigestInput(out, body);
  if (IsSettlement(transaction)) WriteSettlementResult(out, transaction.transfers.front());
  if (!transaction.derived.any()) return;
  WriteGuards(out, *transaction.derived);
  WriteTransfers(out, transaction);
}

void ReadTransaction(ByteReader& in, TransactionView* view) {
  view->transfers.clear();
  view->submission = {};
  if (ByteReader(in).U8() == kSubmissionVersion) view->submission = Boxed(ReadSubmission(in));
  const uint8_t version = in.U8();
  if (version != kTransactionVersion && version != kDerivedVersion) in.Fail();
  size_t before = in.remaining();
  const std::string_view input = ByteReader(in).Raw(before);
  view->ledger = ReadLedger(in);
  view->id = ReadTransactionId(in);
  view->derived = version == kDerivedVersion ? Boxed(ReadDerivation(in)) : Boxed<Derivation>();
  uint64_t count = in.Varint();
  // Bounded by what is there as well, so that a lie about the count allocates nothing.
  if (count == 0 ||
      count > (view->derived.any() ? limits::kDerivedTransfersMax : limits::kTransfersPerTransactionMax) ||
      count * kTransferBytesMin > in.remaining()) {
    in.Fail();
  }
  if (!in.ok()) return;
  view->transfers.reserve(count);
  std::string derived;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    if (count > 1) derived = DerivedTransferId(view->id, i, count);
    ReadTransfer(in, count > 1 ? std::string_view(derived) : view->id, view->transfers.emplace_back());
    if (!IsSound(view->transfers.back(), count == 1)) in.Fail();
    if (!view->transfers.back().extras->settlement.any()) continue;
    if (count > 1 || view->derived.any()) in.Fail();
    ReadSettlementResult(in, &view->transfers.back());
    if (in.ok()) AppendFeeLeg(view->id, &view->transfers);
    if (view->transfers.size() == count) continue;
    if (!view->transfers.front().id.empty()) in.Fail();
    // Callers keep an account's name after they reuse the view, so it must point into the input like all others.
    std::string_view& account = view->transfers.back().credit_account;
    account = input.substr(input.find(account), account.size());
  }
  if (before - in.remaining() >
          (view->derived.any() ? limits::kDerivedBytesMax : limits::kTransactionBytesMax) ||
      !GoTogether(*view))
    in.Fail();
}

void AppendLedgerKey(std::string* out, std::string_view ledger, std::string_view id) {
  if (out->empty()) out->reserve(ledger.size() + 1 + id.size());
  out->append(ledger);
  out->push_back('\0');
  out->append(id);
}

LedgerKey SplitLedgerKey(std::string_view key) {
  size_t zero = key.find('\0');
  Check(zero != std::string_view::npos, "a ledger key holds a zero byte between its parts");
  return LedgerKey{std::string(key.substr(0, zero)), std::string(key.substr(zero + 1))};
}

}  // namespace paxledger
