// What each kind of write reports after an attempt that may have been booked. tests/integration/clients_test.py runs it.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";

import { type Client, type ClientOptions, NotDoneError, OutcomeUnknownError, ProblemError } from "paxledger";

import { connect, door, PAYMENT, type Said } from "./scripted.js";

const TRANSFERS = "/v1/ledgers/main/transfers";
const page = (status: number): Said => [status, "<h1>Proxy</h1>", { "Content-Type": "text/html" }];
const problem = (status: number, code: string, more = {}, headers = {}): Said => [status, { code, retryable: false, ...more }, headers];
const items = (...statuses: string[]): Said => [200, { data: statuses.map((status) => ({ status, errors: status === "invalid" ? [] : undefined })) }];
const POSTED: Said = [200, { id: "pay", status: "posted" }];

/** A client of one endpoint that gives these responses in order, and the last one from then on. */
async function scripted(t: TestContext, script: Said[], options: Partial<ClientOptions> = {}) {
  const only = await door(t, ({ url }) => (url === "/readyz" ? [200, {}] : ((script.length > 1 ? script.shift() : script[0]) as Said)));
  return { client: connect(t, { endpoints: [only.url], ...options }), seen: only.seen };
}

const WRITES: Record<string, (client: Client) => Promise<unknown>> = {
  openAccount: (client) => client.ledger().openAccount({ id: "alice", asset: "USD/2" }),
  postTransfer: (client) => client.ledger().postTransfer(PAYMENT),
  postTransaction: (client) => client.ledger().postTransaction({ transfers: [PAYMENT] }),
  postHold: (client) => client.ledger().postHold("hold"),
  voidHold: (client) => client.ledger().voidHold("hold"),
  reverseTransfer: (client) => client.ledger().reverseTransfer("pay"),
  cancelTransfer: (client) => client.ledger().cancelTransfer("pay"),
  cancelTransaction: (client) => client.ledger().cancelTransaction("pay"),
  "request POST": (client) => client.request({ method: "POST", path: TRANSFERS, id: "pay", body: PAYMENT }),
  "request PATCH": (client) => client.request({ method: "PATCH", path: "/v1/ledgers/main/accounts/alice", body: {} }),
  "request DELETE": (client) => client.request({ method: "DELETE", path: "/v1/ledgers/main/webhooks/shop" }),
};

for (const [name, write] of Object.entries(WRITES)) {
  test(`${name}: after a lost response, only a recorded outcome ends the call`, async (t) => {
    const unrecorded = [page(404), page(408), page(302), page(200), problem(400, "invalid_field"), problem(403, "forbidden"), problem(422, "not_posted")];
    await Promise.all(unrecorded.map(async (said) => assert.rejects(write((await scripted(t, ["hang up", said])).client), OutcomeUnknownError)));
    const recorded = [
      problem(422, "insufficient_funds", { recorded: true }),
      problem(409, "already_resolved", {}, { "Idempotent-Replayed": "true" }),
      problem(409, "idempotency_conflict"),
      problem(409, "account_exists_with_other_fields"),
    ];
    for (const said of recorded) await assert.rejects(write((await scripted(t, ["hang up", said])).client), { name: "ProblemError", recorded: true });
    await write((await scripted(t, ["hang up", page(404), POSTED])).client);
  });
}

test("a rejection of the first attempt is final, and says that it is not recorded", async (t) => {
  const { client, seen } = await scripted(t, [problem(403, "forbidden")]);
  await assert.rejects(client.ledger().postTransfer(PAYMENT), { name: "ProblemError", recorded: false });
  assert.equal(seen.length, 1);
});

test("a call that repeats an unknown one starts as unsure", async (t) => {
  const ledger = (await scripted(t, [problem(403, "forbidden")])).client.ledger();
  await assert.rejects(ledger.postTransfer({ ...PAYMENT, id: "pay" }, { unsure: true }), OutcomeUnknownError);
  const batches = (await scripted(t, [items("invalid", "posted")])).client.ledger();
  const repeated = ["a", "b"].map((id) => ({ ...PAYMENT, id }));
  assert.deepEqual((await batches.postTransfers(repeated, { unsure: true })).map(({ status }) => status), ["in_doubt", "posted"]);
});

test("a cancellation is repeated until it has an outcome", async (t) => {
  const cancelled = { id: "pay/1", status: "cancelled" };
  const { client, seen } = await scripted(t, [[202, { id: "pay/1", status: "in_doubt" }], problem(503, "unavailable", { retryable: true }), [200, cancelled]]);
  assert.deepEqual(await client.ledger().cancelTransfer("pay/1"), cancelled);
  const sent = [`${TRANSFERS}/pay%2F1/cancel`, "{}", undefined];
  assert.deepEqual(seen.map(({ url, body, headers }) => [url, body, headers["idempotency-key"]]), [sent, sent, sent]);
  await assert.rejects((await scripted(t, [page(502)])).client.ledger().cancelTransaction("order"), { name: "OutcomeUnknownError", id: "order" });
});

test("an unknown outcome has the last rejection as its cause", async (t) => {
  const { client } = await scripted(t, [page(504), problem(409, "approval_needed")]);
  const error = await client.ledger().reverseTransfer("pay", { id: "refund" }).catch((thrown: unknown) => thrown);
  assert.ok(error instanceof OutcomeUnknownError && error.cause instanceof ProblemError);
  assert.deepEqual([error.id, error.cause.code], ["refund", "approval_needed"]);
});

test("a 2xx that is not from the API is no outcome", async (t) => {
  for (const said of [page(200), [200, ""], [200, null], [200, { status: "ok" }], [202, { id: "pay" }]] as Said[]) {
    const { client } = await scripted(t, [said], { timeoutMs: 1000 });
    const [, , [item]] = await Promise.all([
      assert.rejects(client.ledger().postTransfer(PAYMENT), OutcomeUnknownError),
      assert.rejects(client.request({ method: "POST", path: TRANSFERS, body: PAYMENT }), OutcomeUnknownError),
      client.ledger().postTransfers([PAYMENT]),
    ]);
    assert.equal(item?.status, "in_doubt");
  }
});

test("a typed read does not return a proxy's page as its result", async (t) => {
  const { client } = await scripted(t, [page(200), POSTED]);
  assert.equal((await client.ledger().readTransfer("pay")).status, "posted");
  await assert.rejects((await scripted(t, [page(200)])).client.ledger().readTransfer("pay"), NotDoneError);
  assert.equal((await (await scripted(t, [page(200)])).client.request({ method: "GET", path: "/docs" })).body, "<h1>Proxy</h1>");
});

test("a dry run books nothing, so its decline is final after a lost response", async (t) => {
  const { client } = await scripted(t, ["hang up", problem(422, "insufficient_funds")]);
  await assert.rejects(client.request({ method: "POST", path: TRANSFERS, query: { dry_run: true }, id: "pay", body: PAYMENT }), ProblemError);
});

test("a token that cannot be sent does not hide an earlier attempt", async (t) => {
  const tokens = ["key"];
  const { client } = await scripted(t, ["hang up"], { token: () => tokens.shift() ?? "two\nlines" });
  await assert.rejects(client.ledger().postTransfer(PAYMENT), OutcomeUnknownError);
});

test("after a lost response, aborted and invalid items of a batch are in doubt", async (t) => {
  const { client, seen } = await scripted(t, ["hang up", items("posted", "aborted", "invalid", "refused"), problem(403, "forbidden")]);
  const results = await client.ledger().postTransfers([PAYMENT, PAYMENT, PAYMENT, PAYMENT]);
  assert.deepEqual(results.map(({ status }) => status), ["posted", "in_doubt", "in_doubt", "refused"]);
  const resent = (JSON.parse(seen[2]?.body ?? "") as { transfers: { id: string }[] }).transfers.map(({ id }) => id);
  assert.deepEqual(resent, [results[1]?.id], "an invalid item is not sent again");
});

test("an item that was in doubt stays so when it is invalid later, and keeps its recovery token", async (t) => {
  const first: Said = [200, { data: [{ status: "in_doubt", recovery: "r1" }, { status: "aborted" }, { status: "in_doubt", recovery: "r3" }] }];
  const { client } = await scripted(t, [first, items("invalid", "invalid", "aborted"), page(502)]);
  const results = await client.ledger().postTransfers([PAYMENT, PAYMENT, PAYMENT]);
  assert.deepEqual(results.map(({ status, recovery }) => [status, recovery]), [["in_doubt", "r1"], ["invalid", undefined], ["in_doubt", "r3"]]);
});

test("a batch that is rejected after a lost response is in doubt", async (t) => {
  for (const said of [page(404), problem(400, "malformed_request")]) {
    const results = await (await scripted(t, ["hang up", said])).client.ledger().postTransfers([PAYMENT, PAYMENT]);
    assert.deepEqual(results.map(({ status }) => status), ["in_doubt", "in_doubt"]);
  }
});

test("client.request applies the same rule to the items of a batch", async (t) => {
  const { client } = await scripted(t, ["hang up", items("opened", "aborted", "invalid")]);
  const { body } = await client.request<{ data: { status: string }[] }>({ method: "POST", path: "/v1/ledgers/main/accounts/batch", id: "k", body: {} });
  assert.deepEqual(body.data.map(({ status }) => status), ["opened", "in_doubt", "in_doubt"]);
});
