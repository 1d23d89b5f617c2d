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
import { Text } from "../parts/text";
import { timeOf } from "../support/find";
import { codeOf, counted } from "../words/amounts";
import { businessDay, lastDays } from "../words/days";
import { measuresOf } from "./measures";

const DAYS = 30;
const DECLINED_LEGS_MAX = 2000;

function Volume({ ledger, rules, query }: PageProps) {
  const days = lastDays(businessDay(rules), DAYS + 1);
  const read = useRead(async (signal) => {
    const classes = await readClasses(ledger, signal);
    const group_by = classes.length > 0 ? "class" : undefined;
    const sumsOn = (on: string) => allRows((cursor) => get("/v1/ledgers/{ledger}/balances", cursor ? { ledger, cursor } : { ledger, on, group_by, limit: 1000 }, { signal }) as Promise<PageOf<Sum>>);
    return { classes, sums: await Promise.all(days.map(sumsOn)) };
  }, [ledger, days[0]]);
  return (
    <Shown read={read} doing="Loading the volume">
      {({ classes, sums }) => {
        const assets = [...new Set(assetsOf(sums.at(-1) ?? []))];
        const asset = assets.find((one) => one === query.asset) ?? assets[0];
        if (!asset) return null;
        const sumsOf = (index: number) => sums[index]?.filter((sum) => sum.asset === asset) ?? [];
        const measures = measuresOf(classes, sumsOf(DAYS));
        const measure = measures.find(({ key }) => key === query.volume) ?? measures[0];
        const total = (index: number) => sumsOf(index).reduce((all, sum) => all + measure.of(sum), 0n);
        return (
          <>
            <DayChart title={`Volume per day, in ${codeOf(asset)}`} days={days.slice(1).map((day, index) => ({ day, value: total(index + 1) - total(index) }))} asset={asset} shape="bars" />
            <p class="lesser small"><Amount of={total(DAYS) - total(0)} asset={asset} /> in total. <Text>{measure.note}</Text></p>
            <div class="filters">
              {measures.length > 1 && <Choice label="Volume counts" value={measure.key} options={Object.fromEntries(measures.map(({ key, label }) => [key, label]))} onChange={(volume) => setQuery({ volume })} />}
              {assets.length > 1 && <Choice label="Currency" value={asset} options={Object.fromEntries(assets.map((one) => [one, codeOf(one)]))} onChange={(one) => setQuery({ asset: one })} />}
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
        <div><Volume {...props} /></div>
        <div>{props.rules?.search?.refused ? <Declines {...props} /> : <p class="empty">Declines are counted only with full search.</p>}</div>
      </div>
    </>
  );
}
