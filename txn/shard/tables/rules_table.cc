#include "txn/shard/tables/rules_table.h"

#include <memory>
#include <utility>

#include "base/bytes.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kRulesElement = 5;

std::string Encode(const KeptRules& kept) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  out.I64(kept.gate_at.value);
  WriteLedgerRules(out, kept.rules);
  for (const ChartCommand& chart : kept.charts) {
    out.Varint(chart.entry.value);
    out.Varint(chart.command);
    out.I64(chart.at.value);
  }
  return bytes;
}

Digest ElementOf(const MultisetDigest& digest, std::string_view ledger, std::string_view row) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kRulesElement);
  out.Bytes(ledger);
  out.Raw(row);
  return digest.Element(bytes);
}

}  // namespace

bool RulesTakeEffect(const LedgerRules& before, const LedgerRules& rules, LogTime at, ShardId shard,
                     ShardId home) {
  if (rules.version <= before.version || rules.closed_through < before.closed_through) return false;
  if (shard == home && rules.version != before.version + 1) return false;
  const bool closes = rules.closed_through.has_value() && rules.closed_through != before.closed_through;
  if (!closes || at >= rules.calendar.EndOf(*rules.closed_through)) return true;
  Mark("period.not_yet");
  return false;
}

const KeptRules& RulesTable::Of(std::string_view ledger) const {
  const auto found = kept_.find(ledger);
  return found == kept_.end() ? none_ : found->second;
}

void RulesTable::Set(std::string_view ledger, const LedgerRules& rules, LogTime at, VotePosition command) {
  const KeptRules& before = Of(ledger);
  if (!RulesTakeEffect(before.rules, rules, at, shard_, ShardOfRules(ledger, shards_))) return;
  const bool closes = rules.closed_through != before.rules.closed_through;
  KeptRules now{rules, closes || Bug("period.gate_restamped") ? at : before.gate_at, before.charts};
  if (ShardOfRules(ledger, shards_) == shard_ && rules.chart_version > before.rules.chart_version)
    now.charts.push_back({command.entry, command.command, at});
  if (before.rules.version != 0) digest_.Remove(ElementOf(digest_, ledger, Encode(before)));
  digest_.Add(ElementOf(digest_, ledger, Encode(now)));
  NoteChange(kept_.insert_or_assign(std::string(ledger), std::move(now)).first->first);
  changed_.emplace(ledger);
}

void RulesTable::NoteChange(std::string_view ledger) {
  by_last_change_.erase(std::exchange(last_change_[ledger], ++changes_));
  by_last_change_.emplace(changes_, ledger);
}

void RulesTable::AddChangedSince(uint64_t* seen, std::set<std::string>* ledgers) const {
  for (auto at = by_last_change_.upper_bound(std::exchange(*seen, changes_)); at != by_last_change_.end();
       ++at)
    ledgers->emplace(at->second);
}

void RulesTable::AppendRows(EngineBatch* batch) {
  for (const std::string& ledger : std::exchange(changed_, {}))
    batch->Add(
        EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kRules, ledger), Encode(Of(ledger))});
}

absl::Status RulesTable::Recover(Engine& engine) {
  const std::string begin = StateRowKey(shard_, StateRow::kRules, {});
  const std::unique_ptr<EngineCursor> rows = engine.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    ByteReader in(rows->value());
    if (in.U8() != kVersion) in.Fail();
    KeptRules& kept = kept_[std::string(rows->key().substr(kRowPrefixBytes))];
    kept.gate_at = LogTime{in.I64()};
    kept.rules = ReadLedgerRules(in);
    while (in.ok() && in.remaining() > 0)
      kept.charts.push_back({LogIndex{in.Varint()}, static_cast<uint32_t>(in.Varint()), LogTime{in.I64()}});
    if (!in.AtEnd()) return absl::DataLossError("the row of a ledger's rules is damaged");
  }
  for (const auto& [ledger, kept] : kept_) NoteChange(ledger);
  return rows->status();
}

void RulesTable::AddRow(std::string_view ledger, std::string_view value, MultisetDigest* digest) {
  digest->Add(ElementOf(*digest, ledger, value));
}

}  // namespace paxledger
