// Who sent a request, and who approved it. If the ledger recorded no `author`, a less trustworthy source is named.
import type { ComponentChildren } from "preact";
import { allRows, get } from "../api/calls";
import { may, reaches, session, userName } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { Text } from "../parts/text";
import { readRefundApprovals, refundIdOf } from "../support/refund-approvals";
import { transactionOf } from "./status";

type Transaction = Schemas["Transaction"];

const LOGGED_WITHIN_MS = 30_000;
const ROWS_MAX = 1000;

/** The audit log records requests, not their outcomes. It names the author only if one person sent this id, and no approval may have booked it. */
async function readLogged(ledger: string, targets: string[], refund: Transaction, signal: AbortSignal): Promise<string | undefined> {
  if (!may("audit:read") || !reaches("*") || !refund.committed_at) return undefined;
  const until = refund.committed_at;
  const from = new Date(Date.parse(until) - LOGGED_WITHIN_MS).toISOString();
  const entries = await allRows((cursor) => get("/v1/access/journal", { from, until, limit: ROWS_MAX, cursor }, { signal }), ROWS_MAX);
  const isIt = (entry: Schemas["AccessNote"]) => entry.ledger === ledger && entry.transaction_id === refund.id && targets.includes(transactionOf(entry.target));
  // The entries are newest first.
  const isMaybeApproved = entries.find((entry) => isIt(entry) || entry.route?.endsWith("/approve"))?.transaction_id === undefined;
  const people = new Set(entries.filter(isIt).map(({ person, caller }) => person ?? caller));
  return people.size === 1 && !isMaybeApproved ? [...people][0] : undefined;
}

function personText({ caller, person = caller }: Schemas["Author"]): ComponentChildren {
  return <><Text>{person}</Text>{person !== caller && <> <span class="lesser">with <Text>{caller}</Text></span></>}</>;
}

function approverText(approver?: Schemas["Author"]): ComponentChildren {
  return approver && <>, approved by {personText(approver)}</>;
}

export function recordedAuthor({ author, approved_by }: Pick<Transaction, "author" | "approved_by">): ComponentChildren {
  return author && <>{personText(author)}{approverText(approved_by)}</>;
}

/** The metadata that names the user. It is needed only if the ledger records no author, or knows only the subject of a person who signed on. */
export function userMetadata(recordsAuthor: boolean): { console_user?: string } | undefined {
  return recordsAuthor && session.value?.caller.source !== "issuer" ? undefined : { console_user: userName() };
}

/** The ledger records the author of a manual entry if it is forced or proposed. `declined` starts a new approval after that one was declined. */
export function entryMetadata(isForced: boolean, declined?: string): Record<string, string> | undefined {
  const metadata = { ...userMetadata(isForced || !may("transfers:post")), ...(declined && { declined_approval: declined }) };
  return Object.keys(metadata).length > 0 ? metadata : undefined;
}

/** Falls back on the name that the console wrote into the metadata. Any other client could have written that too. */
export function authorOf(transaction: Transaction): ComponentChildren {
  const user: unknown = transaction.metadata?.console_user;
  const { caller, person } = transaction.author ?? {};
  // Of a person who signed on, the ledger knows only the issuer's URL and a subject, such as a UUID.
  if (typeof user === "string" && person?.startsWith("https://"))
    return <><Text>{user}</Text> <span class="lesser">(console) as <Text>{caller}</Text></span>{approverText(transaction.approved_by)}</>;
  return recordedAuthor(transaction) ?? (typeof user === "string" && <><Text>{user}</Text> <span class="lesser">(console)</span></>);
}

/** By id, the authors of `events`, which followed `transaction`. An approved refund also has its checker. */
export async function readAuthors(ledger: string, transaction: Transaction, events: Transaction[], signal: AbortSignal): Promise<Map<string, ComponentChildren>> {
  const related = transaction.related ?? [];
  const refunds = new Set(related.filter(({ kind }) => kind === "reverse").map(({ id }) => id));
  const targets = [transaction, ...related].map(({ id }) => id);
  const approvals = events.some(({ id }) => refunds.has(id)) ? await readRefundApprovals(ledger, "done", targets, signal) : [];
  const read = async (event: Transaction) => {
    const approval = approvals.find((one) => refundIdOf(one) === event.id && one.decided && one.decided.at <= (event.committed_at ?? ""));
    if (approval) return <><Text>{approval.asked.person}</Text>, <a href={href(ledger, "waiting", approval.id)}>approved</a> by <Text>{approval.decided?.person}</Text></>;
    const logged = !event.author && refunds.has(event.id) && (await readLogged(ledger, targets, event, signal));
    return logged ? <><Text>{logged}</Text> <span class="lesser">(audit log)</span></> : authorOf(event);
  };
  return new Map(await Promise.all(events.map(async (event) => [event.id, await read(event)] as const)));
}
