import { useState } from "preact/hooks";
import { request } from "../api/calls";
import { type Mutation, renewable, useMutation } from "../api/mutations";
import type { Problem } from "../api/problem";
import { may, mayEnter } from "../api/session";
import type { Schemas } from "../api/types";
import { MutationStatus } from "../parts/mutation-status";
import { AmountField, Choice, typedAmount } from "../parts/fields";
import { Checkbox, Form, useOpenForm } from "../parts/form";
import { PaymentLink } from "../support/links";
import { declineText } from "../transactions/decline";
import { amountText } from "../words/amounts";
import { limitOptions } from "./limits";
import { TransferForm } from "./transfer-form";

type Account = Schemas["Account"];
type Change = Schemas["AccountChange"];

interface Props {
  ledger: string;
  account: Account;
  mutation: Mutation<unknown>;
  onClose: () => void;
}

function change({ ledger, account: { id }, mutation }: Props, what: string, body: Change): void {
  mutation.run({ what, whether: "the account was changed", ...renewable(request("patch", "/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, body)) });
}

function FreezeForm(props: Props) {
  const { account, mutation, onClose } = props;
  const [frozen, setFrozen] = useState<Account["frozen"]>(account.frozen === "none" ? "both" : "none");
  const [out, into] = account.normal_side === "credit" ? (["debits", "credits"] as const) : (["credits", "debits"] as const);
  const options = { both: "All payments", [out]: `Outgoing payments (${out})`, [into]: `Incoming payments (${into})`, none: "Nothing" } as Record<Account["frozen"], string>;
  const what = `${frozen === "none" ? "Unfreeze" : "Freeze"} ${account.id}`;
  return (
    <Form title="Freeze or unfreeze" button={what} mutation={mutation} onClose={onClose} onSubmit={frozen === account.frozen ? undefined : () => change(props, what, { frozen })}>
      <Choice label="Block" value={frozen} options={options} onChange={setFrozen} />
      <p class="lesser">A freeze also blocks new holds and captures, but not advices. Existing holds can still be voided or expire. No money moves.</p>
    </Form>
  );
}

const AMOUNTS = { overdraft: "Overdraft", payment: "Limit per payment", day: "Daily spending limit", month: "Monthly spending limit" };
type Name = keyof typeof AMOUNTS;
const FORCE = "Apply even if the account is already beyond this limit";

function LimitsForm(props: Props) {
  const { account, mutation, onClose } = props;
  const { asset, spending } = account;
  const before: Record<Name, string | null> = { overdraft: account.overdraft === "0" ? null : account.overdraft, payment: spending?.payment?.toString() ?? null, day: spending?.day?.toString() ?? null, month: spending?.month?.toString() ?? null };
  const [limit, setLimit] = useState(account.limit);
  const [texts, setTexts] = useState<Partial<Record<Name, string>>>({});
  const [force, setForce] = useState(false);
  const textOf = (name: Name) => texts[name] ?? (before[name] === null ? "" : amountText(before[name], asset, { bare: true }));
  // Null: no limit. Undefined: the text is not an amount.
  const valueOf = (name: Name) => (texts[name] === undefined ? before[name] : textOf(name).trim() === "" ? null : typedAmount(textOf(name), asset)?.toString());
  const names = (Object.keys(AMOUNTS) as Name[]).filter((name) => name !== "overdraft" || limit !== "none");
  const changed = names.filter((name) => valueOf(name) !== before[name]);
  const canForce = limit !== "none" && (limit !== account.limit || changed.includes("overdraft"));
  // Only what was edited is sent, so that a colleague's change of another field stays.
  const body: Change = {
    ...(limit !== account.limit && { limit }),
    ...(changed.includes("overdraft") && { overdraft: valueOf("overdraft") ?? "0" }),
    ...(canForce && force && { force }),
    ...(changed.some((name) => name !== "overdraft") && { spending: { payment: valueOf("payment"), day: valueOf("day"), month: valueOf("month") } }),
  };
  const isReady = Object.keys(body).length > 0 && names.every((name) => valueOf(name) !== undefined);
  return (
    <Form title="Change limits" button="Save limits" mutation={mutation} onClose={onClose} onSubmit={isReady ? () => change(props, `Change the limits of ${account.id}`, body) : undefined}>
      <Choice label="Balance limit" value={limit} options={limitOptions(account.normal_side)} onChange={setLimit} />
      {names.map((name) => (
        <AmountField key={name} label={AMOUNTS[name]} asset={asset} value={textOf(name)} onInput={(text) => setTexts({ ...texts, [name]: text })} placeholder="None" readOnly={mutation.busy} />
      ))}
      {canForce && <Checkbox checked={force} onChange={setForce}>{FORCE}</Checkbox>}
    </Form>
  );
}

export function AccountActions({ ledger, account, today }: { ledger: string; account: Account; today: string }) {
  const mutation = useMutation<Schemas["Transfer"]>("account", ledger, account.id);
  const [form, show] = useOpenForm<"freeze" | "limits" | "adjustment">(mutation);
  const props = { ledger, account, mutation, onClose: () => show() };
  const button = (which: NonNullable<typeof form>, words: string) => (
    <button type="button" aria-expanded={form === which} aria-disabled={mutation.busy} onClick={() => show(which)}>{words} …</button>
  );
  const [changes, posts] = [may("accounts:correct"), mayEnter() && may("transfers:read")];
  if (account.status === "closed" || !(changes || posts)) return null;
  const isChange = mutation.input?.request.method === "patch";
  const done = ({ id }: Schemas["Transfer"]) => (isChange ? "The account was changed." : <>The <PaymentLink ledger={ledger} id={id}>adjustment</PaymentLink> was posted.</>);
  const failed = (problem: Problem) =>
    isChange && ["insufficient_funds", "credit_limit_exceeded"].includes(problem.code)
      ? `The account is already beyond this limit, so nothing was changed. To set it anyway, tick “${FORCE}”.`
      : declineText(problem);
  return (
    <>
      <div class="actions no-print">
        {changes && button("freeze", account.frozen === "none" ? "Freeze" : "Unfreeze")}
        {changes && button("limits", "Change limits")}
        {posts && button("adjustment", "Post an adjustment")}
      </div>
      {form === "freeze" && <FreezeForm {...props} />}
      {form === "limits" && <LimitsForm {...props} />}
      {form === "adjustment" && <TransferForm {...props} today={today} />}
      <MutationStatus mutation={mutation} done={done} failed={failed} />
    </>
  );
}
