#include <array>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "audit/report/documents.h"
#include "audit/report/text.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"

namespace paxledger::audit {
namespace {

enum Field : uint8_t {
  kRecord,
  kName,  // a check, a verdict, an age, a caller, a reference
  kShard,
  kIndex,
  kDataCentre,
  kLedger,
  kId,
  kAsset,
  kTime,
  kCount,
  kDebits,
  kCredits,
  kAmount,
  kExpected,
  kFound,
  kText,
  kFields
};
constexpr std::string_view kHeader =
    "record,name,shard,index,data_centre,ledger,id,asset,time,count,debits,credits,amount,expected,found,"
    "text\n";

std::string Plain(const WideAmount& amount) { return amount.Text(); }

/// One line, whose fields are given by name.
class Row {
 public:
  explicit Row(std::string_view record) { fields_[kRecord] = record; }
  Row& Set(Field field, std::string value) {
    fields_[field] = std::move(value);
    return *this;
  }
  void AppendTo(std::string* out) const {
    for (size_t i = 0; i < fields_.size(); ++i) {
      if (i > 0) out->push_back(',');
      AppendCsvField(out, fields_[i]);
    }
    out->push_back('\n');
  }

 private:
  std::array<std::string, kFields> fields_;
};

void AppendTransfers(std::string_view record, const std::vector<LargeTransfer>& transfers, std::string* out) {
  for (const LargeTransfer& transfer : transfers) {
    Row(record)
        .Set(kName, transfer.reference)
        .Set(kLedger, transfer.ledger)
        .Set(kId, transfer.id)
        .Set(kAsset, transfer.asset)
        .Set(kTime, TimeText(transfer.committed_at_us))
        .Set(kAmount, Plain(transfer.amount))
        .Set(kText, absl::StrCat(transfer.debit_account, " to ", transfer.credit_account))
        .AppendTo(out);
  }
}

void AppendChecked(const AuditReport& report, std::string* out) {
  Row("verdict")
      .Set(kName, std::string(VerdictName(report.verdict)))
      .Set(kDataCentre, report.data_centre)
      .Set(kLedger, report.ledger)
      .Set(kTime, TimeText(report.made_at_us))
      .Set(kCount, absl::StrCat(report.findings_total))
      .AppendTo(out);
  if (!report.ordered_by.empty()) Row("ordered_by").Set(kName, report.ordered_by).AppendTo(out);
  if (report.access_notes != 0)
    Row("access_notes").Set(kCount, absl::StrCat(report.access_notes)).AppendTo(out);
  if (report.incremental) Row("incremental").Set(kText, "true").AppendTo(out);
  if (!report.builds_on.empty()) Row("builds_on").Set(kText, report.builds_on).AppendTo(out);
  for (const std::string& what : report.not_checked) Row("not_checked").Set(kText, what).AppendTo(out);
  for (const Finding& finding : report.findings) {
    Row("finding")
        .Set(kName, std::string(CheckName(finding.check)))
        .Set(kShard, absl::StrCat(finding.shard.value))
        .Set(kIndex, absl::StrCat(finding.index.value))
        .Set(kDataCentre, finding.data_centre)
        .Set(kId, absl::StrJoin(finding.ids, " "))
        .Set(kExpected, finding.expected)
        .Set(kFound, finding.found)
        .Set(kText, finding.text)
        .AppendTo(out);
  }
}

void AppendReplicas(const AuditReport& report, std::string* out) {
  for (const ShardFacts& shard : report.shards) {
    Row("shard")
        .Set(kShard, absl::StrCat(shard.shard.value))
        .Set(kIndex, absl::StrCat(shard.until.value))
        .Set(kTime, TimeText(shard.clock_us))
        .Set(kCount, absl::StrCat(shard.transfers))
        .Set(kText, shard.journal.hex())
        .AppendTo(out);
  }
  for (const ReplicaFacts& replica : report.replicas) {
    Row("replica")
        .Set(kName, replica.agrees ? "agrees" : "differs")
        .Set(kShard, absl::StrCat(replica.shard.value))
        .Set(kIndex, absl::StrCat(replica.applied.value))
        .Set(kDataCentre, replica.data_centre)
        .Set(kText, absl::StrCat("behind by ", replica.lag_us, " us"))
        .AppendTo(out);
  }
  for (const TrustedDiskFacts& disk : report.trusted_disks) {
    Row("trusted_disk")
        .Set(kName, disk.node)
        .Set(kTime, TimeText(disk.at_us))
        .Set(kText, absl::StrCat("said by an operator after write ", disk.write))
        .AppendTo(out);
  }
}

void AppendSums(std::string_view record, const AssetFacts& asset, int64_t at_us, std::string* out) {
  Row(record)
      .Set(kLedger, asset.ledger)
      .Set(kAsset, asset.asset)
      .Set(kTime, TimeText(at_us))
      .Set(kCount, absl::StrCat(asset.accounts))
      .Set(kDebits, Plain(asset.debits_posted))
      .Set(kCredits, Plain(asset.credits_posted))
      .Set(kAmount, Plain(asset.held))
      .AppendTo(out);
}

void AppendMoney(const AuditReport& report, std::string* out) {
  for (const AssetFacts& asset : report.assets) AppendSums("balance", asset, asset.as_of_us, out);
  for (const AssetFacts& total : TotalsByAsset(report)) AppendSums("total", total, BalancesAt(report), out);
  for (const FlowFacts& flow : report.flows) {
    Row("flow")
        .Set(kAsset, flow.asset)
        .Set(kTime, TimeText(flow.hour_us))
        .Set(kCount, absl::StrCat(flow.transfers))
        .Set(kAmount, Plain(flow.amount))
        .AppendTo(out);
  }
  for (const HoldFacts& hold : report.holds) {
    Row("holds")
        .Set(kName, hold.age)
        .Set(kAsset, hold.asset)
        .Set(kCount, absl::StrCat(hold.holds))
        .Set(kAmount, Plain(hold.amount))
        .AppendTo(out);
  }
}

void AppendClassRows(const AuditReport& report, std::string* out) {
  for (const ClassFacts& one : report.classes) {
    Row("class")
        .Set(kName, one.type)
        .Set(kLedger, one.ledger)
        .Set(kId, one.match)
        .Set(kAsset, one.asset)
        .Set(kCount, absl::StrCat(one.accounts))
        .Set(kDebits, Plain(one.debit_balances))
        .Set(kCredits, Plain(one.credit_balances))
        .Set(kText, one.name)
        .AppendTo(out);
  }
  for (const UnclearedFacts& one : report.uncleared) {
    Row("uncleared")
        .Set(kLedger, one.ledger)
        .Set(kId, one.id)
        .Set(kAsset, one.asset)
        .Set(kTime, TimeText(one.since_us))
        .Set(kDebits, Plain(one.debit_balance))
        .Set(kCredits, Plain(one.credit_balance))
        .Set(kText, absl::StrCat("for ", one.age_us, " us"))
        .AppendTo(out);
  }
}

void AppendTransfers(const AuditReport& report, std::string* out) {
  for (const InFlight& one : report.in_flight) {
    Row("in_flight")
        .Set(kLedger, one.ledger)
        .Set(kId, one.id)
        .Set(kText, absl::StrCat("for ", one.age_us, " us"))
        .AppendTo(out);
  }
  AppendTransfers("largest", report.largest, out);
  AppendTransfers("forced", report.forced, out);
  if (report.advice_total != 0)
    Row("advices").Set(kText, absl::StrCat(report.advice_total, " transfers")).AppendTo(out);
}

}  // namespace

std::string ReportCsv(const AuditReport& report) {
  std::string out(kHeader);
  AppendChecked(report, &out);
  AppendReplicas(report, &out);
  AppendMoney(report, &out);
  AppendTransfers(report, &out);
  AppendClassRows(report, &out);
  return out;
}

}  // namespace paxledger::audit
