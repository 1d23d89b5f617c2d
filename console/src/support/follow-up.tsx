import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, get, request } from "../door/calls";
import { type Deed, deedId } from "../door/deeds";
import { readFourEyes } from "../door/lists";
import { absent, asProblem, Problem } from "../door/problem";
import { useRead } from "../door/read";
import type { Schemas } from "../door/types";
import { Amount } from "../parts/amount";
import { AmountField, Field, typedAmount } from "../parts/fields";
import { Shown } from "../parts/shown";
import { amountText } from "../words/amounts";
import { problemText } from "../words/problems";
import { Moved } from "./sentences";
import { isCancelled, refundableOf, refundedOf } from "./standing";
import { changeOf, payerOf, type Story } from "./story";

type Transfer = Schemas["Transfer"];

interface Props {
  /** As it stood when the form was opened: what a colleague does meanwhile must not make a second refund out of the same wish. */
  story: Story;
  asset: string;
  deed: Deed<Transfer>;
  onClose: () => void;
}

// Ids that this tab was told it cannot use: a second person declined, or another request has them.
const spent = new Set<string>();

/**
 * The id of the next follow-up of a payment in this state, the same for all who see it so. The amount is no part of it: of two colleagues
 * with two amounts only one gets through. A refusal stays with its id for ever, so the try after it has the next number.
 */
async function nextId(kind: string, { ledger, payment }: Story): Promise<string> {
  for (let tries = 0; ; tries++) {
    const id = await deedId(kind, ledger, payment.id, String(refundedOf(payment)), tries);
    const earlier = await get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id }).catch(absent);
    const pays = earlier?.status === "posted" || earlier?.status === "in_doubt";
    if (pays) return id;
    if (earlier?.status === "refused" || (earlier && isCancelled(earlier)) || spent.has(id)) continue;
    // A program's refund has another id, so only the payment itself tells of it.
    const now = await get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id: payment.id });
    if (refundedOf(now) !== refundedOf(payment)) throw new Problem({ code: "precondition_failed" });
    return id;
  }
}

/** After this the next try is a new request, unless this one's id has paid. */
export function askAnew(deed: Deed<Transfer>): void {
  const body = deed.wish?.request.body;
  if (typeof body === "string") spent.add((JSON.parse(body) as { id: string }).id);
}

export function refundRefusalText(problem: Problem, story: Story): string {
  if (problem.code === "approval_decided") return "The approval request for this refund was declined or has expired.";
  const short = problem.code === "insufficient_funds" ? story.credit : problem.code === "credit_limit_exceeded" ? story.debit : undefined;
  const lessens = short && changeOf(short, short === story.credit ? "debit" : "credit", 1n) === -1n;
  return lessens ? `${short.id} has insufficient funds for this refund.` : problemText(problem);
}

// Nothing is sent before its trial is on the screen, and that comes later than the second Enter of a hasty hand.
const SETTLE_MS = 300;

/** The value once it has stayed for a while; at first undefined. */
function useSettled<T>(value: T): T | undefined {
  const [settled, settle] = useState<T>();
  useEffect(() => {
    const timer = setTimeout(() => settle(value), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** Undefined where the books would take it. */
async function refusalOf(dryRun: Promise<unknown>): Promise<Problem | undefined> {
  try {
    await dryRun;
    return undefined;
  } catch (thrown) {
    if (![409, 422].includes(asProblem(thrown).status) || asProblem(thrown).code === "proxy_response") throw thrown;
    return asProblem(thrown);
  }
}

interface FormProps extends Pick<Props, "deed" | "onClose"> {
  title: string;
  button: string;
  /** Undefined while it cannot be sent. */
  onSubmit?: () => void;
  children: ComponentChildren;
}

function Form({ title, button, deed, onSubmit, onClose, children }: FormProps) {
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit?.();
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Enter" && event.repeat) event.preventDefault();
    if (event.key !== "Escape" || deed.busy) return;
    event.preventDefault();
    onClose();
  };
  return (
    <form class="panel stack no-print" aria-label={title} onSubmit={submit} onKeyDown={onKey}>
      <h2>{title}</h2>
      {children}
      <div class="actions">
        <button class="primary" aria-disabled={deed.busy || !onSubmit}>{button}</button>
        {!deed.busy && <button type="button" class="link" onClick={onClose}>Cancel</button>}
      </div>
    </form>
  );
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
      {after.map(({ id, balance }) => <>{id} will have a balance of <Amount of={balance} asset={asset} />. </>)}A refund cannot be undone.
    </>
  );
}

export function RefundForm({ story, asset, deed, onClose }: Props) {
  const { ledger, payment } = story;
  const most = refundableOf(payment);
  const [text, setText] = useState(amountText(most, asset, { bare: true }));
  const [reason, setReason] = useState("");
  const typed = typedAmount(text, asset);
  const wrong = typed === 0n ? "Enter an amount greater than zero." : typed !== undefined && typed > most && `You can refund at most ${amountText(most, asset)}.`;
  const amount = wrong ? undefined : typed;
  // A whole refund names no amount, and so works in a cluster whose upgrade is unfinished.
  const part = (minor: bigint) => (String(minor) === payment.amount ? undefined : String(minor));

  const tried = useSettled(amount);
  const trial = useRead(async (signal) => {
    if (tried === undefined) return undefined;
    const body = { id: `trial-${crypto.randomUUID()}`, amount: part(tried) };
    const [refusal, rules] = await Promise.all([
      refusalOf(call("post", "/v1/ledgers/{ledger}/transfers/{id}/reverse", { ledger, id: payment.id, dry_run: true }, body, { signal })),
      readFourEyes(ledger, signal),
    ]);
    // A smaller one may wait too, beside earlier ones; the button promises a second person only where that is sure.
    const from = rules?.amounts[asset];
    return { refusal, waits: from !== undefined && tried >= BigInt(from) };
  }, [String(tried)]);

  const sides = [story.debit.account?.normal_side, story.credit.account?.normal_side];
  const whither = sides[0] && sides[0] === sides[1] ? ` to ${payerOf(story).payer.id}` : "";
  const what = amount === undefined ? "Refund" : `Refund ${amountText(amount, asset)}${whither}`;
  const refund = (minor: bigint) =>
    deed.run(async () => {
      const body = { id: await nextId("refund", story), amount: part(minor), reference: reason.trim() || undefined };
      return { what, whether: "money moved", request: request("post", "/v1/ledgers/{ledger}/transfers/{id}/reverse", { ledger, id: payment.id }, body) };
    });
  const wouldWork = tried === amount && trial.data && !trial.data.refusal;
  const waits = wouldWork && trial.data?.waits;
  return (
    <Form title="Refund" button={waits ? `Request approval: ${what}` : what} deed={deed} onClose={onClose} onSubmit={amount === undefined || !wouldWork ? undefined : () => refund(amount)}>
      <AmountField label="Amount" asset={asset} value={text} onInput={setText} wrong={wrong} hint={`Up to ${amountText(most, asset)}.`} readOnly={deed.busy} focused />
      <Field label="Reason (optional)" value={reason} onInput={setReason} maxLength={256} hint="Stored permanently. Do not include names or addresses." readOnly={deed.busy} />
      <div class="preview" aria-live="polite">
        {amount !== undefined && tried === amount && (
          <Shown read={trial} doing="Checking the request">
            {(said) =>
              said?.refusal ? (
                <span class="bad">This request would be declined. {refundRefusalText(said.refusal, story)}</span>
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

export function GiveUpForm({ story, asset, deed, onClose }: Props) {
  const { ledger, payment } = story;
  const [reason, setReason] = useState("");
  const settled = useSettled(true);
  const isPlan = payment.kind === "plan";
  const amount = amountText(payment.remaining_amount ?? payment.amount ?? 0n, asset);
  const trial = useRead((signal) => refusalOf(call("post", "/v1/ledgers/{ledger}/transfers/{id}/void", { ledger, id: payment.id, dry_run: true }, {}, { signal })), []);
  const what = `Void ${isPlan ? "scheduled transfer" : "hold"} of ${amount}`;
  const giveUp = () =>
    deed.run(async () => {
      const body = { id: await nextId("void", story), reference: reason.trim() || undefined };
      return { what, whether: "it was voided", request: request("post", "/v1/ledgers/{ledger}/transfers/{id}/void", { ledger, id: payment.id }, body) };
    });
  return (
    <Form title={isPlan ? "Void scheduled transfer" : "Void hold"} button={what} deed={deed} onClose={onClose} onSubmit={settled && trial.at && !trial.data ? giveUp : undefined}>
      <Field label="Reason (optional)" value={reason} onInput={setReason} maxLength={256} hint="Stored permanently. Do not include names or addresses." readOnly={deed.busy} focused />
      <div class="preview" aria-live="polite">
        <Shown read={trial} doing="Checking the request">
          {(refusal) => (refusal ? <span class="bad">This request would be declined. {problemText(refusal)}</span> : `No money moves. ${amount} will not be paid${isPlan ? "" : ", and will no longer be reserved"}.`)}
        </Shown>
      </div>
    </Form>
  );
}
