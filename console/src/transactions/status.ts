import type { Schemas } from "../api/types";
import type { Tone } from "../parts/notice";
import { refundedOf, standingOf } from "../support/standing";
import { eventName, isPayout, mainLeg, releases, returnsMoney, typeOf } from "./events";

type Transaction = Schemas["Transaction"];
type Transfer = Schemas["Transfer"];

export type StatusKind = "paid" | "uncaptured" | "refunded" | "released" | "declined" | "scheduled" | "unknown";

export interface Status {
  kind: StatusKind;
  words: string;
}

/** styles/ledger.css also gives each kind its own sign and border, so that colour is not the only difference. */
export const TONES: Partial<Record<StatusKind, Tone>> = { paid: "good", uncaptured: "wait", declined: "bad", scheduled: "wait", unknown: "wait" };

/** Whether any asset has some of this total. */
export function has({ totals = [] }: Transaction, total: "held" | "captured" | "refunded" | "refundable"): boolean {
  return totals.some((one) => BigInt(one[total]) > 0n);
}

/** `totals.refunded` includes such a refund, although the payer does not have the money yet. It is known only if `related` was read. */
export function hasPendingRefund({ related }: Transaction): boolean {
  return related?.some(({ kind, status }) => kind === "reverse" && status === "pending") ?? false;
}

/** The API cannot scale the other legs of such a transaction, so they can only be captured in full or voided. */
export function hasExpiredLeg({ transfers }: Transaction): boolean {
  return transfers.some(({ status }) => status === "expired");
}

/** Whether it captures, voids, adjusts or refunds another transaction. */
export function actsOnOriginal({ transfers }: Transaction): boolean {
  return transfers.some(({ follows }) => follows);
}

/** The id of a leg's transaction. */
export function transactionOf(leg = ""): string {
  return leg.replace(/~\d+$/, "");
}

/** The id of the transaction that began this transfer's chain of captures and refunds. */
export function originOf(transfer: Transfer): string {
  return transfer.original ? transactionOf(transfer.original.id) : transfer.transaction_id;
}

/** Whether it is, or captures, one of several legs that belong together. */
export function isLeg(transfer: Transfer): boolean {
  return (transfer.transaction_id ?? transfer.id) !== transfer.id || (transfer.kind === "post" && /~\d+$/.test(transfer.original?.id ?? ""));
}

const KINDS: Record<Transaction["status"], StatusKind> = {
  posted: "paid", executed: "paid", pending: "uncaptured", voided: "released", expired: "released", cancelled: "released", aborted: "released",
  lapsed: "declined", refused: "declined", planned: "scheduled", in_doubt: "unknown",
};

export function statusOfTransfer(transfer: Transfer): Status {
  const { words } = standingOf(transfer);
  if (transfer.status !== "posted") return { kind: KINDS[transfer.status], words };
  if (typeOf(transfer) === "adjustment") return { kind: "uncaptured", words };
  if (releases(transfer)) return { kind: "released", words };
  return { kind: refundedOf(transfer) > 0n || returnsMoney(transfer) ? "refunded" : "paid", words };
}

function statusOfPayout(transaction: Transaction, payout: Transfer): Status {
  if (payout.amount === "0") return { kind: "released", words: eventName(payout) };
  if (payout.status === "pending") return { kind: "uncaptured", words: "Payout pending" };
  if (hasPendingRefund(transaction)) return { kind: "refunded", words: "Return pending" };
  if (has(transaction, "refunded")) return { kind: "refunded", words: has(transaction, "refundable") ? "Payout partly returned" : "Payout returned" };
  return payout.status === "posted" ? { kind: "paid", words: "Payout paid" } : { kind: "released", words: "Payout rejected" };
}

export function statusOf(transaction: Transaction): Status {
  const { status } = transaction;
  const main = mainLeg(transaction);
  if (status === "refused") return { kind: "declined", words: "Declined" };
  if (main && isPayout(main)) return statusOfPayout(transaction, main);
  if (!main || !transaction.totals || actsOnOriginal(transaction) || typeOf(main) === "scheduled") return statusOfTransfer({ ...(main ?? transaction), status });
  if (has(transaction, "held")) {
    const paid = transaction.transfers.every(({ kind }) => kind === "hold") ? "Partially captured" : "Partially paid";
    return { kind: "uncaptured", words: has(transaction, "refunded") ? `${paid}, with a refund` : has(transaction, "captured") ? paid : "Uncaptured" };
  }
  if (hasPendingRefund(transaction)) return { kind: "refunded", words: "Refund pending" };
  if (has(transaction, "refunded")) return { kind: "refunded", words: has(transaction, "refundable") ? "Partially refunded" : "Refunded" };
  if (status === "posted" || has(transaction, "captured")) return { kind: "paid", words: "Paid" };
  return { kind: KINDS[status], words: status === "expired" ? "Hold expired" : "Hold voided" };
}

/** When it was booked or declined, or "" if that was not recorded. */
export function timeOfTransaction(transaction: Transaction): string {
  return transaction.committed_at ?? transaction.refusal_figures?.refused_at ?? transaction.transfers.find((leg) => leg.refusal_figures)?.refusal_figures?.refused_at ?? "";
}
