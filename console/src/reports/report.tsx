// What the balance sheet and the income statement share: the comparison of two periods, the translation into one currency, and the output.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { asProblem } from "../api/problem";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import { href, type Query, setQuery } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Choice, DayField } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { type Column, Table } from "../parts/table";
import { Text } from "../parts/text";
import { codeOf, labelOf, plainAmount } from "../words/amounts";
import { type CsvCell, csvFile } from "../words/csv";
import { dayText } from "../words/days";
import { comparedWith, type Period } from "./comparison";
import type { Line } from "./lines";
import { RatesForm } from "./rates-form";
import { RATE_NAMES, type RateKind, type Translation, translationOf } from "./translation";

interface Report<Item> {
  final: boolean;
  data: Item[];
  in?: string;
  rates?: Schemas["ReportRate"][];
  closing_code?: string;
}

interface Props<Item> {
  ledger: string;
  query: Query;
  period: Period;
  title: string;
  /** "balance sheet" */
  name: string;
  empty: string;
  rateKinds: RateKind[];
  read: (period: Period, translation: Translation | undefined, signal: AbortSignal) => Promise<Report<Item>>;
  file: (translation: Translation | undefined) => Promise<Blob>;
  linesOf: (items: (Item | undefined)[]) => Line[];
  /** The fields for `period`. */
  children: ComponentChildren;
}

interface Sheet {
  asset: string;
  label: string;
  lines: Line[];
}

function periodText({ from, until }: Period): string {
  return from ? `${dayText(from)} to ${dayText(until)}` : dayText(until);
}

function assetsOf(reports: Report<{ asset: string }>[]): string[] {
  return [...new Set(reports.flatMap(({ data }) => data.map(({ asset }) => asset)))];
}

/** The first period's amount less the second's. */
function changeOf({ amounts: [now, then] }: Line): bigint | undefined {
  return now === undefined || then === undefined ? undefined : now - then;
}

function SheetTable({ ledger, periods, sheet: { asset, label, lines } }: { ledger: string; periods: Period[]; sheet: Sheet }) {
  const days = { ...periods[0] };
  const name = ({ name, match, overdrawn }: Line) =>
    match ? <a href={href(ledger, days.from ? "income-accounts" : "report-accounts", match, { ...days, overdrawn: overdrawn ? "true" : undefined })}><Text>{name}</Text></a> : name;
  const column = (head: string, of: (line: Line) => bigint | undefined, signed = false): Column<Line> => ({
    head,
    numeric: true,
    cell: (line) => of(line) !== undefined && <Amount of={of(line) ?? 0n} asset={asset} signed={signed} bare />,
  });
  return (
    <div class={periods.length > 1 ? "report compared" : "report"}>
      <Table
        caption={`In ${label}`}
        rows={lines}
        columns={[
          { head: "Item", cell: (line) => <span class={line.kind === "class" ? "child" : line.kind}>{name(line)}</span> },
          ...periods.map((period, index) => column(periods.length > 1 ? periodText(period) : "Amount", ({ amounts }) => amounts[index])),
          periods.length > 1 && column("Change", changeOf, true),
        ]}
      />
    </div>
  );
}

type RateRow = Schemas["ReportRate"] & { label: string; period: string };

function comparisonFile(periods: Period[], sheets: Sheet[], rates: RateRow[], kinds: RateKind[]): Blob {
  const row = ({ asset, label }: Sheet, line: Line): CsvCell[] => [label, line.name, ...[...line.amounts, changeOf(line) ?? 0n].map((amount) => ({ numeric: plainAmount(amount, asset) }))];
  const rateRows = rates.map((one): CsvCell[] => [one.label, one.period, ...kinds.map((kind) => ({ numeric: one[kind] ?? one.rate }))]);
  return csvFile([
    ["currency", "item", ...periods.map(({ from, until }) => (from ? `${from} to ${until}` : until)), "change"],
    ...sheets.flatMap((sheet) => sheet.lines.filter(({ kind }) => kind !== "heading").map((line) => row(sheet, line))),
    ...(rates.length > 0 ? [[], ["currency", "period", ...kinds], ...rateRows] : []),
  ]);
}

function ComparisonFields({ query, other }: { query: Query; other?: Period }) {
  const options = { "": "Nothing", previous: "The previous period", year: "One year earlier", dates: "Other dates" };
  const compare = other && query.compare ? (query.compare as keyof typeof options) : "";
  return (
    <>
      <Choice label="Compare with" value={compare} options={options} onChange={(next) => setQuery({ compare: next, compare_from: undefined, compare_until: undefined })} />
      {compare === "dates" && other?.from && <DayField label="Compare from" value={other.from} onChange={(day) => setQuery({ compare_from: day })} />}
      {compare === "dates" && other && <DayField label={other.from ? "Compare until" : "Compare at"} value={other.until} onChange={(day) => setQuery({ compare_until: day })} />}
    </>
  );
}

function stateText(reports: Report<unknown>[]): string {
  const open = reports.filter(({ final }) => !final).length;
  const closing = reports[0]?.closing_code === undefined ? "" : " Closing entries are left out.";
  if (reports.length === 1) return (open === 0 ? "This period is closed, so these amounts are final." : "This period is not closed, so these amounts can still change.") + closing;
  return (open === 0 ? "Both periods are closed, so these amounts are final." : `${open === 1 ? "One period is not" : "Neither period is"} closed, so these amounts can still change.`) + closing;
}

export function ReportPage<Item extends { asset: string }>(props: Props<Item>) {
  const { ledger, query, period, name, rateKinds } = props;
  const [isEditing, setEditing] = useState(false);
  const other = comparedWith(period, query);
  const periods = other ? [period, other] : [period];
  const isBackwards = periods.some(({ from, until }) => from && from > until);
  const read = useRead(async (signal) => {
    if (isBackwards) return null;
    try {
      // Only the report in each currency says which rates are needed.
      const separate = await Promise.all(periods.map((one) => props.read(one, undefined, signal)));
      const assets = assetsOf(separate);
      const translations = periods.map((_, index) => translationOf(query, assets, rateKinds, index));
      const [translation] = translations;
      return { assets, translation, reports: translation ? await Promise.all(periods.map((one, index) => props.read(one, translations[index], signal))) : separate };
    } catch (thrown) {
      if (asProblem(thrown).code !== "chart_not_found") throw thrown;
      return undefined;
    }
  }, [ledger, periods, query]);
  if (read.at && read.data === undefined)
    return (
      <Headline title={`${ledger} has no chart of accounts.`}>
        This report needs one, to tell assets, liabilities, revenue and expenses apart. Ask an operator to set it with <code>ledgerctl chart set</code>.
      </Headline>
    );

  const { assets = [], translation, reports = [] } = read.data ?? {};
  const label = (asset: string) => labelOf(asset, [...assets, translation?.in ?? ""]);
  const sheets = assetsOf(reports).map((asset) => ({ asset, label: label(asset), lines: props.linesOf(reports.map(({ data }) => data.find((item) => item.asset === asset))) }));
  const rates = periods.flatMap((one, index) => (reports[index]?.rates ?? []).map((rate) => ({ ...rate, label: label(rate.asset), period: periodText(one) })));
  const fileName = [name.replace(" ", "-"), ledger, ...periods.flatMap(({ from, until }) => [from, until]), translation && codeOf(translation.in)].filter(Boolean).join("-");
  return (
    <>
      <Headline title={props.title}>{reports.length > 0 && stateText(reports)}</Headline>
      <div class="filters">
        {props.children}
        <ComparisonFields query={query} other={other} />
        {assets.length > 0 && <button type="button" aria-expanded={isEditing} onClick={() => setEditing(true)}>{query.in ? "Change rates" : "Show in one currency"} …</button>}
        {query.in && <button type="button" onClick={() => setQuery({ in: undefined })}>Show each currency</button>}
        {read.data && <Download name={`${fileName}.csv`} file={() => (other ? comparisonFile(periods, sheets, rates, rateKinds) : props.file(translation))}>Download CSV</Download>}
        <button type="button" onClick={() => print()}>Print</button>
      </div>
      {isEditing && read.data && <RatesForm query={query} assets={assets} kinds={rateKinds} periods={periods.map(periodText)} onClose={() => setEditing(false)} />}
      {query.in && read.data && !translation && <Notice tone="wait">A currency of this report has no rate, so each currency is shown separately. Choose Change rates to enter it.</Notice>}
      <Shown read={read} doing={`Loading the ${name}`}>
        {() => (sheets.length > 0 ? sheets.map((sheet) => <SheetTable key={sheet.asset} ledger={ledger} periods={periods} sheet={sheet} />) : <p class="empty">{isBackwards ? "The start date is after the end date." : props.empty}</p>)}
      </Shown>
      <div class="report compared">
        <Table
          caption={`Your rates, in ${label(translation?.in ?? "")}`}
          rows={rates}
          columns={[
            { head: "Currency", cell: (one) => `1 ${one.label}` },
            periods.length > 1 && { head: "Period", cell: (one) => one.period },
            ...rateKinds.map((kind): Column<RateRow> => ({ head: RATE_NAMES[kind], numeric: true, cell: (one) => one[kind] })),
          ]}
        />
      </div>
    </>
  );
}
