import type { ComponentType } from "preact";
import type { Schemas, Scope } from "../api/types";
import type { Query } from "./router";

export interface PageProps {
  ledger: string;
  /** What follows the page's name in the address, or "". */
  id: string;
  query: Query;
  /** In which times are shown: the address's, else the ledger's, else UTC. */
  zone: string;
  /** The ledger's own document. Only a page of the `cluster` is drawn without it. */
  rules?: Schemas["Ledger"];
}

export interface Page {
  /** Its place in the address. */
  name: string;
  title: string;
  /** Who lacks one of these is shown neither the page nor the way to it. */
  needs: Scope[];
  /** For a permission that one of several scopes gives. */
  needsAlso?: () => boolean;
  /** It calls routes that need rights on all ledgers. */
  allLedgers?: boolean;
  /** It is about no ledger, and is drawn even when none can be read. */
  cluster?: boolean;
  /** Reached by links alone; this page is marked in the menu meanwhile. */
  under?: string;
  /** `() => import("./month")`, whose default export draws it. */
  load: (() => Promise<{ default: ComponentType<PageProps> }>) | { default: ComponentType<PageProps> };
}
