import { get, getFile } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { setQuery } from "../frame/router";
import { DayField } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { businessDay, dayText, isDay } from "../words/days";
import { finalText, type Line, NoChart, Output, ReportTable, section, unlessZero, withoutChart } from "./report";

const ROUTE = "/v1/ledgers/{ledger}/reports/income-statement";

function linesOf(ledger: string, days: { from: string; until: string }, { classes, revenue, expenses, net_income, unclassified }: Schemas["IncomeStatement"]["data"][number]): Line[] {
  return [
    ...section(ledger, classes, "revenue", revenue, days),
    ...section(ledger, classes, "expense", expenses, days),
    { kind: "total", name: "Net income", amount: net_income },
    ...unlessZero("Not included: accounts without a class (credits minus debits)", unclassified),
  ];
}

export default function IncomeStatement({ ledger, query, rules }: PageProps) {
  const until = isDay(query.until) ? query.until : businessDay(rules);
  const from = isDay(query.from) ? query.from : `${until.slice(0, 8)}01`;
  const args = { ledger, from_date: from, until_date: until };
  const read = useRead(async (signal) => (from > until ? null : get(ROUTE, args, { signal }).catch(withoutChart)), [args]);
  if (read.at && read.data === undefined) return <NoChart ledger={ledger} />;
  return (
    <>
      <Headline title={`Income statement of ${ledger}, ${dayText(from)} to ${dayText(until)}`}>{read.data && finalText(read.data.final)}</Headline>
      <div class="filters">
        <DayField label="Start date" value={from} onChange={(day) => setQuery({ from: day, until })} />
        <DayField label="End date" value={until} onChange={(day) => setQuery({ from, until: day })} />
        <Output name={`income-statement-${ledger}-${from}-${until}.csv`} file={() => getFile(ROUTE, { ...args, format: "csv" })} />
      </div>
      <Shown read={read} doing="Loading the income statement">
        {(report) =>
          report?.data.length ? (
            report.data.map((one) => <ReportTable key={one.asset} asset={one.asset} lines={linesOf(ledger, { from, until }, one)} />)
          ) : (
            <p class="empty">{report ? "No revenue or expenses in this period." : "The start date is after the end date."}</p>
          )
        }
      </Shown>
    </>
  );
}
