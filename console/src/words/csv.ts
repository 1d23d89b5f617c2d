/** A cell that the console wrote itself and a spreadsheet may reckon with, such as `plainAmount`'s. */
export interface Figure {
  figure: string;
}

export type CsvCell = string | Figure | null | undefined;

function cellText(cell: CsvCell): string {
  if (cell === null || cell === undefined) return "";
  if (typeof cell !== "string") return cell.figure;
  // A spreadsheet would run what begins like a formula.
  return `"${(/^(\s*[=+\-@]|[\t\r\n])/.test(cell) ? `'${cell}` : cell).replaceAll('"', '""')}"`;
}

/** A table for spreadsheets, in which users' text stays text. */
export function csvFile(rows: CsvCell[][]): Blob {
  return new Blob(["\ufeff", ...rows.map((row) => `${row.map(cellText).join(",")}\r\n`)], { type: "text/csv" });
}
