#include "txn/shard/tables/settlement_table.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/level.h"
#include "ledger/encoding.h"
#include "ledger/formats/settlement_encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

constexpr uint8_t kSettlementElement = 8;

enum class SettlementRow : char { kAccount = 'a', kOwnLines = 'o', kRange = 'r' };

std::string SettlementKey(std::string_view account, SettlementRow kind) {
  return std::string(account).append({'\0', static_cast<char>(kind)});
}

std::string RangeKey(std::string_view account, LogTime until) {
  std::string key = SettlementKey(account, SettlementRow::kRange);
  AppendBigEndian64(&key, static_cast<uint64_t>(until.value));
  return key;
}

/// Newest first, so that a forward scan finds the last row up to a time.
std::string OwnLinesKey(std::string_view account, LogTime at) {
  std::string key = SettlementKey(account, SettlementRow::kOwnLines);
  AppendBigEndian64(&key, ~static_cast<uint64_t>(at.value));
  return key;
}

void AddTo(LineTotals* sum, const LineTotals& more) {
  sum->debits += more.debits;
  sum->credits += more.credits;
}

void WriteLineTotals(ByteWriter& out, const LineTotals& totals) {
  WriteAmount(out, totals.debits);
  WriteAmount(out, totals.credits);
}

LineTotals ReadLineTotals(ByteReader& in) { return {ReadAmount(in), ReadAmount(in)}; }

void CheckWholeRow(const ByteReader& in) {
  if (!in.AtEnd()) StopOnDamage(absl::DataLossError("a row of an account's settlements is damaged"));
}

std::string EncodeOwnLines(const LineTotals& totals) {
  std::string value;
  ByteWriter out(&value);
  WriteLineTotals(out, totals);
  return value;
}

LineTotals DecodeOwnLines(std::string_view value) {
  ByteReader in(value);
  const LineTotals totals = ReadLineTotals(in);
  CheckWholeRow(in);
  return totals;
}

std::string EncodeSettled(const SettledAccount& settled) {
  std::string value;
  ByteWriter out(&value);
  out.Bytes(settled.last);
  out.Varint(static_cast<uint64_t>(settled.cut.value));
  WriteLineTotals(out, settled.earned);
  WriteLineTotals(out, settled.own);
  out.Varint(static_cast<uint64_t>(settled.own_until.value));
  WriteAmount(out, settled.pending);
  WriteFailedSettlements(out, settled.failed);
  return value;
}

SettledAccount DecodeSettled(std::string_view value) {
  if (value.empty()) return {};
  ByteReader in(value);
  SettledAccount settled{std::string(in.Bytes()),  LogTime{ReadTime(in)}, ReadLineTotals(in),
                         ReadLineTotals(in),       LogTime{ReadTime(in)}, ReadAmount(in),
                         ReadFailedSettlements(in)};
  CheckWholeRow(in);
  return settled;
}

/// A void or a refund adds to the settlement's entry. A debit that was not held undoes a refund.
void NoteFailure(const SettlementChange& change, std::vector<FailedSettlement>* failed) {
  const Amount captured = std::min(change.released, change.own.debits);
  const Amount came_back = change.released - captured + change.own.credits;
  auto entry = std::ranges::find(*failed, change.id, &FailedSettlement::id);
  if (entry == failed->end()) {
    if (failed->size() == limits::kFailedSettlementsMax) return;
    entry = failed->insert(entry, {change.id, 0});
  }
  entry->amount += came_back;
  entry->amount -= std::min(entry->amount, change.own.debits - captured);
  if (entry->amount == 0) failed->erase(entry);
}

Digest SettlementElement(const MultisetDigest& digest, std::string_view key, std::string_view value) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kSettlementElement);
  out.Bytes(key);
  out.Raw(value);
  return digest.Element(bytes);
}

}  // namespace

SettlementFigures SettledAccount::NextFigures() const {
  const WideAmount settled = WideAmount(pending) + own.debits - own.credits;
  return {last, cut, WideAmount(earned.credits) - earned.debits - settled, 0, 0, 0, failed};
}

void WriteSettlementChange(ByteWriter& out, const SettlementChange& change) {
  out.Bytes(change.account);
  out.Bytes(change.id);
  out.Varint(static_cast<uint64_t>(change.cut.value));
  WriteLineTotals(out, change.earned);
  WriteLineTotals(out, change.own);
  WriteAmount(out, change.held);
  WriteAmount(out, change.released);
}

SettlementChange ReadSettlementChange(ByteReader& in) {
  return {std::string(in.Bytes()), std::string(ReadTransactionId(in)),
          LogTime{ReadTime(in)},   ReadLineTotals(in),
          ReadLineTotals(in),      ReadAmount(in),
          ReadAmount(in)};
}

const std::string& SettlementTable::Get(const std::string& key) const {
  for (const auto* changed : {&changes_.recent, &changes_.writing}) {
    if (const auto found = changed->find(key); found != changed->end()) return found->second;
  }
  if (key != loaded_key_) {
    absl::StatusOr<std::optional<std::string>> read = engine_.Get(Table::kState, prefix_ + key);
    if (!read.ok()) StopOnDamage(read.status());
    loaded_key_ = key;
    loaded_ = std::move(*read).value_or("");
  }
  return loaded_;
}

void SettlementTable::Put(std::string key, std::string_view before, std::string value) {
  if (!before.empty()) digest_.Remove(SettlementElement(digest_, key, before));
  digest_.Add(SettlementElement(digest_, key, value));
  changes_.recent.insert_or_assign(std::move(key), std::move(value));
  loaded_key_.clear();
}

template <class Visit>
void SettlementTable::Scan(std::string_view begin, std::string_view end, Visit visit) const {
  changes_.Merge(engine_, prefix_, begin, end,
                 [&visit](std::string_view key, const std::string* changed, std::string_view stored) {
                   return visit(key, changed != nullptr ? std::string_view(*changed) : stored);
                 });
}

SettledAccount SettlementTable::Find(std::string_view account) const {
  return DecodeSettled(Get(SettlementKey(account, SettlementRow::kAccount)));
}

LineTotals SettlementTable::OwnLinesAt(std::string_view account, const SettledAccount& settled,
                                       LogTime at) const {
  if (settled.own_until <= at) return settled.own;
  LineTotals totals;
  Scan(OwnLinesKey(account, at), PrefixEnd(SettlementKey(account, SettlementRow::kOwnLines)),
       [&totals](std::string_view /*key*/, std::string_view value) {
         totals = DecodeOwnLines(value);
         return false;
       });
  return totals;
}

std::optional<SettlementTable::Range> SettlementTable::FindRange(std::string_view account, LogTime at) const {
  std::optional<Range> range;
  Scan(RangeKey(account, at), PrefixEnd(SettlementKey(account, SettlementRow::kRange)),
       [&range](std::string_view key, std::string_view value) {
         const uint64_t until = ReadBigEndian64(key.substr(key.size() - sizeof(uint64_t)));
         ByteReader in(value);
         range = Range{std::string(in.Bytes()), LogTime{ReadTime(in)}, LogTime{static_cast<int64_t>(until)}};
         CheckWholeRow(in);
         return false;
       });
  return range;
}

// Transactions can finish here in another order than that of their commit times, so the few later rows may need the lines too.
void SettlementTable::AddOwnLines(const SettlementChange& change, const SettledAccount& before, LogTime at) {
  const std::string key = OwnLinesKey(change.account, at);
  const LineTotals earlier = OwnLinesAt(change.account, before, at);
  std::vector<std::pair<std::string, std::string>> rows;
  if (at <= before.own_until) {
    Scan(SettlementKey(change.account, SettlementRow::kOwnLines), key + '\0',
         [&rows](std::string_view found, std::string_view value) {
           rows.emplace_back(found, value);
           return true;
         });
  }
  if (rows.empty() || rows.back().first != key) rows.emplace_back(key, "");
  for (auto& [row, value] : rows) {
    LineTotals totals = value.empty() ? earlier : DecodeOwnLines(value);
    AddTo(&totals, change.own);
    Put(std::move(row), value, EncodeOwnLines(totals));
  }
}

void SettlementTable::Apply(const SettlementChange& change, LogTime committed_at) {
  std::string key = SettlementKey(change.account, SettlementRow::kAccount);
  const std::string before = Get(key);
  SettledAccount settled = DecodeSettled(before);
  if (change.own != LineTotals{}) {
    AddOwnLines(change, settled, committed_at);
    AddTo(&settled.own, change.own);
    settled.own_until = std::max(settled.own_until, committed_at);
  }
  settled.pending += change.held;
  settled.pending -= std::min(settled.pending, change.released);
  if (change.cut == LogTime{}) {
    NoteFailure(change, &settled.failed);
  } else {
    Check(change.cut > settled.cut, "the cut-off of an account only moves forward");
    std::string range;
    ByteWriter out(&range);
    out.Bytes(change.id);
    out.Varint(static_cast<uint64_t>(settled.cut.value));
    Put(RangeKey(change.account, change.cut), {}, std::move(range));
    settled.last = change.id;
    settled.cut = change.cut;
    AddTo(&settled.earned, change.earned);
    settled.failed.clear();
  }
  Put(std::move(key), before, EncodeSettled(settled));
}

void SettlementTable::BeginRows(EngineBatch* batch) {
  if (!changes_.recent.empty()) batch->Need(LevelOf(Feature::kSettlements));
  changes_.BeginRows();
}

bool SettlementTable::AddRows(size_t budget, EngineBatch* batch) {
  changes_.AddRows(&budget, [&](const std::string& key, const std::string& value) {
    batch->Add(EngineBatch::Put{Table::kState, prefix_ + key, value});
  });
  return changes_.rows_left == 0;
}

void SettlementTable::AddRow(std::string_view key, std::string_view value, MultisetDigest* digest) {
  digest->Add(SettlementElement(*digest, key, value));
}

}  // namespace paxledger
