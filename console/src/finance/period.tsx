import { get, getFile } from "../door/calls";
import { absent } from "../door/problem";
import { useRead } from "../door/read";
import type { Schemas } from "../door/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Facts } from "../parts/table";
import { Text } from "../parts/text";
import { codeOf, counted, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";
import { isDay, timeText, zoneText } from "../words/days";
import { LongTable } from "./parts";
import { daysText, periodName } from "./periods";

type Report = Schemas["PeriodReport"];
type Row = Report["accounts"][number];

async function readPeriod(ledger: string, id: string, signal: AbortSignal) {
  const period = isDay(id) ? await get("/v1/ledgers/{ledger}/periods/{id}", { ledger, id }, { signal }).catch(absent) : undefined;
  if (period?.status !== "closed") return { period };
  return { period, report: await get("/v1/ledgers/{ledger}/periods/{id}/report", { ledger, id }, { signal, timeoutMs: 25_000 }) };
}

function reportFile({ ledger, from, through, accounts }: Report): Blob {
  const figures = (row: Row) => [row.opening, row.debits, row.credits, row.closing].map((minor) => ({ figure: plainAmount(minor, row.asset) }));
  return csvFile([
    ["ledger", "from", "through", "account", "currency", "side", "opening", "debits", "credits", "closing"],
    ...accounts.map((row) => [ledger, from, through, row.account, codeOf(row.asset), row.normal_side, ...figures(row)]),
  ]);
}

/** A balance on the account's normal side, as a bookkeeper writes it. */
function Balance({ of, row }: { of: string; row: Row }) {
  const value = BigInt(of);
  const side = value > 0n === (row.normal_side === "debit") ? "Dr" : "Cr";
  return <><Amount of={value < 0n ? -value : value} asset={row.asset} /> <span class={value === 0n ? "side none" : "side"}>{side}</span></>;
}

function Closed({ period, report, zone }: { period: Schemas["Period"]; report: Report; zone: string }) {
  const { ledger, from, through, accounts } = report;
  const name = `${ledger}-${through}`;
  const statement = (row: Row) => href(ledger, "account", row.account, { from: from ?? undefined, until: through, view: "book" });
  return (
    <>
      <Headline about={`Period report for ${ledger}, ${daysText(from, through)}`} title={`${periodName(through)} is closed.`}>
        This report is final and includes every transfer dated in the period. Book corrections in the open period.
      </Headline>
      <div class="actions close">
        <Download primary name={`${name}.csv`} file={() => reportFile(report)}>Download CSV</Download>
        <Download name={`${name}.json`} file={() => getFile("/v1/ledgers/{ledger}/periods/{id}/report", { ledger, id: through }, { timeoutMs: 25_000 })}>
          Download JSON
        </Download>
      </div>
      <LongTable
        caption={counted(accounts.length, "account")}
        rows={accounts}
        empty="No activity up to the end of this period."
        columns={[
          { head: "Account", cell: (row) => <a href={statement(row)}><Text>{row.account}</Text></a> },
          { head: "Opening", figures: true, cell: (row) => <Balance of={row.opening} row={row} /> },
          { head: "Debits", figures: true, cell: (row) => <Amount of={row.debits} asset={row.asset} /> },
          { head: "Credits", figures: true, cell: (row) => <Amount of={row.credits} asset={row.asset} /> },
          { head: "Closing", figures: true, cell: (row) => <Balance of={row.closing} row={row} /> },
        ]}
      />
      <h2>Verification</h2>
      <Facts
        rows={[
          ["Closed", `${timeText(report.cut, zone)} (${zoneText(zone)})`],
          ["SHA-256 of the JSON", <code>{period.report_sha256}</code>],
          ["Verify with", <code>sha256sum {name.replaceAll(":", "_")}.json</code>],
          ["Signed by", period.signature?.data_centre ?? "Not signed. The data centre that responded has no signing key."],
          ["Signed text", period.signature && <pre>{period.signature.text}</pre>],
          ["Signature (Ed25519)", period.signature && <code>{period.signature.value}</code>],
          ["Public key", period.signature && <pre>{period.signature.public_key}</pre>],
        ]}
      />
    </>
  );
}

export default function Period({ ledger, id, zone }: PageProps) {
  const read = useRead((signal) => readPeriod(ledger, id, signal), [ledger, id]);
  return (
    <Shown read={read} doing="Loading the report" whole>
      {({ period, report }) =>
        period && report ? (
          <Closed period={period} report={report} zone={zone} />
        ) : period ? (
          <Headline tone="wait" title={`${periodName(id)} is being closed.`}>
            The report is not ready yet. <button type="button" class="link" onClick={read.again}>Refresh</button>
          </Headline>
        ) : (
          <Headline title="No closed period ends on this date."><a href={href(ledger, "month")}>View periods</a></Headline>
        )
      }
    </Shown>
  );
}
