// Responses that pages must show correctly: other ledgers' transfers, cancelled ids, snapshot reads, huge sums and expired cursors.
import assert from "node:assert/strict";
import { button, check, downloaded, sees, visit, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const problem = (route, status, code) => route.fulfill({ status, json: { code, retryable: false } });

/** Passes the requests that match on, and lets `change` edit the JSON of each response. */
const edit = (page, pattern, change) =>
  page.route(pattern, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: change(await response.json()) });
  });

const walk = walks({
  async prepare(cluster) {
    await cluster.must("POST", "/v1/ledgers", { id: "branch" });
    await cluster.must("POST", "/v1/ledgers/branch/accounts", { id: "till", asset: "EUR/2" });
    for (const id of ["alice", "shop"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/2" });
    // Two payments have the id "twin", one in each ledger.
    const toShop = { credit_account: "shop", reference: "twins", effective_date: "2025-12-01" };
    await cluster.must("POST", `${MAIN}/transfers`, { ...toShop, id: "twin", debit_account: "alice", amount: "100" });
    await cluster.must("POST", "/v1/ledgers/branch/transfers", { ...toShop, id: "twin", debit_account: "till", credit_ledger: "main", amount: "700" });
    await cluster.must("POST", `${MAIN}/transfers`, { id: "held", debit_account: "alice", credit_account: "shop", amount: "5", pending: true });
  },
});

walk("a payment of another ledger is linked and refunded there", async ({ cluster, open }) => {
  const page = await open("sam", "#/main/accounts");
  const targets = async () => (await page.getByRole("link", { name: /^twin/ }).evaluateAll((links) => links.map((link) => link.hash))).sort();

  await visit(page, "#/main/search?q=twins");
  await sees(page, "2 payments in main match");
  assert.deepEqual(await targets(), ["#/branch/payment/twin", "#/main/payment/twin"]);
  await visit(page, "#/main/search?q=twins&all=1");
  await sees(page, "2 payments in your ledgers match");
  await visit(page, "#/main/account/shop");
  await sees(page, "twin in branch");
  assert.deepEqual(await targets(), ["#/branch/payment/twin", "#/main/payment/twin"]);

  await page.getByRole("link", { name: "twin in branch" }).click();
  await button(page, /^Refund up to 7.00/).click();
  await sees(page.locator(".preview"), "7.00 EUR will move");
  await page.locator("form.panel button.primary").click();
  await sees(page, "The full amount was refunded.");
  assert.ok((await cluster.must("GET", "/v1/ledgers/branch/transfers/twin")).reversed_by);
  assert.equal((await cluster.must("GET", `${MAIN}/transfers/twin`)).reversed_by, undefined);
});

walk("a cancelled id says that nothing was booked, and offers no refund", async ({ cluster, open }) => {
  const page = await open("sam", "#/main/accounts");
  await cluster.must("POST", `${MAIN}/transfers/never/cancel`, {});
  await visit(page, "#/main/search?q=never");
  assert.doesNotMatch(await sees(page, "never Cancelled"), /unknown amount/);
  await page.getByRole("link", { name: "never" }).click();
  assert.doesNotMatch(await sees(page, "Cancelled No money moved. This ID was cancelled"), /Refund|part of a transaction/);
  await check(page, "cancelled");
});

walk("an account is read as a snapshot, and without the parameter at a node that rejects it", async ({ open }) => {
  const page = await open("rita", "#/main/accounts");
  const asked = new Set();
  await page.route(/consistency=snapshot/, (route) => {
    asked.add(new URL(route.request().url()).pathname.replace(`${MAIN}/accounts/`, ""));
    return problem(route, 400, "invalid_field");
  });
  await visit(page, "#/main/account/alice");
  await sees(page, /0\.05 EUR is reserved.*held shop/);
  await visit(page, "#/main/account/alice?from=2025-12-01");
  await sees(page, "alice was overdrawn by 1.00 EUR at the end of 1 Dec 2025.");
  assert.deepEqual([...asked].sort(), ["alice", "alice/balance", "alice/holds"]);
});

walk("a trial balance shows every digit of a sum above 2^128", async ({ open }) => {
  const page = await open("fiona", "#/main/accounts");
  const huge = String(2n ** 130n + 1n);
  await edit(page, "**/trial-balance?*", (sums) => ({ ...sums, data: sums.data.map((sum) => ({ ...sum, debits_posted: huge, credits_posted: huge })) }));
  await visit(page, "#/main/month");
  await sees(page, "13 611 294 676 837 538 538 534 984 297 270 728 458.25 EUR");
  await check(page, "huge-sums");
});

walk("a statement by day starts again when its cursor has expired", async ({ open }) => {
  const page = await open("rita", "#/main/accounts");
  let firstPages = 0;
  await edit(page, "**/postings?*", (list) => (++firstPages <= 3 ? { ...list, has_more: true, next_cursor: "old" } : list));
  await page.route("**/postings?*cursor=old*", (route) => problem(route, 410, "cursor_expired"));
  await visit(page, "#/main/account/alice?from=2025-12-01");
  await button(page, "Next").click();
  await sees(page, "This page of results has expired.");
  await button(page, "First page").click();
  await sees(page, /1 Dec 2025 .* twin shop/);
  const { text } = await downloaded(page, "Download statement");
  assert.deepEqual([firstPages, text.trim().split("\r\n").length], [4, 2]);
});
