import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useMutation } from "../api/mutations";
import { useRead } from "../api/read";
import { retireUnusableId } from "../api/request-id";
import { may, reaches } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { go, href } from "../frame/router";
import { Copy } from "../parts/buttons";
import { MutationStatus } from "../parts/mutation-status";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Facts } from "../parts/table";
import { Text } from "../parts/text";
import Annotations from "../transactions/annotations";
import { heldRefundName, isPayout, returnsMoney } from "../transactions/events";
import { originOf } from "../transactions/status";
import { amountText } from "../words/amounts";
import { dayText, timeText, zoneText } from "../words/days";
import { timeOf } from "./find";
import { VoidForm, RefundForm, refundDeclineText } from "./payment-forms";
import { AccountLink, Money, TransactionLink } from "./links";
import { isPaymentId } from "./question";
import { Sentence } from "./sentences";
import { openNoun, refundableOf, refundedOf, standingOf } from "./standing";
import { goesBack, pays, readSequels, readStory, SEQUELS_MAX, type Story } from "./story";
import { Timeline } from "./timeline";
import { WaitingRefunds } from "./waiting-refunds";

type Transfer = Schemas["Transfer"];

/** The user's next step after a decline. */
function stepAfterDecline({ ledger, payment, debit, credit }: Story): [string, string] | undefined {
  const account = (words: string, party: { ledger: string; id: string }): [string, string] | undefined =>
    may("accounts:read") && reaches(party.ledger) && party.id ? [words, href(party.ledger, "account", party.id)] : undefined;
  const details = payment.refusal_figures;
  const atFault = details?.account && { id: details.account, ledger: details.account_ledger ?? ledger };
  if (payment.refusal === "insufficient_funds") return account("View balance and holds", debit);
  if (payment.refusal === "credit_limit_exceeded") return account("View balance limit", credit);
  if (payment.refusal === "debit_account_not_found" || payment.refusal === "credit_account_not_found") {
    const missing = payment.refusal === "debit_account_not_found" ? debit : credit;
    return may("accounts:read") && missing.id ? ["View similar accounts", href(ledger, "accounts", "", { prefix: missing.id.slice(0, 2) })] : undefined;
  }
  if (atFault) return account("View account", atFault);
  return payment.follows ? ["View original payment", href(ledger, "payment", payment.follows)] : undefined;
}

function Data({ story: { ledger, payment, debit, credit } }: { story: Story }) {
  const metadata = Object.entries(payment.metadata ?? {});
  return (
    <details>
      <summary>Payment details</summary>
      <Facts
        rows={[
          ["ID", <Text>{payment.id}</Text>],
          ["Ledger", ledger],
          ["Leg name", payment.name && <Text>{payment.name}</Text>],
          ["Debit account", debit.id && <AccountLink {...debit} />],
          ["Credit account", credit.id && <AccountLink {...credit} />],
          ["Time (UTC)", timeOf(payment)],
          ["Effective date", payment.effective_date && dayText(payment.effective_date)],
          ["Concerns date", payment.concerns && dayText(payment.concerns)],
          ["Effective time (UTC)", payment.effective_at],
          ["Code", payment.code && <Text>{payment.code}</Text>],
          ["API values", <code>{[payment.type ?? payment.kind, payment.status, payment.refusal, payment.amount, payment.asset].filter(Boolean).join(" ")}</code>],
          ...metadata.map(([name, value]): [VNode, VNode] => [<Text>{name}</Text>, <Text>{typeof value === "string" ? value : JSON.stringify(value)}</Text>]),
        ]}
      />
    </details>
  );
}

function Steps({ story, posts, summary }: { story: Story; posts: Transfer[]; summary: () => string }) {
  const { ledger, payment, asset } = story;
  const mutation = useMutation<Transfer>("follow up", ledger, payment.id);
  const [form, setForm] = useState<Story>();
  const steps = useRef<HTMLDivElement>(null);
  const wasOpen = useRef(false);
  useLayoutEffect(() => {
    if (mutation.outcome && !mutation.busy) setForm(undefined);
    retireUnusableId(mutation);
  }, [mutation.outcome]);
  // Below the form it may be out of sight, under a headline that still says "Paid".
  const notice = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (mutation.outcome?.kind === "unknown") notice.current?.scrollIntoView({ block: "nearest" });
  }, [mutation.outcome?.kind]);
  useLayoutEffect(() => {
    if (wasOpen.current && !form) (mutation.outcome ? document.querySelector<HTMLElement>("main h1") : steps.current?.querySelector("button"))?.focus();
    wasOpen.current = Boolean(form);
  }, [form]);

  const leg = story.isLeg;
  // A declared order is refunded only as a whole, on the page of its transaction.
  const refundable = payment.customer && (leg || payment.follows) ? 0n : refundableOf(payment);
  const isOpen = (payment.status === "pending" && !payment.held_as_one) || payment.status === "planned";
  const allowed = asset && may(isOpen ? "transfers:post" : "transfers:correct") && (!isOpen || !payment.advice || may("transfers:advice"));
  const [post] = posts;
  const next: [string, string] | undefined =
    payment.status === "refused" ? stepAfterDecline(story.culprit ?? story) : post && posts.length === 1 && !isOpen && !leg && !payment.follows ? [allowed ? "View payment to refund" : "View payment", href(ledger, "payment", post.id)] : undefined;
  const Form = form && refundableOf(form.payment) > 0n ? RefundForm : VoidForm;
  const open = () => {
    mutation.dismiss();
    setForm(story);
  };
  const done = (response: Transfer) => (response.kind === "reverse" ? <>The refund of <Money of={response.amount} asset={asset} /> succeeded.</> : "Voided. This request moved no money.");
  return (
    <>
      {refundable > 0n && mutation.outcome?.kind !== "waits" && <WaitingRefunds ledger={ledger} ids={[payment.id, payment.transaction_id]} version={payment.refunded_amount} />}
      {/* The status is below the form, so that the button stays under the second click of a double click. */}
      {form && asset && <Form story={form} asset={asset} mutation={mutation} onClose={() => setForm(undefined)} />}
      <div ref={notice}>
        <MutationStatus mutation={mutation} done={done} failed={(problem) => `This request moved no money. ${refundDeclineText(problem, story)}`} />
      </div>
      {!form && (
        <div class="actions no-print" ref={steps}>
          {(refundable > 0n || isOpen) && !allowed && <span class="lesser">You do not have permission to {isOpen ? "void" : "refund"} {isOpen && payment.advice ? "advices" : "payments"}.</span>}
          {leg && <a class={next ? "button" : "button primary next"} href={href(ledger, "transaction", originOf(payment))}>View the whole transaction</a>}
          {(refundable > 0n || isOpen) && allowed && !mutation.busy && leg && <button type="button" class="link" onClick={open}>{isOpen ? "Void" : "Refund"} only this leg</button>}
          {(refundable > 0n || isOpen) && allowed && !mutation.busy && !leg && (
            <button type="button" class="primary next" onClick={open}>
              {isOpen ? `Void ${openNoun(payment)}` : `Refund up to ${amountText(refundable, asset)}`}
            </button>
          )}
          {leg && post && posts.length === 1 && !payment.follows && !payment.customer && refundableOf(post) > 0n && may("transfers:correct") && <a href={href(ledger, "payment", post.id)}>View its capture to refund only this leg</a>}
          {next && <a class="button primary next" href={next[1]}>{next[0]}</a>}
          {!leg && payment.committed_at && payment.kind !== "plan" && (
            <a href={href(ledger, "transaction", payment.status === "pending" ? payment.transaction_id : originOf(payment))}>
              {payment.status === "pending" && allowed ? (payment.follows ? "Complete refund" : "Capture or adjust") : payment.of_settlement && payment.status !== "pending" ? "View payout" : "View transaction"}
            </a>
          )}
          <Copy text={summary}>Copy summary</Copy>
          <Copy text={() => location.href}>Copy link</Copy>
        </div>
      )}
    </>
  );
}

function Told({ story, zone }: { story: Story; zone: string }) {
  const { ledger, payment, asset } = story;
  // Most payments have no sequel, and say so themselves: then no index is asked.
  const marks = [payment.refunded_amount, payment.reversed_by, payment.resolved_by, payment.kind === "hold" && payment.remaining_amount !== payment.amount && payment.remaining_amount];
  const sequels = useRead(async (signal) => (marks.some(Boolean) ? readSequels(ledger, payment.id, signal) : []), marks);
  const later = sequels.data ?? [];
  const posts = later.filter((one) => pays(one) && (one.follows ?? one.plan) === payment.id);
  const backOfPosts = posts.reduce((sum, post) => sum + refundedOf(post), 0n);
  const isRefund = returnsMoney(payment);
  const pendingRefund = later.filter((one) => one.status === "pending" && goesBack(story, one)).reduce((sum, hold) => sum + BigInt(hold.remaining_amount ?? hold.amount ?? 0), 0n);
  const { words, tone } = pendingRefund > 0n ? ({ words: heldRefundName("pending"), tone: "wait" } as const) : standingOf(payment);
  const sentence = useRef<HTMLSpanElement>(null);
  const summary = () => {
    const when = timeOf(payment) && `, ${timeText(timeOf(payment), zone)} (${zoneText(zone)})`;
    return `Payment ${payment.id} in ${ledger}${when}\n${words}. ${sentence.current?.textContent.trim()}`;
  };
  return (
    <>
      <Headline about={<>Payment <Text>{payment.id}</Text>{payment.reference && <> · reference <Text>{payment.reference}</Text></>}</>} title={words} tone={tone}>
        <span ref={sentence}>
          <Sentence story={story} zone={zone} sequels={later.length < SEQUELS_MAX ? sequels.data : undefined} pendingRefund={pendingRefund} />
          {backOfPosts > pendingRefund && later.length < SEQUELS_MAX && <> <Money of={backOfPosts - pendingRefund} asset={asset} /> of the amount paid was {isRefund ? "later reversed" : "refunded"}.</>}
          {pendingRefund > 0n && <> A refund of <Money of={pendingRefund} asset={asset} /> is still pending, and has not reached the payer.</>}
        </span>
      </Headline>
      {story.isLeg && <p>This is one leg of the transaction <TransactionLink ledger={ledger} id={payment.id === payment.transaction_id ? originOf(payment) : payment.transaction_id} />, whose legs succeed or fail together.</p>}
      <Steps story={story} posts={posts} summary={summary} />
      <Shown read={sequels} doing="Loading the timeline">
        {(all) => <Timeline story={story} sequels={all} zone={zone} />}
      </Shown>
      {later.length >= SEQUELS_MAX && <p class="lesser">Only the latest events are shown. See the account statement for the full history.</p>}
      <Data story={story} />
      {payment.committed_at && payment.id === payment.transaction_id && <Annotations ledger={ledger} id={payment.id} />}
    </>
  );
}

export default function Payment({ ledger, id, zone }: PageProps) {
  const [unsure, setUnsure] = useState(false);
  const read = useRead(async (signal) => (isPaymentId(id) ? readStory(ledger, id, signal) : undefined), [ledger, id], unsure ? 1000 : 15_000);
  useLayoutEffect(() => setUnsure(read.data?.payment.status === "in_doubt"), [read.data]);
  // Only the page of its transaction has a payout's calculation, lines and actions.
  const isMoved = read.data !== undefined && isPayout(read.data.payment);
  useLayoutEffect(() => {
    if (isMoved) go(href(ledger, "transaction", read.data?.payment.transaction_id ?? id), "replace");
  }, [isMoved]);
  if (isMoved) return null;
  return (
    <Shown read={read} doing="Loading the payment" whole>
      {(story) =>
        story ? (
          <Told story={story} zone={zone} />
        ) : (
          <Headline title={<>Payment “<Text>{id}</Text>” was not found in {ledger}.</>}>
            This may be a reference, or the ID of a transaction with several transfers. A payment that was sent and got no response can still appear here later.{" "}
            {may("accounts:read") && <a href={href(ledger, "search", "", { q: id })}>Search for it</a>}
          </Headline>
        )
      }
    </Shown>
  );
}
