import { allRows, get } from "./calls";
import { absent, asProblem } from "./problem";
import { may, session } from "./session";
import type { Schemas } from "./types";

const PAGE = 1000;

/** The first thousand. */
export function listLedgers(): Promise<Schemas["Ledger"][]> {
  return may("ledgers:read") ? allRows((cursor) => get("/v1/ledgers", { limit: PAGE, cursor }), PAGE) : Promise.resolve([]);
}

/** Reads which requests need approval. Undefined if the role or the cluster cannot provide the policy; the server still enforces it. */
export async function readApprovalPolicy(ledger: string, signal: AbortSignal): Promise<Schemas["FourEyes"] | undefined> {
  if (!may("ledgers:read")) return undefined;
  return get("/v1/ledgers/{ledger}/four-eyes", { ledger }, { signal }).catch((thrown) => {
    if (asProblem(thrown).passes && asProblem(thrown).code !== "upgrade_unfinished") throw thrown;
    return undefined;
  });
}

/** Undefined if the ledger has no chart of accounts, or if the role cannot read it. */
export async function readChart(ledger: string, signal?: AbortSignal): Promise<Schemas["Chart"] | undefined> {
  return may("ledgers:read") ? get("/v1/ledgers/{ledger}/chart", { ledger }, { signal }).catch(absent) : undefined;
}

export async function readClasses(ledger: string, signal?: AbortSignal): Promise<Schemas["AccountClass"][]> {
  return (await readChart(ledger, signal))?.classes ?? [];
}

/** Undefined if search is off. A ledger with a calendar, a chart or a closed period has the setting even then, with nothing enabled. */
export function searchOf(rules: Schemas["Ledger"] | undefined): Schemas["Ledger"]["search"] {
  const search = rules?.search;
  return [search?.amount, search?.reference, search?.refused, search?.metadata?.length].some(Boolean) ? search : undefined;
}

/** All requests that wait for a second person. */
export function readWaiting(ledger: string, signal: AbortSignal): Promise<Schemas["Approval"][]> {
  return allRows((cursor) => get("/v1/ledgers/{ledger}/approvals", { ledger, status: "pending", limit: PAGE, cursor }, { signal }));
}

/** Whether the signed-in person made the request, and so cannot approve it. */
export function isMine(approval: Schemas["Approval"]): boolean {
  return approval.asked.person === session.value?.caller.person;
}

/** The ledger that owns the id of an item in a list of `listed`. Lists include transfers of other ledgers that touch this one's accounts. */
export function ledgerOf(item: object, listed: string): string {
  return "ledger" in item && typeof item.ledger === "string" ? item.ledger : listed;
}
