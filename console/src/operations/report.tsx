import { get, getFile } from "../api/calls";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Headline } from "../parts/headline";
import { Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Facts, Table } from "../parts/table";
import { Text } from "../parts/text";
import { counted, countText, labelsOfRows } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import "./operations.css";
import { VERDICTS } from "./words";

interface Sums {
  ledger?: string;
  asset: string;
  accounts: number;
  debits_posted: string;
  credits_posted: string;
  held: string;
}

/** What this page shows of docs/audit-report.schema.json. The optional members are missing in reports of earlier releases. */
interface Report {
  verdict: Schemas["AuditReportName"]["verdict"];
  cluster_id: string;
  data_centre: string;
  made_at: string;
  ordered_by?: string;
  balances_at?: string;
  not_checked: string[];
  findings_total: number;
  findings: { text: string; ids: string[]; expected: string; found: string; data_centre: string }[];
  shards: { transfers: number; accounts: number }[];
  assets: Sums[];
  totals?: Sums[];
}

async function readReport(id: string, signal: AbortSignal): Promise<Report | undefined> {
  const response = await get("/v1/audit/reports/{id}", { id }, { signal }).catch(absent);
  return response && "verdict" in response ? (response as unknown as Report) : undefined;
}

function Totals({ report }: { report: Report }) {
  const amount = (head: string, field: "debits_posted" | "credits_posted" | "held") => ({
    head,
    numeric: true,
    cell: (sums: Sums) => <Amount of={sums[field]} asset={sums.asset} bare />,
  });
  const label = labelsOfRows(report.totals ?? report.assets);
  return (
    <Table
      caption={report.totals ? "Totals for all ledgers" : "Totals by ledger"}
      rows={report.totals ?? report.assets}
      empty="No accounts existed at the time of the audit."
      columns={[
        !report.totals && { head: "Ledger", cell: ({ ledger }) => ledger },
        { head: "Currency", cell: ({ asset }) => label(asset) },
        { head: "Accounts", numeric: true, cell: ({ accounts }) => countText(accounts) },
        amount("Debits", "debits_posted"),
        amount("Credits", "credits_posted"),
        amount("On hold", "held"),
      ]}
    />
  );
}

export default function AuditReport({ ledger, id, zone }: PageProps) {
  const read = useRead((signal) => readReport(id, signal), [id]);
  const file = (type: string) => () => getFile("/v1/audit/reports/{id}", { id }, { headers: { Accept: type } });
  const name = `audit-${id.slice(0, 12)}`;
  if (read.at && !read.data) return <Headline title="Audit report not found."><a href={href(ledger, "safety")}>View all audits</a></Headline>;
  return (
    <Shown read={read} doing="Loading the report" whole>
      {(report) => report && (
        <>
          <Headline about={<a href={href(ledger, "safety")}>Audits</a>} tone={VERDICTS[report.verdict].tone} title={VERDICTS[report.verdict].sentence}>
            {counted(report.shards.reduce((sum, { transfers }) => sum + transfers, 0), "transfer")} and{" "}
            {counted(report.shards.reduce((sum, { accounts }) => sum + accounts, 0), "account")} were checked, with {counted(report.findings_total, "finding")}.
          </Headline>
          <div class="actions">
            <Download primary name={`${name}.html`} file={file("text/html")}>Download HTML report</Download>
            <Download name={`${name}.csv`} file={file("text/csv")}>Download CSV</Download>
          </div>
          {report.not_checked.map((what) => <Notice tone="wait">Not checked: <Text>{what}</Text></Notice>)}
          <Table
            caption="Findings"
            rows={report.findings}
            columns={[
              { head: "Problem", cell: ({ text }) => <Text>{text}</Text> },
              { head: "IDs", cell: ({ ids }) => <Text>{ids.join(", ")}</Text> },
              { head: "Expected", cell: ({ expected }) => <Text>{expected}</Text> },
              { head: "Actual", cell: ({ found }) => <Text>{found}</Text> },
              { head: "Data centre", cell: ({ data_centre }) => data_centre },
            ]}
          />
          <Totals report={report} />
          <Facts
            rows={[
              ["Balances as of", report.balances_at && `${timeText(report.balances_at, zone, "seconds")} (${zoneText(zone)})`],
              ["Created", `${timeText(report.made_at, zone, "seconds")} (${zoneText(zone)}), in ${report.data_centre}`],
              ["Requested by", report.ordered_by && <Text>{report.ordered_by}</Text>],
              ["Cluster", <code>{report.cluster_id}</code>],
              ["Report", <code>{id}</code>],
            ]}
          />
          <p class="lesser small">The HTML report is for sign-off. It includes all totals, how each account's balance was calculated, and the command that verifies its signature.</p>
        </>
      )}
    </Shown>
  );
}
