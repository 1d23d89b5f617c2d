import type { Schemas } from "../api/types";
import { Amount } from "../parts/amount";
import { Table } from "../parts/table";
import { dayText } from "../words/days";
import { ageOf, differenceOf, type Group, type Side, statedBalance } from "./difference";

const TERMS: [keyof Schemas["BalanceProof"], string][] = [
  ["bank_balance", "Bank balance"],
  ["before_ledger", "Balance before the account's first transfer"],
  ["open_in_ledger", "Open transfers"],
  ["open_at_bank", "Open statement lines"],
  ["missing_statements", "Missing statements"],
  ["explained", "Explained items"],
  ["tolerated", "Differences within the tolerance"],
  ["timing", "Matched with a later day"],
  ["unexplained", "Unexplained difference"],
  ["ledger_balance", "Ledger balance"],
];
const AGES: [number, string][] = [[31, "Over 30 days"], [8, "8 to 30 days"], [3, "3 to 7 days"], [0, "Up to 2 days"]];

/** The steps from the bank's balance to the ledger's. */
export function BalanceProof({ proof, asset }: { proof: Schemas["BalanceProof"]; asset: string }) {
  const terms = TERMS.map(([term, name]) => ({ term, name, amount: statedBalance(proof[term], asset) ?? 0n, isBalance: term.endsWith("_balance") }));
  return (
    <Table
      caption={`Balance proof for ${dayText(proof.date)}`}
      rows={terms.filter(({ term, amount, isBalance }) => isBalance || amount !== 0n || term === "unexplained")}
      columns={[
        { head: "Item", cell: ({ name, isBalance }) => (isBalance ? <strong>{name}</strong> : name) },
        { head: "Amount", numeric: true, cell: ({ amount, isBalance }) => <Amount of={amount} asset={asset} signed={!isBalance} /> },
      ]}
    />
  );
}

export function OpenItemsByAge({ open, result, side }: { open: Group[]; result: Schemas["ReconciliationResult"]; side: Side }) {
  const bandOf = (group: Group) => AGES.find(([days]) => ageOf(group, result) >= days);
  const bands = AGES.map((band) => ({ name: band[1], items: open.filter((group) => bandOf(group) === band) }));
  return (
    <Table
      caption="Open items by age"
      rows={bands.filter(({ items }) => items.length > 0)}
      columns={[
        { head: "Age", cell: ({ name }) => name },
        { head: "Items", numeric: true, cell: ({ items }) => items.length },
        { head: "Bank less ledger", numeric: true, cell: ({ items }) => <Amount of={differenceOf(items, side)} asset={result.asset} signed /> },
      ]}
    />
  );
}
