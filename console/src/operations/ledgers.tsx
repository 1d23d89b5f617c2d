import { get } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Headline } from "../parts/headline";
import { Badge, Notice, type Tone } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { counted, countText } from "../words/amounts";
import { busiestOf } from "./busiest";
import { askEach, unheard } from "./survey";
import { listText } from "./words";

const EVERY_MS = 10_000;
const PAGE = 100;

type Status = NonNullable<Schemas["Ledger"]["status"]>;
const STATUSES: Record<Status, { word: string; tone?: Tone }> = {
  active: { word: "Active", tone: "good" },
  suspended: { word: "Suspended", tone: "wait" },
  deleted: { word: "Deleted" },
};

async function readBusiest(signal: AbortSignal) {
  const { nodes } = await get("/v1/cluster", {}, { signal });
  const statuses = await askEach(async (options) => {
    const status = await get("/v1/cluster/status", {}, options);
    return { ...status, node: nodes.find(({ number }) => number === status.replica)?.name ?? status.data_centre };
  }, signal);
  return { rows: busiestOf(statuses.values()), missing: unheard(statuses) };
}

function Busiest() {
  const read = useRead(readBusiest, [], EVERY_MS);
  return (
    <Shown read={read} doing="Loading the busiest ledgers">
      {({ rows, missing }) => (
        <>
          {missing.length > 0 && <Notice tone="wait">The requests at {listText(missing)} are missing, because this browser got no response from there.</Notice>}
          <Table
            caption={<>Busiest ledgers <span class="lesser">Requests in about the last minute, from the top 20 of each node</span></>}
            rows={rows}
            rowKey={({ ledger }) => ledger}
            columns={[
              { head: "Ledger", cell: ({ ledger }) => <Text>{ledger}</Text> },
              { head: "Requests", numeric: true, cell: ({ requests }) => countText(requests) },
              { head: "Rejected for load", numeric: true, cell: ({ rejected }) => countText(rejected) },
            ]}
            empty="The nodes report no requests for any ledger in the last minute."
          />
        </>
      )}
    </Shown>
  );
}

function summaryOf(ledgers: Schemas["Ledger"][]): string {
  const count = (wanted: string) => ledgers.filter(({ status = "active" }) => status === wanted).length;
  const others = ["suspended", "deleted"].filter((status) => count(status) > 0).map((status) => `${countText(count(status))} ${status}`);
  return listText([counted(count("active"), "active ledger"), ...others]);
}

export default function Ledgers({ query: { cursor } }: PageProps) {
  const read = useRead((signal) => get("/v1/ledgers", { limit: PAGE, cursor }, { signal }), [cursor], EVERY_MS);
  return (
    <Shown read={read} doing="Loading the ledgers" whole>
      {(page) => (
        <>
          <Headline title={`${summaryOf(page.data)}${page.has_more || cursor ? " on this page" : ""}.`}>
            To suspend, resume or delete a ledger, use <code>ledgerctl ledger</code>. For billing, use <code>ledgerctl usage</code>.
          </Headline>
          {!cursor && <Busiest />}
          <Table
            caption="All ledgers"
            rows={page.data}
            rowKey={({ id }) => id}
            columns={[
              { head: "Ledger", cell: ({ id, status }) => (status === "deleted" ? id : <a href={href(id, "")}>{id}</a>) },
              { head: "Status", cell: ({ status = "active" }) => <Badge tone={STATUSES[status].tone}>{STATUSES[status].word}</Badge> },
              { head: "Type", cell: ({ sandbox }) => (sandbox ? "Sandbox" : "Live") },
              { head: "Shard", cell: ({ shard }) => shard ?? "All" },
            ]}
          />
          <Pager page={page} />
        </>
      )}
    </Shown>
  );
}
