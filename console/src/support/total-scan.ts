// Finds orders by their total. What a customer paid from several sources, or with a fee on top, is the amount of no leg, and so has no index.
import type { Schemas } from "../api/types";
import { mainLeg, movesMoney, typeOf } from "../transactions/events";
import { netTotals } from "../transactions/movements";
import { type Question, readingsOf } from "./question";

type Transfer = Schemas["Transfer"];

/** How far one list of transactions has been read, newest first. */
export interface Scan {
  /** One leg of each transaction that matches. */
  hits: Transfer[];
  /** Undefined once the list has ended. */
  rest?: { cursor: string; searchedTo?: string };
}

const FIRST_PAGES = 1;
const FURTHER_PAGES = 10;

/** A leg of the transaction, if the amount is its original total, what it captured, or that and what it still holds. */
export function hitOf(ledger: string, row: Schemas["Transaction"], amount: NonNullable<Question["amount"]>): Transfer | undefined {
  const fits = (asset: string | undefined, totals: bigint[]) => asset && readingsOf(amount, asset).some((minor) => minor > 0n && totals.includes(minor));
  const main = mainLeg(row);
  if (row.status === "refused") return netTotals(ledger, row.transfers).some(({ asset, total }) => fits(asset, [total])) ? main : undefined;
  const matches = row.totals?.some(({ asset, total, held, captured }) => fits(asset, [BigInt(total), BigInt(captured), BigInt(held) + BigInt(captured)]));
  return matches && main && (movesMoney(main) || typeOf(main) === "hold") ? main : undefined;
}

/** Reads the first page, or several more after `earlier`. It stops early once it has more than `enough` hits. */
export async function scanTotals(
  read: (cursor?: string) => Promise<Schemas["TransactionPage"]>,
  hitIn: (row: Schemas["Transaction"]) => Transfer | undefined,
  enough: number,
  earlier?: Scan,
): Promise<Scan> {
  if (earlier && !earlier.rest) return earlier;
  const hits = [...(earlier?.hits ?? [])];
  let rest = earlier?.rest;
  for (let pages = earlier ? FURTHER_PAGES : FIRST_PAGES; pages > 0 && hits.length <= enough; pages--) {
    const page = await read(rest?.cursor);
    hits.push(...page.data.flatMap((row) => hitIn(row) ?? []));
    if (!page.has_more || !page.next_cursor) return { hits };
    rest = { cursor: page.next_cursor, searchedTo: page.searched_to ?? undefined };
  }
  return { hits, rest };
}

/** The time after which every scan has compared every order. Undefined if all have ended, or if the server did not say. */
export function comparedBackTo(scans: Scan[]): string | undefined {
  const times = scans.flatMap(({ rest }) => (rest ? [rest.searchedTo] : []));
  return times.includes(undefined) ? undefined : times.sort().at(-1);
}
