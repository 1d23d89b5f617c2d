import { get } from "../door/calls";
import { useRead } from "../door/read";
import { may } from "../door/session";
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
import { type History, lately, remember, type Sums } from "./figures";
import { type Health, healthOf, type Standing, type Survey, verdictOf } from "./health";
import "./operations.css";
import { askEach, survey, unheard } from "./survey";
import { figureText, listText } from "./words";

const EVERY_MS = 5000;
// A day of figures is long, and changes by the minute.
const FIGURES_EVERY_MS = 15_000;
const DOUBTS_SHOWN = 100;

// It outlives a look into the runbook.
const history: History = new Map();

const STANDINGS: Record<Standing, [string, Tone?]> = {
  serving: ["Serving", "good"],
  unasked: ["Up, but not reached from here"],
  behind: ["Catching up", "wait"],
  resting: ["Resting: takes no clients", "wait"],
  draining: ["Giving its shards away", "wait"],
  stuck: ["Cannot use its disk", "bad"],
  alone: ["Hears too few others", "bad"],
  away: ["Does not answer", "bad"],
};

function doubtsOf({ doubts }: Survey) {
  const all = [...(doubts?.values() ?? [])].flatMap(({ data }) => data);
  return [...new Map(all.map((doubt) => [`${doubt.ledger}/${doubt.id}`, doubt])).values()];
}

function Tiles({ sums, said }: { sums?: Sums; said: Survey }) {
  const known = (value: number | null | undefined, words: (value: number) => string) => (typeof value === "number" ? words(value) : "not known");
  const tiles = [
    ["Payments a second", known(sums?.perSecond, figureText)],
    ["99 of 100 answered within", sums?.payments === 0 ? "none came" : known(sums?.p99, (ms) => `${figureText(ms)} ms`)],
    ["Failed in the last minute", known(sums?.failed, countText)],
    ...(said.doubts ? [["In doubt now", known(said.doubts.size > 0 ? doubtsOf(said).length : null, countText)]] : []),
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
      caption="Open alerts"
      rows={health.alerts}
      rowKey={({ alert }) => alert.name}
      columns={[
        { head: "What", cell: ({ alert }) => alert.summary },
        {
          head: "Urgency",
          cell: ({ alert }) =>
            alert.state === "pending" ? <Badge>Just begun</Badge> : alert.severity === "page" ? <Badge tone="bad">Act now</Badge> : <Badge tone="wait">Act soon</Badge>,
        },
        { head: "Said by", cell: ({ nodes }) => <span class={nodes.length > 3 ? undefined : "nowrap"}>{nodes.join(", ")}</span> },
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
          { head: "State", cell: ({ standing }) => <Badge tone={STANDINGS[standing][1]}>{STANDINGS[standing][0]}</Badge> },
          { head: "Holds", figures: true, cell: ({ node }) => `${node.replicas} of ${counted(health.shards.length, "shard")}` },
          said.alerts !== undefined && { head: "Open alerts", figures: true, cell: ({ node }) => alertsOf(node.name) ?? "not known" },
        ]}
      />
      {unwell.length === 0 ? (
        <p class="lesser small">Each shard has all its copies, and none is moving.</p>
      ) : (
        <details>
          <summary>{unwell.length} of {counted(health.shards.length, "shard")} lack a copy or are moving</summary>
          <Table
            caption="Shards that are not well"
            rows={unwell}
            columns={[
              { head: "Shard", cell: ({ shard }) => shard.shard },
              { head: "Payments", cell: ({ works }) => (works ? "Work" : <Badge tone="bad">Stand still</Badge>) },
              { head: "Copies that work", cell: ({ shard, able }) => `${able} of ${shard.members.length}` },
              { head: "Held by", cell: ({ shard }) => listText(shard.members.map(nameOf)) },
              unwell.some(({ shard }) => shard.state !== "in_place") && { head: "Move", cell: ({ shard }) => shard.state !== "in_place" && shard.step },
            ]}
          />
        </details>
      )}
    </>
  );
}

function Doubts({ said, zone }: { said: Survey; zone: string }) {
  const doubts = doubtsOf(said);
  const shown = doubts.length > DOUBTS_SHOWN ? `; ${DOUBTS_SHOWN} of ${countText(doubts.length)} are shown` : "";
  return (
    <Table
      caption={<>In doubt <span class="lesser">Money is set aside for these. They are decided by themselves once their shards work{shown}.</span></>}
      rows={doubts.slice(0, DOUBTS_SHOWN)}
      columns={[
        { head: "Payment", cell: ({ ledger, id }) => (may("transfers:read") ? <a href={href(ledger, "payment", id)}><Text>{id}</Text></a> : <Text>{id}</Text>) },
        { head: "Ledger", cell: ({ ledger }) => ledger },
        { head: "Its shards", cell: ({ shards }) => shards.join(", ") },
        { head: "Overdue since", cell: ({ due_at }) => (due_at ? timeText(due_at, zone, "seconds") : "not known") },
      ]}
    />
  );
}

async function readFigures(signal: AbortSignal) {
  if (!may("metrics:read")) return undefined;
  const [lists, changes] = await Promise.all([askEach((options) => get("/v1/figures", {}, options), signal), get("/v1/cluster/changes", {}, { signal })]);
  remember(history, lists.values());
  return { missing: unheard(lists), changes: changes.data, sums: lists.size > 0 ? lately(history) : undefined };
}

export default function Now({ ledger, query, zone }: PageProps) {
  const read = useRead(survey, [], EVERY_MS);
  const figures = useRead(readFigures, [], FIGURES_EVERY_MS);
  const sums = figures.problem ? undefined : figures.data?.sums;
  const health = read.data && healthOf(read.data);
  const verdict = read.problem
    ? { tone: "wait" as const, title: "Not known whether payments work.", more: "The cluster cannot be read from this browser." }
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
      <Shown read={read} doing="Asking the data centres">
        {(said) => health && (
          <div class="operations">
            {may("metrics:read") && !read.problem && <Tiles sums={sums} said={said} />}
            <Alerts health={health} ledger={ledger} zone={zone} />
            <Doubts said={said} zone={zone} />
            {!read.problem && <Places health={health} said={said} />}
            {may("metrics:read") ? (
              <Shown read={figures} doing="Reading the figures">
                {(measured) => (
                  <>
                    <div class="filters">
                      <Choice label="Figures of" value={span} options={{ hour: "the last hour", day: "the last day" }} onChange={(next) => setQuery({ span: next })} />
                    </div>
                    {measured && measured.missing.length > 0 && <Notice tone="wait">The newest figures leave out {listText(measured.missing)}, which this browser does not reach.</Notice>}
                    <Charts history={history} nodes={health.nodes.map(({ node }) => node)} changes={measured?.changes ?? []} minutes={span === "day" ? 1440 : 60} zone={zone} />
                  </>
                )}
              </Shown>
            ) : (
              <p class="lesser">Your role may not see alerts and figures.</p>
            )}
          </div>
        )}
      </Shown>
    </>
  );
}
