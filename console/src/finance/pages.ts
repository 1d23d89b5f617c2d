import { mayEnter } from "../api/session";
import type { Page } from "../frame/page";

export const pages: Page[] = [
  { name: "balance-sheet", title: "Balance sheet", needs: ["accounts:read", "ledgers:read"], load: () => import("../reports/balance-sheet") },
  { name: "income-statement", title: "Income statement", needs: ["accounts:read", "ledgers:read"], load: () => import("../reports/income-statement") },
  { name: "report-accounts", title: "Accounts of a class", needs: ["accounts:read", "ledgers:read"], under: "balance-sheet", load: () => import("../reports/report-accounts") },
  { name: "income-accounts", title: "Accounts of a class", needs: ["accounts:read", "ledgers:read"], under: "income-statement", load: () => import("../reports/report-accounts") },
  { name: "month", title: "Trial balance", needs: ["accounts:read", "ledgers:read"], load: () => import("./month") },
  { name: "period", title: "Period", needs: ["accounts:read", "ledgers:read"], under: "month", load: () => import("./period") },
  { name: "journal-entry", title: "Journal entry", needs: ["transfers:read", "accounts:read"], needsAlso: mayEnter, load: () => import("./journal-entry") },
  { name: "import", title: "Import", needs: ["transfers:post", "transfers:read", "accounts:read"], load: () => import("./import") },
  { name: "reconcile", title: "Reconcile", needs: ["audit:read", "accounts:read"], allLedgers: true, load: () => import("./reconcile") },
  { name: "reconcile-settings", title: "Reconciliation settings", needs: ["audit:read", "accounts:read"], allLedgers: true, under: "reconcile", load: () => import("./reconcile-settings") },
];
