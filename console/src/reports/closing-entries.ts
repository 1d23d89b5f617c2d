import { allRows, get } from "../api/calls";
import { ledgerOf } from "../api/lists";
import type { Schemas } from "../api/types";
import { readSequels } from "../support/story";
import { movesMoney } from "../transactions/events";
import { keyOf, movementsOf } from "../transactions/movements";
import { businessDay } from "../words/days";

type Totals = { debits_posted: string; credits_posted: string };

/** What closing entries and their captures and refunds posted to each of `accounts` on these days. The income statement leaves that out. */
export async function readClosed(rules: Schemas["Ledger"], code: string, accounts: string[], from: string, until: string, signal: AbortSignal): Promise<(account: string) => Totals> {
  const ledger = rules.id;
  const listed = await allRows((cursor) => get("/v1/ledgers/{ledger}/transfers", { ledger, code, limit: 1000, cursor }, { signal }));
  const entries = listed.filter((leg) => accounts.includes(leg.debit_account ?? "") || accounts.includes(leg.credit_account ?? ""));
  const later = await Promise.all(entries.filter((leg) => ledgerOf(leg, ledger) === ledger).map(({ id }) => readSequels(ledger, id, signal)));
  const legs = new Map([...entries, ...later.flat()].map((leg) => [`${ledgerOf(leg, ledger)} ${leg.id}`, leg]));
  const counts = (leg: Schemas["Transfer"]) => {
    const day = leg.effective_date ?? businessDay(rules, leg.effective_at ?? leg.committed_at ?? undefined);
    return leg.status === "posted" && movesMoney(leg) && day >= from && day <= until;
  };
  const movements = movementsOf(ledger, [...legs.values()].filter(counts));
  return (id) => {
    const { debits = 0n, credits = 0n } = movements.get(keyOf({ ledger, id })) ?? {};
    return { debits_posted: String(debits), credits_posted: String(credits) };
  };
}
