import { useState } from "preact/hooks";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Badge, type Tone } from "../parts/notice";
import { Text } from "../parts/text";
import { counted } from "../words/amounts";
import { dayText } from "../words/days";
import { inWords } from "./mapping";
import { Kinds, LongTable } from "./parts";
import { type Fate, isSpent, rejectionText, type TriedRow } from "./trial";

const FATES: [Fate, string, Tone?][] = [["new", "New"], ["here", "Posted"], ["refused", "Rejected", "bad"], ["doubt", "Possible duplicate", "wait"], ["skipped", "Skipped"]];

const SUMS_UNFOLDED = 6;

const mainPart = ({ row }: TriedRow) => (row.payment ?? row.fee)?.transfer;

function whatFor(tried: TriedRow): string {
  const transfer = mainPart(tried);
  const { counterparty, text } = (transfer?.metadata ?? {}) as Record<string, unknown>;
  return [transfer?.reference, counterparty, text].filter((part) => part && typeof part === "string").map(String).join(" · ");
}

function Outcome({ ledger, tried }: { ledger: string; tried: TriedRow }) {
  const [, name, tone] = FATES.find(([fate]) => fate === tried.fate) ?? [];
  if (tried.fate === "here") return <a href={href(ledger, "payment", mainPart(tried)?.id)}>{name}</a>;
  const why = tried.rejection ? rejectionText(tried) : inWords(tried.row.why?.replace(/^line \d+[:,] /, "") ?? "");
  return (
    <>
      <Badge tone={tone}>{name}</Badge> <Text>{why.charAt(0).toUpperCase() + why.slice(1)}</Text>
      {isSpent(tried) && " The decline is recorded under this row's ID. Fix the cause, then download the row and import it again."}
    </>
  );
}

/** What the new rows add to each account. */
export function Sums({ rows, asset }: { rows: TriedRow[]; asset: string }) {
  const sums = new Map<string, { debits: bigint; credits: bigint }>();
  const of = (account: string) => {
    const sum = sums.get(account) ?? { debits: 0n, credits: 0n };
    sums.set(account, sum);
    return sum;
  };
  for (const { transfer } of rows.flatMap(({ fresh }) => fresh)) {
    of(transfer.debit_account).debits += BigInt(transfer.amount);
    of(transfer.credit_account).credits += BigInt(transfer.amount);
  }
  const table = (
    <div class="summary">
      <LongTable
        caption="Totals to post, by account"
        rows={[...sums]}
        columns={[
          { head: "Account", cell: ([account]) => <Text>{account}</Text> },
          { head: "Debits", numeric: true, cell: ([, { debits }]) => <Amount of={debits} asset={asset} /> },
          { head: "Credits", numeric: true, cell: ([, { credits }]) => <Amount of={credits} asset={asset} /> },
        ]}
      />
    </div>
  );
  return sums.size <= SUMS_UNFOLDED ? table : <details><summary>Totals for {counted(sums.size, "account")}</summary>{table}</details>;
}

export function Rows({ ledger, rows, asset }: { ledger: string; rows: TriedRow[]; asset: string }) {
  const [kind, setKind] = useState<Fate | "all">("all");
  const of = (wanted: Fate | "all") => rows.filter(({ fate }) => wanted === "all" || fate === wanted);
  const kinds = FATES.map(([fate, name]): [Fate, string, number] => [fate, name, of(fate).length]).filter(([fate, , count]) => count > 0 || fate === kind);
  return (
    <>
      <Kinds<Fate | "all"> kinds={[["all", "All rows", rows.length], ...kinds]} value={kind} onChange={setKind} />
      <LongTable
        key={kind}
        caption={<span class="spoken">Rows in the file</span>}
        rows={of(kind)}
        empty="No matching rows."
        columns={[
          { head: "Line", cell: ({ row }) => row.line },
          rows.some(({ row }) => row.day) && { head: "Date", cell: ({ row }) => row.day && dayText(row.day) },
          { head: "Debit", cell: (tried) => mainPart(tried) && <span class="name">{mainPart(tried)?.debit_account}</span> },
          { head: "Credit", cell: (tried) => mainPart(tried) && <span class="name">{mainPart(tried)?.credit_account}</span> },
          { head: "Amount", numeric: true, cell: ({ row }) => row.payment && <Amount of={String(row.payment.transfer.amount)} asset={asset} /> },
          rows.some(({ row }) => row.fee) && { head: "Fee", numeric: true, cell: ({ row }) => row.fee && <Amount of={String(row.fee.transfer.amount)} asset={asset} /> },
          { head: "Description", cell: (tried) => whatFor(tried) && <span class="purpose"><Text>{whatFor(tried)}</Text></span> },
          { head: "Status", cell: (tried) => <Outcome ledger={ledger} tried={tried} /> },
        ]}
      />
    </>
  );
}
