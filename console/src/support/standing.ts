import type { Schemas } from "../api/types";
import type { Tone } from "../parts/notice";
import { belongsToPayout, changesHeldRefund, eventName, heldRefundName, isHeldRefund, returnsMoney, typeOf } from "../transactions/events";

type Transfer = Schemas["Transfer"];

function statusOf(payment: Transfer): Transfer["status"] | "cancelled" {
  return payment.status;
}

/** Nothing was or will be booked under a cancelled id. It has no accounts and no amount. */
export function isCancelled(payment: Transfer): boolean {
  return statusOf(payment) === "cancelled";
}

export function refundedOf(payment: Transfer): bigint {
  return BigInt(payment.refunded_amount ?? (payment.reversed_by ? payment.amount : undefined) ?? 0);
}

/** A hold is refunded through its captures. A refund cannot be refunded: that needs a new payment. A payout is marked as returned instead. */
export function refundableOf(payment: Transfer): bigint {
  const pays = payment.status === "posted" && ["payment", "capture"].includes(typeOf(payment)) && !returnsMoney(payment) && !belongsToPayout(payment);
  return pays ? BigInt(payment.amount ?? 0) - refundedOf(payment) : 0n;
}

/** What to call a transfer that can be voided. */
export function openNoun({ kind, follows }: Transfer): string {
  return kind === "plan" ? "scheduled transfer" : follows ? "pending refund" : "hold";
}

/** For a refund of which `undone` was taken back from the payer. */
export function undoneRefundWords(undone: "all" | "part"): string {
  return undone === "all" ? "Refunded, later reversed" : "Refunded, later partly reversed";
}

function postedWords(payment: Transfer): string {
  const type = typeOf(payment);
  if (belongsToPayout(payment)) return eventName(payment) + (refundedOf(payment) === 0n ? "" : returnsMoney(payment) ? ", later reversed" : ", later returned");
  if (returnsMoney(payment) && refundedOf(payment) > 0n) return undoneRefundWords(String(refundedOf(payment)) === payment.amount ? "all" : "part");
  if (changesHeldRefund(payment) || type === "refund_reversal" || type === "adjustment" || type === "expiry") return eventName(payment);
  if (type === "refund") return "Refund succeeded";
  if (type === "void" || type === "scheduled_void") return "Voided";
  if (type === "hold") return payment.posted_amount && BigInt(payment.posted_amount) < BigInt(payment.amount ?? 0) ? "Partially captured, remainder released" : "Captured";
  if (refundedOf(payment) === 0n) return "Paid";
  return refundableOf(payment) > 0n ? "Partially refunded" : "Refunded";
}

/** The status of a payment, in a few words. */
export function standingOf(payment: Transfer): { words: string; tone?: Tone } {
  const partly = BigInt(payment.posted_amount ?? 0) > 0n;
  const status = statusOf(payment);
  if (isHeldRefund(payment) && payment.committed_at) return { words: heldRefundName(status), tone: status === "pending" ? "wait" : undefined };
  const hasEnded = payment.kind === "hold" && (status === "voided" || status === "expired");
  if (hasEnded && partly && BigInt(payment.posted_amount ?? 0) >= BigInt(payment.amount ?? 0)) return { words: `Captured, hold ${status}` };
  switch (status) {
    case "posted":
      return { words: postedWords(payment) };
    case "pending":
      return { words: partly ? "Partially captured" : "Uncaptured", tone: "wait" };
    case "voided":
      return { words: payment.kind === "plan" ? "Scheduled transfer voided" : partly ? "Partially captured, remainder voided" : "Hold voided" };
    case "expired":
      return { words: partly ? "Partially captured, remainder expired" : "Hold expired" };
    case "refused":
      return { words: typeOf(payment) === "refund_reversal" ? "Reversal of refund declined" : typeOf(payment) === "refund" || isHeldRefund(payment) ? "Refund declined" : "Declined", tone: "bad" };
    case "aborted":
      return { words: "Not processed" };
    case "in_doubt":
      return { words: "Outcome unknown", tone: "wait" };
    case "planned":
      return { words: "Scheduled", tone: "wait" };
    case "executed":
      return { words: "Paid as scheduled" };
    case "lapsed":
      return { words: "Scheduled transfer expired", tone: "bad" };
    case "cancelled":
      return { words: "Cancelled" };
    default:
      return { words: status satisfies never };
  }
}
