import { type Priority, Work } from "./admission.js";
import type { CallOptions, Calls, Request } from "./calls.js";
import { NotDoneError, OutcomeUnknownError, ProblemError } from "./errors.js";
import { isOtherId } from "./ids.js";
import { waitForJob, type WaitOptions } from "./jobs.js";
import { LedgerOperations } from "./operations.js";
import { afterUnsureAttempt } from "./outcomes.js";
import { generatedId, homeSuffix, segment } from "./perform.js";
import type { Account, Cancelled, LedgerEvent, NewAccount, NewOrder, NewTransfer, Query, Received, Sent, Transaction, Transfer, Written } from "./types.js";
import { toJson } from "./wire.js";

type Item = Received<"PostedItem"> & { id: string };
type FieldFilters = Record<`metadata.${string}`, string> & Record<`annotations.${string}`, string>;
type PaymentReadOptions = CallOptions & { withAnnotations?: boolean };
type Balances = Omit<Received<"GroupBalances">, "data"> & { data: Received<"NamedBalance">[] };

interface Page<T> {
  data: T[];
  has_more: boolean;
  next_cursor: string | null;
}

const EVENTS_WAIT_S = 10; // below the 15 s after which many proxies give up

/** The result of a batch item after one more attempt. `latest` is undefined if that attempt brought no result for it. */
function nextResult({ id, status, recovery }: Item, latest: Item | undefined): Item {
  const fits = latest?.status === "invalid" || !isOtherId(latest?.id, id);
  const reported: Item = { status: "in_doubt", ...(fits ? latest : {}), id };
  const result = status === "in_doubt" ? afterUnsureAttempt(reported) : reported;
  return result.status === "in_doubt" && recovery !== undefined ? { recovery, ...result } : result;
}

/**
 * One ledger; `Client.ledger` makes it. A write without an `id` gets one, under which all its attempts are sent. Give your own, stored
 * before the call, where a payment must not double after your program has crashed.
 */
export class Ledger extends LedgerOperations {
  readonly #path: string;

  constructor(calls: Calls, name: string) {
    super(calls, name);
    this.#path = `/v1/ledgers/${segment(name, "the ledger's name")}`;
  }

  /** To a key that may not read accounts the answer is a receipt. */
  openAccount(account: NewAccount, options?: CallOptions): Promise<Written<Account | Received<"AccountReceipt">>> {
    return this.#write("/accounts", account, Work.bulk, options);
  }

  /** Creates up to 8,192 accounts. The results are like those of `postTransfers`. */
  async openAccounts(accounts: readonly NewAccount[], options: CallOptions = {}): Promise<(Received<"OpenedItem"> & { id: string })[]> {
    return (await this.#batch("accounts", accounts, options)) as (Received<"OpenedItem"> & { id: string })[];
  }

  /** A payment; with `pending` a hold, with `execute_on` a plan. */
  postTransfer(transfer: NewTransfer, options?: CallOptions): Promise<Written<Transfer>> {
    return this.#write("/transfers", transfer, Work.payment, options);
  }

  /** Several transfers, all or nothing. */
  postTransaction(transaction: NewOrder, options?: CallOptions): Promise<Written<Transaction>> {
    return this.#write("/transactions", transaction, Work.payment, options);
  }

  async postHold(hold: string, posting: Sent<"HoldPosting"> = {}, options?: CallOptions): Promise<Written<Transfer>> {
    return await this.#write(`/transfers/${segment(hold)}/post`, posting, Work.followUp, options);
  }

  async voidHold(hold: string, followUp: Sent<"FollowUp"> = {}, options?: CallOptions): Promise<Written<Transfer>> {
    return await this.#write(`/transfers/${segment(hold)}/void`, followUp, Work.followUp, options);
  }

  /** Changes the amount of a hold, its timeout, or both. */
  async adjustHold(hold: string, adjustment: Sent<"HoldAdjustment">, options?: CallOptions): Promise<Written<Transfer>> {
    return await this.#write(`/transfers/${segment(hold)}/adjust`, adjustment, Work.payment, options);
  }

  /** Captures the holds of a transaction, all or none: everything, an `amount` of its total, or amounts by leg. */
  async captureTransaction(id: string, capture: Sent<"TransactionCapture"> = {}, options?: CallOptions): Promise<Written<Transaction>> {
    return await this.#write(`/transactions/${segment(id)}/capture`, capture, Work.followUp, options);
  }

  async voidTransaction(id: string, followUp: Sent<"FollowUp"> = {}, options?: CallOptions): Promise<Written<Transaction>> {
    return await this.#write(`/transactions/${segment(id)}/void`, followUp, Work.followUp, options);
  }

  /** Changes the held total of a transaction or the amounts of its legs, and its timeout. */
  async adjustTransaction(id: string, adjustment: Sent<"TransactionAdjustment">, options?: CallOptions): Promise<Written<Transaction>> {
    return await this.#write(`/transactions/${segment(id)}/adjust`, adjustment, Work.payment, options);
  }

  /** Refunds a transaction: everything, an `amount` of its total, or amounts by leg. */
  async refundTransaction(id: string, refund: Sent<"TransactionReversal"> = {}, options?: CallOptions): Promise<Written<Transaction>> {
    return await this.#write(`/transactions/${segment(id)}/reverse`, refund, Work.payment, options);
  }

  /** A refund: of all, or of an `amount`. */
  async reverseTransfer(transfer: string, reversal: Sent<"Reversal"> = {}, options?: CallOptions): Promise<Written<Transfer>> {
    return await this.#write(`/transfers/${segment(transfer)}/reverse`, reversal, Work.payment, options);
  }

  /**
   * Posts up to 8,192 independent transfers and returns a result for each, in order. Items without an outcome are sent again until the
   * timeout. An `in_doubt` item may be booked: send it again under its `id`. An item is `aborted` or `invalid` only if no attempt of this
   * call can have booked it. Throws only if the call booked nothing.
   */
  postTransfers(transfers: readonly NewTransfer[], options: CallOptions = {}): Promise<Item[]> {
    return this.#batch("transfers", transfers, options);
  }

  /** Captures or voids up to 8,192 holds, in any order. The results are like those of `postTransfers`. */
  resolveHolds(holds: readonly Sent<"HoldItem">[], options: CallOptions = {}): Promise<Item[]> {
    return this.#batch("holds", holds, options);
  }

  /**
   * Settles an id whose outcome is unknown. Returns the status `cancelled` if nothing was booked under it; nothing can be from then on.
   * If a request came first, returns that transfer and does not undo it. After any error the payment is still unknown: call this again.
   */
  cancelTransfer(id: string, options?: CallOptions): Promise<Transfer | Cancelled> {
    return this.#cancel("transfers", id, options);
  }

  /** Like `cancelTransfer`, for the id of a transaction. */
  cancelTransaction(id: string, options?: CallOptions): Promise<Transaction | Cancelled> {
    return this.#cancel("transactions", id, options);
  }

  readAccount(id: string, query: Query<"readAccount"> = {}, options?: CallOptions): Promise<Account> {
    return this.#read("accounts", id, query, options);
  }

  readTransfer(id: string, { withAnnotations, ...options }: PaymentReadOptions = {}): Promise<Transfer> {
    return this.#read("transfers", id, { with_annotations: withAnnotations }, options);
  }

  readTransaction(id: string, { withAnnotations, ...options }: PaymentReadOptions = {}): Promise<Transaction> {
    return this.#read("transactions", id, { with_annotations: withAnnotations }, options);
  }

  /** Of all pages; so do the next three. */
  accounts(query: Query<"listAccounts"> = {}, options?: CallOptions): AsyncGenerator<Account> {
    return this.#pages("/accounts", query, options);
  }

  transfers(query: Query<"listTransfers"> & FieldFilters, options?: CallOptions): AsyncGenerator<Transfer> {
    return this.#pages("/transfers", query, options);
  }

  transactions(query: Query<"listTransactions"> & FieldFilters, options?: CallOptions): AsyncGenerator<Transaction> {
    return this.#pages("/transactions", query, options);
  }

  /** An account's statement. */
  postings(account: string, query: Query<"listPostings"> = {}, options?: CallOptions): AsyncGenerator<Received<"StatementLine">> {
    return this.#pages(`/accounts/${segment(account)}/postings`, query, options);
  }

  /** Stores a new version of the chart of accounts. With `ifVersion`, only if that is the current one; 0 means that there is none. */
  async setChart(chart: Sent<"NewChart">, { ifVersion, ...options }: CallOptions & { ifVersion?: number } = {}): Promise<Received<"Chart">> {
    const headers = { ...options.headers, ...(ifVersion === undefined ? {} : { "if-match": `"${ifVersion}"` }) };
    return (await this.calls.run<Received<"Chart">>({ ...options, headers, method: "PUT", path: `${this.#path}/chart`, body: chart })).body;
  }

  async readChart(query: Query<"readChart"> = {}, options?: CallOptions): Promise<Received<"Chart">> {
    return (await this.calls.run<Received<"Chart">>({ ...options, method: "GET", path: `${this.#path}/chart`, query, shape: "object" })).body;
  }

  /** The sums over a group of accounts, from all pages. All rows are of one moment. */
  sums(query: Omit<Query<"readBalances">, "account"> = {}, options?: CallOptions): AsyncGenerator<Received<"GroupSum">> {
    return this.#pages("/balances", query, options);
  }

  /** The balances of up to 1,000 accounts at one moment. */
  balances(accounts: readonly [string, ...string[]], query: Pick<Query<"readBalances">, "at" | "on"> = {}, options?: CallOptions): Promise<Balances> {
    return this.#get("/balances", { ...query, account: accounts }, options);
  }

  balanceSheet(query: Omit<Query<"readBalanceSheet">, "format"> = {}, options?: CallOptions): Promise<Received<"BalanceSheet">> {
    return this.#get("/reports/balance-sheet", query, options);
  }

  incomeStatement(query: Omit<Query<"readIncomeStatement">, "format"> = {}, options?: CallOptions): Promise<Received<"IncomeStatement">> {
    return this.#get("/reports/income-statement", query, options);
  }

  /** The accounts that should return to zero and have not, from all pages. */
  unclearedAccounts(query: Query<"listUnclearedAccounts"> = {}, options?: CallOptions): AsyncGenerator<Received<"UnclearedAccounts">["data"][number]> {
    return this.#pages("/uncleared-accounts", query, options);
  }

  /**
   * Follows what happens, page by page, through any data centre, until the `signal` ends it. Store `cursor` with what you did for the page,
   * and begin with it next time: then no event is missed or seen twice.
   */
  async *events(query: Query<"listEvents"> = {}, options: CallOptions = {}): AsyncGenerator<{ events: LedgerEvent[]; cursor: string }> {
    const { types = "all", wait = EVENTS_WAIT_S } = query;
    const ended = () => options.signal?.aborted === true;
    let { cursor } = query;
    while (!ended()) {
      let page: Page<LedgerEvent> & { next_cursor: string };
      try {
        const asked = { ...query, types, wait, cursor, start: cursor === undefined ? query.start : undefined };
        ({ body: page } = await this.calls.run<typeof page>({ ...options, method: "GET", path: `${this.#path}/events`, query: asked, waitsMs: wait * 1000, shape: "list" }));
      } catch (error) {
        if (ended()) return;
        throw error;
      }
      cursor = page.next_cursor;
      if (page.data.length > 0) yield { events: page.data, cursor };
    }
  }

  /** Returns the job when it is done. Throws a `JobError` if it fails, or does not end in time. */
  waitForAudit(jobId: string, options: WaitOptions = {}): Promise<Received<"AuditJob">> {
    return waitForJob(() => this.readLedgerAuditReport(jobId, { signal: options.signal }), options);
  }

  async #write<T>(path: string, fields: { id?: string }, work: Priority["work"], options: CallOptions | undefined): Promise<Written<T>> {
    this.calls.checks.options(options);
    this.calls.checks.body(path, fields);
    const id = fields.id ?? options?.idempotencyKey ?? generatedId(options) + homeSuffix(this.name, fields);
    const { body, headers } = await this.calls.run<T>({
      ...options,
      method: "POST",
      path: this.#path + path,
      body: { ...fields, id },
      id,
      priority: { work, mark: id },
    });
    return { ...body, replayed: headers["idempotent-replayed"] === "true", consistencyToken: headers["consistency-token"] as string | undefined };
  }

  async #batch(kind: "accounts" | "transfers" | "holds", items: readonly { id?: string }[], options: CallOptions): Promise<Item[]> {
    this.calls.checks.batch(items, options);
    const all = items.map((fields) => {
      this.calls.checks.body(`/${kind}/batch`, fields);
      const id = String(fields.id ?? generatedId(options) + homeSuffix(this.name, fields));
      const result: Item = { id, status: "aborted" };
      return { sent: { ...fields, id }, result };
    });
    let open = all;
    let deadline: number | undefined;
    for (let attempts = 1; open.length > 0; ++attempts) {
      const json = toJson({ [kind]: open.map(({ sent }) => sent) });
      deadline ??= performance.now() + this.calls.timeoutMs(options, json);
      try {
        const { body } = await this.calls.run<{ data: Item[] }>({
          ...options,
          method: "POST",
          path: `${this.#path}/${kind}/batch`,
          json,
          repeats: true,
          shape: "list",
          timeoutMs: deadline - performance.now(),
        });
        open.forEach((item, i) => {
          item.result = nextResult(item.result, body.data[i]);
        });
      } catch (error) {
        if (error instanceof OutcomeUnknownError) for (const item of open) item.result = nextResult(item.result, undefined);
        else if (attempts === 1 || !(error instanceof NotDoneError || error instanceof ProblemError)) throw error;
        break;
      }
      // An item with `errors` was invalid, and would be so again.
      open = open.filter(({ result }) => (result.status === "in_doubt" || result.status === "aborted") && result.errors === undefined);
      if (open.length > 0 && !(await this.calls.pause(attempts, 0, deadline, options.signal))) break;
    }
    return all.map(({ result }) => result);
  }

  async #cancel<T>(kind: string, id: string, options: CallOptions | undefined): Promise<T> {
    this.calls.checks.options(options);
    const path = `${this.#path}/${kind}/${segment(id)}/cancel`;
    return (await this.calls.run<T>({ ...options, method: "POST", path, body: {}, id, repeats: true })).body;
  }

  async #get<T>(path: string, query: Request["query"], options: CallOptions | undefined): Promise<T> {
    return (await this.calls.run<T>({ ...options, method: "GET", path: this.#path + path, query, shape: "list" })).body;
  }

  async #read<T>(kind: string, id: string, query: Request["query"], options: CallOptions | undefined): Promise<T> {
    const path = `${this.#path}/${kind}/${segment(id)}`;
    return (await this.calls.run<T>({ ...options, method: "GET", path, query, shape: "resource", priority: { work: Work.read, mark: id } })).body;
  }

  async *#pages<T>(path: string, first: NonNullable<Request["query"]>, options: CallOptions | undefined): AsyncGenerator<T> {
    for (let query = first; ; ) {
      const { body } = await this.calls.run<Page<T>>({ ...options, method: "GET", path: this.#path + path, query, shape: "list" });
      yield* body.data;
      if (!body.has_more || body.next_cursor === null) return;
      query = { cursor: body.next_cursor, limit: first.limit, consistency: first.consistency }; // a cursor keeps its filters
    }
  }
}
