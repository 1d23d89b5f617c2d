import type { Schemas } from "../api/types";
import { Chart } from "./chart";
import { type History, MINUTE_MS, newestMinute, type Sums, sumsAt } from "./metrics";

/** Of nodes that have just started, the few minutes are not squeezed into a corner. */
const MINUTES_LEAST = 6;

interface Props {
  history: History;
  nodes: Schemas["ClusterNode"][];
  changes: Schemas["SettingChange"][];
  minutes: number;
  zone: string;
}

/** Rate, latency and failures on one axis of time. */
export function Charts({ history, nodes, changes, minutes, zone }: Props) {
  const newest = newestMinute(history);
  if (newest === undefined) return <p class="empty">No node has reported metrics.</p>;
  const oldest = Math.min(...[...history.values()].map((measured) => Math.min(...measured.keys())));
  const length = Math.min(minutes, Math.max(MINUTES_LEAST, (newest - oldest) / MINUTE_MS + 1));
  const times = Array.from({ length }, (_, index) => newest - (length - 1 - index) * MINUTE_MS);
  const sums = times.map((time) => sumsAt(history, time));
  const line = (name: string, metric: (one: Sums) => number | null) => ({ name, values: sums.map(metric) });
  const rates = [...new Set(nodes.map(({ data_centre }) => data_centre))].map((name) => {
    const own = nodes.filter(({ data_centre }) => data_centre === name).map((node) => node.name);
    return { name, values: times.map((time) => sumsAt(history, time, own).perSecond) };
  });
  const marks = new Map<number, string>();
  times.forEach((time, index) => {
    const changed = changes.filter(({ at }) => Date.parse(at) >= time && Date.parse(at) < time + MINUTE_MS).map(({ name }) => `${name} was changed`);
    const events = [...(sums[index]?.withoutQuorum ? ["a node was starting or had no quorum"] : []), ...new Set(changed)];
    if (events.length > 0) marks.set(time, events.join("; "));
  });
  const shared = { times, marks, zone };
  return (
    <>
      <div class="charts">
        <Chart {...shared} title="Payments per second" lines={rates} />
        <Chart {...shared} title="Latency (ms)" lines={[line("p99", ({ p99 }) => p99), line("p50", ({ p50 }) => p50)]} />
        <Chart {...shared} title="Failures per minute" lines={[line("All failures", ({ failed }) => failed), line("Outcome unknown", ({ unknown }) => unknown)]} />
      </div>
      <p class="lesser small">
        A gap means that there is no data. A vertical line marks a setting change, or a node that was starting or had no quorum. Latency is that of the slowest node.
        Latency and failures exclude batches.
      </p>
    </>
  );
}
