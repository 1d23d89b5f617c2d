import { addDays, dayText, MONTHS } from "../words/days";

/** `November 2026` where the day ends a month, else `15 Nov 2026`. */
export function periodName(through: string): string {
  return addDays(through, 1).endsWith("-01") ? `${MONTHS[Number(through.slice(5, 7)) - 1]} ${through.slice(0, 4)}` : dayText(through);
}

/** For the start of a sentence, where a date alone would read as a single day. */
export function periodTitle(through: string): string {
  return periodName(through) === dayText(through) ? `The period ending ${dayText(through)}` : periodName(through);
}

/** The last day that is offered for closing: the day that is looked at if it is over, else the end of last month. Undefined: that is closed. */
export function dayToClose(on: string, today: string, closedThrough: string | null | undefined): string | undefined {
  const through = on < today ? on : addDays(`${today.slice(0, 8)}01`, -1);
  return closedThrough && through <= closedThrough ? undefined : through;
}

export function namesPeriod(typed: string, through: string): boolean {
  const plain = (text: string) => text.trim().replace(/\s+/g, " ").toLowerCase();
  return plain(typed) === plain(periodName(through));
}

export function daysText(from: string | null | undefined, through: string): string {
  return from ? `${dayText(from)} to ${dayText(through)}` : `all days up to ${dayText(through)}`;
}
