#include <algorithm>
#include <map>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/time/time.h"
#include "audit/proof/key_id.h"
#include "audit/report/documents.h"
#include "audit/report/html.h"
#include "audit/report/page_cover.h"
#include "audit/report/page_seal.h"
#include "audit/report/page_words.h"
#include "audit/report/style.h"
#include "audit/report/text.h"
#include "base/text/decimal.h"

namespace paxledger::audit {
namespace {

constexpr size_t kRowsMax = 50;     // of a list; the JSON has all
constexpr size_t kColumnsMax = 80;  // of a chart
constexpr size_t kAssetCharts = 4;  // of the busiest assets
constexpr int64_t kHourUs = 3'600'000'000;

struct CheckText {
  Check check;
  std::string_view text;
};
constexpr CheckText kChecks[] = {
    {Check::kTransactionsBalance, "Debits equal credits after every journal entry"},
    {Check::kTotalsEqualFold, "Account totals match the journal"},
    {Check::kLimitsHold, "No transfer exceeded a limit, unless it was forced"},
    {Check::kIdsUnique, "Each id took effect only once"},
    {Check::kHoldsResolvedOnce, "Each hold was resolved once"},
    {Check::kOutcomesAgree, "All shards of a transaction agree on its outcome"},
    {Check::kTransactionsFinish, "Every committed transaction was completed on all of its shards"},
    {Check::kClearingPairs, "Clearing accounts mirror each other"},
    {Check::kJournalWhole, "The journal is complete and its hash chain is intact"},
    {Check::kTimeMonotonic, "Journal timestamps never go backwards"},
    {Check::kReplicasAgree, "Data centres have equal states"},
    {Check::kIndexesMatch, "Balances by day, statements, lookups and search match the journal"},
};

uint32_t ScaleOf(std::string_view asset) { return AssetScale(asset).value_or(0); }

void More(size_t all, std::string* out) {
  if (all > kRowsMax)
    absl::StrAppend(out, "<p class=\"lead\">", Count(all - kRowsMax), " more are in the JSON.</p>");
}

// --- verdict --------------------------------------------------------------------------------------------------------

std::string_view Sentence(Verdict verdict) {
  switch (verdict) {
    case Verdict::kPass:
      return "The audit found no errors.";
    case Verdict::kFail:
      return "The audit found errors.";
    case Verdict::kIncomplete:
      return "The audit found no errors, but could not check everything.";
  }
  return "";
}

void AppendVerdict(const AuditReport& report, std::string* out) {
  uint64_t transfers = 0;
  uint64_t accounts = 0;
  for (const ShardFacts& shard : report.shards) {
    transfers += shard.transfers;
    accounts += shard.accounts;
  }
  std::string_view name = VerdictName(report.verdict);
  absl::StrAppend(out, "<header class=\"verdict ", std::string(name), "\"><p class=\"word\">",
                  std::string(name), "</p><div><h1>");
  out->append(Sentence(report.verdict)).append("</h1><p>Audit of cluster ").append(Code(report.cluster_id));
  absl::StrAppend(out, ", ", Moment(report.made_at_us), " UTC.</p></div></header>\n<dl class=\"tiles\">");
  const std::pair<std::string, uint64_t> tiles[] = {{"findings", report.findings_total},
                                                    {"transfers", transfers},
                                                    {"accounts", accounts},
                                                    {"shards", report.shards.size()},
                                                    {"in flight", report.in_flight.size()}};
  for (const auto& [what, count] : tiles)
    absl::StrAppend(out, "<div><dt>", what, "</dt><dd>", Count(count), "</dd></div>");
  if (report.access_notes != 0)
    absl::StrAppend(out, "<div><dt>access journal entries</dt><dd>", Count(report.access_notes),
                    "</dd></div>");
  out->append("</dl>\n");
}

void AppendChecks(const AuditReport& report, std::string* out) {
  Section("What was checked", "", out);
  out->append("<ul class=\"checks\">");
  for (const CheckText& check : kChecks) {
    const auto found = std::count_if(report.findings.begin(), report.findings.end(),
                                     [&](const Finding& finding) { return finding.check == check.check; });
    if ((check.check == Check::kReplicasAgree && report.replicas.empty()) ||
        (check.check == Check::kIndexesMatch && report.indexes.data_centres.empty())) {
      out->append("<li><b>–</b> ").append(Html(check.text)).append(": not compared</li>");
      continue;
    }
    out->append(found == 0 ? "<li class=\"good\"><b>✓</b> " : "<li class=\"bad\"><b>✗</b> ");
    out->append(Html(check.text)).append(found == 0 ? "</li>" : " <em>— failed</em></li>");
  }
  out->append("</ul>");
  if (!report.not_checked.empty()) {
    out->append("<h3>Not checked</h3><ul>");
    for (const std::string& what : report.not_checked) out->append("<li>").append(Html(what)).append("</li>");
    out->append("</ul>");
  }
  out->append("</section>\n");
}

void AppendFindings(const AuditReport& report, std::string* out) {
  if (report.findings.empty()) return;
  Section("Findings",
          absl::StrCat(Count(report.findings_total),
                       " in total. This table shows the first findings of each kind."),
          out);
  HtmlTable table("Findings", {{"what is wrong"},
                               {"shard", true},
                               {"index", true},
                               {"ids"},
                               {"expected"},
                               {"found"},
                               {"data centre"}});
  for (const Finding& finding : report.findings) {
    std::string ids;
    for (const std::string& id : finding.ids) ids.append(Code(id)).append(" ");
    table.Add({Html(finding.text) + "<br><small>" + Html(CheckName(finding.check)) + "</small>",
               absl::StrCat(finding.shard.value), finding.index.value == 0 ? "" : Count(finding.index.value),
               ids, Html(finding.expected), Html(finding.found), Html(finding.data_centre)});
  }
  table.AppendTo(out);
  out->append("</section>\n");
}

// --- money ----------------------------------------------------------------------------------------------------------

bool Found(const AuditReport& report, Check check) {
  return std::any_of(report.findings.begin(), report.findings.end(),
                     [check](const Finding& finding) { return finding.check == check; });
}

/// Money may go from one ledger to another, and be on its way between two shards: so what must be equal are the sums over all ledgers,
/// once everything has arrived.
std::string BalanceState(const AuditReport& report, const AssetFacts& of) {
  if (of.debits_posted == of.credits_posted) return "<span class=\"good\">equal</span>";
  WideAmount debits;
  WideAmount credits;
  for (const AssetFacts& asset : report.assets) {
    if (asset.asset != of.asset) continue;
    debits.Add(asset.debits_posted);
    credits.Add(asset.credits_posted);
  }
  if (debits == credits) return "<span class=\"good\">equal across all ledgers</span>";
  if (Found(report, Check::kTransactionsBalance) || Found(report, Check::kClearingPairs))
    return "<span class=\"bad\">differ</span>";
  if (!report.not_checked.empty() && report.verdict != Verdict::kPass) return "not fully read";
  if (!report.ledger.empty()) return "the difference is with other ledgers, or in flight";
  return report.in_flight.empty() ? "<span class=\"bad\">differ</span>" : "the difference is in flight";
}

void AppendTotals(const AuditReport& report, std::string* out) {
  Section("Totals over all ledgers", "For each asset, total debits must equal total credits.", out);
  HtmlTable table("Totals over all ledgers", {{"asset"},
                                              {"accounts", true},
                                              {"debits posted", true},
                                              {"credits posted", true},
                                              {"held", true},
                                              {"debits and credits"}});
  for (const AssetFacts& total : TotalsByAsset(report)) {
    table.Add({Html(Currency(total.asset)), Count(total.accounts), Money(total.debits_posted, total.asset),
               Money(total.credits_posted, total.asset), Money(total.held, total.asset),
               BalanceState(report, total)});
  }
  table.AppendTo(out);
  out->append("</section>\n");
}

void AppendBalances(const AuditReport& report, std::string* out) {
  Section("Balances by ledger", "", out);
  HtmlTable table("Balances by ledger", {{"ledger"},
                                         {"asset"},
                                         {"accounts", true},
                                         {"debits posted", true},
                                         {"credits posted", true},
                                         {"held", true},
                                         {"debits and credits"}});
  for (const AssetFacts& asset : report.assets) {
    table.Add({Html(asset.ledger), Html(Currency(asset.asset)), Count(asset.accounts),
               Money(asset.debits_posted, asset.asset), Money(asset.credits_posted, asset.asset),
               Money(asset.held, asset.asset), BalanceState(report, asset)});
  }
  table.AppendTo(out);
  AppendWayToAccounts(report, out);
  out->append("</section>\n");
}

void AppendClasses(const AuditReport& report, std::string* out) {
  if (report.classes.empty()) return;
  Section("Balances by class", "Recomputed from the journal, by each ledger's chart of accounts.", out);
  HtmlTable table("Balances by class", {{"ledger"},
                                        {"class"},
                                        {"type"},
                                        {"asset"},
                                        {"accounts", true},
                                        {"debit balances", true},
                                        {"credit balances", true}});
  for (const ClassFacts& one : report.classes) {
    table.Add({Html(one.ledger),
               one.match.empty() ? "without a class" : Code(one.match) + " " + Html(one.name), one.type,
               Html(Currency(one.asset)), Count(one.accounts), Money(one.debit_balances, one.asset),
               Money(one.credit_balances, one.asset)});
  }
  table.AppendTo(out);
  out->append("</section>\n");
}

void AppendUncleared(const AuditReport& report, std::string* out) {
  if (report.uncleared.empty()) return;
  Section("Accounts that have not cleared",
          "These should have returned to zero by now. The oldest comes first.", out);
  HtmlTable table("Accounts that have not cleared",
                  {{"account"}, {"asset"}, {"debit balance", true}, {"credit balance", true}, {"age", true}});
  for (size_t i = 0; i < std::min(report.uncleared.size(), kRowsMax); ++i) {
    const UnclearedFacts& one = report.uncleared[i];
    table.Add({Code(one.ledger + "/" + one.id), Html(Currency(one.asset)),
               Money(one.debit_balance, one.asset), Money(one.credit_balance, one.asset),
               SpanText(one.age_us)});
  }
  table.AppendTo(out);
  More(report.uncleared_total, out);
  out->append("</section>\n");
}

struct Period {
  uint64_t transfers = 0;
  WideAmount amount;
};
using Periods = std::map<int64_t, Period>;  // by beginning

/// Hours that fit one chart: how many make a column.
int64_t HoursPerColumn(const std::vector<FlowFacts>& flows) {
  int64_t first = INT64_MAX;
  int64_t last = 0;
  for (const FlowFacts& flow : flows) {
    first = std::min(first, flow.hour_us / kHourUs);
    last = std::max(last, flow.hour_us / kHourUs);
  }
  for (int64_t hours : {1, 3, 6, 12, 24, 7 * 24, 30 * 24, 91 * 24}) {
    if ((last - first) / hours < static_cast<int64_t>(kColumnsMax)) return hours;
  }
  return 365 * 24;
}

void AppendFlow(std::string_view name, const Periods& periods, int64_t step_us, std::string_view asset,
                std::string* out) {
  std::vector<ChartColumn> columns;
  if (periods.empty()) return;
  const char* format = step_us < 24 * kHourUs ? "%d %b %H:%M" : "%d %b %Y";
  for (int64_t at = periods.begin()->first; at <= periods.rbegin()->first; at += step_us) {
    auto found = periods.find(at);
    const Period period = found == periods.end() ? Period() : found->second;
    std::string label = absl::FormatTime(format, absl::FromUnixMicros(at), absl::UTCTimeZone());
    std::string text = absl::StrCat(label, ": ", Count(period.transfers), " transfers");
    double value = static_cast<double>(period.transfers);
    if (!asset.empty()) {
      absl::StrAppend(&text, ", ", Money(period.amount, asset), " ", Currency(asset));
      value = static_cast<double>(period.amount.high) * 0x1p128 + static_cast<double>(period.amount.low);
      for (uint32_t scale = ScaleOf(asset); scale > 0; --scale) value /= 10;
    }
    columns.push_back({std::move(label), std::move(text), value});
  }
  out->append("<h3>").append(Html(name)).append("</h3>");
  AppendColumnChart(name, columns, out);
}

void AppendFlows(const AuditReport& report, std::string* out) {
  if (report.flows.empty()) return;
  const int64_t step_us = HoursPerColumn(report.flows) * kHourUs;
  const auto first =
      std::min_element(report.flows.begin(), report.flows.end(),
                       [](const FlowFacts& a, const FlowFacts& b) { return a.hour_us < b.hour_us; });
  // The first column is a whole one, and columns of days begin with a day.
  const int64_t begin_us = first->hour_us - first->hour_us % std::min(step_us, 24 * kHourUs);
  Periods all;
  std::map<std::string, Periods> by_asset;
  std::map<std::string, uint64_t> transfers;
  for (const FlowFacts& flow : report.flows) {
    const int64_t at = flow.hour_us - (flow.hour_us - begin_us) % step_us;
    for (Period* period : {&all[at], &by_asset[flow.asset][at]}) {
      period->transfers += flow.transfers;
      period->amount.Add(flow.amount);
    }
    transfers[flow.asset] += flow.transfers;
  }
  std::vector<std::pair<uint64_t, std::string>> busiest;
  for (const auto& [asset, count] : transfers) busiest.emplace_back(count, asset);
  std::sort(busiest.rbegin(), busiest.rend());
  Section("Flows", absl::StrCat("Each column covers ", SpanText(step_us), "; the times are UTC."), out);
  AppendFlow("Transfers", all, step_us, "", out);
  for (size_t i = 0; i < std::min(busiest.size(), kAssetCharts); ++i) {
    const std::string& asset = busiest[i].second;
    AppendFlow(absl::StrCat(Currency(asset), " moved"), by_asset[asset], step_us, asset, out);
  }
  out->append("</section>\n");
}

void AppendHolds(const AuditReport& report, std::string* out) {
  if (report.holds.empty()) return;
  Section("Holds by age", "Amounts that are held and not yet captured, voided or expired.", out);
  std::vector<ChartBar> bars;
  for (const HoldFacts& hold : report.holds) {
    bars.push_back(
        {absl::StrCat(Currency(hold.asset), ", ", hold.age),
         absl::StrCat(Count(hold.holds), ", ", Money(hold.amount, hold.asset), " ", Currency(hold.asset)),
         static_cast<double>(hold.holds)});
  }
  AppendBarChart("Holds by age", bars, out);
  out->append("</section>\n");
}

/// `total`: how many there are, including those that the report does not keep.
void AppendAdvices(const AuditReport& report, std::string* out) {
  if (report.advice_total == 0) return;
  Section("Advices",
          absl::StrCat(
              "Transfers that skipped the limits and freezes of their accounts: ", report.advice_total, "."),
          out);
  out->append("</section>\n");
}

void AppendTransfers(const char* title, const char* text, const std::vector<LargeTransfer>& transfers,
                     size_t total, std::string* out) {
  if (transfers.empty()) return;
  Section(title, text, out);
  HtmlTable table(title,
                  {{"transfer and reference"}, {"debited"}, {"credited"}, {"amount", true}, {"booked, UTC"}});
  for (size_t i = 0; i < std::min(transfers.size(), kRowsMax); ++i) {
    const LargeTransfer& transfer = transfers[i];
    table.Add({Code(transfer.ledger + "/" + transfer.id) + "<br><bdi>" + Html(transfer.reference) + "</bdi>",
               Code(transfer.debit_account), Code(transfer.credit_account),
               Money(transfer.amount, transfer.asset) + " " + Html(Currency(transfer.asset)),
               Moment(transfer.committed_at_us)});
  }
  table.AppendTo(out);
  More(total, out);
  out->append("</section>\n");
}

// --- data centres ---------------------------------------------------------------------------------------------------

struct CentreFacts {
  size_t shards = 0;
  size_t compared = 0;
  size_t differing = 0;
  uint64_t applied = 0;
  int64_t lag_us = 0;  // the most
};

void AppendDataCentres(const AuditReport& report, std::string* out) {
  if (report.replicas.empty()) return;
  std::map<std::string, CentreFacts> centres;
  for (const ReplicaFacts& replica : report.replicas) {
    CentreFacts& centre = centres[replica.data_centre];
    ++centre.shards;
    centre.compared += replica.compared_at.value > 0 ? 1 : 0;
    centre.differing += replica.agrees ? 0 : 1;
    centre.applied += replica.applied.value;
    centre.lag_us = std::max(centre.lag_us, replica.lag_us);
  }
  Section("Data centres",
          "Whether each data centre matches the others at the same journal index, and how far it is behind "
          "the newest entry.",
          out);
  HtmlTable table("Data centres", {{"data centre"},
                                   {"replicas", true},
                                   {"compared", true},
                                   {"entries applied", true},
                                   {"behind by", true},
                                   {"state"}});
  std::vector<ChartBar> lags;
  for (const auto& [name, centre] : centres) {
    std::string state = centre.compared == 0 ? "not compared" : "<span class=\"good\">equal</span>";
    if (centre.differing > 0)
      state = absl::StrCat("<span class=\"bad\">", centre.differing, " differ</span>");
    table.Add({Html(name), Count(centre.shards), Count(centre.compared), Count(centre.applied),
               SpanText(centre.lag_us), state});
    lags.push_back({name, SpanText(centre.lag_us), static_cast<double>(centre.lag_us)});
  }
  table.AppendTo(out);
  out->append("<h3>Lag</h3>");
  AppendBarChart("Lag by data centre", lags, out);
  out->append("</section>\n");
}

void AppendTrustedDisks(const AuditReport& report, std::string* out) {
  if (report.trusted_disks.empty()) return;
  Section("Disks that were trusted",
          "An operator declared that these disks had the newest data, and no other node could confirm it. If "
          "that was wrong, payments that were already acknowledged are missing.",
          out);
  HtmlTable table("Disks that were trusted", {{"node"}, {"declared, UTC"}, {"after write", true}});
  for (const TrustedDiskFacts& disk : report.trusted_disks)
    table.Add({Html(disk.node), Moment(disk.at_us), Count(disk.write)});
  table.AppendTo(out);
  out->append("</section>\n");
}

void AppendInFlight(const AuditReport& report, std::string* out) {
  Section("In flight",
          report.in_flight.empty()
              ? "No cross-shard transaction was in progress."
              : "These transactions had not finished on all of their shards when the journals were read.",
          out);
  HtmlTable table("In flight", {{"transaction"}, {"waiting for shards"}, {"age", true}});
  for (size_t i = 0; i < std::min(report.in_flight.size(), kRowsMax); ++i) {
    const InFlight& one = report.in_flight[i];
    std::string shards = absl::StrJoin(
        one.waiting_for, ", ", [](std::string* to, ShardId shard) { absl::StrAppend(to, shard.value); });
    table.Add({Code(one.ledger + "/" + one.id), shards, SpanText(one.age_us)});
  }
  if (!table.empty()) table.AppendTo(out);
  More(report.in_flight.size(), out);
  out->append("</section>\n");
}

void AppendShards(const AuditReport& report, std::string* out) {
  out->append("<section><details open><summary>Journals that were read</summary>");
  HtmlTable table("Shards", {{"shard", true},
                             {"entries", true},
                             {"transfers", true},
                             {"accounts", true},
                             {"until, UTC"},
                             {"journal hash"}});
  for (const ShardFacts& shard : report.shards) {
    table.Add({absl::StrCat(shard.shard.value),
               absl::StrCat(Count(shard.from.value), "–", Count(shard.until.value)), Count(shard.transfers),
               Count(shard.accounts), shard.clock_us == 0 ? "" : Moment(shard.clock_us),
               Code(shard.journal.hex().substr(0, 16))});
  }
  table.AppendTo(out);
  out->append("</details></section>\n");
}

}  // namespace

std::string ReportHtml(const AuditReport& report, std::string_view id, const Signer* signer) {
  std::string out =
      "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
      "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>Audit of ";
  out.append(Html(report.cluster_id)).append(": ").append(VerdictName(report.verdict));
  out.append("</title><style>").append(kReportStyle);
  // On each sheet, so that one that is found alone says where it belongs.
  out.append("@page{@bottom-left{font:7pt sans-serif;content:\"Audit report ").append(Html(id));
  out.append("\"}}</style></head><body><main>\n");
  AppendVerdict(report, &out);
  AppendFindings(report, &out);
  AppendScope(report, &out);
  AppendChecks(report, &out);
  if (report.ledger.empty()) AppendTotals(report, &out);
  AppendBalances(report, &out);
  AppendClasses(report, &out);
  AppendUncleared(report, &out);
  AppendFlows(report, &out);
  AppendInFlight(report, &out);
  AppendDataCentres(report, &out);
  AppendTrustedDisks(report, &out);
  AppendHolds(report, &out);
  AppendTransfers("Largest movements", "", report.largest, report.largest.size(), &out);
  AppendTransfers("Forced transfers",
                  "These skipped the balance and spending limits of their accounts. The newest comes first.",
                  report.forced, report.forced_total, &out);
  AppendAdvices(report, &out);
  AppendShards(report, &out);
  if (signer == nullptr) {
    AppendLackOfSignature(report, &out);
  } else {
    AppendSignature(report, id, KeyIdOf(*signer), &out);
  }
  AppendLinesToSign(&out);
  out.append("<footer>Report ").append(kReportIdMark).append(Html(id));
  out.append("</code>, the SHA-256 of its JSON.</footer></main></body></html>\n");
  return signer == nullptr ? out : SealPage(std::move(out), *signer);
}

}  // namespace paxledger::audit
