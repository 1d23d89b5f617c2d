import { OpenAccount } from "../accounts/open-form";
import { ChartTree } from "../accounts/tree";
import { allRows, get } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { Download } from "../parts/buttons";
import { Field } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Pager } from "../parts/table";
import { Text } from "../parts/text";
import { labelsOfRows, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";
import { timeText, zoneText } from "../words/days";
import { matchesPattern, prefixOfPattern } from "../words/patterns";
import { AccountTable, hindranceOf } from "./lists";
import { isId } from "./question";

const NONE = { data: [], has_more: false, next_cursor: null };

function matching(accounts: Schemas["Account"][], pattern: string | undefined): Schemas["Account"][] {
  return accounts.filter(({ id }) => !pattern || matchesPattern(pattern, id));
}

/** Each thousand rows are of a moment of their own, so each row says when it was read; the trial balance has all of one moment. */
async function accountsFile(ledger: string, prefix: string | undefined, match: string | undefined): Promise<Blob> {
  const rows = await allRows(async (cursor) => {
    const page = await get("/v1/ledgers/{ledger}/accounts", { ledger, prefix, cursor, limit: 1000 }, { timeoutMs: 25_000 });
    const at = new Date().toISOString();
    return { ...page, data: matching(page.data, match).map((account) => ({ ...account, at })) };
  });
  const label = labelsOfRows(rows);
  const line = (row: (typeof rows)[number]) => {
    const amounts = [row.balances.available, row.balances.balance].map((minor) => ({ numeric: plainAmount(minor, row.asset) }));
    return [ledger, row.id, row.at, hindranceOf(row) ?? "Open", row.normal_side, label(row.asset), ...amounts];
  };
  return csvFile([["ledger", "account", "read (UTC)", "state", "side", "currency", "available", "balance"], ...rows.map(line)]);
}

export default function Accounts({ ledger, query: { prefix, match, cursor }, zone }: PageProps) {
  const begins = (match ? prefixOfPattern(match) : prefix?.trim()) || undefined;
  const read = useRead(
    async (signal) => (begins && !isId(begins) ? NONE : get("/v1/ledgers/{ledger}/accounts", { ledger, prefix: begins, cursor }, { signal })),
    [ledger, begins, cursor],
  );
  const isWhole = !begins && !match && !cursor;
  const isEmpty = isWhole && read.data?.data.length === 0;
  return (
    <>
      {isEmpty ? (
        <Headline title={`No accounts yet in ${ledger}.`}>
          Create an account with <a href="docs">the API</a> or with <code>ledgerctl account create</code>.
        </Headline>
      ) : match ? (
        <Headline about={<a href={href(ledger, "accounts")}>All accounts</a>} title={<>Accounts that match <Text>{match}</Text></>} />
      ) : (
        <Headline title={`Accounts in ${ledger}`} />
      )}
      <OpenAccount ledger={ledger} />
      {!isEmpty && (
        <>
          <div class="filters">
            {!match && <Field label="Name starts with" type="search" value={prefix ?? ""} maxLength={64} onInput={(text) => setQuery({ prefix: text })} />}
            {Boolean(read.data?.data.length) && (
              <Download name={`${["accounts", ledger, begins].filter(Boolean).join("-")}.csv`} file={() => accountsFile(ledger, begins, match)}>
                {begins ?? match ? "Download all matches" : "Download all"}
              </Download>
            )}
          </div>
          {isWhole && <ChartTree ledger={ledger} />}
          <Shown read={read} doing="Loading accounts">
            {(page) => {
              const rows = matching(page.data, match).map((account) => ({ ledger, account }));
              const none = page.has_more ? "None on this page. Choose Next to search further." : "No accounts match.";
              return (
                <>
                  {rows.length === 0 && <p class="empty" role="status">{match ? none : <>No account names start with “<Text>{begins}</Text>”. Names are case-sensitive.</>}</p>}
                  <AccountTable rows={rows} />
                  <Pager page={page} />
                  <p class="lesser">Sorted by name. As of {timeText(read.at ?? 0, zone, "seconds")} in {zoneText(zone)}.</p>
                </>
              );
            }}
          </Shown>
        </>
      )}
    </>
  );
}
