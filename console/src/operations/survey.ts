import { get } from "../api/calls";
import { endpointInUse, endpoints, type Options } from "../api/endpoints";
import { asProblem } from "../api/problem";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { Survey } from "./health";

const NODE_MS = 2000;
const ROUNDS = 4;

/** What each node knows only of itself, by its name. One that this browser cannot ask, or that is silent, is missing. */
export async function askEach<T extends { node: string }>(ask: (options: Options) => Promise<T>, signal: AbortSignal): Promise<Map<string, T>> {
  const listed = (endpoints.value?.data ?? []).flatMap(({ url }) => (url ? [new URL(url).origin] : []));
  const responses = new Map<string, T>();
  const askAt = (endpoint: string) =>
    ask({ signal, endpoint, timeoutMs: NODE_MS }).then(
      (response) => responses.set(response.node, response),
      (thrown) => {
        if (asProblem(thrown).code === "page_fault") throw thrown;
      },
    );
  await Promise.all([...new Set([endpointInUse.value, ...listed])].map(askAt));
  // The browser may reach only a load balancer. If that gives each node its turn, further requests find the others.
  let left = listed.includes(endpointInUse.value) ? 0 : ROUNDS * (endpoints.value?.data.length ?? 0);
  while (left > 0 && unheard(responses).length > 0 && (await askAt(endpointInUse.value))) left -= 1;
  return new Map([...responses].sort(([a], [b]) => a.localeCompare(b)));
}

/** The names of the nodes that are missing from these responses. */
export function unheard(responses: Map<string, unknown>): string[] {
  return (endpoints.value?.data ?? []).map(({ node }) => node).filter((node) => !responses.has(node));
}

export async function survey(signal: AbortSignal): Promise<Survey> {
  const [first, views, alerts, doubts] = await Promise.all([
    // Use any endpoint, so that this call fails over and detects an expired session.
    get("/v1/cluster", {}, { signal, timeoutMs: NODE_MS }),
    askEach((options) => get("/v1/cluster", {}, options), signal),
    may("metrics:read") ? askEach((options) => get("/v1/alerts", {}, options), signal) : undefined,
    may("audit:read") ? askEach((options) => get("/v1/audit/in-doubt", {}, options), signal) : undefined,
  ]);
  const all: Schemas["Cluster"][] = [...new Map([[first.node, first], ...views]).values()];
  return { views: all as Survey["views"], alerts, doubts };
}
