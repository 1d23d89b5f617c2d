import { readFileSync } from "node:fs";

import { type Answer, Calls, type Request } from "./calls.js";
import { waitForJob, type WaitOptions } from "./jobs.js";
import { Ledger } from "./ledger.js";
import { ClientOperations } from "./operations.js";
import type { ClientOptions } from "./options.js";
import type { Received } from "./types.js";

/** Keys and PEM are ASCII, so this also reads UTF-16, with or without a byte order mark. */
function readAscii(path: string): string {
  return readFileSync(path, "latin1").replace(/^[\xef\xbb\xbf\xfe\xff]+/, "").replaceAll("\0", "").trim();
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

  /** Reads PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, PAXLEDGER_LEDGER, PAXLEDGER_PROXY, and PAXLEDGER_API_KEY or PAXLEDGER_API_KEY_FILE. */
  static fromEnv(overrides: Partial<ClientOptions> = {}): Client {
    const variable = (name: string) => process.env[`PAXLEDGER_${name}`]?.trim() || undefined;
    const file = (path: string | undefined) => (path === undefined ? undefined : readAscii(path));
    const endpoints = variable("ENDPOINTS")?.split(",");
    if (endpoints === undefined) throw new TypeError("PAXLEDGER_ENDPOINTS is not set. Set it to the cluster's URLs, separated by commas");
    const token = variable("API_KEY") ?? file(variable("API_KEY_FILE"));
    return new Client({ endpoints, ca: file(variable("CA")), token, defaultLedger: variable("LEDGER"), proxy: variable("PROXY"), ...overrides });
  }

  ledger(...given: [name?: string | undefined]): Ledger {
    const isDefault = this.calls.checks.strict ? given.length === 0 : given[0] === undefined;
    return new Ledger(this.calls, isDefault ? this.#defaultLedger : (given[0] as string));
  }

  /** Returns the job when it is done. Throws a `JobError` if it fails, or does not end in time. */
  waitForAudit(jobId: string, options: WaitOptions = {}): Promise<Received<"AuditJob">> {
    return waitForJob(() => this.readAuditReport(jobId, { signal: options.signal }), options);
  }

  /** Returns the job when it is done. Throws a `JobError` if it fails, or does not end in time. */
  waitForReconciliation(jobId: string, options: WaitOptions = {}): Promise<Received<"Reconciliation">> {
    return waitForJob(() => this.readReconciliation(jobId, { signal: options.signal }), options);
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
