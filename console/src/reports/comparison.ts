// The period that a report is compared with.
import { addDays, isDay } from "../words/days";

/** Business days, both included. A balance sheet has only `until`. */
export interface Period {
  from?: string;
  until: string;
}

const DAY_MS = 86_400_000;

function isMonthEnd(day: string): boolean {
  return addDays(day, 1).endsWith("-01");
}

function monthOf(day: string): number {
  return Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7)) - 1;
}

function firstDayOf(month: number): string {
  return `${String(Math.floor(month / 12)).padStart(4, "0")}-${String((month % 12) + 1).padStart(2, "0")}-01`;
}

/** The same day of an earlier month, or that month's last day if it is shorter. With `keepsEnd`, a month's last day stays a last day. */
function monthsBefore(day: string, months: number, keepsEnd = false): string {
  const month = monthOf(day) - months;
  const [same, last] = [firstDayOf(month).slice(0, 8) + day.slice(8), addDays(firstDayOf(month + 1), -1)];
  return same > last || (keepsEnd && isMonthEnd(day)) ? last : same;
}

export function yearBefore({ from, until }: Period): Period {
  return { from: from && monthsBefore(from, 12), until: monthsBefore(until, 12, true) };
}

/** A period that starts with a month goes back by whole months, so 1 to 10 March gives 1 to 10 February. A balance sheet goes to the last month's end. */
export function periodBefore({ from, until }: Period): Period {
  if (!from) return { until: addDays(firstDayOf(monthOf(until)), -1) };
  const months = monthOf(until) - monthOf(from) + 1;
  if (from.endsWith("-01")) return { from: monthsBefore(from, months), until: monthsBefore(until, months, true) };
  return { from: addDays(from, (Date.parse(from) - Date.parse(until)) / DAY_MS - 1), until: addDays(from, -1) };
}

/** The second period that the page's address asks for, if any. */
export function comparedWith(period: Period, query: Record<string, string | undefined>): Period | undefined {
  if (query.compare === "year") return yearBefore(period);
  const before = periodBefore(period);
  if (query.compare !== "dates") return query.compare === "previous" ? before : undefined;
  return { from: period.from && (isDay(query.compare_from) ? query.compare_from : before.from), until: isDay(query.compare_until) ? query.compare_until : before.until };
}
