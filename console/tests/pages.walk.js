// The overview, accounts, reports and developer pages, on the demo marketplace.
import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { keyOf } from "./cluster.js";
import { fillDemo } from "./demo.js";
import { dayOf } from "./samples.js";
import { button, cellsOf, check, downloaded, sees, signIn, submit, until, visit, walks } from "./walk.js";

const DEMO = "/v1/ledgers/demo";
const accountOf = (cluster, id) => cluster.must("GET", `${DEMO}/accounts/${id}`);
const minor = (text) => BigInt(text.replace("\u2212", "-").replace(/[^\d-]/g, ""));

const walk = walks({
  config: { webhooks: { loopback_for_tests: true, faster_for_tests: 100_000 } },
  people: { adam: ["admin", "reader", "payer"], carl: ["reader", "corrector", "payer", "opener", "transfers:force"] },
  prepare: (cluster) => fillDemo(cluster, 45),
});

walk("the demo adds nothing when it runs again", async ({ cluster }) => {
  const before = await cluster.must("GET", `${DEMO}/trial-balance?on=${dayOf(1)}`);
  await fillDemo(cluster, 45);
  assert.deepEqual((await cluster.must("GET", `${DEMO}/trial-balance?on=${dayOf(1)}`)).data, before.data);
  assert.equal((await accountOf(cluster, "clearing:rides")).balances.balance, "0");
});

walk("the overview agrees with the API, and shows what needs attention", async ({ cluster, open }) => {
  await cluster.must("POST", `${DEMO}/transfers`, { id: "soon", debit_account: "bank:operating", credit_account: "rider:ann:cash", amount: "500", pending: true, timeout_seconds: 3600 });
  const page = await open("fiona", "#/demo");
  await sees(page, /Overview of demo.*No request is waiting.*within 24 hours. soon in \d+ min.*None is overdue.*No audit report yet.*Recent transactions.*Rider wallets/);
  await sees(page, /Net revenue per day.*Declines per day/);
  await check(page, "overview");
  for (const summary of await page.getByText("View data").all()) await summary.click();
  const debits = async (day) => BigInt((await cluster.must("GET", `${DEMO}/trial-balance?on=${day}`)).data[0].debits_posted);
  const column = async (title) => (await cellsOf(page, `${title} per day`)).map(([, amount]) => minor(amount));
  const revenue = async (from, until) => BigInt((await cluster.must("GET", `${DEMO}/reports/income-statement?from_date=${from}&until_date=${until}`)).data[0]?.revenue ?? 0);
  const daily = await column("Net revenue");
  assert.deepEqual([daily[3], daily.reduce((sum, one) => sum + one)], [await revenue(dayOf(3), dayOf(3)), await revenue(dayOf(29), dayOf(0))]);
  await page.getByLabel("Chart shows").selectOption({ label: "Credits to Clearing" });
  await sees(page, /Credits to Clearing per day.*including those of refunds/);
  await page.getByText("View data").first().click();
  const cleared = await cluster.must("GET", `${DEMO}/accounts/clearing:rides/totals?from_date=${dayOf(3)}&until_date=${dayOf(3)}`);
  assert.equal((await column("Credits to Clearing"))[3], BigInt(cleared.credits));
  await page.getByLabel("Chart shows").selectOption({ label: "All debits" });
  assert.equal((await column("All debits"))[3], (await debits(dayOf(3))) - (await debits(dayOf(4))));
  const declined = await cluster.must("GET", `${DEMO}/transactions?status=refused&from_date=${dayOf(29)}&limit=1000`);
  assert.equal((await cellsOf(page, "Declines per day")).reduce((sum, [, count]) => sum + Number(count), 0), declined.data.length);

  const { data: [sheet] } = await cluster.must("GET", `${DEMO}/reports/balance-sheet`);
  const tree = Object.fromEntries((await cellsOf(page, "Balances by class")).map(([name, , balance]) => [name, String(minor(balance))]));
  assert.deepEqual([tree.Assets, tree.Liabilities], [sheet.assets, sheet.liabilities]);
  await page.getByRole("link", { name: "Owed to drivers" }).click();
  assert.equal((await cellsOf(page, "Accounts")).length, 5);
  await visit(page, "#/demo/transactions");
  const first = (await cellsOf(page, "Latest bookings")).map(([id]) => id);
  await check(page, "demo-transactions");
  await button(page, "Next").click();
  await button(page, "Previous").waitFor();
  await page.getByRole("link", { name: first[0].split(" ")[0], exact: true }).waitFor({ state: "detached" });
  assert.deepEqual((await cellsOf(page, "Latest bookings")).filter(([id]) => first.includes(id)), []);
  assert.doesNotMatch(await sees(await open("rita", "#/demo"), "Expiring holds"), /Approvals|Last audit|API keys|Webhooks/);
});

walk("a partly refunded order of the demo offers the rest", async ({ open }) => {
  const page = await open("sam", "#/demo/transactions?status=refunded");
  await page.getByRole("row", { name: /Partially refunded/ }).first().getByRole("link").click();
  await sees(page, /Left to refund.*Refunded: (detour|late complaint)/);
  await check(page, "demo-transaction");
  await button(page, "Refund …").click();
  await page.keyboard.type("2");
  for (const leg of await page.getByLabel(/^(booking|tip),/).all()) await leg.selectOption({ label: "Keep it: do not refund this leg" });
  await page.getByLabel(/^driver/).selectOption("expense:goodwill");
  await sees(page.locator(".preview"), /expense:goodwill \+.*clearing:rides 0.00 EUR 0.00 EUR|clearing:rides 0.00 EUR 0.00 EUR.*expense:goodwill \+/);
  await button(page, /^Refund 2.00\sEUR/).waitFor();
  await check(page, "demo-refund");
});

walk("an account is opened, adjusted, limited and frozen", async ({ cluster, open }) => {
  const page = await open("carl", "#/demo/accounts");
  await button(page, "Open an account …").click();
  await page.keyboard.type("rider:zoe:cash");
  await sees(page, "Class: Rider wallets");
  assert.equal(await page.getByLabel("Currency").inputValue(), "EUR");
  await page.getByLabel("Currency").fill("jpy");
  assert.equal(await page.getByLabel("Decimal places").inputValue(), "0");
  await page.getByLabel("Currency").fill("eur");
  await check(page, "open-account");
  await submit(page);
  await page.locator(".notice").getByRole("link", { name: "rider:zoe:cash" }).click();

  const adjust = async (direction, amount) => {
    await button(page, "Post an adjustment …").click();
    await page.getByLabel("Direction").selectOption(direction);
    await page.getByLabel("Amount in EUR").fill(amount);
    await page.getByLabel(/^Account to/).fill("expense:card-fees");
    await page.getByLabel("Concerns date").fill(dayOf(40));
    await page.getByLabel("Reason (required)").fill("goodwill");
  };
  await adjust("debit", "5");
  await sees(page.locator(".preview"), /would be declined.*rider:zoe:cash/);
  await page.keyboard.press("Escape");
  await adjust("credit", "25");
  await sees(page.locator(".preview"), "+25.00 EUR");
  await check(page, "adjustment");
  await submit(page);
  await sees(page, "The adjustment was posted.");
  assert.equal((await cluster.must("GET", `${DEMO}/accounts/rider:zoe:cash/postings`)).data[0].concerns, dayOf(40));
  await adjust("credit", "25");
  await sees(page.locator(".preview"), "This was already booked.");
  await page.keyboard.press("Escape");
  await sees(page, "rider:zoe:cash has a balance of 25.00 EUR");
  await page.getByText("View data").click();
  await sees(page.locator(".chart tbody"), /^\S+ \S+ \d+ 25.00 EUR \S+ \S+ \d+ 0.00 EUR/);

  await button(page, "Change limits …").click();
  await page.getByLabel("Overdraft in EUR").fill("10");
  await page.getByLabel("Daily spending limit in EUR").fill("50");
  await check(page, "limits");
  await submit(page);
  await sees(page, "Daily spending limit 50.00 EUR");
  await button(page, "Freeze …").click();
  await page.getByLabel("Block").selectOption({ label: "Outgoing payments (debits)" });
  await submit(page);
  await sees(page, "Frozen for debits.");
  const { overdraft, spending, frozen, balances } = await accountOf(cluster, "rider:zoe:cash");
  assert.deepEqual([overdraft, spending.day, frozen, balances.balance], ["1000", "5000", "debits", "2500"]);

  await cluster.must("PUT", `${DEMO}/approval-rules`, { amounts: { "EUR/2": "100000" } });
  await visit(page, "#/demo/account/rider:ann:cash");
  await sees(page, "Balance at the end of each day");
  await check(page, "demo-account");
  await adjust("debit", "2000");
  await page.getByLabel("Skip balance and spending limits").check();
  await submit(page);
  await sees(page, "Waiting for approval.");
  assert.doesNotMatch(await sees(await open("rita", "#/demo/account/rider:ann:cash"), "Statement"), /Freeze|adjustment …/);
});

walk("reports add up, lead to statement lines, and can be saved and printed", async ({ cluster, open }) => {
  const page = await open("fiona", "#/demo/balance-sheet");
  const lines = async () => Object.fromEntries((await cellsOf(page, "In EUR")).filter(([, amount]) => amount).map(([name, amount]) => [name, minor(amount)]));
  const sheet = await lines();
  assert.equal(sheet["Total assets"], sheet["Total liabilities and equity"]);
  assert.equal(sheet["Bank accounts"], BigInt((await accountOf(cluster, "bank:operating")).balances.balance));
  assert.match((await downloaded(page, "Download CSV")).text, /Rider wallets/);
  await page.getByLabel("Compare with").selectOption("previous");
  await sees(page.locator("thead"), "Change");
  assert.equal((await lines())["Total assets"], sheet["Total assets"]);
  await check(page, "balance-sheet");
  await page.emulateMedia({ media: "print" });
  assert.doesNotMatch(await sees(page, /Total assets.*PaxLedger, ledger demo/), /Download CSV|Sign out/);
  await page.emulateMedia({ media: "screen" });
  await page.getByRole("link", { name: "Rider wallets" }).click();
  assert.equal((await cellsOf(page, "Accounts that match")).reduce((sum, [, amount]) => sum + minor(amount), 0n), sheet["Rider wallets"]);

  await visit(page, `#/demo/income-statement?from=${dayOf(20)}&until=${dayOf(5)}`);
  await sees(page, "Net income");
  const income = await lines();
  assert.equal(income["Net income"], income["Total revenue"] - income["Total expenses"]);
  await check(page, "income-statement");
  await page.getByRole("link", { name: "Fees and commission" }).click();
  assert.equal((await cellsOf(page, "Accounts that match")).reduce((sum, [, amount]) => sum + minor(amount), 0n), income["Fees and commission"]);
  await check(page, "report-accounts");
  await page.getByRole("link", { name: "revenue:commission" }).click();
  await sees(page, /Opening balance.*Closing balance.*ride-/);
});

walk("two equal bank lines are each booked once from their rows", async ({ cluster, open }) => {
  await cluster.must("POST", `${DEMO}/accounts`, { id: "bank:savings", asset: "EUR/2", normal_side: "debit" });
  const page = await open("fiona", "#/demo/reconcile");
  const line = `${dayOf(2)},fee-1,Account fee,-4.50`;
  const compare = async (open) => {
    await visit(page, "#/demo/reconcile");
    await page.locator("input[type=file]").setInputFiles({ name: "bank.csv", mimeType: "text/plain", buffer: Buffer.from(`date,reference,text,amount\n${line}\n${line}\n`) });
    await page.getByLabel("Account in demo").fill("bank:savings");
    await button(page, /^Compare$/).click();
    await sees(page.locator("h1"), open);
  };
  const bookLast = async () => {
    await button(page, /^Book 4.50\sEUR of/).last().click();
    await page.getByLabel("Account to debit").fill("expense:card-fees");
    await sees(page.locator(".preview"), "\u22124.50 EUR");
    await check(page, "book-line");
    await submit(page);
    await sees(page, "The line was booked");
  };
  await compare("2 lines are open");
  await bookLast();
  await page.reload();
  await button(page, /^Book 4.50\sEUR of/).last().click();
  await sees(page.locator(".preview"), "This was already booked.");
  await compare("1 line is open");
  await bookLast();
  assert.equal((await accountOf(cluster, "bank:savings")).balances.balance, "-900");
});

walk("an API key is created, rotated and revoked", async ({ cluster, open }) => {
  const page = await open("root", "#/main/keys");
  await sees(page, "No API keys yet.");
  const statusWith = async (secret) => (await cluster.call("GET", "/v1/ledgers/main/accounts", undefined, { headers: { Authorization: `Bearer ${secret}` } })).status;
  await button(page, "Create a key …").click();
  await page.keyboard.type("reports");
  await page.getByLabel("reader:").check();
  await check(page, "create-key");
  await submit(page);
  const first = await page.locator(".secret").innerText();
  await until(async () => (await statusWith(first)) === 200, "the key works");
  await sees(page, "reports Active");
  await check(page, "keys");
  assert.ok(!(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage]))).includes(first));
  await page.reload();
  await button(page, "Rotate reports …").click();
  await sees(page, "Sign in again to create or rotate a key");
  await signIn(page, keyOf("root"));
  await submit(page);
  const second = await page.locator(".secret").innerText();
  assert.notEqual(second, first);
  await until(async () => (await statusWith(second)) === 200, "the new secret works");
  await button(page, "Revoke reports …").click();
  await submit(page);
  await sees(page, "reports Revoked");
  await until(async () => (await statusWith(second)) === 401, "the key is rejected");
  const admin = await open("adam", "#/main/keys");
  await button(admin, "Create a key …").click();
  assert.doesNotMatch(await sees(admin.locator("fieldset"), /reader.*payer.*admin/), /corrector|operator/);
});

walk("a webhook's failed event is retried, events are replayed, and the log shows them", async ({ cluster, open }) => {
  let [isBroken, deliveries] = [true, 0];
  const receiver = http.createServer(async (request, response) => {
    const isBad = Buffer.concat(await request.toArray()).includes("unwelcome");
    if (isBad && !isBroken) deliveries++;
    response.writeHead(isBad && isBroken ? 422 : 200).end();
  });
  await once(receiver.listen(0, "127.0.0.1").unref(), "listening");
  const page = await open("adam", "#/demo/webhooks");
  await button(page, "Create a webhook …").click();
  await page.keyboard.type("shop");
  await page.getByLabel("URL").fill(`http://127.0.0.1:${receiver.address().port}/`);
  await submit(page);
  await sees(page, /whsec_.*shop Active/);
  await check(page, "webhooks");
  await page.getByRole("link", { name: "shop" }).click();
  const live = await open("rita", "#/demo/events?live=1&type=payment");
  await sees(live, "Waiting for new events");
  const pay = (id) => cluster.must("POST", `${DEMO}/transfers`, { id, debit_account: "bank:operating", credit_account: "tax:vat", amount: "100" });
  await pay("unwelcome");
  await sees(live, "Payment or capture unwelcome 1.00 EUR");
  let paid = 0;
  await until(async () => (await pay(`more-${paid++}`)) && (await cluster.must("GET", `${DEMO}/webhooks/shop`)).delivery.dead_letters > 0, "the webhook gives up");
  await sees(page, /unwelcome .* HTTP 422 Failed/);
  await check(page, "webhook");
  isBroken = false;
  await button(page, "Retry").first().click();
  await sees(page, /unwelcome .* Delivered/);
  const before = deliveries;
  await button(page, "Replay events …").click();
  await page.getByLabel("Start date (UTC)").fill(dayOf(1));
  await submit(page);
  await until(() => deliveries > before, "the event is sent again");
  await button(page, "Pause").click();
  await sees(page.locator("h1"), "Paused");
  await button(page, "Rotate secret …").click();
  await submit(page);
  await sees(page, "whsec_");
  await button(page, "Delete …").click();
  await submit(page);
  await sees(page.locator("h1"), "Deleted");
  receiver.close().closeAllConnections();

  await visit(live, "#/demo/events");
  await sees(live, "share-capital 25 000.00 EUR");
  await live.getByText("JSON").first().click();
  await sees(live, '"type": "payment"');
  await check(live, "events");
});
