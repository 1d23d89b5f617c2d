// What the balance sheet and the income statement share.
import type { ComponentChildren } from "preact";
import { type AccountType, TYPES } from "../accounts/sums";
import { asProblem } from "../api/problem";
import type { Schemas } from "../api/types";
import { href, type Query } from "../frame/router";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Headline } from "../parts/headline";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { codeOf } from "../words/amounts";

export interface Line {
  name: ComponentChildren;
  amount?: string | bigint;
  kind: "heading" | "class" | "total";
}

/** A heading, a line for each class of the type, `more` lines and a total. `days` is the query of the links to the accounts. */
export function section(ledger: string, classes: Schemas["ReportClasses"], type: AccountType, total: string, days: Query, more: Line[] = []): Line[] {
  const lines = classes.filter((one) => one.type === type).map(({ match, name, amount }): Line => (
    { kind: "class", amount, name: <a href={href(ledger, days.from ? "income-accounts" : "report-accounts", match, days)}><Text>{name ?? match}</Text></a> }
  ));
  return [{ kind: "heading", name: TYPES[type] }, ...lines, ...more, { kind: "total", name: `Total ${TYPES[type].toLowerCase()}`, amount: total }];
}

export function unlessZero(name: string, amount: string): Line[] {
  return amount === "0" ? [] : [{ kind: "class", name, amount }];
}

export function ReportTable({ asset, lines }: { asset: string; lines: Line[] }) {
  return (
    <div class="report">
      <Table
        caption={`In ${codeOf(asset)}`}
        rows={lines}
        columns={[
          { head: "Item", cell: ({ name, kind }) => <span class={kind === "class" ? "child" : kind}>{name}</span> },
          { head: "Amount", numeric: true, cell: ({ amount }) => amount !== undefined && <Amount of={amount} asset={asset} bare /> },
        ]}
      />
    </div>
  );
}

export function finalText(isFinal: boolean): string {
  return isFinal ? "This period is closed, so these amounts are final." : "This period is not closed, so these amounts can still change.";
}

export function Output({ name, file }: { name: string; file: () => Promise<Blob> }) {
  return (
    <>
      <Download name={name} file={file}>Download CSV</Download>
      <button type="button" onClick={() => print()}>Print</button>
    </>
  );
}

/** For `.catch`: a ledger without a chart has no report. */
export function withoutChart(thrown: unknown): undefined {
  if (asProblem(thrown).code !== "chart_not_found") throw thrown;
}

export function NoChart({ ledger }: { ledger: string }) {
  return (
    <Headline title={`${ledger} has no chart of accounts.`}>
      This report needs one, to tell assets, liabilities, revenue and expenses apart. Ask an operator to set it with <code>ledgerctl chart set</code>.
    </Headline>
  );
}
