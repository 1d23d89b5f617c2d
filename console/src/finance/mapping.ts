// The options by which a file is read (files/cells/mapping.cc), in the words of the page.

/** By option, its value. An empty one says that the file has no such column. */
export type Mapping = Record<string, string>;

export interface Option {
  label: string;
  hint?: string;
  /** It is read from a column. */
  column?: boolean;
  choices?: Record<string, string>;
  /** It says whose money moves, which a reconciliation does not ask. */
  ofImport?: boolean;
}

const YES = { yes: "Yes", no: "No" };

export const OPTIONS: Record<string, Option> = {
  credit: { label: "Account to credit", hint: "Amounts go to it. Of a statement: its account, unless that has the side debit; then swap the two.", ofImport: true },
  debit: { label: "Account to debit", hint: "Amounts come from it. A column may name it: customer:{Number}", ofImport: true },
  asset: { label: "Currency and decimals", hint: "As EUR/2. Left empty, that of the accounts.", ofImport: true },
  amount: { label: "Amount", column: true },
  "amount-out": { label: "Amount going out", column: true },
  direction: { label: "Debit or credit", column: true },
  date: { label: "Day", column: true },
  reference: { label: "Reference", column: true },
  text: { label: "Text", column: true },
  counterparty: { label: "Other party", column: true },
  currency: { label: "Currency", column: true },
  balance: { label: "Running balance", column: true },
  fee: { label: "Fee", column: true },
  "fee-account": { label: "Account for fees", ofImport: true },
  decimal: { label: "Decimal mark", choices: { dot: "Decimal dot", comma: "Decimal comma" } },
  "date-order": { label: "Order of dates", choices: { dmy: "Day before month", mdy: "Month before day", ymd: "Year first" } },
  "minor-units": { label: "Amounts are cents", choices: YES },
  "minus-in-debit": { label: "A minus in a debit", choices: { style: "is only its style", reversal: "is a reversal" } },
  unmarked: { label: "Amounts without CR or DR", choices: { credit: "are credits", debit: "are debits" } },
  "time-zone": { label: "Time zone", hint: "As Europe/Berlin" },
  encoding: { label: "Encoding", hint: "As windows-1252" },
  delimiter: { label: "Separator", choices: { ",": "Comma", ";": "Semicolon", tab: "Tab", "|": "Bar" } },
  "header-line": { label: "Line of the header" },
  sheet: { label: "Sheet" },
  statement: { label: "Bank account in the file" },
  take: { label: "Only rows with", hint: "As State=booked,paid" },
  intraday: { label: "Take an interim report", choices: YES, ofImport: true },
  id: { label: "Ids from the file", hint: "As order-{Number}. Always or never for one bank account.", ofImport: true },
  source: { label: "Source", hint: "Equal rows of another source are other payments.", ofImport: true },
  subject: { label: "Person whose texts are sealed", hint: "As customer:{Number}", ofImport: true },
};

export function optionOf(name: string): Option {
  return (Object.hasOwn(OPTIONS, name) && OPTIONS[name]) || { label: name };
}

export function parseMapping(text = ""): Mapping {
  const lines = text.split("\n").map((line) => /^\s*([a-z0-9-]+)\s*=(.*)$/is.exec(line));
  return Object.fromEntries(lines.flatMap((line) => (line ? [[(line[1] ?? "").toLowerCase(), (line[2] ?? "").trim()]] : [])));
}

export function mappingText(mapping: Mapping): string {
  return Object.entries(mapping).map(([name, value]) => `${name} = ${value.replace(/[\r\n]/g, " ")}\n`).join("");
}

const FLAG = /(?<![\w"'-])--([a-z][a-z0-9-]*)/g;

/** The options that a question of the reader names. */
export function optionsAsked(why = ""): string[] {
  return [...new Set([...why.matchAll(FLAG)].map(([, name = ""]) => name))].filter((name) => name !== "take-doubtful");
}

/** A sentence of the reader, which speaks of flags, with the names that the form has for them. */
export function inWords(why: string): string {
  return why
    .replace("add --take-doubtful", "take it all the same")
    .replace(/\badd (?=--)/g, "choose ")
    .replace(/--(decimal|date-order|minus-in-debit|unmarked) (\w+)/g, (all, name: string, value: string) => {
      const words = optionOf(name).choices?.[value];
      return typeof words === "string" ? `“${words}”` : all;
    })
    .replace(FLAG, (_, name: string) => `“${optionOf(name).label}”`);
}

/** By its name where that is beyond doubt, else by its number. */
export function columnTemplate(columns: string[], index: number): string {
  const name = columns[index] ?? "";
  const alone = columns.filter((other) => other.toLowerCase() === name.toLowerCase()).length === 1;
  return alone && /^[^{}|:\r\n]+$/.test(name) && !/^(\d+|row)$/i.test(name) ? `{${name}}` : `{${index + 1}}`;
}
