import type { Problem } from "./types.js";

/** The cluster's final no. After a 422 the refusal is recorded under the id: another try needs another id. */
export class ProblemError extends Error {
  override readonly name = "ProblemError";
  readonly code: Problem["code"] | undefined;

  /** `problem` is missing where something in between has answered, such as a proxy. */
  constructor(
    readonly status: number,
    readonly problem: Problem | undefined,
    readonly id: string | undefined,
    readonly requestId: string | undefined,
  ) {
    super(problem === undefined ? `HTTP ${status}` : `${status} ${problem.code}: ${problem.detail}`);
    this.code = problem?.code;
  }
}

/** It may have been booked. Send the same again under `id`, now or later; never under a new one. */
export class OutcomeUnknownError extends Error {
  override readonly name = "OutcomeUnknownError";

  constructor(readonly id: string | undefined, why: string) {
    super(`the outcome${id === undefined ? "" : ` of ${id}`} is unknown: ${why}`);
  }
}

/** This call changed nothing: no door was reached, or each said that nothing happened. */
export class NotDoneError extends Error {
  override readonly name = "NotDoneError";

  constructor(readonly id: string | undefined, why: string) {
    super(`nothing was done: ${why}`);
  }
}
