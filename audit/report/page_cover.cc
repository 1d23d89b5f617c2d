#include "audit/report/page_cover.h"

#include <algorithm>
#include <set>

#include "absl/strings/str_cat.h"
#include "audit/report/html.h"
#include "audit/report/limits.h"
#include "audit/report/page_seal.h"
#include "audit/report/page_words.h"
#include "audit/report/text.h"

namespace paxledger::audit {
namespace {

constexpr size_t kCommandsMax = 10;

void Fact(std::string_view name, std::string_view html, std::string* out) {
  out->append("<dt>").append(name).append("</dt><dd>").append(html).append("</dd>");
}

void Command(std::string_view text, std::string* out) { out->append("<pre>" + Code(text) + "</pre>"); }

std::string PeriodText(const AuditReport& report) {
  if (report.flows.empty()) return "No money has moved yet.";
  const std::string first = Moment(std::ranges::min(report.flows, {}, &FlowFacts::hour_us).hour_us);
  return absl::StrCat("From the first payment, on ", first.substr(0, first.find(',')), ", to ",
                      Moment(BalancesAt(report)), " UTC");
}

}  // namespace

void AppendScope(const AuditReport& report, std::string* out) {
  Section("Scope", "", out);
  out->append("<dl class=\"facts\">");
  if (report.ledger.empty()) {
    Fact("Ledgers", "All ledgers of cluster " + Code(report.cluster_id) + ", except sandboxes", out);
  } else {
    Fact("Ledger", Code(report.ledger) + ". The checks cover all of cluster " + Code(report.cluster_id), out);
  }
  Fact("Period", PeriodText(report), out);
  if (const int64_t at_us = BalancesAt(report); at_us != 0)
    Fact("Balances as of", Moment(at_us) + " UTC, the time of the newest journal entry that was read", out);
  if (report.incremental)
    Fact("Replay", "Incremental: earlier audits checked the older journal entries", out);
  if (!report.builds_on.empty()) Fact("Builds on", "Report " + Code(report.builds_on), out);
  Fact("Requested by", report.ordered_by.empty() ? "Not recorded" : Code(report.ordered_by), out);
  Fact("Created",
       absl::StrCat(Moment(report.made_at_us), " UTC, in data centre ", Code(report.data_centre), ", in ",
                    SpanText(static_cast<int64_t>(report.seconds * 1e6))),
       out);
  out->append("</dl></section>\n");
}

void AppendWayToAccounts(const AuditReport& report, std::string* out) {
  if (report.assets.empty()) return;
  out->append(
      "<h3>Every account's balance</h3><p class=\"lead\">Each command lists the accounts of one ledger as of "
      "the time of its balances in this report. The shards of a spread ledger are read one after another, so "
      "the list may include last-moment payments that are not in the totals above.</p>");
  std::set<std::string_view> ledgers;
  for (const AssetFacts& asset : report.assets) {
    if (!ledgers.insert(asset.ledger).second || ledgers.size() > kCommandsMax) continue;
    Command(absl::StrCat("ledgerctl ledger balance --accounts --ledger ", asset.ledger, " --at ",
                         TimeText(asset.as_of_us)),
            out);
  }
  if (ledgers.size() > kCommandsMax)
    out->append(
        "<p class=\"lead\">The times for the other ledgers are in the JSON, as <code>as_of</code>.</p>");
}

void AppendSignature(const AuditReport& report, std::string_view id, std::string_view key_id,
                     std::string* out) {
  Section("Signature", absl::StrCat("Data centre ", report.data_centre, " signed every byte of this page."),
          out);
  out->append("<p>").append(kSignatureMark).append("</code></p>");
  if (!key_id.empty()) out->append("<p>Key id: ").append(kKeyIdMark).append(key_id).append("</code></p>");
  out->append(
      "<p class=\"lead\">Get the data centre's public key from its operators, not from the person who gave "
      "you this page.</p><h3>To verify a saved page</h3><p>Use the file exactly as it was downloaded. No "
      "network is needed.</p>");
  const std::string key = absl::StrCat(" --key ", report.data_centre, ".signing.pem");
  Command("ledgerctl audit verify report.html" + key, out);
  absl::StrAppend(
      out,
      "<h3>To verify a printed copy</h3><p>This command fetches the report and verifies its signature. It "
      "prints the verdict, the time, who requested the report, the totals of each asset and the signature. "
      "<strong>Compare them with the printed copy.</strong> For all other numbers, add <code>--html "
      "FILE</code> and compare with that page. A node keeps its newest ",
      limits::kReportsKept, " reports, so archive the file with the printed copy.</p>");
  const std::string ledger = report.ledger.empty() ? "" : " --only-ledger --ledger " + report.ledger;
  Command(std::string("ledgerctl audit verify ").append(id).append(ledger).append(key), out);
  out->append("</section>\n");
}

void AppendLackOfSignature(const AuditReport& report, std::string* out) {
  Section("Not signed",
          absl::StrCat("Data centre ", report.data_centre,
                       " has no signing key, so you cannot verify that this page is unaltered."),
          out);
  out->append("</section>\n");
}

void AppendLinesToSign(std::string* out) {
  out->append("<div class=\"lines\"><p>Examined by</p><p>Place and date</p><p>Signature</p></div>\n");
}

}  // namespace paxledger::audit
