// Captures, adjusts, voids or refunds all legs of a transaction.
import { useState } from "preact/hooks";
import { call, get, request } from "../api/calls";
import type { Mutation } from "../api/mutations";
import { Problem } from "../api/problem";
import { useRead } from "../api/read";
import { requestId } from "../api/request-id";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { AmountField, typedAmount } from "../parts/fields";
import { Checkbox, dryRun, Form, ReasonField, useSettled } from "../parts/form";
import { Shown } from "../parts/shown";
import { approvalNeededText } from "../support/asked";
import { retireUnapprovedIds } from "../support/refund-approvals";
import { amountText } from "../words/amounts";
import { userMetadata } from "./authors";
import { BalancePreview, readPreview } from "./balance-preview";
import { chargebackText } from "./chargeback";
import { declineText } from "./decline";
import { isPayout } from "./events";
import { netTotals } from "./movements";
import { openItemsOf, type Override, type RefundChoices, refundFieldsOf } from "./refund-legs";
import { ItemChoices, RefundOptions } from "./refund-options";
import { has, hasExpiredLeg, actsOnOriginal } from "./status";

type Transaction = Schemas["Transaction"];
export type Action = "capture" | "adjust" | "void" | "refund";

interface Labels {
  title: string;
  whether: string;
  done: string;
  note: string;
}

const ACTIONS: Record<Action, Labels> = {
  capture: { title: "Capture", whether: "money moved", done: "The capture succeeded.", note: "Every leg on hold follows the order's rules or keeps its share, and any sources pay in their order." },
  adjust: { title: "Adjust hold", whether: "the hold was changed", done: "The hold was adjusted. No money moved.", note: "No money moves. Every leg follows the order's rules or keeps its share, and any sources pay in their order." },
  void: { title: "Void hold", whether: "it was voided", done: "The hold was voided. No money moved.", note: "No money moves. Everything that is still on hold is released." },
  refund: { title: "Refund", whether: "money moved", done: "The refund succeeded.", note: "Every leg is refunded in the same proportion. You cannot undo a refund in the console." },
};

const CHARGEBACK = "Record a chargeback";

const OF_DECLARED_ORDER: Partial<Record<Action, Partial<Labels>>> = {
  refund: { note: "Every leg follows the order's rules, so a fixed fee comes back last. You cannot undo a refund in the console." },
};

const OF_PENDING_REFUND: Partial<Record<Action, Partial<Labels>>> = {
  capture: { title: "Complete refund", done: "The refund was paid." },
  void: { title: "Cancel refund", done: "The pending refund was cancelled. No money moved.", note: "No money moves. The pending amount will not be paid back." },
};

const OF_PAYOUT: Partial<Record<Action, Partial<Labels>>> = {
  capture: { title: "Mark as paid", done: "The payout was marked as paid.", note: "Do this only after the bank has confirmed the payout." },
  void: { title: "Mark as rejected", whether: "it was marked as rejected", done: "The payout was marked as rejected. No money moved.", note: "No money moves. The next payout brings this amount forward." },
  refund: { title: "Mark as returned", done: "The payout was marked as returned.", note: "Do this only after the bank has sent the money back. The next payout brings this amount forward." },
};

/** Whether only a late chargeback can still return money of this payment. */
export function isFullyRefunded(transaction: Transaction): boolean {
  return has(transaction, "captured") && !has(transaction, "refundable") && !actsOnOriginal(transaction) && !transaction.transfers.some(isPayout);
}

/** What the button that opens the form says. */
export function openerText(action: Action, transaction: Transaction): string {
  return action === "refund" && isFullyRefunded(transaction) ? CHARGEBACK : labelsOf(action, transaction).title;
}

export function labelsOf(action: Action, transaction: Transaction): Labels {
  return { ...ACTIONS[action], ...(transaction.item_names && OF_DECLARED_ORDER[action]), ...(actsOnOriginal(transaction) && OF_PENDING_REFUND[action]), ...(transaction.transfers.some(isPayout) && OF_PAYOUT[action]) };
}

/** What the form's button says. `money` is empty while the amount is not known. */
function buttonText(action: Action, transaction: Transaction, money: string): string {
  const { title } = labelsOf(action, transaction);
  if (!money) return title;
  if (transaction.transfers.some(isPayout)) return title.replace("Mark", `Mark ${money}`);
  return actsOnOriginal(transaction) ? `${title} of ${money}` : { capture: `Capture ${money}`, adjust: `Hold ${money}`, void: `Void hold of ${money}`, refund: `Refund ${money}` }[action];
}

function shortOfFundsText(): string {
  const force = may("transfers:force") ? ", or skip the limits and let the account go into debt" : "";
  return ` If that money was already paid out, let another account pay its leg${force}. The chart of accounts says which accounts can pay refunds.`;
}

interface Props {
  ledger: string;
  action: Action;
  /** As it was when the form was opened. If a colleague acts meanwhile, this form must not act a second time. */
  transaction: Transaction;
  mutation: Mutation<Transaction>;
  onClose: () => void;
}

function stateOf({ totals, related }: Transaction): string {
  return JSON.stringify([totals?.map(({ held, captured, refunded }) => [held, captured, refunded]), related?.length]);
}

/** The amount is not part of the id, so of two colleagues with different amounts only one succeeds. */
async function idFor({ ledger, action, transaction }: Props): Promise<string> {
  if (action === "refund") await retireUnapprovedIds(ledger, transaction.id);
  const { id, isNew } = await requestId(ledger, action, "transaction", transaction.id, stateOf(transaction));
  // A program's request has another id, so only the transaction itself shows it.
  if (isNew && stateOf(await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id: transaction.id })) !== stateOf(transaction))
    throw new Problem({ code: "precondition_failed" });
  return id;
}

function fieldsOf(action: Action, amount: bigint, most: bigint, keepsRest: boolean, legs: Schemas["Transfer"][]): object {
  if (action === "adjust") return { amount: String(amount), expected_amount: String(most) };
  if (action === "void") return {};
  if (amount === most && action === "refund") return { rest: true };
  // A leg with a timeout of its own may have expired. The capture is declined unless it skips that leg.
  const expired = legs.filter(({ status }) => status === "expired").map(({ id }): [string, string] => [id, "0"]);
  if (amount === most) return expired.length > 0 ? { transfers: Object.fromEntries(expired) } : {};
  return { amount: String(amount), ...(action === "capture" && { final: !keepsRest }) };
}

export function ActionForm(props: Props) {
  const { ledger, action, transaction, mutation, onClose } = props;
  const { id, transfers: legs } = transaction;
  // The API takes `amount` in the asset of the first leg.
  const totals = transaction.totals?.find((one) => one.asset === legs[0]?.asset) ?? transaction.totals?.[0];
  const asset = totals?.asset ?? "";
  const most = BigInt((action === "refund" ? totals?.refundable : totals?.held) ?? 0);
  const [edited, setText] = useState<string>();
  const [choices, setChoices] = useState<RefundChoices>(new Map());
  const [override, setOverride] = useState<Override>(action === "refund" && isFullyRefunded(transaction) ? "over_refund" : "none");
  const isChargeback = override === "over_refund";
  const paid = BigInt(totals?.captured ?? 0);
  const isOfPayout = legs.some(isPayout);
  const [skipped, setSkipped] = useState(new Set<string>());
  const items = action === "refund" ? openItemsOf(transaction, override) : [];
  const chosen = items.map(({ name }) => name).filter((name) => !skipped.has(name));
  const only = items.length > 1 && chosen.length < items.length ? chosen : undefined;
  const options = { ...refundFieldsOf(choices, override), ...(only && { only }) };
  const isSelective = options.keep !== undefined || only !== undefined;
  // Only the server knows how much is left of the chosen legs, so the field is then empty until the user enters a part.
  const text = edited ?? (isSelective ? "" : amountText(isChargeback ? paid : most, asset, { bare: true }));
  const isAllButKept = isSelective && text.trim() === "";
  const [reason, setReason] = useState("");
  const [keepsRest, setKeepsRest] = useState(false);
  const typed = typedAmount(text, asset);
  const isTooMuch = action !== "adjust" && !isChargeback && typed !== undefined && typed > most;
  const wrong = typed === 0n && (most > 0n || isChargeback) ? "Enter an amount greater than zero." : isTooMuch && `You can ${action} at most ${amountText(most, asset)}.`;
  const amount = wrong || (action === "adjust" && typed === most) ? undefined : typed;
  // A chargeback cannot have `rest`. Without an amount, it returns all that the other legs paid.
  const allButKept = isChargeback ? {} : { rest: true };
  const amountFields = isAllButKept ? allButKept : amount === undefined ? undefined : isSelective || isChargeback ? { amount: String(amount) } : fieldsOf(action, amount, most, keepsRest, legs);
  const fields = only?.length === 0 ? undefined : amountFields && { ...amountFields, ...options };
  const endsHolds = action === "void" || (action === "capture" && (amount === most || !keepsRest));
  const route = `/v1/ledgers/{ledger}/transactions/{id}/${action}` as const;

  const asked = JSON.stringify(fields);
  const isSettled = useSettled(asked) === asked && fields !== undefined;
  const trial = useRead(async (signal) => {
    if (!isSettled) return undefined;
    const run = await dryRun(call("post", route, { ledger, id, dry_run: true }, { id: `trial-${crypto.randomUUID()}`, ...fields }, { signal }));
    if (run.declined) return { declined: run.declined };
    const total = netTotals(ledger, run.result.transfers).find((one) => one.asset === asset)?.total;
    return { total, waits: run.result.approval_needed, preview: await readPreview(signal, ledger, run.result.transfers, action === "refund" ? [] : legs, endsHolds) };
  }, [asked, isSettled]);

  const { title, whether, note } = labelsOf(action, transaction);
  const moved = isAllButKept ? trial.data?.total : amount;
  const money = moved === undefined ? "" : amountText(moved, asset);
  const what = isChargeback ? `${CHARGEBACK}${money && ` of ${money}`}` : buttonText(action, transaction, money);
  const send = () =>
    mutation.run(async () => {
      const body = { id: await idFor(props), ...fields, reference: reason.trim() || undefined, metadata: userMetadata(true) };
      return { what, whether, request: request("post", route, { ledger, id }, body) };
    });
  const isFixed = action === "capture" && hasExpiredLeg(transaction);
  const bounds = isChargeback ? `${amountText(paid, asset)} was paid, and ${amountText(most, asset)} is left to refund.` : `${action === "adjust" ? "Currently" : "Up to"} ${amountText(most, asset)}.`;
  const ofItems = only && (only.length > 0 ? "Leave this empty to refund the chosen items in full." : "Choose at least one item.");
  const range = options.keep ? `Leave this empty to refund everything ${isChargeback ? "that was paid, except" : "but"} the kept legs.` : bounds;
  const hint = isFixed ? "A leg has expired and will not be paid. You can capture the others only in full." : (ofItems ?? range);
  const hasOptions = action === "refund" && !isOfPayout;
  return (
    <Form title={isChargeback ? CHARGEBACK : title} button={trial.data?.waits ? `Request approval: ${what}` : what} mutation={mutation} onClose={onClose} onSubmit={trial.data?.preview && send}>
      {action !== "void" && !(isOfPayout && action === "capture") && <AmountField label={action === "adjust" ? "New amount on hold" : "Amount"} asset={asset} value={text} onInput={setText} wrong={wrong} hint={hint} readOnly={mutation.busy || isFixed} focused />}
      {action === "capture" && amount !== undefined && amount < most && (
        <Checkbox checked={keepsRest} onChange={setKeepsRest}>Keep the other {amountText(most - amount, asset)} on hold, instead of releasing it</Checkbox>
      )}
      <ReasonField value={reason} onInput={setReason} readOnly={mutation.busy} />
      <ItemChoices items={items} skipped={skipped} onChange={setSkipped} />
      {hasOptions && <RefundOptions ledger={ledger} transaction={transaction} choices={choices} onChange={setChoices} override={override} onOverride={setOverride} />}
      <div class="preview" aria-live="polite">
        {isSettled && (
          <Shown read={trial} doing="Checking the request">
            {(said) =>
              said?.preview ? (
                <>
                  <BalancePreview preview={said.preview} />
                  {isChargeback && totals && moved !== undefined && <p class="wait">{chargebackText(totals, moved)}</p>}
                  <p>
                    {said.waits && `${approvalNeededText(said.waits, ledger)} `}
                    {legs.length > 1 && !isFixed && !isSelective && !isChargeback ? note : note.replace(/Every leg[^.]*\. ?/, "")}
                  </p>
                </>
              ) : (
                said && <span class="bad">This request would be declined. {declineText(said.declined)}{hasOptions && said.declined.code === "insufficient_funds" && shortOfFundsText()}</span>
              )
            }
          </Shown>
        )}
      </div>
    </Form>
  );
}
