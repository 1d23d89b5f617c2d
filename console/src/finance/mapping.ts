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
  credit: { label: "Account to credit", hint: "Receives the amounts. For a bank statement, enter the statement's account. If its normal side is debit, swap the two accounts.", ofImport: true },
  debit: { label: "Account to debit", hint: "Pays the amounts. You can include a column, as in customer:{Number}.", ofImport: true },
  asset: { label: "Asset", hint: "Currency and decimal places, such as EUR/2. Defaults to the asset of the accounts.", ofImport: true },
  amount: { label: "Amount", column: true },
  "amount-out": { label: "Outgoing amount", column: true },
  direction: { label: "Debit or credit", column: true },
  date: { label: "Date", column: true },
  reference: { label: "Reference", column: true },
  text: { label: "Description", column: true },
  counterparty: { label: "Counterparty", column: true },
  currency: { label: "Currency", column: true },
  balance: { label: "Running balance", column: true },
  fee: { label: "Fee", column: true },
  net: { label: "Net amount", column: true },
  "fee-direction": { label: "Fee debit or credit", column: true },
  charges: { label: "Sign of a charged fee", choices: { positive: "Charges are positive", negative: "Charges are negative" } },
  "fee-included": { label: "Amount is net of the fee", choices: { all: "In all rows", credits: "In credits only", none: "In no row" } },
  ignore: { label: "Columns to ignore", hint: "Columns that do not affect the amounts. For example, {Tax},{Tip}" },
  "credit-words": { label: "Words for a credit", hint: "Values of the debit or credit column, separated by commas" },
  "debit-words": { label: "Words for a debit", hint: "Values of the debit or credit column, separated by commas" },
  "fee-account": { label: "Fee account", ofImport: true },
  decimal: { label: "Decimal separator", choices: { dot: "Decimal point", comma: "Decimal comma" } },
  "date-order": { label: "Date format", choices: { dmy: "Day before month", mdy: "Month before day", ymd: "Year first" } },
  "minor-units": { label: "Amounts are in minor units", choices: YES },
  "minus-in-debit": { label: "Minus sign on a debit", choices: { style: "Formatting only", reversal: "Marks a reversal" } },
  unmarked: { label: "Amounts without CR or DR", choices: { credit: "Treat as credits", debit: "Treat as debits" } },
  "time-zone": { label: "Time zone", hint: "For example, Europe/Berlin, or a column such as {TimeZone}" },
  encoding: { label: "Encoding", hint: "For example, windows-1252" },
  delimiter: { label: "Delimiter", choices: { ",": "Comma", ";": "Semicolon", tab: "Tab", "|": "Pipe" } },
  "header-line": { label: "Header line" },
  sheet: { label: "Sheet" },
  statement: { label: "Bank account in the file", hint: "Enter * to read all accounts." },
  "closing-balance": { label: "Closing balance", hint: "The bank's balance after the last row, if the file has none. For example, 1250.50 or 2026-03-31=1250.50" },
  take: { label: "Row filter", hint: "For example, State=booked,paid" },
  moves: { label: "Rows that move money", hint: "For example, Status=Pending,Held" },
  skip: { label: "Rows that move no money", hint: "For example, Status=Failed" },
  intraday: { label: "Accept intraday reports", choices: YES, ofImport: true },
  id: { label: "Payment ID template", hint: "For example, order-{Number}. Use it for all files from a bank account, or for none.", ofImport: true },
  source: { label: "Source", hint: "Identical rows from different sources count as separate payments.", ofImport: true },
  subject: { label: "Personal data subject", hint: "Encrypts the row's text for this person. For example, customer:{Number}", ofImport: true },
};

export function optionOf(name: string): Option {
  return (Object.hasOwn(OPTIONS, name) && OPTIONS[name]) || { label: name };
}

/** The key under which a mapping keeps the sections of a provider profile. Only the server interprets them. */
export const SECTIONS = "[sections]";

export function parseMapping(text = ""): Mapping {
  const start = text.search(/^[ \t]*\[/m);
  if (start >= 0) return { ...parseMapping(text.slice(0, start)), [SECTIONS]: text.slice(start) };
  const lines = text.split("\n").map((line) => /^\s*([a-z0-9-]+)\s*=(.*)$/is.exec(line));
  return Object.fromEntries(lines.flatMap((line) => (line ? [[(line[1] ?? "").toLowerCase(), (line[2] ?? "").trim()]] : [])));
}

export function mappingText(mapping: Mapping): string {
  const { [SECTIONS]: sections = "", ...options } = mapping;
  return Object.entries(options).map(([name, value]) => `${name} = ${value.replace(/[\r\n]/g, " ")}\n`).join("") + sections;
}

const FLAG = /(?<![\w"'-])--([a-z][a-z0-9-]*)/g;

/** The fields of the form that can answer a question of the reader. */
export function optionsAsked({ asked_options = [] }: { asked_options?: string[] }): string[] {
  return asked_options.filter((name) => name !== "take-doubtful");
}

/** A sentence of the reader, which speaks of flags, with the names that the form has for them. */
export function inWords(why: string): string {
  return why
    .replace(/\bAdd (?=--)/g, "Choose ")
    .replace(/\badd (?=--)/g, "choose ")
    .replace("--take-doubtful", "“Import anyway”")
    .replace(/--(decimal|date-order|minus-in-debit|unmarked|charges) (\w+)/g, (all, name: string, value: string) => {
      const words = optionOf(name).choices?.[value];
      return typeof words === "string" ? `“${words}”` : all;
    })
    .replace(FLAG, (_, name: string) => `“${optionOf(name).label}”`);
}

/** A finding or the reason of a check, with the console's actions in place of ledgerctl's commands and flags. */
export function findingText(finding: string): string {
  const text = finding
    .replace(/run: ledgerctl audit decide \S+ explain --lines (\S+) --why '[^']*'$/, "explain line $1")
    .replace("Reconcile the right file with --replaces ", "Upload a corrected file for ")
    .replace(/^no --through was given$/, "no day was given in “Must cover through”")
    .replace("in `bank_accounts`", "among the bank accounts in the settings")
    .replace(/(?<= |^)--(closing-balance)(?=[ ,]|$)/, (_, name: string) => `“${optionOf(name).label}”`);
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** By its name where that is beyond doubt, else by its number. */
export function columnTemplate(columns: string[], index: number): string {
  const name = columns[index] ?? "";
  const alone = columns.filter((other) => other.toLowerCase() === name.toLowerCase()).length === 1;
  return alone && /^[^{}|:\r\n]+$/.test(name) && !/^(\d+|row)$/i.test(name) ? `{${name}}` : `{${index + 1}}`;
}
