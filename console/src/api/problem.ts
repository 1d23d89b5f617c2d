import type { Schemas } from "./types";

/**
 * Why a call gave no result: the API's problem document, `no_answer`, `proxy_response` for a response that is not the API's, or `page_fault`
 * for a mistake of the console itself.
 */
export class Problem extends Error {
  readonly status: number;
  /** A newer node may send a code that this console does not know. */
  readonly code: Schemas["Code"] | "no_answer" | "proxy_response" | "page_fault";
  readonly detail: string;
  /** This attempt had no effect, and the same may be sent again. */
  readonly retryable: boolean;
  /** The ledger stores this outcome under the request's id, so it holds for every attempt. */
  readonly recorded: boolean;
  readonly errors: Schemas["FieldError"][];
  readonly approval?: Schemas["ApprovalLink"];
  /** The account that caused a decline. */
  readonly account?: string;

  constructor(said: Partial<Omit<Schemas["Problem"], "code">> & { code: Problem["code"]; recorded?: boolean }) {
    super(said.detail ?? said.code);
    this.status = said.status ?? 0;
    this.code = said.code;
    this.detail = said.detail ?? "";
    this.retryable = said.retryable ?? false;
    this.recorded = said.recorded === true || said.code === "idempotency_conflict";
    this.errors = said.errors ?? [];
    this.approval = said.approval;
    this.account = said.account;
  }

  /** Whether a later retry may succeed. */
  get passes(): boolean {
    if (this.code === "proxy_response") return this.status < 300 || this.status === 408 || this.status === 429;
    return this.retryable || this.code === "no_answer" || this.status >= 500;
  }
}

export function proxyResponse(status: number): Problem {
  return new Problem({ code: "proxy_response", status, detail: `HTTP status ${status}` });
}

export function asProblem(thrown: unknown): Problem {
  return thrown instanceof Problem ? thrown : new Problem({ code: "page_fault", detail: String(thrown) });
}

/** For `.catch`: what is not there becomes undefined. */
export function absent(thrown: unknown): undefined {
  if (thrown instanceof Problem && thrown.status === 404 && thrown.code !== "ledger_not_found" && thrown.code !== "proxy_response") return undefined;
  throw thrown;
}
