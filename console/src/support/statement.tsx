import { CodeTotals } from "../accounts/code-totals";
import { get } from "../api/calls";
import { ledgerOf } from "../api/lists";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { setQuery } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Choice, DayField } from "../parts/fields";
import { Shown } from "../parts/shown";
import { type Column, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { lineMark, noteOf } from "../transactions/events";
import { codeOf } from "../words/amounts";
import { addDays, businessDay, dayText, isDay, timeText, zoneText } from "../words/days";
import { AccountLink, PaymentLink, TransactionLink } from "./links";
import { statementFile } from "./statement-file";

type Account = Schemas["Account"];
type Line = Schemas["StatementLine"];

/** Business days, both included. */
export interface Days {
  from: string;
  until: string;
}

/** One day alone means that day. */
export function daysOf({ from, until }: PageProps["query"]): Days | undefined {
  const [first, last] = [from, until].filter(isDay).sort();
  return first ? { from: first, until: last ?? first } : undefined;
}

function daysText({ from, until }: Days): string {
  return from === until ? dayText(from) : `${dayText(from)} to ${dayText(until)}`;
}

function columnsOf(ledger: string, { asset, normal_side }: Account, book: boolean, zone: string, hasDates: boolean, hasPayouts: boolean): (Column<Line> | false)[] {
  const other = normal_side === "debit" ? "credit" : "debit";
  const side = (head: string, wanted: string): Column<Line> => ({ head, numeric: true, cell: (line) => line.side === wanted && <Amount of={line.amount} asset={asset} bare /> });
  const note = (line: Line, name: "code" | "reference") => noteOf(line, name) && <Text>{noteOf(line, name)}</Text>;
  const detail = (line: Line) => [lineMark(line), line.name].filter(Boolean).join(", ");
  const payout = ({ settlement, of_settlement }: Line) => settlement ?? of_settlement;
  const bookBalance = ({ debits_posted, credits_posted }: Line) => {
    const debit = BigInt(debits_posted) - BigInt(credits_posted);
    return <><Amount of={debit < 0n ? -debit : debit} asset={asset} bare />{debit !== 0n && (debit > 0n ? "\u00a0Dr" : "\u00a0Cr")}</>;
  };
  return [
    hasDates && { head: "Effective date", cell: ({ date, effective_date }) => (date ?? effective_date) && dayText(date ?? effective_date ?? "") },
    { head: "Booked", cell: (line) => <span class="nowrap">{timeText(line.committed_at, zone)}</span> },
    { head: "Payment", cell: (line) => <><PaymentLink ledger={ledgerOf(line, ledger)} id={line.transfer_id} />{detail(line) && <div class="lesser"><Text>{detail(line)}</Text></div>}</> },
    { head: "Counterparty", cell: (line) => <AccountLink ledger={line.counterpart_ledger ?? ledger} id={line.counterpart} /> },
    book && { head: "Code", cell: (line) => note(line, "code") },
    { head: "Reference", cell: (line) => note(line, "reference") },
    hasPayouts && { head: "Payout", cell: (line) => payout(line) && <TransactionLink ledger={ledger} id={payout(line) ?? ""} /> },
    book ? side("Debit", "debit") : side("In", normal_side),
    book ? side("Credit", "credit") : side("Out", other),
    { head: "Balance", numeric: true, cell: book ? bookBalance : (line) => <Amount of={line.balance} asset={asset} bare /> },
  ];
}

/** The balances before the first day and after the last. */
export function useEnds(ledger: string, account: Account, days: Days | undefined) {
  const { id } = account;
  return useRead(async (signal) => {
    if (!days) return undefined;
    const on = (day: string) => get("/v1/ledgers/{ledger}/accounts/{id}/balance", { ledger, id, on: day }, { signal });
    return Promise.all([on(addDays(days.from, -1)), on(days.until)]);
  }, [ledger, id, days, versionOf(account)]);
}

type EndsRead = ReturnType<typeof useEnds>;

function Ends({ read, asset, days }: { read: EndsRead; asset: string; days: Days }) {
  return (
    <Shown read={read} doing="Calculating balances">
      {(ends) => {
        if (!ends) return null;
        const [start, end] = ends;
        const sum = (total: "debits_posted" | "credits_posted") => <Amount of={BigInt(end.balances[total]) - BigInt(start.balances[total])} asset={asset} />;
        return (
          <>
            <dl class="tiles">
              <div><dt>Opening balance, {dayText(days.from)}</dt><dd><Amount of={start.balances.balance} asset={asset} /></dd></div>
              <div><dt>Debits</dt><dd>{sum("debits_posted")}</dd></div>
              <div><dt>Credits</dt><dd>{sum("credits_posted")}</dd></div>
              <div><dt>Closing balance, {dayText(days.until)}</dt><dd><Amount of={end.balances.balance} asset={asset} /></dd></div>
            </dl>
            <p class="lesser">{end.final ? "This period is closed, so these balances are final." : "This period is not closed, so these balances can still change."}</p>
          </>
        );
      }}
    </Shown>
  );
}

/** What changes with each line of the account. */
export function versionOf({ balances }: Account): string {
  return [balances.debits_posted, balances.credits_posted, balances.debits_pending, balances.credits_pending].join();
}

export function Statement({ ledger, query, zone, rules, account, ends }: PageProps & { account: Account; ends: EndsRead }) {
  const { id, asset } = account;
  const { cursor } = query;
  const days = daysOf(query);
  const book = query.view === "book";
  const version = versionOf(account);
  const read = useRead((signal) => {
    const which = days ? { from_date: days.from, until_date: days.until } : ({ order: "newest_first" } as const);
    return get("/v1/ledgers/{ledger}/accounts/{id}/postings", { ledger, id, ...which, cursor }, { signal });
  }, [ledger, id, days, cursor, version]);
  const today = businessDay(rules);
  const dates = { from_date: days?.from, until_date: days?.until };
  const totals = query.totals === "code" || query.totals === "original_code" ? query.totals : "";
  return (
    <>
      <h2>Statement</h2>
      <div class="filters">
        <DayField label="Start date" value={query.from ?? ""} onChange={(from) => setQuery({ from, until: query.until ?? (from < today ? today : from) })} />
        <DayField label="End date" value={query.until ?? ""} onChange={(until) => setQuery({ until })} />
        <Choice label="Columns" value={book ? "book" : "plain"} options={{ plain: "In and out", book: "Debit and credit" }} onChange={(view) => setQuery({ view, cursor })} />
        <Choice label="Totals" value={totals} options={{ "": "None", code: "By code", original_code: "By the original payment's code" }} onChange={(next) => setQuery({ totals: next, cursor })} />
        {days && <button type="button" onClick={() => setQuery({ from: undefined, until: undefined })}>Clear dates</button>}
        <Download name={[ledger, id, days?.from, days?.until].filter(Boolean).join("-") + ".csv"} file={() => statementFile(ledger, id, asset, dates)}>
          {days ? "Download statement" : "Download full statement"}
        </Download>
      </div>
      {days && <Ends read={ends} asset={asset} days={days} />}
      {totals && <CodeTotals question={{ ledger, id, ...dates, group_by: totals }} version={version} />}
      <Shown read={read} doing="Loading the statement">
        {(page) => (
          <>
            <Table
              caption={<>{days ? daysText(days) : "Newest first"} <span class="lesser">(in {codeOf(asset)}, times in {zoneText(zone)})</span></>}
              rows={page.data}
              columns={columnsOf(ledger, account, book, zone, Boolean(days) || page.data.some(({ effective_date }) => effective_date), page.data.some((line) => line.settlement ?? line.of_settlement))}
              empty={page.has_more ? undefined : days ? `No activity ${days.from === days.until ? "on this day" : "in this period"}. The balance did not change.` : "This account has no payments yet."}
            />
            <Pager page={page} />
          </>
        )}
      </Shown>
    </>
  );
}
