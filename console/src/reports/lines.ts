// The lines of the balance sheet and the income statement. Each has one amount for each period.
import { type AccountType, TYPES } from "../accounts/sums";
import type { Schemas } from "../api/types";

export interface Line {
  kind: "heading" | "class" | "total";
  name: string;
  /** The pattern of the class that the line sums. */
  match?: string;
  /** It sums only the overdrawn accounts of that class, which belong to the other side of the sheet. */
  overdrawn?: boolean;
  amounts: bigint[];
}

/** One asset of a report, for each period. A period has no item for an asset without transfers. */
type Items<Item> = (Item | undefined)[];
type Sheet = Schemas["BalanceSheet"]["data"][number];
type Income = Schemas["IncomeStatement"]["data"][number];

function line<Field extends string>(kind: Line["kind"], name: string, items: Items<Partial<Record<NoInfer<Field>, string>>>, ...fields: Field[]): Line {
  return { kind, name, amounts: items.map((item) => fields.reduce((sum, field) => sum + BigInt(item?.[field] ?? 0), 0n)) };
}

function unlessZero(...lines: Line[]): Line[] {
  return lines.filter(({ amounts }) => amounts.some((amount) => amount !== 0n));
}

/** A heading, a line for each class of the type that any period has, `more` lines and a total. */
function section<Field extends string>(items: Items<Record<NoInfer<Field>, string> & { classes: Schemas["ReportClasses"] }>, type: AccountType, total: Field, more: Line[] = []): Line[] {
  // A class with overdrawn accounts has two lines with one pattern, but they are of different types.
  const periods = items.map((item) => new Map(item?.classes.filter((one) => one.type === type).map((one) => [one.match, one])));
  const classes = [...new Map(periods.flatMap((period) => [...period])).values()].map(
    ({ match, name = match, overdrawn }): Line => ({ kind: "class", name, match, overdrawn, amounts: periods.map((period) => BigInt(period.get(match)?.amount ?? 0)) }),
  );
  return [{ kind: "heading", name: TYPES[type], amounts: [] }, ...classes, ...more, line<Field>("total", `Total ${TYPES[type].toLowerCase()}`, items, total)];
}

export function balanceSheetLines(items: Items<Sheet>): Line[] {
  const earnings = items.some((item) => item?.this_year !== undefined)
    ? [line("class", "Retained earnings of earlier years", items, "earlier_years"), line("class", "Earnings of this year", items, "this_year")]
    : [line("class", "Retained earnings", items, "retained_earnings")];
  const others = unlessZero(line("class", "Accounts without a class", items, "unclassified"), line("class", "Owed to other ledgers", items, "other_ledgers"));
  return [
    ...section(items, "asset", "assets"),
    ...section(items, "liability", "liabilities"),
    ...section(items, "equity", "equity", [...earnings, ...unlessZero(line("class", "Translation difference", items, "translation_difference"))]),
    ...(others.length > 0 ? [{ kind: "heading" as const, name: "Other", amounts: [] }, ...others] : []),
    line("total", others.length > 0 ? "Total liabilities, equity and other" : "Total liabilities and equity", items, "liabilities", "equity", "unclassified", "other_ledgers"),
  ];
}

export function incomeStatementLines(items: Items<Income>): Line[] {
  return [
    ...section(items, "revenue", "revenue"),
    ...section(items, "expense", "expenses"),
    line("total", "Net income", items, "net_income"),
    ...unlessZero(
      line("class", "Not included: translation difference", items, "translation_difference"),
      line("class", "Not included: accounts without a class (credits minus debits)", items, "unclassified"),
    ),
  ];
}
