import { useState } from "preact/hooks";
import { get, getFile } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import { Download } from "../parts/buttons";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Money, PaymentLink } from "../support/links";
import { countText } from "../words/amounts";
import { eventName, movesMoney } from "./events";

type Transaction = Schemas["Transaction"];

const ROUTE = "/v1/audit/proofs/transfers/{ledger}/{id}";
const PROOFS_MAX = 20;

/** A hold posts nothing, so its captures stand for it. */
async function postedLegs(ledger: string, transaction: Transaction, signal: AbortSignal): Promise<Schemas["Transfer"][]> {
  const moved = (transaction.related ?? []).filter((one) => one.status === "posted" && movesMoney(one)).slice(0, PROOFS_MAX);
  const later = await Promise.all(moved.map(({ id }) => get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id }, { signal })));
  const posts = (leg: Schemas["Transfer"]) => leg.status === "posted" && leg.amount !== "0" && movesMoney(leg);
  return [transaction, ...later].flatMap(({ transfers }) => transfers.filter(posts));
}

interface Props {
  ledger: string;
  transaction: Transaction;
}

function Proofs({ ledger, transaction }: Props) {
  const read = useRead(async (signal) => {
    const legs = await postedLegs(ledger, transaction, signal);
    return { hasMore: legs.length > PROOFS_MAX, rows: await Promise.all(legs.slice(0, PROOFS_MAX).map(async (leg) => ({ id: leg.id, event: eventName(leg), ...(await get(ROUTE, { ledger, id: leg.id }, { signal })) }))) };
  }, [ledger, transaction.id, transaction.related]);
  return (
    <Shown read={read} doing="Loading proofs">
      {({ rows, hasMore }) => (
        <>
          <Table
            caption={<span class="lesser">A proof shows that a transfer is in the ledger's signed history. Check a downloaded one with <code>ledgerctl audit proof verify</code>.</span>}
            rows={rows}
            empty="No money has moved, so there is nothing to prove."
            columns={[
              { head: "Transfer", cell: ({ id, event, transfer }) => <PaymentLink ledger={ledger} id={id}>{event}, leg {transfer.number + 1}</PaymentLink> },
              { head: "Amount", numeric: true, cell: ({ transfer }) => <Money of={transfer.amount} asset={transfer.asset} /> },
              { head: "Position", cell: ({ leaf_index, head }) => `${countText(leaf_index + 1)} of ${countText(head.tree_size)} in shard ${head.shard}` },
              { head: "Signed by", cell: ({ head }) => (head.signature ? head.data_centre : "Not signed") },
              { head: "Proof", cell: ({ id }) => <Download name={`proof-${id}.json`} file={() => getFile(ROUTE, { ledger, id })}>Download<span class="spoken"> proof of {id}</span></Download> },
            ]}
          />
          {hasMore && <p class="lesser">Only the first {PROOFS_MAX} transfers are shown.</p>}
        </>
      )}
    </Shown>
  );
}

export function Proof(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Proofs</summary>
      {isOpen && <Proofs {...props} />}
    </details>
  );
}
