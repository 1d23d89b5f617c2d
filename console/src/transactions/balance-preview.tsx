import { get } from "../api/calls";
import { absent } from "../api/problem";
import { may, reaches } from "../api/session";
import type { Schemas } from "../api/types";
import { Amount } from "../parts/amount";
import { Table } from "../parts/table";
import { AccountName } from "../support/links";
import { counted } from "../words/amounts";
import { type AccountRef, type Effect, effectsOf, movementsOf } from "./movements";

type Transfer = Schemas["Transfer"];

const ACCOUNTS_MAX = 20;

export interface Preview {
  rows: (AccountRef & { account: Schemas["Account"]; effect: Effect })[];
  /** The accounts that are not among the rows. */
  others: number;
}

/** The arguments after `signal` are those of `effectsOf`. */
export async function readPreview(signal: AbortSignal, ledger: string, request: Transfer[], holds: Transfer[] = [], endsHolds = false): Promise<Preview> {
  const all = [...movementsOf(ledger, request).values()];
  const effectOf = effectsOf(ledger, request, holds, endsHolds);
  const readable = all.filter((one) => may("accounts:read") && reaches(one.ledger)).slice(0, ACCOUNTS_MAX);
  const read = await Promise.all(readable.map(({ ledger: home, id }) => get("/v1/ledgers/{ledger}/accounts/{id}", { ledger: home, id }, { signal }).catch(absent)));
  const rows = readable.flatMap((one, index) => {
    const account = read[index];
    return account ? [{ ...one, account, effect: effectOf(one, account.normal_side) }] : [];
  });
  return { rows, others: all.length - rows.length };
}

export function BalancePreview({ preview: { rows, others } }: { preview: Preview }) {
  const after = (row: Preview["rows"][number], which: keyof Effect) => BigInt(row.account.balances[which]) + row.effect[which];
  const moves = rows.some(({ effect }) => effect.balance !== 0n);
  return (
    <>
      <Table
        caption="Balances after this request"
        rows={rows}
        columns={[
          { head: "Account", cell: (row) => <AccountName {...row} /> },
          moves && { head: "Change", numeric: true, cell: ({ effect, account }) => <Amount of={effect.balance} asset={account.asset} signed /> },
          { head: "Balance", numeric: true, cell: (row) => <Amount of={after(row, "balance")} asset={row.account.asset} /> },
          rows.some((row) => row.effect.available !== row.effect.balance || after(row, "available") !== after(row, "balance")) && {
            head: "Available",
            numeric: true,
            cell: (row) => <Amount of={after(row, "available")} asset={row.account.asset} />,
          },
        ]}
      />
      {others > 0 && <p class="lesser">The request also involves {counted(others, "account that is", "accounts that are")} not shown.</p>}
    </>
  );
}
