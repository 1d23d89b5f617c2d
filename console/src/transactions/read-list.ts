import { get, type PageOf } from "../api/calls";
import { ledgerOf } from "../api/lists";
import type { Args, Schemas } from "../api/types";
import { businessDay } from "../words/days";
import { has, actsOnOriginal } from "./status";

type Transaction = Schemas["Transaction"];
export type Filters = Omit<Args<"get", "/v1/ledgers/{ledger}/transactions">, "ledger" | "limit">;

/** The API lists nothing without a filter. With search enabled, this one matches every transaction. */
export const ANY_DAY: Filters = { from_date: "1970-01-01" };

// The server limits the work for one page, and `keep` can discard most of it.
const PAGES_MAX = 5;

/** About `count` transactions, without captures, voids and refunds: those show in the status of their transaction. */
export async function readTransactions(ledger: string, filters: Filters, count: number, signal: AbortSignal, keep?: (row: Transaction) => boolean): Promise<PageOf<Transaction>> {
  const rows = new Map<string, Transaction>();
  let page: PageOf<Transaction> = { data: [], has_more: true, next_cursor: filters.cursor ?? null };
  for (let pages = 0; page.has_more && rows.size < count && pages < PAGES_MAX; pages++) {
    // `limit` counts legs, not transactions.
    page = await get("/v1/ledgers/{ledger}/transactions", { ledger, ...filters, limit: count * 2 * (pages + 1), cursor: page.next_cursor ?? undefined }, { signal });
    const kept = page.data.filter((row) => !actsOnOriginal(row) && (keep?.(row) ?? true));
    // Only a read of one transaction says whether its refund is still pending.
    const complete = async (row: Transaction) => (has(row, "refunded") ? get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id: row.id }, { signal }) : row);
    for (const row of await Promise.all(kept.map(complete))) rows.set(`${ledgerOf(row, ledger)} ${row.id}`, row);
  }
  return { ...page, data: [...rows.values()] };
}

/**
 * As `readTransactions` with the status `pending`. With a date or an amount, the API would search all transfers instead of its list of open
 * holds, and pass every newer payment first. So those filters are applied here.
 */
export function readUncaptured(rules: Schemas["Ledger"], filters: Filters, count: number, signal: AbortSignal, keep: (row: Transaction) => boolean): Promise<PageOf<Transaction>> {
  const { from_date, until_date, amount_min, amount_max, ...listed } = filters;
  const matches = (leg: Schemas["Transfer"]) => {
    const day = leg.effective_date ?? businessDay(rules, leg.effective_at ?? leg.committed_at ?? undefined);
    const amount = BigInt(leg.amount ?? 0);
    return day >= (from_date ?? day) && day <= (until_date ?? day) && amount >= BigInt(amount_min ?? amount) && amount <= BigInt(amount_max ?? amount);
  };
  return readTransactions(rules.id, listed, count, signal, (row) => keep(row) && row.transfers.some(matches));
}
