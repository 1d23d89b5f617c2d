import type { Schemas } from "../api/types";
import { amountText } from "../words/amounts";
import { dayText, isDay } from "../words/days";

type Approval = Schemas["Approval"];

/** The payment that a request would refund, and its ledger, which need not be the one whose rules make it wait. */
export function refundedBy({ path }: Approval): { ledger: string; id: string; whole: boolean } | undefined {
  const [, ledger, kind, id] = /^\/v1\/ledgers\/([^/]+)\/(transfers|transactions)\/([^/]+)\/(?:reverse|refund)$/.exec(path) ?? [];
  return ledger && id ? { ledger: decodeURIComponent(ledger), id: decodeURIComponent(id), whole: kind === "transactions" } : undefined;
}

/** The server's reason. Its amounts are formatted for display if it names their asset. */
export function reasonText({ reason }: Pick<Approval, "reason">): string {
  const asset = /\b[A-Za-z0-9][\w.]*\/\d+\b/.exec(reason)?.[0];
  const worded = asset ? reason.replace(` of ${asset}`, "").replace(`, in ${asset}`, "").replace(/(?<=\s)\d+(?=[\s,]|$)/g, (minor) => amountText(minor, asset)) : reason;
  return `${worded.charAt(0).toUpperCase()}${worded.slice(1)}.`;
}

/** For the preview of a request that is sent to the ledger `own`. */
export function approvalNeededText({ ledger, reason }: Schemas["ApprovalNeeded"], own: string): string {
  return `A second person must approve this${ledger === own ? "" : ` in ${ledger}`}.${reason ? ` ${reasonText({ reason })}` : ""}`;
}

/** What a request moves in the ledger of its approval, or "". The amounts of other ledgers can be the same money. */
export function movedText({ ledger, amounts = [], has_more_amounts }: Pick<Approval, "ledger" | "amounts" | "has_more_amounts">): string {
  const own = amounts.filter((one) => one.ledger === ledger).map(({ amount, max_amount, asset }) => `${max_amount ? "up to " : ""}${amountText(max_amount ?? amount, asset)}`);
  return [...own, ...(has_more_amounts ? ["other assets"] : [])].join(" and ");
}

/** What a request would do, as on a button. */
export function askedText(approval: Approval): string {
  const { path, method, request, reason } = approval;
  const refund = refundedBy(approval);
  const moved = movedText(approval);
  const inBrackets = moved && ` (${moved})`;
  if (refund) return refund.whole ? `Refund transaction ${refund.id}${inBrackets}` : `Refund ${moved && `${moved} of `}payment ${refund.id}`;
  // A new transfer or a capture waits only if it is forced or proposed.
  const [, posted, captured] = /^\/v1\/ledgers\/[^/]+\/(transfer|transaction)s(?:\/([^/]+)\/(?:post|capture))?$/.exec(path) ?? [];
  if (posted && reason.endsWith("a manual entry")) return `Post a manual entry${inBrackets}`;
  if (posted) return `${captured ? `Capture ${decodeURIComponent(captured)} and skip` : `Post a ${posted} that skips`} limits${inBrackets}`;
  const name = decodeURIComponent(/\/(?:accounts|keys)\/([^/]+)/.exec(path)?.[1] ?? "");
  const body: Record<string, unknown> = request?.body ?? {};
  if (/\/accounts\/[^/]+\/reconciliation-settings$/.test(path)) return `Change the reconciliation settings of ${name}`;
  if (/^\/v1\/ledgers\/[^/]+\/accounts\//.test(path)) return `Change the limits of ${name}`;
  if (path.startsWith("/v1/access/keys")) return name ? `Rotate API key ${name}` : "Create an API key";
  if (path.endsWith("/periods")) return typeof body.through === "string" && isDay(body.through) ? `Close the period ending ${dayText(body.through)}` : "Close a period";
  return path.endsWith("/four-eyes") ? "Change the approval policy" : `${method} ${path}`;
}
