#include "txn/shard/tables/transfer_index.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "absl/status/status.h"
#include "base/check.h"
#include "ledger/limits.h"
#include "ledger/payments/stored_request.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/command_view.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/line_key.h"
#include "txn/shard/tables/recent_lookups.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr unsigned kLedgerFollows = 128;  // of the kind of a lookup

/// What the keys of all transfers with this word begin with.
void AppendWordKey(std::string* key, ShardId shard, std::string_view ledger, LookupKind kind,
                   std::string_view value) {
  AppendBigEndian32(key, shard.value);
  key->push_back(static_cast<char>(TableRow::kLookup));
  key->append(ledger).push_back('\0');
  key->push_back(static_cast<char>(kind));
  AppendBigEndian32(key, static_cast<uint32_t>(value.size()));
  key->append(value);
}

void AddWords(const TransferView& transfer, uint32_t number, std::string_view ledger,
              std::vector<Lookup>* lookups) {
  if (!transfer.code.empty() && !transfer.reference.empty()) lookups->reserve(2);
  if (!transfer.code.empty())
    lookups->push_back({LookupKind::kCode, std::string(transfer.code), number, std::string(ledger)});
  if (!transfer.reference.empty())
    lookups->push_back(
        {LookupKind::kReference, std::string(transfer.reference), number, std::string(ledger)});
}

/// A leg of 0 is only in the stored request. If no booked leg has its reference, a row of the first leg leads the list of open holds to the
/// order (orders.md rule 10). Every list compares the leg that a row names with its filters.
void AddUnbookedReferences(const TransactionView& body, std::vector<Lookup>* lookups) {
  if (!body.derived.any() || body.transfers.empty() || body.transfers.front().kind != TransferKind::kHold)
    return;
  const std::vector<std::string> references = ReferencesOfComputedLegs(*body.derived);
  if (references.empty()) return;
  std::set<std::string_view> indexed;
  for (const TransferView& booked : body.transfers) indexed.insert(booked.reference);
  for (const std::string& reference : references) {
    if (indexed.insert(reference).second) lookups->push_back({LookupKind::kReference, reference});
  }
}

absl::StatusOr<LogIndex> MadeBy(std::string_view value) {
  ByteReader in(value);
  if (in.U8() != kVersion) in.Fail();
  const LogIndex index{in.Varint()};
  if (!in.AtEnd()) return absl::DataLossError("the row of a lookup is damaged");
  return index;
}

}  // namespace

std::vector<Lookup> LookupsOf(const TransactionView& body) {
  std::vector<Lookup> lookups;
  for (uint32_t i = 0; i < body.transfers.size(); ++i) {
    const TransferView& transfer = body.transfers[i];
    if (IsAboutPlan(transfer.kind))
      continue;  // programs that know no plans would take them for money that moved
    AddWords(transfer, i, {}, &lookups);
  }
  AddUnbookedReferences(body, &lookups);
  return lookups;
}

void AddStrictLookups(const TransactionView& body, ShardId shard, uint32_t shards,
                      std::vector<Lookup>* lookups) {
  std::vector<std::string_view> told;  // other ledgers: the shard of their first account has the event
  for (uint32_t i = 0; i < body.transfers.size(); ++i) {
    const TransferView& transfer = body.transfers[i];
    const TransferKind kind = transfer.kind;
    const bool posts_nothing = kind == TransferKind::kHold || kind == TransferKind::kVoid ||
                               kind == TransferKind::kCancel || kind == TransferKind::kAdjust ||
                               SettlesNothing(transfer);
    if (!posts_nothing && transfer.debit_ledger.empty() && transfer.credit_ledger.empty()) continue;
    if (kind == TransferKind::kCancel && ShardOfTransaction(body.ledger, body.id, shards) == shard)
      AddWords(transfer, i, {}, lookups);
    const std::string_view debit_ledger = DebitLedger(transfer, body.ledger);
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      const std::string_view ledger =
          side == Side::kDebit ? debit_ledger : CreditLedger(transfer, body.ledger);
      const std::string_view account =
          side == Side::kDebit ? transfer.debit_account : transfer.credit_account;
      const bool here = ShardOfAccount(ledger, account, shards) == shard;
      const bool foreign = ledger != body.ledger;
      if (here && posts_nothing)
        lookups->push_back(
            {LookupKind::kAccount, std::string(account), i, foreign ? std::string(ledger) : ""});
      if (!foreign || (side == Side::kCredit && ledger == debit_ledger)) continue;
      if (here && kind != TransferKind::kPlan) AddWords(transfer, i, ledger, lookups);
      if (std::ranges::find(told, ledger) != told.end()) continue;
      told.push_back(ledger);
      if (here) lookups->push_back({LookupKind::kEvent, {}, i, std::string(ledger)});
    }
  }
}

void WriteLookup(ByteWriter& out, const Lookup& lookup) {
  out.U8(static_cast<uint8_t>(static_cast<unsigned>(lookup.kind) |
                              (lookup.ledger.empty() ? 0 : kLedgerFollows)));
  out.Bytes(lookup.value);
  out.Varint(lookup.transfer);
  if (!lookup.ledger.empty()) out.Bytes(lookup.ledger);
}

Lookup ReadLookup(ByteReader& in) {
  Lookup lookup;
  const unsigned head = in.U8();
  lookup.kind = static_cast<LookupKind>(head & ~kLedgerFollows);
  if (lookup.kind < LookupKind::kCode || lookup.kind > LookupKind::kEvent ||
      lookup.kind == LookupKind::kOpenHolds)
    in.Fail();
  lookup.value = in.Bytes();
  const uint64_t transfer = in.Varint();
  if (transfer >= limits::kDerivedTransfersMax) in.Fail();
  lookup.transfer = static_cast<uint32_t>(transfer);
  if ((head & kLedgerFollows) != 0) lookup.ledger = ReadLedger(in);
  return lookup;
}

absl::StatusOr<LookupRow> DecodeLookupRow(std::string_view key, std::string_view value) {
  const size_t length_at = std::min(key.find('\0'), key.size()) + 2;
  const size_t word_bytes =
      length_at + 4 + (length_at + 4 <= key.size() ? ReadBigEndian32(key.substr(length_at)) : 0);
  std::optional<LineKey> place = ParseLineKey(key.substr(std::min(word_bytes, key.size())));
  const absl::StatusOr<LogIndex> made_by = MadeBy(value);
  if (!place.has_value() || !made_by.ok()) return absl::DataLossError("the row of a lookup is damaged");
  return LookupRow{key.substr(0, word_bytes), *std::move(place), *made_by};
}

TransferIndex::TransferIndex(ShardId shard, Engine& engine)
    : shard_(shard), engine_(engine), active_(std::make_shared<RecentLookups>()) {}

size_t TransferIndex::unwritten() const { return active_->size(); }

void TransferIndex::Add(std::string_view transaction, const std::vector<Lookup>& lookups,
                        LogTime committed_at, LogIndex index, VotePosition vote) {
  if (lookups.empty()) return;
  const std::string_view ledger = LedgerOfKey(transaction);
  line_.committed_at = committed_at;
  line_.transaction = transaction.substr(ledger.size() + 1);
  for (const Lookup& lookup : lookups) {
    if (lookup.kind == LookupKind::kEvent) continue;
    const bool foreign = !lookup.ledger.empty();
    row_.clear();
    AppendWordKey(&row_, shard_, foreign ? lookup.ledger : ledger, lookup.kind, lookup.value);
    const size_t word_size = row_.size();
    line_.transfer = lookup.transfer;
    // The transfers of a word are merged over shards, whose votes cannot be compared.
    line_.vote = lookup.kind == LookupKind::kAccount ? vote : VotePosition{};
    line_.ledger = foreign ? ledger : "";
    AppendLineKey(&row_, line_);
    active_->Add(row_, word_size, committed_at, index);
  }
}

std::vector<LineKey> TransferIndex::Find(const Range& range, LogIndex as_of) const {
  std::string word;
  AppendWordKey(&word, shard_, range.ledger, range.kind, range.value);
  std::string begin = word;
  if (range.after.committed_at != LogTime{}) {
    AppendLineKey(&begin, range.after);
    begin.push_back('\0');
  }
  const std::string end = PrefixEnd(word);
  // Rows that were ingested for a checkpoint that a crash prevented come again from the replay: the same ones.
  std::set<std::string> found;
  for (RecentLookups* recent : {active_.get(), frozen_.get()}) {
    if (recent == nullptr) continue;
    for (std::string_view key : recent->Find(word, begin, range.after.committed_at, range.limit))
      found.emplace(key);
  }
  std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kTables, begin, end);
  for (size_t taken = 0; rows->valid() && taken < range.limit; rows->Next()) {
    absl::StatusOr<LogIndex> made_by = MadeBy(rows->value());
    if (!made_by.ok()) StopOnDamage(made_by.status());
    if (*made_by > as_of) continue;
    found.emplace(rows->key());
    ++taken;
  }
  if (!rows->status().ok()) StopOnDamage(rows->status());
  std::vector<LineKey> places;
  for (const std::string& key : found) {
    if (places.size() == range.limit) break;
    std::optional<LineKey> place = ParseLineKey(std::string_view(key).substr(word.size()));
    if (!place.has_value()) StopOnDamage(absl::DataLossError("the row of a lookup is damaged"));
    places.push_back(*std::move(place));
  }
  return places;
}

absl::AnyInvocable<void(std::string* packed) const> TransferIndex::Freeze() {
  Check(frozen_ == nullptr, "one checkpoint at a time");
  if (active_->size() == 0) return nullptr;
  frozen_ = std::exchange(active_, std::make_shared<RecentLookups>(active_->size()));
  return [rows = frozen_](std::string* packed) {
    constexpr size_t kUsualRowBytes = 96;
    packed->reserve(packed->size() + rows->size() * kUsualRowBytes);
    std::string value;
    rows->ForEachSorted([&](std::string_view key, LogIndex index) {
      value.clear();
      ByteWriter out(&value);
      out.U8(kVersion);
      out.Varint(index.value);
      AppendPackedRow(packed, key, value);
    });
  };
}

}  // namespace paxledger
