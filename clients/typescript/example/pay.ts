// Posts a payment for each line "DEBIT CREDIT AMOUNT [ID]" of its input, and prints its id and what became of it.
// usage: PAXLEDGER_ENDPOINTS=URL,... PAXLEDGER_CA=FILE PAXLEDGER_API_KEY=KEY [PAXLEDGER_LEDGER=main] node pay.js [SECONDS FOR EACH]
import { createInterface } from "node:readline";

import { Client, DeclinedError, NotDoneError, OutcomeUnknownError, ProblemError } from "paxledger";

const client = Client.fromEnv({ timeoutMs: 1000 * Number(process.argv[2] ?? 30) });
const ledger = client.ledger();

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
    console.error(error instanceof DeclinedError ? "declined:" : error instanceof ProblemError ? "rejected:" : "", error.message);
  }
}
client.close();
