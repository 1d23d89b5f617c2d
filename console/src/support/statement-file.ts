import { allRows, get } from "../api/calls";
import { asProblem } from "../api/problem";
import { noteOf } from "../transactions/events";
import { codeOf, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";

/** The lines of the account `id` as CSV. */
export async function statementFile(ledger: string, id: string, asset: string, filters: { from_date?: string; until_date?: string; settlement?: string }): Promise<Blob> {
  const readAll = () => allRows((cursor) => get("/v1/ledgers/{ledger}/accounts/{id}/postings", { ledger, id, ...filters, limit: 1000, cursor }));
  // A change of the ledger's calendar ends the cursor, because the pages so far have the old days.
  const lines = await readAll().catch((thrown) => {
    if (asProblem(thrown).status !== 410) throw thrown;
    return readAll();
  });
  const amountCell = (minor: string) => ({ numeric: plainAmount(minor, asset) });
  return csvFile([
    ["ledger", "account", "day", "booked (UTC)", "payment", "other account", "code", "reference", "currency", "debit", "credit", "balance", "type", "name", "settlement"],
    ...lines.map((line) => [
      ledger, id, line.date ?? line.effective_date, line.committed_at, line.transfer_id, line.counterpart, noteOf(line, "code"), noteOf(line, "reference"), codeOf(asset),
      line.side === "debit" ? amountCell(line.amount) : null, line.side === "credit" ? amountCell(line.amount) : null, amountCell(line.balance), line.type,
      line.name, line.settlement,
    ]),
  ]);
}
