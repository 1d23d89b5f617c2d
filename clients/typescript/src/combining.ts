// Lets concurrent payments share an HTTP request (docs/reference/combined-requests.md). Retries stay with each call.
import type { Agent } from "node:https";

import { type Exchange, exchange, jsonOf, type Reply, type Silence } from "./wire.js";

const PARTS_MAX = 64;
const BODY_BYTES_MAX = 8 << 10;
const TARGET = /\/v1\/ledgers\/[^/?]+\/(?:transfers|transactions)$/;
/** The other headers go on the combined request, so calls are combined only if they agree on them. */
const PART_HEADER = /^(consistency-token|content-type|idempotency-key|request-id|request-timeout-ms|sandbox-outcome|traceparent|tracestate)$/i;

interface Part {
  text: string;
  answerMs: number;
  /** Only the first call counts. undefined: the caller must send it alone. */
  end(outcome: Reply | Silence | undefined): void;
}

/** Returns a sink that ends each part as soon as its response is complete. */
function responseReader(parts: readonly Part[]): (piece: Buffer) => void {
  let unparsed = Buffer.alloc(0);
  return (piece) => {
    unparsed = Buffer.concat([unparsed, piece]);
    for (let headEnd; (headEnd = unparsed.indexOf("\r\n\r\n")) >= 0; ) {
      const [first = "", ...lines] = unparsed.toString("latin1", 0, headEnd).split("\r\n");
      const headers = Object.fromEntries(lines.map((line) => [line.split(":", 1).join().toLowerCase(), line.slice(line.indexOf(":") + 1).trim()]));
      const status = /^HTTP\/1\.1 (\d{3})/.exec(first)?.[1];
      const end = headEnd + 4 + Number(/^\d+$/.exec(headers["content-length"] ?? "")?.[0]);
      if (status === undefined || !(end <= unparsed.length)) return;
      const bytes = unparsed.subarray(headEnd + 4, end);
      parts[Number(headers.part)]?.end({ status: Number(status), headers, text: bytes.toString(), bytes });
      unparsed = unparsed.subarray(end);
    }
  };
}

/** Whether an older server, a proxy or a firewall rejected the combined request, and so processed no part. */
function rejectsCombining(reply: Reply): boolean {
  if (reply.status < 400 || reply.status >= 500) return false;
  const type = (jsonOf(reply) as { type?: unknown } | null | undefined)?.type;
  const isFromApi = typeof type === "string" && type.startsWith("urn:paxledger:problem:");
  return reply.status === 413 || reply.status === 415 || !isFromApi;
}

export class Combiner {
  readonly #agent: Agent;
  readonly #groups = new Map<string, Part[]>();
  #isOn: boolean;

  constructor(agent: Agent, isOn: boolean) {
    this.#agent = agent;
    this.#isOn = isOn;
  }

  async exchange(request: Exchange): Promise<Reply | Silence> {
    return (this.#isOn ? await this.#join(request) : undefined) ?? (await exchange(this.#agent, request));
  }

  #join(request: Exchange): Promise<Reply | Silence | undefined> | undefined {
    const { url, body, answerMs, signal } = request;
    const target = TARGET.exec(url.href)?.[0];
    const headers = Object.entries(request.headers);
    const fits = request.method === "POST" && typeof body === "string" && Buffer.byteLength(body) <= BODY_BYTES_MAX;
    const isValid = headers.every(([name, value]) => /^[\w-]+$/.test(name) && /^[ -~]*$/.test(value));
    if (target === undefined || !fits || !isValid || signal?.aborted === true) return undefined;
    const own = new Map(headers.filter(([name]) => PART_HEADER.test(name)).map(([name, value]) => [name.toLowerCase(), `${name}: ${value}\r\n`]));
    const text = `POST ${target} HTTP/1.1\r\nHost: part\r\n${[...own.values()].join("")}Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
    const group = this.#groupOf({ ...request, signal: undefined, headers: Object.fromEntries(headers.filter(([name]) => !PART_HEADER.test(name))) });
    return new Promise((resolve) => {
      const giveUp = () => end({ why: `${url.origin}: no response in time`, sent: true, lasting: false });
      const timer = setTimeout(giveUp, answerMs);
      const end: Part["end"] = (outcome) => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", giveUp);
        resolve(outcome);
      };
      signal?.addEventListener("abort", giveUp);
      group.push({ text, answerMs, end });
    });
  }

  /** The group leaves at the end of this turn of the event loop. */
  #groupOf(outer: Exchange): Part[] {
    const key = JSON.stringify([outer.url, outer.headers]);
    const group = this.#groups.get(key) ?? [];
    if (group.length > 0) return group;
    this.#groups.set(key, group);
    setImmediate(() => {
      this.#groups.delete(key);
      if (group.length === 1) group.pop()?.end(undefined);
      while (group.length > 0) void this.#send(outer, group.splice(0, PARTS_MAX));
    });
    return group;
  }

  async #send(outer: Exchange, parts: Part[]): Promise<void> {
    const sink = responseReader(parts);
    let outcome = await exchange(this.#agent, {
      ...outer,
      headers: { ...outer.headers, "Content-Type": "application/http" },
      body: parts.map(({ text }) => text).join(""),
      answerMs: Math.max(...parts.map(({ answerMs }) => answerMs)),
      sink,
    }).catch(() => undefined); // Node could not send it, and will tell each call why
    if (outcome !== undefined && "why" in outcome) {
      outcome.written = false;
    } else if (outcome !== undefined && rejectsCombining(outcome)) {
      this.#isOn = false;
      outcome = undefined;
    } else if (outcome !== undefined && outcome.status < 300) {
      sink(outcome.bytes); // not empty if a proxy dropped Request-Id
      outcome = { why: "the combined response has no part for this call", sent: true, lasting: false };
    }
    for (const part of parts) part.end(outcome);
  }
}
