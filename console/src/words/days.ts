import type { Schemas } from "../api/types";

export const MONTHS = ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"];
const DAY_MS = 86_400_000;

/** A time as the API writes it, or in milliseconds. */
export type Moment = string | number;

const clocks = new Map<string, Intl.DateTimeFormat>();

function clockOf(zone: string): Intl.DateTimeFormat {
  let clock = clocks.get(zone);
  if (!clock) {
    const two = "2-digit";
    clock = new Intl.DateTimeFormat("en-US", { timeZone: zone, hourCycle: "h23", year: "numeric", month: two, day: two, hour: two, minute: two, second: two });
    clocks.set(zone, clock);
  }
  return clock;
}

/** The zone if this browser knows it, else UTC. */
export function knownZone(zone: string | undefined): string {
  try {
    if (zone && zone !== "UTC") clockOf(zone);
    return zone || "UTC";
  } catch {
    return "UTC";
  }
}

/** What clocks in the zone show: `2026-04-03` and `14:03:07`. */
export function wallClock(at: Moment, zone: string): { day: string; time: string } {
  const date = new Date(at);
  if (zone === "UTC") return { day: date.toISOString().slice(0, 10), time: date.toISOString().slice(11, 19) };
  const part = Object.fromEntries(clockOf(zone).formatToParts(date).map(({ type, value }) => [type, value]));
  return { day: `${part.year?.padStart(4, "0")}-${part.month}-${part.day}`, time: `${part.hour}:${part.minute}:${part.second}` };
}

/** Whether it is a day of the calendar, written as `2026-04-03`. */
export function isDay(text: string | undefined): text is string {
  const at = Date.parse(`${text}T00:00:00Z`);
  return /^\d{4}-\d\d-\d\d$/.test(text ?? "") && !Number.isNaN(at) && new Date(at).toISOString().startsWith(text ?? "");
}

export function addDays(day: string, days: number): string {
  return new Date(Date.parse(`${day}T00:00:00Z`) + days * DAY_MS).toISOString().slice(0, 10);
}

/** `count` days, oldest first, of which `last` is the last. */
export function lastDays(last: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => addDays(last, index + 1 - count));
}

/** The ledger's business day of a moment; of now, unless said. */
export function businessDay(rules: Pick<Schemas["Ledger"], "time_zone" | "day_ends"> | undefined, at: Moment = Date.now()): string {
  const { day, time } = wallClock(at, knownZone(rules?.time_zone));
  const ends = rules?.day_ends ?? "00:00";
  if (ends >= "12:00") return time >= ends ? addDays(day, 1) : day;
  return time < ends ? addDays(day, -1) : day;
}

/** `3 Apr 2026` */
export function dayText(day: string): string {
  const [year, month, date] = day.split("-").map(Number);
  return `${date}\u00a0${MONTHS[(month ?? 1) - 1]?.slice(0, 3)}\u00a0${year}`;
}

/** `3 Apr 2026, 14:03`, or with `seconds` `3 Apr 2026, 14:03:07` */
export function timeText(at: Moment, zone: string, precision: "minutes" | "seconds" = "minutes"): string {
  const { day, time } = wallClock(at, zone);
  return `${dayText(day)}, ${precision === "seconds" ? time : time.slice(0, 5)}`;
}

/** `Berlin` of `Europe/Berlin` */
export function zoneText(zone: string): string {
  return zone.startsWith("Etc/") ? zone : (zone.split("/").at(-1) ?? zone).replaceAll("_", " ");
}

/** `40 s`, `12 min`, `3 h`, `5 days` */
export function spanText(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 120) return `${seconds}\u00a0s`;
  if (seconds < 7200) return `${Math.round(seconds / 60)}\u00a0min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3600)}\u00a0h` : `${Math.round(seconds / 86_400)}\u00a0days`;
}
