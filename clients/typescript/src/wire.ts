import { randomBytes } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { type Agent, request } from "node:https";

import { parseJson } from "./json.js";

/** An id that nobody else makes: the time, so that ids of one moment lie together in the books, and 96 random bits. */
export function makeId(): string {
  return `${Date.now().toString(36)}-${randomBytes(12).toString("hex")}`;
}

/** JSON with `bigint`s as decimal strings. Throws a RangeError for a number that is rounded, or that JSON would turn into null. */
export function toJson(body: unknown): string {
  return JSON.stringify(body, function (this: Record<string, unknown>, name, value: unknown) {
    if (value === null && this[name] instanceof Date) throw new TypeError(`${name} is an invalid date; nothing was sent`);
    if (typeof value === "number" && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER)) {
      throw new RangeError(`${name}: ${value} cannot be represented exactly as a number; use a bigint or a string`);
    }
    return typeof value === "bigint" ? value.toString() : value;
  });
}

export interface Reply {
  status: number;
  headers: IncomingHttpHeaders;
  text: string;
  bytes: Buffer;
}

/** Takes a download piece by piece. The next piece waits for a promise that it returns. */
export type Sink = (piece: Buffer) => unknown;

export interface Silence {
  why: string;
  /** The request may have reached the server. */
  sent: boolean;
  /** The door's certificate does not fit, which waiting does not mend. */
  lasting: boolean;
  /** A part of the body went to the sink, so the request cannot be repeated. */
  written?: boolean;
}

export interface Exchange {
  url: URL;
  method: string;
  headers: Record<string, string>;
  body?: string | Uint8Array | undefined;
  connectMs: number;
  /** With a `sink`, for each piece. */
  answerMs: number;
  /** Takes the body of a 200. */
  sink?: Sink | undefined;
  signal?: AbortSignal | undefined;
}

/** One request and its whole answer, or why none came. */
export function exchange(agent: Agent, { url, method, headers, body, connectMs, answerMs, sink, signal }: Exchange): Promise<Reply | Silence> {
  return new Promise((resolve) => {
    let sent = false;
    let written = false;
    let refusesCertificate = () => false;
    const outgoing = request(url, { agent, method, headers, signal });
    const connecting = setTimeout(() => outgoing.destroy(new Error("no connection in time")), connectMs);
    const waiting = setTimeout(() => outgoing.destroy(new Error("no response in time")), answerMs);
    const end = (outcome: Reply | Silence) => {
      clearTimeout(connecting);
      clearTimeout(waiting);
      resolve(outcome);
    };
    const fail = (error: Error) => end({ why: `${url.origin}: ${error.message || String(error)}`, sent, written, lasting: !sent && refusesCertificate() });
    const connected = () => {
      sent = true;
      clearTimeout(connecting);
    };
    outgoing.on("socket", (socket) => {
      if (outgoing.reusedSocket || ("authorized" in socket && socket.authorized === true)) return connected();
      socket.once("secureConnect", connected);
      refusesCertificate = () => "authorizationError" in socket && Boolean(socket.authorizationError);
    });
    outgoing.on("error", fail);
    outgoing.on("response", (incoming) => {
      const pieces: Buffer[] = [];
      const complete = () => {
        const bytes = Buffer.concat(pieces);
        end({ status: incoming.statusCode ?? 0, headers: incoming.headers, text: bytes.toString(), bytes });
      };
      if (sink === undefined || incoming.statusCode !== 200 || !isApiFile(incoming.headers)) {
        incoming.on("data", (piece: Buffer) => pieces.push(piece)).on("error", fail).on("end", complete);
        return;
      }
      written = true;
      const download = async () => {
        for await (const piece of incoming) {
          waiting.refresh();
          await sink(piece as Buffer);
        }
      };
      download().then(complete, fail);
    });
    outgoing.end(body);
  });
}

export function isHtml(headers: IncomingHttpHeaders): boolean {
  return /html/i.test(headers["content-type"] ?? "");
}

/** For a body that is not JSON. A proxy's own page is HTML, or lacks the header that a node adds to every response. */
export function isApiFile(headers: IncomingHttpHeaders): boolean {
  return "request-id" in headers && !isHtml(headers);
}

export function headerOf(reply: Reply, name: string): string | undefined {
  const value = reply.headers[name];
  return Array.isArray(value) ? value[0] : value;
}

/** undefined: it is no JSON. */
export function jsonOf(reply: Reply): unknown {
  try {
    return parseJson(reply.text);
  } catch {
    return undefined;
  }
}
