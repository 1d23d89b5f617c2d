import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { get } from "../api/calls";
import { useMutation } from "../api/mutations";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import { may, reaches } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Copy } from "../parts/buttons";
import { MutationStatus } from "../parts/mutation-status";
import { useOpenForm } from "../parts/form";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { type Column, Facts, Table } from "../parts/table";
import { Text } from "../parts/text";
import { PayoutDetails, PayoutSummary } from "../payouts/payout";
import { AccountLink, Money, PaymentLink, TransactionLink } from "../support/links";
import Payment from "../support/payment";
import { isPaymentId } from "../support/question";
import { Sentence } from "../support/sentences";
import { undoneRefundWords } from "../support/standing";
import { readStory, type Story } from "../support/story";
import { WaitingRefunds } from "../support/waiting-refunds";
import type { Minor } from "../words/amounts";
import { timeText } from "../words/days";
import { type Action, ActionForm, isFullyRefunded, labelsOf, openerText } from "./action-form";
import Annotations from "./annotations";
import { declineText } from "./decline";
import { eventName, heldRefundName, isHeldRefund, isPayout, mainLeg, noteOf, releases, returnsMoney, typeOf } from "./events";
import { Flow } from "./flow";
import { History } from "./history";
import { currentLegs, heldBy } from "./movements";
import { Proof } from "./proof";
import { legNumber } from "./refund-legs";
import { has, hasExpiredLeg, hasPendingRefund, actsOnOriginal, originOf, type Status, statusOf, statusOfTransfer } from "./status";
import { CurrentTotal, StatusBadge } from "./table";

type Transaction = Schemas["Transaction"];

interface Props {
  ledger: string;
  zone: string;
  transaction: Transaction;
  /** The leg that explains a transaction without totals, such as the one that caused a decline. */
  story?: Story;
}

function Summary({ ledger, zone, transaction, story }: Props) {
  const [first] = transaction.transfers;
  if (first && isPayout(first)) return <PayoutSummary ledger={ledger} zone={zone} payout={first} transaction={transaction} />;
  if (first && actsOnOriginal(transaction) && transaction.status !== "refused") {
    const takesBack = transaction.type === "refund_reversal" && !first.of_settlement;
    return <>This is part of <TransactionLink ledger={ledger} id={originOf(first)} />.{takesBack && " It takes a refund back from the payer."}</>;
  }
  if (first?.plan && !story) return <>This is the payment of the scheduled transfer <TransactionLink ledger={ledger} id={first.plan} />.</>;
  if (story) return <Sentence story={story} zone={zone} />;
  if (transaction.status === "in_doubt") return <>Checking whether money moved. The transaction cannot be booked twice. This page updates automatically.</>;
  const expiry = transaction.transfers.find(({ status }) => status === "pending")?.expires_at;
  const moved = has(transaction, "captured") || transaction.status === "posted";
  return <>{!moved && "No money moved. "}{has(transaction, "held") && (expiry ? `The hold expires on ${timeText(expiry, zone)}.` : "The hold does not expire.")}</>;
}

function headlineStatus({ transaction }: Props): Status {
  const main = mainLeg(transaction);
  if (!main?.follows || transaction.status === "refused") return statusOf(transaction);
  if (returnsMoney(main) && !main.of_settlement && has(transaction, "refunded") && !has(transaction, "held")) return { kind: "refunded", words: undoneRefundWords(has(transaction, "refundable") ? "part" : "all") };
  return { kind: statusOf(transaction).kind, words: isHeldRefund(main) ? heldRefundName(transaction.status) : eventName(main) };
}

function refundedHead(transaction: Transaction): string {
  if (transaction.transfers.some(returnsMoney)) return "Reversed";
  return hasPendingRefund(transaction) ? "Refunded or pending" : "Refunded";
}

function Totals({ transaction }: Props) {
  const names = [["held", "On hold"], ["captured", "Paid"], ["refunded", refundedHead(transaction)], ["refundable", "Left to refund"]] as const;
  const shown = names.filter(([total]) => has(transaction, total === "refundable" ? "refunded" : total));
  if (actsOnOriginal(transaction) || shown.length === 0) return null;
  return (
    <dl class="tiles">
      {shown.map(([total, name]) => (
        <div key={total}>
          <dt>{name}</dt>
          {transaction.totals?.map((one) => <dd><Amount of={one[total]} asset={one.asset} /></dd>)}
        </div>
      ))}
    </dl>
  );
}

function Actions({ ledger, transaction }: Props) {
  const mutation = useMutation<Transaction>("transaction", ledger, transaction.id);
  const [form, show] = useOpenForm<{ action: Action; transaction: Transaction }>(mutation);
  const holds: Action[] = !has(transaction, "held") ? [] : actsOnOriginal(transaction) || hasExpiredLeg(transaction) || transaction.transfers.some(isPayout) ? ["capture", "void"] : ["capture", "adjust", "void"];
  const isRefundable = has(transaction, "refundable") && !actsOnOriginal(transaction);
  const takesChargeback = isFullyRefunded(transaction) && may("transfers:force") && may("transfers:correct");
  const possible: Action[] = [...holds, ...(isRefundable || takesChargeback ? (["refund"] as const) : [])];
  const isReached = transaction.transfers.every((leg) => reaches(leg.debit_ledger ?? ledger) && reaches(leg.credit_ledger ?? ledger));
  const mayChangeHolds = may("transfers:post") && (may("transfers:advice") || !transaction.transfers.some(({ advice, status }) => advice && status === "pending"));
  const allowed = possible.filter((action) => isReached && (action === "refund" ? may("transfers:correct") : mayChangeHolds));
  const done = () => labelsOf(mutation.input?.request.target.split("/").at(-1) as Action, transaction).done;
  return (
    <>
      {possible.includes("refund") && mutation.outcome?.kind !== "waits" && <WaitingRefunds ledger={ledger} ids={[transaction.id]} version={JSON.stringify(transaction.totals)} />}
      <div class="actions no-print">
        {allowed.map((action, index) => (
          <button key={action} type="button" class={index === 0 && !form && !(action === "refund" && (takesChargeback || transaction.transfers.some(isPayout))) ? "primary" : undefined} aria-expanded={form?.action === action} aria-disabled={mutation.busy} onClick={() => show({ action, transaction })}>
            {openerText(action, transaction)} …
          </button>
        ))}
        {allowed.length === 0 && possible.length > 0 && <span class="lesser">You do not have permission to change this transaction.</span>}
        {transaction.related?.filter(({ kind, status }) => kind === "reverse" && status === "pending").map(({ id }) => (
          <TransactionLink key={id} ledger={ledger} id={id}>View pending refund <Text>{id}</Text></TransactionLink>
        ))}
        <Copy text={() => location.href}>Copy link</Copy>
      </div>
      {form && <ActionForm key={form.action} ledger={ledger} {...form} mutation={mutation} onClose={() => show()} />}
      <MutationStatus mutation={mutation} done={done} failed={(problem) => `This request moved no money. ${declineText(problem)}`} />
    </>
  );
}

function Legs({ ledger, transaction }: Props) {
  const { transfers, refused_transfer } = transaction;
  const account = (id?: string, other?: string | null) => id && <AccountLink ledger={other ?? ledger} id={id} />;
  const inPlaceOf = (replaced?: string) => replaced && <div class="lesser">for <Text>{replaced}</Text></div>;
  const hasHolds = transfers.some((leg) => typeOf(leg) === "hold" && leg.committed_at);
  const amountColumn = (head: string, of: (leg: Schemas["Transfer"]) => Minor | undefined): Column<Schemas["Transfer"]> => ({
    head,
    numeric: true,
    cell: (leg) => !releases(leg) && of(leg) !== undefined && <Money of={of(leg)} asset={leg.asset} />,
  });
  return (
    <Table
      caption="Legs"
      rows={transfers}
      rowKey={({ id }) => id}
      columns={[
        { head: "Leg", cell: ({ id, name }) => <><PaymentLink ledger={ledger} id={id}>{name ? <Text>{name}</Text> : `Leg ${legNumber(id)}`}</PaymentLink>{id === refused_transfer && <span class="bad"> caused the decline</span>}</> },
        { head: "Debit account", cell: (leg) => <>{account(leg.debit_account, leg.debit_ledger)}{inPlaceOf(typeOf(leg) === "refund_reversal" ? leg.received_for : leg.paid_for)}</> },
        { head: "Credit account", cell: (leg) => <>{account(leg.credit_account, leg.credit_ledger)}{inPlaceOf(typeOf(leg) === "refund_reversal" ? leg.paid_for : leg.received_for)}</> },
        new Set(transfers.map((leg) => `${typeOf(leg)} ${leg.status}`)).size > 1 && { head: "Status", cell: (leg) => <StatusBadge status={statusOfTransfer(leg)} /> },
        transfers.some((leg) => noteOf(leg, "code")) && { head: "Code", cell: (leg) => <Text>{noteOf(leg, "code")}</Text> },
        amountColumn(hasHolds ? "Original amount" : "Amount", ({ amount }) => amount),
        transfers.some(heldBy) && amountColumn("On hold", heldBy),
        hasHolds && amountColumn("Captured", ({ captured, posted_amount }) => captured ?? posted_amount),
        transfers.some(({ refunded = "0" }) => refunded !== "0") && amountColumn(refundedHead(transaction), ({ refunded }) => refunded),
      ]}
    />
  );
}

function FlowOfFunds({ ledger, transaction }: Props) {
  const { status, transfers, related } = transaction;
  const current = currentLegs(transfers);
  const basis = current ? [has(transaction, "captured") && "paid", has(transaction, "held") && "on hold"].filter(Boolean).join(" and ") || "paid" : "as created";
  const undone = current && has(transaction, "refunded") ? `, before ${transfers.some(returnsMoney) ? "reversals" : "refunds"}` : "";
  return (
    <>
      <h2>Flow of funds <span class="lesser">{status === "refused" ? "(as requested)" : related?.length ? `(${basis}${undone})` : ""}</span></h2>
      <Flow ledger={ledger} legs={current ?? transfers.filter(({ amount }) => amount !== "0")} />
    </>
  );
}

function Details({ cursor, ...props }: Props & { cursor?: string }) {
  const { ledger, zone, transaction } = props;
  const { id, reference, transfers } = transaction;
  const metadata = Object.entries(transaction.metadata ?? {});
  const payout = transfers.find(isPayout);
  const hasAmounts = transfers.some(({ amount, debit_account }) => debit_account && amount !== "0");
  return (
    <>
      <Headline
        about={<>{payout ? "Payout" : "Transaction"} <Text>{id}</Text>{reference && <> · reference <Text>{reference}</Text></>}</>}
        title={<>{hasAmounts && <><CurrentTotal ledger={ledger} transaction={transaction} /> </>}<StatusBadge status={headlineStatus(props)} /></>}
      >
        <Summary {...props} />
      </Headline>
      {!payout && <Totals {...props} />}
      <Actions {...props} />
      {payout ? <PayoutDetails ledger={ledger} zone={zone} payout={payout} cursor={cursor} /> : hasAmounts && <FlowOfFunds {...props} />}
      {transaction.status !== "cancelled" && transfers.length > 0 && <History {...props} />}
      {hasAmounts && !payout && <Legs {...props} />}
      {transaction.committed_at && <Annotations ledger={ledger} id={id} />}
      {metadata.length > 0 && (
        <details>
          <summary>Metadata</summary>
          <Facts rows={metadata.map(([name, value]): [VNode, VNode] => [<Text>{name}</Text>, <Text>{typeof value === "string" ? value : JSON.stringify(value)}</Text>])} />
        </details>
      )}
      {may("audit:read") && transaction.committed_at && <Proof {...props} />}
    </>
  );
}

async function readTransaction(ledger: string, id: string, signal: AbortSignal): Promise<Omit<Props, "ledger" | "zone"> | undefined> {
  const read = isPaymentId(id) ? await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id }, { signal }).catch(absent) : undefined;
  if (!read) return undefined;
  // A cancelled id, or one whose outcome is unknown, has no legs.
  const transaction = { ...read, transfers: read.transfers ?? [] };
  const isOrdinary = (transaction.totals ?? transaction.transfers.some(isPayout)) && transaction.status !== "refused" && transaction.transfers[0]?.kind !== "plan";
  return { transaction, story: isOrdinary ? undefined : await readStory(ledger, transaction.refused_transfer ?? transaction.transfers[0]?.id ?? id, signal) };
}

export default function TransactionPage(props: PageProps) {
  const { ledger, id, zone } = props;
  const [isUnknown, setUnknown] = useState(false);
  const read = useRead((signal) => readTransaction(ledger, id, signal), [ledger, id], isUnknown ? 1000 : 15_000);
  useLayoutEffect(() => setUnknown(read.data?.transaction.status === "in_doubt"), [read.data]);
  // A scheduled transfer has no totals or related transactions. Its own page has its payment, refunds and void.
  if (read.data?.transaction.transfers[0]?.kind === "plan") return <Payment {...props} />;
  return (
    <Shown read={read} doing="Loading the transaction" whole>
      {(found) =>
        found ? (
          <Details ledger={ledger} zone={zone} cursor={props.query.cursor} {...found} />
        ) : (
          <Headline title={<>Transaction “<Text>{id}</Text>” was not found in {ledger}.</>}>
            A transaction that was sent and got no response can still appear here later. <a href={href(ledger, "search", "", { q: id })}>Search for it</a>
          </Headline>
        )
      }
    </Shown>
  );
}
