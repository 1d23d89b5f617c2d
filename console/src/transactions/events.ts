// What a transfer or a transaction did, and its name.
import type { Schemas } from "../api/types";

type Transaction = Schemas["Transaction"];
type Transfer = Schemas["Transfer"];
type Type = Schemas["TransferType"];
type Typed = Transfer | Schemas["RelatedTransaction"];

const TYPES_OF_KINDS = { move: "payment", hold: "hold", post: "capture", void: "void", expire: "expiry", reverse: "refund", adjust: "adjustment", plan: "scheduled" } as const;

/** During an upgrade, the console can fail over to a node that sends no `type`. */
export function typeOf({ type, kind = "move" }: Typed): Type {
  return type ?? TYPES_OF_KINDS[kind];
}

export function movesMoney(item: Typed): boolean {
  return ["payment", "capture", "refund", "refund_reversal"].includes(typeOf(item));
}

/** To put after the name of an event. */
export function adviceMark(...legs: Transfer[]): string {
  return legs.some(({ advice }) => advice) ? " (advice)" : "";
}

export function releases(item: Typed): boolean {
  return ["void", "expiry", "scheduled_void"].includes(typeOf(item));
}

/** A leg that did what the transaction did. Other legs of a capture or an adjustment can be voids. */
export function mainLeg({ type, transfers }: Transaction): Transfer | undefined {
  return transfers.find((leg) => leg.type === type) ?? transfers[0];
}

/** Whether it is a settlement that was booked. */
export function isPayout(leg: Transfer): boolean {
  return leg.amount_mode === "settle" && Boolean(leg.committed_at) && leg.status !== "refused";
}

/** Whether it is a payout, or pays, rejects or returns one. */
export function belongsToPayout(leg: Transfer): boolean {
  return isPayout(leg) || leg.of_settlement !== undefined;
}

/** Whether it is a refund that was made as a hold, whatever its status is now. */
export function isHeldRefund(item: Typed): boolean {
  return typeOf(item) === "hold" && Boolean(item.follows);
}

/** Whether it captures, voids or adjusts a pending refund. Any other hold is the `original` of what follows it. */
export function changesHeldRefund({ kind, follows, original }: Transfer): boolean {
  return kind !== "hold" && kind !== "reverse" && original !== undefined && follows !== original.id;
}

/** Whether it returns money to the original payer, or holds money for that. */
export function returnsMoney(leg: Transfer): boolean {
  return typeOf(leg) === "refund" || isHeldRefund(leg) || changesHeldRefund(leg);
}

/** A capture or refund without a code has that of what it follows, as in the totals. Without a reference, it has that of its original. */
export function noteOf(item: Transfer | Schemas["StatementLine"], name: "code" | "reference"): string | undefined {
  return item[name] ?? (name === "code" ? item.original?.latest_code : undefined) ?? item.original?.[name] ?? undefined;
}

export function heldRefundName(status: Transfer["status"]): string {
  return `Refund ${{ pending: "pending", posted: "completed", expired: "expired" }[status as string] ?? "cancelled"}`;
}

/** What is left of a hold of `first` after its adjustments and captures, which are oldest first. An adjustment of only the timeout has no amount. */
export function uncapturedOf(first: bigint, events: { kind?: string; amount?: string }[]): bigint {
  return events.reduce((held, { kind, amount = "0" }) => (kind === "post" ? held - BigInt(amount) : kind === "adjust" && amount !== "0" ? BigInt(amount) : held), first);
}

const NAMES: Record<Type, string> = {
  payment: "Paid", capture: "Captured", refund: "Refunded", refund_reversal: "Refund reversed", hold: "Placed on hold", adjustment: "Hold adjusted",
  void: "Hold voided", expiry: "Hold expired", scheduled: "Scheduled", scheduled_void: "Scheduled transfer voided",
};
const OF_HELD_REFUND: Partial<Record<Type, string>> = { adjustment: "Refund adjusted", void: "Refund cancelled", expiry: "Refund expired" };

const OF_PAYOUT: Partial<Record<Type, string>> = { hold: "Payout requested", payment: "Payout paid", capture: "Payout paid", void: "Payout rejected", refund: "Payout returned" };

function nameOf(item: Typed, isOfHeldRefund: boolean, isOfPayout: boolean): string {
  const type = typeOf(item);
  const refundName = isHeldRefund(item) ? "Refund requested" : isOfHeldRefund && (OF_HELD_REFUND[type] ?? "Refund completed");
  return isOfPayout ? (refundName || (OF_PAYOUT[type] ?? NAMES[type])).replace("Refund", "Return") : refundName || NAMES[type];
}

export function eventName(leg: Transfer): string {
  return isPayout(leg) && leg.amount === "0" ? "Nothing to pay out" : nameOf(leg, changesHeldRefund(leg), belongsToPayout(leg));
}

/** For a statement line that shows the code and reference of its payment, and would look like another one. */
export function lineMark({ type, of_settlement }: Schemas["StatementLine"]): string | undefined {
  if (of_settlement) return type === "refund" ? "Payout returned" : type === "refund_reversal" ? "Return reversed" : "Payout";
  return type === "refund" ? "Refund" : type === "refund_reversal" ? "Refund reversed" : undefined;
}

/** By id, the names of the transaction's `related`. */
export function eventNames({ id, transfers, related = [] }: Transaction): Map<string, string> {
  const heldRefunds = new Set<string | undefined>(related.filter(isHeldRefund).map((one) => one.id));
  if (transfers.some(isHeldRefund)) heldRefunds.add(id);
  return new Map(related.map((one) => [one.id, nameOf(one, one.kind !== "reverse" && heldRefunds.has(one.follows), transfers.some(belongsToPayout)) + (one.status === "expired" ? ", and expired" : "")]));
}
