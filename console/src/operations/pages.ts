import { may } from "../api/session";
import type { Scope } from "../api/types";
import type { Page } from "../frame/page";

const OF_CLUSTER = { allLedgers: true, cluster: true };

/** Operators and auditors each see their part of such a page. */
function eitherRole(): Scope[] {
  return [may("audit:read") ? "audit:read" : "cluster:read"];
}

export const pages: Page[] = [
  { ...OF_CLUSTER, name: "now", title: "Health", needs: ["cluster:read"], load: () => import("./now") },
  { ...OF_CLUSTER, name: "ledgers", title: "Ledgers", needs: ["cluster:read", "ledgers:read"], load: () => import("./ledgers") },
  { ...OF_CLUSTER, name: "safety", title: "Backups and audits", get needs() { return eitherRole(); }, load: () => import("./safety") },
  { ...OF_CLUSTER, name: "report", title: "Audit report", under: "safety", needs: ["audit:read"], load: () => import("./report") },
  { ...OF_CLUSTER, name: "changes", title: "Settings", needs: ["cluster:read"], load: () => import("./changes") },
  { ...OF_CLUSTER, name: "access", title: "Access journal", needs: ["audit:read"], load: () => import("./access") },
  { ...OF_CLUSTER, name: "runbook", title: "Runbook", needs: ["cluster:read"], load: () => import("./runbook") },
];
