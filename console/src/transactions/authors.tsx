// Who made a capture, void or refund. A name is always shown with its source, because the sources are not equally trustworthy.
import type { ComponentChildren } from "preact";
import { allRows, get } from "../door/calls";
import { may, reaches } from "../door/session";
import type { Schemas } from "../door/types";
import { href } from "../frame/router";
import { Text } from "../parts/text";
import { readRefundApprovals, refundIdOf } from "../support/refund-approvals";
import { transactionOf } from "./status";

type Related = Schemas["RelatedTransaction"];

const LOGGED_WITHIN_MS = 30_000;
const ROWS_MAX = 1000;

/** The audit log records requests, not their outcomes. It names the author only if one person sent this id, and no approval may have booked it. */
async function readLogged(ledger: string, targets: string[], refund: Related, signal: AbortSignal): Promise<string | undefined> {
  if (!may("audit:read") || !reaches("*")) return undefined;
  const from = new Date(Date.parse(refund.committed_at) - LOGGED_WITHIN_MS).toISOString();
  const entries = await allRows((cursor) => get("/v1/access/journal", { from, until: refund.committed_at, limit: ROWS_MAX, cursor }, { signal }), ROWS_MAX);
  const isIt = (entry: Schemas["AccessNote"]) => entry.ledger === ledger && entry.transaction_id === refund.id && targets.includes(transactionOf(entry.target));
  // The entries are newest first.
  const isMaybeApproved = entries.find((entry) => isIt(entry) || entry.route?.endsWith("/approve"))?.transaction_id === undefined;
  const people = new Set(entries.filter(isIt).map(({ person, caller }) => person ?? caller));
  return people.size === 1 && !isMaybeApproved ? [...people][0] : undefined;
}

/** By id, the authors that the cluster has recorded for the refunds among `events`, which belong to `transaction`. */
export async function readAuthors(ledger: string, transaction: Schemas["Transaction"], events: Related[], signal: AbortSignal): Promise<Map<string, ComponentChildren>> {
  const refunds = events.filter(({ kind }) => kind === "reverse");
  const targets = [transaction, ...(transaction.related ?? [])].map(({ id }) => id);
  const approvals = refunds.length > 0 ? await readRefundApprovals(ledger, "done", targets, signal) : [];
  const authorOf = async (refund: Related) => {
    const approval = approvals.find((one) => refundIdOf(one) === refund.id && one.decided && one.decided.at <= refund.committed_at);
    if (approval) return <><Text>{approval.asked.person}</Text>, <a href={href(ledger, "waiting", approval.id)}>approved</a> by <Text>{approval.decided?.person}</Text></>;
    const person = await readLogged(ledger, targets, refund, signal);
    return person && <><Text>{person}</Text> <span class="lesser">(audit log)</span></>;
  };
  return new Map(await Promise.all(refunds.map(async (refund) => [refund.id, await authorOf(refund)] as const)));
}

/** The name that the console wrote into the metadata. Any other client could have written it too. */
export function statedAuthor(transaction?: Schemas["Transaction"]): ComponentChildren {
  const user: unknown = transaction?.metadata?.console_user;
  return typeof user === "string" && <><Text>{user}</Text> <span class="lesser">(console)</span></>;
}
