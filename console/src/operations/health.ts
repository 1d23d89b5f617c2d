import type { Schemas } from "../api/types";
import type { Tone } from "../parts/notice";
import { counted } from "../words/amounts";
import { listText } from "./words";

type Cluster = Schemas["Cluster"];

/** What the nodes said just now. A part that the role may not read is undefined. */
export interface Survey {
  views: [Cluster, ...Cluster[]];
  alerts?: Map<string, Schemas["AlertList"]>;
  doubts?: Map<string, Schemas["DoubtList"]>;
}

export type Standing = "serving" | "unasked" | "behind" | "cordoned" | "draining" | "stuck" | "alone" | "away";

export interface NodeHealth {
  node: Schemas["ClusterNode"];
  standing: Standing;
}

export interface ShardHealth {
  shard: Schemas["ShardPlace"];
  /** How many of its members can confirm a payment. */
  able: number;
  works: boolean;
}

export interface OpenAlert {
  alert: Schemas["Alert"];
  nodes: string[];
}

export interface Health {
  nodes: NodeHealth[];
  shards: ShardHealth[];
  alerts: OpenAlert[];
  /** The nodes that responded, and whether any of them can reach enough others. */
  asked: string[];
  hasQuorum: boolean;
}

function standingOf(node: Schemas["ClusterNode"], { views, alerts }: Survey): Standing {
  const own = views.find((view) => view.node === node.name);
  const has = (...names: string[]) => alerts?.get(node.name)?.data.some(({ name }) => names.includes(name));
  if (own && !own.has_quorum) return "alone";
  if (!own && !node.up) return "away";
  if (has("DiskFull", "DiskInDoubt")) return "stuck";
  if (has("Lagging")) return "behind";
  if (has("NodeRests")) return "cordoned";
  if (node.state === "draining") return "draining";
  return own ? "serving" : "unasked";
}

function urgency({ state, severity }: Schemas["Alert"]): number {
  return (state === "firing" ? 2 : 0) + (severity === "page" ? 1 : 0);
}

/** Each alert once, as the node that has had it longest tells it; the most urgent first. */
function openAlerts(lists: Survey["alerts"]): OpenAlert[] {
  const open = new Map<string, OpenAlert>();
  for (const { node, data } of lists?.values() ?? []) {
    for (const alert of data) {
      const known = open.get(alert.name);
      open.set(alert.name, { alert: known && known.alert.since < alert.since ? known.alert : alert, nodes: [...(known?.nodes ?? []), node].sort() });
    }
  }
  return [...open.values()].sort((a, b) => urgency(b.alert) - urgency(a.alert) || a.alert.name.localeCompare(b.alert.name));
}

export function healthOf(survey: Survey): Health {
  // A node that is cut off sees all others as gone; the one that hears most knows best.
  const rank = (view: Cluster) => (view.has_quorum ? 1000 : 0) + view.peers_up.length;
  const best = survey.views.reduce((one, other) => (rank(other) > rank(one) ? other : one));
  const nodes = best.nodes.map((node) => ({ node, standing: standingOf(node, survey) }));
  const able = new Set(nodes.filter(({ standing }) => !["away", "alone", "stuck"].includes(standing)).map(({ node }) => node.number));
  const shards = best.shards.map((shard) => {
    const count = shard.members.filter((number) => able.has(number)).length;
    return { shard, able: count, works: 2 * count > shard.members.length };
  });
  return { nodes, shards, alerts: openAlerts(survey.alerts), asked: survey.views.map(({ node }) => node).sort(), hasQuorum: best.has_quorum };
}

export interface Verdict {
  title: string;
  more: string;
  tone?: Tone;
}

/** Whether payments work, and what is to do. `lately`: the payments of the last minute, where they are known. */
export function verdictOf(health: Health, lately?: { payments: number; failed: number }): Verdict {
  const named = (...standings: Standing[]) => health.nodes.filter(({ standing }) => standings.includes(standing)).map(({ node }) => node.name);
  const sentence = (names: string[], one: string, many: string) => (names.length > 0 ? [`${listText(names)} ${names.length === 1 ? one : many}.`] : []);
  const lost = [
    ...sentence(named("away"), "is unreachable", "are unreachable"),
    ...sentence(named("stuck"), "cannot use its disk", "cannot use their disks"),
  ];
  const safe = "All confirmed payments are safe.";
  // The nodes that did not respond may still be working with each other.
  if (!health.hasQuorum)
    return { tone: "bad", title: `Payments are stopped at ${listText(health.asked)}.`, more: [...lost, safe, "Bring any missing node back online."].join(" ") };
  lost.push(...sentence(named("alone"), "is isolated from the other nodes", "are isolated from the other nodes"));
  const stopped = health.shards.filter(({ works }) => !works).length;
  if (stopped > 0) {
    const title = stopped === health.shards.length ? "Payments are stopped." : `Payments are stopped in ${stopped} of ${counted(health.shards.length, "shard")}.`;
    return { tone: "bad", title, more: [...lost, safe].join(" ") };
  }
  const firing = health.alerts.filter(({ alert }) => alert.state === "firing");
  const isFrail = health.shards.some(({ shard, able }) => able < shard.members.length && 2 * (able - 1) <= shard.members.length);
  const more = [
    ...lost,
    ...(isFrail ? ["One more node failure would stop payments."] : []),
    ...sentence(named("behind"), "is catching up", "are catching up"),
    ...(firing.length > 0 ? [`${counted(firing.length, "alert is", "alerts are")} firing.`] : []),
  ];
  if (lately && 2 * lately.failed > lately.payments)
    return { tone: "bad", title: "Most payments failed in the last minute.", more: ["Enough data centres are available now.", ...more].join(" ") };
  if (firing.some(({ alert }) => alert.severity === "page")) return { tone: "bad", title: "Payments are working, but action is required.", more: more.join(" ") };
  if (more.length > 0) return { tone: "wait", title: "Payments are working.", more: more.join(" ") };
  return { title: "Payments are working.", more: health.alerts.length > 0 ? "An alert is pending and may resolve on its own." : "All data centres are available." };
}
