import { jsonOf, type Options, type Request } from "./endpoints";
import { Problem } from "./problem";
import { send } from "./session";
import type { ResponseBody, Args, Body, Method, Route } from "./types";

type Value = string | number | boolean | null | undefined;

function targetOf(route: string, args: object): string {
  const left = new Map(Object.entries(args as Record<string, Value | string[]>));
  const path = route.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = String(left.get(name) ?? "");
    left.delete(name);
    if (value === "") throw new Problem({ code: "not_found", status: 404 });
    // A browser removes . and .. from a path, so the API has another spelling for these ids.
    return value === "." || value === ".." ? `~${value}` : encodeURIComponent(value);
  });
  const query = [...left].flatMap(([name, values]) =>
    [values].flat().flatMap((value) => (value === undefined || value === null ? [] : [`${encodeURIComponent(name)}=${encodeURIComponent(value)}`])),
  );
  return query.length > 0 ? `${path}?${query.join("&")}` : path;
}

/** Builds an API request for a mutation, without sending it. */
export function request<M extends Method, P extends Route<M>>(
  method: M,
  route: P,
  args: Args<M, P>,
  body?: Body<M, P>,
  headers?: Record<string, string>,
): Request {
  const sent: unknown = body;
  return { method, target: targetOf(route, args), body: sent === undefined || sent instanceof Blob ? sent : JSON.stringify(sent), headers };
}

// A strong read of a busy account can delay its payments. A snapshot read never does, and still has every acknowledged write.
const SNAPSHOT_ROUTES = new Set<Route<"get">>([
  "/v1/ledgers/{ledger}/accounts/{id}",
  "/v1/ledgers/{ledger}/accounts/{id}/balance",
  "/v1/ledgers/{ledger}/accounts/{id}/holds",
]);

/** Reads; an account, its balance and its holds with `consistency=snapshot`. Throws a `Problem`. */
export async function get<P extends Route<"get">>(route: P, args: Args<"get", P>, options?: Options): Promise<ResponseBody<"get", P>> {
  if (SNAPSHOT_ROUTES.has(route)) {
    const reply = await send({ method: "get", target: targetOf(route, { ...args, consistency: "snapshot" }) }, options);
    // During an upgrade the request may reach an older node. That node rejects the parameter, and its default is a snapshot read.
    if (!["invalid_field", "unknown_field", "upgrade_unfinished"].includes(reply.problem?.code ?? "")) return jsonOf(reply);
  }
  return jsonOf(await send({ method: "get", target: targetOf(route, args) }, options));
}

/** Sends a request that changes no data and can be repeated, such as a dry run or a preview. Use a mutation for other writes. Throws a `Problem`. */
export async function call<M extends Method, P extends Route<M>>(
  method: M,
  route: P,
  args: Args<M, P>,
  body?: Body<M, P>,
  options?: Options,
): Promise<ResponseBody<M, P>> {
  return jsonOf(await send(request(method, route, args, body), options));
}

/** Reads what is no JSON, whole or not at all. Throws a `Problem`. */
export async function getFile<P extends Route<"get">>(route: P, args: Args<"get", P>, options?: Options): Promise<Blob> {
  const reply = await send({ method: "get", target: targetOf(route, args) }, options);
  if (reply.problem) throw reply.problem;
  return reply.body;
}

export interface PageOf<Row> {
  data: Row[];
  has_more: boolean;
  next_cursor: string | null;
}

/** The rows of page after page, until there are no more or `enough` of them. */
export async function allRows<Row>(page: (cursor: string | undefined) => Promise<PageOf<Row>>, enough = Infinity): Promise<Row[]> {
  const rows: Row[] = [];
  let cursor: string | undefined;
  do {
    const next = await page(cursor);
    rows.push(...next.data);
    cursor = (next.has_more && next.next_cursor) || undefined;
  } while (cursor && rows.length < enough);
  return rows;
}
