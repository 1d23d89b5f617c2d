import { readFileSync } from "node:fs";

import type { BudgetOptions } from "./budget.js";
import { type Answer, Calls, type Request } from "./calls.js";
import { Ledger } from "./ledger.js";
import { ClientOperations } from "./operations.js";

export interface ClientOptions {
  /** Such as `https://db1.example:7101`; the nearest first. */
  endpoints: readonly string[];
  /** An API key or an access token; or what gives one, which is asked before each attempt. */
  token?: string | (() => string | Promise<string>) | undefined;
  /** PEM: who may sign the doors' certificates. Those that Node trusts by default. */
  ca?: string | Buffer | undefined;
  /** PEM: a client certificate, and its key. */
  certificate?: string | Buffer | undefined;
  privateKey?: string | Buffer | undefined;
  /** Takes `endpoints` as seeds and follows the cluster's list of doors; true. False behind a load balancer. */
  discover?: boolean | undefined;
  /** Its nodes are used while they serve. */
  dataCentre?: string | undefined;
  /** Of a call with all its attempts; 30,000. The last attempt may end a second later. */
  timeoutMs?: number | undefined;
  /** Of one attempt, told to the server; 5,000. A silent door is left a second after it. */
  attemptMs?: number | undefined;
  /** With the TLS handshake; 2,000. */
  connectMs?: number | undefined;
  retries?: BudgetOptions | undefined;
  /** What `ledger()` returns without a name; `main`. */
  defaultLedger?: string | undefined;
}

/**
 * A client of all data centres of one cluster. Each call ends with its answer, or with a `ProblemError` (rejected, or its subclass
 * `DeclinedError`), an `OutcomeUnknownError` (it may have been booked) or a `NotDoneError` (it was not). Keep one for the life of the program.
 */
export class Client extends ClientOperations {
  readonly #defaultLedger: string;

  constructor(options: ClientOptions) {
    super(new Calls(options));
    this.#defaultLedger = options.defaultLedger ?? "main";
  }

  /** Reads PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, PAXLEDGER_LEDGER, and PAXLEDGER_API_KEY or PAXLEDGER_API_KEY_FILE. */
  static fromEnv(overrides: Partial<ClientOptions> = {}): Client {
    const variable = (name: string) => process.env[`PAXLEDGER_${name}`]?.trim() || undefined;
    const file = (path: string | undefined) => (path === undefined ? undefined : readFileSync(path, "utf8").trim());
    const endpoints = variable("ENDPOINTS")?.split(",");
    if (endpoints === undefined) throw new TypeError("PAXLEDGER_ENDPOINTS is not set. Set it to the cluster's URLs, separated by commas");
    const token = variable("API_KEY") ?? file(variable("API_KEY_FILE"));
    return new Client({ endpoints, ca: file(variable("CA")), token, defaultLedger: variable("LEDGER"), ...overrides });
  }

  ledger(name = this.#defaultLedger): Ledger {
    return new Ledger(this.calls, name);
  }

  /** Any route of the contract, with the same retries. A 202 that names a job is an answer. */
  request<T = unknown>(request: Request): Promise<Answer<T>> {
    return this.calls.run(request);
  }

  /** The seeds, and the doors that were discovered. */
  get endpoints(): string[] {
    return this.calls.doors.all.map((door) => door.origin);
  }

  /** Ends the connections, and with them the calls that are under way. */
  close(): void {
    this.calls.close();
  }
}
