import { codeOf, parseAmount } from "../words/amounts";
import { addDays, isDay, MONTHS } from "../words/days";

/** What a search may mean beside its whole text. `typed` is each part as it stood there. */
export interface Question {
  amount?: { typed: string; digits: string; code?: string };
  day?: { typed: string; day: string };
  /** What is left: an account, or words of a reference. */
  words: string;
}

export function isId(text: string): boolean {
  return /^[\w.:@-]{1,128}$/.test(text);
}

export function isPaymentId(text: string): boolean {
  return isId(text.replace(/~\d{1,7}$/, ""));
}

/** `invoice=77` asks for an annotation or a metadata field. */
export function fieldOf(text: string): { name: string; value: string } | undefined {
  const [, name, value] = /^([^\s=]+)\s*=\s*(\S.*)$/.exec(text) ?? [];
  return name && value ? { name, value } : undefined;
}

function dayOf(year: string | undefined, month: number, date: string | undefined, today: string): string | undefined {
  const inYear = (number: number) => `${number}-${String(month).padStart(2, "0")}-${date?.padStart(2, "0")}`;
  const thisYear = Number(today.slice(0, 4));
  // Without a year it is the last such day.
  const day = year ? inYear(Number(year)) : inYear(thisYear) <= today ? inYear(thisYear) : inYear(thisYear - 1);
  return isDay(day) ? day : undefined;
}

function monthOf(word = ""): number {
  return 1 + MONTHS.findIndex((month) => month.toLowerCase().startsWith(word.toLowerCase()));
}

// 03/04/2026 is not among them: it is another day on each side of the Atlantic.
const DAYS: [string, (parts: string[], today: string) => string | undefined][] = [
  ["today", (_, today) => today],
  ["yesterday", (_, today) => addDays(today, -1)],
  ["(\\d{4})-(\\d\\d)-(\\d\\d)", ([year, month, date], today) => dayOf(year, Number(month), date, today)],
  ["(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})", ([date, month, year], today) => dayOf(year, Number(month), date, today)],
  ["(\\d\\d?)\\.?\\s([a-z]{3,9})(?:\\s((?:19|20)\\d\\d))?", ([date, month, year], today) => dayOf(year, monthOf(month), date, today)],
  ["([a-z]{3,9})\\s(\\d\\d?)(?:,?\\s((?:19|20)\\d\\d))?", ([month, date, year], today) => dayOf(year, monthOf(month), date, today)],
];

const AMOUNT = /(?<=^|\s)[$€£¥]?(\d{1,3}(?:\s\d{3})+(?:[.,]\d+)?|\d+(?:[.,']\d+)*)(?:\s?[$€£¥]|\s([A-Z]{3,5}))?(?=\s|$)/g;

function without(text: string, match: RegExpExecArray): string {
  return `${text.slice(0, match.index)} ${text.slice(match.index + match[0].length)}`;
}

export function parseQuestion(text: string, today: string): Question {
  const question: Question = { words: "" };
  let rest = text;
  for (const [pattern, read] of DAYS) {
    for (const match of question.day ? [] : text.matchAll(new RegExp(`(?<=^|\\s)${pattern}(?=\\s|$)`, "gi"))) {
      const day = read(match.slice(1), today);
      if (!day) continue;
      question.day = { typed: match[0], day };
      rest = without(text, match);
      break;
    }
  }
  // In "invoice 7 12.50" the number that looks most like money is the amount.
  const numbers = [...rest.matchAll(AMOUNT)];
  const match = numbers.find(([typed]) => /[^\d\s]/.test(typed)) ?? numbers.at(-1);
  if (match) {
    question.amount = { typed: match[0], digits: match[1] ?? "", code: match[2] };
    rest = without(rest, match);
  }
  question.words = rest.trim().replace(/\s+/g, " ");
  return question;
}

/** All that the amount may mean in this asset: a search takes both readings of "1.500". */
export function readingsOf(amount: NonNullable<Question["amount"]>, asset: string): bigint[] {
  if (amount.code && amount.code !== codeOf(asset)) return [];
  const typed = parseAmount(amount.digits, asset, "");
  return "minor" in typed ? [typed.minor] : "readings" in typed ? typed.readings : [];
}
