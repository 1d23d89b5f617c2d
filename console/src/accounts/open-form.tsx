import { useState } from "preact/hooks";
import { request } from "../api/calls";
import { type Mutation, useMutation } from "../api/mutations";
import { readClasses } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import { MutationStatus } from "../parts/mutation-status";
import { Choice, Field } from "../parts/fields";
import { Checkbox, Form, useOpenForm } from "../parts/form";
import { AccountLink } from "../support/links";
import { isId } from "../support/question";
import { codeOf, scaleOf, usualScale } from "../words/amounts";
import { matchesPattern } from "../words/patterns";
import { floorOf } from "./limits";
import { assetsOf, readSums, sideOf } from "./sums";

const SIDES = { credit: "Credit: customer funds, payables, revenue", debit: "Debit: bank accounts, receivables, expenses" };

function OpenForm({ ledger, mutation, onClose }: { ledger: string; mutation: Mutation<unknown>; onClose: () => void }) {
  const classes = useRead((signal) => readClasses(ledger, signal), [ledger]).data ?? [];
  const [name, setName] = useState("");
  const [chosenCode, setCode] = useState<string>();
  const [chosenScale, setScale] = useState<string>();
  const [chosenSide, setSide] = useState<keyof typeof SIDES>();
  const [chosenFloor, setFloor] = useState<boolean>();
  const id = name.trim();
  const ofClass = classes.find(({ match }) => matchesPattern(match, id));
  const { asset: requiredAsset = "", normal_side: requiredSide, limit: requiredLimit } = ofClass?.require ?? {};
  const typedCode = chosenCode ?? codeOf(requiredAsset);
  const code = typedCode.trim().toUpperCase();
  const sums = useRead(async (signal) => (may("accounts:read") ? readSums({ ledger }, signal) : []), [ledger]);
  const used = assetsOf(sums.data ?? []).filter((asset) => codeOf(asset) === code).map((asset) => String(scaleOf(asset)));
  const typedScale = chosenScale ?? (requiredAsset && codeOf(requiredAsset) === code ? String(scaleOf(requiredAsset)) : used.length > 1 ? "" : used[0]) ?? usualScale(code);
  const isOther = used.length > 0 && !used.includes(typedScale);
  const normal_side = chosenSide ?? requiredSide ?? sideOf(ofClass?.type);
  const hasFloor = chosenFloor ?? (requiredLimit === undefined || requiredLimit === floorOf(normal_side));
  const [isCode, isScale] = [/^[A-Z0-9]{1,16}$/.test(code), /^\d\d?$/.test(typedScale)];
  const body = { id, asset: `${code}/${Number(typedScale)}`, normal_side, limit: hasFloor ? floorOf(normal_side) : chosenFloor === undefined && requiredLimit ? requiredLimit : ("none" as const) };
  const open = () => mutation.run({ what: `Open ${id}`, whether: "the account was opened", request: request("post", "/v1/ledgers/{ledger}/accounts", { ledger }, body) });
  const hint = ofClass ? `Class: ${ofClass.name ?? ofClass.match} (${ofClass.type}).` : id && classes.length > 0 ? "No class of the chart matches this name." : "Such as user:ann:cash.";
  return (
    <Form title="Open an account" button="Open account" mutation={mutation} onClose={onClose} onSubmit={isId(id) && isCode && isScale ? open : undefined}>
      <Field label="Account name" value={name} onInput={setName} maxLength={128} hint={hint} wrong={id !== "" && !isId(id) && "Use only letters, digits and . : @ _ -"} />
      <Field label="Currency" value={typedCode} onInput={setCode} maxLength={16} hint="Such as EUR." wrong={code !== "" && !isCode && "Use only letters and digits."} />
      <Field label="Decimal places" value={typedScale} onInput={setScale} inputMode="numeric" hint={isOther ? `The other ${code} accounts have ${used.join(" or ")}.${typedScale && " This account could not pay them."}` : "2 for EUR and USD, 0 for JPY."} wrong={!isScale && (used.length > 1 ? `Enter ${used.join(" or ")}.` : "Enter a whole number.")} />
      <Choice label="Normal side" value={normal_side} options={SIDES} onChange={setSide} />
      <Checkbox checked={hasFloor} onChange={setFloor}>The balance cannot go below zero</Checkbox>
      <p class="lesser">You cannot change the name, currency or normal side later.</p>
    </Form>
  );
}

export function OpenAccount({ ledger }: { ledger: string }) {
  const mutation = useMutation<{ id: string }>("open account", ledger);
  const [form, show] = useOpenForm<true>(mutation);
  if (!may("accounts:open")) return null;
  return (
    <>
      <div class="actions no-print">
        <button type="button" aria-expanded={form ?? false} aria-disabled={mutation.busy} onClick={() => show(true)}>Open an account …</button>
      </div>
      {form && <OpenForm ledger={ledger} mutation={mutation} onClose={() => show()} />}
      <MutationStatus mutation={mutation} done={({ id }) => <>The account <AccountLink ledger={ledger} id={id} /> is open.</>} />
    </>
  );
}
