import { get, getFile } from "../api/calls";
import type { PageProps } from "../frame/page";
import { setQuery } from "../frame/router";
import { DayField } from "../parts/fields";
import { businessDay, dayText, isDay } from "../words/days";
import { balanceSheetLines } from "./lines";
import { ReportPage } from "./report";

const ROUTE = "/v1/ledgers/{ledger}/reports/balance-sheet";

export default function BalanceSheet({ ledger, query, rules }: PageProps) {
  const on = isDay(query.on) ? query.on : businessDay(rules);
  return (
    <ReportPage
      ledger={ledger}
      query={query}
      period={{ until: on }}
      title={`Balance sheet of ${ledger} at the end of ${dayText(on)}`}
      name="balance sheet"
      empty="No accounts yet."
      rateKinds={["rate", "average_rate", "historical_rate"]}
      read={({ until }, translation, signal) => get(ROUTE, { ledger, on: until, ...translation }, { signal })}
      file={(translation) => getFile(ROUTE, { ledger, on, ...translation, format: "csv" })}
      linesOf={balanceSheetLines}
    >
      <DayField label="Date" value={on} onChange={(day) => setQuery({ on: day })} />
    </ReportPage>
  );
}
