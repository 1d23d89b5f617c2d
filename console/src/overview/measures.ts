// What the overview's chart can show. A sum of debits or credits cannot tell a sale from a refund, so none of these is called sales or volume.
import { sideOf, type Sum } from "../accounts/sums";
import type { Schemas } from "../api/types";

export interface Measure {
  /** Its name in the page's address. A class has its pattern. */
  key: string;
  label: string;
  note: string;
  /** Its part of one row of the sums by class. Revenue has none: it comes from the income statement, which leaves out closing entries. */
  of?: (sum: Sum) => bigint;
}

// No pattern of a class has brackets.
const ALL_DEBITS: Measure = { key: "(debits)", label: "All debits", note: "This counts every leg and every refund, so it does not measure sales.", of: (sum) => BigInt(sum.debits_posted) };
const REVENUE: Measure = { key: "(revenue)", label: "Net revenue", note: "This is your own revenue after refunds, as in the income statement." };

function ofClass({ match, name = match, type }: Schemas["AccountClass"]): Measure {
  const side = sideOf(type);
  return {
    key: match,
    label: `${side === "debit" ? "Debits" : "Credits"} to ${name}`,
    note: `This adds up every ${side}, including those of refunds, and subtracts nothing.`,
    of: (sum) => (sum.group === match ? BigInt(sum[`${side}s_posted`]) : 0n),
  };
}

/** The most useful one comes first: revenue, else a clearing class, else all debits. `sums` are the latest ones of one asset. */
export function measuresOf(classes: Schemas["AccountClass"][], sums: Sum[]): [Measure, ...Measure[]] {
  const used = sums.filter(({ debits_posted, credits_posted }) => debits_posted !== "0" || credits_posted !== "0");
  const usedClasses = classes.filter(({ match }) => used.some(({ group }) => group === match));
  const ofClasses = (clears: boolean) => usedClasses.filter((one) => (typeof one.clears_within_hours === "number") === clears).map(ofClass);
  const [first = ALL_DEBITS, ...rest] = [...(usedClasses.some(({ type }) => type === "revenue") ? [REVENUE] : []), ...ofClasses(true), ALL_DEBITS, ...ofClasses(false)];
  return [first, ...rest];
}
