import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { arrival, go, hrefWith, place } from "../frame/router";

export interface Column<Row> {
  head: string;
  cell: (row: Row) => ComponentChildren;
  /** Aligned to the right. */
  numeric?: boolean;
  /** The column's footer, such as a sum. */
  foot?: ComponentChildren;
}

interface Props<Row> {
  caption: ComponentChildren;
  /** What is false is left out. */
  columns: (Column<Row> | false)[];
  rows: Row[];
  rowKey?: (row: Row) => string;
  /** Said instead of a table without rows. */
  empty?: ComponentChildren;
}

export function Table<Row>({ caption, columns, rows, rowKey, empty }: Props<Row>) {
  const table = useRef<HTMLTableElement>(null);
  useLayoutEffect(() => {
    const link = arrival.link && [...(table.current?.querySelectorAll("a") ?? [])].find(({ hash }) => hash === arrival.link);
    if (!link) return;
    link.focus();
    arrival.link = undefined;
    arrival.headline = false;
  });
  if (rows.length === 0) return empty ? <p class="empty">{empty}</p> : null;
  const shown = columns.filter((column) => column !== false);
  const line = (content: (column: Column<Row>) => ComponentChildren) =>
    shown.map((column) => (
      <td class={column.numeric ? "numeric" : undefined} data-head={column.head}>
        {content(column)}
      </td>
    ));
  return (
    <table ref={table} class="rows">
      <caption>{caption}</caption>
      <thead>
        <tr>
          {shown.map(({ head, numeric }) => (
            <th scope="col" class={numeric ? "numeric" : undefined}>
              {head.length > 20 ? <span class="text">{head}</span> : head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={rowKey?.(row) ?? index}>{line(({ cell }) => cell(row))}</tr>
        ))}
      </tbody>
      {shown.some(({ foot }) => foot !== undefined) && (
        <tfoot>
          <tr>{line(({ foot }) => foot)}</tr>
        </tfoot>
      )}
    </table>
  );
}

// Cursors lead forward only. By cursor, the one of the page before; "" is the first page.
const cursorBefore = new Map<string, string>();

/** Next and Previous below a list that is read with `query[name]` as its cursor. */
export function Pager({ page, name = "cursor" }: { page: { has_more: boolean; next_cursor: string | null }; name?: string }) {
  const now = place.value.query[name];
  const next = page.has_more ? page.next_cursor : null;
  if (!now && !next) return null;
  const turn = (cursor: string | undefined) => {
    arrival.headline = true;
    scrollTo(0, 0);
    go(hrefWith({ [name]: cursor }));
  };
  const forward = (cursor: string) => {
    cursorBefore.set(cursor, now ?? "");
    turn(cursor);
  };
  return (
    <div class="actions">
      <span class="print-only">This is one page of a longer list.</span>
      {now && <button type="button" onClick={() => turn(cursorBefore.get(now))}>{cursorBefore.has(now) ? "Previous" : "First page"}</button>}
      {next && <button type="button" onClick={() => forward(next)}>Next</button>}
    </div>
  );
}

/** Names and their values; a row whose value is undefined, null, false or "" is left out. */
export function Facts({ rows }: { rows: [ComponentChildren, ComponentChildren][] }) {
  return (
    <dl class="facts">
      {rows.filter(([, value]) => value || value === 0).map(([name, value]) => (
        <div>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
