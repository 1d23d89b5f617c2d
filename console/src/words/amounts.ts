import type { Schemas } from "../api/types";

/** An amount in the smallest unit, as the API writes it or as a number to reckon with. */
export type Minor = Schemas["Amount"] | bigint;

export const THIN_SPACE = "\u202f";
const MINUS = "\u2212";
const AMOUNT_MAX = 2n ** 128n - 1n;

export function decimalMark(locale?: string): "." | "," {
  return (1.5).toLocaleString(locale, { numberingSystem: "latn" }).includes(",") ? "," : ".";
}

const MARK = decimalMark(typeof navigator === "undefined" ? undefined : navigator.language);

/** `EUR` of `EUR/2`. */
export function codeOf(asset: string): string {
  return asset.split("/")[0] ?? "";
}

/** `EUR`, or `EUR/2` if `assets` has that code with another scale. */
export function labelOf(asset: string, assets: string[]): string {
  return assets.some((other) => other !== asset && codeOf(other) === codeOf(asset)) ? asset : codeOf(asset);
}

/** `labelOf` among the assets of these rows. */
export function labelsOfRows(rows: { asset: string }[]): (asset: string) => string {
  const assets = [...new Set(rows.map(({ asset }) => asset))];
  return (asset) => labelOf(asset, assets);
}

export function scaleOf(asset: string): number {
  return Number(asset.split("/")[1] ?? 0);
}

/** The decimal places that a currency usually has. */
export function usualScale(code: string): string {
  return String(/^[A-Z]{3}$/.test(code) ? new Intl.NumberFormat("en", { style: "currency", currency: code }).resolvedOptions().maximumFractionDigits : 2);
}

function grouped(digits: string): string {
  return digits.replace(/\B(?=(\d{3})+$)/g, THIN_SPACE);
}

/** `1 500` */
export function countText(count: number | bigint): string {
  return grouped(typeof count === "bigint" ? String(count) : count.toFixed(0));
}

/** `1 payment`, `1 201 payments` */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${countText(count)} ${count === 1 ? one : many}`;
}

/** `-1500.00`: for files and other programs. */
export function plainAmount(minor: Minor, asset: string): string {
  const value = BigInt(minor);
  const scale = scaleOf(asset);
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, "0");
  return (value < 0n ? "-" : "") + (scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`);
}

export interface AmountStyle {
  /** With `+` where it is above zero. */
  signed?: boolean;
  /** Without the asset's code, where the column names it. */
  bare?: boolean;
  mark?: string;
}

/** `1 500.00 EUR`, with all digits of the asset. */
export function amountText(minor: Minor, asset: string, { signed, bare, mark = MARK }: AmountStyle = {}): string {
  const value = BigInt(minor);
  const [whole = "", fraction] = plainAmount(value < 0n ? -value : value, asset).split(".");
  const sign = value < 0n ? MINUS : signed && value > 0n ? "+" : "";
  return sign + grouped(whole) + (fraction ? mark + fraction : "") + (bare ? "" : `\u00a0${codeOf(asset)}`);
}

/** One of: the amount; the readings to choose from, where a mark may stand between thousands; what is wrong. */
export type Typed = { minor: bigint } | { readings: bigint[] } | { wrong: string };

function scaled(whole: string, fraction: string, scale: number): bigint | undefined {
  if (/[^0]/.test(fraction.slice(scale))) return undefined;
  return BigInt(whole + fraction.slice(0, scale).padEnd(scale, "0"));
}

/** Reads what a person typed, with either mark, and never guesses. */
export function parseAmount(typed: string, asset: string, mark: string = MARK): Typed {
  const scale = scaleOf(asset);
  const code = codeOf(asset);
  let text = typed.trim();
  if (text.toUpperCase().endsWith(code)) text = text.slice(0, -code.length).trim();

  const parts = /^(\d*|[1-9]\d{0,2}([.,'\s])\d{3}(?:\2\d{3})*)(?:(?!\2\d)([.,])(\d+))?$/.exec(text) ?? /^(\d*)()([.,])(\d+)$/.exec(text);
  if (!parts || text === "") return { wrong: `Enter an amount, such as ${amountText(125n * 10n ** BigInt(scale) / 10n, asset, { bare: true, mark })}.` };

  const either = /^([1-9]\d{0,2})([.,])(\d{3})$/.exec(text);
  if (either) {
    const [, whole = "", used, rest = ""] = either;
    const small = scaled(whole, rest, scale);
    // With three decimals and the page's own mark it is what the page shows.
    if (small !== undefined && scale === 3 && used === mark) return { minor: small };
    return { readings: [scaled(whole + rest, "", scale), small].filter((one) => one !== undefined) };
  }
  const minor = scaled((parts[1] ?? "").replace(/\D/g, "") || "0", parts[4] ?? "", scale);
  if (minor === undefined) return { wrong: scale === 0 ? `${code} amounts must be whole numbers.` : `${code} amounts can have at most ${counted(scale, "decimal place")}.` };
  return minor > AMOUNT_MAX ? { wrong: "This amount is larger than the maximum that an account can hold." } : { minor };
}
