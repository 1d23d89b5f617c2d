// Posts COUNT transfers of 1 from `bank` to ACCOUNT in one batch, and prints the status of each as JSON. For tests/integration/clients_test.py.
// usage: node batch.js ACCOUNT COUNT SECONDS
import { readFileSync } from "node:fs";

import { Client } from "paxledger";

const [account = "", count, seconds] = process.argv.slice(2);
const client = new Client({
  endpoints: (process.env.PAXLEDGER_ENDPOINTS ?? "").split(","),
  ca: readFileSync(process.env.PAXLEDGER_CA ?? ""),
  token: process.env.PAXLEDGER_API_KEY,
  timeoutMs: 1000 * Number(seconds),
});
const transfers = Array.from({ length: Number(count) }, (_, n) => ({ id: `${account}-${n}`, debit_account: "bank", credit_account: account, amount: 1n }));
console.log(JSON.stringify((await client.ledger().postTransfers(transfers)).map(({ status }) => status)));
client.close();
