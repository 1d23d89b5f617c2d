import { allRows, get } from "./calls";
import { may } from "./session";
import type { Schemas } from "./types";

const PAGE = 1000;

/** The first thousand. */
export function listLedgers(): Promise<Schemas["Ledger"][]> {
  return may("ledgers:read") ? allRows((cursor) => get("/v1/ledgers", { limit: PAGE, cursor }), PAGE) : Promise.resolve([]);
}

/** All requests that wait for a second person. */
export function readWaiting(ledger: string, signal: AbortSignal): Promise<Schemas["Approval"][]> {
  return allRows((cursor) => get("/v1/ledgers/{ledger}/approvals", { ledger, status: "pending", limit: PAGE, cursor }, { signal }));
}
