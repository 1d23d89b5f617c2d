// What the overview's volume counts. The sum of all debits counts an order once for each of its legs, so a class of the chart says more.
import { sideOf, type Sum } from "../accounts/sums";
import type { Schemas } from "../api/types";

export interface Measure {
  /** Its name in the page's address. A class has its pattern. */
  key: string;
  label: string;
  note: string;
  /** Its part of one row of the sums by class. */
  of: (sum: Sum) => bigint;
}

// No pattern of a class has brackets.
const ALL_DEBITS: Measure = { key: "(debits)", label: "All debits", note: "This is the sum of all debits, so it counts every leg and every refund.", of: (sum) => BigInt(sum.debits_posted) };
const REVENUE: Measure = { key: "(revenue)", label: "All revenue", note: "This is all revenue, before refunds.", of: (sum) => (sum.type === "revenue" ? BigInt(sum.credits_posted) : 0n) };

function ofClass({ match, name = match, type, clears_within_hours }: Schemas["AccountClass"]): Measure {
  const side = sideOf(type);
  const clears = typeof clears_within_hours === "number";
  return {
    key: match,
    label: `${clears ? "Through" : "Into"} ${name}`,
    note: clears ? `This is what passed through ${name}: each order once, and each refund once.` : `This is the sum of the ${side}s of ${name}, before refunds.`,
    of: (sum) => (sum.group === match ? BigInt(sum[`${side}s_posted`]) : 0n),
  };
}

/** The most useful one comes first: a clearing class, else revenue, else all debits. `sums` are the latest ones of one asset. */
export function measuresOf(classes: Schemas["AccountClass"][], sums: Sum[]): [Measure, ...Measure[]] {
  const isUsed = (measure: Measure) => sums.some((sum) => measure.of(sum) > 0n);
  const [clearing, others] = [true, false].map((wanted) => classes.filter((one) => (typeof one.clears_within_hours === "number") === wanted).map(ofClass).filter(isUsed));
  const [first = ALL_DEBITS, ...rest] = [...(clearing ?? []), ...[REVENUE].filter(isUsed), ALL_DEBITS, ...(others ?? [])];
  return [first, ...rest];
}
