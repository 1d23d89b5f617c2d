import { get } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { counted, countText } from "../words/amounts";
import { listText } from "./words";

const EVERY_MS = 15_000;

/** The load of each node and shard, and whether a rebalance would help. */
export function Load({ cluster }: { cluster: Schemas["Cluster"] }) {
  const read = useRead((signal) => get("/v1/cluster/rebalance", {}, { signal }), [], EVERY_MS);
  const names = new Map(cluster.nodes.map(({ number, name }) => [number, name]));
  const nodesOf = (shard: number) => listText((cluster.shards[shard]?.members ?? []).map((number) => names.get(number) ?? `node ${number}`));
  return (
    <Shown read={read} doing="Loading the load of each node">
      {(plan) => (
        <>
          <Table
            caption={<>Load by node <span class="lesser">Commands in the last ten minutes</span></>}
            rows={plan.nodes}
            rowKey={({ name }) => name}
            columns={[
              { head: "Node", cell: ({ name }) => name },
              { head: "Shards", numeric: true, cell: ({ shards }) => countText(shards) },
              { head: "Load", numeric: true, cell: ({ load }) => countText(load) },
              plan.moves.length + plan.queued_moves > 0 && { head: "Load after moves", numeric: true, cell: ({ planned_load }) => countText(planned_load) },
            ]}
          />
          {plan.queued_moves > 0 && <p class="lesser small">The queue has {counted(plan.queued_moves, "move")}. The cluster makes one at a time.</p>}
          {plan.moves.length > 0 && (
            <p class="lesser small">
              A rebalance would make {counted(plan.moves.length, "move")}. To review the plan, run <code>ledgerctl cluster rebalance</code>.
            </p>
          )}
          <details>
            <summary>Show the load of {counted(plan.shards.length, "shard")}</summary>
            <Table
              caption="Load by shard"
              rows={[...plan.shards].sort((a, b) => b.load - a.load)}
              rowKey={({ shard }) => String(shard)}
              columns={[
                { head: "Shard", cell: ({ shard }) => shard },
                { head: "Load", numeric: true, cell: ({ load }) => countText(load) },
                { head: "Nodes", cell: ({ shard }) => nodesOf(shard) },
              ]}
            />
          </details>
        </>
      )}
    </Shown>
  );
}
