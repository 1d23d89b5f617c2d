import { type Level, type Priority, rankOf } from "./admission.js";
import type { Received } from "./types.js";

const REST_MS_MIN = 250;
const REST_MS_MAX = 8000;
const DOORS_MAX = 1024;
const STREAK = 3;
const AVOID_SLOW_MS = 3000;
const CHECK_EVERY_MS = 1000;

/** Takes the drawbacks of an endpoint, the worst first. */
function costOf(...drawbacks: boolean[]): number {
  return drawbacks.reduce((sum, bad) => 2 * sum + Number(bad), 0);
}

/** One node's HTTPS address, and what was heard of it. */
export class Door {
  dataCentre: string | undefined;
  /** It drains or rests, or the cluster does not list it. */
  spare = false;
  /** In a row. One that has any is used only where no other is left, until it has answered a probe. */
  failures = 0;
  probeAt = 0;
  /** What waiting does not mend. */
  lastingTrouble: string | undefined;
  #level: Level | undefined;
  #levelUntil = 0;
  heardAt = -Infinity;
  #checkAt = 0;
  /** How often in a row a hedge responded before it. */
  #outrun = 0;
  /** How often in a row it responded late. Calls that overlap count once. */
  #late = 0;
  #laggedAt = 0;

  constructor(readonly origin: string, readonly isSeed: boolean) {}

  failed(): void {
    this.probeAt = performance.now() + Math.min(REST_MS_MIN * 2 ** this.failures, REST_MS_MAX);
    this.failures += 1;
  }

  /** Notes a response. False: it may be this endpoint alone that is late, so the time must not count as usual. */
  noteTime(began: number, delayMs: number): boolean {
    if (performance.now() - began < delayMs) {
      this.#outrun = this.#late = 0;
      return true;
    }
    const isOnTrial = this.#late > 0 && this.#late < STREAK;
    if (began >= this.#laggedAt) {
      this.#late += 1;
      this.#laggedAt = performance.now();
    }
    return !isOnTrial;
  }

  wasOutrun(): void {
    this.#outrun += 1;
    this.#laggedAt = performance.now();
  }

  get isSuspect(): boolean {
    return this.#outrun >= STREAK;
  }

  get isSlow(): boolean {
    return Math.max(this.#outrun, this.#late) >= STREAK && performance.now() < this.#laggedAt + AVOID_SLOW_MS;
  }

  get isShedding(): boolean {
    return performance.now() < this.#levelUntil;
  }

  /** Whether the caller should probe an endpoint that is in use, because it has been silent for so long. */
  takeCheck(silenceMs: number): boolean {
    if (this.failures > 0 || performance.now() < Math.max(this.#checkAt, this.heardAt + silenceMs)) return false;
    this.#checkAt = performance.now() + CHECK_EVERY_MS;
    return true;
  }

  noteLevel(level: Level | undefined): void {
    this.#level = level;
    this.#levelUntil = performance.now() + (level?.ttlMs ?? 0);
  }

  /** The level in force, if it refuses such a request. */
  refusing(priority: Priority | undefined): Level | undefined {
    if (this.#level === undefined || priority === undefined || performance.now() >= this.#levelUntil) return undefined;
    return rankOf(priority) > this.#level.rank ? this.#level : undefined;
  }
}

function originOf(url: string | undefined): string | undefined {
  try {
    const parsed = new URL(url ?? "");
    const prefix = parsed.pathname.replace(/^\/v1(\/.*)?$|\/+$/, ""); // /v1 is the API's own path, and not a gateway's
    return parsed.protocol === "https:" ? parsed.origin + prefix : undefined;
  } catch {
    return undefined;
  }
}

/** The seeds in their order, then those that the cluster lists. */
export class Doors {
  all: Door[];
  /** Of the first list that was read. Sent with each request from then on, so that a cluster with other books takes none. */
  books: string | undefined;
  version = -1;
  #turn = 0;

  constructor(seeds: readonly string[], private readonly dataCentre: string | undefined) {
    if (seeds.length === 0) throw new TypeError("no endpoint given");
    this.all = seeds.map((seed) => {
      const origin = originOf(seed);
      if (origin === undefined) throw new TypeError(`'${seed}' is not an https URL`);
      return new Door(origin, true);
    });
  }

  /** The best of those that a call has not met yet; then it begins again. Those of the wanted data centre take turns. */
  choose(met: Set<Door>, priority: Priority | undefined): Door {
    if (this.all.every((door) => met.has(door))) met.clear();
    const isNear = (door: Door) => this.dataCentre !== undefined && door.dataCentre === this.dataCentre;
    const cost = (door: Door) =>
      costOf(met.has(door), door.failures > 0, door.spare, door.isSlow, door.refusing(priority)?.ofDoor === true, !isNear(door));
    const costs = this.all.map(cost);
    const least = Math.min(...costs);
    const best = this.all.filter((_, i) => costs[i] === least);
    return best[best.every(isNear) ? this.#turn++ % best.length : 0] as Door;
  }

  /** A fault may be that of a whole data centre, so another one comes first. undefined also under overload. */
  chooseHedge(late: Door, met: Set<Door>): Door | undefined {
    if (this.all.some((door) => door.isShedding)) return undefined;
    const cost = (door: Door) => costOf(door.spare, door.dataCentre === late.dataCentre, door.dataCentre !== this.dataCentre);
    return this.all.filter((door) => !met.has(door) && door.failures === 0 && !door.isSlow).sort((a, b) => cost(a) - cost(b))[0];
  }

  learn(list: Received<"DoorList">): void {
    this.books ??= list.books;
    if (list.books !== this.books || list.version < this.version) return;
    this.version = list.version;
    const listed = new Map(list.data.slice(0, DOORS_MAX).map((entry) => [originOf(entry.url), entry]));
    listed.delete(undefined);
    this.all = this.all.filter((door) => door.isSeed || listed.has(door.origin));
    for (const origin of listed.keys()) {
      if (origin !== undefined && !this.all.some((door) => door.origin === origin)) this.all.push(new Door(origin, false));
    }
    for (const door of this.all) {
      const entry = listed.get(door.origin);
      door.dataCentre = entry?.data_centre;
      door.spare = listed.size > 0 && entry?.state !== "active";
    }
  }
}
