import { get, type PageOf } from "../api/calls";
import { ledgerOf, searchOf } from "../api/lists";
import { absent, asProblem, type Problem } from "../api/problem";
import { reaches } from "../api/session";
import type { Args, Schemas } from "../api/types";
import { isPayout } from "../transactions/events";
import { ANY_DAY } from "../transactions/read-list";
import { hasPendingRefund, isLeg, originOf } from "../transactions/status";
import { findBySegment } from "./find-accounts";
import { fieldOf, isId, isPaymentId, type Question, readingsOf } from "./question";
import { refundedOf } from "./standing";
import { hitOf, type Scan, scanTotals } from "./total-scan";

type Transfer = Schemas["Transfer"];
type Filters = Omit<Args<"get", "/v1/ledgers/{ledger}/transfers">, "ledger">;

export interface Found {
  /** Those with several legs or a pending refund. Each has its `ledger`. */
  transactions: Schemas["Transaction"][];
  /** Exact hits first, then the newest. `ledger` owns the payment's id, and may not be the ledger that was searched. */
  payments: { ledger: string; payment: Transfer }[];
  accounts: { ledger: string; account: Schemas["Account"] }[];
  /** Not all was looked through. */
  more: boolean;
  /** How far the totals of orders were compared with the amount, by ledger and filters. */
  scans: Map<string, Scan>;
  /** The text matched something else, so no totals were compared. */
  skippedTotals: boolean;
  /** The ledgers that cannot be searched by amount, if the text has one. */
  withoutAmounts: string[];
  /** The words name more than `NAMED_ACCOUNTS_MAX` accounts, and the payments of the others were not searched. */
  moreAccounts: boolean;
  /** Of the ways of asking that failed. */
  problems: Problem[];
}

// A page of a search takes a bounded time, and may be empty though there is more.
const PAGES_MAX = 5;
export const NAMED_ACCOUNTS_MAX = 5;

function nothingFound(): Found {
  return { transactions: [], payments: [], accounts: [], more: false, scans: new Map(), skippedTotals: false, withoutAmounts: [], moreAccounts: false, problems: [] };
}

/** Asks one ledger for one text, in all the ways at once. */
class Finder {
  readonly found = nothingFound();
  private readonly ledger: string;

  constructor(
    private readonly rules: Schemas["Ledger"],
    private readonly limit: number,
    private readonly signal: AbortSignal,
    private readonly earlier?: Found["scans"],
  ) {
    this.ledger = rules.id;
  }

  async find(text: string, question: Question): Promise<void> {
    const prefix = isId(text) ? text : question.words;
    const matching = this.noted(this.accounts(prefix));
    const parties = matching.then((accounts) => this.partiesOf(question, accounts));
    const [byId, byReference, byFields, byParts, byWords, accounts, accountsByFields] = await Promise.all([
      this.noted(this.byId(text)),
      this.noted(this.list({ reference: text })),
      this.byFields(text),
      this.noted(this.byParts(question, parties)),
      this.noted(this.byWords(text, (filters) => this.search(filters))),
      matching,
      this.noted(this.accountsByFields(text)),
    ]);
    // A bare number starts many references by chance, so such a match is no reason to leave out the totals.
    const isAnswered = byId.length + byReference.length + byFields.length + (question.words ? byWords.length : 0) > 0;
    const byTotal = await this.noted(this.byTotal(question, await parties, isAnswered));
    const newest = (rows: Transfer[]) => rows.sort((one, other) => timeOf(other).localeCompare(timeOf(one)));
    await this.group([...byId, ...newest([...byReference, ...byFields]), ...newest([...byParts, ...byTotal, ...byWords])], text);
    // An account that was named to narrow the search down is no hit of its own.
    const named = prefix === text || byParts.length + byTotal.length === 0 ? accounts : [];
    this.found.accounts = [...new Map([...named, ...accountsByFields].map((account) => [account.id, { ledger: this.ledger, account }])).values()];
  }

  /** Replaces legs, captures and refunds by the order or payment that they belong to, unless the search is for their own id. */
  private async group(hits: Transfer[], text: string): Promise<void> {
    const { signal } = this;
    const groups = new Map<string, () => Promise<Schemas["Transaction"] | Transfer>>();
    for (const hit of hits) {
      const ledger = ledgerOf(hit, this.ledger);
      const standsAlone = hit.id === text || !reaches(ledger) || (!isLeg(hit) && (!hit.original || hit.status === "refused"));
      const id = standsAlone ? hit.id : hit.status === "refused" ? hit.transaction_id : originOf(hit);
      const hasLegs = (hit.original?.id ?? hit.id) !== id;
      const read = async () => {
        if (standsAlone) return { ...hit, ledger };
        return { ...(await (hasLegs ? get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id }, { signal }) : get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id }, { signal }))), ledger };
      };
      if (!groups.has(`${ledger} ${id}`)) groups.set(`${ledger} ${id}`, read);
    }
    for (const one of (await Promise.all([...groups.values()].map((read) => this.noted(read().then(async (row) => [await this.orItsTransaction(row)]))))).flat()) {
      if ("transfers" in one) this.found.transactions.push(one);
      else this.found.payments.push({ ledger: ledgerOf(one, this.ledger), payment: one });
    }
  }

  /** A transfer counts a pending refund as refunded, and a hold does not show the legs of later sources or the return of a payout. Its transaction is then shown instead. */
  private async orItsTransaction(row: Schemas["Transaction"] | Transfer): Promise<Schemas["Transaction"] | Transfer> {
    const ledger = ledgerOf(row, this.ledger);
    if ("transfers" in row || isLeg(row) || !reaches(ledger) || (refundedOf(row) === 0n && row.kind !== "hold" && !isPayout(row))) return row;
    const transaction = await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id: row.transaction_id }, { signal: this.signal });
    return isPayout(row) || (row.kind === "hold" ? transaction.transfers.length > 1 : hasPendingRefund(transaction)) ? { ...transaction, ledger } : row;
  }

  private noted<Row>(rows: Promise<Row[]>): Promise<Row[]> {
    return rows.catch((thrown) => {
      this.found.problems.push(asProblem(thrown));
      return [];
    });
  }

  private async rows<Row>(read: (cursor?: string) => Promise<PageOf<Row>>): Promise<Row[]> {
    let page = await read();
    const rows = page.data;
    for (let pages = 1; page.has_more && page.next_cursor && rows.length < this.limit && pages < PAGES_MAX; pages++) {
      page = await read(page.next_cursor);
      rows.push(...page.data);
    }
    this.found.more ||= page.has_more;
    return rows;
  }

  private list(filters: Filters): Promise<Transfer[]> {
    const { ledger, limit, signal } = this;
    return this.rows((cursor) => get("/v1/ledgers/{ledger}/transfers", { ledger, ...filters, limit, cursor }, { signal }));
  }

  /** The API lists declined payments only on request. */
  private async search(filters: Filters): Promise<Transfer[]> {
    const declined = this.rules.search?.refused ? this.list({ ...filters, status: "refused" }) : [];
    return (await Promise.all([this.list(filters), declined])).flat();
  }

  private async accounts(text: string): Promise<Schemas["Account"][]> {
    const { ledger, limit, signal } = this;
    if (!isId(text)) return [];
    const starting = (prefix: string) => this.rows((cursor) => get("/v1/ledgers/{ledger}/accounts", { ledger, prefix, limit, cursor }, { signal }));
    const found = (await Promise.all([starting(text), findBySegment(ledger, text, starting, signal)])).flat();
    const accounts = [...new Map(found.map((account) => [account.id, account])).values()];
    this.found.more ||= accounts.length > limit;
    return accounts.slice(0, limit);
  }

  private async byId(id: string): Promise<Transfer[]> {
    const { ledger, signal } = this;
    const [payment, whole] = await Promise.all([
      isPaymentId(id) ? get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id }, { signal }).catch(absent) : undefined,
      isId(id) ? get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id }, { signal }).catch(absent) : undefined,
    ]);
    return whole?.transfers?.length ? whole.transfers : payment ? [payment] : [];
  }

  /** `invoice=77` names its field. Any other text may be the value of each field that the ledger indexes. */
  private fieldsOf(text: string): { name: string; value: string; isIndexed: boolean }[] {
    const indexed = this.rules.search?.metadata ?? [];
    const named = fieldOf(text);
    return [...(named ? [{ ...named, isIndexed: indexed.includes(named.name) }] : []), ...indexed.map((name) => ({ name, value: text, isIndexed: true }))];
  }

  private async byFields(text: string): Promise<Transfer[]> {
    // A cluster whose upgrade is unfinished has no annotations, and rejects the filter.
    const none = (thrown: unknown) => {
      if (["invalid_field", "unknown_field", "upgrade_unfinished"].includes(asProblem(thrown).code)) return [];
      throw thrown;
    };
    const asked = this.fieldsOf(text).flatMap(({ name, value, isIndexed }) => [
      this.list({ [`annotations.${name}`]: value }).catch(none),
      ...(isIndexed ? [this.search({ [`metadata.${name}`]: value })] : []),
    ]);
    return (await Promise.all(asked.map((rows) => this.noted(rows)))).flat();
  }

  private async accountsByFields(text: string): Promise<Schemas["Account"][]> {
    const { ledger, limit, signal } = this;
    const read = ({ name, value }: { name: string; value: string }) =>
      this.rows((cursor) => get("/v1/ledgers/{ledger}/accounts", { ledger, [`metadata.${name}`]: value, limit, cursor }, { signal }));
    return (await Promise.all(this.fieldsOf(text).filter(({ isIndexed }) => isIndexed).map(read))).flat();
  }

  /** The accounts whose payments are searched for the amount or the day: `ann 10.53` means a payment of `rider:ann:cash`. */
  private partiesOf({ amount, day, words }: Question, matching: Schemas["Account"][]): string[] {
    if (!(amount || day) || !isId(words)) return [];
    const ids = matching.map(({ id }) => id);
    if (ids.length === 0 || ids.includes(words)) return [words];
    this.found.moreAccounts = ids.length > NAMED_ACCOUNTS_MAX;
    return ids.slice(0, NAMED_ACCOUNTS_MAX);
  }

  private async byTotal({ amount, day, words }: Question, parties: string[], isAnswered: boolean): Promise<Transfer[]> {
    const { ledger, rules, limit, signal, found } = this;
    if (!amount) return [];
    if (!rules.search?.amount) {
      found.withoutAmounts.push(ledger);
      return [];
    }
    found.skippedTotals = isAnswered && !this.earlier;
    if (found.skippedTotals) return [];
    const scanOne = async (filters: Filters) => {
      const args = { ledger, ...(day ? { on: day.day } : ANY_DAY), ...filters, limit: 1000 };
      const key = JSON.stringify(args);
      const read = (cursor?: string) => get("/v1/ledgers/{ledger}/transactions", { ...args, cursor }, { signal });
      const scan = await scanTotals(read, (row) => hitOf(ledger, row, amount), limit, this.earlier?.get(key));
      found.scans.set(key, scan);
      found.more ||= scan.hits.length > limit;
      return scan.hits.slice(0, limit);
    };
    const scanAll = async (filters: Filters) => (await Promise.all([scanOne(filters), rules.search?.refused ? scanOne({ ...filters, status: "refused" }) : []])).flat();
    return (await Promise.all(words ? [this.byWords(words, scanAll), ...parties.map((account) => scanAll({ account }))] : [scanAll({})])).flat();
  }

  private byWords(words: string, read: (filters: Filters) => Promise<Transfer[]>): Promise<Transfer[]> {
    if (!this.rules.search?.reference) return Promise.resolve([]);
    // The server rejects a text with no searchable word, or with too many. No reference begins with such a text.
    return read({ reference_prefix: words }).catch((thrown) => {
      if (asProblem(thrown).code === "invalid_field") return [];
      throw thrown;
    });
  }

  /** The ledger stores minor units, so this searches once for each number of decimals that the amount may have. */
  private async minors(amount: NonNullable<Question["amount"]>): Promise<string[]> {
    const some = await get("/v1/ledgers/{ledger}/accounts", { ledger: this.ledger, limit: 100 }, { signal: this.signal });
    const decimals = Math.min(30, /[.,](\d+)$/.exec(amount.digits)?.[1]?.length ?? 0);
    const unseen = some.has_more ? [0, 2, 3, decimals].map((scale) => `${amount.code ?? "ANY"}/${scale}`) : [];
    const assets = [...some.data.map(({ asset }) => asset), ...unseen];
    return [...new Set(assets.flatMap((asset) => readingsOf(amount, asset)).map(String))];
  }

  private async byParts({ amount, day, words }: Question, parties: Promise<string[]>): Promise<Transfer[]> {
    if (!(amount || day) || !searchOf(this.rules) || (amount && !this.rules.search?.amount)) return [];
    const accounts = await parties;
    const asked = (amount ? await this.minors(amount) : [undefined]).flatMap((minor) => {
      const filters = { amount: minor, on: day?.day };
      if (!words) return [this.search(filters)];
      return [this.byWords(words, (prefix) => this.search({ ...filters, ...prefix })), ...accounts.map((account) => this.search({ ...filters, account }))];
    });
    const fits = (row: Transfer) => !amount || !row.asset || readingsOf(amount, row.asset).map(String).includes(row.amount ?? "");
    return (await Promise.all(asked)).flat().filter(fits);
  }
}

export function timeOf(payment: Transfer): string {
  return payment.committed_at ?? payment.refusal_figures?.refused_at ?? "";
}

/** `limit`: of the hits of each way of asking. With the `earlier` scans of the same text, it goes on to compare the totals of older orders. */
export async function find(ledgers: Schemas["Ledger"][], text: string, question: Question, limit: number, signal: AbortSignal, earlier?: Found["scans"]): Promise<Found> {
  const all = nothingFound();
  for (const rules of ledgers) {
    const finder = new Finder(rules, limit, signal, earlier);
    await finder.find(text, question);
    all.transactions.push(...finder.found.transactions);
    all.payments.push(...finder.found.payments);
    all.accounts.push(...finder.found.accounts);
    all.problems.push(...finder.found.problems);
    all.more ||= finder.found.more;
    for (const [key, scan] of finder.found.scans) all.scans.set(key, scan);
    all.skippedTotals ||= finder.found.skippedTotals;
    all.withoutAmounts.push(...finder.found.withoutAmounts);
    all.moreAccounts ||= finder.found.moreAccounts;
  }
  // A payment can be found in several ways, and in both of its ledgers.
  all.payments = [...new Map(all.payments.map((hit) => [`${hit.ledger} ${hit.payment.id}`, hit])).values()];
  all.transactions = [...new Map(all.transactions.map((hit) => [`${hit.ledger} ${hit.id}`, hit])).values()];
  // "Nothing fits" would not be true.
  if (all.problems[0] && all.transactions.length + all.payments.length + all.accounts.length === 0) throw all.problems[0];
  return all;
}
