#include "txn/shard/command_view.h"

#include <cstring>
#include <string>

#include "base/check.h"
#include "base/limits.h"
#include "base/planted.h"
#include "ledger/formats/extras_encoding.h"
#include "ledger/limits.h"
#include "replication/core/envelope.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kVersionWithGateway = 2;      // of Execute and Prepare
constexpr uint8_t kVersionWithDecline = 3;      // likewise
constexpr uint8_t kVersionWithForcedLimit = 4;  // of ChangeAccount
constexpr uint8_t kCommittedWithAmount = 5;     // in the place of a DecisionKind
constexpr uint8_t kRefusedWithFigures = 6;
constexpr unsigned kSettingsHaveExtras = 32;

uint32_t ReadSmall(ByteReader& in, uint64_t limit) {
  uint64_t v = in.Varint();
  if (v >= limit) in.Fail();
  return in.ok() ? static_cast<uint32_t>(v) : 0;
}

void ReadTry(ByteReader& in, CommandView* view) {
  view->digest = Digest::FromRaw(in.Raw(32));
  view->attempt = ReadAttempt(in);
}

void ReadKey(ByteReader& in, CommandView* view) {
  view->ledger = ReadLedger(in);
  view->id = ReadTransactionId(in);
}

void ReadAccountKey(ByteReader& in, CommandView* view) {
  view->ledger = ReadLedger(in);
  view->id = ReadId(in);
}

void ReadChange(ByteReader& in, CommandView* view) {
  ReadAccountKey(in, view);
  view->version = in.Varint();
  view->settings = ReadSettings(in);
  view->gate_until = LogTime{ReadTime(in)};
  view->base.reset();
  if (view->settings.extras->spending.any() && in.remaining() > 0) view->base = ReadSpendingOrigin(in);
}

void ReadAssets(ByteReader& in, std::vector<std::string_view>* assets) {
  uint32_t count = ReadSmall(in, limits::kDerivedTransfersMax + 1);
  for (uint32_t i = 0; i < count && in.ok(); ++i) {
    std::string_view asset = in.Bytes();
    if (asset.size() > limits::kIdBytesMax) in.Fail();
    assets->push_back(asset);
  }
}

Uint128 ExpansionHash(std::string_view body, Decline decline) {
  std::string head;
  ByteWriter out(&head);
  out.U8(static_cast<uint8_t>(decline.reason));
  out.Varint(decline.transfer);
  Uint128 hash = 0;
  std::memcpy(&hash, Sha256(head, body).view().data(), sizeof(hash));
  return hash | 1;  // 0 means none
}

/// The body ends the command, and its submission is attached.
void ReadBody(ByteReader& in, const AttachedCommand& parts, CommandView* view) {
  const std::string_view body = parts.command.substr(parts.command.size() - in.remaining());
  ReadTransaction(in, &view->body);
  if (view->body.submission.any()) in.Fail();
  if (!parts.attachment.empty()) {
    ByteReader attached(parts.attachment);
    view->body.submission = Boxed(ReadSubmission(attached));
    if (!attached.AtEnd()) in.Fail();
  }
  view->expansion = IsExpanded(view->body) ? ExpansionHash(body, view->decline) : 0;
  view->ledger = view->body.ledger;
  view->id = view->body.id;
  if (view->decline.any() && view->decline.transfer >= view->body.transfers.size()) in.Fail();
}

void ReadFence(ByteReader& in, CommandView* view) {
  ReadAccountKey(in, view);
  view->fence = static_cast<FenceAction>(in.U8());
  if (view->fence < FenceAction::kBlockWrites || view->fence > FenceAction::kBlockPlans) in.Fail();
  view->gate_until = LogTime{ReadTime(in)};
}

/// Version, kind, and what the version puts before the fields.
bool ReadHead(ByteReader& in, CommandView* view) {
  const uint8_t version = in.U8();
  view->kind = static_cast<CommandKind>(in.U8());
  view->gateway = ReplicaId{};
  view->decline = Decline{};
  if (!in.ok() || view->kind < CommandKind::kExecute || view->kind > CommandKind::kFence) return false;
  view->new_limit = version == kVersionWithForcedLimit ? NewLimit::kForced : NewLimit::kMustHold;
  if (version == kVersion) return true;
  if (version == kVersionWithForcedLimit) return view->kind == CommandKind::kChangeAccount;
  if (view->kind > CommandKind::kPrepare) return false;
  view->gateway = ReplicaId{static_cast<uint16_t>(ReadSmall(in, UINT16_MAX + 1))};
  if (version == kVersionWithGateway)
    return view->gateway != ReplicaId{};  // else a second encoding of nobody
  view->decline.reason = OutcomeFromNumber(in.U8()).value_or(Outcome::kCommitted);
  view->decline.transfer = ReadSmall(in, limits::kDerivedTransfersMax);
  return version == kVersionWithDecline && view->decline.any();
}

}  // namespace

uint32_t ReadAttempt(ByteReader& in) {
  uint64_t attempt = in.Varint();
  if (attempt == 0 || attempt >= UINT32_MAX) in.Fail();
  return in.ok() ? static_cast<uint32_t>(attempt) : 1;
}

int64_t ReadTime(ByteReader& in) {
  uint64_t us = in.Varint();
  if (us > static_cast<uint64_t>(kLogTimeMaxUs)) in.Fail();
  return in.ok() ? static_cast<int64_t>(us) : 0;
}

void WriteParticipants(ByteWriter& out, const std::vector<ShardId>& participants) {
  out.Varint(participants.size());
  uint32_t next = 0;
  for (ShardId shard : participants) {
    Check(shard.value >= next, "participants ascend");
    out.Varint(shard.value - next);
    next = shard.value + 1;
  }
}

void ReadParticipants(ByteReader& in, std::vector<ShardId>* participants) {
  participants->clear();
  uint32_t count = ReadSmall(in, limits::kShardsMax + 1);
  if (count == 0) in.Fail();
  if (in.ok()) participants->reserve(count);
  uint32_t next = 0;
  for (uint32_t i = 0; i < count && in.ok(); ++i) {
    uint32_t shard = next + ReadSmall(in, limits::kShardsMax);
    if (shard >= limits::kShardsMax) in.Fail();
    participants->push_back(ShardId{shard});
    next = shard + 1;
  }
}

void WriteSettings(ByteWriter& out, const AccountSettings& settings) {
  out.U8(static_cast<uint8_t>(static_cast<unsigned>(settings.limit) |
                              static_cast<unsigned>(settings.frozen) << 2 | (settings.closed ? 16u : 0u) |
                              (settings.extras.any() ? kSettingsHaveExtras : 0u)));
  WriteAmount(out, settings.overdraft);
  out.Bytes(settings.metadata);
  if (settings.extras.any()) WriteAccountExtras(out, *settings.extras);
}

AccountSettings ReadSettings(ByteReader& in) {
  AccountSettings settings;
  uint8_t flags = in.U8();
  if (flags >= 2 * kSettingsHaveExtras ||
      (flags & 3) > static_cast<uint8_t>(LimitRule::kCreditsMustNotExceedDebits))
    in.Fail();
  if (in.ok()) settings.limit = static_cast<LimitRule>(flags & 3);
  settings.frozen = static_cast<Frozen>(flags >> 2 & 3);
  settings.closed = (flags & 16) != 0;
  settings.overdraft = ReadAmount(in);
  if (settings.overdraft > kTransferAmountMax) in.Fail();
  std::string_view metadata = in.Bytes();
  if (metadata.size() > limits::kMetadataBytesMax) in.Fail();
  settings.metadata = metadata;
  if (flags & kSettingsHaveExtras) settings.extras = Boxed(ReadAccountExtras(in));
  return settings;
}

void WriteDecision(ByteWriter& out, const Decision& decision) {
  bool with_amount = decision.amount != 0;
  Check(!with_amount || decision.kind == DecisionKind::kCommitted, "only what is committed moves an amount");
  const bool with_figures = decision.kind == DecisionKind::kRefused && decision.figures.any();
  const uint8_t kind = with_figures ? kRefusedWithFigures : static_cast<uint8_t>(decision.kind);
  out.U8(with_amount ? kCommittedWithAmount : kind);
  switch (decision.kind) {
    case DecisionKind::kCommitted:
      out.Varint(static_cast<uint64_t>(decision.committed_at.value));
      if (with_amount) WriteAmount(out, decision.amount);
      return;
    case DecisionKind::kRefused:
      out.U8(static_cast<uint8_t>(decision.refusal));
      out.Varint(decision.transfer);
      if (with_figures) WriteRefusalFigures(out, *decision.figures);
      return;
    case DecisionKind::kConflict:
    case DecisionKind::kAborted:
      return;
  }
}

Decision ReadDecision(ByteReader& in) {
  Decision decision;
  uint8_t kind = in.U8();
  bool with_amount = kind == kCommittedWithAmount;
  if (with_amount) kind = static_cast<uint8_t>(DecisionKind::kCommitted);
  const bool with_figures = kind == kRefusedWithFigures;
  if (with_figures) kind = static_cast<uint8_t>(DecisionKind::kRefused);
  if (kind < static_cast<uint8_t>(DecisionKind::kCommitted) ||
      kind > static_cast<uint8_t>(DecisionKind::kAborted)) {
    in.Fail();
    return decision;
  }
  decision.kind = static_cast<DecisionKind>(kind);
  if (decision.kind == DecisionKind::kCommitted) decision.committed_at = LogTime{ReadTime(in)};
  if (with_amount) {
    decision.amount = ReadAmount(in);
    if (decision.amount == 0) in.Fail();  // a second encoding of a decision without one
  }
  if (decision.kind == DecisionKind::kRefused) {
    std::optional<Outcome> refusal = OutcomeFromNumber(in.U8());
    if (!refusal.has_value() || *refusal == Outcome::kCommitted) in.Fail();
    decision.refusal = refusal.value_or(Outcome::kCommitted);
    decision.transfer = ReadSmall(in, limits::kDerivedTransfersMax);
    if (with_figures) decision.figures = Boxed(ReadRefusalFigures(in));
  }
  return decision;
}

bool CommandView::Decode(std::string_view bytes) {
  if (bytes.size() > limits::kCommandBytesMax) return false;
  const AttachedCommand parts = SplitAttachment(bytes);
  ByteReader in(parts.command);
  if (!ReadHead(in, this) || (kind > CommandKind::kPrepare && !parts.attachment.empty())) return false;
  not_before_us = 0;
  switch (kind) {
    case CommandKind::kExecute:
      ReadTry(in, this);
      not_before_us = ReadTime(in) + 1;
      ReadBody(in, parts, this);
      break;
    case CommandKind::kPrepare:
      ReadTry(in, this);
      not_before_us = ReadTime(in) + 1;
      deadline_us = ReadTime(in);
      ReadParticipants(in, &participants);
      assets.clear();
      ReadAssets(in, &assets);
      ReadBody(in, parts, this);
      if (!assets.empty() && assets.size() != body.transfers.size()) in.Fail();
      break;
    case CommandKind::kResolve:
      ReadKey(in, this);
      ReadTry(in, this);
      ReadParticipants(in, &participants);
      break;
    case CommandKind::kFinish:
      ReadKey(in, this);
      ReadTry(in, this);
      decision = ReadDecision(in);
      if (decision.kind == DecisionKind::kCommitted && !Bug("txn.finish_lifts_no_clock")) {
        not_before_us = decision.committed_at.value;
      }
      break;
    case CommandKind::kClose:
      not_before_us = ReadTime(in);
      break;
    case CommandKind::kOpenAccount:
      ReadAccountKey(in, this);
      spec = ReadAccountSpec(in);
      break;
    case CommandKind::kChangeAccount:
      ReadChange(in, this);
      break;
    case CommandKind::kSetRules:
      ledger = ReadLedger(in);
      id = {};
      rules = Boxed(ReadLedgerRules(in));
      break;
    case CommandKind::kFence:
      ReadFence(in, this);
      break;
  }
  return in.AtEnd();
}

}  // namespace paxledger
