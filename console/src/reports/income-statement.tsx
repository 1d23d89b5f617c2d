import { get, getFile } from "../api/calls";
import type { PageProps } from "../frame/page";
import { setQuery } from "../frame/router";
import { DayField } from "../parts/fields";
import { businessDay, dayText, isDay } from "../words/days";
import { incomeStatementLines } from "./lines";
import { ReportPage } from "./report";

const ROUTE = "/v1/ledgers/{ledger}/reports/income-statement";

export default function IncomeStatement({ ledger, query, rules }: PageProps) {
  const until = isDay(query.until) ? query.until : businessDay(rules);
  const from = isDay(query.from) ? query.from : `${until.slice(0, 8)}01`;
  return (
    <ReportPage
      ledger={ledger}
      query={query}
      period={{ from, until }}
      title={`Income statement of ${ledger}, ${dayText(from)} to ${dayText(until)}`}
      name="income statement"
      empty="No revenue or expenses in this period."
      rateKinds={["rate", "average_rate"]}
      read={(period, translation, signal) => get(ROUTE, { ledger, from_date: period.from, until_date: period.until, ...translation }, { signal })}
      file={(translation) => getFile(ROUTE, { ledger, from_date: from, until_date: until, ...translation, format: "csv" })}
      linesOf={incomeStatementLines}
    >
      <DayField label="Start date" value={from} onChange={(day) => setQuery({ from: day, until })} />
      <DayField label="End date" value={until} onChange={(day) => setQuery({ from, until: day })} />
    </ReportPage>
  );
}
