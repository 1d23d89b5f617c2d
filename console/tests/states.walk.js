// Every page in its empty, full and error states. The full ledger is the demo, with a closed period. Its sources need one shard, so a smaller ledger is spread.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { unreachableControls } from "./keyboard.js";
import { closePeriod, dayOf, fillSamples, SAMPLES_CONFIG } from "./samples.js";
import { cellsOf, check, sees, until, visit, walks } from "./walk.js";

const EMPTY = {
  overview: "No payments yet in main.",
  transactions: "Enter an account to list its transactions.",
  "transaction/nothing": "Transaction “nothing” was not found in main.",
  search: "No payments yet in main.",
  "search?q=ann": "No results in main for “ann”.",
  "payment/nothing": "Payment “nothing” was not found in main.",
  accounts: "No accounts yet in main.",
  "account/nobody": "Account “nobody” was not found in main.",
  waiting: "No requests in main need your review.",
  "waiting/nothing": "Approval request not found in main.",
  "balance-sheet": "main has no chart of accounts.",
  "income-statement": "main has no chart of accounts.",
  "report-accounts/bank:*": "has no class “bank:*”.",
  "income-accounts/revenue:*?from=2026-01-01": "has no class “revenue:*”.",
  month: "No accounts yet.",
  "period/2026-01-31": "No closed period ends on this date.",
  "journal-entry": "Post a journal entry in main",
  import: "Import payments",
  reconcile: "No reconciliations yet.",
  "reconcile/nothing": "Reconciliation not found.",
  "reconcile-settings/nobody": "Account “nobody” was not found in main.",
  now: "dc3",
  ledgers: "1 active ledger.",
  safety: "Run an audit",
  "report/nothing": "Audit report not found.",
  changes: "No settings have been changed.",
  access: "No entries yet.",
  "runbook/nothing": "Alerts and how to resolve them",
  keys: "No API keys yet.",
  webhooks: "No webhooks yet.",
  "webhook/nothing": "Webhook “nothing” was not found in main.",
  events: "No events",
};

function assertEveryPage(pages) {
  const lists = ["support", "finance", "operations", "developers"].map((group) => readFileSync(new URL(`../src/${group}/pages.ts`, import.meta.url), "utf8"));
  const declared = [...lists.join().matchAll(/name: "([\w-]+)"/g)].map(([, name]) => name);
  assert.deepEqual(new Set(Object.keys(pages).map((address) => address.split(/[/?]/)[0])), new Set(declared));
}

async function look(page, state, ledger, address, texts) {
  // The page before may show the same texts.
  await visit(page, `#/${ledger}/nowhere`);
  await sees(page, "Page not found.");
  await visit(page, `#/${ledger}/${address}`);
  for (const text of texts) await sees(page.locator("main"), text);
  await page.locator("main .loading").first().waitFor({ state: "detached" });
  await check(page, `${state}-${address.replace(/[/?].*/, "-one")}`);
  return page.locator("main").innerText();
}

const walk = walks({ config: SAMPLES_CONFIG });
let full;

walk("the keyboard check finds a control that Tab skips", async ({ open }) => {
  const page = await open("rita", "#/main/accounts");
  await page.getByRole("link", { name: "the API" }).evaluate((link) => (link.tabIndex = -1));
  assert.deepEqual(await unreachableControls(page), ['<a href="docs" tabindex="-1">the API</a>']);
});

walk("in a new cluster, each page says what is missing", async ({ open }) => {
  assertEveryPage(EMPTY);
  const page = await open("root");
  for (const [address, text] of Object.entries(EMPTY)) await look(page, "empty", "main", address, [text]);
});

walk("each page shows its data", async ({ cluster, open }) => {
  full = await fillSamples(cluster, 35);
  Object.assign(full, await closePeriod(cluster));
  assertEveryPage(full);
  const page = await open("root");
  for (const [address, texts] of Object.entries(full)) assert.doesNotMatch(await look(page, "full", "demo", address, texts), /Unable to|missing from this timeline|\*\*|four-eyes|\/reverse/);
});

walk("the pages that add up accounts show a ledger that is spread over all shards", async ({ cluster, open }) => {
  const post = (path, body) => cluster.must("POST", `/v1/ledgers/wide/${path}`, body);
  await cluster.must("POST", "/v1/ledgers", { id: "wide", placement: "spread" });
  await cluster.must("PATCH", "/v1/ledgers/wide", { search: { reference: true, amount: true, refused: true } });
  await cluster.must("PUT", "/v1/ledgers/wide/chart", { classes: [{ match: "bank", type: "asset" }, { match: "seller:*", type: "liability" }, { match: "fees", type: "revenue" }] });
  const sellers = Array.from({ length: 9 }, (_, number) => `seller:${number}`);
  for (const id of ["bank", "fees", ...sellers]) await post("accounts", { id, asset: "EUR/2", normal_side: id === "bank" ? "debit" : "credit" });
  const transfers = ["fees", ...sellers].map((credit_account) => ({ debit_account: "bank", credit_account, amount: "1000" }));
  let last;
  for (const daysAgo of [25, 15, 5]) last = await post("transactions", { id: `sales-${daysAgo}`, effective_date: dayOf(daysAgo), transfers });
  await post("transfers", { id: "payout", debit_account: "seller:1", credit_account: "bank", amount: "9999", amount_mode: "settle", until: last.committed_at });
  for (const daysAgo of [20, 10]) await post("periods", { through: dayOf(daysAgo) });
  await until(async () => (await cluster.call("GET", `/v1/ledgers/wide/periods/${dayOf(10)}`)).body.status === "closed", "the period is closed");
  const page = await open("root");
  const pages = {
    overview: /30.00 EUR in total.*sales-5/,
    "transaction/sales-5": "100.00 EUR Paid",
    "transaction/payout": /30.00 EUR Payout paid.*sales-25.*sales-15.*sales-5/,
    "balance-sheet": "Total liabilities and equity 270.00",
    [`income-statement?from=${dayOf(20)}`]: "Net income 20.00",
    "report-accounts/seller:*": "seller:8 30.00 EUR",
    month: "Debits and credits are equal",
  };
  for (const [address, text] of Object.entries(pages)) {
    await visit(page, `#/wide/${address}`);
    assert.doesNotMatch(await sees(page.locator("main"), text), /Unable to/);
  }
});

walk("the page of a later period has the amounts of its signed report, also during an upgrade", async ({ cluster, open }) => {
  const { accounts } = await cluster.must("GET", `/v1/ledgers/wide/periods/${dayOf(10)}/report`);
  const signed = accounts.map(({ account, opening, debits, credits, closing }) => [account, opening, debits, credits, closing]);
  const page = await open("rita", `#/wide/period/${dayOf(10)}`);
  const shown = async () => (await cellsOf(page, "By account")).map(([account, ...amounts]) => [account, ...amounts.map((text) => String(BigInt(text.replace(/\D/g, ""))))]);
  assert.deepEqual(await shown(), signed);
  await page.route("**/balances?*", (route) => route.fulfill({ status: 409, json: { code: "upgrade_unfinished", retryable: false } }));
  await page.reload();
  assert.deepEqual(await shown(), signed);
});

walk("each page says why it cannot load, and does not claim to be empty", async ({ open }) => {
  const page = await open("root", "#/demo/accounts");
  await sees(page, "Rider wallets");
  await page.route("**/v1/**", (route) => route.fulfill({ status: 503, json: { code: "unavailable", retryable: true } }));
  const special = { runbook: full.runbook, "journal-entry": full["journal-entry"], now: ["Unable to tell whether payments are working."] };
  for (const address of Object.keys(full))
    assert.doesNotMatch(await look(page, "error", "demo", address, special[address] ?? [/Unable to load .*temporarily unavailable.*Retrying/]), /not found|No .* yet/);
});
