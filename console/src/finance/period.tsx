import { type AccountMovement, readMovements } from "../accounts/movements";
import { get, getFile } from "../api/calls";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Facts, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { labelsOfRows, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";
import { isDay, timeText, zoneText } from "../words/days";
import "./finance.css";
import { daysText, periodTitle } from "./periods";

type Report = Schemas["PeriodReport"];
type Row = Report["accounts"][number];
type Props = PageProps & { period: Schemas["Period"] };

const REPORT = "/v1/ledgers/{ledger}/periods/{id}/report";
const LONG_TIMEOUT = { timeoutMs: 25_000 };

function reportFile({ ledger, from, through, accounts }: Report): Blob {
  const amounts = (row: Row) => [row.opening, row.debits, row.credits, row.closing].map((minor) => ({ numeric: plainAmount(minor, row.asset) }));
  const label = labelsOfRows(accounts);
  return csvFile([
    ["ledger", "from", "through", "account", "currency", "side", "opening", "debits", "credits", "closing"],
    ...accounts.map((row) => [ledger, from, through, row.account, label(row.asset), row.normal_side, ...amounts(row)]),
  ]);
}

/** A balance on the account's normal side, as a bookkeeper writes it. */
function Balance({ of, row }: { of: string; row: AccountMovement }) {
  const value = BigInt(of);
  const side = value > 0n === (row.normal_side === "debit") ? "Dr" : "Cr";
  return <><Amount of={value < 0n ? -value : value} asset={row.asset} /> <span class={value === 0n ? "side none" : "side"}>{side}</span></>;
}

/** The report is one document with every account. The days are closed, so a page of their balances has the same amounts. */
function Accounts({ ledger, query: { cursor }, period: { from, through: until } }: Props) {
  const read = useRead((signal) => readMovements({ ledger, from, until, cursor }, (end) => end.debits_posted !== "0" || end.credits_posted !== "0", signal), [ledger, until, cursor]);
  const statement = (row: AccountMovement) => href(ledger, "account", row.account, { from: from ?? "1970-01-01", until, view: "book" });
  const change = (total: "debits_posted" | "credits_posted") => (row: AccountMovement) => <Amount of={BigInt(row[total]) - BigInt(row.before[total])} asset={row.asset} />;
  return (
    <Shown read={read} doing="Loading accounts">
      {(page) => (
        <>
          <Table
            caption="By account"
            rows={page.data}
            empty={page.has_more ? "The accounts on this page had no activity. Choose Next to see more." : cursor ? "No other account had any activity." : "No activity up to the end of this period."}
            columns={[
              { head: "Account", cell: (row) => <a href={statement(row)}><Text>{row.account}</Text></a> },
              { head: "Opening", numeric: true, cell: (row) => <Balance of={row.before.balance} row={row} /> },
              { head: "Debits", numeric: true, cell: change("debits_posted") },
              { head: "Credits", numeric: true, cell: change("credits_posted") },
              { head: "Closing", numeric: true, cell: (row) => <Balance of={row.balance} row={row} /> },
            ]}
          />
          <Pager page={page} />
        </>
      )}
    </Shown>
  );
}

function Closed(props: Props) {
  const { ledger, period, zone } = props;
  const { from = null, through } = period;
  const name = `${ledger}-${through}`;
  return (
    <>
      <Headline about={`Period report for ${ledger}, ${daysText(from, through)}`} title={`${periodTitle(through)} is closed.`}>
        This report is final and includes every transfer dated in the period. Book corrections in the open period.
      </Headline>
      <div class="actions close">
        <Download primary name={`${name}.csv`} file={() => get(REPORT, { ledger, id: through }, LONG_TIMEOUT).then(reportFile)}>Download CSV</Download>
        <Download name={`${name}.json`} file={() => getFile(REPORT, { ledger, id: through }, LONG_TIMEOUT)}>Download JSON</Download>
      </div>
      <Accounts {...props} />
      <h2>Verification</h2>
      <Facts
        rows={[
          ["Closed", period.cut && `${timeText(period.cut, zone)} (${zoneText(zone)})`],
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

export default function Period(props: PageProps) {
  const { ledger, id } = props;
  const read = useRead(async (signal) => (isDay(id) ? get("/v1/ledgers/{ledger}/periods/{id}", { ledger, id }, { signal }).catch(absent) : undefined), [ledger, id]);
  return (
    <Shown read={read} doing="Loading the report" whole>
      {(period) =>
        period?.status === "closed" ? (
          <Closed {...props} period={period} />
        ) : period ? (
          <Headline tone="wait" title={`${periodTitle(id)} is being closed.`}>
            The report is not ready yet. <button type="button" class="link" onClick={read.again}>Refresh</button>
          </Headline>
        ) : (
          <Headline title="No closed period ends on this date."><a href={href(ledger, "month")}>View periods</a></Headline>
        )
      }
    </Shown>
  );
}
