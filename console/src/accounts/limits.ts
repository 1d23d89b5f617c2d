import type { Schemas } from "../api/types";

type Limit = Schemas["Account"]["limit"];

/** The limit that keeps the balance of an account with this normal side from going below zero. */
export function floorOf(side: "debit" | "credit"): Limit {
  return side === "credit" ? "debits_must_not_exceed_credits" : "credits_must_not_exceed_debits";
}

export function limitOptions(side: "debit" | "credit"): Record<Limit, string> {
  return { [floorOf(side)]: "Cannot go below zero", [floorOf(side === "credit" ? "debit" : "credit")]: "Cannot go above zero", none: "No limit" } as Record<Limit, string>;
}
