import type { Schemas } from "./types";

/** Why a call gave no result: the door's problem document, or `no_answer`, or `page_fault` for a mistake of the console itself. */
export class Problem extends Error {
  readonly status: number;
  /** A newer node may send a code that this console does not know. */
  readonly code: Schemas["Code"] | "no_answer" | "page_fault";
  readonly detail: string;
  /** Nothing happened, and the same may be sent again. */
  readonly retryable: boolean;
  readonly errors: Schemas["FieldError"][];
  readonly approval?: Schemas["ApprovalLink"];

  constructor(said: Partial<Omit<Schemas["Problem"], "code">> & { code: Problem["code"] }) {
    super(said.detail ?? said.code);
    this.status = said.status ?? 0;
    this.code = said.code;
    this.detail = said.detail ?? "";
    this.retryable = said.retryable ?? false;
    this.errors = said.errors ?? [];
    this.approval = said.approval;
  }

  /** Whether waiting may mend it. */
  get passes(): boolean {
    return this.retryable || this.code === "no_answer" || this.status >= 500;
  }
}

export function asProblem(thrown: unknown): Problem {
  return thrown instanceof Problem ? thrown : new Problem({ code: "page_fault", detail: String(thrown) });
}

/** For `.catch`: what is not there becomes undefined. */
export function absent(thrown: unknown): undefined {
  if (thrown instanceof Problem && thrown.status === 404 && thrown.code !== "ledger_not_found") return undefined;
  throw thrown;
}
