import type { ComponentChildren } from "preact";
import { allRows, get } from "../door/calls";
import { useRead } from "../door/read";
import { may, reaches } from "../door/session";
import type { Schemas } from "../door/types";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { Money, TransactionLink } from "../support/links";
import { counted } from "../words/amounts";
import { dayText, timeText, zoneText } from "../words/days";
import { eventName, eventNames, kindOf } from "./events";
import { timeOfTransaction } from "./status";
import { Total } from "./table";

type Transaction = Schemas["Transaction"];
type Related = Schemas["RelatedTransaction"];

const DETAILS_MAX = 20;
const LOGGED_WITHIN_MS = 30_000;

interface Step {
  at: string;
  day?: string;
  what: ComponentChildren;
  amount?: ComponentChildren;
  by?: ComponentChildren;
}

/** The audit log records requests, not their outcomes. It names the author only if one person asked for this refund at that time. */
async function loggedAuthor(ledger: string, transaction: Transaction, refund: Related, signal: AbortSignal): Promise<string | undefined> {
  if (refund.kind !== "reverse" || !may("audit:read") || !reaches("*")) return undefined;
  const from = new Date(Date.parse(refund.committed_at) - LOGGED_WITHIN_MS).toISOString();
  const entries = await allRows((cursor) => get("/v1/access/journal", { from, until: refund.committed_at, limit: 1000, cursor }, { signal }), 1000);
  const isIt = ({ kind, route, target, query, ledger: where }: Schemas["AccessNote"]) =>
    kind === "request" && where === ledger && /\/(refund|reverse)$/.test(route ?? "") && !query?.includes("dry_run=true") &&
    [transaction.id, refund.follows].includes(target?.replace(/~\d+$/, ""));
  const people = new Set(entries.filter(isIt).map(({ person, caller }) => person ?? caller));
  return people.size === 1 ? [...people][0] : undefined;
}

/** Any client can write metadata, so the name is shown with its source. */
function statedAuthor(transaction?: Transaction): ComponentChildren {
  const user: unknown = transaction?.metadata?.console_user;
  return typeof user === "string" && <><Text>{user}</Text> <span class="lesser">(console)</span></>;
}

interface Props {
  ledger: string;
  zone: string;
  transaction: Transaction;
  /** What it acts on returns money to the payer. */
  followsRefund: boolean;
}

/** Legs can have `pending` of their own, so a transaction can both pay and hold. */
function firstSteps({ ledger, transaction, followsRefund }: Props): Step[] {
  const [first] = transaction.transfers;
  const step = (what: string, part: Transaction) => ({ at: timeOfTransaction(transaction), day: first?.effective_date, what, amount: <Total ledger={ledger} transaction={part} />, by: statedAuthor(transaction) });
  const kind = kindOf(first);
  if (transaction.status === "refused") return [step("Declined", transaction)];
  if (kind) return [step(eventName(kind, followsRefund, first?.kind === "hold"), transaction)];
  return ([[undefined, "Paid"], ["hold", "Placed on hold"], ["plan", "Scheduled"]] as const).flatMap(([wanted, what]) => {
    const transfers = transaction.transfers.filter((leg) => leg.kind === wanted);
    return transfers.length === 0 ? [] : [step(what, transfers.length === transaction.transfers.length ? transaction : { ...transaction, transfers, totals: undefined })];
  });
}

export function History(props: Props) {
  const { ledger, transaction, zone, followsRefund } = props;
  const related = transaction.related ?? [];
  const latest = related.slice(-DETAILS_MAX);
  const details = useRead(async (signal) => {
    const read = async (one: Related) => {
      const [whole, author] = await Promise.all([get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id: one.id }, { signal }), loggedAuthor(ledger, transaction, one, signal)]);
      return [one.id, { whole, author }] as const;
    };
    return new Map(await Promise.all(latest.filter(({ id }) => !id.startsWith("!")).map(read)));
  }, [ledger, latest]);

  const names = eventNames(related, followsRefund !== (kindOf(transaction.transfers[0]) === "reverse"));
  const later = related.map((one): Step => {
    const { whole, author } = details.data?.get(one.id) ?? {};
    const leg = whole?.transfers.length === 1 && /~(\d+)$/.exec(whole.transfers[0]?.original?.id ?? "")?.[1];
    const event = `${names.get(one.id)}${leg ? `, only leg ${Number(leg) + 1}` : ""}`;
    return {
      at: one.committed_at,
      day: whole?.transfers[0]?.effective_date,
      what: <><TransactionLink ledger={ledger} id={one.id}>{event}</TransactionLink>{whole?.reference && <>: <Text>{whole.reference}</Text></>}</>,
      amount: one.kind !== "void" && one.amount && <Money of={one.amount} asset={one.asset} />,
      by: author ? <><Text>{author}</Text> <span class="lesser">(audit log)</span></> : statedAuthor(whole),
    };
  });
  const expiry = transaction.transfers.find(({ status, resolved_by }) => status === "expired" || resolved_by?.startsWith("!"))?.expires_at;
  const steps: Step[] = [...firstSteps(props), ...later, ...(expiry ? [{ at: expiry, what: "Hold expired" }] : [])].sort((one, other) => one.at.localeCompare(other.at));
  return (
    <>
      <Table
        caption={<>Timeline <span class="lesser">(times in {zoneText(zone)})</span></>}
        rows={steps}
        columns={[
          { head: "Booked", cell: ({ at }) => (at ? <span class="nowrap">{timeText(at, zone)}</span> : "Not recorded") },
          steps.some(({ day }) => day) && { head: "Effective date", cell: ({ day }) => day && dayText(day) },
          { head: "Event", cell: ({ what }) => what },
          steps.some(({ by }) => by) && { head: "By", cell: ({ by }) => by },
          { head: "Amount", figures: true, cell: ({ amount }) => amount },
        ]}
      />
      {details.problem && <Shown read={details} doing="Loading the timeline">{() => null}</Shown>}
      {related.length > DETAILS_MAX && <p class="lesser">Reasons and authors are shown for the last {counted(DETAILS_MAX, "event")}. Open an earlier event to see its own.</p>}
    </>
  );
}
