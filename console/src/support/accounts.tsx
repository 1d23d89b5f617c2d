import { allRows, get } from "../door/calls";
import { useRead } from "../door/read";
import type { PageProps } from "../frame/page";
import { setQuery } from "../frame/router";
import { Download } from "../parts/buttons";
import { Field } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Pager } from "../parts/table";
import { Text } from "../parts/text";
import { codeOf, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";
import { timeText, zoneText } from "../words/days";
import { AccountTable, hindranceOf } from "./lists";
import { isId } from "./question";

const NONE = { data: [], has_more: false, next_cursor: null };

/** Each thousand rows are of a moment of their own, so each row says when it was read; the trial balance has all of one moment. */
async function accountsFile(ledger: string, prefix: string | undefined): Promise<Blob> {
  const rows = await allRows(async (cursor) => {
    const page = await get("/v1/ledgers/{ledger}/accounts", { ledger, prefix, cursor, limit: 1000 }, { timeoutMs: 25_000 });
    const at = new Date().toISOString();
    const data = page.data.map((account) => {
      const figures = [account.balances.available, account.balances.balance].map((minor) => ({ figure: plainAmount(minor, account.asset) }));
      return [ledger, account.id, at, hindranceOf(account) ?? "Open", account.normal_side, codeOf(account.asset), ...figures];
    });
    return { ...page, data };
  });
  return csvFile([["ledger", "account", "read (UTC)", "state", "side", "currency", "available", "balance"], ...rows]);
}

export default function Accounts({ ledger, query: { prefix, cursor }, zone }: PageProps) {
  const begins = prefix?.trim() || undefined;
  const read = useRead(
    async (signal) => (begins && !isId(begins) ? NONE : get("/v1/ledgers/{ledger}/accounts", { ledger, prefix: begins, cursor }, { signal })),
    [ledger, begins, cursor],
  );
  if (read.data?.data.length === 0 && !begins && !cursor)
    return (
      <Headline title={`No accounts yet in ${ledger}.`}>
        Create an account with <a href="/docs">the API</a> or with <code>ledgerctl account create</code>.
      </Headline>
    );
  return (
    <>
      <Headline title={`Accounts in ${ledger}`}>Sorted by name, 100 per page.</Headline>
      <div class="filters">
        <Field label="Name starts with" type="search" value={prefix ?? ""} maxLength={64} onInput={(text) => setQuery({ prefix: text })} />
        {Boolean(read.data?.data.length) && (
          <Download name={`${["accounts", ledger, begins].filter(Boolean).join("-")}.csv`} file={() => accountsFile(ledger, begins)}>
            {begins ? "Download all matches" : "Download all"}
          </Download>
        )}
      </div>
      <Shown read={read} doing="Loading accounts">
        {(page) => (
          <>
            {page.data.length === 0 && <p class="empty" role="status">No account names start with “<Text>{begins}</Text>”. Names are case-sensitive.</p>}
            <AccountTable rows={page.data.map((account) => ({ ledger, account }))} />
            <Pager page={page} />
            <p class="lesser">As of {timeText(read.at ?? 0, zone, "seconds")} in {zoneText(zone)}.</p>
          </>
        )}
      </Shown>
    </>
  );
}
