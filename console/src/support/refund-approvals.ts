import { get } from "../api/calls";
import { asProblem } from "../api/problem";
import { retireId } from "../api/request-id";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { transactionOf } from "../transactions/status";
import { refundedBy } from "./asked";

type Approval = Schemas["Approval"];

/** The approvals with this status, among the ledger's latest thousand, that refund one of the transactions `targets`. They have their requests. */
export async function readRefundApprovals(ledger: string, status: Approval["status"], targets: string[], signal?: AbortSignal): Promise<Approval[]> {
  if (!may("approvals:write")) return [];
  const page = await get("/v1/ledgers/{ledger}/approvals", { ledger, status, limit: 1000 }, { signal }).catch((thrown) => {
    if (asProblem(thrown).code !== "upgrade_unfinished") throw thrown;
  });
  const own = (page?.data ?? []).filter((one) => refundedBy(one)?.ledger === ledger && targets.includes(transactionOf(refundedBy(one)?.id)));
  return Promise.all(own.map(({ id }) => get("/v1/ledgers/{ledger}/approvals/{id}", { ledger, id }, { signal })));
}

export function refundIdOf({ request }: Approval): string | undefined {
  const id: unknown = request?.body.id;
  return typeof id === "string" ? id : request?.idempotency_key;
}

/** A request with the id of a declined or expired approval gets that old outcome again, so a new refund must skip those ids. */
export async function retireUnapprovedIds(ledger: string, transaction: string): Promise<void> {
  const ended = await Promise.all((["declined", "expired"] as const).map((status) => readRefundApprovals(ledger, status, [transaction])));
  for (const approval of ended.flat()) retireId(refundIdOf(approval));
}
