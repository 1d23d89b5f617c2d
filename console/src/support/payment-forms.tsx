import { useState } from "preact/hooks";
import { call, get, request } from "../api/calls";
import type { Mutation } from "../api/mutations";
import { Problem } from "../api/problem";
import { useRead } from "../api/read";
import { requestId } from "../api/request-id";
import type { Schemas } from "../api/types";
import { Amount } from "../parts/amount";
import { AmountField, typedAmount } from "../parts/fields";
import { Checkbox, dryRun, Form, ReasonField, useSettled } from "../parts/form";
import { Shown } from "../parts/shown";
import { isLeg, originOf } from "../transactions/status";
import { amountText } from "../words/amounts";
import { problemText } from "../words/problems";
import { TransactionLink } from "./links";
import { retireUnapprovedIds } from "./refund-approvals";
import { Moved } from "./sentences";
import { openNoun, refundableOf, refundedOf } from "./standing";
import { changeOf, payerOf, type Story } from "./story";

type Transfer = Schemas["Transfer"];

interface Props {
  /** The payment when the form was opened. A colleague's later action must not turn the same request into a second refund. */
  story: Story;
  asset: string;
  mutation: Mutation<Transfer>;
  onClose: () => void;
}

/** The amount is not part of the id, so of two colleagues with different amounts only one succeeds. */
async function nextId(kind: string, { ledger, payment }: Story): Promise<string> {
  const { id, isNew } = await requestId(ledger, kind, payment.id, String(refundedOf(payment)));
  // A program's refund has another id, so only the payment itself shows it.
  if (isNew && refundedOf(await get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id: payment.id })) !== refundedOf(payment))
    throw new Problem({ code: "precondition_failed" });
  return id;
}

export function refundDeclineText(problem: Problem, story: Story): string {
  if (problem.code === "approval_decided") return "The approval request for this refund was declined or has expired.";
  const short = problem.code === "insufficient_funds" ? story.credit : problem.code === "credit_limit_exceeded" ? story.debit : undefined;
  const lessens = short && changeOf(short, short === story.credit ? "debit" : "credit", 1n) === -1n;
  return lessens ? `${short.id} has insufficient funds for this refund.` : problemText(problem);
}

/** Undefined if the ledger would accept the request. */
async function declineOf(sent: Promise<unknown>): Promise<Problem | undefined> {
  return (await dryRun(sent)).declined;
}

function RefundPreview({ story, asset, amount }: { story: Story; asset: string; amount: bigint }) {
  const back = { ...story, debit: story.credit, credit: story.debit };
  const after = ([back.debit, back.credit] as const).flatMap((party, index) => {
    const change = changeOf(party, index === 0 ? "debit" : "credit", amount);
    return party.account && change !== undefined ? [{ id: party.id, balance: BigInt(party.account.balances.balance) + change }] : [];
  });
  return (
    <>
      <Moved story={back} amount={amount} tense="future" />.{" "}
      {after.map(({ id, balance }) => <>{id} will have a balance of <Amount of={balance} asset={asset} />. </>)}You cannot undo a refund in the console.
    </>
  );
}

export function RefundForm({ story, asset, mutation, onClose }: Props) {
  const { ledger, payment } = story;
  const most = refundableOf(payment);
  const [text, setText] = useState(amountText(most, asset, { bare: true }));
  const [reason, setReason] = useState("");
  const [isMeant, setMeant] = useState(!isLeg(payment));
  const typed = typedAmount(text, asset);
  const wrong = typed === 0n ? "Enter an amount greater than zero." : typed !== undefined && typed > most && `You can refund at most ${amountText(most, asset)}.`;
  const amount = wrong ? undefined : typed;
  // A whole refund names no amount, and so works in a cluster whose upgrade is unfinished.
  const part = (minor: bigint) => (String(minor) === payment.amount ? undefined : String(minor));

  const tried = useSettled(amount);
  const trial = useRead(async (signal) => {
    if (tried === undefined) return undefined;
    const body = { id: `trial-${crypto.randomUUID()}`, amount: part(tried) };
    const run = await dryRun(call("post", "/v1/ledgers/{ledger}/transfers/{id}/reverse", { ledger, id: payment.id, dry_run: true }, body, { signal }));
    return run.declined ? { decline: run.declined } : { waits: Boolean(run.result.approval_needed) };
  }, [String(tried)]);

  const sides = [story.debit.account?.normal_side, story.credit.account?.normal_side];
  const whither = sides[0] && sides[0] === sides[1] ? ` to ${payerOf(story).payer.id}` : "";
  const what = amount === undefined ? "Refund" : `Refund ${amountText(amount, asset)}${whither}`;
  const refund = (minor: bigint) =>
    mutation.run(async () => {
      await retireUnapprovedIds(ledger, payment.transaction_id);
      const body = { id: await nextId("refund", story), amount: part(minor), reference: reason.trim() || undefined };
      return { what, whether: "money moved", request: request("post", "/v1/ledgers/{ledger}/transfers/{id}/reverse", { ledger, id: payment.id }, body) };
    });
  const wouldWork = tried === amount && trial.data && !trial.data.decline;
  const waits = wouldWork && trial.data?.waits;
  return (
    <Form title="Refund" button={waits ? `Request approval: ${what}` : what} mutation={mutation} onClose={onClose} onSubmit={amount === undefined || !wouldWork || !isMeant ? undefined : () => refund(amount)}>
      <AmountField label="Amount" asset={asset} value={text} onInput={setText} wrong={wrong} hint={`Up to ${amountText(most, asset)}.`} readOnly={mutation.busy} focused />
      <ReasonField value={reason} onInput={setReason} readOnly={mutation.busy} />
      {isLeg(payment) && <Checkbox checked={isMeant} onChange={setMeant}>I want to refund only this leg. The other legs of the transaction stay as they are.</Checkbox>}
      <div class="preview" aria-live="polite">
        {amount !== undefined && tried === amount && (
          <Shown read={trial} doing="Checking the request">
            {(said) =>
              said?.decline ? (
                <>
                  <span class="bad">This request would be declined. {refundDeclineText(said.decline, story)}</span>{" "}
                  {said.decline.code === "insufficient_funds" && <TransactionLink ledger={ledger} id={originOf(payment)}>View more refund options</TransactionLink>}
                </>
              ) : (
                <>{waits && "After a second person approves, "}<RefundPreview story={story} asset={asset} amount={amount} /></>
              )
            }
          </Shown>
        )}
      </div>
    </Form>
  );
}

export function VoidForm({ story, asset, mutation, onClose }: Props) {
  const { ledger, payment } = story;
  const [reason, setReason] = useState("");
  const settled = useSettled(true);
  const isScheduled = payment.kind === "plan";
  const amount = amountText(payment.remaining_amount ?? payment.amount ?? 0n, asset);
  const trial = useRead((signal) => declineOf(call("post", "/v1/ledgers/{ledger}/transfers/{id}/void", { ledger, id: payment.id, dry_run: true }, {}, { signal })), []);
  const what = `Void ${openNoun(payment)} of ${amount}`;
  const submitVoid = () =>
    mutation.run(async () => {
      const body = { id: await nextId("void", story), reference: reason.trim() || undefined };
      return { what, whether: "it was voided", request: request("post", "/v1/ledgers/{ledger}/transfers/{id}/void", { ledger, id: payment.id }, body) };
    });
  return (
    <Form title={`Void ${openNoun(payment)}`} button={what} mutation={mutation} onClose={onClose} onSubmit={settled && trial.at && !trial.data ? submitVoid : undefined}>
      <ReasonField value={reason} onInput={setReason} readOnly={mutation.busy} focused />
      <div class="preview" aria-live="polite">
        <Shown read={trial} doing="Checking the request">
          {(decline) => (decline ? <span class="bad">This request would be declined. {problemText(decline)}</span> : `No money moves. ${amount} will not be paid${isScheduled ? "" : ", and will no longer be reserved"}.`)}
        </Shown>
      </div>
    </Form>
  );
}
