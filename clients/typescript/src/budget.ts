export interface BudgetOptions {
  /** Retries at once; 500. */
  burst?: number;
  /** How fast they come back; 50. */
  perSecond?: number;
  /** What every answer adds; 0.1. */
  perAnswer?: number;
}

/** Retries of all calls of one client. An empty budget delays them, so that a cluster in trouble is not hit harder. */
export class RetryBudget {
  readonly #options: Required<BudgetOptions>;
  #left: number;
  #filledAt = performance.now();

  constructor({ burst = 500, perSecond = 50, perAnswer = 0.1 }: BudgetOptions = {}) {
    if (!(burst >= 0 && perSecond > 0 && perAnswer >= 0)) throw new RangeError("retries: perSecond must be above 0, the others 0 or more");
    this.#options = { burst, perSecond, perAnswer };
    this.#left = burst;
  }

  /** How long the retry has to wait. undefined: longer than `withinMs`, and nothing is taken. */
  take(withinMs: number): number | undefined {
    this.#refill();
    const waitMs = Math.max(0, ((1 - this.#left) / this.#options.perSecond) * 1000);
    if (waitMs >= withinMs) return undefined;
    this.#left -= 1;
    return waitMs;
  }

  /** Takes nothing if less than that share of the budget would be left. */
  takeNow(reserve: number): boolean {
    this.#refill();
    if (this.#left - 1 < reserve * this.#options.burst) return false;
    this.#left -= 1;
    return true;
  }

  onAnswer(): void {
    this.#add(this.#options.perAnswer);
  }

  #refill(): void {
    const now = performance.now();
    this.#add(((now - this.#filledAt) / 1000) * this.#options.perSecond);
    this.#filledAt = now;
  }

  #add(retries: number): void {
    this.#left = Math.min(this.#options.burst, this.#left + retries);
  }
}
