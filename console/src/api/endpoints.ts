import { declinedId, expectedId, isOtherId } from "../../../clients/typescript/src/ids";
import { parseJson } from "../../../clients/typescript/src/json";
import { Cell, keep, recall } from "./cell";
import { Problem, proxyResponse } from "./problem";
import type { Method, Schemas } from "./types";

export interface Request {
  method: Method;
  /** Path and query. */
  target: string;
  /** JSON, or a file. */
  body?: string | Blob;
  headers?: Record<string, string>;
  /** The API does not accept a short-lived token for it. See `hasCredential`. */
  needsCredential?: boolean;
}

export interface Options {
  signal?: AbortSignal;
  /** How long the server may work on it; 5 s unless said. */
  timeoutMs?: number;
  /** Sends the request only to the endpoint with this `url`, to read that node's own state. */
  endpoint?: string;
  headers?: Record<string, string>;
}

export interface Reply {
  status: number;
  headers: Headers;
  body: Blob;
  problem?: Problem;
  /** An attempt that got no clear response, at this endpoint or an earlier one, may have had an effect. */
  doubt: boolean;
}

const SERVER_MS = 5000;
const WAY_MS = 2000;

/** The endpoint that served this page, with the path prefix of a reverse proxy. */
export const HOME = new URL(".", location.href).href.slice(0, -1);

/** The last known list of the cluster's endpoints. */
export const endpoints = new Cell<Schemas["DoorList"] | undefined>(recall("sessionStorage", "doors"));
/** The address of the endpoint that responded last. It is tried first. */
export const endpointInUse = new Cell(HOME);

export function storeEndpoints(list: Schemas["DoorList"]): void {
  keep("sessionStorage", "doors", list);
  endpoints.set(list);
}

function inOrder(): string[] {
  const listed = endpoints.value?.data ?? [];
  const urls = (active: boolean) => listed.flatMap((endpoint) => (endpoint.url && (endpoint.state === "active") === active ? [new URL(endpoint.url).origin] : []));
  return [...new Set([endpointInUse.value, ...urls(true), HOME, ...urls(false)])];
}

/** Undefined for anything but a JSON object, such as a proxy's own page. */
async function documentOf(body: Blob): Promise<object | undefined> {
  try {
    const parsed = parseJson(await body.text());
    return typeof parsed === "object" && parsed !== null ? parsed : undefined;
  } catch {
    return undefined;
  }
}

async function problemOf(request: Request, { ok, status, headers }: Response, body: Blob): Promise<Problem | undefined> {
  const sent = typeof request.body === "string" ? (JSON.parse(request.body) as { id?: unknown }).id : undefined;
  const about = expectedId(request.method.toUpperCase(), request.target, sent);
  if (ok) {
    // A read may return a file, which has the header that a node adds to every response. The API responds to everything else with a JSON object.
    if (request.method === "get" && about === undefined && headers.has("Request-Id")) return undefined;
    const named: { id?: unknown; account?: unknown } | undefined = await documentOf(body);
    return named && !isOtherId(named.id ?? named.account, about) ? undefined : proxyResponse(status);
  }
  const said: (Partial<Schemas["Problem"]> & { recorded?: boolean }) | undefined = await documentOf(body);
  if (said?.recorded && isOtherId(declinedId(said), about)) throw new Error("This request has no response: that one is about another id.");
  if (typeof said?.code !== "string") return status >= 500 ? new Problem({ code: "no_answer", status, detail: `HTTP status ${status}` }) : proxyResponse(status);
  // Older servers do not send `recorded`, but they mark a stored decline as a replay when it is sent again.
  return new Problem({ ...said, code: said.code, status, recorded: said.recorded === true || headers.get("Idempotent-Replayed") === "true" });
}

async function sendToEndpoint(endpoint: string, request: Request, secret: string, options: Options): Promise<Omit<Reply, "doubt">> {
  const headers = new Headers({ Authorization: `Bearer ${secret}`, ...request.headers, ...options.headers });
  if (request.body !== undefined && !headers.has("Content-Type"))
    headers.set("Content-Type", typeof request.body === "string" ? "application/json" : "application/octet-stream");
  if (options.timeoutMs) headers.set("Request-Timeout-Ms", String(options.timeoutMs));
  // An address may come to belong to another cluster.
  if (endpoints.value && endpoint !== HOME) headers.set("Books-Id", endpoints.value.books);

  const end = new AbortController();
  const abort = () => end.abort();
  options.signal?.addEventListener("abort", abort);
  // Only silence is limited: a download may take as long as it flows, and a file has time to go up.
  const idleTimeoutMs = (options.timeoutMs ?? SERVER_MS) + WAY_MS;
  let timer = setTimeout(abort, idleTimeoutMs + (request.body instanceof Blob ? request.body.size / 100 : 0));
  try {
    const init = { method: request.method.toUpperCase(), headers, body: request.body, signal: end.signal };
    // The cookies are for a proxy that authenticates staff. The API ignores them.
    const response = await fetch(endpoint + request.target, { ...init, cache: "no-store", credentials: "same-origin", redirect: "error" });
    const parts: BlobPart[] = [];
    const reader = response.body?.getReader();
    for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
      parts.push(part.value);
      clearTimeout(timer);
      timer = setTimeout(abort, idleTimeoutMs);
    }
    const body = new Blob(parts, { type: response.headers.get("Content-Type") ?? "" });
    return { status: response.status, headers: response.headers, body, problem: await problemOf(request, response, body) };
  } catch {
    return { status: 0, headers: new Headers(), body: new Blob(), problem: new Problem({ code: "no_answer" }) };
  } finally {
    clearTimeout(timer);
    options.signal?.removeEventListener("abort", abort);
  }
}

/** Tries each endpoint in turn until one responds. The request must be idempotent. */
export async function sendWithFailover(request: Request, secret: string, options: Options = {}): Promise<Reply> {
  let doubt = false;
  let best: Omit<Reply, "doubt"> | undefined;
  for (const endpoint of options.endpoint ? [options.endpoint] : inOrder()) {
    if (best && options.signal?.aborted) break;
    const reply = await sendToEndpoint(endpoint, request, secret, options);
    if (reply.status !== 0 && reply.status < 500 && reply.problem?.code !== "proxy_response") {
      if (!options.endpoint && endpoint !== endpointInUse.value) endpointInUse.set(endpoint);
      return { ...reply, doubt };
    }
    doubt ||= !reply.problem?.retryable && (reply.status < 400 || reply.status >= 500);
    if (!best || reply.status !== 0) best = reply;
  }
  return { ...(best as Omit<Reply, "doubt">), doubt };
}

export async function jsonOf<T>(reply: Reply): Promise<T> {
  if (reply.problem) throw reply.problem;
  const parsed = await documentOf(reply.body);
  if (!parsed) throw proxyResponse(reply.status);
  return parsed as T;
}
