// What only this client does, at doors that answer as a test says. tests/integration/clients_test.py runs it, and has the cases of all clients.
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { NotDoneError, OutcomeUnknownError, verifyWebhook, WebhookError } from "paxledger";

import { connect, door, PAYMENT, type Said } from "./scripted.js";

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await condition()); ++tries) {
    assert.ok(tries < 1000, "not within 20 s");
    await sleep(20);
  }
}

const posted = (headers?: Record<string, string>): Said => [201, { id: "pay", status: "posted" }, headers];
const unavailable: Said = [503, { code: "unavailable", retryable: true }];

test("a number that may be rounded is not sent", async (t) => {
  const only = await door(t, () => posted());
  const ledger = connect(t, { endpoints: [only.url] }).ledger();
  // @ts-expect-error an amount is no number
  await assert.rejects(ledger.postTransfer({ ...PAYMENT, amount: 2 ** 53 + 1 }), RangeError);
  // @ts-expect-error as null it would post all that is held
  await assert.rejects(ledger.postHold("hold", { amount: NaN }), RangeError);
  assert.equal(only.seen.length, 0);
});

test("it finds the doors, prefers its data centre, and names its books", async (t) => {
  const near = await door(t, () => posted());
  const seed = await door(t, ({ url }) => (url === "/v1/doors" ? [200, list] : posted({ "Doors-Version": String(list.version) })));
  const listed = (url: string, centre: string) => ({ url, data_centre: centre, state: "active" });
  const list = { books: "b1", version: 1, data: [listed(seed.url, "dc1"), listed(near.url, "dc2"), listed("http://127.0.0.1:1", "dc2")] };
  const client = connect(t, { endpoints: [seed.url], dataCentre: "dc2" });
  await client.ledger().postTransfer(PAYMENT);
  await until(() => client.endpoints.length > 1);
  assert.deepEqual(client.endpoints, [seed.url, near.url]);
  await client.ledger().postTransfer(PAYMENT, { after: "t1" });
  assert.deepEqual(near.seen.map(({ headers }) => [headers["books-id"], headers["consistency-token"]]), [["b1", "t1"]]);
});

test("a door that failed gets no payment until it is ready", async (t) => {
  let ready = false;
  let probes = 0;
  const first = await door(t, ({ url }) => {
    if (url === "/readyz") probes += 1;
    return ready ? posted() : unavailable;
  });
  const second = await door(t, () => posted());
  const ledger = connect(t, { endpoints: [first.url, second.url] }).ledger();
  await until(async () => (await ledger.postTransfer(PAYMENT)) && probes >= 2);
  assert.equal(first.seen.length, 1);
  ready = true;
  await until(async () => (await ledger.postTransfer(PAYMENT)) && first.seen.length > 1);
});

test("what the Admission-Level refuses is not sent", async (t) => {
  t.mock.method(Math, "random", () => 0.5); // so that none goes as a probe
  let level = "";
  const only = await door(t, () => posted({ "Admission-Level": level }));
  const text = "pay-0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWX";
  // The lots of its beginnings, by libxxhash.
  for (const [length, lot] of [[1, 111], [3, 19], [4, 35], [7, 92], [8, 61], [13, 45], [31, 98], [32, 30], [33, 78], [47, 48], [64, 70]]) {
    const ledger = connect(t, { endpoints: [only.url] }).ledger();
    const payment = { ...PAYMENT, id: text.slice(0, length) };
    level = `1.${lot};ttl=60`;
    await ledger.postTransfer(payment);
    level = `1.${lot - 1};ttl=60`;
    await ledger.postTransfer(payment);
    const before = only.seen.length;
    await assert.rejects(ledger.postTransfer(payment, { timeoutMs: 50 }), NotDoneError);
    assert.equal(only.seen.length, before);
    await ledger.voidHold("hold");
  }
});

test("an empty budget holds retries back", async (t) => {
  const only = await door(t, () => unavailable);
  const ledger = connect(t, { endpoints: [only.url], retries: { burst: 3, perSecond: 0.001, perAnswer: 0 } }).ledger();
  await Promise.all(Array.from({ length: 10 }, () => assert.rejects(ledger.postTransfer(PAYMENT), NotDoneError)));
  assert.equal(only.seen.length, 13);
});

test("a POST without an id is sent once", async (t) => {
  const only = await door(t, () => "hang up");
  await assert.rejects(connect(t, { endpoints: [only.url] }).request({ method: "POST", path: "/v1/ledgers", body: {} }), OutcomeUnknownError);
  assert.equal(only.seen.length, 1);
});

test("a call that is ended, or loses its token, after it was sent is unknown", async (t) => {
  const ending = new AbortController();
  const only = await door(t, () => (ending.abort(), "hang up"));
  await assert.rejects(connect(t, { endpoints: [only.url] }).ledger().postTransfer(PAYMENT, { signal: ending.signal }), OutcomeUnknownError);
  const token = () => (only.seen.length < 2 ? "key" : Promise.reject(new Error("the issuer is away")));
  await assert.rejects(connect(t, { endpoints: [only.url], token, timeoutMs: 1000 }).ledger().postTransfer(PAYMENT), OutcomeUnknownError);
});

test("of a batch only what has no outcome is sent again, and what is in doubt stays so", async (t) => {
  const script = [["posted", "in_doubt", "aborted", "refused"], ["aborted", "posted"]];
  const only = await door(t, () => {
    const statuses = script.shift();
    return statuses === undefined ? [401, { code: "unauthenticated" }] : [200, { data: statuses.map((status) => ({ status })) }];
  });
  const results = await connect(t, { endpoints: [only.url] }).ledger().postTransfers([PAYMENT, PAYMENT, PAYMENT, PAYMENT]);
  assert.deepEqual(results.map(({ status }) => status), ["posted", "in_doubt", "posted", "refused"]);
  const ids = results.map(({ id }) => id);
  const sent = only.seen.map(({ body }) => (JSON.parse(body) as { transfers: { id: string }[] }).transfers.map(({ id }) => id));
  assert.deepEqual(sent, [ids, ids.slice(1, 3), ids.slice(1, 2)]);
});

test("a webhook is taken only with its signature, and in time", () => {
  // The example of Standard Webhooks.
  const secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  const body = '{"test": 2432232314}';
  const signature = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
  const headers = { "webhook-id": "msg_p5jXN8AQM9LWM0D4loKWxJek", "Webhook-Timestamp": "1614265330", "webhook-signature": signature };
  const at = (seconds: number) => ({ now: new Date((1614265330 + seconds) * 1000) });
  assert.deepEqual(verifyWebhook(secret, headers, body, at(300)), { test: 2432232314 });
  verifyWebhook(secret, { ...headers, "webhook-signature": `v1,b3RoZXI= ${signature}` }, Buffer.from(body), at(0));
  for (const seconds of [301, -301]) assert.throws(() => verifyWebhook(secret, headers, body, at(seconds)), WebhookError);
  assert.throws(() => verifyWebhook(secret, headers, `${body} `, at(0)), WebhookError);
  for (const change of [{ "webhook-id": "msg_other" }, { "Webhook-Timestamp": "1614265331" }, { "webhook-signature": undefined }]) {
    assert.throws(() => verifyWebhook(secret, { ...headers, ...change }, body, at(0)), WebhookError);
  }
  const unkeyed = createHmac("sha256", "").update(`${headers["webhook-id"]}.1614265330.${body}`).digest("base64");
  assert.throws(() => verifyWebhook("whsec_", { ...headers, "webhook-signature": `v1,${unkeyed}` }, body, at(0)), TypeError);
});
