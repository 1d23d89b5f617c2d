// What the Health page concludes, in states that a browser test cannot produce reliably.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { source } from "./source.js";

const { healthOf, verdictOf } = await source("operations/health.ts");
const { busiestOf } = await source("operations/busiest.ts");
const { lately, remember, sumsAt } = await source("operations/metrics.ts");
const { entryOf, VARIABLES } = await source("operations/runbook-text.ts");

const NAMES = ["dc1", "dc2", "dc3"];

function view(node, hears) {
  const nodes = NAMES.map((name, index) => ({ name, number: index + 1, data_centre: name, state: "active", up: name === node || hears.includes(name) }));
  return { node, nodes, has_quorum: hears.length > 0, peers_up: hears, shards: [{ shard: 0, members: [1, 2, 3] }] };
}
const whole = NAMES.map((name) => view(name, NAMES.filter((other) => other !== name)));
const alerts = (name, severity, ...nodes) => new Map(nodes.map((node) => [node, { node, data: [{ name, severity, state: "firing", since: "" }] }]));
const said = (survey, metrics) => {
  const { tone, title, more } = verdictOf(healthOf(survey), metrics);
  return `${tone}: ${title} ${more}`;
};

test("the verdict follows the nodes that know best", () => {
  assert.equal(said({ views: whole }), "undefined: Payments are working. All data centres are available.");
  assert.equal(said({ views: whole.slice(0, 1) }), "undefined: Payments are working. All data centres are available.");
  assert.equal(said({ views: [view("dc1", []), view("dc2", ["dc3"])] }), "wait: Payments are working. dc1 is isolated from the other nodes. One more node failure would stop payments.");
  assert.match(said({ views: [view("dc1", [])] }), /^bad: Payments are stopped at dc1\. dc2 and dc3 are unreachable\./);
});

test("nodes that hear each other do not prove that payments work", () => {
  assert.match(said({ views: whole, alerts: alerts("DiskFull", "page", "dc1", "dc2") }), /^bad: Payments are stopped\. dc1 and dc2 cannot use their disks/);
  assert.match(said({ views: whole }, { payments: 10, failed: 9 }), /^bad: Most payments failed in the last minute/);
  assert.equal(said({ views: whole, alerts: alerts("Lagging", "ticket", "dc3") }), "wait: Payments are working. dc3 is catching up. 1 alert is firing.");
  assert.equal(said({ views: whole, alerts: alerts("BooksDiffered", "page", "dc3") }), "bad: Payments are working, but action is required. 1 alert is firing.");
});

test("what was not measured is a gap, and a node that dies keeps its past", () => {
  const minute = (from, more) => ({ from: `2026-01-01T00:0${from}:00Z`, payments: 0, transactions: 0, failed: 0, seconds: 60, ...more });
  const at = (from) => Date.parse(minute(from).from);
  const history = new Map();
  remember(history, [{ node: "dc1", data: [minute(0, { transactions: 120, p99_us: 2500 })] }, { node: "dc2", data: [minute(0, { transactions: 30, seconds: 30, p99_us: 1000 })] }]);
  remember(history, [{ node: "dc1", data: [minute(2, { transactions: 60 }), minute(3, { seconds: 1 })] }]);
  assert.deepEqual([0, 1, 2].map((from) => sumsAt(history, at(from)).perSecond), [3, null, 1]);
  assert.deepEqual([0, 2].map((from) => sumsAt(history, at(from)).p99), [2.5, null]);
  assert.equal(sumsAt(history, at(2), ["dc2"]).failed, null);
  assert.equal(lately(history).perSecond, 1);
});

test("each alert has its page of the runbook, with words first and no fence left", () => {
  const rules = readFileSync(new URL("../../services/alerts/alerts.yaml", import.meta.url), "utf8");
  const names = [...rules.matchAll(/- alert: (\w+)/g)].map(([, name]) => name);
  assert.ok(names.length > 20);
  for (const name of names) {
    assert.equal(entryOf(name)?.blocks[0].kind, "words", name);
    assert.ok(entryOf(name).blocks.every(({ text }) => text && !text.includes("```")), name);
  }
  assert.deepEqual(entryOf("ClockOff").blocks[1], { kind: "commands", text: "chronyc makestep" });
  assert.match(VARIABLES, /^node=/);
});

test("the busiest ledgers are added up over the nodes, also if one runs an older release", () => {
  const load = (ledger, requests, rejected = 0) => ({ ledger, requests, rejected });
  const nodes = [{ busiest_ledgers: [load("a", 5, 1), load("b", 4)] }, {}, { busiest_ledgers: [load("b", 3, 2), load("c", 1)] }];
  assert.deepEqual(busiestOf(nodes), [load("b", 7, 2), load("a", 5, 1), load("c", 1)]);
  const many = busiestOf([{ busiest_ledgers: Array.from({ length: 25 }, (_, number) => load(`l${number}`, number)) }]);
  assert.deepEqual([many.length, many[0].ledger], [20, "l24"]);
});
