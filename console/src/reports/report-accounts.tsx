// The accounts behind one line of a report. The page's id is the pattern of their class.
import { type AccountMovement, readMovements } from "../accounts/movements";
import { netOf } from "../accounts/sums";
import { readChart } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { AccountLink } from "../support/links";
import { businessDay, dayText, isDay } from "../words/days";
import { matchesPattern, prefixOfPattern } from "../words/patterns";
import { readClosed } from "./closing-entries";

export default function ReportAccounts({ ledger, id: match, query, rules }: PageProps) {
  const until = isDay(query.until) ? query.until : businessDay(rules);
  const from = isDay(query.from) ? query.from : undefined;
  const read = useRead(async (signal) => {
    const chart = await readChart(ledger, signal);
    const ofClass = chart?.classes.find((one) => one.match === match);
    if (!ofClass) return undefined;
    const range = { ledger, from, until, prefix: prefixOfPattern(match) || undefined, cursor: query.cursor };
    const isSplit = !from && ofClass.overdrawn_as !== undefined;
    const isOverdrawn = isSplit && query.overdrawn === "true";
    const page = await readMovements(range, (end) => matchesPattern(match, end.account) && (!isSplit || netOf(end, ofClass.type) < 0n === isOverdrawn), signal);
    const code = chart?.closing_code;
    const closed = from && code && rules && may("transfers:read") ? await readClosed(rules, code, page.data.map(({ account }) => account), from, until, signal) : undefined;
    const amountOf = (end: AccountMovement) => netOf(end, ofClass.type) - netOf(end.before, ofClass.type) - (closed ? netOf(closed(end.account), ofClass.type) : 0n);
    const note = from && code && (closed ? " Closing entries are left out." : " Unlike the income statement, these amounts include closing entries.");
    const name = (isOverdrawn ? ofClass.overdrawn_as : ofClass.name) ?? match;
    return { name, page, note, rows: page.data.map((end) => ({ ...end, amount: isOverdrawn ? -amountOf(end) : amountOf(end) })) };
  }, [ledger, match, from, until, query.cursor, query.overdrawn]);
  const back = from ? <a href={href(ledger, "income-statement", "", { from, until })}>Income statement</a> : <a href={href(ledger, "balance-sheet", "", { on: until })}>Balance sheet</a>;
  const days = { from: from ?? `${until.slice(0, 8)}01`, until, view: "book" };
  return (
    <Shown read={read} doing="Loading accounts" whole>
      {(found) =>
        found ? (
          <>
            <Headline about={back} title={<><Text>{found.name}</Text>{from ? `, ${dayText(from)} to` : " at the end of"} {dayText(until)}</>}>
              Open an account to see its statement lines.{found.note}
            </Headline>
            <div class="report">
              <Table
                caption={<>Accounts that match <code>{match}</code></>}
                rows={found.rows}
                empty={found.page.has_more ? "None on this page. Choose Next to search further." : "No accounts."}
                columns={[
                  { head: "Account", cell: ({ account }) => <AccountLink ledger={ledger} id={account} query={days} /> },
                  { head: from ? "Amount in this period" : "Balance", numeric: true, cell: ({ amount, asset }) => <Amount of={amount} asset={asset} /> },
                ]}
              />
            </div>
            <Pager page={found.page} />
          </>
        ) : (
          <Headline about={back} title={<>The chart of accounts has no class “<Text>{match}</Text>”.</>} />
        )
      }
    </Shown>
  );
}
