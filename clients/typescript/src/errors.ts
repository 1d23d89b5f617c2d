import type { Problem } from "./types.js";

/** The request was declined or rejected, and this call booked nothing. After a 422, a new payment needs a new id. */
export class ProblemError extends Error {
  override readonly name = "ProblemError";
  readonly code: Problem["code"] | undefined;

  /** `problem` is missing where something in between has answered, such as a proxy. */
  constructor(
    readonly status: number,
    readonly problem: Problem | undefined,
    readonly id: string | undefined,
    readonly requestId: string | undefined,
    /** The response shows that the ledger stores this outcome under the id. Only then does it also settle an earlier call with that id. */
    readonly recorded = false,
  ) {
    // Without its id, a repeated call would ask for a second approval.
    const hint = problem?.code === "approval_needed" && id !== undefined ? ` (repeat it with the id ${id})` : "";
    super(problem === undefined ? `HTTP ${status}` : `${status} ${problem.code}: ${problem.detail}${hint}`);
    this.code = problem?.code;
  }
}

/** A rule of the ledger does not allow the request (422), for example because of `insufficient_funds`. Its `name` is still "ProblemError". */
export class DeclinedError extends ProblemError {}

/** It may have been booked. Send the same again under `id`, now or later; never under a new one. `cause` is the last error, if any. */
export class OutcomeUnknownError extends Error {
  override readonly name = "OutcomeUnknownError";

  constructor(readonly id: string | undefined, why: string, cause?: unknown) {
    super(`the outcome${id === undefined ? "" : ` of ${id}`} is unknown: ${why}`, cause === undefined ? undefined : { cause });
  }
}

/** This call changed nothing: it reached no endpoint, or no attempt had an effect. It says nothing about an earlier call with the same id. */
export class NotDoneError extends Error {
  override readonly name = "NotDoneError";

  constructor(readonly id: string | undefined, why: string) {
    super(`nothing was done: ${why}`);
  }
}

/** A job has failed, or has not ended in time. `status` says which. */
export class JobError extends Error {
  override readonly name = "JobError";

  constructor(readonly id: string, readonly status: string, why: string) {
    super(`the job ${id} has the status ${status}: ${why}`);
  }
}
