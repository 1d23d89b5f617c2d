// Reads JSON without rounding a number. The console uses this file too.

const MAY_BE_ROUNDED = /[:,[]\s*-?(?:[\d.]{16}|[\d.]+[eE])/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

const significantDigits = (text: string) => /[1-9](?:\d*[1-9])?/.exec(text.replace(/[eE].*/, "").replace(".", ""))?.[0];

function isExact(text: string): boolean {
  const number = Number(text);
  return Math.abs(number) <= Number.MAX_SAFE_INTEGER && significantDigits(String(number)) === significantDigits(text);
}

/** Like `JSON.parse`, but a number that is above 2^53-1, or that would lose a digit, becomes a string with its digits. */
export function parseJson(text: string): unknown {
  if (!MAY_BE_ROUNDED.test(text)) return JSON.parse(text);
  return JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (token.startsWith('"') || isExact(token) ? token : `"${token}"`)));
}
