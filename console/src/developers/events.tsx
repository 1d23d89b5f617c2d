import { useMemo, useState } from "preact/hooks";
import { get } from "../api/calls";
import { ledgerOf } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { Copy } from "../parts/buttons";
import { Dialog } from "../parts/dialog";
import { Choice } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { oneLine } from "../parts/text";
import { movedText } from "../support/asked";
import { AccountLink, TransactionLink } from "../support/links";
import { Total } from "../transactions/table";
import { timeText, zoneText } from "../words/days";
import { DEFAULT_EVENTS, EVENT_TYPES } from "./words";

type Event = Schemas["TypedEvent"];
type Props = PageProps & { types: string };

const ROUTE = "/v1/ledgers/{ledger}/events";
const ROWS = 50;

function Json({ event }: { event: Event }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>JSON<span class="spoken"> of event {event.id}</span></button>
      {isOpen && (
        <div class="payload">
          <Dialog title={`Event ${event.id}`} onClose={() => setOpen(false)}>
            <div class="actions">
              <button type="button" onClick={() => setOpen(false)}>Close</button>
              <Copy text={JSON.stringify(event, null, 2)}>Copy JSON</Copy>
            </div>
            <pre>{JSON.stringify(event, null, 2).split("\n").map(oneLine).join("\n")}</pre>
          </Dialog>
        </div>
      )}
    </>
  );
}

function EventTable({ ledger, zone, caption, rows, empty }: PageProps & { caption: string; rows: Event[]; empty: string }) {
  const subject = ({ transaction, transaction_id, account, account_ledger, approval }: Event) => {
    if (approval) return <>{may("approvals:write") ? <a href={href(approval.ledger, "waiting", approval.id)}>{approval.id}</a> : approval.id} ({approval.replaced_by ? "replaced" : approval.status})</>;
    if (transaction) return <TransactionLink ledger={ledgerOf(transaction, ledger)} id={transaction.id} />;
    return account ? <AccountLink ledger={account_ledger ?? ledger} id={account} /> : transaction_id && <TransactionLink ledger={ledger} id={transaction_id} />;
  };
  return (
    <Table
      caption={<>{caption} <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={rows}
      rowKey={({ id }) => id}
      empty={empty}
      columns={[
        { head: "Time", cell: ({ at }) => <span class="nowrap">{timeText(at, zone, "seconds")}</span> },
        { head: "Event", cell: ({ type }) => EVENT_TYPES[type] ?? type },
        { head: "Subject", cell: subject },
        { head: "Amount", numeric: true, cell: ({ transaction, approval }) => (transaction ? <Total ledger={ledger} transaction={transaction} /> : approval && movedText(approval)) },
        { head: "Data", cell: (event) => <Json event={event} /> },
      ]}
    />
  );
}

function FromTheStart(props: Props) {
  const { ledger, types, query: { cursor } } = props;
  const read = useRead((signal) => get(ROUTE, { ledger, types, limit: ROWS, ...(cursor ? { cursor } : { start: "oldest" as const }) }, { signal }), [ledger, types, cursor]);
  return (
    <Shown read={read} doing="Loading events">
      {(page) => (
        <>
          <EventTable {...props} caption="Oldest first" rows={page.data as Event[]} empty={page.has_more ? "None so far. Choose Next to search further." : "No events."} />
          <Pager page={page} />
        </>
      )}
    </Shown>
  );
}

function Live(props: Props) {
  const { ledger, types } = props;
  const feed = useMemo((): { cursor?: string; rows: Event[] } => ({ rows: [] }), [ledger, types]);
  const read = useRead(async (signal) => {
    const page = await get(ROUTE, { ledger, types, limit: 1000, ...(feed.cursor ? { cursor: feed.cursor } : { start: "newest" as const }) }, { signal });
    signal.throwIfAborted();
    feed.cursor = page.next_cursor;
    feed.rows = [...(page.data as Event[]).reverse(), ...feed.rows].slice(0, ROWS);
    return feed.rows;
  }, [ledger, types], 1000);
  return (
    <Shown read={read} doing="Connecting">
      {(rows) => <EventTable {...props} caption="Newest first" rows={rows} empty="Waiting for new events …" />}
    </Shown>
  );
}

export default function Events(props: PageProps) {
  const { ledger, query } = props;
  const types = query.type && Object.hasOwn(EVENT_TYPES, query.type) ? query.type : "all";
  return (
    <>
      <Headline title={`Events of ${ledger}`}>These are the events that webhooks and the event feed deliver.</Headline>
      <div class="filters">
        <Choice label="Show" value={query.live ? "1" : ""} options={{ "": "All events, oldest first", 1: "New events, live" }} onChange={(live) => setQuery({ live })} />
        <Choice label="Type" value={types} options={{ all: DEFAULT_EVENTS, ...EVENT_TYPES }} onChange={(type) => setQuery({ type })} />
      </div>
      {query.live ? <Live {...props} types={types} /> : <FromTheStart {...props} types={types} />}
    </>
  );
}
