import type { ComponentChildren } from "preact";
import { ledgerOf } from "../door/lists";
import type { Schemas } from "../door/types";
import { place } from "../frame/router";
import { Badge } from "../parts/notice";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { AccountName, Money, TransactionLink } from "../support/links";
import { dayText, timeText, zoneText } from "../words/days";
import { type Movement, movementsOf, netTotals, rolesOf } from "./movements";
import { type Status, statusOf, timeOfTransaction, TONES } from "./status";

type Transaction = Schemas["Transaction"];

export function StatusBadge({ status: { kind, words } }: { status: Status }) {
  return <span class={`status ${kind}`}><Badge tone={TONES[kind]}>{words}</Badge></span>;
}

/** What the payers pay. A currency exchange has two amounts. */
export function Total({ ledger, transaction }: { ledger: string; transaction: Transaction }) {
  const totals = transaction.totals ?? netTotals(ledger, transaction.transfers);
  return <>{totals.map(({ total, asset }, index) => <>{index > 0 && " and "}<Money of={total} asset={asset} /></>)}</>;
}

function Parties({ accounts }: { accounts: Movement[] }) {
  const size = ({ debits, credits }: Movement) => (debits > credits ? debits - credits : credits - debits);
  const main = accounts.reduce<Movement | undefined>((most, one) => (!most || (one.asset === most.asset && size(one) > size(most)) ? one : most), undefined);
  return <><span class="party">{main && <AccountName {...main} />}</span>{accounts.length > 1 && <div class="lesser">and {accounts.length - 1} more</div>}</>;
}

export function TransactionTable({ caption, rows, zone, empty }: { caption: string; rows: Transaction[]; zone: string; empty?: ComponentChildren }) {
  const { ledger } = place.value;
  const roles = ({ transfers }: Transaction) => rolesOf([...movementsOf(ledger, transfers).values()]);
  const when = (row: Transaction) => {
    const day = row.transfers[0]?.effective_date ?? row.transfers[0]?.execute_on;
    return day ? dayText(day) : timeOfTransaction(row) && timeText(timeOfTransaction(row), zone);
  };
  return (
    <Table
      caption={<>{caption} <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={rows}
      rowKey={(row) => `${ledgerOf(row, ledger)} ${row.id}`}
      empty={empty}
      columns={[
        { head: "Transaction", cell: (row) => <><div class="id"><TransactionLink ledger={ledgerOf(row, ledger)} id={row.id} /></div>{row.reference && <div class="lesser"><Text>{row.reference}</Text></div>}</> },
        { head: "Status", cell: (row) => <StatusBadge status={statusOf(row)} /> },
        { head: "Date", cell: (row) => <span class="nowrap">{when(row)}</span> },
        { head: "Debited", cell: (row) => <Parties accounts={roles(row).payers} /> },
        { head: "Credited", cell: (row) => <Parties accounts={roles(row).payees} /> },
        { head: "Total", figures: true, cell: (row) => <Total ledger={ledger} transaction={row} /> },
      ]}
    />
  );
}
