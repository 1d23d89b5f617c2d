import type { Schemas } from "../api/types";
import type { Tone } from "../parts/notice";
import { countText, decimalMark } from "../words/amounts";

/** `dc1, dc2 and dc3` */
export function listText(names: string[]): string {
  return names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

/** Formats a metric: as a whole number from 10 upwards, otherwise with up to two decimals. */
export function metricText(value: number): string {
  return value >= 10 ? countText(value) : String(Number(value.toFixed(2))).replace(".", decimalMark(globalThis.navigator?.language));
}

export const VERDICTS: Record<Schemas["AuditReportName"]["verdict"], { word: string; sentence: string; tone: Tone }> = {
  pass: { word: "Passed", sentence: "The audit passed.", tone: "good" },
  fail: { word: "Failed", sentence: "The audit found errors in the ledger.", tone: "bad" },
  incomplete: { word: "Incomplete", sentence: "The audit found no errors, but could not check everything.", tone: "wait" },
};
