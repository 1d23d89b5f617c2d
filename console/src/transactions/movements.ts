// What the legs of a transaction do to each account.
import type { Schemas } from "../api/types";
import { movesMoney } from "./events";

type Transfer = Schemas["Transfer"];

export interface AccountRef {
  ledger: string;
  id: string;
}

export interface Movement extends AccountRef {
  asset?: string;
  debits: bigint;
  credits: bigint;
}

export const keyOf = ({ ledger, id }: AccountRef) => `${ledger} ${id}`;

/** By `keyOf`, in the order in which the legs name the accounts. `ledger` is that of a leg that names none. */
export function movementsOf(ledger: string, legs: Transfer[], amountOf = (leg: Transfer) => BigInt(leg.amount ?? 0)): Map<string, Movement> {
  const movements = new Map<string, Movement>();
  for (const leg of legs) {
    for (const [side, id, other] of [["debits", leg.debit_account, leg.debit_ledger], ["credits", leg.credit_account, leg.credit_ledger]] as const) {
      if (!id) continue;
      const account = { ledger: other ?? ledger, id };
      const movement = movements.get(keyOf(account)) ?? { ...account, asset: leg.asset ?? undefined, debits: 0n, credits: 0n };
      movement[side] += amountOf(leg);
      movements.set(keyOf(account), movement);
    }
  }
  return movements;
}

/** The accounts that pay more than they get, those that money only passes through, and those that get more. */
export function rolesOf(movements: Movement[]): { payers: Movement[]; through: Movement[]; payees: Movement[] } {
  return {
    payers: movements.filter(({ debits, credits }) => debits > credits),
    through: movements.filter(({ debits, credits }) => debits === credits),
    payees: movements.filter(({ debits, credits }) => debits < credits),
  };
}

const CUSTOMER_SIGNS = { pays: 1n, receives: -1n, none: 0n };

/** What the net payers pay, by asset, or the net of a declared order's customer. It is for transactions without `totals`, such as declined ones. */
export function netTotals(ledger: string, legs: Transfer[]): { asset?: string; total: bigint }[] {
  const ofCustomer = legs.find(({ customer }) => customer === "pays");
  if (ofCustomer) return [{ asset: ofCustomer.asset ?? undefined, total: legs.reduce((sum, { customer = "none", amount }) => sum + CUSTOMER_SIGNS[customer] * BigInt(amount ?? 0), 0n) }];
  const totals = new Map<string | undefined, bigint>();
  for (const { asset, debits, credits } of rolesOf([...movementsOf(ledger, legs).values()]).payers) totals.set(asset, (totals.get(asset) ?? 0n) + debits - credits);
  return [...totals].map(([asset, total]) => ({ asset, total }));
}

export function heldBy({ status, remaining_amount, amount }: Transfer): bigint {
  return status === "pending" ? BigInt(remaining_amount ?? amount ?? 0) : 0n;
}

/** The legs that have paid or hold something, with that sum as their `amount`. Undefined if there are none, or if the API does not say. */
export function currentLegs(legs: Transfer[]): Transfer[] | undefined {
  const current = legs.map((leg) => ({ ...leg, amount: String(heldBy(leg) + BigInt(leg.captured ?? 0)) })).filter(({ amount }) => amount !== "0");
  return current.length > 0 && legs.every(({ captured }) => captured !== undefined) ? current : undefined;
}

export interface Effect {
  balance: bigint;
  available: bigint;
}

/**
 * Returns what `request`, the result of a dry run, would add to an account. `holds` are the legs of the transaction that it acts on, and
 * `endsHolds` says that it releases whatever it does not capture.
 */
export function effectsOf(ledger: string, request: Transfer[], holds: Transfer[], endsHolds: boolean): (account: AccountRef, side: "debit" | "credit") => Effect {
  const amount = (leg: Transfer) => BigInt(leg.amount ?? 0);
  const posted = movementsOf(ledger, request.filter(movesMoney));
  const open = holds.filter(({ status }) => status === "pending");
  const followers = new Map(request.map((leg) => [leg.follows, leg]));
  // An increase can use a leg that holds nothing, or that the order does not list yet.
  const reopened = request.filter(({ kind, follows }) => kind === "adjust" && !open.some(({ id }) => id === follows)).map((leg) => ({ ...leg, id: leg.follows ?? "" }));
  const heldAfter = (leg: Transfer) => {
    const follower = followers.get(leg.id);
    if (endsHolds || follower?.kind === "void") return 0n;
    if (follower?.kind === "adjust") return amount(follower);
    return heldBy(leg) - (follower?.kind === "post" ? amount(follower) : 0n);
  };
  const [before, after] = [movementsOf(ledger, open, heldBy), movementsOf(ledger, [...open, ...reopened], heldAfter)];
  return (account, side) => {
    const outAndIn = (of: Map<string, Movement>): [bigint, bigint] => {
      const { debits = 0n, credits = 0n } = of.get(keyOf(account)) ?? {};
      return side === "credit" ? [debits, credits] : [credits, debits];
    };
    // Legs that are held as one reserve only an account's net outflow.
    const reserved = ([out, into]: [bigint, bigint]) => (!open[0]?.held_as_one ? out : out > into ? out - into : 0n);
    const [paid, received] = outAndIn(posted);
    return { balance: received - paid, available: received - paid + reserved(outAndIn(before)) - reserved(outAndIn(after)) };
  };
}
