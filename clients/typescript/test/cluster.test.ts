// Each typed call, at a real cluster. tests/integration/clients_test.py starts it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";

import { Client, type components, type LedgerEvent, ProblemError } from "paxledger";

const client = new Client({
  endpoints: (process.env.PAXLEDGER_ENDPOINTS ?? "").split(","),
  ca: readFileSync(process.env.PAXLEDGER_CA ?? ""),
  token: process.env.PAXLEDGER_API_KEY,
});
after(() => client.close());

/** A new ledger with the accounts `bank` and `alice`, who may not overdraw. */
async function books(id: string) {
  await client.request({ method: "POST", path: "/v1/ledgers", id, body: { id } });
  const ledger = client.ledger(id);
  await ledger.openAccount({ id: "bank", asset: "USD/2" });
  await ledger.openAccount({ id: "alice", asset: "USD/2", limit: "debits_must_not_exceed_credits", metadata: { tier: "gold" } });
  return ledger;
}

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const found: T[] = [];
  for await (const item of items) found.push(item);
  return found;
}

const IN = { debit_account: "bank", credit_account: "alice" };
const OUT = { debit_account: "alice", credit_account: "bank" };

test("the simplest transfer, in the types as they are generated", async () => {
  await books("plain");
  const body: components["schemas"]["NewTransfer"] = { ...IN, amount: "1" };
  assert.equal((await client.request({ method: "POST", path: "/v1/ledgers/plain/transfers", id: "one", body })).status, 201);
});

test("payments, holds and refunds", async () => {
  const ledger = await books("payments");
  const much = 2n ** 100n + 1n;
  const paid = await ledger.postTransfer({ ...IN, amount: much });
  assert.deepEqual([paid.status, paid.amount], ["posted", String(much)]);
  assert.equal((await ledger.postTransfer({ id: paid.id, ...IN, amount: String(much) })).replayed, true);
  await assert.rejects(ledger.postTransfer({ id: paid.id, ...IN, amount: 1n }), { status: 409, code: "idempotency_conflict" });
  await assert.rejects(ledger.postTransfer({ ...OUT, amount: much + 1n }), { name: "ProblemError", code: "insufficient_funds" });
  await ledger.postHold((await ledger.postTransfer({ ...OUT, amount: 10n, pending: true })).id, { amount: 7n });
  await ledger.voidHold((await ledger.postTransfer({ ...OUT, amount: 20n, pending: true })).id);
  const both = await ledger.postTransaction({ transfers: [{ ...OUT, amount: 100n }, { ...IN, amount: 50n }] });
  assert.equal((await ledger.readTransaction(both.id)).transfers.length, 2);
  const { consistencyToken } = await ledger.reverseTransfer(paid.id, { amount: 1n });
  assert.ok(consistencyToken);
  assert.equal((await ledger.readTransfer(paid.id)).refunded_amount, "1");
  const { balances } = await ledger.readAccount("alice", { consistency: "local" }, { after: consistencyToken });
  assert.equal(BigInt(balances.available), much - 58n);
  await assert.rejects(ledger.readAccount("no/such?one"), ProblemError);
});

test("an order is held, adjusted, captured and refunded as one", async () => {
  const ledger = await books("orders");
  await ledger.openAccount({ id: "fees", asset: "USD/2" });
  const legs = [{ ...IN, amount: 1000n }, { debit_account: "alice", credit_account: "fees", amount: 100n }];
  await ledger.postTransaction({ id: "order", reference: "cart-1", pending: true, transfers: legs });
  await ledger.adjustTransaction("order", { amount: 2000n, expected_amount: 1000n });
  await ledger.captureTransaction("order", { amount: 500n, final: false });
  await ledger.voidTransaction("order");
  await ledger.refundTransaction("order", { amount: 100n });
  const [order, ...related] = await all(ledger.transactions({ reference: "cart-1", related: true }));
  assert.deepEqual(order?.totals, [{ asset: "USD/2", total: "1000", held: "0", captured: "500", refunded: "100", refundable: "400" }]);
  assert.equal(related.length, 4);
  for (const id of ["first", "second"]) await ledger.postTransfer({ id, ...OUT, amount: 10n, pending: true });
  await ledger.adjustHold("first", { amount: 30n });
  const results = await ledger.resolveHolds([{ id: "a", capture: "first" }, { id: "b", void: "second" }]);
  assert.deepEqual(results.map(({ status }) => status), ["posted", "posted"]);
  assert.equal((await ledger.readAccount("alice")).balances.available, "330");
});

test("a chart opens accounts, and gives sums and reports", async () => {
  const ledger = await books("charts");
  const wallets = { match: "user:*", type: "liability", clears_within_hours: 1, open_on_first_credit: { asset: "USD/2", overdraft: 0n } } as const;
  await ledger.setChart({ classes: [{ match: "bank", type: "asset" }, { match: "alice", type: "revenue" }, wallets] }, { ifVersion: 0 });
  await assert.rejects(ledger.setChart({ classes: [] }, { ifVersion: 0 }), ProblemError);
  assert.equal((await ledger.readChart()).version, 1);
  for (const credit_account of ["user:1", "user:2", "alice"]) await ledger.postTransfer({ ...IN, credit_account, amount: 5n });
  const sums = await all(ledger.sums({ match: "user:*", group_by: "2", limit: 1 }));
  assert.deepEqual(sums.map((sum) => [sum.group, sum.credit_balances]), [["user:1", "5"], ["user:2", "5"]]);
  const { data, not_found } = await ledger.balances(["user:2", "bank", "nobody"]);
  assert.deepEqual([data.map((row) => row.balances.balance), not_found], [["5", "-15"], ["nobody"]]);
  assert.equal((await ledger.balanceSheet()).data[0]?.liabilities, "10");
  assert.equal((await ledger.incomeStatement()).data[0]?.net_income, "5");
  assert.equal((await all(ledger.unclearedAccounts())).length, 2);
});

test("a cancelled id books nothing, and a request that came first is returned", async () => {
  const ledger = await books("cancellations");
  await ledger.postTransfer({ id: "first", ...IN, amount: 3n });
  await ledger.postTransaction({ id: "both", transfers: [{ ...IN, amount: 10n }, { ...IN, amount: 20n }] });
  assert.deepEqual([(await ledger.cancelTransfer("first")).status, (await ledger.cancelTransaction("both")).status], ["posted", "posted"]);
  for (const attempt of ["first", "second"]) {
    assert.deepEqual([(await ledger.cancelTransfer("late")).status, (await ledger.cancelTransaction("order")).status], ["cancelled", "cancelled"], attempt);
  }
  assert.equal((await ledger.readTransfer("late")).status, "cancelled");
  await assert.rejects(ledger.postTransfer({ id: "late", ...IN, amount: 100n }), { code: "idempotency_conflict", recorded: true });
  await assert.rejects(ledger.postTransaction({ id: "order", transfers: [{ ...IN, amount: 100n }] }), { code: "idempotency_conflict" });
  await assert.rejects(ledger.postTransfer({ ...OUT, amount: 34n }), { code: "insufficient_funds", recorded: true });
  assert.equal((await ledger.readAccount("alice", { consistency: "snapshot" })).balances.balance, "33");
});

test("a batch, pages and events", async () => {
  const ledger = await books("pages");
  const results = await ledger.postTransfers([1n, 2n, 0n, 3n, 4n, 5n].map((amount) => ({ ...IN, amount, code: "gift" })));
  assert.deepEqual(results.map(({ status }) => status), ["posted", "posted", "invalid", "posted", "posted", "posted"]);
  assert.deepEqual((await all(ledger.accounts({ limit: 1 }))).map(({ id }) => id), ["alice", "bank"]);
  assert.equal((await all(ledger.transfers({ code: "gift", limit: 2 }))).length, 5);
  assert.deepEqual((await all(ledger.postings("alice", { order: "newest_first", limit: 2 }))).map(({ balance }) => balance)[0], "15");

  const seen: LedgerEvent[] = [];
  let stored: string | undefined;
  for await (const { events, cursor } of ledger.events({ limit: 2 })) {
    seen.push(...events);
    stored = cursor;
    if (seen.length === 5) break;
  }
  const ending = new AbortController();
  const later = ledger.events({ cursor: stored }, { signal: ending.signal });
  const [next, last] = await Promise.all([later.next(), ledger.postTransfer({ ...IN, amount: 6n })]);
  assert.ok(next.done === false);
  assert.deepEqual(next.value.events.map(({ type, transaction }) => [type, transaction?.id]), [["payment", last.id]]);
  const waiting = later.next();
  ending.abort();
  assert.equal((await waiting).done, true);
});
