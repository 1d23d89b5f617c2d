// The accounts behind one line of a report. The page's id is the pattern of their class.
import { readMovements } from "../accounts/movements";
import { netOf } from "../accounts/sums";
import { readClasses } from "../api/lists";
import { useRead } from "../api/read";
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

export default function ReportAccounts({ ledger, id: match, query, rules }: PageProps) {
  const until = isDay(query.until) ? query.until : businessDay(rules);
  const from = isDay(query.from) ? query.from : undefined;
  const read = useRead(async (signal) => {
    const ofClass = (await readClasses(ledger, signal)).find((one) => one.match === match);
    if (!ofClass) return undefined;
    const range = { ledger, from, until, prefix: prefixOfPattern(match) || undefined, cursor: query.cursor };
    const page = await readMovements(range, ({ account }) => matchesPattern(match, account), signal);
    return { ofClass, page, rows: page.data.map((end) => ({ ...end, amount: netOf(end, ofClass.type) - netOf(end.before, ofClass.type) })) };
  }, [ledger, match, from, until, query.cursor]);
  const back = from ? <a href={href(ledger, "income-statement", "", { from, until })}>Income statement</a> : <a href={href(ledger, "balance-sheet", "", { on: until })}>Balance sheet</a>;
  const days = { from: from ?? `${until.slice(0, 8)}01`, until, view: "book" };
  return (
    <Shown read={read} doing="Loading accounts" whole>
      {(found) =>
        found ? (
          <>
            <Headline about={back} title={<><Text>{found.ofClass.name ?? match}</Text>{from ? `, ${dayText(from)} to` : " at the end of"} {dayText(until)}</>}>
              Open an account to see its statement lines.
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
