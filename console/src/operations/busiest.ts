import type { Schemas } from "../api/types";

const SHOWN = 20;

/** Adds up what each node says of its own busiest ledgers. The busiest comes first. */
export function busiestOf(nodes: Iterable<Pick<Schemas["NodeStatus"], "busiest_ledgers">>): Schemas["LedgerLoad"][] {
  const sums = new Map<string, Schemas["LedgerLoad"]>();
  for (const { ledger, requests, rejected } of [...nodes].flatMap((node) => node.busiest_ledgers ?? [])) {
    const sum = sums.get(ledger);
    sums.set(ledger, { ledger, requests: requests + (sum?.requests ?? 0), rejected: rejected + (sum?.rejected ?? 0) });
  }
  return [...sums.values()].sort((a, b) => b.requests - a.requests || a.ledger.localeCompare(b.ledger)).slice(0, SHOWN);
}
