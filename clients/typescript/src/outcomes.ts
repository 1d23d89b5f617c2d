// Which responses settle a write. A call is "unsure" once one of its attempts may have had an effect (docs/guides/clients.md).
import type { Problem } from "./types.js";
import { headerOf, type Reply } from "./wire.js";

/** What a successful response must contain: a list in `data`, one resource with its id, any JSON object, or anything. */
export type Shape = "list" | "resource" | "object" | "any";

const BATCH_PATH = /^\/v1\/ledgers\/[^/]+\/(accounts|transfers)\/batch(\?|$)/;
const RESOURCE_PATH = /^\/v1\/ledgers\/[^/]+\/(accounts|transfers|transactions)([/?]|$)/;

/** Whether the request can change anything. `target` is the path with its query. */
export function isWrite(method: string, target: string): boolean {
  return method !== "GET" && !/[?&]dry_run=true(&|$)/.test(target);
}

export function shapeOf(method: string, target: string): Shape {
  if (method === "GET") return "any";
  if (method === "POST" && BATCH_PATH.test(target)) return "list";
  return RESOURCE_PATH.test(target) ? "resource" : "object";
}

/** False for a body that the API would not send, such as a proxy's login page. */
export function hasShape(body: unknown, shape: Shape): boolean {
  if (shape === "any") return body !== undefined;
  if (typeof body !== "object" || body === null) return false;
  if (shape === "list") return "data" in body && Array.isArray(body.data);
  return shape === "object" || ("id" in body && typeof body.id === "string");
}

/** A canned response of a program's own tests. A node sends more fields, and a `Request-Id`. */
export function isTestDouble(reply: Reply, body: object): boolean {
  return !("request-id" in reply.headers) && Object.keys(body).sort().join() === "id,status";
}

/** Whether the ledger stores this outcome under the request's id, so that it holds for every attempt. */
export function isRecorded(reply: Reply, problem: Problem | undefined): boolean {
  if (problem === undefined || reply.status >= 500) return false;
  if (problem.code === "idempotency_conflict" || problem.code === "account_exists_with_other_fields") return true;
  // Older servers do not send `recorded`, but they mark a stored decline as a replay when it is sent again.
  return ("recorded" in problem && problem.recorded === true) || headerOf(reply, "idempotent-replayed") === "true";
}

/** An item of a batch that an earlier attempt may have booked: `aborted` and `invalid` describe only the latest attempt. */
export function afterUnsureAttempt<Item extends { status: string }>(item: Item): Item {
  if (item.status !== "aborted" && item.status !== "invalid") return item;
  const inDoubt: Item & { retryable?: unknown } = { ...item, status: "in_doubt" };
  delete inDoubt.retryable;
  return inDoubt;
}
