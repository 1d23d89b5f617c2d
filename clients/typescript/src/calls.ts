import type { IncomingHttpHeaders } from "node:http";
import { Agent } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";

import { parseLevel, type Priority } from "./admission.js";
import { ArgumentChecks, checkOptionTypes, expectKind } from "./arguments.js";
import { RetryBudget } from "./budget.js";
import { Combiner } from "./combining.js";
import { type Door, Doors } from "./doors.js";
import { DeclinedError, NotDoneError, OutcomeUnknownError, ProblemError } from "./errors.js";
import { Hedging, isQuick } from "./hedging.js";
import { declinedId, expectedId, isOtherId } from "./ids.js";
import type { CallOptions, ClientOptions } from "./options.js";
import { afterUnsureAttempt, hasShape, isRecorded, isTestDouble, isWrite, type Shape, shapeOf } from "./outcomes.js";
import { proxyAgent } from "./proxy.js";
import type { Problem, Received } from "./types.js";
import { VERSION } from "./version.js";
import { type Exchange, headerOf, isApiFile, isHtml, jsonOf, type Reply, type Silence, type Sink, toJson } from "./wire.js";

export type { CallOptions };

export interface Request extends CallOptions {
  method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Such as `/v1/ledgers`. */
  path: string;
  query?: Record<string, string | number | bigint | boolean | readonly string[] | undefined> | undefined;
  body?: unknown;
  /** Sent as `Idempotency-Key`. A POST without one is not sent again once it may have had an effect. */
  id?: string | undefined;
}

export interface Answer<T = unknown> {
  status: number;
  headers: IncomingHttpHeaders;
  /** Parsed where it is JSON, else the text. */
  body: T;
}

/** What the typed calls know besides. */
export interface Plan extends Request {
  priority?: Priority;
  /** It is safe to repeat without an `Idempotency-Key`, because its body or its path has the ids. */
  repeats?: boolean;
  /** How long the server may hold the answer back on purpose. */
  waitsMs?: number;
  /** For a read whose response must be JSON. The shape for a write follows from its path. */
  shape?: Shape;
  /** A POST that changes nothing. */
  reads?: boolean;
  /** Whether a 202 is a result, and not an unknown outcome. By default, that follows from the shape. */
  accepts202?: boolean;
  /** The body, if it is already encoded. */
  json?: string;
  /** A file, as the body. */
  upload?: Uint8Array;
  sink?: Sink;
  /** The result is a Buffer. */
  binary?: boolean;
}

/** A call on its way through its attempts. */
interface Call {
  readonly plan: Plan;
  readonly target: string;
  readonly body: string | Uint8Array | undefined;
  readonly deadline: number;
  readonly met: Set<Door>;
  readonly writes: boolean;
  /** The id that the response must have. */
  readonly about: string | undefined;
  /** An attempt may have had an effect. From then on only a recorded outcome settles a write. */
  unsure: boolean;
  faults: number;
  /** Rejections that did not settle an unsure write. */
  rejections: number;
  lastError?: unknown;
  trouble: string;
  /** Of the next attempt, where it must not be another. */
  door?: Door | undefined;
}

const DEFAULT_TIMEOUT_MS = 30_000;
const UPLOAD_RATE = 64 << 10; // bytes per second: the slowest upload that a node accepts
const PAUSE_MS_MIN = 10;
const PAUSE_MS_MAX = 1000;
const ATTEMPT_MS_MIN = 50;
const ATTEMPT_MS_MAX = 60_000; // of Request-Timeout-Ms
const CONNECT_MS = 2000;
const NOT_JSON = "not with the API's JSON";
const GRACE_MS = 1000; // after the server's own deadline
const PIECE_MS = 60_000; // of an export
const IDLE_MS_MAX = 20_000; // an older connection may be closed by the server at any moment
const FAULTS_MAX = 3; // then it is no node that stops, but a fault that lasts
const REJECTIONS_MAX = 3; // at least 2: an older server shows that a decline is stored only by replaying it
const DOORS_AGAIN_MS = 500;
const DOORS_REFUSED_MS = 30_000;
const SHED_MS = 100;
const CHECK_MS = 500;
const HEDGE_BYTES_MAX = 64 << 10;
const PROBE_SHARE = 0.01; // of what a level refuses is sent all the same

function targetOf(request: Request): string {
  const { path, dryRun } = request;
  checkOptionTypes(request);
  expectKind(request.query ?? {}, ["object"], "the query");
  const query = { ...request.query, ...(dryRun === true ? { dry_run: true } : {}) };
  if (!path.startsWith("/")) throw new TypeError(`the path '${path}' does not begin with /`);
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  for (const [name, value] of given) [value].flat().forEach((one) => expectKind(one, ["string", "number", "bigint", "boolean"], name));
  const pairs = given.flatMap(([name, value]) => [value].flat().map((one) => `${encodeURIComponent(name)}=${encodeURIComponent(String(one))}`));
  return pairs.length === 0 ? path : `${path}?${pairs.join("&")}`;
}

function uploadMs(body: Call["body"]): number {
  return 1000 * Math.floor(Buffer.byteLength(body ?? "") / UPLOAD_RATE);
}

function problemOf(reply: Reply): Problem | undefined {
  const problem = jsonOf(reply) as Partial<Problem> | null | undefined;
  return typeof problem?.code === "string" ? (problem as Problem) : undefined;
}

/** Takes each call through its attempts, to an answer or to one of the three errors. */
export class Calls {
  readonly doors: Doors;
  readonly checks: ArgumentChecks;
  /** Private to the class, so that printing a client does not show its token or key. */
  readonly #options: ClientOptions;
  readonly #agent: Agent;
  readonly #combiner: Combiner;
  readonly #budget: RetryBudget;
  readonly #hedging: Hedging;
  #askDoorsAt = 0;
  #closed = false;

  constructor(options: ClientOptions) {
    expectKind(options.strict, ["boolean", "undefined"], "strict");
    this.#options = options;
    this.checks = new ArgumentChecks(options.strict === true);
    this.doors = new Doors(options.endpoints, options.dataCentre);
    this.#budget = new RetryBudget(options.retries);
    this.#hedging = new Hedging(this.doors, this.#budget, (door) => this.#check(door));
    // Trusts an intermediate CA without its root. Older versions of Node ignore the option.
    const trust = { ca: options.ca, allowPartialTrustChain: Boolean(options.ca) };
    const pool = { keepAlive: true, timeout: IDLE_MS_MAX, ...trust, cert: options.certificate, key: options.privateKey };
    this.#agent = options.proxy ? proxyAgent(options.proxy, pool, options.connectMs ?? CONNECT_MS) : new Agent(pool);
    this.#combiner = new Combiner(this.#agent, options.combine === true);
    // The nodes' own addresses would bypass a gateway.
    if (this.doors.all.some(({ origin }) => new URL(origin).pathname !== "/")) this.#askDoorsAt = Infinity;
  }

  close(): void {
    this.#closed = true;
    this.#agent.destroy();
  }

  /** The time for a call with all its attempts. Only the default grows with the body. */
  timeoutMs(options: CallOptions, body: Call["body"]): number {
    return options.timeoutMs ?? this.#options.timeoutMs ?? DEFAULT_TIMEOUT_MS + uploadMs(body);
  }

  async run<T>(plan: Plan): Promise<Answer<T>> {
    const target = targetOf(plan);
    const body = plan.json ?? (plan.body === undefined ? plan.upload : toJson(plan.body));
    const call: Call = {
      plan,
      target,
      body,
      deadline: performance.now() + this.timeoutMs(plan, body) + (plan.waitsMs ?? 0),
      met: new Set(),
      writes: plan.reads !== true && isWrite(plan.method, target),
      about: expectedId(plan.method, target, (plan.body as { id?: unknown } | null | undefined)?.id ?? plan.id),
      unsure: plan.unsure === true,
      faults: 0,
      rejections: 0,
      trouble: "the call was aborted or the client was closed",
    };
    for (let attempts = 1; ; ++attempts) {
      const { door, outcome } = await this.#race(call, await this.#admittingDoor(call));
      const next = "why" in outcome ? this.#judgeSilence(call, outcome) : await this.#judge(call, door, outcome);
      if (typeof next !== "number") return next as Answer<T>;
      if (!(await this.pause(attempts, next, call.deadline, plan.signal))) throw this.#givenUp(call);
    }
  }

  /** Before a retry: at least `leastMs`, longer with each attempt, and by chance. false: there is no time for one. */
  async pause(attempts: number, leastMs: number, deadline: number, signal: AbortSignal | undefined): Promise<boolean> {
    const pauseMs = leastMs + Math.min(PAUSE_MS_MIN * 2 ** (attempts - 1), PAUSE_MS_MAX) * (0.5 + Math.random() / 2);
    const leftMs = deadline - performance.now();
    const budgetMs = pauseMs < leftMs && !this.#closed ? this.#budget.take(leftMs) : undefined;
    return budgetMs !== undefined && (await sleep(Math.max(pauseMs, budgetMs), true, { signal }).catch(() => false));
  }

  #givenUp({ plan, writes, unsure, trouble, lastError }: Call): Error {
    return writes && unsure ? new OutcomeUnknownError(plan.id, trouble, lastError) : new NotDoneError(plan.id, trouble);
  }

  /** Waits while the door's `Admission-Level` says that it would refuse the request. */
  async #admittingDoor(call: Call): Promise<Door> {
    const { priority, signal } = call.plan;
    const probes = Math.random() < PROBE_SHARE;
    for (;;) {
      if (this.#closed || signal?.aborted === true) throw this.#givenUp(call);
      this.#probeDoors();
      const door = call.door ?? this.doors.choose(call.met, priority);
      if (probes || door.refusing(priority) === undefined) {
        call.door = undefined;
        call.met.add(door);
        return door;
      }
      call.trouble = `${door.origin} is overloaded and is shedding load`;
      if (performance.now() + SHED_MS >= call.deadline) throw this.#givenUp(call);
      await sleep(SHED_MS * (0.5 + Math.random() / 2));
    }
  }

  async #race(call: Call, first: Door): Promise<{ door: Door; outcome: Reply | Silence }> {
    const { plan } = call;
    const attempt = (door: Door) => this.#attempt(call, door, plan.method, call.target);
    // A late copy of a write without an id could undo a later write.
    const isSafe = !call.writes || plan.id !== undefined || plan.path.endsWith("/batch");
    const isSmall = plan.sink === undefined && Buffer.byteLength(call.body ?? "") < HEDGE_BYTES_MAX;
    if (this.#options.hedge === false || this.doors.all.length < 2 || !isSafe || !isSmall) return { door: first, outcome: await attempt(first) };
    const settles = (outcome: Reply | Silence) => {
      if ("why" in outcome || outcome.status === 202 || outcome.status === 429 || outcome.status >= 500) return false;
      return outcome.status < 300 || !call.writes || isRecorded(outcome, problemOf(outcome));
    };
    const mayGoOn = () => !this.#closed && plan.signal?.aborted !== true && performance.now() < call.deadline;
    const becomeUnsure = () => (call.unsure = true);
    return await this.#hedging.race({ quick: isQuick(plan.method, call.target), met: call.met, attempt, settles, mayGoOn, becomeUnsure }, first);
  }

  /** Probes an endpoint that is in use. A gateway may have no /readyz, so only silence and 503 count. */
  #check(door: Door): void {
    void this.#send(door, "/readyz", { method: "GET", headers: {}, answerMs: CHECK_MS }).then((outcome) => {
      if ("status" in outcome && outcome.status === 503) door.failed();
    }, ignore);
  }

  async #attempt(call: Call, door: Door, method: string, target: string): Promise<Reply | Silence> {
    const { plan } = call;
    const waitsMs = plan.waitsMs ?? 0;
    const leftMs = call.deadline - waitsMs - performance.now();
    const body = method === "GET" ? undefined : call.body;
    const limitMs = Math.min(this.#options.attemptMs ?? 5000, ATTEMPT_MS_MAX) + uploadMs(body);
    const withinMs = Math.ceil(Math.max(Math.min(limitMs, leftMs), ATTEMPT_MS_MIN));
    const headers: Record<string, string> = { "Request-Timeout-Ms": String(Math.min(withinMs, ATTEMPT_MS_MAX)) };
    if (body !== undefined) headers["Content-Type"] = typeof body === "string" ? "application/json" : "application/octet-stream";
    if (plan.id !== undefined && plan.repeats !== true && method !== "GET") headers["Idempotency-Key"] = plan.id;
    if (plan.after !== undefined) headers["Consistency-Token"] = plan.after;
    const answerMs = plan.sink === undefined ? withinMs + waitsMs + GRACE_MS : PIECE_MS;
    const request = { method, headers: { ...headers, ...plan.headers }, body, answerMs, sink: plan.sink, signal: plan.signal };
    const outcome = await this.#send(door, target, request).catch((error: unknown) => {
      // Node throws for a request that it cannot send, such as one with a line break in its token.
      throw call.writes && call.unsure ? new OutcomeUnknownError(plan.id, String(error), error) : error;
    });
    if ("status" in outcome) this.#budget.onAnswer();
    return outcome;
  }

  /** One exchange, and what it tells of the door. */
  async #send(door: Door, target: string, request: Omit<Exchange, "url" | "connectMs">): Promise<Reply | Silence> {
    const { token, connectMs = CONNECT_MS, discover = true } = this.#options;
    const headers: Record<string, string> = { "User-Agent": `paxledger-typescript/${VERSION}`, ...request.headers };
    try {
      if (token !== undefined) headers.Authorization = `Bearer ${String(typeof token === "string" ? token : await token()).trim()}`;
    } catch (error) {
      // Thrown on, it would hide that an earlier attempt may have been booked.
      return { why: `no token: ${String(error)}`, sent: false, lasting: false };
    }
    if (this.doors.books !== undefined) headers["Books-Id"] = this.doors.books;
    const outcome = await this.#combiner.exchange({ ...request, headers, url: new URL(door.origin + target), connectMs });
    if ("why" in outcome) {
      if (request.signal?.aborted !== true) door.failed();
      door.lastingTrouble = outcome.lasting ? outcome.why : undefined;
      return outcome;
    }
    door.lastingTrouble = undefined;
    door.heardAt = performance.now();
    if (headerOf(outcome, "door-closing") === "true") door.failed();
    else if (outcome.status < 300 && !isHtml(outcome.headers)) door.failures = 0;
    // What is never shed says nothing of the caller's level.
    if (target !== "/readyz" && target !== "/v1/doors") door.noteLevel(parseLevel(headerOf(outcome, "admission-level")));
    if (discover && Number(headerOf(outcome, "doors-version")) > this.doors.version) void this.#askForDoors(door);
    return outcome;
  }

  #judgeSilence(call: Call, silence: Silence): number {
    call.trouble = silence.written === true ? `the export is incomplete: ${silence.why}` : silence.why;
    call.unsure ||= silence.sent;
    if (silence.written === true || (silence.sent && !this.#repeats(call.plan))) throw this.#givenUp(call);
    if (this.doors.all.every((door) => door.lastingTrouble !== undefined)) throw this.#givenUp(call);
    return 0;
  }

  #repeats(plan: Plan): boolean {
    return plan.method !== "POST" || plan.id !== undefined || plan.repeats === true;
  }

  /** The answer, or the least pause before another attempt. */
  async #judge(call: Call, door: Door, reply: Reply): Promise<Answer | number> {
    const { status } = reply;
    if (status >= 200 && status < 300) return await this.#afterSuccess(call, door, reply);
    const problem = problemOf(reply);
    const Kind = status === 422 && problem !== undefined ? DeclinedError : ProblemError;
    const error = new Kind(status, problem, call.plan.id, headerOf(reply, "request-id"), isRecorded(reply, problem));
    call.trouble = error.message;
    call.lastError = error;
    if (problem === undefined && status >= 500) return this.#afterForeign(call, door, reply, NOT_JSON);
    if (error.recorded && isOtherId(declinedId(problem), call.about)) return this.#afterForeign(call, door, reply, "about another id");
    if (status === 429 || problem?.retryable === true) return this.#afterRefusal(call, door, reply, error);
    if (status >= 500) {
      call.unsure = true;
      if (++call.faults < FAULTS_MAX && this.#repeats(call.plan)) return 0;
      throw call.writes ? this.#givenUp(call) : error;
    }
    if (!call.writes || !call.unsure || error.recorded) throw error;
    // The rejection says nothing about the earlier attempt. Another endpoint, or a later attempt, may still get the recorded outcome.
    if (++call.rejections < REJECTIONS_MAX) return 0;
    throw this.#givenUp(call);
  }

  async #afterSuccess(call: Call, door: Door, reply: Reply): Promise<Answer | number> {
    const { plan } = call;
    const { status, headers } = reply;
    const shape = plan.shape ?? shapeOf(plan.method, call.target);
    const isJson = /[/+]json\s*(;|$)/.test(headerOf(reply, "content-type") ?? "");
    const body = plan.binary === true ? reply.bytes : isJson ? jsonOf(reply) : reply.text;
    const saysInDoubt = (body as { status?: unknown } | null | undefined)?.status === "in_doubt";
    // Other routes respond with 202 when they have started a job.
    const accepts202 = plan.accepts202 ?? (shape !== "resource" && shape !== "list");
    const inDoubt = call.writes && (saysInDoubt || (status === 202 && !accepts202));
    if (!inDoubt) {
      const isFile = plan.sink !== undefined || plan.binary === true;
      const isFromApi = isFile ? status === 200 && isApiFile(headers) : plan.shape !== "any" || "request-id" in headers;
      if (!isFromApi || !hasShape(body, shape)) return this.#afterForeign(call, door, reply, NOT_JSON);
      const named = body as { id?: unknown; account?: unknown } | null;
      if (isOtherId(named?.id ?? named?.account, call.about) && (this.checks.strict || !isTestDouble(reply, named ?? {}))) {
        return this.#afterForeign(call, door, reply, "about another id");
      }
      if (shape !== "list" || !call.writes || !call.unsure) return { status, headers, body };
      const batch = body as { data: { status: string }[] };
      return { status, headers, body: { ...batch, data: batch.data.map(afterUnsureAttempt) } };
    }
    call.unsure = true;
    call.trouble = `the outcome is not known yet (${status})`;
    if (!this.#repeats(plan)) throw this.#givenUp(call);
    // The read makes the server resolve the transaction. Its result is not used: a 404 only means "not yet".
    if (headers.location?.startsWith("/") === true) await this.#attempt(call, door, "GET", headers.location);
    return 0;
  }

  /** The response is not the API's to this request, so it says nothing about the outcome. */
  #afterForeign(call: Call, door: Door, reply: Reply, how: string): number {
    door.failed();
    call.unsure = true;
    call.trouble = `${door.origin} responded with ${reply.status}, but ${how}`;
    if (!this.#repeats(call.plan) || ++call.faults >= FAULTS_MAX) throw this.#givenUp(call);
    return 0;
  }

  /** This attempt had no effect. Every data centre applies every write, so another door helps only where the trouble is this door's. */
  #afterRefusal(call: Call, door: Door, reply: Reply, error: ProblemError): number {
    const pauseMs = (Number(headerOf(reply, "retry-after")) || 0) * 1000;
    if (reply.status === 429 && error.code === "overloaded" && headerOf(reply, "admission-level") !== undefined) {
      call.door = door;
      return pauseMs;
    }
    if (error.code === "unavailable" || error.code === "access_not_confirmed") door.failed();
    return this.doors.all.some((other) => !call.met.has(other)) ? 0 : pauseMs;
  }

  #probeDoors(): void {
    for (const door of this.doors.all) {
      if (door.failures === 0 || performance.now() < door.probeAt) continue;
      door.probeAt = Infinity;
      void this.#send(door, "/readyz", { method: "GET", headers: {}, answerMs: GRACE_MS }).then(() => {
        if (door.failures > 0 && door.probeAt === Infinity) door.failed();
      }, ignore);
    }
  }

  async #askForDoors(door: Door): Promise<void> {
    if (this.#closed || performance.now() < this.#askDoorsAt) return;
    this.#askDoorsAt = Infinity;
    let againMs = DOORS_AGAIN_MS;
    try {
      const outcome = await this.#send(door, "/v1/doors", { method: "GET", headers: {}, answerMs: 5000 });
      if ("status" in outcome && outcome.status === 200) this.doors.learn(checkedList(jsonOf(outcome)));
      else if ("status" in outcome && outcome.status < 500) againMs = DOORS_REFUSED_MS;
    } catch {
      againMs = DOORS_REFUSED_MS; // what is no list will be none in a moment either
    }
    this.#askDoorsAt = performance.now() + againMs;
  }
}

/** Of a probe that cannot be made: the call that began it meets the same, and tells it. */
function ignore(): void {}

function checkedList(json: unknown): Received<"DoorList"> {
  const list = json as Received<"DoorList">;
  if (!/^[!-~]+$/.test(list.books ?? "") || !Number.isInteger(list.version) || !Array.isArray(list.data)) {
    throw new TypeError("the response is not a list of endpoints");
  }
  return list;
}
