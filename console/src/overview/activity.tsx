import { assetsOf, type Sum } from "../accounts/sums";
import { allRows, get, type PageOf } from "../api/calls";
import { readClasses } from "../api/lists";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { Amount } from "../parts/amount";
import { DayChart } from "../parts/day-chart";
import { Choice } from "../parts/fields";
import { Shown } from "../parts/shown";
import { timeOf } from "../support/find";
import { counted, labelOf } from "../words/amounts";
import { addDays, businessDay, lastDays } from "../words/days";
import { type Measure, measuresOf } from "./measures";

const DAYS = 30;
const DECLINED_LEGS_MAX = 2000;

function readSumsOn(ledger: string, on: string, byClass: boolean, signal: AbortSignal): Promise<Sum[]> {
  const group_by = byClass ? "class" : undefined;
  return allRows((cursor) => get("/v1/ledgers/{ledger}/balances", cursor ? { ledger, cursor } : { ledger, on, group_by, limit: 1000 }, { signal }) as Promise<PageOf<Sum>>);
}

function MeasureChart({ ledger, days, byClass, asset, assets, measure: { label, note, of } }: { ledger: string; days: string[]; byClass: boolean; asset: string; assets: string[]; measure: Measure }) {
  const read = useRead(async (signal) => {
    if (of) return { sums: await Promise.all([addDays(days[0] ?? "", -1), ...days].map((day) => readSumsOn(ledger, day, byClass, signal))) };
    return { incomes: await Promise.all(days.map((day) => get("/v1/ledgers/{ledger}/reports/income-statement", { ledger, from_date: day, until_date: day }, { signal }))) };
  }, [ledger, days[0], byClass, Boolean(of)]);
  return (
    <Shown read={read} doing="Loading the chart">
      {({ sums, incomes }) => {
        const total = (index: number) => (sums?.[index] ?? []).reduce((all, sum) => all + (of && sum.asset === asset ? of(sum) : 0n), 0n);
        const valueOf = (index: number) => (incomes ? BigInt(incomes[index]?.data.find((one) => one.asset === asset)?.revenue ?? 0) : total(index + 1) - total(index));
        const values = days.map((day, index) => ({ day, value: valueOf(index) }));
        return (
          <>
            <DayChart title={`${label} per day, in ${labelOf(asset, assets)}`} days={values} asset={asset} shape="bars" />
            <p class="lesser small"><Amount of={values.reduce((all, { value }) => all + value, 0n)} asset={asset} /> in total. {note}</p>
          </>
        );
      }}
    </Shown>
  );
}

function Amounts({ ledger, rules, query }: PageProps) {
  const today = businessDay(rules);
  const read = useRead(async (signal) => {
    const classes = await readClasses(ledger, signal);
    return { classes, sums: await readSumsOn(ledger, today, classes.length > 0, signal) };
  }, [ledger, today]);
  return (
    <Shown read={read} doing="Loading the chart">
      {({ classes, sums }) => {
        const assets = [...new Set(assetsOf(sums))];
        const asset = assets.find((one) => one === query.asset) ?? assets[0];
        if (!asset) return null;
        const measures = measuresOf(classes, sums.filter((sum) => sum.asset === asset));
        const measure = measures.find(({ key }) => key === query.volume) ?? measures[0];
        return (
          <>
            <MeasureChart ledger={ledger} days={lastDays(today, DAYS)} byClass={classes.length > 0} asset={asset} assets={assets} measure={measure} />
            <div class="filters">
              {measures.length > 1 && <Choice label="Chart shows" value={measure.key} options={Object.fromEntries(measures.map(({ key, label }) => [key, label]))} onChange={(volume) => setQuery({ volume })} />}
              {assets.length > 1 && <Choice label="Currency" value={asset} options={Object.fromEntries(assets.map((one) => [one, labelOf(one, assets)]))} onChange={(one) => setQuery({ asset: one })} />}
            </div>
          </>
        );
      }}
    </Shown>
  );
}

function Declines({ ledger, rules }: PageProps) {
  const days = lastDays(businessDay(rules), DAYS);
  const range = { from_date: days[0], until_date: days.at(-1) };
  const read = useRead(
    (signal) => allRows((cursor) => get("/v1/ledgers/{ledger}/transfers", { ledger, status: "refused", ...range, limit: 1000, cursor }, { signal }), DECLINED_LEGS_MAX),
    [ledger, range],
  );
  const dayOf = (leg: Schemas["Transfer"]) => leg.effective_date ?? ((leg.effective_at ?? timeOf(leg)) && businessDay(rules, leg.effective_at ?? timeOf(leg)));
  return (
    <Shown read={read} doing="Loading declines">
      {(legs) => {
        // Only the leg that caused a decline has its time.
        const declined = [...new Map(legs.filter(dayOf).map((leg) => [`${leg.ledger} ${leg.transaction_id}`, dayOf(leg)])).values()];
        // The list is newest first. If it was cut off, the day on which it ends and all earlier ones are not known.
        const cutAt = legs.length >= DECLINED_LEGS_MAX ? (declined.at(-1) ?? "") : "";
        const counts = days.map((day) => ({ day, value: day <= cutAt ? undefined : BigInt(declined.filter((one) => one === day).length) }));
        return (
          <>
            <DayChart title="Declines per day" days={counts} shape="bars" colour="--bad" />
            <p class="lesser small">
              <a href={href(ledger, "transactions", "", { status: "declined", from: range.from_date })}>{cutAt && "At least "}{counted(declined.length, "decline")}</a> in total.
              {cutAt && " Only the latest days were counted."}
            </p>
          </>
        );
      }}
    </Shown>
  );
}

export function Activity(props: PageProps) {
  return (
    <>
      <h2>Last {DAYS} days</h2>
      <div class="charts activity">
        <div><Amounts {...props} /></div>
        <div>{props.rules?.search?.refused ? <Declines {...props} /> : <p class="empty">Declines are counted only with full search.</p>}</div>
      </div>
    </>
  );
}
