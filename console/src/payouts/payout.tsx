// What the page of a transaction shows for a settlement: how its amount was calculated, and the lines that it covers.
import { get } from "../api/calls";
import { ledgerOf } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Shown } from "../parts/shown";
import { Facts, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { AccountLink, Money, TransactionLink } from "../support/links";
import { statementFile } from "../support/statement-file";
import { lineMark, noteOf } from "../transactions/events";
import { has, hasPendingRefund, transactionOf } from "../transactions/status";
import { codeOf } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { figuresOf } from "./figures";

type Line = Schemas["StatementLine"];

interface Props {
  ledger: string;
  zone: string;
  payout: Schemas["Transfer"];
}

export function PayoutSummary({ ledger, payout, transaction }: Props & { transaction: Schemas["Transaction"] }) {
  const from = <AccountLink ledger={ledger} id={payout.debit_account ?? ""} />;
  const to = <AccountLink ledger={payout.credit_ledger ?? ledger} id={payout.credit_account ?? ""} />;
  const again = "The next payout brings this amount forward.";
  const fee = transaction.transfers[1] && <> The bank gets <Money of={payout.amount} asset={payout.asset} />, and the rest is the fee.</>;
  if (payout.amount === "0") return <>No money moved, because {from} had {payout.min_amount ? "less than the minimum" : "nothing"} to pay out.</>;
  if (has(transaction, "held")) return <>The amount is on hold in {from} until you mark the payout through {to} as paid or rejected.{fee}</>;
  if (!has(transaction, "captured")) return <>No money moved, and the amount is available in {from} again. {again}</>;
  const back = <Money of={transaction.totals?.[0]?.refunded} asset={payout.asset} />;
  return (
    <>
      The amount was paid out of {from} through {to}.{fee}
      {has(transaction, "refunded") && (hasPendingRefund(transaction) ? <> {back} was returned, or its return is pending.</> : <> {back} was returned. {again}</>)}
    </>
  );
}

function Figures({ ledger, zone, payout, settlement }: Props & { settlement: Schemas["Settlement"] }) {
  const { previous, after, until, failed } = settlement;
  const money = (of: bigint | string | undefined) => <Money of={of} asset={payout.asset} />;
  return (
    <>
      <div class="report">
        <Table
          caption="Calculation"
          rows={figuresOf(settlement, payout.reserve)}
          columns={[
            { head: "Item", cell: ({ name }) => name, foot: "Payout" },
            { head: "Amount", numeric: true, cell: ({ amount }) => money(amount), foot: money(payout.amount) },
          ]}
        />
      </div>
      <Facts
        rows={[
          ["Lines booked", `${after ? `After ${timeText(after, zone, "seconds")}, up` : "Up"} to ${timeText(until, zone, "seconds")} in ${zoneText(zone)}`],
          ["Previous payout", previous && <TransactionLink ledger={ledger} id={previous} />],
          ["Rejected or returned, and brought forward", failed.length > 0 && failed.map(({ id, amount }) => <div key={id}><TransactionLink ledger={ledger} id={id} />: {money(amount)}</div>)],
        ]}
      />
    </>
  );
}

function Lines({ ledger, zone, payout: { transaction_id: settlement, debit_account: id = "" }, asset, cursor }: Props & { asset: string; cursor?: string }) {
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/accounts/{id}/postings", { ledger, id, settlement, cursor }, { signal }), [ledger, id, settlement, cursor]);
  const order = (line: Line) => (line.original ? transactionOf(line.original.id) : line.transaction_id);
  const side = (head: string, wanted: Line["side"]) => ({ head, numeric: true, cell: (line: Line) => line.side === wanted && <Amount of={line.amount} asset={asset} bare /> });
  return (
    <Shown read={read} doing="Loading the lines">
      {(page) => (
        <>
          <Table
            caption={<>Lines covered <span class="lesser">(in {codeOf(asset)}, times in {zoneText(zone)})</span></>}
            rows={page.data}
            empty={page.has_more ? undefined : "This payout covers no new lines."}
            columns={[
              { head: "Booked", cell: (line) => <span class="nowrap">{timeText(line.committed_at, zone)}</span> },
              { head: "Transaction", cell: (line) => <><TransactionLink ledger={ledgerOf(line, ledger)} id={order(line)} />{lineMark(line) && <div class="lesser">{lineMark(line)}</div>}</> },
              page.data.some(({ name }) => name) && { head: "Leg", cell: ({ name }) => <Text>{name}</Text> },
              page.data.some((line) => noteOf(line, "code")) && { head: "Code", cell: (line) => <Text>{noteOf(line, "code")}</Text> },
              { head: "Reference", cell: (line) => <Text>{noteOf(line, "reference")}</Text> },
              side("Credit", "credit"),
              side("Debit", "debit"),
            ]}
          />
          <Pager page={page} />
          {page.data.length > 0 && <Download name={`${ledger}-${settlement}.csv`} file={() => statementFile(ledger, id, asset, { settlement })}>Download all lines</Download>}
        </>
      )}
    </Shown>
  );
}

export function PayoutDetails({ cursor, ...props }: Props & { cursor?: string }) {
  const { settlement, asset } = props.payout;
  return (
    <>
      {settlement && <Figures {...props} settlement={settlement} />}
      {asset && may("accounts:read") && <Lines {...props} asset={asset} cursor={cursor} />}
    </>
  );
}
