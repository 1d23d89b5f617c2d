import type { Schemas } from "../door/types";
import { amountText } from "../words/amounts";
import { dayText, isDay } from "../words/days";

type Approval = Schemas["Approval"];

/** The payment that a request would refund, and its ledger, which need not be the one whose rules make it wait. */
export function refundedBy({ path }: Approval): { ledger: string; id: string; whole: boolean } | undefined {
  const [, ledger, kind, id] = /^\/v1\/ledgers\/([^/]+)\/(transfers|transactions)\/([^/]+)\/(?:reverse|refund)$/.exec(path) ?? [];
  return ledger && id ? { ledger: decodeURIComponent(ledger), id: decodeURIComponent(id), whole: kind === "transactions" } : undefined;
}

/** The door's reason, with amounts as people write them where it names their asset. */
export function reasonText({ reason }: Approval): string {
  const asset = /\b[A-Za-z0-9][\w.]*\/\d+\b/.exec(reason)?.[0];
  const worded = asset ? reason.replace(` of ${asset}`, "").replace(`, in ${asset}`, "").replace(/(?<=\s)\d+(?=[\s,]|$)/g, (minor) => amountText(minor, asset)) : reason;
  return `${worded.charAt(0).toUpperCase()}${worded.slice(1)}.`;
}

/** What a request would do, as on a button. */
export function askedText(approval: Approval): string {
  const { path, method, reason, request } = approval;
  const refund = refundedBy(approval);
  if (refund) {
    const [, minor, asset] = /refunds (\d+) of (\S+\/\d+)/.exec(reason) ?? [];
    // If the legs have several assets, the reason names only one.
    if (refund.whole) return `Refund transaction ${refund.id}${minor && asset ? ` (${amountText(minor, asset)})` : ""}`;
    return `Refund ${minor && asset ? `${amountText(minor, asset)} of ` : ""}payment ${refund.id}`;
  }
  const name = decodeURIComponent(/\/(?:accounts|keys)\/([^/]+)/.exec(path)?.[1] ?? "");
  const body: Record<string, unknown> = request?.body ?? {};
  if (/^\/v1\/ledgers\/[^/]+\/accounts\//.test(path)) return `Change the limits of ${name}`;
  if (path.endsWith("/transfers") && body.force) return "Post a transfer that skips limits";
  if (path.startsWith("/v1/access/keys")) return name ? `Rotate API key ${name}` : "Create an API key";
  if (path.endsWith("/periods")) return typeof body.through === "string" && isDay(body.through) ? `Close the period ending ${dayText(body.through)}` : "Close a period";
  return path.endsWith("/four-eyes") ? "Change the approval policy" : `${method} ${path}`;
}
