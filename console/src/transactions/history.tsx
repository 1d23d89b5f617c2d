import type { ComponentChildren } from "preact";
import { get } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { AccountLink, Money, TransactionLink } from "../support/links";
import { counted } from "../words/amounts";
import { dayText, timeText, zoneText } from "../words/days";
import { authorOf, readAuthors } from "./authors";
import { adviceMark, eventName, eventNames, isPayout, mainLeg, movesMoney, releases, typeOf, uncapturedOf } from "./events";
import { has, timeOfTransaction } from "./status";
import { Total } from "./table";

type Transaction = Schemas["Transaction"];
type Related = Schemas["RelatedTransaction"];

const DETAILS_MAX = 20;

interface Step {
  at: string;
  day?: string;
  what: ComponentChildren;
  amount?: ComponentChildren;
  by?: ComponentChildren;
}

interface Props {
  ledger: string;
  zone: string;
  transaction: Transaction;
}

/** Legs can have `pending` of their own, so a transaction can both pay and hold. */
function firstSteps({ ledger, transaction }: Props): Step[] {
  const main = mainLeg(transaction);
  const step = (what: string, part: Transaction) => ({ at: timeOfTransaction(transaction), day: main?.effective_date, what: what + adviceMark(...part.transfers), amount: <Total ledger={ledger} transaction={part} />, by: authorOf(transaction) });
  if (transaction.status === "refused") return [step("Declined", transaction)];
  if (main && (main.follows || isPayout(main))) return [step(eventName(main), transaction)];
  return ([["payment", "Paid"], ["hold", "Placed on hold"], ["scheduled", "Scheduled"]] as const).flatMap(([wanted, what]) => {
    const transfers = transaction.transfers.filter((leg) => typeOf(leg) === wanted);
    return transfers.length === 0 ? [] : [step(what, transfers.length === transaction.transfers.length ? transaction : { ...transaction, transfers, totals: undefined })];
  });
}

/** A final capture of a part releases the rest, and the API has no event for that. */
function releaseSteps(transaction: Transaction): Step[] {
  const { id, transfers, totals = [], related = [] } = transaction;
  const events = related.filter(({ kind, follows }) => follows === id && kind !== "reverse");
  const last = events.at(-1);
  const isOneHold = transfers.every((leg) => leg.kind === "hold" && (transfers.length === 1 || leg.held_as_one));
  if (!isOneHold || last?.kind !== "post" || has(transaction, "held") || events.some(({ kind, asset = last.asset }) => kind === "void" || asset !== last.asset)) return [];
  const rest = uncapturedOf(BigInt(totals.find(({ asset }) => asset === last.asset)?.total ?? 0), events);
  return rest > 0n ? [{ at: last.committed_at, what: "Remainder released" }] : [];
}

/** The order's legs count such a refund as their own, although their accounts kept the money. */
function PaidFor({ ledger, refund }: { ledger: string; refund: Transaction }) {
  return (
    <>
      {refund.transfers.filter((leg) => leg.paid_for && movesMoney(leg) && typeOf(leg) !== "refund_reversal").map((leg) => (
        <div key={leg.id} class="lesser">
          <AccountLink ledger={ledger} id={leg.debit_account ?? ""} /> paid <Money of={leg.amount} asset={leg.asset} /> for <Text>{leg.paid_for}</Text>
        </div>
      ))}
    </>
  );
}

export function History(props: Props) {
  const { ledger, transaction, zone } = props;
  const related = transaction.related ?? [];
  const latest = related.slice(-DETAILS_MAX);
  const details = useRead(async (signal) => {
    const read = async ({ id }: Related) => [id, await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id }, { signal })] as const;
    const wholes = new Map(await Promise.all(latest.filter(({ id }) => !id.startsWith("!")).map(read)));
    return { wholes, authors: await readAuthors(ledger, transaction, [...wholes.values()], signal) };
  }, [ledger, latest]);

  const names = eventNames(transaction);
  const hasSeveralAssets = (transaction.totals?.length ?? 0) > 1;
  const later = related.map((one): Step => {
    const whole = details.data?.wholes.get(one.id);
    const leg = whole?.transfers.length === 1 && /~(\d+)$/.exec(whole.transfers[0]?.original?.id ?? "")?.[1];
    const event = `${names.get(one.id)}${adviceMark(...(whole?.transfers ?? []))}${leg ? `, only leg ${whole.transfers[0]?.name ?? Number(leg) + 1}` : ""}`;
    return {
      at: one.committed_at,
      day: whole && mainLeg(whole)?.effective_date,
      what: <><TransactionLink ledger={ledger} id={one.id}>{event}</TransactionLink>{whole?.reference && <>: <Text>{whole.reference}</Text></>}{whole && <PaidFor ledger={ledger} refund={whole} />}</>,
      amount: !releases(one) && one.amount && (whole && hasSeveralAssets ? <Total ledger={ledger} transaction={whole} /> : <Money of={one.amount} asset={one.asset} />),
      by: details.data?.authors.get(one.id),
    };
  });
  const expiry = transaction.transfers.find(({ status, resolved_by }) => status === "expired" || resolved_by?.startsWith("!"))?.expires_at;
  const steps: Step[] = [...firstSteps(props), ...later, ...(expiry ? [{ at: expiry, what: "Hold expired" }] : releaseSteps(transaction))].sort((one, other) => one.at.localeCompare(other.at));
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
          { head: "Amount", numeric: true, cell: ({ amount }) => amount },
        ]}
      />
      {details.problem && <Shown read={details} doing="Loading the timeline">{() => null}</Shown>}
      {transaction.totals && !transaction.related && <p class="wait">Captures and refunds are missing from this timeline: the ledger's index is being built, or there are more than 10,000.</p>}
      {related.length > DETAILS_MAX && <p class="lesser">Reasons and authors are shown for the last {counted(DETAILS_MAX, "event")}. Open an earlier event to see its own.</p>}
    </>
  );
}
