// Posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and what became of it.
// usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] node pay.js [SECONDS FOR EACH]
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";

import { Client, NotDoneError, OutcomeUnknownError, ProblemError } from "paxledger";

const { PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, PAXLEDGER_API_KEY } = process.env;
if (PAXLEDGER_ENDPOINTS === undefined || PAXLEDGER_CA === undefined || PAXLEDGER_API_KEY === undefined) {
  console.error("set PAXLEDGER_ENDPOINTS, PAXLEDGER_CA and PAXLEDGER_API_KEY");
  process.exit(2);
}
const client = new Client({
  endpoints: PAXLEDGER_ENDPOINTS.split(","),
  ca: readFileSync(PAXLEDGER_CA),
  token: PAXLEDGER_API_KEY,
  timeoutMs: 1000 * Number(process.argv[2] ?? 30),
});
const ledger = client.ledger(process.env.PAXLEDGER_LEDGER ?? "main");

for await (const line of createInterface({ input: process.stdin })) {
  const [debit = "", credit = "", amount = "", id] = line.trim().split(/\s+/);
  try {
    const transfer = await ledger.postTransfer({ id, debit_account: debit, credit_account: credit, amount: BigInt(amount) });
    console.log(transfer.id, transfer.status);
  } catch (error) {
    if (error instanceof ProblemError) console.log(error.id, "refused", error.code);
    else if (error instanceof OutcomeUnknownError) console.log(error.id, "unknown"); // give the line again, with this id
    else if (error instanceof NotDoneError) console.log(error.id, "not_done");
    else throw error;
    console.error(error.message);
  }
}
client.close();
