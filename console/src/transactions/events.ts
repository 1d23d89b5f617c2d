// Names for what follows a transaction. The API calls both a refund and its reversal `reverse`, so the name depends on what came before.
import type { Schemas } from "../door/types";

type Related = Schemas["RelatedTransaction"];
type Transfer = Schemas["Transfer"];

/** A pending refund is a hold that follows a payment. */
export function kindOf(leg: Transfer | undefined): Related["kind"] | undefined {
  if (!leg?.follows || leg.kind === "plan") return undefined;
  return leg.kind === "hold" ? "reverse" : leg.kind === "expire" ? "void" : leg.kind;
}

/** Whether the leg is, or completes, a refund to the original payer. */
export function returnsMoney(leg: Transfer | undefined, followsRefund: boolean): boolean {
  return followsRefund !== (kindOf(leg) === "reverse");
}

/** How a refund stands that was made as a hold. */
export function heldRefundName(status: Transfer["status"], followsRefund: boolean): string {
  const ending = { pending: "pending", posted: "completed", expired: "expired" }[status as string] ?? "cancelled";
  return `${followsRefund ? "Reversal of refund" : "Refund"} ${ending}`;
}

/** What is left of a hold of `first` after its adjustments and captures, which are oldest first. An adjustment of only the timeout has no amount. */
export function uncapturedOf(first: bigint, events: { kind?: string; amount?: string }[]): bigint {
  return events.reduce((held, { kind, amount = "0" }) => (kind === "post" ? held - BigInt(amount) : kind === "adjust" && amount !== "0" ? BigInt(amount) : held), first);
}

/** `followsRefund`: what it acts on returns money to the payer. `isHeld`: it is a refund that was made as a hold. */
export function eventName(kind: Related["kind"], followsRefund: boolean, isHeld: boolean): string {
  if (kind === "reverse") return followsRefund ? (isHeld ? "Reversal of refund requested" : "Refund reversed") : isHeld ? "Refund requested" : "Refunded";
  if (kind === "move") return "Paid";
  return (followsRefund ? { post: "Refund completed", void: "Refund cancelled", adjust: "Refund adjusted" } : { post: "Captured", void: "Hold voided", adjust: "Hold adjusted" })[kind];
}

/** By id. `related` is oldest first. `isRefund` says whether the transaction that they belong to returns money to the payer. */
export function eventNames(related: Related[], isRefund: boolean): Map<string, string> {
  const resolved = new Set(related.filter(({ kind }) => kind !== "reverse").map(({ follows }) => follows));
  const refunds = new Map<string | undefined, boolean>();
  return new Map(
    related.map(({ id, kind, follows, status }) => {
      const followsRefund = refunds.get(follows) ?? isRefund;
      refunds.set(id, followsRefund !== (kind === "reverse"));
      const name = eventName(kind, followsRefund, status !== "posted" || resolved.has(id));
      return [id, status === "expired" ? `${name}, and expired` : name];
    }),
  );
}
