import assert from "node:assert/strict";
import { test } from "node:test";
import { source } from "./source.js";

const { isItemSettled, isSettled } = await source("api/outcomes.ts");

test("an invalid item is final only if no earlier attempt may have booked it", () => {
  const settled = (unsure) => ["posted", "refused", "invalid", "aborted", "in_doubt"].filter((status) => isItemSettled({ status }, unsure));
  assert.deepEqual(settled(false), ["posted", "refused", "invalid"]);
  assert.deepEqual(settled(true), ["posted", "refused"]);
  assert.equal(isItemSettled(undefined, false), false);
});

test("a batch of accounts is not settled while one of them may be open", () => {
  const settled = (status, unsure) => isSettled("/v1/ledgers/main/accounts/batch", { data: [{ status: "opened" }, { status }] }, unsure);
  assert.deepEqual([settled("exists", true), settled("aborted", false), settled("aborted", true), settled("in_doubt", false)], [true, true, false, false]);
  assert.equal(isSettled("/v1/ledgers/main/accounts/batch", { status: "ok" }, false), false);
});

test("a change of annotations is settled by its version", () => {
  const settled = (body) => isSettled("/v1/ledgers/main/transactions/ride/annotations", body, true);
  assert.deepEqual([settled({ transaction_id: "ride", version: 0 }), settled({ id: "ride", status: "in_doubt" }), settled({})], [true, false, false]);
});
