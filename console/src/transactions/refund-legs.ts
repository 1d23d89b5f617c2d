// The legs of an order that a refund can keep or charge to another account.
import type { Schemas } from "../api/types";
import { keyOf, movementsOf, rolesOf } from "./movements";

export interface RefundLeg {
  /** What `keep` and `paid_by` call it: its name, which covers the legs of all its sources, or else its id. */
  key: string;
  label: string;
  /** The account that received the money, and so pays the refund. */
  account: string;
  asset?: string;
  left: bigint;
}

/** No account can have this name. */
export const KEEP = "(keep)";

/** By `RefundLeg.key`: `KEEP`, the account that pays instead, or "" for an ordinary refund. */
export type RefundChoices = Map<string, string>;

/** Counted from 1. */
export function legNumber(id: string): number {
  return Number(/~(\d+)$/.exec(id)?.[1] ?? 0) + 1;
}

/** Each one includes the one before it: the API accepts `over_refund` only with `force`. */
export type Override = "none" | "force" | "over_refund";

/**
 * Leaves out the legs into an account that the money only passed through: the server adjusts those to the others.
 * A coupon of a declared order always goes back with its items. With `over_refund`, a leg can return all that it captured, whatever was refunded before.
 */
export function refundLegsOf(ledger: string, transfers: Schemas["Transfer"][], override: Override = "none"): RefundLeg[] {
  const through = new Set(rolesOf([...movementsOf(ledger, transfers, ({ captured }) => BigInt(captured ?? 0)).values()]).through.map(keyOf));
  const legs = new Map<string, RefundLeg>();
  for (const { id, name, credit_account: account = "", credit_ledger, asset, customer, captured = "0", refunded = "0" } of transfers) {
    const left = BigInt(captured) - (override === "over_refund" ? 0n : BigInt(refunded));
    if (left <= 0n || customer === "receives" || through.has(keyOf({ ledger: credit_ledger ?? ledger, id: account }))) continue;
    const key = name ?? id;
    legs.set(key, { key, label: name ?? `Leg ${legNumber(id)}`, account, asset: asset ?? undefined, left: left + (legs.get(key)?.left ?? 0n) });
  }
  return [...legs.values()];
}

/** The items of a declared order that can still be refunded, with what is left of each. An item has a leg for each of its sources. */
export function openItemsOf({ item_names = [], transfers }: Schemas["Transaction"], override: Override): { name: string; asset: string; left: bigint }[] {
  const items = new Map(item_names.map((name) => [name, { name, asset: "", left: 0n }]));
  for (const { name = "", asset, captured = "0", refunded = "0" } of transfers) {
    const item = items.get(name);
    if (item) items.set(name, { name, asset: asset ?? item.asset, left: item.left + BigInt(captured) - (override === "over_refund" ? 0n : BigInt(refunded)) });
  }
  return [...items.values()].filter(({ left }) => left > 0n);
}

/** A refund without options has none of these fields, and so works in a cluster whose upgrade is unfinished. */
export function refundFieldsOf(choices: RefundChoices, override: Override): { keep?: string[]; paid_by?: Record<string, string>; force?: true; over_refund?: true } {
  const keep = [...choices].filter(([, choice]) => choice === KEEP).map(([key]) => key);
  const paid = [...choices].filter(([, choice]) => choice !== KEEP && choice !== "");
  return {
    ...(keep.length > 0 && { keep }),
    ...(paid.length > 0 && { paid_by: Object.fromEntries(paid) }),
    ...(override !== "none" && { force: true }),
    ...(override === "over_refund" && { over_refund: true }),
  };
}
