// Uses the client that generated_client_test.py generates into ./api. Usage: node program.js URL KEY
import { deepStrictEqual } from "node:assert";
import { AccountsService, OpenAPI, TransfersService } from "./api";

const ledger = "shop";
const ids = (page: { data: { id: string }[] }): string[] => page.data.map((item) => item.id);

async function main(): Promise<void> {
  [OpenAPI.BASE, OpenAPI.TOKEN] = process.argv.slice(2);
  const sales = ["sale-a", "sale-b", "sale-c"];
  for (const id of sales) {
    const metadata = { region: id === "sale-b" ? "west" : "east & more" };
    await TransfersService.postTransfer({ ledger, requestBody: { id, debit_account: "till", credit_account: "safe", amount: "250", metadata } });
  }
  deepStrictEqual((await AccountsService.readAccount({ ledger, id: "safe" })).balances?.balance, "750");

  const seen: (string | undefined)[] = [];
  let cursor: string | undefined;
  while (seen.length < sales.length) {
    const page = await TransfersService.listEvents({ ledger, cursor, limit: 1, wait: 5 });
    seen.push(...page.data.map((event) => ("transaction" in event ? event.transaction?.id : undefined)));
    cursor = page.next_cursor;
  }
  deepStrictEqual(seen, sales);

  const first = await TransfersService.listTransfers({ ledger, metadata: { region: "east & more" }, limit: 1 });
  deepStrictEqual(ids(first), ["sale-c"]);
  deepStrictEqual(ids(await TransfersService.listTransfers({ ledger, cursor: first.next_cursor ?? "" })), ["sale-a"]);
  deepStrictEqual(ids(await AccountsService.listAccounts({ ledger, metadata: { region: "north" } })), ["till"]);

  await TransfersService.changeAnnotations({ ledger, id: "sale-b", requestBody: { annotations: { receipt: "R-12" } } });
  deepStrictEqual(ids(await TransfersService.listTransactions({ ledger, annotations: { receipt: "R-12" } })), ["sale-b"]);
}

void main();
