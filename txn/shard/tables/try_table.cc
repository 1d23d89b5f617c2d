#include "txn/shard/tables/try_table.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/limits.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 3;
constexpr uint8_t kVersionWithOpenings = 4;
constexpr uint8_t kSettlementFirst = 5;  // a SettlementChange, and then a row of another version
constexpr uint8_t kTryElement = 2;
// Of a leg, above its side.
constexpr uint8_t kLegHolds = 2;
constexpr uint8_t kLegReleases = 4;
constexpr uint8_t kLegIsExact = 8;
constexpr uint8_t kLegIsAtMost = 16;
constexpr uint8_t kLegCounts = 32;
constexpr uint8_t kLegIsNetted = 64;
constexpr uint8_t kLegIsFunded = 128;
constexpr uint64_t kLegIsExempt = 1 << 16;  // of the number of its transfer
static_assert(kLegIsExempt >= limits::kDerivedTransfersMax);
constexpr unsigned kExpansionFollows = 128;  // of the kind of the vote
constexpr size_t kKeyBytesMax = limits::kLedgerBytesMax + 1 + limits::kTransactionIdBytesMax;

std::string RowKey(ShardId shard, uint64_t sequence) {
  std::string rest;
  AppendBigEndian64(&rest, sequence);
  return StateRowKey(shard, StateRow::kTry, rest);
}

void WriteBlocker(ByteWriter& out, const Blocker& blocker) {
  std::string key;
  AppendLedgerKey(&key, blocker.of.key.ledger, blocker.of.key.id);
  out.Bytes(key);
  out.Raw(blocker.of.digest.view());
  out.Varint(blocker.of.attempt);
  WriteParticipants(out, blocker.participants);
  out.Varint(static_cast<uint64_t>(blocker.deadline_us));
}

std::string_view ReadLedgerKey(ByteReader& in) {
  std::string_view key = in.Bytes();
  if (key.size() > kKeyBytesMax || key.find('\0') == std::string_view::npos) in.Fail();
  return key;
}

Blocker ReadBlocker(ByteReader& in) {
  Blocker blocker;
  std::string_view key = ReadLedgerKey(in);
  if (in.ok()) blocker.of.key = SplitLedgerKey(key);
  blocker.of.digest = Digest::FromRaw(in.Raw(32));
  blocker.of.attempt = ReadAttempt(in);
  ReadParticipants(in, &blocker.participants);
  blocker.deadline_us = ReadTime(in);
  return blocker;
}

void WriteOpenings(ByteWriter& out, const OpenTry& t) {
  if (t.openings.empty()) return;
  out.Varint(t.openings.size());
  for (const Opening& opening : t.openings) {
    out.Bytes(opening.account->key);
    WriteAccountSpec(out, opening.account->account.spec);
  }
}

void ReadOpenings(ByteReader& in, OpenTry* t) {
  const uint64_t count = in.Varint();
  if (count == 0 || count > limits::kDerivedTransfersMax) in.Fail();
  while (t->openings.size() < count && in.ok()) {
    std::string key(ReadLedgerKey(in));
    t->openings.emplace_back(std::move(key), ReadAccountSpec(in));
  }
}

void WriteSettlementOf(ByteWriter& out, const OpenTry& t) {
  if (!t.settlement.any()) return;
  out.U8(kSettlementFirst);
  WriteSettlementChange(out, *t.settlement);
}

/// Reads all that comes before the key.
void ReadTryHead(ByteReader& in, OpenTry* t) {
  uint8_t version = in.U8();
  if (version == kSettlementFirst) {
    t->settlement = Boxed(ReadSettlementChange(in));
    version = in.U8();
  }
  if (version != kVersion && version != kVersionWithOpenings) in.Fail();
  if (version == kVersionWithOpenings) ReadOpenings(in, t);
}

std::string EncodeTry(const OpenTry& t) {
  std::string value;
  ByteWriter out(&value);
  WriteSettlementOf(out, t);
  out.U8(t.openings.empty() ? kVersion : kVersionWithOpenings);
  WriteOpenings(out, t);
  out.Bytes(t.key);
  out.Raw(t.digest.view());
  out.Varint(t.attempt);
  out.U8(static_cast<uint8_t>(static_cast<unsigned>(t.kind) | (t.expansion != 0 ? kExpansionFollows : 0)));
  if (t.expansion != 0) WriteAmount(out, t.expansion);
  out.Varint(static_cast<uint64_t>(t.at.value));
  out.U8(static_cast<uint8_t>(t.refusal));
  out.Varint(t.transfer);
  WriteParticipants(out, t.participants);
  out.Varint(static_cast<uint64_t>(t.deadline_us));
  out.Varint(t.body_at.value);
  out.Varint(t.body_command);
  out.Varint(t.blockers.size());
  for (const Blocker& blocker : t.blockers) WriteBlocker(out, blocker);
  out.Varint(t.legs.size());
  for (const ReservedLeg& leg : t.legs) {
    out.Bytes(leg.account->key);
    out.Varint(leg.counterpart.value);
    out.Varint(leg.transfer | (leg.leg.exempt != 0 ? kLegIsExempt : 0));
    if (leg.leg.exempt != 0) WriteAmount(out, leg.leg.exempt);
    out.U8(static_cast<uint8_t>(static_cast<unsigned>(leg.leg.side) | (leg.leg.held != 0 ? kLegHolds : 0u) |
                                (leg.leg.released != 0 ? kLegReleases : 0u) | (leg.exact ? kLegIsExact : 0u) |
                                (leg.leg.at_most ? kLegIsAtMost : 0u) | (leg.leg.netted ? kLegIsNetted : 0u) |
                                (leg.leg.funded != 0 ? kLegIsFunded : 0u) |
                                (leg.leg.counts_at != LogTime{} ? kLegCounts : 0u)));
    WriteAmount(out, leg.leg.amount);
    if (leg.leg.held != 0) WriteAmount(out, leg.leg.held);
    if (leg.leg.released != 0) WriteAmount(out, leg.leg.released);
    if (leg.leg.counts_at != LogTime{}) out.I64(leg.leg.counts_at.value);
    if (leg.leg.netted) WriteAmount(out, leg.leg.covered);
    if (leg.leg.funded != 0) WriteAmount(out, leg.leg.funded);
    if (leg.leg.side == Side::kDebit) out.Bytes(leg.credit_account);
  }
  if (t.amount == 0 && t.claims.empty() && t.lookups.empty() && !t.figures.any()) return value;
  WriteAmount(out, t.amount);
  out.Varint(t.claims.size());
  for (const Claim& claim : t.claims) WriteClaim(out, claim);
  out.Varint(t.lookups.size());
  for (const Lookup& lookup : t.lookups) WriteLookup(out, lookup);
  if (t.figures.any()) WriteRefusalFigures(out, *t.figures);
  return value;
}

/// False: no transfer does this to an account.
bool IsSound(const Leg& leg) {
  const bool bounded = std::max({leg.amount, leg.held, leg.released}) <= kTransferAmountMax;
  return bounded && (leg.released == 0 || leg.held == 0) &&
         std::max({leg.covered, leg.funded, leg.exempt}) <= leg.amount;
}

/// No `accounts`: the leg names none.
void ReadLeg(ByteReader& in, AccountCache* accounts, OpenTry* t) {
  ReservedLeg leg;
  std::string_view account = in.Bytes();
  uint64_t counterpart = in.Varint();
  uint64_t transfer = in.Varint();
  if ((transfer & kLegIsExempt) != 0) leg.leg.exempt = ReadAmount(in);
  if (leg.leg.exempt != 0) transfer -= kLegIsExempt;
  uint8_t flags = in.U8();
  leg.leg.amount = ReadAmount(in);
  if (flags & kLegHolds) leg.leg.held = ReadAmount(in);
  if (flags & kLegReleases) leg.leg.released = ReadAmount(in);
  if (flags & kLegCounts) leg.leg.counts_at = LogTime{in.I64()};
  leg.leg.netted = (flags & kLegIsNetted) != 0;
  if (leg.leg.netted) leg.leg.covered = ReadAmount(in);
  if (flags & kLegIsFunded) leg.leg.funded = ReadAmount(in);
  leg.leg.side = static_cast<Side>(flags & 1);
  if (leg.leg.side == Side::kDebit) leg.credit_account = in.Bytes();
  if (counterpart >= limits::kShardsMax || transfer >= limits::kDerivedTransfersMax ||
      (flags >= kLegIsFunded && leg.leg.funded == 0))
    in.Fail();
  if (!in.ok()) return;
  leg.counterpart = ShardId{static_cast<uint32_t>(counterpart)};
  leg.transfer = static_cast<uint32_t>(transfer);
  leg.exact = (flags & kLegIsExact) != 0;
  leg.leg.at_most = (flags & kLegIsAtMost) != 0;
  if (!IsSound(leg.leg)) return in.Fail();
  for (const Opening& opening : t->openings) {
    if (opening.account->key == account) leg.account = opening.account;
  }
  if (accounts != nullptr && leg.account == nullptr) {
    absl::StatusOr<CachedAccount*> reserved = accounts->Load(account);
    if (!reserved.ok() || *reserved == nullptr) return in.Fail();
    leg.account = *reserved;
  }
  t->legs.push_back(std::move(leg));
}

absl::StatusOr<OpenTry> DecodeTry(std::string_view value, AccountCache* accounts) {
  ByteReader in(value);
  OpenTry t;
  ReadTryHead(in, &t);
  t.key = ReadLedgerKey(in);
  t.digest = Digest::FromRaw(in.Raw(32));
  t.attempt = ReadAttempt(in);
  const unsigned head = in.U8();
  const unsigned kind = head & ~kExpansionFollows;
  if ((head & kExpansionFollows) != 0) t.expansion = ReadAmount(in);
  if (kind < static_cast<uint8_t>(VoteKind::kPrepared) || kind > static_cast<uint8_t>(VoteKind::kResolved))
    in.Fail();
  if (in.ok()) t.kind = static_cast<VoteKind>(kind);
  t.at = LogTime{static_cast<int64_t>(in.Varint())};
  std::optional<Outcome> refusal = OutcomeFromNumber(in.U8());
  if (!refusal.has_value()) in.Fail();
  t.refusal = refusal.value_or(Outcome::kCommitted);
  t.transfer = static_cast<uint32_t>(in.Varint());
  ReadParticipants(in, &t.participants);
  t.deadline_us = static_cast<int64_t>(in.Varint());
  t.body_at = LogIndex{in.Varint()};
  t.body_command = static_cast<uint32_t>(in.Varint());
  uint64_t blockers = in.Varint();
  for (uint64_t i = 0; i < blockers && in.ok(); ++i) t.blockers.push_back(ReadBlocker(in));
  uint64_t legs = in.Varint();
  for (uint64_t i = 0; i < legs && in.ok(); ++i) ReadLeg(in, accounts, &t);
  if (in.remaining() > 0) {
    t.amount = ReadAmount(in);
    uint64_t claims = in.Varint();
    for (uint64_t i = 0; i < claims && in.ok(); ++i) t.claims.push_back(ReadClaim(in));
    uint64_t lookups = in.Varint();
    for (uint64_t i = 0; i < lookups && in.ok(); ++i) t.lookups.push_back(ReadLookup(in));
    if (in.remaining() > 0) t.figures = Boxed(ReadRefusalFigures(in));
  }
  if (!in.AtEnd()) return absl::DataLossError("the row of an in-doubt transaction attempt is damaged");
  return t;
}

void WriteElement(ByteWriter& out, const OpenTry& opened) {
  out.U8(kTryElement);
  out.Bytes(opened.key);
  out.Raw(opened.digest.view());
  out.Varint(opened.attempt);
  out.U8(static_cast<uint8_t>(opened.kind));
  out.Varint(static_cast<uint64_t>(opened.at.value));
  out.U8(static_cast<uint8_t>(opened.refusal));
  out.Varint(opened.transfer);
  out.Varint(opened.body_at.value);
  if (opened.amount != 0) WriteAmount(out, opened.amount);
  if (opened.figures.any()) WriteRefusalFigures(out, *opened.figures);
  if (opened.expansion != 0) WriteAmount(out, opened.expansion);
  WriteOpenings(out, opened);
  WriteSettlementOf(out, opened);
}

void KeepCreditAccounts(OpenTry* t) {
  size_t bytes = 0;
  for (const ReservedLeg& leg : t->legs) bytes += leg.credit_account.size();
  t->credit_accounts.resize(bytes);
  ByteCursor out(t->credit_accounts.data());
  for (ReservedLeg& leg : t->legs)
    out.Raw(std::exchange(leg.credit_account, {out.at(), leg.credit_account.size()}));
}

/// Nothing that it writes changes while the try is open.
auto ElementOf(const OpenTry& opened) {
  return [&opened](ByteWriter& out) { WriteElement(out, opened); };
}

}  // namespace

Opening::Opening(std::string key, AccountSpec spec)
    : owned(std::make_unique<CachedAccount>()), account(owned.get()) {
  account->key = std::move(key);
  account->account.spec = std::move(spec);
  account->provisional = true;
}

Try OpenTry::OfTry() const { return Try{SplitLedgerKey(key), digest, attempt}; }

Vote OpenTry::AsVote() const {
  Vote vote;
  vote.kind = kind;
  vote.of = OfTry();
  vote.at = at;
  vote.amount = amount;
  vote.expansion = expansion;
  vote.refusal = refusal;
  vote.transfer = transfer;
  vote.figures = figures;
  vote.blockers = blockers;
  vote.made_by = made_by;
  return vote;
}

InDoubt OpenTry::AsInDoubt() const { return InDoubt{AsVote(), participants, deadline_us, {}}; }

const TryTable::OfId* TryTable::Find(std::string_view key) const {
  if (by_id_.empty()) return nullptr;
  auto found = by_id_.find(ToAbsl(key));
  return found == by_id_.end() ? nullptr : &found->second;
}

OpenTry* TryTable::Find(std::string_view key, const Digest& digest) const {
  const OfId* tries = Find(key);
  if (tries == nullptr) return nullptr;
  for (OpenTry* t : *tries) {
    if (t->digest == digest) return t;
  }
  return nullptr;
}

OpenTry* TryTable::Claimant(std::string_view key) const {
  if (claimants_.empty()) return nullptr;
  auto found = claimants_.find(ToAbsl(key));
  return found == claimants_.end() ? nullptr : found->second;
}

OpenTry* TryTable::Opener(std::string_view account) const {
  const auto found = openers_.find(account);
  return found == openers_.end() ? nullptr : found->second;
}

std::vector<const OpenTry*> TryTable::Openers(std::string_view prefix) const {
  std::vector<const OpenTry*> found;
  for (auto at = openers_.lower_bound(prefix); at != openers_.end() && at->first.starts_with(prefix); ++at)
    found.push_back(at->second);
  std::ranges::sort(found, {}, &OpenTry::sequence);
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

std::vector<InDoubt> TryTable::DueBefore(int64_t time_us, size_t limit) {
  std::vector<InDoubt> due;
  if (time_us <= earliest_deadline_us_) return due;
  int64_t earliest_us = INT64_MAX;
  for (const OpenTry& t : tries_) {
    if (due.size() == limit) return due;
    if (t.deadline_us < time_us) due.push_back(t.AsInDoubt());
    earliest_us = std::min(earliest_us, t.deadline_us);
  }
  earliest_deadline_us_ = earliest_us;
  return due;
}

absl::Status TryTable::AddRow(std::string_view value, MultisetDigest* digest) {
  absl::StatusOr<OpenTry> t = DecodeTry(value, nullptr);
  if (!t.ok()) return t.status();
  digest->AddWritten(ElementOf(*t));
  return absl::OkStatus();
}

OpenTry& TryTable::Enter(OpenTry&& opened) {
  OpenTry& entered = tries_.emplace_back(std::move(opened));
  entered.self = std::prev(tries_.end());
  KeepCreditAccounts(&entered);
  earliest_deadline_us_ = std::min(earliest_deadline_us_, entered.deadline_us);
  OfId& of_id = by_id_[entered.key];
  Check(std::ranges::find(of_id, entered.digest, &OpenTry::digest) == of_id.end(),
        "one try of an id and digest is open at a time");
  of_id.push_back(&entered);
  for (const ReservedLeg& leg : entered.legs) {
    std::vector<OpenTry*>& reservations = leg.account->reservations;
    if (reservations.empty() || reservations.back() != &entered) reservations.push_back(&entered);
    if (leg.exact) ++leg.account->exact;
  }
  for (const Claim& claim : entered.claims) {
    const bool opens = claim.kind == TransferKind::kHold || claim.kind == TransferKind::kPlan;
    if (!opens && entered.kind == VoteKind::kPrepared) claimants_[claim.key] = &entered;
  }
  for (const Opening& opening : entered.openings) openers_[opening.account->key] = &entered;
  return entered;
}

OpenTry& TryTable::Add(OpenTry&& opened) {
  opened.sequence = next_sequence_++;
  digest_.AddWritten(ElementOf(opened));
  return Enter(std::move(opened));
}

void TryTable::Remove(OpenTry& opened) {
  digest_.RemoveWritten(ElementOf(opened));
  for (const ReservedLeg& leg : opened.legs) {
    std::vector<OpenTry*>& reservations = leg.account->reservations;
    auto found = std::find(reservations.begin(), reservations.end(), &opened);
    if (found != reservations.end()) reservations.erase(found);  // gone already: another leg of the same try
    if (leg.exact) --leg.account->exact;
  }
  for (const Claim& claim : opened.claims) {
    if (Claimant(claim.key) == &opened) claimants_.erase(claim.key);
  }
  for (const Opening& opening : opened.openings) openers_.erase(opening.account->key);
  auto of_id = by_id_.find(opened.key);
  OfId& tries = of_id->second;
  tries.erase(std::find(tries.begin(), tries.end(), &opened));
  if (tries.empty()) by_id_.erase(of_id);
  if (opened.persisted) removed_.push_back(opened.sequence);
  tries_.erase(opened.self);
}

void TryTable::AppendRows(EngineBatch* batch) {
  for (uint64_t sequence : removed_) batch->Add(EngineBatch::Delete{Table::kState, RowKey(shard_, sequence)});
  removed_.clear();
  // A try never changes, and the persisted ones are the oldest.
  for (auto t = tries_.rbegin(); t != tries_.rend() && !t->persisted; ++t) {
    batch->Add(EngineBatch::Put{Table::kState, RowKey(shard_, t->sequence), EncodeTry(*t)});
    t->persisted = true;
  }
}

absl::Status TryTable::Recover(Engine& engine, AccountCache& accounts, uint64_t next_sequence) {
  std::string begin = StateRowKey(shard_, StateRow::kTry, {});
  std::unique_ptr<EngineCursor> rows = engine.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    absl::StatusOr<OpenTry> t = DecodeTry(rows->value(), &accounts);
    if (!t.ok()) return t.status();
    if (rows->key().size() != kRowPrefixBytes + 8)
      return absl::DataLossError("the key of an in-doubt transaction attempt is damaged");
    t->sequence = ReadBigEndian64(rows->key().substr(kRowPrefixBytes));
    t->persisted = true;
    if (Find(t->key, t->digest) != nullptr)
      return absl::DataLossError("an in-doubt transaction attempt is stored twice");
    Enter(*std::move(t));
  }
  if (!rows->status().ok()) return rows->status();
  next_sequence_ = next_sequence;
  if (!tries_.empty() && tries_.back().sequence >= next_sequence) {
    return absl::DataLossError("an in-doubt transaction attempt is newer than its checkpoint");
  }
  return CheckSums();
}

absl::Status TryTable::CheckSums() const {
  absl::Status differ = absl::DataLossError("an account's in-doubt totals do not match its reservations");
  std::map<std::string_view, std::pair<const Account*, Account>> sums;
  for (const OpenTry& t : tries_) {
    for (const ReservedLeg& leg : t.legs) {
      if (leg.account->provisional) continue;
      auto& [account, reserved] = sums[leg.account->key];
      account = &leg.account->account;
      const bool is_debit = leg.leg.side == Side::kDebit;
      const Amount left = is_debit ? account->debits_in_doubt - reserved.debits_in_doubt
                                   : account->credits_in_doubt - reserved.credits_in_doubt;
      if (AddedInDoubt(leg.leg) > left) return differ;
      Reserve(reserved, leg.leg);
    }
  }
  for (const auto& [key, pair] : sums) {
    const auto& [account, reserved] = pair;
    bool same = account->debits_in_doubt == reserved.debits_in_doubt &&
                account->credits_in_doubt == reserved.credits_in_doubt && account->doubt == reserved.doubt;
    if (!same) return differ;
  }
  return absl::OkStatus();
}

}  // namespace paxledger
