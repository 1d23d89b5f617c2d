import { get } from "../api/calls";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { Choice } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Badge, Notice, type Tone } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { counted, countText } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { Charts } from "./charts";
import { type History, lately, remember, type Sums } from "./metrics";
import { type Health, healthOf, type Standing, type Survey, verdictOf } from "./health";
import { Load } from "./load";
import "./operations.css";
import { askEach, survey, unheard } from "./survey";
import { metricText, listText } from "./words";

const EVERY_MS = 5000;
// A day of metrics is a large response, and it changes only once a minute.
const METRICS_EVERY_MS = 15_000;
const DOUBTS_SHOWN = 100;
// Nodes report their load from this format level on.
const LOAD_LEVEL = 13;

// It outlives a look into the runbook.
const history: History = new Map();

const STANDINGS: Record<Standing, [string, Tone?]> = {
  serving: ["Serving", "good"],
  unasked: ["Up, browser cannot connect"],
  behind: ["Catching up", "wait"],
  cordoned: ["Cordoned", "wait"],
  draining: ["Draining", "wait"],
  stuck: ["Disk unusable", "bad"],
  alone: ["No quorum", "bad"],
  away: ["Unreachable", "bad"],
};

function doubtsOf({ doubts }: Survey) {
  const all = [...(doubts?.values() ?? [])].flatMap(({ data }) => data);
  return [...new Map(all.map((doubt) => [`${doubt.ledger}/${doubt.id}`, doubt])).values()];
}

function Tiles({ sums, said }: { sums?: Sums; said: Survey }) {
  const known = (value: number | null | undefined, words: (value: number) => string) => (typeof value === "number" ? words(value) : "Unknown");
  const tiles = [
    ["Payments per second", known(sums?.perSecond, metricText)],
    ["p99 latency", sums?.payments === 0 ? "No requests" : known(sums?.p99, (ms) => `${metricText(ms)} ms`)],
    ["Failures in the last minute", known(sums?.failed, countText)],
    ...(said.doubts ? [["Transactions in doubt", known(said.doubts.size > 0 ? doubtsOf(said).length : null, countText)]] : []),
  ];
  return (
    <dl class="tiles">
      {tiles.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Alerts({ health, ledger, zone }: { health: Health; ledger: string; zone: string }) {
  return (
    <Table
      caption="Active alerts"
      rows={health.alerts}
      rowKey={({ alert }) => alert.name}
      columns={[
        { head: "Alert", cell: ({ alert }) => alert.summary },
        {
          head: "Severity",
          cell: ({ alert }) =>
            alert.state === "pending" ? <Badge>Pending</Badge> : alert.severity === "page" ? <Badge tone="bad">Critical</Badge> : <Badge tone="wait">Warning</Badge>,
        },
        { head: "Reported by", cell: ({ nodes }) => <span class={nodes.length > 3 ? undefined : "nowrap"}>{nodes.join(", ")}</span> },
        { head: "Since", cell: ({ alert }) => <span class="nowrap">{timeText(alert.since, zone)}</span> },
        { head: "Runbook", cell: ({ alert }) => <a href={href(ledger, "runbook", alert.name)}>{alert.name}</a> },
      ]}
    />
  );
}

function Places({ health, said }: { health: Health; said: Survey }) {
  const unwell = health.shards.filter(({ shard, able }) => able < shard.members.length || shard.state !== "in_place");
  const nameOf = (number: number) => health.nodes.find(({ node }) => node.number === number)?.node.name ?? `node ${number}`;
  const alertsOf = (name: string) => said.alerts?.get(name)?.data.length;
  return (
    <>
      <Table
        caption="Data centres"
        rows={health.nodes}
        rowKey={({ node }) => node.name}
        columns={[
          { head: "Data centre", cell: ({ node }) => node.data_centre },
          health.nodes.some(({ node }) => node.name !== node.data_centre) && { head: "Node", cell: ({ node }) => node.name },
          health.nodes.some(({ node }) => node.machine) && { head: "Machine", cell: ({ node }) => node.machine },
          { head: "Status", cell: ({ standing }) => <Badge tone={STANDINGS[standing][1]}>{STANDINGS[standing][0]}</Badge> },
          { head: "Replicas", numeric: true, cell: ({ node }) => `${node.replicas} of ${counted(health.shards.length, "shard")}` },
          said.alerts !== undefined && { head: "Active alerts", numeric: true, cell: ({ node }) => alertsOf(node.name) ?? "Unknown" },
        ]}
      />
      {unwell.length === 0 ? (
        <p class="lesser small">All shards are fully replicated, and none is moving.</p>
      ) : (
        <details>
          <summary>{unwell.length} of {counted(health.shards.length, "shard")} are missing a replica or moving</summary>
          <Table
            caption="Affected shards"
            rows={unwell}
            columns={[
              { head: "Shard", cell: ({ shard }) => shard.shard },
              { head: "Payments", cell: ({ works }) => (works ? "Working" : <Badge tone="bad">Stopped</Badge>) },
              { head: "Available replicas", cell: ({ shard, able }) => `${able} of ${shard.members.length}` },
              { head: "Nodes", cell: ({ shard }) => listText(shard.members.map(nameOf)) },
              unwell.some(({ shard }) => shard.state !== "in_place") && { head: "Move step", cell: ({ shard }) => shard.state !== "in_place" && shard.step },
            ]}
          />
        </details>
      )}
    </>
  );
}

function Doubts({ said, zone }: { said: Survey; zone: string }) {
  const doubts = doubtsOf(said);
  const shown = doubts.length > DOUBTS_SHOWN ? `. Showing ${DOUBTS_SHOWN} of ${countText(doubts.length)}` : "";
  return (
    <Table
      caption={<>In doubt <span class="lesser">Funds are reserved for these transactions. They resolve automatically when their shards are available{shown}.</span></>}
      rows={doubts.slice(0, DOUBTS_SHOWN)}
      columns={[
        { head: "Payment", cell: ({ ledger, id }) => (may("transfers:read") ? <a href={href(ledger, "payment", id)}><Text>{id}</Text></a> : <Text>{id}</Text>) },
        { head: "Ledger", cell: ({ ledger }) => ledger },
        { head: "Shards", cell: ({ shards }) => shards.join(", ") },
        { head: "Overdue since", cell: ({ due_at }) => (due_at ? timeText(due_at, zone, "seconds") : "Unknown") },
      ]}
    />
  );
}

async function readMetrics(signal: AbortSignal) {
  if (!may("metrics:read")) return undefined;
  const [lists, changes] = await Promise.all([askEach((options) => get("/v1/figures", {}, options), signal), get("/v1/cluster/changes", {}, { signal })]);
  remember(history, lists.values());
  return { missing: unheard(lists), changes: changes.data, sums: lists.size > 0 ? lately(history) : undefined };
}

export default function Now({ ledger, query, zone }: PageProps) {
  const read = useRead(survey, [], EVERY_MS);
  const metrics = useRead(readMetrics, [], METRICS_EVERY_MS);
  const sums = metrics.problem ? undefined : metrics.data?.sums;
  const health = read.data && healthOf(read.data);
  const verdict = read.problem
    ? { tone: "wait" as const, title: "Unable to tell whether payments are working.", more: "This browser cannot load the cluster status." }
    : health && verdictOf(health, sums && { payments: sums.payments ?? 0, failed: sums.failed ?? 0 });
  const span = query.span === "day" ? "day" : "hour";
  return (
    <>
      {verdict && (
        <Headline about={read.at && `As of ${timeText(read.at, zone, "seconds")}; times in ${zoneText(zone)}`} title={verdict.title} tone={verdict.tone}>
          {verdict.more}
        </Headline>
      )}
      <p class="spoken" role="status">{verdict && `${verdict.title} ${verdict.more}`}</p>
      <Shown read={read} doing="Loading cluster status">
        {(said) => health && (
          <div class="operations">
            {may("metrics:read") && !read.problem && <Tiles sums={sums} said={said} />}
            <Alerts health={health} ledger={ledger} zone={zone} />
            <Doubts said={said} zone={zone} />
            {!read.problem && <Places health={health} said={said} />}
            {!read.problem && said.views[0].level >= LOAD_LEVEL && <Load cluster={said.views[0]} />}
            {may("metrics:read") ? (
              <Shown read={metrics} doing="Loading metrics">
                {(measured) => (
                  <>
                    <div class="filters">
                      <Choice label="Time range" value={span} options={{ hour: "Last hour", day: "Last 24 hours" }} onChange={(next) => setQuery({ span: next })} />
                    </div>
                    {measured && measured.missing.length > 0 && <Notice tone="wait">The latest metrics exclude {listText(measured.missing)}, which this browser cannot reach.</Notice>}
                    <Charts history={history} nodes={health.nodes.map(({ node }) => node)} changes={measured?.changes ?? []} minutes={span === "day" ? 1440 : 60} zone={zone} />
                  </>
                )}
              </Shown>
            ) : (
              <p class="lesser">You do not have permission to view alerts and metrics.</p>
            )}
          </div>
        )}
      </Shown>
    </>
  );
}
