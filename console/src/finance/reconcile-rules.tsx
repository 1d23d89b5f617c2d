// The fields of an account's reconciliation settings.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { AmountField, Choice, Field } from "../parts/fields";
import { Text } from "../parts/text";
import { once } from "./parts";
import { SIDES, STRICT } from "./reconcile-form";
import { type Draft, type Fields, rowsOf } from "./settings-draft";

const RULES_MAX = 100;
const CONDITIONS_MAX = 4;
const BANK_ACCOUNTS_MAX = 32;
const NOT_SET = { "": "Not set" };
const SIDE = { "": "Either", debit: "Debit", credit: "Credit" };
const IDS = { reference: "Reference", end_to_end_id: "End-to-end ID", bank_id: "Bank's ID", batch_id: "Batch ID" };

interface Props {
  fields: Fields;
  /** By the name of the field. */
  errors: Fields;
  asset: string;
  onChange: (fields: Fields) => void;
}

/** `also` names a whole object or list whose error is shown at this field. `others` lists the errors that no field has shown. */
function inputsOf({ fields, errors, asset, onChange }: Props) {
  const left = new Map(Object.entries(errors));
  const of = (name: string, label: string, also = name) => {
    const wrong = left.get(name) ?? left.get(also);
    left.delete(left.has(name) ? name : also);
    return { key: name, label, value: fields[name] ?? "", wrong: wrong && <Text>{wrong}</Text> };
  };
  const set = (name: string) => (value: string) => onChange({ ...fields, [name]: value });
  return {
    text: (name: string, label: string, hint?: string, also?: string) => <Field {...of(name, label, also)} hint={hint} onInput={set(name)} />,
    amount: (name: string, label: string) => <AmountField {...of(name, label)} asset={asset} onInput={set(name)} />,
    choice: (name: string, label: string, options: Fields) => <Choice {...of(name, label)} options={options} onChange={set(name)} />,
    others: () => [...left].map(([name, wrong]) => <p class="hint bad"><Text>{`${name}: ${wrong}`}</Text></p>),
  };
}

const numbered = (label: string, row: number) => (row > 0 ? `${label} ${row + 1}` : label);

export function OptionFields(props: Props) {
  const { text, choice, others } = inputsOf(props);
  return (
    <>
      <div class="options">
        {rowsOf(props.fields, "bank_accounts", BANK_ACCOUNTS_MAX).map((row) => text(`bank_accounts/${row}`, numbered("Bank account", row), row === 0 ? "The IBAN or number on its statements" : undefined))}
      </div>
      <div class="options">
        {choice("strict", "Strict mode", { ...NOT_SET, ...STRICT })}
        {choice("perspective", "Treat a bank deposit as", { ...NOT_SET, ...SIDES })}
        {text("mapping", "Mapping", "The name of a shared or built-in mapping")}
        {text("transit_days", "Days in transit", "An open transfer is missing after this many days.")}
        {text("days_apart_max", "Days between matching dates", "The default is 3.")}
        {text("tolerance", "Tolerance, such as 0.05")}
        {text("group_by", "Group by metadata field")}
        {text("retention_seconds", "Retention time in seconds", "A statement's text is erased after this time.")}
      </div>
      {others()}
    </>
  );
}

function RuleFields(props: Props) {
  const { fields } = props;
  const { text, amount, choice, others } = inputsOf({ ...props, fields: { ...fields, result: fields.result ?? "propose" } });
  const part = (legend: string, ...inputs: ComponentChildren[]) => <fieldset><legend>{legend}</legend><div class="options">{inputs}</div></fieldset>;
  const limits = (of: string, name: string) => [amount(`${of}/min`, `${name} minimum`), amount(`${of}/max`, `${name} maximum`), choice(`${of}/side`, `${name} side`, SIDE)];
  return (
    <>
      <div class="options">
        {text("name", "Name", "For example, card-payout")}
        {choice("result", "Result", { propose: "Propose the match", match: "Match without review" })}
      </div>
      {part("Bank lines", text("line/text", "Line text contains", undefined, "line"), text("line/code", "Line code contains", "For example, NCHG"), text("line/reference", "Line reference contains"), limits("line", "Line"))}
      {part(
        "Transfers",
        limits("transfer", "Transfer"),
        text("transfer/code", "Transfer code"),
        rowsOf(fields, "transfer/metadata", CONDITIONS_MAX).flatMap((row) => [text(`transfer/metadata/${row}/0`, numbered("Metadata field", row)), text(`transfer/metadata/${row}/1`, numbered("Metadata value", row))]),
      )}
      {part(
        "How they are paired",
        rowsOf(fields, "same", CONDITIONS_MAX).flatMap((row) => [
          choice(`same/${row}/line`, numbered("Field of the line", row), { ...NOT_SET, text: "Text", ...IDS, code: "Code" }),
          text(`same/${row}/transfer`, numbered("Contains the transfer's field", row), "reference, id, code or metadata.NAME"),
        ]),
        text("days/0", "Minimum days", "From the transfer to the line", "days"),
        text("days/1", "Maximum days"),
        text("group_by", "Add up transfers by", "date or metadata.NAME"),
        choice("group_lines_by", "Add up lines by", { ...NOT_SET, date: "Date", ...IDS }),
      )}
      {part("Fee that the bank may keep", text("fee/account", "Fee account", "Without a rate or a fixed fee, the whole line is the fee.", "fee"), text("fee/rate", "Fee rate", "A fraction, such as 3/100"), amount("fee/fixed", "Fixed fee"))}
      {others()}
    </>
  );
}

/** The errors below a JSON Pointer, by the rest of theirs. */
export function errorsBelow(errors: Fields, pointer: string): Fields {
  return Object.fromEntries(Object.entries(errors).flatMap(([name, wrong]) => (name.startsWith(pointer) ? [[name.slice(pointer.length), wrong]] : [])));
}

export function Rules({ rules, errors, asset, onChange }: { rules: Draft["rules"]; errors: Fields; asset: string; onChange: (rules: Draft["rules"]) => void }) {
  const [open, setOpen] = useState<number>();
  const firstWrong = rules.find((_, index) => Object.keys(errorsBelow(errors, `/rules/${index}/`)).length > 0)?.key;
  useLayoutEffect(() => {
    if (firstWrong !== undefined) setOpen(firstWrong);
  }, [firstWrong]);
  // The button that had the focus may have been moved or removed.
  const focus = (selector: string) => setTimeout(() => document.querySelector<HTMLElement>(selector)?.focus());
  const move = (index: number, by: number) => {
    const [rule, other] = [rules[index], rules[index + by]];
    if (!rule || !other) return;
    onChange(rules.map((one) => (one === rule ? other : one === other ? rule : one)));
    focus(`#rule-${rule.key} [data-by="${by}"]`);
  };
  const add = () => {
    const key = Math.max(-1, ...rules.map((rule) => rule.key)) + 1;
    onChange([...rules, { key, fields: {} }]);
    setOpen(key);
    focus(`#rule-${key} input`);
  };
  return (
    <>
      {rules.length === 0 && <p class="empty">No rules yet.</p>}
      <ol class="rules">
        {rules.map(({ key, fields }, index) => {
          const which = <span class="spoken"> rule {index + 1}</span>;
          const isOpen = open === key;
          return (
            <li key={key} id={`rule-${key}`}>
              <div class="actions">
                <h3>{index + 1}. <Text>{fields.name || "New rule"}</Text></h3>
                <button type="button" class="link" aria-expanded={isOpen} onClick={() => setOpen(isOpen ? undefined : key)}>{isOpen ? "Collapse" : "Edit"}{which}</button>
                <button type="button" class="link" data-by="-1" aria-disabled={index === 0} onClick={() => move(index, -1)}>Move up{which}</button>
                <button type="button" class="link" data-by="1" aria-disabled={index === rules.length - 1} onClick={() => move(index, 1)}>Move down{which}</button>
                <button type="button" class="link" onClick={once(() => (onChange(rules.filter((rule) => rule.key !== key)), focus("#add-rule")))}>Remove{which}</button>
              </div>
              {isOpen && <RuleFields fields={fields} errors={errorsBelow(errors, `/rules/${index}/`)} asset={asset} onChange={(next) => onChange(rules.map((rule) => (rule.key === key ? { key, fields: next } : rule)))} />}
            </li>
          );
        })}
      </ol>
      {errors["/rules"] && <p class="hint bad"><Text>{errors["/rules"]}</Text></p>}
      {rules.length < RULES_MAX && <button type="button" id="add-rule" onClick={add}>Add a rule</button>}
    </>
  );
}
