#include "txn/shard/command.h"

#include <algorithm>
#include <tuple>

#include "base/check.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "ledger/formats/extras_encoding.h"
#include "replication/core/envelope.h"
#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kVersionWithGateway = 2;
constexpr uint8_t kVersionWithDecline = 3;
constexpr uint8_t kVersionWithForcedLimit = 4;

class CommandEncoder {
 public:
  explicit CommandEncoder(ByteBuffer* out) : buffer_(out), out_(out) { out->Clear(); }

  void Execute(const BodyCommand& c) {
    Head(CommandKind::kExecute, c.gateway, c.decline);
    OfTry(c.digest, c.attempt);
    Time(c.after.value);
    Body(c.body);
  }

  void Prepare(const BodyCommand& c, const std::vector<ShardId>& participants, int64_t deadline_us,
               const std::vector<std::string>& assets) {
    Head(CommandKind::kPrepare, c.gateway, c.decline);
    Check(assets.empty() || assets.size() == c.body.fields.transfers.size(),
          "assets are one per transfer, or none");
    OfTry(c.digest, c.attempt);
    Time(c.after.value);
    Time(deadline_us);
    WriteParticipants(out_, participants);
    out_.Varint(assets.size());
    for (const std::string& asset : assets) out_.Bytes(asset);
    Body(c.body);
  }

  void operator()(const ExecuteCommand& c) { Execute(Borrow(c)); }
  void operator()(const PrepareCommand& c) { Prepare(Borrow(c), c.participants, c.deadline_us, c.assets); }

  void operator()(const ResolveCommand& c) {
    Head(CommandKind::kResolve);
    Key(c.of.key);
    OfTry(c.of.digest, c.of.attempt);
    WriteParticipants(out_, c.participants);
  }

  void operator()(const FinishCommand& c) {
    Head(CommandKind::kFinish);
    Key(c.of.key);
    OfTry(c.of.digest, c.of.attempt);
    WriteDecision(out_, c.decision);
  }

  void operator()(const CloseCommand& c) {
    Head(CommandKind::kClose);
    Time(c.at.value);
  }

  void operator()(const OpenAccountCommand& c) {
    Head(CommandKind::kOpenAccount);
    Key(c.key);
    WriteAccountSpec(out_, c.spec);
  }

  void operator()(const ChangeAccountCommand& c) {
    out_.U8(c.new_limit == NewLimit::kForced ? kVersionWithForcedLimit : kVersion);
    out_.U8(static_cast<uint8_t>(CommandKind::kChangeAccount));
    Key(c.key);
    out_.Varint(c.version);
    WriteSettings(out_, c.settings);
    Time(c.gate_until.value);
    if (c.base.has_value()) WriteSpendingOrigin(out_, *c.base);
  }

  void operator()(const SetRulesCommand& c) {
    Head(CommandKind::kSetRules);
    out_.Bytes(c.ledger);
    WriteLedgerRules(out_, c.rules);
  }

  void operator()(const FenceCommand& c) {
    Head(CommandKind::kFence);
    Key(c.account);
    out_.U8(static_cast<uint8_t>(c.action));
    Time(c.at.value);
  }

 private:
  void Head(CommandKind kind, ReplicaId gateway = {}, Decline decline = {}) {
    const uint8_t plain = gateway == ReplicaId{} ? kVersion : kVersionWithGateway;
    const uint8_t version = decline.any() ? kVersionWithDecline : plain;
    out_.U8(version);
    out_.U8(static_cast<uint8_t>(kind));
    if (version != kVersion) out_.Varint(gateway.value);
    if (!decline.any()) return;
    out_.U8(static_cast<uint8_t>(decline.reason));
    out_.Varint(decline.transfer);
  }
  void Body(TransactionRef body) {
    WriteWithoutSubmission(out_, body);
    if (!body.fields.submission.any()) return;
    std::string attachment;
    ByteWriter attached(&attachment);
    WriteSubmission(attached, *body.fields.submission);
    const std::string whole = WithAttachment(buffer_->view(), attachment);
    buffer_->Clear();
    buffer_->Append(whole);
  }
  void Key(const LedgerKey& key) {
    out_.Bytes(key.ledger);
    out_.Bytes(key.id);
  }
  void OfTry(const Digest& digest, uint32_t attempt) {
    Check(attempt > 0, "attempts count from 1");
    out_.Write(sizeof(digest) + ByteCursor::kVarintMax, [&](ByteCursor& to) {
      to.Fixed(digest);
      to.Varint(attempt);
    });
  }
  void Time(int64_t us) {
    Check(us >= 0 && us <= kLogTimeMaxUs, "a time in a command is one that a log accepts");
    out_.Varint(static_cast<uint64_t>(us));
  }
  // The key of the try is not sent twice: it is the body's.
  static BodyCommand Borrow(const auto& c) {
    Check(c.of.key.ledger == c.body.ledger && c.of.key.id == c.body.id, "a try is of its body's id");
    return {c.body, c.of.digest, c.of.attempt, c.after, c.gateway, c.decline};
  }

  ByteBuffer* buffer_;
  ByteWriter out_;
};

/// The lowest wins. That a payment has nothing to give back comes before what a shard says that could not know it (orders.md rule 16).
auto RankOf(uint32_t transfer, Outcome refusal, const Boxed<RefusalFigures>& figures) {
  return std::tuple(transfer, figures->bound != Bound::kRefund, refusal);
}

}  // namespace

std::string EncodeTxnCommand(const TxnCommand& command) {
  thread_local ByteBuffer buffer;
  std::visit(CommandEncoder(&buffer), command);
  return std::string(buffer.view());
}

std::string_view EncodeExecute(const BodyCommand& command, ByteBuffer* out) {
  CommandEncoder(out).Execute(command);
  return out->view();
}

std::string_view EncodePrepare(const BodyCommand& command, const std::vector<ShardId>& participants,
                               int64_t deadline_us, const std::vector<std::string>& assets, ByteBuffer* out) {
  CommandEncoder(out).Prepare(command, participants, deadline_us, assets);
  return out->view();
}

absl::Status CheckTxnCommand(std::string_view bytes) {
  thread_local CommandView view;
  if (view.Decode(bytes)) return absl::OkStatus();
  return absl::InvalidArgumentError("the ledger cannot store this combination of fields");
}

absl::StatusOr<TxnCommand> DecodeTxnCommand(std::string_view bytes) {
  CommandView view;
  if (!view.Decode(bytes))
    return absl::InvalidArgumentError("not a transaction command of a known kind and version");
  LedgerKey key{std::string(view.ledger), std::string(view.id)};
  Try of{key, view.digest, view.attempt};
  LogTime after{view.not_before_us == 0 ? 0 : view.not_before_us - 1};
  switch (view.kind) {
    case CommandKind::kExecute:
      return TxnCommand(ExecuteCommand{std::move(of), view.body.Own(), after, view.gateway, view.decline});
    case CommandKind::kPrepare: {
      std::vector<std::string> assets(view.assets.begin(), view.assets.end());
      return TxnCommand(PrepareCommand{std::move(of), std::move(view.participants), view.deadline_us,
                                       view.body.Own(), std::move(assets), after, view.gateway,
                                       view.decline});
    }
    case CommandKind::kResolve:
      return TxnCommand(ResolveCommand{std::move(of), std::move(view.participants)});
    case CommandKind::kFinish:
      return TxnCommand(FinishCommand{std::move(of), view.decision});
    case CommandKind::kClose:
      return TxnCommand(CloseCommand{LogTime{view.not_before_us}});
    case CommandKind::kOpenAccount:
      return TxnCommand(OpenAccountCommand{std::move(key), std::move(view.spec)});
    case CommandKind::kChangeAccount:
      return TxnCommand(ChangeAccountCommand{std::move(key), view.version, std::move(view.settings),
                                             view.gate_until, view.base, view.new_limit});
    case CommandKind::kSetRules:
      return TxnCommand(SetRulesCommand{std::move(key.ledger), *view.rules});
    case CommandKind::kFence:
      return TxnCommand(FenceCommand{std::move(key), view.fence, view.gate_until});
  }
  return absl::InvalidArgumentError("unknown kind of command");
}

Digest TransactionDigest(TransactionRef transaction) {
  std::string bytes;
  bytes.reserve(160);
  ByteWriter out(&bytes);
  WriteDigestInput(out, transaction);
  return Sha256(bytes);
}

Try CancellationOf(LedgerKey key) {
  // The encoding of a transaction never begins with a zero byte.
  std::string bytes(1, '\0');
  AppendLedgerKey(&bytes, key.ledger, key.id);
  return {std::move(key), Sha256(bytes), kCancellationAttempt};
}

Decision Decide(const std::vector<ShardVote>& votes) {
  Check(!votes.empty(), "a transaction has participants");
  Decision refused{DecisionKind::kRefused, Outcome::kCommitted, 0, {}, 0};
  bool all_prepared = true;
  bool conflict = false;
  bool any_refused = false;
  LogTime latest;
  Amount least = 0;  // of those that say one (rule 15)
  for (const ShardVote& shard_vote : votes) {
    const Vote& vote = shard_vote.vote;
    if (vote.kind == VoteKind::kPrepared) {
      latest = Bug("txn.committed_at_a_vote") ? vote.at : std::max(latest, vote.at);
      if (vote.amount != 0) least = least == 0 ? vote.amount : std::min(least, vote.amount);
      continue;
    }
    all_prepared = false;
    switch (vote.kind) {
      case VoteKind::kPrepared:
        break;
      case VoteKind::kRefused: {
        bool first = !any_refused || RankOf(vote.transfer, vote.refusal, vote.figures) <
                                         RankOf(refused.transfer, refused.refusal, refused.figures);
        if (first) {
          refused.refusal = vote.refusal;
          refused.transfer = vote.transfer;
          refused.figures = vote.figures;
        }
        any_refused = true;
        break;
      }
      case VoteKind::kConflict:
        conflict = true;
        break;
      case VoteKind::kBlocked:
      case VoteKind::kResolved:
        break;
      case VoteKind::kSuperseded:
      case VoteKind::kFinished:
        Check(false, "a decision is made from recorded votes");
    }
  }
  // Two coordinators may have sent different transfers under one try of a derived transaction. It has an outcome only if all saw the same.
  const bool agree = Bug("order.two_expansions") || std::ranges::all_of(votes, [&](const ShardVote& one) {
                       return one.vote.expansion == votes.front().vote.expansion;
                     });
  if (all_prepared && agree) return Decision{DecisionKind::kCommitted, Outcome::kCommitted, 0, latest, least};
  if (conflict) return Decision{DecisionKind::kConflict, Outcome::kCommitted, 0, {}, 0};
  if (any_refused && agree) return refused;
  return Decision{DecisionKind::kAborted, Outcome::kCommitted, 0, {}, 0};
}

}  // namespace paxledger
