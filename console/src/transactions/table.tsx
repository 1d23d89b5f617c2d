import type { ComponentChildren } from "preact";
import { ledgerOf } from "../api/lists";
import type { Schemas } from "../api/types";
import { place } from "../frame/router";
import { Badge } from "../parts/notice";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { AccountName, Money, TransactionLink } from "../support/links";
import { businessDay, dayText, timeText, wallClock, zoneText } from "../words/days";
import { currentLegs, type Movement, movementsOf, netTotals, rolesOf } from "./movements";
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

/** What is paid or on hold now. After an adjustment or a partial capture that differs from the first total, which then follows it. */
export function CurrentTotal({ ledger, transaction }: { ledger: string; transaction: Transaction }) {
  const now = (transaction.totals ?? []).map((one) => ({ ...one, total: String(BigInt(one.held) + BigInt(one.captured)) }));
  const first = <Total ledger={ledger} transaction={transaction} />;
  if (now.every(({ total }) => total === "0") || now.every(({ total }, index) => total === transaction.totals?.[index]?.total)) return first;
  return <><Total ledger={ledger} transaction={{ ...transaction, totals: now }} /> <span class="lesser originally">(originally {first})</span></>;
}

function Parties({ accounts }: { accounts: Movement[] }) {
  const size = ({ debits, credits }: Movement) => (debits > credits ? debits - credits : credits - debits);
  const main = accounts.reduce<Movement | undefined>((most, one) => (!most || (one.asset === most.asset && size(one) > size(most)) ? one : most), undefined);
  return <><span class="party">{main && <AccountName {...main} />}</span>{accounts.length > 1 && <span class="lesser more"> and {accounts.length - 1} more</span>}</>;
}

function Name({ ledger, row: { id, reference, transfers: [first] } }: { ledger: string; row: Transaction }) {
  return (
    <>
      <div class="id"><TransactionLink ledger={ledger} id={id} /></div>
      {first?.plan && <div class="lesser">Scheduled as <Text>{first.plan}</Text></div>}
      {reference && <div class="lesser"><Text>{reference}</Text></div>}
    </>
  );
}

interface Props {
  caption: string;
  rows: Transaction[];
  rules?: Schemas["Ledger"];
  zone: string;
  empty?: ComponentChildren;
}

export function TransactionTable({ caption, rows, rules, zone, empty }: Props) {
  const { ledger } = place.value;
  const roles = ({ transfers }: Transaction) => rolesOf([...movementsOf(ledger, currentLegs(transfers) ?? transfers).values()]);
  const when = (row: Transaction) => {
    const day = row.transfers[0]?.effective_date ?? row.transfers[0]?.execute_on;
    const at = timeOfTransaction(row);
    if (day || !at) return day && dayText(day);
    // The date filters go by business day, which differs after a cut-off time or in another time zone.
    const counted = businessDay(rules, row.transfers[0]?.effective_at ?? at);
    const differs = ledgerOf(row, ledger) === ledger && counted !== wallClock(at, zone).day;
    return <>{timeText(at, zone)}{differs && <div class="lesser">Business day {dayText(counted)}</div>}</>;
  };
  return (
    <Table
      caption={<>{caption} <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={rows}
      rowKey={(row) => `${ledgerOf(row, ledger)} ${row.id}`}
      empty={empty}
      columns={[
        { head: "Transaction", cell: (row) => <Name ledger={ledgerOf(row, ledger)} row={row} /> },
        { head: "Status", cell: (row) => <StatusBadge status={statusOf(row)} /> },
        { head: "Date", cell: (row) => <span class="nowrap">{when(row)}</span> },
        { head: "Debited", cell: (row) => <Parties accounts={roles(row).payers} /> },
        { head: "Credited", cell: (row) => <Parties accounts={roles(row).payees} /> },
        { head: "Total", numeric: true, cell: (row) => <CurrentTotal ledger={ledger} transaction={row} /> },
      ]}
    />
  );
}
