import { get } from "../api/calls";
import { readClasses } from "../api/lists";
import type { Schemas } from "../api/types";
import { prefixOfPattern } from "../words/patterns";

type Account = Schemas["Account"];

const SAMPLE = 500;
const PREFIXES_MAX = 12;

/**
 * Finds `user:ann:cash` for `ann`. The API finds accounts only by the start of their name, so this looks through the first ones. If there are
 * more, it also tries `text` after each beginning that those accounts or the chart of accounts have, such as `user:`.
 */
export async function findBySegment(ledger: string, text: string, starting: (prefix: string) => Promise<Account[]>, signal: AbortSignal): Promise<Account[]> {
  const [sample, classes] = await Promise.all([get("/v1/ledgers/{ledger}/accounts", { ledger, limit: SAMPLE }, { signal }), readClasses(ledger, signal)]);
  const seen = sample.data.filter(({ id }) => `:${id}`.toLowerCase().includes(`:${text.toLowerCase()}`));
  if (!sample.has_more) return seen;
  const ofChart = classes.filter(({ match }) => match.includes("*")).map(({ match }) => prefixOfPattern(match).replace(/([^:])$/, "$1:"));
  const beginnings = [...new Set([...ofChart, ...sample.data.map(({ id }) => id.slice(0, id.indexOf(":") + 1))])].filter(Boolean).slice(0, PREFIXES_MAX);
  const prefixes = new Set(beginnings.flatMap((beginning) => [beginning + text, beginning + text.toLowerCase()]).filter((prefix) => prefix.length <= 128));
  return [...seen, ...(await Promise.all([...prefixes].map(starting))).flat()];
}
