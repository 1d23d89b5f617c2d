// What the generated methods of operations.ts call.
import { inspect } from "node:util";

import { type Priority, xxh64 } from "./admission.js";
import { expectKind } from "./arguments.js";
import type { CallOptions, Calls, Plan } from "./calls.js";
import { makeId } from "./wire.js";

export interface Operation extends Pick<Plan, "method" | "path" | "query" | "shape" | "reads" | "accepts202" | "upload" | "sink" | "binary"> {
  /** What makes it safe to send again: a field of the body, the `Idempotency-Key` header, the request itself, or nothing. */
  identity: "id" | "request" | "header" | "itself" | "none";
  body?: object;
  work?: Priority["work"];
}

/** An id as part of a path. */
export function segment(id: string | number, name = "the id"): string {
  // An object that defines its own text, such as a UUID class, can be an id.
  const hasText = typeof id === "object" && id !== null && !Array.isArray(id) && !String(id).startsWith("[object ");
  if (!hasText && !Number.isSafeInteger(id)) expectKind(id, ["string", "bigint"], name);
  if (id === "") throw new TypeError(`${name} is empty; nothing was sent`);
  // HTTP libraries and proxies remove . and .. from a path, so the API has another spelling for these ids.
  return id === "." || id === ".." ? `~${id}` : encodeURIComponent(id);
}

/** Keeps a token or a webhook's secret out of `console.log`. */
function hidingSecrets<T extends object>(result: T): T {
  const secret = ["access_token", "secret"].find((name) => name in result);
  return secret === undefined ? result : Object.defineProperty(result, inspect.custom, { value: () => ({ ...result, [secret]: "[hidden]" }) });
}

export function generatedId(options: CallOptions | undefined): string {
  if (options?.unsure === true) throw new TypeError("unsure needs the id of the earlier call, which its error has. A new id could pay twice");
  return makeId();
}

const HOMES = 960n; // a multiple of the usual numbers of shards

/** Puts a payment's id on the shard of its first debit account, so that no further shard takes part (ADR 0007). */
export function homeSuffix(ledger: string, fields: { id?: string; debit_account?: string; transfers?: { debit_account?: string }[] }): string {
  const account = (fields.transfers?.[0] ?? fields).debit_account;
  return account === undefined ? "" : `@${(xxh64(Buffer.from(`\x01${ledger}\0${account}`)) % HOMES).toString(36).padStart(4, "0")}`;
}

/** Generates the id that all attempts share, unless the caller gave one. */
function planOf({ identity, work, ...operation }: Operation, options: CallOptions | undefined): Plan {
  const plan: Plan = { ...options, accepts202: false, ...operation, repeats: identity === "itself" || identity === "request" };
  if (identity === "id" || identity === "request") {
    plan.id = (operation.body as Record<string, string | undefined>)[identity] ?? options?.idempotencyKey ?? generatedId(options);
    plan.body = { ...operation.body, [identity]: plan.id };
  }
  if (identity === "header") plan.id = options?.idempotencyKey ?? generatedId(options);
  if (work !== undefined && plan.id !== undefined) plan.priority = { work, mark: plan.id };
  return plan;
}

export async function perform<T>(calls: Calls, operation: Operation, options: CallOptions | undefined): Promise<T> {
  calls.checks.options(options);
  if ("body" in operation) calls.checks.body(operation.path, operation.body);
  const { body, headers } = await calls.run<T>(planOf(operation, options));
  if (operation.sink !== undefined) return undefined as T;
  if (operation.method === "GET" || operation.reads === true) return body;
  return hidingSecrets({ ...body, replayed: headers["idempotent-replayed"] === "true", consistencyToken: headers["consistency-token"] });
}

export async function* iterate<T>(calls: Calls, first: Operation, options: CallOptions | undefined): AsyncGenerator<T> {
  for (let operation = first; ; ) {
    const page = await perform<{ data: T[]; has_more: boolean; next_cursor: string | null }>(calls, operation, options);
    yield* page.data;
    if (!page.has_more || page.next_cursor === null) return;
    operation = { ...first, query: { ...first.query, cursor: page.next_cursor } };
  }
}
