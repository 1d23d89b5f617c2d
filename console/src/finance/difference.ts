// The lines of a reconciliation by what is to be done with them, and what they add up to.
import type { Schemas } from "../api/types";
import { scaleOf } from "../words/amounts";

export type Side = "debit" | "credit";
export type Line = Schemas["TheirLine"] | Schemas["OurLine"];
export type Group = Schemas["ReconciledGroup"];
export type Kind = "open" | "suggested" | "proposed" | "decided" | "matched";

const DAY_MS = 86_400_000;

const CHECKS: Record<string, string> = {
  account: "Right bank account",
  complete: "File is complete",
  continuous: "No statement is missing",
  consistent: "Files agree",
  proof: "Balance proof",
  current: "Up to date",
};

/** A check that only a newer node knows is shown by its name. */
export function checkText(name: string): string {
  return (Object.hasOwn(CHECKS, name) && CHECKS[name]) || name;
}

/** A failed check is a line without an amount. It can be explained, but not matched. */
export function isFailedCheck(line: Line): line is Schemas["TheirLine"] & { name: string; reference: string } {
  return "line" in line && line.amount === "0" && /^b\d+$/.test(line.name ?? "") && line.reference !== null;
}

/** Days from an open item's oldest line to the end of the account's latest statement. */
export function ageOf({ there, here }: Group, result: Schemas["ReconciliationResult"]): number {
  return Math.max(0, ...[...there, ...here].map(({ date }) => (Date.parse(result.as_of ?? result.last_day) - Date.parse(date)) / DAY_MS));
}

export function groupsOf(result: Schemas["ReconciliationResult"]): Record<Kind, Group[]> {
  const ofPair = ({ there, here }: Schemas["ReconciledPair"]): Group => ({ rule: "", there: [there], here: [here] });
  const ofMatch = (pair: Schemas["ReconciledPair"]): Group => ({ ...ofPair(pair), rule: pair.rule ?? pair.by, settings_version: pair.settings_version });
  const open = [
    ...result.differing.map(ofPair),
    ...result.missing_here.map((line) => ({ rule: "", there: [line], here: [] })),
    ...result.missing_there.map((line) => ({ rule: "", there: [], here: [line] })),
    ...(result.in_transit ?? []).map((line) => ({ rule: "in_transit", there: [], here: [line] })),
    ...(result.balance_items ?? []).map((line) => ({ rule: "balance", there: [line], here: [] })),
  ].sort((a, b) => ageOf(b, result) - ageOf(a, result));
  return { open, suggested: result.suggested ?? [], proposed: result.proposed ?? [], decided: result.decided ?? [], matched: [...result.matched.map(ofMatch), ...(result.groups ?? [])] };
}

/** What the lines add to the balance of an account of this side. */
export function sumOf(lines: Line[], side: Side): bigint {
  return lines.reduce((sum, line) => sum + (line.side === side ? 1n : -1n) * BigInt(line.amount), 0n);
}

/** The bank's amount minus the ledger's amount. */
export function differenceOf(groups: Group[], side: Side): bigint {
  return groups.reduce((sum, { there, here }) => sum + sumOf(there, side) - sumOf(here, side), 0n);
}

/** As a decision names the lines. */
export function namesOf(groups: Group[]): { there: string[]; here: string[] } {
  return {
    there: groups.flatMap(({ there }) => there.map((line) => line.name ?? String(line.line))),
    here: groups.flatMap(({ here }) => here.map((line) => line.transfer_id)),
  };
}

/** Of a balance as a statement has it, `-12.5`. Undefined: there is none, or it has more decimals than the asset. */
export function statedBalance(text: string | undefined, asset: string): bigint | undefined {
  const [, whole, fraction = ""] = /^(-?\d+)(?:\.(\d*?)0*)?$/.exec(text ?? "") ?? [];
  return whole === undefined || fraction.length > scaleOf(asset) ? undefined : BigInt(whole + fraction.padEnd(scaleOf(asset), "0"));
}
