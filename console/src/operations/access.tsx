import { useState } from "preact/hooks";
import { get } from "../api/calls";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { hrefWith, setQuery } from "../frame/router";
import { Field } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Badge } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { counted } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { standardPath } from "../words/routes";

type Note = Schemas["AccessNote"];

function pathOf({ route, ledger, target }: Note): string {
  return standardPath(route ?? "multiple routes").replace(/\{(ledger|id)\}/g, (name) => (name === "{id}" ? target : ledger) ?? name);
}

function What({ note }: { note: Note }) {
  if (note.kind === "request") return <Text>{`${note.method ?? ""} ${pathOf(note)}`}</Text>;
  const why = { 401: ": not authenticated", 403: ": permission denied", 404: ": no access to the ledger" }[note.status ?? 0] ?? "";
  return <><Badge tone="wait">Denied {counted(note.count ?? 1, "time")}{why}</Badge> <Text>{pathOf(note)}</Text></>;
}

function Filter({ caller }: { caller: string }) {
  const [typed, setTyped] = useState(caller);
  const submit = (event: Event) => {
    event.preventDefault();
    setQuery({ caller: typed.trim() });
  };
  return (
    <form class="filters" onSubmit={submit}>
      <Field label="Filter by key name" value={typed} onInput={setTyped} />
      <button>Apply</button>
    </form>
  );
}

export default function Access({ query, zone }: PageProps) {
  const { caller, cursor } = query;
  const read = useRead((signal) => get("/v1/access/journal", { caller, cursor, limit: 100 }, { signal }), [caller, cursor]);
  return (
    <>
      <Headline about={`Times in ${zoneText(zone)}`} title="Access journal">
        Lists corrections, administrative requests and denied requests. An entry shows that a request was received, not its outcome.
      </Headline>
      <Filter key={caller} caller={caller ?? ""} />
      <Shown read={read} doing="Loading the access journal">
        {(page) => (
          <>
            <Table
              caption="Requests"
              rows={page.data}
              rowKey={({ id }) => id}
              empty={caller ? <>No entries for <Text>{caller}</Text>.</> : "No entries yet."}
              columns={[
                { head: "Time", cell: ({ at }) => <span class="nowrap">{timeText(at, zone, "seconds")}</span> },
                { head: "Key", cell: (note) => (note.caller ? <a href={hrefWith({ caller: note.caller, cursor: undefined })}><Text>{note.caller}</Text></a> : "Unknown") },
                page.data.some((note) => note.person && note.person !== note.caller) && { head: "User", cell: ({ person }) => <Text>{person}</Text> },
                { head: "Request", cell: (note) => <What note={note} /> },
                { head: "Node", cell: ({ node }) => node },
              ]}
            />
            <Pager page={page} />
          </>
        )}
      </Shown>
    </>
  );
}
