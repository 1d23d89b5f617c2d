#include "absl/strings/str_format.h"
#include "audit/report/documents.h"
#include "audit/report/text.h"
#include "base/json/json_fields.h"

namespace paxledger::audit {
namespace {

constexpr int kFormat = 1;

void Write(const Finding& finding, std::string* out) {
  JsonFields fields(out);
  fields.Text("check", CheckName(finding.check));
  fields.Text("text", finding.text);
  fields.Number("shard", finding.shard.value);
  fields.Number("index", finding.index.value);
  fields.TextList("ids", finding.ids);
  fields.Text("expected", finding.expected);
  fields.Text("found", finding.found);
  fields.Text("data_centre", finding.data_centre);
}

void Write(const ShardFacts& shard, std::string* out) {
  JsonFields fields(out);
  fields.Number("shard", shard.shard.value);
  fields.Number("from", shard.from.value);
  fields.Number("until", shard.until.value);
  fields.Text("clock", TimeText(shard.clock_us));
  fields.Text("journal_hash", shard.journal.hex());
  fields.Number("transfers", shard.transfers);
  fields.Number("accounts", shard.accounts);
}

void Write(const ReplicaFacts& replica, std::string* out) {
  JsonFields fields(out);
  fields.Text("data_centre", replica.data_centre);
  fields.Number("shard", replica.shard.value);
  fields.Number("applied", replica.applied.value);
  fields.Number("compared_at", replica.compared_at.value);
  fields.Flag("agrees", replica.agrees);
  fields.Number("lag_us", replica.lag_us);
}

void Write(const TrustedDiskFacts& disk, std::string* out) {
  JsonFields fields(out);
  fields.Text("node", disk.node);
  fields.Number("write", disk.write);
  fields.Text("at", TimeText(disk.at_us));
}

void AddSums(const AssetFacts& asset, JsonFields& fields) {
  fields.Text("asset", asset.asset);
  fields.Number("accounts", asset.accounts);
  fields.Text("debits_posted", asset.debits_posted.Text());
  fields.Text("credits_posted", asset.credits_posted.Text());
  fields.Text("held", asset.held.Text());
}

void Write(const AssetFacts& asset, std::string* out) {
  JsonFields fields(out);
  fields.Text("ledger", asset.ledger);
  AddSums(asset, fields);
  fields.Text("as_of", TimeText(asset.as_of_us));
}

void WriteTotal(const AssetFacts& total, std::string* out) {
  JsonFields fields(out);
  AddSums(total, fields);
}

void Write(const FlowFacts& flow, std::string* out) {
  JsonFields fields(out);
  fields.Text("asset", flow.asset);
  fields.Text("hour", TimeText(flow.hour_us));
  fields.Number("transfers", flow.transfers);
  fields.Text("amount", flow.amount.Text());
}

void Write(const InFlight& one, std::string* out) {
  JsonFields fields(out);
  fields.Text("ledger", one.ledger);
  fields.Text("id", one.id);
  fields.IdList("waiting_for", one.waiting_for);
  fields.Number("age_us", one.age_us);
}

void Write(const HoldFacts& hold, std::string* out) {
  JsonFields fields(out);
  fields.Text("asset", hold.asset);
  fields.Text("age", hold.age);
  fields.Number("holds", hold.holds);
  fields.Text("amount", hold.amount.Text());
}

void Write(const LargeTransfer& transfer, std::string* out) {
  JsonFields fields(out);
  fields.Text("ledger", transfer.ledger);
  fields.Text("id", transfer.id);
  fields.Text("debit_account", transfer.debit_account);
  fields.Text("credit_account", transfer.credit_account);
  fields.Text("asset", transfer.asset);
  fields.Amount("amount", transfer.amount);
  fields.Text("committed_at", TimeText(transfer.committed_at_us));
  fields.TextIfAny("reference", transfer.reference);
}

void Write(const ClassFacts& one, std::string* out) {
  JsonFields fields(out);
  fields.Text("ledger", one.ledger).TextOrNull("match", one.match).TextOrNull("name", one.name);
  fields.TextOrNull("type", one.type).Text("asset", one.asset).Number("accounts", one.accounts);
  fields.Text("debit_balances", one.debit_balances.Text())
      .Text("credit_balances", one.credit_balances.Text());
}

void Write(const UnclearedFacts& one, std::string* out) {
  JsonFields fields(out);
  fields.Text("ledger", one.ledger).Text("account", one.id).Text("asset", one.asset);
  fields.Amount("debit_balance", one.debit_balance).Amount("credit_balance", one.credit_balance);
  fields.Text("since", TimeText(one.since_us)).Number("age_us", one.age_us);
}

}  // namespace

std::string ReportJson(const AuditReport& report) {
  std::string out;
  {
    auto write = [](const auto& item, std::string* to) { Write(item, to); };
    JsonFields fields(&out);
    fields.Number("format", kFormat);
    fields.Text("verdict", VerdictName(report.verdict));
    fields.Text("cluster_id", report.cluster_id);
    fields.TextIfAny("ledger", report.ledger);
    fields.Text("data_centre", report.data_centre);
    fields.Text("made_at", TimeText(report.made_at_us));
    absl::StrAppendFormat(fields.Value("seconds"), "%.3f", report.seconds);
    fields.TextIfAny("ordered_by", report.ordered_by);
    if (const int64_t at_us = BalancesAt(report); at_us != 0) fields.Text("balances_at", TimeText(at_us));
    if (report.incremental) fields.Flag("incremental", true);
    fields.TextIfAny("builds_on", report.builds_on);
    if (const IndexFacts& indexes = report.indexes; !indexes.data_centres.empty()) {
      JsonFields to(fields.Value("indexes"));
      to.TextList("data_centres", std::vector(indexes.data_centres.begin(), indexes.data_centres.end()));
      if (report.ledger.empty())
        to.Number("rows", indexes.rows)
            .Number("scanned_rows", indexes.scanned_rows)
            .Number("new_rows", indexes.new_rows);
    }
    fields.TextList("not_checked", report.not_checked);
    fields.Number("findings_total", report.findings_total);
    fields.List("findings", report.findings, write);
    if (report.access_notes != 0) fields.Number("access_notes", report.access_notes);
    fields.List("shards", report.shards, write);
    fields.List("replicas", report.replicas, write);
    if (!report.trusted_disks.empty()) fields.List("trusted_disks", report.trusted_disks, write);
    fields.List("assets", report.assets, write);
    fields.List("totals", TotalsByAsset(report), WriteTotal);
    fields.List("flows", report.flows, write);
    fields.List("in_flight", report.in_flight, write);
    fields.List("holds", report.holds, write);
    fields.List("largest", report.largest, write);
    if (report.forced_total != 0)
      fields.Number("forced_total", report.forced_total).List("forced", report.forced, write);
    if (report.advice_total != 0) fields.Number("advice_total", report.advice_total);
    if (!report.classes.empty()) fields.List("classes", report.classes, write);
    if (report.uncleared_total != 0)
      fields.Number("uncleared_total", report.uncleared_total).List("uncleared", report.uncleared, write);
  }
  return out;
}

}  // namespace paxledger::audit
