import type { Schemas } from "../api/types";

export const MINUTE_MS = 60_000;
const KEPT_MS = 1440 * MINUTE_MS;
/** A minute that has only begun says little. */
const TELLING_SECONDS = 10;

type Minute = Schemas["Minute"];

/** Metrics by node and by the start of the minute. A node loses its metrics when it stops, but this history keeps them. */
export type History = Map<string, Map<number, Minute>>;

export function remember(history: History, lists: Iterable<Schemas["MinuteList"]>): void {
  for (const { node, data } of lists) {
    const minutes = history.get(node) ?? new Map<number, Minute>();
    history.set(node, minutes);
    for (const minute of data) minutes.set(Date.parse(minute.from), minute);
  }
  const oldest = (newestMinute(history) ?? 0) - KEPT_MS;
  for (const minutes of history.values()) for (const from of minutes.keys()) if (from < oldest) minutes.delete(from);
}

/** By the nodes' clocks, since the browser's may be wrong. */
export function newestMinute(history: History): number | undefined {
  const newest = [...history.values()].flatMap((minutes) => (minutes.size > 0 ? [Math.max(...minutes.keys())] : []));
  return newest.length > 0 ? Math.max(...newest) : undefined;
}

/** One minute of some nodes together. null: it was not measured. */
export interface Sums {
  perSecond: number | null;
  payments: number | null;
  /** Of the slowest node, in milliseconds. */
  p50: number | null;
  p99: number | null;
  failed: number | null;
  unknown: number | null;
  seconds: number;
  withoutQuorum: boolean;
}

export function sumsAt(history: History, from: number, nodes: string[] = [...history.keys()]): Sums {
  const minutes = nodes.flatMap((node) => history.get(node)?.get(from) ?? []);
  const known = (metric: (minute: Minute) => number | undefined) => minutes.flatMap((minute) => metric(minute) ?? []);
  const sum = (values: number[]) => (values.length > 0 ? values.reduce((a, b) => a + b) : null);
  const slowest = (values: number[]) => (values.length > 0 ? Math.max(...values) / 1000 : null);
  return {
    perSecond: sum(known(({ transactions, seconds = 60 }) => transactions / Math.max(seconds, 1))),
    payments: sum(known(({ payments }) => payments)),
    p50: slowest(known(({ p50_us }) => p50_us)),
    p99: slowest(known(({ p99_us }) => p99_us)),
    failed: sum(known(({ failed }) => failed)),
    unknown: sum(known(({ unknown }) => unknown)),
    seconds: Math.max(0, ...known(({ seconds = 60 }) => seconds)),
    withoutQuorum: minutes.some((minute) => minute.seconds_without_quorum > 0),
  };
}

/** The newest minute that tells something. */
export function lately(history: History): Sums | undefined {
  const newest = newestMinute(history);
  if (newest === undefined) return undefined;
  const [now, before] = [sumsAt(history, newest), sumsAt(history, newest - MINUTE_MS)];
  return now.seconds < TELLING_SECONDS && before.seconds > now.seconds ? before : now;
}
