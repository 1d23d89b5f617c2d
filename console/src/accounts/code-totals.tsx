// An account's statement, summed by code.
import { get } from "../api/calls";
import { useRead } from "../api/read";
import type { Args, Schemas } from "../api/types";
import { Amount } from "../parts/amount";
import { Download } from "../parts/buttons";
import { Shown } from "../parts/shown";
import { type Column, Table } from "../parts/table";
import { Text } from "../parts/text";
import { codeOf, countText, plainAmount } from "../words/amounts";
import { csvFile } from "../words/csv";

const ROUTE = "/v1/ledgers/{ledger}/accounts/{id}/totals";
const CODES_MAX = 1000;

type Totals = Schemas["AccountTotals"];
type Question = Args<"get", typeof ROUTE>;

/** A page is empty while the server is still adding up a long statement. */
async function readTotals(question: Question, enough: number, signal?: AbortSignal): Promise<Totals> {
  let page = await get(ROUTE, question, { signal });
  const data = [...page.data];
  while (page.has_more && page.next_cursor && data.length < enough) {
    page = await get(ROUTE, { ledger: question.ledger, id: question.id, cursor: page.next_cursor }, { signal });
    data.push(...page.data);
  }
  return { ...page, data };
}

async function totalsFile(question: Question): Promise<Blob> {
  const { account, asset, from_date, until_date, data } = await readTotals(question, Infinity);
  const cells = (row: Schemas["CodeTotal"]) => [row.debits, row.credits, row.net].map((minor) => ({ numeric: plainAmount(minor, asset) }));
  return csvFile([
    ["ledger", "account", "from", "until", "code", "lines", "currency", "debits", "credits", "net"],
    ...data.map((row) => [question.ledger, account, from_date, until_date, row.code, { numeric: String(row.lines) }, codeOf(asset), ...cells(row)]),
  ]);
}

/** `version` changes with each line of the account. */
export function CodeTotals({ question, version }: { question: Question; version: string }) {
  const read = useRead((signal) => readTotals(question, CODES_MAX, signal), [question, version]);
  const name = `${["totals", question.ledger, question.id, question.from_date, question.until_date].filter(Boolean).join("-")}.csv`;
  return (
    <Shown read={read} doing="Calculating totals by code">
      {(totals) => {
        const column = (head: string, field: "debits" | "credits" | "net"): Column<Schemas["CodeTotal"]> => ({
          head,
          numeric: true,
          cell: (row) => <Amount of={row[field]} asset={totals.asset} bare />,
          foot: <Amount of={totals[field]} asset={totals.asset} bare />,
        });
        return (
          <>
            <Table
              caption={<>Totals by code <span class="lesser">(in {codeOf(totals.asset)})</span></>}
              rows={totals.data}
              empty="There are no lines to add up."
              columns={[
                { head: "Code", cell: ({ code }) => (code === null ? <span class="lesser">No code</span> : <Text>{code}</Text>), foot: "All codes" },
                { head: "Lines", numeric: true, cell: ({ lines }) => countText(lines) },
                column("Debits", "debits"),
                column("Credits", "credits"),
                column("Change of balance", "net"),
              ]}
            />
            {totals.has_more && <p class="lesser">Only the first {countText(totals.data.length)} codes are shown. The download has all of them.</p>}
            {totals.data.length > 0 && <Download name={name} file={() => totalsFile(question)}>Download totals</Download>}
          </>
        );
      }}
    </Shown>
  );
}
