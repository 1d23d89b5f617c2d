#include "audit/fold/saved.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "audit/fold/fold.h"

namespace paxledger::audit {
namespace {

constexpr uint8_t kVersion = 8;
constexpr uint8_t kVersionBeforeTables = 7;             // is still read
constexpr uint8_t kVersionBeforeShares = 6;             // is still read
constexpr uint8_t kVersionBeforeCharts = 5;             // is still read
constexpr uint8_t kVersionBeforeOrders = 4;             // is still read
constexpr uint8_t kVersionBeforeReferences = 3;         // is still read
constexpr uint8_t kVersionBeforeRules = 2;              // is still read
constexpr uint64_t kAdvicesFollow = uint64_t{1} << 63;  // of the number of forced transfers

auto AmountsOf(auto& thresholds) {
  return std::array{&thresholds.payment, &thresholds.day, &thresholds.month, &thresholds.low_balance};
}

/// One byte where the account has no thresholds.
void WriteSideAndThresholds(ByteWriter& out, const FoldedAccount& account) {
  const auto amounts = AmountsOf(*account.settings.thresholds);
  unsigned flags = account.normal_side.has_value() ? 1 + static_cast<unsigned>(*account.normal_side) : 0;
  for (size_t i = 0; i < amounts.size(); ++i) flags |= amounts[i]->has_value() ? 4u << i : 0;
  out.U8(static_cast<uint8_t>(flags));
  for (const std::optional<Amount>* amount : amounts) {
    if (amount->has_value()) out.U128(**amount);
  }
}

void ReadSideAndThresholds(ByteReader& in, FoldedAccount* account) {
  const unsigned flags = in.U8();
  if ((flags & 3) != 0) account->normal_side = (flags & 1) != 0 ? Side::kDebit : Side::kCredit;
  if (flags < 4) return;
  const auto amounts = AmountsOf(account->settings.thresholds.Edit());
  for (size_t i = 0; i < amounts.size(); ++i) {
    if (flags & 4u << i) *amounts[i] = in.U128();
  }
}

void WriteDay(ByteWriter& out, Day day) { out.Varint(static_cast<uint64_t>(day - kFirstDay)); }

void WritePlace(ByteWriter& out, const Place& place) {
  out.Varint(place.shard.value);
  out.Varint(place.index.value);
  out.I64(place.at_us);
}

Place ReadPlace(ByteReader& in) {
  return {ShardId{static_cast<uint32_t>(in.Varint())}, LogIndex{in.Varint()}, in.I64()};
}

void WriteSettings(ByteWriter& out, const Settings& settings) {
  out.U8(static_cast<uint8_t>(settings.limit));
  out.U128(settings.overdraft);
  out.U8(settings.frozen);
  out.U8(settings.closed ? 1 : 0);
}

Settings ReadSettings(ByteReader& in) {
  Settings settings;
  const uint8_t limit = in.U8();
  if (limit > static_cast<uint8_t>(LimitRule::kCreditsMustNotExceedDebits)) in.Fail();
  if (in.ok()) settings.limit = static_cast<LimitRule>(limit);
  settings.overdraft = in.U128();
  settings.frozen = in.U8();
  settings.closed = in.U8() != 0;
  return settings;
}

void ReadFoldedAccount(ByteReader& in, uint8_t version, int64_t clock_us, FoldedAccount& account) {
  account.asset = static_cast<uint32_t>(in.Varint());
  account.settings = ReadSettings(in);
  account.version = in.Varint();
  account.opened_at_us = in.I64();
  account.totals = ReadTotals(in);
  if (version > kVersionBeforeRules) ReadSideAndThresholds(in, &account);
  const bool has_days = version > kVersionBeforeCharts;
  account.nonzero_since_us = has_days ? in.I64() : clock_us;
  account.weighted_debits = has_days ? in.U64() : 0;
  account.weighted_credits = has_days ? in.U64() : 0;
  account.days_known = has_days && in.U8() != 0;
}

void WriteTry(ByteWriter& out, const OpenTry& open) {
  out.Bytes(open.key);
  out.Varint(open.attempt);
  out.U8(static_cast<uint8_t>((open.has_vote ? 1 : 0) | (open.has_author ? 2 : 0) |
                              (open.ignores_expiry ? 4 : 0)));
  out.I64(open.voted_at_us);
  out.Varint(open.body_at.value);
  out.Varint(open.command);
  WriteShards(out, open.participants);
  out.Bytes(open.body);
  out.U8((open.by_rules.behind_gate ? 1 : 0) | (open.by_rules.follows_calendar ? 2 : 0) |
         (open.by_rules.too_late ? 4 : 0));
  out.I64(open.by_rules.due_at_us);
  out.I64(open.by_rules.every_us);
  out.Varint(open.by_rules.opens.size());
  for (const auto& [key, opens] : open.by_rules.opens) {
    out.Bytes(key);
    out.Bytes(opens.asset);
    out.U8(static_cast<uint8_t>(opens.normal_side));
    WriteSettings(out, opens.settings);
  }
}

OpenTry ReadTry(ByteReader& in, uint8_t version) {
  OpenTry open;
  open.key = in.Bytes();
  open.attempt = in.Varint();
  const unsigned marks = in.U8();
  open.has_vote = (marks & 1) != 0;
  open.has_author = (marks & 2) != 0;
  open.ignores_expiry = (marks & 4) != 0;
  open.voted_at_us = in.I64();
  open.body_at = LogIndex{in.Varint()};
  open.command = static_cast<uint32_t>(in.Varint());
  open.participants = ReadShards(in);
  open.body = in.Bytes();
  if (version > kVersionBeforeRules) {
    const unsigned flags = in.U8();
    open.by_rules = {(flags & 1) != 0, in.I64(), in.I64(), (flags & 2) != 0, (flags & 4) != 0};
  }
  for (uint64_t n = version > kVersionBeforeCharts ? ReadCount(in) : 0; n > 0 && in.ok(); --n) {
    auto& [key, opens] = open.by_rules.opens.emplace_back();
    key = in.Bytes();
    opens = {std::string(in.Bytes()), in.U8() == 0 ? Side::kDebit : Side::kCredit, ReadSettings(in)};
  }
  return open;
}

void WriteDecision(ByteWriter& out, const Decision& decision) {
  out.U8(static_cast<uint8_t>(decision.kind));
  out.I64(decision.committed_at_us);
  out.U128(decision.amount);
  out.U8(decision.refusal);
  out.Varint(decision.transfer);
}

Decision ReadDecision(ByteReader& in) {
  Decision decision;
  const uint8_t kind = in.U8();
  if (kind == 0 || kind > static_cast<uint8_t>(DecisionKind::kAborted)) in.Fail();
  if (in.ok()) decision.kind = static_cast<DecisionKind>(kind);
  decision.committed_at_us = in.I64();
  decision.amount = in.U128();
  decision.refusal = in.U8();
  decision.transfer = in.Varint();
  return decision;
}

}  // namespace

uint64_t ReadCount(ByteReader& in) {
  const uint64_t count = in.Varint();
  if (count > in.remaining()) in.Fail();
  return in.ok() ? count : 0;
}

void WriteTotals(ByteWriter& out, const Totals& totals) {
  out.U128(totals.debits_posted);
  out.U128(totals.credits_posted);
  out.U128(totals.debits_pending);
  out.U128(totals.credits_pending);
}

Totals ReadTotals(ByteReader& in) {
  Totals totals;
  totals.debits_posted = in.U128();
  totals.credits_posted = in.U128();
  totals.debits_pending = in.U128();
  totals.credits_pending = in.U128();
  return totals;
}

void WriteMoved(ByteWriter& out, const Moved& moved) {
  out.U128(moved.posted);
  out.U128(moved.held);
  out.U128(moved.released);
}

Moved ReadMoved(ByteReader& in) {
  Moved moved;
  moved.posted = in.U128();
  moved.held = in.U128();
  moved.released = in.U128();
  return moved;
}

void WriteShards(ByteWriter& out, const std::vector<ShardId>& shards) {
  out.Varint(shards.size());
  for (ShardId shard : shards) out.Varint(shard.value);
}

std::vector<ShardId> ReadShards(ByteReader& in) {
  std::vector<ShardId> shards;
  for (uint64_t n = ReadCount(in); n > 0; --n) shards.push_back(ShardId{static_cast<uint32_t>(in.Varint())});
  return shards;
}

void WriteBusinessDays(ByteWriter& out, const BusinessDays& days) {
  out.I64(days.day_us);
  out.Varint(days.offsets_us.size());
  for (const auto& [from, offset_us] : days.offsets_us) {
    WriteDay(out, from);
    out.I64(offset_us);
  }
}

BusinessDays ReadBusinessDays(ByteReader& in) {
  BusinessDays days;
  days.day_us = in.I64();
  for (uint64_t offsets = ReadCount(in); offsets > 0; --offsets) {
    const Day from = ReadDay(in);
    days.offsets_us.emplace_back(from, in.I64());
  }
  return days;
}

// --- parts ----------------------------------------------------------------------------------------------------------

void AssetNames::Write(ByteWriter& out) const {
  out.Varint(names_.size());
  for (const std::string& name : names_) out.Bytes(name);
}

void AssetNames::Read(ByteReader& in) {
  for (uint64_t n = ReadCount(in); n > 0; --n) NumberOf(in.Bytes());
}

void FoldedAccount::Write(ByteWriter& out) const {
  out.Varint(asset);
  WriteSettings(out, settings);
  out.Varint(version);
  out.I64(opened_at_us);
  WriteTotals(out, totals);
  WriteSideAndThresholds(out, *this);
  out.I64(nonzero_since_us);
  out.U64(weighted_debits);
  out.U64(weighted_credits);
  out.U8(days_known ? 1 : 0);
  out.U8(reported ? 1 : 0);
  if (history_number != 0) out.Varint(history_number);
}

void FoldedAccount::Read(ByteReader& in) {
  ReadFoldedAccount(in, kVersion, 0, *this);
  reported = in.U8() != 0;
  if (in.remaining() > 0) history_number = in.Varint();
}

void ShardBooks::Write(ByteWriter& out) const {
  out.Varint(clearing_.size());
  for (const auto& [towards, account] : clearing_) {
    out.Varint(towards.first.value);
    out.Varint(towards.second);
  }
  out.Varint(sums_.size());
  for (const Totals& sums : sums_) WriteTotals(out, sums);
}

void ShardBooks::Read(ByteReader& in, uint8_t version, int64_t clock_us) {
  for (uint64_t n = version > kVersionBeforeTables ? 0 : ReadCount(in); n > 0 && in.ok(); --n) {
    FoldedAccount& account = accounts_[in.Bytes()];
    ReadFoldedAccount(in, version, clock_us, account);
    if (account.asset >= assets_.size()) in.Fail();
  }
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    const ShardId counterpart{static_cast<uint32_t>(in.Varint())};
    const auto asset = static_cast<uint32_t>(in.Varint());
    if (asset >= assets_.size()) return in.Fail();
    clearing_[{counterpart, asset}] = ClearingKey(counterpart, assets_.Name(asset));
  }
  for (uint64_t n = ReadCount(in); n > 0; --n) sums_.push_back(ReadTotals(in));
}

void OpenHolds::Write(ByteWriter& out) const {
  out.Varint(open_.size());
  for (const auto& [key, hold] : open_) {
    out.Bytes(key);
    out.Varint(hold.asset);
    out.U128(hold.remaining);
    out.I64(hold.opened_at_us);
    out.I64(hold.expires_at_us);
    out.U8((hold.debit ? 1 : 0) | (hold.debit_account.empty() ? 0 : 2));
    out.I64(hold.voted_at_us);
    if (hold.debit_account.empty()) continue;
    out.Bytes(hold.debit_account);
    out.Bytes(hold.credit_account);
  }
}

void OpenHolds::Read(ByteReader& in, uint8_t version) {
  knows_all_ended_ = false;
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    Hold& hold = open_[std::string(in.Bytes())];
    hold.asset = static_cast<uint32_t>(in.Varint());
    hold.remaining = in.U128();
    hold.opened_at_us = in.I64();
    hold.expires_at_us = in.I64();
    const unsigned flags = in.U8();
    hold.debit = (flags & 1) != 0;
    if (version > kVersionBeforeRules) hold.voted_at_us = in.I64();
    if ((flags & 2) == 0) continue;
    hold.debit_account = in.Bytes();
    hold.credit_account = in.Bytes();
  }
}

void Decisions::Write(ByteWriter& out) const {
  out.Varint(pending_.size());
  for (const auto& [digest, pending] : pending_) {
    out.Raw(digest.view());
    out.Bytes(pending.key);
    out.Varint(pending.attempt);
    WriteDecision(out, pending.decision);
    WriteShards(out, pending.waiting);
    out.I64(pending.latest_vote_us);
    out.Varint(pending.halves.size());
    for (const HalfBooked& half : pending.halves) {
      out.Varint(half.transfer);
      out.U8(static_cast<uint8_t>(half.side));
      out.Varint(half.shard.value);
      out.Varint(half.other.value);
      out.Varint(half.asset);
      WriteMoved(out, half.moved);
    }
  }
}

void Decisions::Read(ByteReader& in) {
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    Pending& pending = pending_[Digest::FromRaw(in.Raw(32))];
    pending.key = in.Bytes();
    pending.attempt = in.Varint();
    pending.decision = ReadDecision(in);
    pending.waiting = ReadShards(in);
    pending.latest_vote_us = in.I64();
    for (uint64_t halves = ReadCount(in); halves > 0 && in.ok(); --halves) {
      HalfBooked& half = pending.halves.emplace_back();
      half.transfer = static_cast<uint32_t>(in.Varint());
      half.side = in.U8() == 0 ? Side::kDebit : Side::kCredit;
      half.shard = ShardId{static_cast<uint32_t>(in.Varint())};
      half.other = ShardId{static_cast<uint32_t>(in.Varint())};
      half.asset = static_cast<uint32_t>(in.Varint());
      half.moved = ReadMoved(in);
      if (half.asset >= assets_.size()) in.Fail();
    }
    halves_ += pending.halves.size();
  }
}

void Reversals::Write(ByteWriter& out) const {
  out.Varint(early_.size());
  for (const auto& [transfer, early] : early_) {
    out.Bytes(transfer);
    out.Bytes(early.by);
    WritePlace(out, early.place);
  }
}

void Reversals::Read(ByteReader& in) {
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    Early& early = early_[std::string(in.Bytes())];
    early.by = in.Bytes();
    early.place = ReadPlace(in);
  }
}

void FlowBook::Write(ByteWriter& out) const {
  out.Varint(flows_.size());
  for (const auto& [of, flow] : flows_) {
    out.Varint(of.first);
    out.I64(of.second);
    out.Varint(flow.transfers);
    out.U128(flow.amount.low);
  }
  out.Varint(largest_.size());
  for (const std::vector<LargeTransfer>& largest : largest_) {
    out.Varint(largest.size());
    for (const LargeTransfer& transfer : largest) {
      for (const std::string* text :
           {&transfer.ledger, &transfer.id, &transfer.debit_account, &transfer.credit_account})
        out.Bytes(*text);
      out.U128(transfer.amount);
      out.I64(transfer.committed_at_us);
    }
  }
}

void FlowBook::Read(ByteReader& in) {
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    const auto asset = static_cast<uint32_t>(in.Varint());
    const int64_t hour_us = in.I64();
    Flow& flow = flows_[{asset, hour_us}];
    flow.transfers = in.Varint();
    flow.amount = in.U128();
  }
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    std::vector<LargeTransfer>& largest = largest_.emplace_back();
    for (uint64_t transfers = ReadCount(in); transfers > 0 && in.ok(); --transfers) {
      LargeTransfer& transfer = largest.emplace_back();
      for (std::string* text :
           {&transfer.ledger, &transfer.id, &transfer.debit_account, &transfer.credit_account})
        *text = in.Bytes();
      transfer.amount = in.U128();
      transfer.committed_at_us = in.I64();
    }
  }
}

void FlowBook::WriteForced(ByteWriter& out) const {
  out.Varint(forced_total_ | (advice_total_ != 0 ? kAdvicesFollow : 0));
  if (advice_total_ != 0) out.Varint(advice_total_);
  for (const auto& [asset, transfer] : forced_) {
    out.Varint(asset);
    for (const std::string* text : {&transfer.ledger, &transfer.id, &transfer.debit_account,
                                    &transfer.credit_account, &transfer.reference})
      out.Bytes(*text);
    out.U128(transfer.amount);
    out.I64(transfer.committed_at_us);
  }
}

void FlowBook::ReadForced(ByteReader& in, size_t assets) {
  const uint64_t head = in.Varint();
  forced_total_ = head & ~kAdvicesFollow;
  if ((head & kAdvicesFollow) != 0) advice_total_ = in.Varint();
  while (forced_.size() < std::min<uint64_t>(forced_total_, kForcedKept) && in.ok()) {
    auto& [asset, transfer] = forced_.emplace_back();
    asset = static_cast<uint32_t>(in.Varint());
    if (asset >= assets) in.Fail();
    for (std::string* text : {&transfer.ledger, &transfer.id, &transfer.debit_account,
                              &transfer.credit_account, &transfer.reference})
      *text = in.Bytes();
    transfer.amount = in.U128();
    transfer.committed_at_us = in.I64();
  }
}

void FlowBook::WriteCarries(ByteWriter& out) const {
  if (std::ranges::all_of(flows_, [](const auto& flow) { return flow.second.amount.high == 0; })) return;
  for (const auto& [of, flow] : flows_) out.Varint(flow.amount.high);
}

void FlowBook::ReadCarries(ByteReader& in) {
  if (in.AtEnd()) return;
  for (auto& [of, flow] : flows_) flow.amount.high = in.Varint();
}

void FlowBook::WriteReferences(ByteWriter& out) const {
  for (const std::vector<LargeTransfer>& largest : largest_) {
    for (const LargeTransfer& transfer : largest) out.Bytes(transfer.reference);
  }
}

void FlowBook::ReadReferences(ByteReader& in) {
  for (std::vector<LargeTransfer>& largest : largest_) {
    for (LargeTransfer& transfer : largest) transfer.reference = in.Bytes();
  }
}

void ShardRules::Write(ByteWriter& out) const {
  out.Varint(ledgers_.size());
  for (const auto& [ledger, kept] : ledgers_) {
    out.Bytes(ledger);
    out.Varint(kept.rules.version);
    WriteBusinessDays(out, kept.rules.days);
    out.Varint(kept.gates.size());
    for (const Gate& gate : kept.gates) {
      WriteDay(out, gate.through);
      out.I64(gate.ends_at_us);
      out.I64(gate.at_us);
    }
    out.Bytes(kept.rules.chart.bytes);
  }
}

void ShardRules::Read(ByteReader& in, uint8_t version) {
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    Kept& kept = ledgers_[std::string(in.Bytes())];
    kept.rules.version = in.Varint();
    kept.rules.days = ReadBusinessDays(in);
    for (uint64_t gates = ReadCount(in); gates > 0; --gates)
      kept.gates.push_back({ReadDay(in), in.I64(), in.I64()});
    if (!kept.gates.empty()) kept.rules.closed_through = kept.gates.back().through;
    const std::string_view bytes = version > kVersionBeforeCharts ? in.Bytes() : std::string_view();
    ByteReader chart(bytes);
    if (!bytes.empty()) kept.rules.chart = ReadChartOfAccounts(chart, bytes);
    if (!chart.AtEnd()) in.Fail();
  }
}

void Spending::Spender::Write(ByteWriter& out) const {
  for (const Series& one : series) {
    out.I64(one.counts_from_us);
    out.Varint(one.windows.size());
    for (const Window& window : one.windows) {
      out.I64(window.span.since_us);
      out.I64(window.span.until_us);
      out.U128(window.spent);
    }
  }
}

void Spending::Spender::Read(ByteReader& in) {
  for (Series& one : series) {
    one.counts_from_us = in.I64();
    for (uint64_t windows = ReadCount(in); windows > 0; --windows)
      one.windows.push_back({{in.I64(), in.I64()}, in.U128()});
  }
}

void Spending::Read(ByteReader& in) {
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) accounts_[in.Bytes()].Read(in);
  refunds_[kRefundsUnknown] = {};
}

void LedgerFacts::Write(ByteWriter& out) const {
  out.Varint(transfers.size());
  for (const auto& [shard, count] : transfers) {
    out.Varint(shard.value);
    out.Varint(count);
  }
  flows.Write(out);
  flows.WriteReferences(out);
  flows.WriteForced(out);
  flows.WriteCarries(out);
}

void LedgerFacts::Read(ByteReader& in) {
  for (uint64_t n = ReadCount(in); n > 0; --n) {
    const ShardId shard{static_cast<uint32_t>(in.Varint())};
    transfers[shard] = in.Varint();
  }
  flows.Read(in);
  flows.ReadReferences(in);
  flows.ReadForced(in, SIZE_MAX);
  flows.ReadCarries(in);
}

void Periods::Write(ByteWriter& out) const {
  out.Varint(open_from_.size());
  for (const auto& [ledger, day] : open_from_) {
    out.Bytes(ledger);
    WriteDay(out, day);
  }
  out.Varint(recorded_.size());
  for (const auto& [place, period] : recorded_) {
    WritePlace(out, place);
    out.Bytes(period.ledger);
    WriteDay(out, period.through);
    out.I64(period.ends_at_us);
    out.I64(period.cut_us);
    WriteDay(out, period.from);
    out.Raw(period.report.view());
  }
}

void Periods::Read(ByteReader& in, uint8_t version) {
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    Day& day = open_from_[std::string(in.Bytes())];
    day = ReadDay(in);
  }
  for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
    auto& [place, period] = recorded_.emplace_back();
    place = ReadPlace(in);
    period.ledger = in.Bytes();
    period.through = ReadDay(in);
    period.ends_at_us = in.I64();
    period.cut_us = in.I64();
    if (version <= kVersionBeforeTables) continue;
    period.from = ReadDay(in);
    period.report = Digest::FromRaw(in.Raw(32));
  }
}

// --- the whole ------------------------------------------------------------------------------------------------------

std::string Fold::Save() {
  cache_.Flush();
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  assets_.Write(out);
  out.Varint(shards_.size());
  for (const std::unique_ptr<Shard>& shard : shards_) {
    out.Varint(shard->at.value);
    out.I64(shard->clock_us);
    out.Raw(shard->chain.view());
    out.Varint(shard->transfers);
    shard->books.Write(out);
    shard->holds.Write(out);
    out.Varint(shard->tries.size());
    for (const auto& [digest, open] : shard->tries) {
      out.Raw(digest.view());
      WriteTry(out, open);
    }
    shard->rules.Write(out);
    shard->sums.Write(out);
  }
  decisions_.Write(out);
  reversals_.Write(out);
  flows_.Write(out);
  periods_.Write(out);
  flows_.WriteReferences(out);
  flows_.WriteForced(out);
  for (const std::unique_ptr<Shard>& shard : shards_) shard->orders.Write(out);
  flows_.WriteCarries(out);
  return bytes;
}

bool Fold::Load(std::string_view saved) {
  ByteReader in(saved);
  const uint8_t version = in.U8();
  if (version > kVersion || version < kVersionBeforeRules) return false;
  assets_.Read(in);
  if (in.Varint() != shards_.size()) return false;
  for (const std::unique_ptr<Shard>& shard : shards_) {
    shard->at = LogIndex{in.Varint()};
    shard->clock_us = in.I64();
    shard->chain = Digest::FromRaw(in.Raw(32));
    shard->transfers = in.Varint();
    transfers_ += shard->transfers;
    shard->books.Read(in, version, shard->clock_us);
    shard->holds.Read(in, version);
    for (uint64_t n = ReadCount(in); n > 0 && in.ok(); --n) {
      const Digest digest = Digest::FromRaw(in.Raw(32));
      tries_bytes_ += shard->tries.insert_or_assign(digest, ReadTry(in, version)).first->second.Bytes();
    }
    if (version <= kVersionBeforeTables) shard->sums.StartMidway();
    if (version == kVersionBeforeRules) continue;
    shard->rules.Read(in, version);
    if (version <= kVersionBeforeTables) {
      shard->spending.Read(in);
    } else {
      shard->sums.Read(in);
    }
  }
  decisions_.Read(in);
  reversals_.Read(in);
  flows_.Read(in);
  if (version > kVersionBeforeRules) periods_.Read(in, version);
  if (version > kVersionBeforeReferences) {
    flows_.ReadReferences(in);
    if (version > kVersionBeforeOrders) flows_.ReadForced(in, assets_.size());
    for (size_t i = 0; version > kVersionBeforeShares && i < shards_.size(); ++i) shards_[i]->orders.Read(in);
    flows_.ReadCarries(in);
  }
  return in.AtEnd();
}

}  // namespace paxledger::audit
