import { get } from "../door/calls";
import { doorInUse, doors, type Options } from "../door/doors";
import { asProblem } from "../door/problem";
import { may } from "../door/session";
import type { Schemas } from "../door/types";
import type { Survey } from "./health";

const NODE_MS = 2000;
const ROUNDS = 4;

/** What each node knows only of itself, by its name. One that this browser cannot ask, or that is silent, is missing. */
export async function askEach<T extends { node: string }>(ask: (options: Options) => Promise<T>, signal: AbortSignal): Promise<Map<string, T>> {
  const listed = (doors.value?.data ?? []).flatMap(({ url }) => (url ? [new URL(url).origin] : []));
  const answers = new Map<string, T>();
  const askAt = (door: string) =>
    ask({ signal, door, timeoutMs: NODE_MS }).then(
      (answer) => answers.set(answer.node, answer),
      (thrown) => {
        if (asProblem(thrown).code === "page_fault") throw thrown;
      },
    );
  await Promise.all([...new Set([doorInUse.value, ...listed])].map(askAt));
  // The browser may reach only a load balancer. If that gives each node its turn, further requests find the others.
  let left = listed.includes(doorInUse.value) ? 0 : ROUNDS * (doors.value?.data.length ?? 0);
  while (left > 0 && unheard(answers).length > 0 && (await askAt(doorInUse.value))) left -= 1;
  return new Map([...answers].sort(([a], [b]) => a.localeCompare(b)));
}

/** The names of the nodes that are missing among these answers. */
export function unheard(answers: Map<string, unknown>): string[] {
  return (doors.value?.data ?? []).map(({ node }) => node).filter((node) => !answers.has(node));
}

export async function survey(signal: AbortSignal): Promise<Survey> {
  const [first, views, alerts, doubts] = await Promise.all([
    // Through any door: this call finds another one, and notices that the session has ended.
    get("/v1/cluster", {}, { signal, timeoutMs: NODE_MS }),
    askEach((options) => get("/v1/cluster", {}, options), signal),
    may("metrics:read") ? askEach((options) => get("/v1/alerts", {}, options), signal) : undefined,
    may("audit:read") ? askEach((options) => get("/v1/audit/in-doubt", {}, options), signal) : undefined,
  ]);
  const all: Schemas["Cluster"][] = [...new Map([[first.node, first], ...views]).values()];
  return { views: all as Survey["views"], alerts, doubts };
}
