import type { components, paths } from "./contract";

export type Schemas = components["schemas"];
export type Method = "get" | "post" | "put" | "patch" | "delete";

/** The routes that have this method. */
export type Route<M extends Method> = { [P in keyof paths]: paths[P][M] extends { responses: unknown } ? P : never }[keyof paths];

type Part<T> = [NonNullable<T>] extends [never] ? unknown : NonNullable<T>;

/** The parameters of path and query, side by side. What is undefined is not sent. */
export type Args<M extends Method, P extends keyof paths> = paths[P][M] extends { parameters: { path?: infer InPath; query?: infer InQuery } }
  ? Part<InPath> & Part<InQuery> & object
  : never;

/** A JSON body, or a file as it is. */
export type Body<M extends Method, P extends keyof paths> =
  | (paths[P][M] extends { requestBody?: { content: { "application/json": infer Json } } } ? Json : never)
  | Blob;

type JsonOf<R> = R extends { content: { "application/json": infer Json } } ? Json : never;
type SuccessBody<R> = [keyof R & (200 | 201)] extends [never] ? JsonOf<R[keyof R & 202]> : JsonOf<R[keyof R & (200 | 201)]>;

/** The body of a successful response. */
export type ResponseBody<M extends Method, P extends keyof paths> = paths[P][M] extends { responses: infer R } ? SuccessBody<R> : never;

export type Scope =
  | `access:write`
  | `accounts:${"read" | "open" | "correct"}`
  | `approvals:write`
  | `audit:${"read" | "run"}`
  | `cluster:${"read" | "write"}`
  | `events:read`
  | `ledgers:${"read" | "write"}`
  | `metrics:read`
  | `periods:close`
  | `personal:${"read" | "forget"}`
  | `transfers:${"read" | "post" | "correct" | "annotate" | "force" | "advice" | "propose"}`
  | `webhooks:write`;
