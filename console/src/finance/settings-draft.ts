// Reconciliation settings as the texts of a form. A field's name is its JSON Pointer within the settings or the rule, without the first slash.
import type { Schemas } from "../api/types";
import { amountText, parseAmount } from "../words/amounts";

export type Fields = Record<string, string>;
type Settings = Schemas["NewReconciliationSettings"];
type Rule = Schemas["MatchingRule"];

export interface Draft {
  options: Fields;
  /** `key` follows a rule when it is moved. */
  rules: { key: number; fields: Fields }[];
}

const NUMBER = /^(transit_days|days_apart_max|retention_seconds|days\/\d)$/;
const AMOUNT = /^((line|transfer)\/(min|max)|fee\/fixed)$/;
const READ_ONLY = ["ledger", "account", "version", "changed_by", "changed_at"];

function fieldsOf(value: object, asset: string, prefix = ""): Fields {
  const entries = Object.entries(value).flatMap(([key, one]: [string, object | string | number | boolean | undefined]): [string, string][] => {
    const name = prefix + key;
    if (one === undefined) return [];
    if (typeof one !== "object") return [[name, AMOUNT.test(name) ? amountText(String(one), asset, { bare: true }) : String(one)]];
    // The names of metadata fields are edited too, so they are a list of pairs.
    return Object.entries(fieldsOf(name === "transfer/metadata" ? Object.entries(one) : one, asset, `${name}/`));
  });
  return Object.fromEntries(entries);
}

export function draftOf({ rules = [], ...options }: Settings, asset: string): Draft {
  return {
    options: fieldsOf(Object.fromEntries(Object.entries(options).filter(([name]) => !READ_ONLY.includes(name))), asset),
    rules: rules.map((rule, key) => ({ key, fields: fieldsOf(rule, asset) })),
  };
}

/** The numbers of the rows that a list has. With `max`, an empty row follows while there is room. */
export function rowsOf(fields: Fields, list: string, max = 0): number[] {
  const used = Object.keys(fields).flatMap((name) => (name.startsWith(`${list}/`) && fields[name] ? [parseInt(name.slice(list.length + 1)) + 1] : []));
  const count = Math.max(0, ...used);
  return Array.from({ length: count < max ? count + 1 : count }, (_, row) => row);
}

/** The fields as JSON. An empty field is left out. What cannot be read is added to `errors`. */
function valueOf(fields: Fields, asset: string, pointer: string, errors: Fields): object {
  const json: Record<string, unknown> = {};
  const read = (name: string, text: string) => {
    if (name === "strict") return text === "true";
    if (NUMBER.test(name)) return /^\s*-?\d+\s*$/.test(text) ? Number(text) : (errors[pointer + name] = "Enter a whole number.");
    if (!AMOUNT.test(name)) return text;
    const typed = parseAmount(text, asset);
    return "minor" in typed ? String(typed.minor) : (errors[pointer + name] = "Enter an amount.");
  };
  for (const [name, text] of Object.entries(fields).filter(([, one]) => one.trim() !== "").sort()) {
    const path = name.split("/");
    const parent = path.slice(0, -1).reduce((object, key, depth) => (object[key] ??= /^\d+$/.test(path[depth + 1] ?? "") ? [] : {}) as Record<string, unknown>, json);
    parent[path.at(-1) ?? ""] = read(name, text);
  }
  return json;
}

/** Without the rows that were emptied. */
const compact = <Row>(rows: Row[] | undefined) => rows?.filter(() => true);

function ruleOf(fields: Fields, asset: string, pointer: string, errors: Fields): Rule {
  const { transfer, ...rule } = valueOf(fields, asset, pointer, errors) as Omit<Rule, "transfer"> & { transfer?: { metadata?: [string?, string?][] } };
  const needsBoth = (list: string, one: string | number, other: string | number) => {
    const names = [`${list}/${one}`, `${list}/${other}`];
    const empty = names.filter((name) => !fields[name]?.trim());
    if (empty.length === 1) errors[pointer + empty.join()] = "Fill in both fields of this pair, or neither.";
  };
  needsBoth("days", 0, 1);
  for (const row of rowsOf(fields, "same")) needsBoth(`same/${row}`, "line", "transfer");
  transfer?.metadata?.forEach(([name], row, all) => {
    needsBoth(`transfer/metadata/${row}`, 0, 1);
    if (name && all.findIndex((other) => other?.[0] === name) < row) errors[`${pointer}transfer/metadata/${row}/0`] = "This field already has a condition.";
  });
  const metadata = compact(transfer?.metadata)?.map(([name = "", value = ""]) => [name, value] as const);
  // The server does not store the default, and a saved draft must equal what it stored.
  if (rule.result === "propose") delete rule.result;
  return { ...rule, same: compact(rule.same), transfer: transfer && { ...transfer, metadata: metadata && Object.fromEntries(metadata) } };
}

/** The settings, which are valid only if there are no errors. The errors are by JSON Pointer. */
export function settingsOf(draft: Draft, asset: string): { settings: Settings; errors: Fields } {
  const errors: Fields = {};
  const options = valueOf(draft.options, asset, "/", errors) as Settings;
  const rules = draft.rules.map(({ fields }, index) => ruleOf(fields, asset, `/rules/${index}/`, errors));
  return { settings: { ...options, bank_accounts: compact(options.bank_accounts), rules: rules.length > 0 ? rules : undefined }, errors };
}

/** The server's field errors as sentences, by JSON Pointer. */
export function errorsOf(errors: Schemas["FieldError"][]): Fields {
  const sentence = (reason: string) => `${/^(is|has|needs|can) /.test(reason) ? `This ${reason}` : reason.charAt(0).toUpperCase() + reason.slice(1)}.`;
  return Object.fromEntries(errors.flatMap(({ pointer, reason }) => (pointer ? [[pointer, sentence(reason)]] : [])));
}
