// Current accounts: manual entries, advices, limits below the debt, overdrafts, and a currency with two scales.
import assert from "node:assert/strict";
import { button, cellsOf, check, downloaded, sees, submit, visit, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const pay = (cluster, id, debit_account, credit_account, amount, more) => cluster.must("POST", `${MAIN}/transfers`, { id, debit_account, credit_account, amount, ...more }, { as: "root" });

const walk = walks({
  people: { clara: ["reader", "transfers:propose"] },
  async prepare(cluster) {
    for (const id of ["c:1", "c:2"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/2", limit: "debits_must_not_exceed_credits", overdraft: "50000" });
    for (const id of ["network", "losses", "card"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/2" });
    for (const id of ["accrued", "interest"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/8" });
    await cluster.must("PUT", `${MAIN}/chart`, { classes: [{ match: "c:*", type: "liability", name: "Deposits", overdrawn_as: "Overdrafts" }] });
    await pay(cluster, "salary", "network", "c:2", "50000", { effective_date: "2025-01-15" });
    await pay(cluster, "rent", "c:1", "network", "30000");
    await pay(cluster, "accrual", "interest", "accrued", "123");
  },
});

async function approveAndOpen(cluster, open, amount) {
  const checker = await open("sue", "#/main/waiting");
  await checker.getByRole("link", { name: "Post a manual entry" }).click();
  const [{ id }] = (await cluster.must("GET", `${MAIN}/approvals?status=pending`)).data;
  const { body } = (await cluster.must("GET", `${MAIN}/approvals/${id}`)).request;
  assert.equal(body.metadata, undefined);
  await button(checker, "Approve: Post a manual entry").click();
  await sees(checker, "the change was applied");
  await sees(await open("rita", `#/main/transaction/${body.id}`), `Paid clara, approved by sue ${amount} EUR`);
}

walk("a clerk's adjustment and journal entry wait for approval, and then name both people", async ({ cluster, open }) => {
  const page = await open("clara", "#/main/account/network");
  await button(page, "Post an adjustment …").click();
  await page.getByLabel("Amount in EUR").fill("5");
  await page.getByLabel("Account to debit").fill("losses");
  await page.getByLabel("Reason").fill("typo");
  await sees(page, /It is a manual entry\..*Request approval: Post 5.00 EUR/);
  await submit(page);
  await sees(page, "Approval requested.");
  await approveAndOpen(cluster, open, "5.00");

  await page.getByRole("link", { name: "Journal entry" }).click();
  await button(page, "New journal entry …").click();
  for (const [line, account] of ["losses", "network"].entries()) {
    await page.getByLabel("Account", { exact: true }).nth(line).fill(account);
    await page.getByLabel("Amount in EUR").nth(line).fill("7");
  }
  await page.getByLabel("Reason").fill("fee");
  await submit(page);
  await sees(page, "Approval requested.");
  await approveAndOpen(cluster, open, "7.00");
});

walk("advices are marked, and a payer is not offered to void one", async ({ cluster, open }) => {
  await pay(cluster, "auth", "card", "network", "1500", { pending: true });
  await cluster.must("POST", `${MAIN}/transfers/auth/void`, {});
  await cluster.must("POST", `${MAIN}/transfers/auth/capture`, { id: "late", amount: "1000", advice: true }, { as: "root" });
  const page = await open("sam", "#/main/transaction/auth");
  assert.doesNotMatch(await sees(page, /Hold voided.*Captured \(advice\) root 10.00 EUR/), /Remainder released/);
  await cluster.must("POST", `${MAIN}/transfers/auth/capture`, { id: "later", amount: "500", advice: true });
  await visit(page, "#/main/payment/auth");
  await sees(page, /Captured, hold voided.*Captured \(advice\)/);

  await pay(cluster, "court", "card", "network", "9000", { pending: true, advice: true });
  await visit(page, "#/main/payment/court");
  await sees(page, /You do not have permission to void advices.*placed on hold \(advice\) root/);
  await visit(page, "#/main/transaction/court");
  await sees(page, "You do not have permission to change this transaction.");
  await sees(await open("root", "#/main/transaction/court"), "Void hold …");
});

walk("a limit below the debt is set only on request", async ({ cluster, open }) => {
  const page = await open("sam", "#/main/account/c:1");
  const fill = async () => {
    await button(page, "Change limits …").click();
    await page.getByLabel("Overdraft in EUR").fill("100");
  };
  await fill();
  await submit(page);
  await sees(page, "The account is already beyond this limit, so nothing was changed.");
  await fill();
  await page.getByLabel("Apply even if").check();
  await check(page, "forced-limit");
  await submit(page);
  await sees(page, "The account was changed.");
  assert.equal((await cluster.must("GET", `${MAIN}/accounts/c:1`)).overdraft, "10000");
});

walk("overdrafts are assets, and each line lists its own accounts", async ({ open }) => {
  const page = await open("rita", "#/main/balance-sheet");
  await sees(page, /Overdrafts 300.00 Total assets 300.00 Liabilities Deposits 500.00/);
  for (const [name, row] of [["Overdrafts", ["c:1", "300.00 EUR"]], ["Deposits", ["c:2", "500.00 EUR"]]]) {
    await page.getByRole("link", { name }).click();
    await sees(page, `${name} at the end of`);
    assert.deepEqual(await cellsOf(page, "Accounts that match"), [row]);
    await page.goBack();
  }
  await page.getByLabel("Compare with").selectOption("previous");
  await sees(page, /Overdrafts 300.00 0.00 \+300.00.*Deposits 500.00 500.00 0.00/);
});

walk("a currency with two scales is named with its scale, and is never guessed", async ({ open }) => {
  const page = await open("fiona", "#/main/overview");
  await sees(page.getByLabel("Currency"), "EUR/2 EUR/8");
  await visit(page, "#/main/month");
  await sees(page, /accounts in EUR\/2.*2 accounts in EUR\/8/);
  assert.match((await downloaded(page, "Download all accounts")).text, /"accrued","EUR\/8"[^]*"c:1","EUR\/2"/);
  await visit(page, "#/main/balance-sheet");
  await sees(page, /In EUR\/2.*In EUR\/8/);
  await button(page, "Show in one currency …").click();
  await sees(page, "1 EUR/8 in EUR/2");
  await page.getByLabel("Report currency").fill("eur");
  await sees(page, "Enter EUR/2 or EUR/8.");
  await visit(page, "#/main/accounts");
  await button(page, "Open an account").click();
  await page.getByLabel("Currency").fill("EUR");
  await sees(page, "Enter 2 or 8.");
  assert.equal(await page.getByLabel("Decimal places").inputValue(), "");
});
