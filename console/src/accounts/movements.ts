import { get, type PageOf } from "../api/calls";
import { asProblem } from "../api/problem";
import type { Schemas } from "../api/types";
import { addDays } from "../words/days";

/** An account's totals at the end of a range of business days, and in `before`, at its start. */
export type AccountMovement = Schemas["TrialBalanceAccounts"]["data"][number] & { before: { debits_posted: string; credits_posted: string; balance: string } };

interface Range {
  ledger: string;
  /** Without it, the range starts with the ledger. */
  from?: string | null;
  until: string;
  prefix?: string;
  cursor?: string;
}

const NOTHING = { debits_posted: "0", credits_posted: "0", balance: "0" };
const PAGES_MAX = 10;

async function readBalances(ledger: string, ids: string[], on: string, signal: AbortSignal): Promise<{ account: string; balances: AccountMovement["before"] }[]> {
  try {
    return (await get("/v1/ledgers/{ledger}/balances", { ledger, on, account: ids }, { signal })).data as Schemas["NamedBalance"][];
  } catch (thrown) {
    if (asProblem(thrown).code !== "upgrade_unfinished") throw thrown;
    return Promise.all(ids.map((id) => get("/v1/ledgers/{ledger}/accounts/{id}/balance", { ledger, id, on }, { signal })));
  }
}

/** One page of the accounts that `keep` accepts, by name. It can be empty although there are more. */
export async function readMovements({ ledger, from, until, prefix, cursor }: Range, keep: (end: Omit<AccountMovement, "before">) => boolean, signal: AbortSignal): Promise<PageOf<AccountMovement>> {
  const read = (after?: string) => get("/v1/ledgers/{ledger}/trial-balance/accounts", after ? { ledger, cursor: after } : { ledger, on: until, prefix }, { signal });
  let page = await read(cursor);
  for (let pages = 1; pages < PAGES_MAX && page.has_more && page.next_cursor && !page.data.some(keep); pages++) page = await read(page.next_cursor);
  const ends = page.data.filter(keep);
  const starts = from && ends.length > 0 ? await readBalances(ledger, ends.map(({ account }) => account), addDays(from, -1), signal) : [];
  const before = new Map(starts.map(({ account, balances }) => [account, balances]));
  return { ...page, data: ends.map((end) => ({ ...end, before: before.get(end.account) ?? NOTHING })) };
}
