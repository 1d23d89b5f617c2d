import { get } from "../api/calls";
import type { Args, Schemas } from "../api/types";

export type Sum = Schemas["GroupSum"];
export type AccountType = Schemas["AccountType"];

export const TYPES: Record<AccountType, string> = { asset: "Assets", liability: "Liabilities", equity: "Equity", revenue: "Revenue", expense: "Expenses" };

/** The side that increases an account of this type. */
export function sideOf(type: AccountType | undefined): "debit" | "credit" {
  return type === "asset" || type === "expense" ? "debit" : "credit";
}

export function netOf({ debits_posted, credits_posted }: { debits_posted: string; credits_posted: string }, type: AccountType | undefined): bigint {
  return (BigInt(credits_posted) - BigInt(debits_posted)) * (sideOf(type) === "credit" ? 1n : -1n);
}

/** The one with the most accounts comes first. */
export function assetsOf(sums: Sum[]): string[] {
  return [...sums].sort((one, other) => other.accounts - one.accounts).map(({ asset }) => asset);
}

export async function readSums(args: Omit<Args<"get", "/v1/ledgers/{ledger}/balances">, "account">, signal: AbortSignal): Promise<Sum[]> {
  return (await get("/v1/ledgers/{ledger}/balances", { ...args }, { signal })).data as Sum[];
}
