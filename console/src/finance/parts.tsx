// What the pages of finance share.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { type Column, Table } from "../parts/table";
import { countText } from "../words/amounts";
import "./finance.css";

const PAGE_ROWS = 100;

/** For a button whose place another takes: the second half of a double click must not press that one. */
export const once = (act: () => void) => (event: MouseEvent) => {
  if (event.detail < 2) act();
};

interface LongTableProps<Row> {
  caption: ComponentChildren;
  columns: (Column<Row> | false)[];
  rows: Row[];
  empty?: ComponentChildren;
}

/** A table of rows that are all here, a hundred at a time. */
export function LongTable<Row>({ rows, ...table }: LongTableProps<Row>) {
  const [requestedPage, setPage] = useState(0);
  const last = Math.max(0, Math.ceil(rows.length / PAGE_ROWS) - 1);
  const page = Math.min(requestedPage, last);
  const first = page * PAGE_ROWS;
  const shown = rows.slice(first, first + PAGE_ROWS);
  return (
    <>
      <Table {...table} rows={shown} />
      {last > 0 && (
        <div class="actions">
          <button type="button" aria-disabled={page === 0} onClick={() => setPage(Math.max(0, page - 1))}>Previous</button>
          <button type="button" aria-disabled={page === last} onClick={() => setPage(page + 1)}>Next</button>
          <span class="lesser" role="status">
            Rows {countText(first + 1)} to {countText(first + shown.length)} of {countText(rows.length)}
          </span>
        </div>
      )}
    </>
  );
}

/** Chooses which kind of rows the table below shows. */
export function Kinds<Kind extends string>({ kinds, value, onChange }: { kinds: [Kind, string, number][]; value: Kind; onChange: (kind: Kind) => void }) {
  return (
    <div class="kinds" role="group" aria-label="Filter rows">
      {kinds.map(([kind, name, count]) => (
        <button key={kind} type="button" class="link" aria-pressed={kind === value} onClick={() => onChange(kind)}>
          {name} {countText(count)}
        </button>
      ))}
    </div>
  );
}

/** Takes a file that is chosen, or dropped anywhere on the page. `small`: there is one already. */
export function FileDrop({ onFile, small, children }: { onFile: (file: File) => void; small?: boolean; children?: ComponentChildren }) {
  const [over, setOver] = useState(false);
  const [failed, setFailed] = useState(false);
  // Copy the file, so that the previewed content is posted even if the file on disk changes.
  const take = (file: File | undefined) =>
    file?.arrayBuffer().then((bytes) => onFile(new File([bytes], file.name)), () => setFailed(true));
  const latest = useRef(take);
  latest.current = take;
  useEffect(() => {
    const end = new AbortController();
    const listen = (name: "dragover" | "dragleave" | "drop") =>
      addEventListener(name, (event) => {
        if (!event.dataTransfer?.types.includes("Files")) return;
        event.preventDefault();
        setOver(name === "dragover");
        if (name === "drop") void latest.current(event.dataTransfer.files[0]);
      }, { signal: end.signal });
    (["dragover", "dragleave", "drop"] as const).forEach(listen);
    return () => end.abort();
  }, []);
  const chosen = (input: HTMLInputElement) => void take(input.files?.[0])?.then(() => (input.value = ""));
  const input = <input type="file" class="spoken" onChange={(event) => chosen(event.currentTarget)} />;
  const failure = failed && <span class="bad" role="alert"> Unable to open the file. Make sure that it is not a folder.</span>;
  if (small) return <><label class="another-file">Choose another file{input}</label>{failure}</>;
  return (
    <div class={over ? "drop over" : "drop"}>
      <label class="button primary">Choose a file{input}</label>
      <span>or drop it here</span>
      <span class="lesser">{children}</span>
      {failure}
    </div>
  );
}
