import type { BudgetOptions } from "./budget.js";
import { type Answer, Calls, type Request } from "./calls.js";
import { Ledger } from "./ledger.js";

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
}

/**
 * A client of all data centres of one cluster. Each call ends with its answer, or with a `ProblemError` (declined or rejected), an
 * `OutcomeUnknownError` (it may have been booked) or a `NotDoneError` (it was not). Keep one for the life of the program.
 */
export class Client {
  readonly #calls: Calls;

  constructor(options: ClientOptions) {
    this.#calls = new Calls(options);
  }

  ledger(name = "main"): Ledger {
    return new Ledger(this.#calls, name);
  }

  /** Any route of the contract, with the same retries. A 202 that names a job is an answer. */
  request<T = unknown>(request: Request): Promise<Answer<T>> {
    return this.#calls.run(request);
  }

  /** The seeds, and the doors that were discovered. */
  get endpoints(): string[] {
    return this.#calls.doors.all.map((door) => door.origin);
  }

  /** Ends the connections, and with them the calls that are under way. */
  close(): void {
    this.#calls.close();
  }
}
