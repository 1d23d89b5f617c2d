// Checks what the compiler cannot, because JavaScript and `any` get past it. Each check throws before anything is sent.
import type { CallOptions } from "./options.js";

const OPTION_TYPES: Record<string, string> = {
  timeoutMs: "number",
  after: "string",
  unsure: "boolean",
  signal: "object",
  headers: "object",
  dryRun: "boolean",
  idempotencyKey: "string",
} satisfies Record<keyof CallOptions, string>;

const kindOf = (value: unknown) => (typeof value === "object" ? Object.prototype.toString.call(value).slice(8, -1).toLowerCase() : typeof value);

export function expectKind(value: unknown, kinds: string[], name: string): void {
  if (!kinds.includes(kindOf(value))) throw new TypeError(`${name} must be of type ${kinds[0]}, not ${kindOf(value)}; nothing was sent`);
}

export function checkOptionTypes(options: CallOptions): void {
  // JavaScript would ignore the misspelt option, and book the payment.
  if ("dry_run" in options) throw new TypeError("the option is called dryRun; nothing was sent");
  for (const [name, type] of Object.entries(OPTION_TYPES)) {
    const value = options[name as keyof CallOptions] ?? undefined;
    if (typeof value !== type) expectKind(value, [type, "undefined"], name);
  }
}

/** Finds arguments that are probably mistakes, but have a meaning. In strict mode they are errors. */
export class ArgumentChecks {
  readonly #warned = new Set<string>();

  constructor(readonly strict: boolean) {}

  options(options: CallOptions | undefined): void {
    expectKind(options ?? {}, ["object"], "the options");
    checkOptionTypes(options ?? {});
    const unknown = Object.keys(options ?? {}).find((name) => !(name in OPTION_TYPES));
    if (unknown !== undefined) this.#report(`there is no option ${unknown}`);
    if (this.strict && "idempotencyKey" in (options ?? {})) expectKind(options?.idempotencyKey, ["string"], "idempotencyKey");
  }

  batch(items: readonly { id?: string }[], options: CallOptions): void {
    this.options(options);
    if (options.idempotencyKey !== undefined && items.some(({ id }) => id === undefined)) this.#report("a batch ignores idempotencyKey: give each item an id");
  }

  /** `path` is that of the request, whose body or batch item `given` is. */
  body(path: string, given: unknown): void {
    expectKind(given, ["object"], "the body");
    const body = given as { id?: unknown; amount?: unknown; rest?: unknown; void?: unknown; only?: unknown; transfers?: object | null };
    const inherited = ["amount", "transfers", "only", "pending", "final", "execute_on"].find((name) => name in body && !Object.hasOwn(body, name));
    if (inherited !== undefined) throw new TypeError(`${inherited} is inherited, so JSON would leave it out: pass a plain object; nothing was sent`);
    if ("id" in body) expectKind(body.id, ["string", "bigint", ...(this.strict ? [] : ["undefined", "null"])], "id");
    if (!/\/(capture|post|refund|reverse|holds\/batch)$/.test(path) || body.void !== undefined) return;
    expectKind(body.transfers ?? {}, ["object"], "transfers");
    if (typeof body.amount === "function") expectKind(body.amount, ["bigint"], "amount");
    const legs = Object.values(body.transfers ?? {});
    if (legs.includes(undefined)) return this.#report("a leg's amount is undefined, so the leg counts as not named");
    const lacksItems = "only" in body && body.only === undefined && legs.length === 0;
    if (lacksItems) return this.#report("only is undefined, which means all items. If you want that, leave it out");
    if (body.amount !== undefined || body.rest === true || legs.length > 0) return;
    const missing = "amount" in body ? "amount is undefined" : "transfers" in body ? "transfers is empty" : undefined;
    if (missing !== undefined) this.#report(`${missing}, which means the full amount. If you want that, leave it out`);
  }

  #report(message: string): void {
    if (this.strict) throw new TypeError(`${message}; nothing was sent`);
    if (!this.#warned.has(message)) process.emitWarning(`${message}. With the client option strict, this is an error`, "PaxLedgerWarning");
    this.#warned.add(message);
  }
}
