import type { VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { get } from "../door/calls";
import { useDeed } from "../door/deeds";
import { absent } from "../door/problem";
import { useRead } from "../door/read";
import { may, reaches } from "../door/session";
import type { Schemas } from "../door/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { Copy } from "../parts/buttons";
import { DeedNews } from "../parts/deed";
import { useOpenForm } from "../parts/form";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Facts, Table } from "../parts/table";
import { Text } from "../parts/text";
import { AccountLink, Money, PaymentLink, TransactionLink } from "../support/links";
import Payment from "../support/payment";
import { isPaymentId } from "../support/question";
import { Sentence } from "../support/sentences";
import { undoneRefundWords } from "../support/standing";
import { readStory, type Story } from "../support/story";
import { WaitingRefunds } from "../support/waiting-refunds";
import { timeText } from "../words/days";
import { type Action, ActionForm, labelsOf } from "./action-form";
import { readFollowsRefund } from "./chain";
import { declineText } from "./decline";
import { eventName, heldRefundName, kindOf, returnsMoney } from "./events";
import { Flow } from "./flow";
import { History } from "./history";
import { Proof } from "./proof";
import { has, hasExpiredLeg, hasPendingRefund, isFollowUp, originOf, type Status, statusOf, statusOfTransfer } from "./status";
import { CurrentTotal, StatusBadge } from "./table";

type Transaction = Schemas["Transaction"];

interface Props {
  ledger: string;
  zone: string;
  transaction: Transaction;
  /** The leg that explains a transaction without totals, such as the one that caused a decline. */
  story?: Story;
  /** What it acts on returns money to the payer. */
  followsRefund: boolean;
}

function Summary({ ledger, zone, transaction, story, followsRefund }: Props) {
  const [first] = transaction.transfers;
  if (first && isFollowUp(transaction) && transaction.status !== "refused") {
    const takesBack = followsRefund && kindOf(first) === "reverse";
    return <>This is part of <TransactionLink ledger={ledger} id={originOf(first)} />.{takesBack && " It takes a refund back from the payer."}</>;
  }
  if (first?.plan && !story) return <>This is the payment of the scheduled transfer <TransactionLink ledger={ledger} id={first.plan} />.</>;
  if (story) return <Sentence story={story} zone={zone} />;
  if (transaction.status === "in_doubt") return <>Checking whether money moved. The transaction cannot be booked twice. This page updates automatically.</>;
  const expiry = transaction.transfers.find(({ status }) => status === "pending")?.expires_at;
  const moved = has(transaction, "captured") || transaction.status === "posted";
  return <>{!moved && "No money moved. "}{has(transaction, "held") && (expiry ? `The hold expires on ${timeText(expiry, zone)}.` : "The hold does not expire.")}</>;
}

function headlineStatus({ transaction, followsRefund }: Props): Status {
  const [first] = transaction.transfers;
  const kind = kindOf(first);
  if (!kind || transaction.status === "refused") return statusOf(transaction);
  if (returnsMoney(first, followsRefund) && has(transaction, "refunded") && !has(transaction, "held"))
    return { kind: "refunded", words: hasPendingRefund(transaction) ? heldRefundName("pending", true) : undoneRefundWords(has(transaction, "refundable") ? "part" : "all") };
  const words = first?.kind === "hold" ? heldRefundName(transaction.status, followsRefund) : eventName(kind, followsRefund, false);
  return { kind: statusOfTransfer({ ...(first ?? transaction), status: transaction.status }, followsRefund).kind, words };
}

function Totals({ transaction }: Props) {
  const names = [["held", "On hold"], ["captured", "Paid"], ["refunded", hasPendingRefund(transaction) ? "Refunded or pending" : "Refunded"], ["refundable", "Left to refund"]] as const;
  const shown = names.filter(([total]) => has(transaction, total === "refundable" ? "refunded" : total));
  if (isFollowUp(transaction) || shown.length === 0) return null;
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
  const deed = useDeed<Transaction>("transaction", ledger, transaction.id);
  const [form, show] = useOpenForm<{ action: Action; transaction: Transaction }>(deed);
  const holds: Action[] = !has(transaction, "held") ? [] : isFollowUp(transaction) || hasExpiredLeg(transaction) ? ["capture", "void"] : ["capture", "adjust", "void"];
  const possible: Action[] = [...holds, ...(has(transaction, "refundable") && !isFollowUp(transaction) ? (["refund"] as const) : [])];
  const isReached = transaction.transfers.every((leg) => reaches(leg.debit_ledger ?? ledger) && reaches(leg.credit_ledger ?? ledger));
  const allowed = possible.filter((action) => isReached && may(action === "refund" ? "transfers:correct" : "transfers:post"));
  const done = () => labelsOf(deed.wish?.request.target.split("/").at(-1) as Action, transaction).done;
  return (
    <>
      {possible.includes("refund") && deed.outcome?.kind !== "waits" && <WaitingRefunds ledger={ledger} ids={[transaction.id]} version={JSON.stringify(transaction.totals)} />}
      <div class="actions no-print">
        {allowed.map((action, index) => (
          <button key={action} type="button" class={index === 0 && !form ? "primary" : undefined} aria-expanded={form?.action === action} aria-disabled={deed.busy} onClick={() => show({ action, transaction })}>
            {labelsOf(action, transaction).title} …
          </button>
        ))}
        {allowed.length === 0 && possible.length > 0 && <span class="lesser">You do not have permission to change this transaction.</span>}
        {transaction.related?.filter(({ kind, status }) => kind === "reverse" && status === "pending").map(({ id }) => (
          <TransactionLink key={id} ledger={ledger} id={id}>View pending refund <Text>{id}</Text></TransactionLink>
        ))}
        <Copy text={() => location.href}>Copy link</Copy>
      </div>
      {form && <ActionForm key={form.action} ledger={ledger} {...form} deed={deed} onClose={() => show()} />}
      <DeedNews deed={deed} done={done} refused={(problem) => `This request moved no money. ${declineText(problem)}`} />
    </>
  );
}

function Legs({ ledger, transaction: { transfers, refused_transfer, related }, followsRefund }: Props) {
  const account = (id?: string, other?: string | null) => id && <AccountLink ledger={other ?? ledger} id={id} />;
  return (
    <Table
      caption={<>Legs <span class="lesser">{related?.length ? "(as created)" : ""}</span></>}
      rows={transfers}
      rowKey={({ id }) => id}
      columns={[
        { head: "Leg", cell: ({ id }) => <><PaymentLink ledger={ledger} id={id}>{`Leg ${Number(/~(\d+)$/.exec(id)?.[1] ?? 0) + 1}`}</PaymentLink>{id === refused_transfer && <span class="bad"> caused the decline</span>}</> },
        { head: "Debit account", cell: (leg) => account(leg.debit_account, leg.debit_ledger) },
        { head: "Credit account", cell: (leg) => account(leg.credit_account, leg.credit_ledger) },
        new Set(transfers.map(({ status }) => status)).size > 1 && { head: "Status", cell: (leg) => <StatusBadge status={statusOfTransfer(leg, followsRefund)} /> },
        transfers.some(({ code }) => code) && { head: "Code", cell: ({ code }) => code && <Text>{code}</Text> },
        { head: "Amount", figures: true, cell: ({ amount, asset }) => <Money of={amount} asset={asset} /> },
      ]}
    />
  );
}

function Details(props: Props) {
  const { ledger, transaction } = props;
  const { id, reference, transfers } = transaction;
  const metadata = Object.entries(transaction.metadata ?? {});
  const hasAmounts = transfers.some(({ amount, debit_account }) => debit_account && amount !== "0");
  return (
    <>
      <Headline
        about={<>Transaction <Text>{id}</Text>{reference && <> · reference <Text>{reference}</Text></>}</>}
        title={<>{hasAmounts && <><CurrentTotal ledger={ledger} transaction={transaction} /> </>}<StatusBadge status={headlineStatus(props)} /></>}
      >
        <Summary {...props} />
      </Headline>
      <Totals {...props} />
      <Actions {...props} />
      {hasAmounts && (
        <>
          <h2>Flow of funds <span class="lesser">{transaction.status === "refused" ? "(as requested)" : transaction.related?.length ? "(as created)" : ""}</span></h2>
          <Flow ledger={ledger} legs={transfers} />
        </>
      )}
      {transaction.status !== "cancelled" && transfers.length > 0 && <History {...props} />}
      {hasAmounts && <Legs {...props} />}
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
  const isOrdinary = transaction.totals && transaction.status !== "refused" && transaction.transfers[0]?.kind !== "plan";
  const followsRefund = await readFollowsRefund(ledger, transaction.transfers[0], signal);
  return { transaction, followsRefund, story: isOrdinary ? undefined : await readStory(ledger, transaction.refused_transfer ?? transaction.transfers[0]?.id ?? id, signal) };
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
          <Details ledger={ledger} zone={zone} {...found} />
        ) : (
          <Headline title={<>Transaction “<Text>{id}</Text>” was not found in {ledger}.</>}>
            A transaction that was sent and got no response can still appear here later. <a href={href(ledger, "search", "", { q: id })}>Search for it</a>
          </Headline>
        )
      }
    </Shown>
  );
}
