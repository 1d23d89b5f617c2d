// Turns the rows of the annotation form into a merge patch.

export interface AnnotationRow {
  name: string;
  text: string;
  /** The transaction has this field already, so its name is fixed. */
  isStored: boolean;
}

export function valueText(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

export function rowsOf(annotations: object): AnnotationRow[] {
  return Object.entries(annotations).map(([name, value]) => ({ name, text: valueText(value), isStored: true }));
}

export function nameOf({ name, isStored }: AnnotationRow): string {
  return isStored ? name : name.trim();
}

export function faultOf(row: AnnotationRow, rows: AnnotationRow[]): string | false {
  if (row.isStored) return false;
  if (nameOf(row) === "") return row.text !== "" && "Enter a name.";
  return rows.find((one) => nameOf(one) === nameOf(row)) !== row && "Another annotation has this name.";
}

/** Has only what was edited, so a number or an object that nobody touched keeps its type. What was typed is stored as a string. */
export function patchOf(annotations: object, rows: AnnotationRow[]): Record<string, string | null> {
  const before = new Map(rowsOf(annotations).map(({ name, text }) => [name, text]));
  const after = new Map(rows.filter((row) => row.isStored || nameOf(row) !== "").map((row) => [nameOf(row), row.text]));
  const removed = [...before.keys()].filter((name) => !after.has(name)).map((name): [string, null] => [name, null]);
  return Object.fromEntries<string | null>([...removed, ...[...after].filter(([name, text]) => before.get(name) !== text)]);
}
