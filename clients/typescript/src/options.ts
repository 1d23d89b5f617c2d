import type { BudgetOptions } from "./budget.js";

export interface ClientOptions {
  /** Such as `https://db1.example:7101`; the nearest first. */
  endpoints: readonly string[];
  /** An API key or an access token; or what gives one, which is asked before each attempt. */
  token?: string | (() => string | Promise<string>) | undefined;
  /** The CA certificates to trust, as PEM. By default, those of Node. */
  ca?: string | Buffer | undefined;
  /** PEM: a client certificate, and its key. */
  certificate?: string | Buffer | undefined;
  privateKey?: string | Buffer | undefined;
  /** Takes `endpoints` as seeds and follows the cluster's list of doors; true. False behind a load balancer. */
  discover?: boolean | undefined;
  /** Its nodes are used while they serve. */
  dataCentre?: string | undefined;
  /** For a call with all its attempts. By default 30,000, plus 1,000 for each 64 KiB of the request body. The last attempt may end a second later. */
  timeoutMs?: number | undefined;
  /** For one attempt; 5,000. It gets 1,000 more for each 64 KiB of the request body. The client leaves a silent endpoint a second later. */
  attemptMs?: number | undefined;
  /** With the TLS handshake; 2,000. */
  connectMs?: number | undefined;
  retries?: BudgetOptions | undefined;
  /** What `ledger()` returns without a name; `main`. */
  defaultLedger?: string | undefined;
  /** A forward proxy, as `http://USER:PASSWORD@HOST:PORT`. */
  proxy?: string | undefined;
  /** Throws a TypeError for an unknown option, and if an id, a ledger's name, or the amount of a capture or refund is `undefined`. */
  strict?: boolean | undefined;
  /** Lets the payments of one turn of the event loop share an HTTP request. Each keeps its own result. */
  combine?: boolean | undefined;
  /** Also sends a call to a second endpoint if the first is late or silent; true. */
  hedge?: boolean | undefined;
}

export interface CallOptions {
  /** For all attempts together; the client's by default. */
  timeoutMs?: number | undefined;
  /** The `consistencyToken` of a write: this call is ordered after it. */
  after?: string | undefined;
  /** Set it when you send a write again after an unknown outcome. The call then ends with a recorded outcome, or is unknown again. */
  unsure?: boolean | undefined;
  /** Ends the call as its timeout would. */
  signal?: AbortSignal | undefined;
  /** Such as `traceparent`, `If-Match` or `Sandbox-Outcome`. */
  headers?: Record<string, string> | undefined;
  /** Shows what a write would do, and changes nothing. The server rejects it for a batch, and outside a ledger. */
  dryRun?: boolean | undefined;
  /** For a write without an `id`. By default, each call gets a new key. */
  idempotencyKey?: string | undefined;
}
