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

const ROUTE = "/v1/ledgers/{ledger}/reports/balance-sheet";

function linesOf(ledger: string, until: string, sheet: Schemas["BalanceSheet"]["data"][number]): Line[] {
  const { classes, assets, liabilities, equity, retained_earnings, unclassified, other_ledgers } = sheet;
  const others = [...unlessZero("Accounts without a class", unclassified), ...unlessZero("Owed to other ledgers", other_ledgers)];
  const total = [liabilities, equity, unclassified, other_ledgers].reduce((sum, one) => sum + BigInt(one), 0n);
  return [
    ...section(ledger, classes, "asset", assets, { until }),
    ...section(ledger, classes, "liability", liabilities, { until }),
    ...section(ledger, classes, "equity", equity, { until }, [{ kind: "class", name: "Retained earnings", amount: retained_earnings }]),
    ...(others.length > 0 ? [{ kind: "heading", name: "Other" } as const, ...others] : []),
    { kind: "total", name: others.length > 0 ? "Total liabilities, equity and other" : "Total liabilities and equity", amount: total },
  ];
}

export default function BalanceSheet({ ledger, query, rules }: PageProps) {
  const on = isDay(query.on) ? query.on : businessDay(rules);
  const read = useRead((signal) => get(ROUTE, { ledger, on }, { signal }).catch(withoutChart), [ledger, on]);
  if (read.at && !read.data) return <NoChart ledger={ledger} />;
  return (
    <>
      <Headline title={`Balance sheet of ${ledger} at the end of ${dayText(on)}`}>{read.data && finalText(read.data.final)}</Headline>
      <div class="filters">
        <DayField label="Date" value={on} onChange={(day) => setQuery({ on: day })} />
        <Output name={`balance-sheet-${ledger}-${on}.csv`} file={() => getFile(ROUTE, { ledger, on, format: "csv" })} />
      </div>
      <Shown read={read} doing="Loading the balance sheet">
        {(sheet) => (sheet?.data.length ? sheet.data.map((one) => <ReportTable key={one.asset} asset={one.asset} lines={linesOf(ledger, on, one)} />) : <p class="empty">No accounts yet.</p>)}
      </Shown>
    </>
  );
}
