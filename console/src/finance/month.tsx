import { useState } from "preact/hooks";
import { allRows, get, getFile } from "../api/calls";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Choice, DayField, Field } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { amountText, counted, labelsOfRows, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";
import { businessDay, dayText, isDay, timeText, zoneText } from "../words/days";
import { Closing } from "./closing";
import "./finance.css";
import { dayToClose, periodName } from "./periods";

type AccountRow = Schemas["TrialBalanceAccounts"]["data"][number];

const ID_BEGINNING = /^[\w.:@-]{0,64}$/;
const JOURNALS = { hledger: "hledger", ledger: "Ledger", beancount: "Beancount" };

/** What an account's debits exceed its credits by; below zero it has a credit balance. */
const excess = (row: { debits_posted: string; credits_posted: string }) => BigInt(row.debits_posted) - BigInt(row.credits_posted);

async function trialBalanceFile(ledger: string, on: string): Promise<Blob> {
  const rows = await allRows((cursor) =>
    get("/v1/ledgers/{ledger}/trial-balance/accounts", cursor ? { ledger, cursor, limit: 1000 } : { ledger, on, limit: 1000 }, { timeoutMs: 25_000 }),
  );
  const label = labelsOfRows(rows);
  const line = (row: AccountRow) => {
    const more = excess(row);
    const amounts = [row.debits_posted, row.credits_posted, more > 0n ? more : 0n, more < 0n ? -more : 0n];
    return [ledger, on, row.account, label(row.asset), ...amounts.map((minor) => ({ numeric: plainAmount(minor, row.asset) }))];
  };
  return csvFile([["ledger", "day", "account", "currency", "debits", "credits", "debit balance", "credit balance"], ...rows.map(line)]);
}

function Verdict({ sums, on, zone, days }: { sums: Schemas["TrialBalance"]; on: string; zone: string; days: string }) {
  const about = `Trial balance of ${sums.ledger} at the end of ${dayText(on)} (${days})`;
  if (sums.data.length === 0)
    return (
      <Headline about={about} title="No accounts yet.">
        {may("transfers:post", "transfers:read") ? <a href={href(sums.ledger, "import")}>Import payments</a> : "Totals appear here after you create accounts."}
      </Headline>
    );
  const uneven = sums.data.filter((sum) => excess(sum) !== 0n);
  const gaps = uneven.map((sum) => amountText(excess(sum) < 0n ? -excess(sum) : excess(sum), sum.asset)).join(" and ");
  return (
    <Headline about={about} tone={uneven.length > 0 ? "wait" : undefined} title={uneven.length > 0 ? `Debits and credits differ by ${gaps}.` : "Debits and credits are equal."}>
      {uneven.length > 0 && "Transfers to and from other ledgers have only one side in this ledger. "}
      {sums.final ? "This day is closed, so these totals are final." : `This day is not closed, so these totals can still change. As of ${timeText(sums.at, zone, "seconds")}.`}
    </Headline>
  );
}

function Accounts({ ledger, on, prefix, cursor }: { ledger: string; on: string; prefix?: string; cursor?: string }) {
  const read = useRead(
    (signal) => get("/v1/ledgers/{ledger}/trial-balance/accounts", cursor ? { ledger, cursor, limit: 100 } : { ledger, on, prefix, limit: 100 }, { signal, timeoutMs: 25_000 }),
    [ledger, on, prefix, cursor],
  );
  const statement = (row: AccountRow) => href(ledger, "account", row.account, { from: `${on.slice(0, 8)}01`, until: on, view: "book" });
  return (
    <Shown read={read} doing="Calculating balances">
      {(page) => (
        <>
          <Table
            caption="By account"
            rows={page.data}
            rowKey={(row) => row.account}
            empty={page.has_more ? "No results on this page. Go to the next page." : prefix ? <>No account names start with “<Text>{prefix}</Text>”.</> : undefined}
            columns={[
              { head: "Account", cell: (row) => <a href={statement(row)}><Text>{row.account}</Text></a> },
              { head: "Debits", numeric: true, cell: (row) => <Amount of={row.debits_posted} asset={row.asset} /> },
              { head: "Credits", numeric: true, cell: (row) => <Amount of={row.credits_posted} asset={row.asset} /> },
              { head: "Debit balance", numeric: true, cell: (row) => excess(row) > 0n && <Amount of={excess(row)} asset={row.asset} /> },
              { head: "Credit balance", numeric: true, cell: (row) => excess(row) < 0n && <Amount of={-excess(row)} asset={row.asset} /> },
            ]}
          />
          <Pager page={page} />
        </>
      )}
    </Shown>
  );
}

function Periods({ ledger, cursor }: { ledger: string; cursor?: string }) {
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/periods", { ledger, cursor, limit: 12 }, { signal }), [ledger, cursor]);
  return (
    <Shown read={read} doing="Loading closed periods">
      {(page) => (
        <>
          <p class="lesser no-print">
            {page.data.length > 0 ? "Closed period reports: " : "No closed periods yet."}
            {page.data.map(({ through, status }, index) => (
              <>
                {index > 0 && ", "}
                <a href={href(ledger, "period", through)}>{periodName(through)}</a>
                {status === "closing" && " (closing)"}
              </>
            ))}
          </p>
          <Pager page={page} name="periods" />
        </>
      )}
    </Shown>
  );
}

function Journal({ ledger }: { ledger: string }) {
  const [format, setFormat] = useState<keyof typeof JOURNALS>("hledger");
  return (
    <details class="no-print">
      <summary>Export all transfers to accounting software</summary>
      <div class="filters">
        <Choice label="Format" value={format} options={JOURNALS} onChange={setFormat} />
        <Download name={`${ledger}.${format === "hledger" ? "journal" : format}`} file={() => getFile("/v1/ledgers/{ledger}/export", { ledger, format }, { timeoutMs: 25_000 })}>
          Download journal to date
        </Download>
      </div>
    </details>
  );
}

export default function Month({ ledger, query, zone, rules }: PageProps) {
  const today = businessDay(rules);
  const on = isDay(query.on) ? query.on : today;
  const fits = ID_BEGINNING.test(query.prefix ?? "");
  const sums = useRead((signal) => get("/v1/ledgers/{ledger}/trial-balance", { ledger, on }, { signal, timeoutMs: 25_000 }), [ledger, on]);
  const through = dayToClose(on, today, rules?.closed_through);
  const days = zoneText(rules?.time_zone ?? "UTC") + (rules?.day_ends && rules.day_ends !== "00:00" ? `, where days end at ${rules.day_ends}` : "");
  return (
    <div class="sums">
      <Shown read={sums} doing="Calculating the trial balance" whole>
        {(data) => <Verdict sums={data} on={on} zone={zone} days={days} />}
      </Shown>
      <Closing ledger={ledger} through={sums.data?.data.length ? through : undefined} closedThrough={rules?.closed_through} />
      <Periods ledger={ledger} cursor={query.periods} />
      <div class="filters">
        <DayField label="Date" value={on} onChange={(day) => setQuery({ on: day })} />
        <Field label="Account name starts with" type="search" value={query.prefix ?? ""} onInput={(prefix) => setQuery({ prefix })} wrong={!fits && "Use up to 64 letters, digits and the characters _ . : @ -"} />
        <Download name={`trial-balance-${ledger}-${on}.csv`} file={() => trialBalanceFile(ledger, on)}>Download all accounts</Download>
      </div>
      {may("audit:read") && <Journal ledger={ledger} />}
      <Table
        caption="Totals"
        rows={sums.data?.data ?? []}
        columns={[
          { head: "Accounts", cell: (sum) => `${counted(sum.accounts, "account")} in ${labelsOfRows(sums.data?.data ?? [])(sum.asset)}` },
          { head: "Debits", numeric: true, cell: (sum) => <Amount of={sum.debits_posted} asset={sum.asset} /> },
          { head: "Credits", numeric: true, cell: (sum) => <Amount of={sum.credits_posted} asset={sum.asset} /> },
          { head: "Debit balances", numeric: true, cell: (sum) => <Amount of={sum.debit_balances} asset={sum.asset} /> },
          { head: "Credit balances", numeric: true, cell: (sum) => <Amount of={sum.credit_balances} asset={sum.asset} /> },
        ]}
      />
      {fits && <Accounts ledger={ledger} on={on} prefix={query.prefix} cursor={query.cursor} />}
    </div>
  );
}
