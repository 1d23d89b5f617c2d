import type { ComponentChildren } from "preact";
import type { Schemas } from "../api/types";
import { place, type Query } from "../frame/router";
import { Amount } from "../parts/amount";
import { Badge } from "../parts/notice";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { statusOfTransfer } from "../transactions/status";
import { StatusBadge } from "../transactions/table";
import { dayText, timeText, zoneText } from "../words/days";
import { type Found, timeOf } from "./find";
import { AccountLink, Money, PaymentLink } from "./links";
import { isCancelled } from "./standing";

export function PaymentTable({ caption, rows, zone, empty }: { caption: string; rows: Found["payments"]; zone: string; empty?: ComponentChildren }) {
  const otherLedgers = rows.some(({ ledger }) => ledger !== place.value.ledger);
  return (
    <Table
      caption={<>{caption} <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={rows}
      rowKey={({ ledger, payment }) => `${ledger} ${payment.id}`}
      empty={empty}
      columns={[
        { head: "Payment", cell: ({ ledger, payment }) => <PaymentLink ledger={ledger} id={payment.id}><Text>{payment.id}</Text></PaymentLink> },
        otherLedgers && { head: "Ledger", cell: ({ ledger }) => ledger },
        { head: "Status", cell: ({ payment }) => <StatusBadge status={statusOfTransfer(payment)} /> },
        { head: "Date", cell: ({ payment }) => timeOf(payment) && <span class="nowrap">{timeText(timeOf(payment), zone)}</span> },
        rows.some(({ payment }) => payment.effective_date) && { head: "Effective date", cell: ({ payment }) => payment.effective_date && dayText(payment.effective_date) },
        { head: "Debit account", cell: ({ payment }) => payment.debit_account && <span class="name"><Text>{payment.debit_account}</Text></span> },
        { head: "Credit account", cell: ({ payment }) => payment.credit_account && <span class="name"><Text>{payment.credit_account}</Text></span> },
        { head: "Reference", cell: ({ payment }) => payment.reference && <Text>{payment.reference}</Text> },
        { head: "Amount", numeric: true, cell: ({ payment }) => !isCancelled(payment) && <Money of={payment.amount} asset={payment.asset} /> },
      ]}
    />
  );
}

const FROZEN = { debits: "Frozen for debits", credits: "Frozen for credits", both: "Frozen" };

/** Undefined of an account that works as usual. */
export function hindranceOf(account: Schemas["Account"]): string | undefined {
  return account.status === "closed" ? "Closed" : account.frozen === "none" ? undefined : FROZEN[account.frozen];
}

export function AccountTable({ rows, query }: { rows: Found["accounts"]; query?: Query }) {
  return (
    <Table
      caption="Accounts"
      rows={rows}
      rowKey={({ ledger, account }) => `${ledger} ${account.id}`}
      columns={[
        { head: "Account", cell: ({ ledger, account }) => <AccountLink ledger={ledger} id={account.id} query={query} /> },
        { head: "Status", cell: ({ account }) => (hindranceOf(account) ? <Badge tone="wait">{hindranceOf(account)}</Badge> : "Open") },
        { head: "Available", numeric: true, cell: ({ account }) => <Amount of={account.balances.available} asset={account.asset} /> },
        { head: "Balance", numeric: true, cell: ({ account }) => <Amount of={account.balances.balance} asset={account.asset} /> },
      ]}
    />
  );
}
