// The currency and the rates of a translated report. They are kept in the page's address, because the ledger stores no rates.
import { codeOf, usualScale } from "../words/amounts";

type Query = Record<string, string | undefined>;

export type RateKind = "rate" | "average_rate" | "historical_rate";

export const RATE_NAMES: Record<RateKind, string> = { rate: "Closing rate", average_rate: "Average rate", historical_rate: "Historical rate" };

export type Translation = { in: string } & Partial<Record<RateKind, string[]>>;

/** Only a point, because `1,350` could be either of two rates. */
export function isRate(text: string | undefined): text is string {
  return /^\d{1,18}(\.\d{1,18})?$/.test(text ?? "");
}

/** `period` is 0 for the report's own, and 1 for the one that it is compared with. */
export function rateKey(kind: RateKind, asset: string, period: number): string {
  return `${period > 0 ? "compare_" : ""}${kind}.${asset}`;
}

/** Those of `assets` that have this code, in any case. */
export function assetsWithCode(code: string, assets: string[]): string[] {
  return assets.filter((asset) => codeOf(asset).toUpperCase() === code.trim().toUpperCase());
}

/** The asset that `usd` or `USD/4` means. `assets` are those of the report. If several have the code, the scale is needed. */
export function assetOf(typed: string, assets: string[]): string | undefined {
  const [, code, scale] = /^([\w.]{1,16})(?:\/(\d\d?))?$/.exec(typed.trim()) ?? [];
  if (!code) return undefined;
  const [known, another] = assetsWithCode(code, assets);
  const name = known ? codeOf(known) : code.toUpperCase();
  if (scale) return `${name}/${Number(scale)}`;
  return another ? undefined : (known ?? `${name}/${usualScale(name)}`);
}

/** The API's parameters for one period, or undefined while a closing rate is missing. The second period uses the first one's rates unless it has its own. */
export function translationOf(query: Query, assets: string[], kinds: RateKind[], period: number): Translation | undefined {
  const target = assetOf(query.in ?? "", assets);
  const others = assets.filter((asset) => asset !== target);
  const rateOf = (kind: RateKind, asset: string) => query[rateKey(kind, asset, isRate(query[rateKey("rate", asset, period)]) ? period : 0)];
  if (!target || !others.every((asset) => isRate(rateOf("rate", asset)))) return undefined;
  const ratesOf = (kind: RateKind) => others.filter((asset) => isRate(rateOf(kind, asset))).map((asset) => `${asset}:${rateOf(kind, asset)}`);
  return { in: target, ...Object.fromEntries(kinds.map((kind) => [kind, ratesOf(kind)])) };
}
