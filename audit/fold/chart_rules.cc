#include "audit/fold/chart_rules.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "audit/fold/classes.h"

namespace paxledger::audit {
namespace {

constexpr size_t kDoubtsOfLedgerMax = 10;

std::string PayersKey(std::string_view ledger, ShardId shard) {
  return KeyOf(ledger, absl::StrCat(shard.value));
}

/// Whether it is a refund with `paid_by`. A later capture, void or undo keeps the paying account, whatever the chart says by then.
bool ChoosesPayer(const BodyTransfer& transfer) {
  if (!transfer.is_payer_replaced) return false;
  return transfer.kind == TransferKind::kHold ||
         (transfer.kind == TransferKind::kReverse && transfer.payment.empty());
}

std::vector<std::string> UnmetFields(const ChartClass& of, const Command& account) {
  std::vector<std::string> fields;
  if (!of.required_asset.empty() && of.required_asset != account.asset) fields.emplace_back("asset");
  if (of.required_limit.value_or(account.settings.limit) != account.settings.limit)
    fields.emplace_back("limit");
  if (of.required_side.value_or(account.normal_side) != account.normal_side)
    fields.emplace_back("normal_side");
  return fields;
}

}  // namespace

std::vector<std::string> PayingPatterns(const ChartOfAccounts& chart) {
  std::vector<std::string> patterns;
  for (const ChartClass& one : chart.classes) {
    if (one.pays_refunds) patterns.push_back(one.match);
  }
  return patterns;
}

ChartRules::ChartRules(uint32_t shards, ChartOf chart_of, Findings& findings, TableCache& cache)
    : shards_(shards),
      chart_of_(std::move(chart_of)),
      findings_(findings),
      earlier_payers_(cache, TablePrefix(StateTable::kEarlierPayers, 0)),
      doubts_(cache, TablePrefix(StateTable::kChartDoubts, 0)) {}

void ChartRules::Replace(const Place& place, std::string_view ledger,
                         const std::vector<std::string>& patterns) {
  for (const std::string& pattern : patterns)
    earlier_payers_[PayersKey(ledger, place.shard)].until_us[pattern] = place.at_us;
}

void ChartRules::CheckAccount(const Place& place, const Command& command) {
  const ChartClass* of = FindClass(chart_of_(place.shard, command.ledger), command.id);
  if (of == nullptr) return;
  const std::vector<std::string> unmet = UnmetFields(*of, command);
  if (unmet.empty()) return;
  AddDoubt(command.ledger,
           absl::StrCat("whether an earlier chart accepted account ",
                        NameOfKey(KeyOf(command.ledger, command.id)), ": it was created without the ",
                        absl::StrJoin(unmet, " and "), " that the class ", of->match, " required"));
}

void ChartRules::CheckPayers(const Place& place, const Body& body, int64_t voted_at_us) {
  for (const BodyTransfer& transfer : body.transfers) {
    if (!ChoosesPayer(transfer)) continue;
    const std::string refund = KeyOf(body.ledger, body.id);
    const std::string payer = KeyOf(transfer.debit_ledger, transfer.debit_account);
    // The coordinator read the chart from this shard, so in its log that chart comes before the refund.
    const ShardId chart_shard = ShardOfAccount(KeyOf(body.ledger, ""), shards_);
    const int64_t until_us = MayPayUntil(chart_shard, body.ledger, transfer.debit_account);
    if (place.shard == chart_shard && until_us == 0) {
      findings_.Add(Check::kLimitsHold, place, refund,
                    absl::StrCat("refund ", NameOfKey(refund), " was paid by account ", NameOfKey(payer),
                                 ", but no chart had given its class pays_refunds"));
    } else if (place.shard == ShardOfAccount(payer, shards_) && until_us < voted_at_us &&
               MayPayUntil(place.shard, body.ledger, transfer.debit_account) < voted_at_us) {
      AddDoubt(body.ledger, absl::StrCat("whether another version of the chart accepted refund ",
                                         NameOfKey(refund), ": account ", NameOfKey(payer),
                                         " paid it while it had no class with pays_refunds"));
    }
  }
}

int64_t ChartRules::MayPayUntil(ShardId shard, std::string_view ledger, std::string_view account) {
  const ChartClass* of = FindClass(chart_of_(shard, ledger), account);
  if (of != nullptr && of->pays_refunds) return std::numeric_limits<int64_t>::max();
  const EarlierPayers earlier = earlier_payers_.Get(PayersKey(ledger, shard));
  int64_t last_us = 0;
  for (const auto& [pattern, until_us] : earlier.until_us) {
    if (FitsPattern(pattern, account)) last_us = std::max(last_us, until_us);
  }
  return last_us;
}

void ChartRules::AddDoubt(std::string_view ledger, std::string text) {
  std::set<std::string>& texts = doubts_[ledger].texts;
  if (texts.size() >= kDoubtsOfLedgerMax && !texts.contains(text)) {
    text = absl::StrCat("whether more accounts or refunds of ledger ", ToAbsl(ClientsName(ledger)),
                        " followed its chart: only the first ", kDoubtsOfLedgerMax, " are named");
  }
  texts.insert(std::move(text));
}

void ChartRules::Report(const std::function<bool(std::string_view ledger)>& is_reported) {
  for (auto at = doubts_.Scan(""); at.valid(); at.Next()) {
    if (!is_reported(at.key())) continue;
    for (const std::string& text : at.value().texts) findings_.LeaveOut(text);
  }
}

void ChartRules::EarlierPayers::Write(ByteWriter& out) const {
  for (const auto& [pattern, at_us] : until_us) {
    out.Bytes(pattern);
    out.I64(at_us);
  }
}

void ChartRules::EarlierPayers::Read(ByteReader& in) {
  while (in.ok() && in.remaining() > 0) {
    const std::string_view pattern = in.Bytes();
    until_us.emplace(pattern, in.I64());
  }
}

void ChartRules::Doubts::Write(ByteWriter& out) const {
  for (const std::string& text : texts) out.Bytes(text);
}

void ChartRules::Doubts::Read(ByteReader& in) {
  while (in.ok() && in.remaining() > 0) texts.emplace(in.Bytes());
}

}  // namespace paxledger::audit
