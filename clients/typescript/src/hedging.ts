// Sends a late call to a second endpoint too (docs/reference/client-failover.md).
import { RetryBudget } from "./budget.js";
import type { Door, Doors } from "./doors.js";
import type { Reply, Silence } from "./wire.js";

const DELAY_MS_MIN = 50;
const DELAY_MS_MAX = 500;
const SAMPLES = 16;
const LATE_TICK_MS = 50; // how often a late attempt is looked at
const QUICK_WRITE = /^\/v1\/ledgers\/[^/]+\/(transfers|transactions)(\/[^/]+\/(capture|post|void|adjust|refund|reverse))?$/;
const QUICK_READ = /^\/v1\/ledgers\/[^/]+\/(accounts|transfers|transactions)\/[^/?]+(\/balance)?$/;

/** These calls all take about the same time, so a late one says something about its endpoint. */
export function isQuick(method: string, target: string): boolean {
  return (method === "POST" && QUICK_WRITE.test(target)) || (method === "GET" && QUICK_READ.test(target));
}

/** What a race needs of its call. */
export interface Racer {
  readonly quick: boolean;
  readonly met: Set<Door>;
  attempt(door: Door): Promise<Reply | Silence>;
  /** Whether no other attempt can have another outcome. */
  settles(outcome: Reply | Silence): boolean;
  mayGoOn(): boolean;
  /** Another attempt than the one that ends the race may have had an effect. */
  becomeUnsure(): void;
}

interface Ended {
  door: Door;
  outcome: Reply | Silence;
}

function firstWithin(attempts: Promise<Ended>[], ms: number): Promise<Ended | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), ms);
    Promise.race(attempts).then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** Knows how long quick calls usually take, and how many hedges are left. */
export class Hedging {
  readonly #allowance = new RetryBudget({ burst: 10, perSecond: 1, perAnswer: 0.01 });
  #count = 0;
  #meanMs = 0;
  #deviationMs = 0;

  /** `check` probes an endpoint that is in use. */
  constructor(private readonly doors: Doors, private readonly budget: RetryBudget, private readonly check: (door: Door) => void) {}

  /** An attempt and its hedges. Gives the first outcome that settles the call, or else the last one. */
  async race(racer: Racer, first: Door): Promise<Ended> {
    const running = new Map<Door, { began: number; ended: Promise<Ended> }>();
    const start = (door: Door) => running.set(door, { began: performance.now(), ended: racer.attempt(door).then((outcome) => ({ door, outcome })) });
    const delayMs = this.#delayMs();
    let overlapped = false;
    start(first);
    for (let waitMs = delayMs; ; waitMs = LATE_TICK_MS) {
      const done = await firstWithin([...running.values()].map(({ ended }) => ended), waitMs);
      if (done === undefined) {
        const [late, since] = [...running][0] as [Door, { began: number }];
        const isLate = running.size === 1 && (waitMs === delayMs || performance.now() - since.began >= delayMs) && racer.mayGoOn();
        const hedge = isLate ? this.#hedgeFor(racer, late, delayMs) : undefined;
        if (hedge !== undefined) start(hedge);
        overlapped ||= hedge !== undefined;
        continue;
      }
      const settles = racer.settles(done.outcome);
      // An attempt may carry on what another one began, so not even a 503 says that nothing happened.
      const hadNoEffect = "why" in done.outcome ? !done.outcome.sent : Math.floor(done.outcome.status / 100) === 4;
      if (overlapped && (settles || !hadNoEffect)) racer.becomeUnsure();
      if (settles && racer.quick) this.#notePace(done.door, running, delayMs);
      running.delete(done.door);
      if (settles || running.size === 0) return done;
    }
  }

  /** An attempt is late after so long. */
  #delayMs(): number {
    if (this.#count < SAMPLES) return DELAY_MS_MAX;
    return Math.min(Math.max(2 * this.#meanMs, this.#meanMs + 4 * this.#deviationMs, DELAY_MS_MIN), DELAY_MS_MAX);
  }

  #hedgeFor({ quick, met }: Racer, late: Door, delayMs: number): Door | undefined {
    const other = this.doors.chooseHedge(late, met);
    if (other === undefined) return undefined;
    if (late.takeCheck(delayMs)) this.check(late);
    const isDue = late.failures > 0 || (quick && (late.isSuspect || this.#allowance.takeNow(0)));
    if (!isDue || !this.budget.takeNow(0.5)) return undefined;
    met.add(other);
    return other;
  }

  #notePace(winner: Door, running: Map<Door, { began: number }>, delayMs: number): void {
    const began = running.get(winner)?.began ?? 0;
    for (const [loser, other] of running) if (other.began < began) loser.wasOutrun();
    this.#allowance.onAnswer();
    if (!winner.noteTime(began, delayMs)) return;
    const sampleMs = Math.min(performance.now() - began, this.#delayMs());
    this.#count = Math.min(this.#count + 1, SAMPLES);
    this.#deviationMs += (Math.abs(sampleMs - this.#meanMs) - this.#deviationMs) / SAMPLES;
    this.#meanMs += (sampleMs - this.#meanMs) / this.#count;
  }
}
