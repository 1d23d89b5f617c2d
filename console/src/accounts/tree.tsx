import type { ComponentChildren } from "preact";
import { readClasses } from "../api/lists";
import { useRead } from "../api/read";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { countText } from "../words/amounts";
import { type AccountType, netOf, readSums, type Sum, TYPES } from "./sums";

interface Row {
  name: ComponentChildren;
  isType: boolean;
  type?: AccountType;
  sums: Sum[];
}

function rowsOf(ledger: string, sums: Sum[]): Row[] {
  const ofTypes = (Object.keys(TYPES) as AccountType[]).flatMap((type): Row[] => {
    const own = sums.filter((sum) => sum.type === type);
    const classes = [...new Set(own.map(({ group }) => group ?? ""))].map((match) => {
      const ofClass = own.filter(({ group }) => group === match);
      return { isType: false, type, sums: ofClass, name: <a href={href(ledger, "accounts", "", { match })}><Text>{ofClass[0]?.name ?? match}</Text></a> };
    });
    return own.length > 0 ? [{ name: TYPES[type], isType: true, type, sums: own }, ...classes] : [];
  });
  const others = sums.filter(({ type }) => !type);
  return others.length > 0 ? [...ofTypes, { name: "No class (credits minus debits)", isType: true, sums: others }] : ofTypes;
}

function Balances({ sums, type }: Row) {
  const byAsset = new Map<string, bigint>();
  for (const sum of sums) byAsset.set(sum.asset, (byAsset.get(sum.asset) ?? 0n) + netOf(sum, type));
  return <>{[...byAsset].map(([asset, net]) => <div key={asset}><Amount of={net} asset={asset} /></div>)}</>;
}

/** The types and classes of the chart of accounts, with their sums. `none` is shown for a ledger without a chart. */
export function ChartTree({ ledger, none }: { ledger: string; none?: ComponentChildren }) {
  const read = useRead(async (signal) => ((await readClasses(ledger, signal)).length > 0 ? readSums({ ledger, group_by: "class", limit: 1000 }, signal) : undefined), [ledger]);
  return (
    <div class="tree">
      <Shown read={read} doing="Loading balances">
        {(sums) =>
          sums ? (
            <Table
              caption="Balances by class"
              rows={rowsOf(ledger, sums)}
              empty="No accounts yet."
              columns={[
                { head: "Class", cell: ({ name, isType }) => (isType ? <strong>{name}</strong> : <span class="child">{name}</span>) },
                { head: "Accounts", numeric: true, cell: (row) => countText(row.sums.reduce((count, { accounts }) => count + accounts, 0)) },
                { head: "Balance", numeric: true, cell: (row) => <Balances {...row} /> },
              ]}
            />
          ) : none
        }
      </Shown>
    </div>
  );
}
