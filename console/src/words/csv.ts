/** A cell that the console wrote itself and a spreadsheet may reckon with, such as `plainAmount`'s. */
export interface NumericCell {
  numeric: string;
}

export type CsvCell = string | NumericCell | null | undefined;

// A spreadsheet would run what begins like a formula. One that splits at another sign than the comma heeds no quotes, and begins a cell there.
const FORMULA = /^(?=[\s'"]*[\t\r\n])|(?<=^|[,;|\t\r\n])(?=(?:(?![\t\r\n])[\s\p{C}'"])*[=+\-@＝＋－＠﹦﹢﹣﹫])/gu;

function cellText(cell: CsvCell): string {
  if (cell === null || cell === undefined) return "";
  if (typeof cell !== "string") return cell.numeric;
  return `"${cell.replace(FORMULA, "'").replaceAll('"', '""')}"`;
}

/** A table for spreadsheets, in which users' text stays text. */
export function csvFile(rows: CsvCell[][]): Blob {
  return new Blob(["\ufeff", ...rows.map((row) => `${row.map(cellText).join(",")}\r\n`)], { type: "text/csv" });
}
