import { useState } from "preact/hooks";
import { get } from "../door/calls";
import { useRead } from "../door/read";
import type { Schemas } from "../door/types";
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

type Note = Schemas["AccessNote"];

function pathOf({ route, ledger, target }: Note): string {
  return (route ?? "several routes").replace(/\{(ledger|id)\}/g, (name) => (name === "{id}" ? target : ledger) ?? name);
}

function What({ note }: { note: Note }) {
  if (note.kind === "request") return <Text>{`${note.method ?? ""} ${pathOf(note)}`}</Text>;
  const why = { 401: ", not signed in", 403: ", not allowed", 404: ", a ledger of others" }[note.status ?? 0] ?? "";
  return <><Badge tone="wait">Turned away {counted(note.count ?? 1, "time")}{why}</Badge> <Text>{pathOf(note)}</Text></>;
}

function Filter({ caller }: { caller: string }) {
  const [typed, setTyped] = useState(caller);
  const submit = (event: Event) => {
    event.preventDefault();
    setQuery({ caller: typed.trim() });
  };
  return (
    <form class="filters" onSubmit={submit}>
      <Field label="Only this key" value={typed} onInput={setTyped} />
      <button>Show</button>
    </form>
  );
}

export default function Access({ query, zone }: PageProps) {
  const { caller, cursor } = query;
  const read = useRead((signal) => get("/v1/access/journal", { caller, cursor, limit: 100 }, { signal }), [caller, cursor]);
  return (
    <>
      <Headline about={`Times in ${zoneText(zone)}`} title="Who asked for what, and who was turned away.">
        Corrections and administration are noted here. A line says that a request was taken in, not how it ended.
      </Headline>
      <Filter key={caller} caller={caller ?? ""} />
      <Shown read={read} doing="Reading the journal">
        {(page) => (
          <>
            <Table
              caption="Access journal"
              rows={page.data}
              rowKey={({ id }) => id}
              empty={caller ? <>Nothing is noted of <Text>{caller}</Text>.</> : "Nothing is noted yet."}
              columns={[
                { head: "When", cell: ({ at }) => <span class="nowrap">{timeText(at, zone, "seconds")}</span> },
                { head: "Key", cell: (note) => (note.caller ? <a href={hrefWith({ caller: note.caller, cursor: undefined })}><Text>{note.caller}</Text></a> : "not known") },
                page.data.some((note) => note.person && note.person !== note.caller) && { head: "Person", cell: ({ person }) => <Text>{person}</Text> },
                { head: "What", cell: (note) => <What note={note} /> },
                { head: "At", cell: ({ node }) => node },
              ]}
            />
            <Pager page={page} />
          </>
        )}
      </Shown>
    </>
  );
}
