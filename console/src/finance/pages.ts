import type { Page } from "../frame/page";

export const pages: Page[] = [
  { name: "month", title: "Trial balance", needs: ["accounts:read", "ledgers:read"], load: () => import("./month") },
  { name: "period", title: "Period", needs: ["accounts:read", "ledgers:read"], under: "month", load: () => import("./period") },
  { name: "import", title: "Import", needs: ["transfers:post", "transfers:read", "accounts:read"], load: () => import("./import") },
  { name: "reconcile", title: "Reconcile", needs: ["audit:read", "accounts:read"], allLedgers: true, load: () => import("./reconcile") },
];
