import { jsonOf, type Options, type Request } from "./doors";
import { Problem } from "./problem";
import { send } from "./session";
import type { Answer, Args, Body, Method, Route } from "./types";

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

/** A request of the contract, not sent yet: what a deed is made of. */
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
export async function get<P extends Route<"get">>(route: P, args: Args<"get", P>, options?: Options): Promise<Answer<"get", P>> {
  if (SNAPSHOT_ROUTES.has(route)) {
    const reply = await send({ method: "get", target: targetOf(route, { ...args, consistency: "snapshot" }) }, options);
    // During an upgrade the request may reach an older node. That node rejects the parameter, and its default is a snapshot read.
    if (!["invalid_field", "unknown_field", "upgrade_unfinished"].includes(reply.problem?.code ?? "")) return jsonOf(reply);
  }
  return jsonOf(await send({ method: "get", target: targetOf(route, args) }, options));
}

/** For what changes no books and may be done twice, as a dry run or a preview; all else is a deed. Throws a `Problem`. */
export async function call<M extends Method, P extends Route<M>>(
  method: M,
  route: P,
  args: Args<M, P>,
  body?: Body<M, P>,
  options?: Options,
): Promise<Answer<M, P>> {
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
