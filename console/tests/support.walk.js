// Support's tasks, and what the frame does for every page.
import assert from "node:assert/strict";
import { generateKeyPairSync, sign } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { keyOf, sha256 } from "./cluster.js";
import { check, downloaded, sees, shot, signIn, until, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const NASTY = '=1+1 <img src=x onerror="document.title=1"><b>bold</b>\nsecond line \u202egnp.exe שלום';
const LONG = "w".repeat(64);

const pay = (cluster, id, amount, more = {}) => cluster.must("POST", `${MAIN}/transfers`, { id, debit_account: "alice", credit_account: "shop", amount, ...more });
const refunded = async (cluster, id) => {
  const payment = await cluster.must("GET", `${MAIN}/transfers/${id}`);
  return payment.refunded_amount ?? (payment.reversed_by ? payment.amount : "0");
};
const button = (page, name) => page.getByRole("button", { name });
const headline = (page, text) => sees(page.locator(".headline"), text);
const visit = (page, address) => page.evaluate((hash) => (location.hash = hash), address);

async function search(page, text) {
  await page.getByRole("searchbox", { name: "Search" }).fill(text);
  await page.keyboard.press("Enter");
}

async function fillRefund(page, amount) {
  await button(page, /^Refund up to/).click();
  await page.getByLabel("Amount in EUR").fill(amount);
  await sees(page.locator(".preview"), new RegExp(`^${amount}(.00)? EUR will move`));
}

const submit = (page) => page.locator("form.panel button.primary");

async function prepare(cluster) {
  await cluster.must("PATCH", MAIN, { time_zone: "Europe/Berlin", search: { reference: true, amount: true, refused: true } });
  await cluster.must("PUT", `${MAIN}/four-eyes`, { amounts: { "EUR/2": "100000" } });
  await cluster.must("POST", "/v1/ledgers", { id: "empty" });
  const limit = "debits_must_not_exceed_credits";
  const accounts = [
    { id: "bank", asset: "EUR/2", normal_side: "debit" },
    ...["alice", "bob", "shop", "hotel", "kiosk"].map((id) => ({ id, asset: "EUR/2", limit })),
    ...[LONG, "wide"].map((id) => ({ id, asset: "WEI/18", metadata: { [`<i>name</i>`]: NASTY } })),
    ...Array.from({ length: 120 }, (_, n) => ({ id: `customer:${1000 + n}`, asset: "JPY/0" })),
  ];
  const isOpen = ({ status }) => status === "opened" || status === "exists";
  await until(async () => (await cluster.must("POST", `${MAIN}/accounts/batch`, { accounts })).data.every(isOpen), "the accounts are open");
  await pay(cluster, "top-up", "1240000", { debit_account: "bank", credit_account: "alice", reference: "salary", effective_date: "2025-12-01" });
  await pay(cluster, "pay-1", "1050", { reference: "invoice 7001 shirts", effective_date: "2025-12-03" });
  await pay(cluster, "pay-2", "1250", { reference: "invoice 7002 socks", effective_date: "2025-12-04" });
  await pay(cluster, "yen", "1250", { debit_account: "customer:1000", credit_account: "customer:1001", effective_date: "2025-12-04" });
  await pay(cluster, "room", "8000", { credit_account: "hotel", pending: true, timeout_seconds: 86400 });
  // So that "today" has a payment before midnight and after it.
  await pay(cluster, "day", "3", { debit_account: "customer:1002", credit_account: "customer:1003" });
  await pay(cluster, "night", "3", { debit_account: "customer:1002", credit_account: "customer:1003", effective_at: new Date(Date.now() + 3_600_000).toISOString() });
  await until(async () => (await cluster.call("GET", `${MAIN}/transfers?amount=1`)).status === 200, "the index is there");
}

const issuerKeys = generateKeyPairSync("ed25519");
const folder = mkdtempSync(path.join(tmpdir(), "paxledger-issuer-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
const issuer = { name: "staff", issuer: "https://login.example.com", audience: "ledger", key_set_file: path.join(folder, "keys.json"), rights: ["reader"], ledgers: ["*"] };
writeFileSync(issuer.key_set_file, JSON.stringify({ keys: [issuerKeys.publicKey.export({ format: "jwk" })] }));

function accessToken(sub) {
  const iat = Math.floor(Date.now() / 1000);
  const claims = { iss: issuer.issuer, aud: issuer.audience, iat, exp: iat + 1800, sub, client_id: "console", jti: sub, scope: "reader" };
  const signed = [{ typ: "at+jwt", alg: "EdDSA" }, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${sign(null, Buffer.from(signed), issuerKeys.privateKey).toString("base64url")}`;
}

const walk = walks({ prepare, config: { issuers: [issuer] } });

walk("signing in lands where the link led, keeps no key, and reaches new tabs", async ({ cluster, open }) => {
  const page = await open(undefined, "#/main/payment/top-up");
  await page.getByLabel("API key or access token").fill("no-such-key");
  await page.keyboard.press("Enter");
  await sees(page, "Invalid API key or token.");
  await check(page, "sign-in");
  await signIn(page, keyOf("rita"));
  await headline(page, "Paid 12 400.00 EUR was received in bank for alice.");
  await sees(page, "You do not have permission to refund payments.");
  assert.equal(await button(page, /Refund/).count(), 0);
  assert.deepEqual(await page.getByRole("link", { name: /Approvals/ }).all(), []);
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([{ ...sessionStorage }, { ...localStorage }, document.cookie, location.href])), /key-of/);

  await page.reload();
  await headline(page, "Paid");
  const tab = await page.context().newPage();
  await tab.goto(`${cluster.urls.dc1}/#/main/waiting`);
  await headline(tab, "You do not have permission to view this page.");
  await button(tab, "Sign out").click();
  await headline(page, "Sign in");
  await tab.close();

  await signIn(page, accessToken("jo"));
  await headline(page, "Paid");
  await sees(page.getByRole("banner"), /jo \?/);
  await button(page, "Sign out").click();
  await page.route("**/v1/access/tokens", (route) => route.fulfill({ status: 409, json: { code: "no_door_key" } }));
  await signIn(page, keyOf("rita"));
  await headline(page, "Paid");
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify({ ...sessionStorage })), /key-of|token/);
});

walk("a token is renewed in time, and who is signed out keeps what was typed", async ({ cluster, open }) => {
  await cluster.must("POST", "/v1/ledgers", { id: "side" });
  await cluster.must("POST", "/v1/ledgers/side/accounts", { id: "only", asset: "EUR/2" });
  await cluster.must("POST", "/v1/access/keys", { name: "temp", scopes: ["reader"], ledgers: ["side"], sha256: sha256("temporary") });
  const everywhere = async (status) => {
    const headers = { Authorization: "Bearer temporary" };
    for (const at of Object.keys(cluster.urls))
      await until(async () => (await cluster.call("GET", "/v1/access/self", undefined, { at, headers })).status === status, `${at} responds to the key with ${status}`);
  };
  await everywhere(200);
  const page = await open();
  await page.clock.install();
  await page.reload();
  await signIn(page, "temporary");
  await headline(page, "Overview of side");
  assert.match(page.url(), /#\/side\/overview$/);
  const [renewal] = await Promise.all([page.waitForResponse("**/v1/access/tokens"), page.clock.fastForward("11:00")]);
  assert.equal(renewal.status(), 201);

  await page.getByRole("searchbox", { name: "Search" }).fill("onl");
  await cluster.must("DELETE", "/v1/access/keys/temp");
  await everywhere(401);
  // Not by a key: a read that was still under way may have brought up the dialog already.
  await page.locator("form[role=search]").evaluate((form) => form.requestSubmit());
  await sees(page.getByRole("dialog"), "Your session has ended. Sign in to continue where you left off.");
  await signIn(page, keyOf("rita"));
  await headline(page, "only has a balance of 0.00 EUR.");
});

walk("one box finds by id, reference, its beginning, amount and day, and account", async ({ open }) => {
  const page = await open("sam", "#/main/search");
  await headline(page, "Find a payment");
  await sees(page, "Today's latest payments");
  await check(page, "search-start");
  for (const [text, found] of [["pay-1", "pay-1"], ["invoice 7002 socks", "pay-2"], ["shir", "pay-1"], ["12,50 4 Dec 2025", "pay-2"], ["alice 10.50", "pay-1"], ["1250 JPY", "yen"]]) {
    await search(page, text);
    await headline(page, `Payment ${found}`);
  }
  await search(page, "invoice 4.12.2025 99.99");
  await headline(page, "No results in main for");
  await page.getByRole("link", { name: "Remove Amount 99.99" }).click();
  await headline(page, "1 payment in main matches");
  await search(page, "inv");
  await headline(page, "2 payments in main match “inv”.");
  await check(page, "search");
  await search(page, "customer:");
  await headline(page, "At least 25 accounts");
  for (const odd of ["..", "%", "?#/", "a ".repeat(100).trim(), "9".repeat(60), "<b>x</b>"]) {
    await search(page, odd);
    await headline(page, `No results in main for “${odd}”.`);
  }
  await search(page, "hotel");
  await headline(page, "hotel has a balance of 0.00 EUR.");
});

walk("a payment is refunded in parts, and a double click or a second tab pays once", async ({ cluster, open }) => {
  const page = await open("sam", "#/main/payment/pay-1");
  await headline(page, "Paid 10.50 EUR moved from alice to shop.");
  const colleague = await open("sue", "#/main/payment/pay-1", { at: "dc2" });
  await fillRefund(colleague, "4");
  await fillRefund(page, "4");
  await sees(page, "shop will have a balance of 19.00 EUR.");
  await check(page, "refund");
  await submit(page).dblclick();
  await headline(page, "Partially refunded 10.50 EUR moved from alice to shop. 4.00 EUR was refunded.");
  await submit(colleague).click();
  await sees(colleague, "Already completed, possibly by another user.");
  assert.equal(await refunded(cluster, "pay-1"), "400");
  await sees(page.getByRole("table"), /Paid −10.50 EUR \+10.50 EUR .* Refunded sam \+4.00 EUR −4.00 EUR/);
  await check(page, "payment");
  await page.setViewportSize({ width: 360, height: 720 });
  const step = await button(page, /^Refund up to/).boundingBox();
  assert.equal(Math.round(step.y + step.height), 712, "on a narrow screen the next step is at the lower edge");
  await page.setViewportSize({ width: 1200, height: 720 });
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(page, "Copy summary").click();
  assert.match(await until(() => page.evaluate(() => navigator.clipboard.readText()), "it is copied"), /^Payment pay-1 in main, .*\(Berlin\)\nPartially refunded\. 10\.50\sEUR moved/);

  await headline(colleague, "Partially refunded");
  await fillRefund(colleague, "1");
  await button(page, /^Refund up to 6.50/).click();
  await page.getByLabel("Amount in EUR").fill("7");
  await sees(page, "You can refund at most 6.50 EUR.");
  await page.getByLabel("Amount in EUR").fill("1.500");
  await sees(page, "Did you mean 1 500.00 EUR or 1.50 EUR?");
  await button(page, /^1.50\sEUR$/).click();
  await button(page, /^Refund 1.50\sEUR to alice$/).click();
  await headline(page, "5.50 EUR was refunded.");
  await submit(colleague).click();
  await sees(colleague, "Another request made a conflicting change first. Your request was not applied.");
  await button(page, /^Refund up to 5.00/).click();
  await submit(page).click();
  await headline(page, "Refunded 10.50 EUR moved from alice to shop. The full amount was refunded.");
  assert.equal(await refunded(cluster, "pay-1"), "1050");
});

walk("a refund that the ledger declines says why, one that a program has made meanwhile is not made again, and the rest is paid", async ({ cluster, open }) => {
  await pay(cluster, "paper", "300", { credit_account: "kiosk" });
  const page = await open("sam", "#/main/payment/paper");
  await fillRefund(page, "3");
  await pay(cluster, "kiosk-out", "300", { debit_account: "kiosk", credit_account: "bank" });
  await submit(page).click();
  await sees(page, "Request failed. This request moved no money. kiosk has insufficient funds for this refund.");
  await button(page, /^Refund up to/).click();
  await sees(page, "This request would be declined. kiosk has insufficient funds for this refund.");
  await button(page, "Cancel").click();
  await pay(cluster, "kiosk-in", "300", { debit_account: "bank", credit_account: "kiosk" });
  await fillRefund(page, "1");
  await cluster.must("POST", `${MAIN}/transfers/paper/reverse`, { id: "by-the-shop", amount: "100" });
  await submit(page).click();
  await sees(page, "Another request made a conflicting change first. Your request was not applied.");
  await headline(page, "1.00 EUR was refunded.");
  await fillRefund(page, "2");
  await submit(page).click();
  await headline(page, "The full amount was refunded.");
  await visit(page, "#/main/payment/kiosk-out");
  await headline(page, "3.00 EUR was paid out of bank for kiosk.");
});

walk("declines, holds and scheduled transfers are described in plain words", async ({ cluster, open }) => {
  const createDeclined = (id, more) =>
    until(async () => (await cluster.call("POST", `${MAIN}/transfers`, { id, debit_account: "bob", credit_account: "shop", amount: "1999", ...more })).status === 422, `${id} is declined`);
  await createDeclined("no-funds", { reference: "concert" });
  await createDeclined("typo", { debit_account: "alcie" });
  await pay(cluster, "car", "5000", { credit_account: "hotel", pending: true });
  await cluster.must("POST", `${MAIN}/transfers/car/post`, { id: "car-paid", amount: "3000" });
  await cluster.must("POST", `${MAIN}/transfers/car-paid/reverse`, { id: "car-back", amount: "500" });
  await pay(cluster, "bike", "700", { pending: true });
  await pay(cluster, "rent", "900", { execute_on: `${new Date().getUTCFullYear() + 1}-06-01` });
  await cluster.must("POST", `${MAIN}/transactions`, { id: "pair", transfers: [1, 2].map((n) => ({ debit_account: "alice", credit_account: "shop", amount: `${n}` })) });

  const page = await open("sam");
  await search(page, "concert");
  await headline(page, "Declined No money moved. bob had insufficient funds for 19.99 EUR. The maximum possible amount was 0.00 EUR.");
  await check(page, "refused");
  await search(page, "typo");
  await headline(page, "Account “alcie” did not exist in main.");
  await visit(page, "#/main/payment/car");
  await headline(page, "Partially captured, remainder released 30.00 EUR moved from alice to hotel. The remaining 20.00 EUR was released to alice. 5.00 EUR of the amount paid was refunded.");
  await shot(page, "hold-paid");
  await page.getByRole("link", { name: "View payment to refund" }).click();
  await button(page, /^Refund up to 25.00/).waitFor();
  await search(page, "pair");
  await headline(page, "Transaction pair 0.03 EUR Paid");
  for (const [id, before, after] of [["bike", "Uncaptured No money moved. 7.00 EUR is on hold in alice", "Hold voided No money moved. 7.00 EUR was released to alice."], ["rent", "Scheduled No money moved", "Scheduled transfer voided"]]) {
    await search(page, id);
    await headline(page, before);
    await button(page, /^Void/).click();
    await sees(page, "will not be paid");
    await shot(page, `give-up-${id}`);
    await submit(page).click();
    await headline(page, after);
    assert.equal((await cluster.must("GET", `${MAIN}/transfers/${id}`)).status, "voided");
  }
});

walk("an account shows its holds and the statement of any day, and the list turns pages", async ({ open }) => {
  const page = await open("rita", "#/main/account/alice", { locale: "de-DE" });
  await headline(page, /alice has a balance of 12 \d{3},\d\d EUR\. 80,00 EUR is reserved/);
  await sees(page, /room hotel .* −80,00 EUR/);
  await sees(page, "Newest first");
  await check(page, "account");
  await page.getByLabel("Start date").fill("2025-12-03");
  await page.getByLabel("End date").fill("2025-12-04");
  await sees(page, "Opening balance, 3 Dec 2025 12 400,00 EUR Debits 23,00 EUR Credits 0,00 EUR Closing balance, 4 Dec 2025 12 377,00 EUR");
  await headline(page, "alice had a balance of 12 377,00 EUR at the end of 4 Dec 2025.");
  await page.getByLabel("Columns").selectOption("book");
  await sees(page, "invoice 7002 socks 12,50 12 377,00 Cr");
  await shot(page, "statement");
  await page.emulateMedia({ media: "print" });
  assert.doesNotMatch(await sees(page, /PaxLedger, ledger main\. Opened .* by rita\. Times in Berlin\./), /Sign out|Download/);
  await shot(page, "statement-print");
  await page.emulateMedia({ media: "screen" });
  const { name, text } = await downloaded(page, "Download statement");
  assert.equal(name, "main-alice-2025-12-03-2025-12-04.csv");
  assert.deepEqual(text.trim().split("\r\n").slice(1).map((line) => line.split(",").slice(-6).join()), ['10.50,,12389.50,"payment",,', '12.50,,12377.00,"payment",,']);
  await visit(page, "#/main/account/alice?from=2025-11-02");
  await sees(page, "No activity on this day. The balance did not change.");

  await page.getByRole("link", { name: "Accounts", exact: true }).click();
  await page.getByLabel("Name starts with").fill("customer:");
  await sees(page, "customer:1099");
  await button(page, "Next").click();
  await sees(page, "customer:1119");
  await check(page, "accounts");
  await button(page, "Previous").click();
  await sees(page, "customer:1000 Open −1 250 JPY");
  const all = (await downloaded(page, "Download all")).text.trim().split("\r\n");
  assert.equal(all.length, 121);
  assert.match(all[1], /^"main","customer:1000","[^"]+Z","Open","credit","JPY",-1250,-1250$/);
});

walk("markup, line breaks and right-to-left marks stay text, and the longest names stay in place", async ({ cluster, open }) => {
  await pay(cluster, LONG, "9".repeat(36), { debit_account: LONG, credit_account: "wide", reference: NASTY, metadata: { note: NASTY } });
  const page = await open("sam", `#/main/payment/${LONG}`);
  const shown = '=1+1 <img src=x onerror="document.title=1"><b>bold</b>↵second line U+202Egnp.exe שלום';
  for (const [name, address] of [["payment", `#/main/payment/${LONG}`], ["search", "#/main/search?q=onerror"], ["account", `#/main/account/${LONG}`]]) {
    await visit(page, address);
    await sees(page.getByRole("table"), "999 999 999 999 999 999.999999999999999999");
    await sees(page, shown);
    assert.equal(await page.locator("main :is(img, b, i)").count(), 0);
    assert.doesNotMatch(await page.locator("main").textContent(), /[\u202e\n]/);
    await check(page, `odd-${name}`);
  }
  assert.ok((await downloaded(page, "Download full statement")).text.includes(`"'=1+1 <img src=x onerror=""document.title=1"">`));
});

walk("an empty ledger says what comes first", async ({ cluster, open }) => {
  const page = await open("root", "#/empty/search");
  await headline(page, "No payments yet in empty.");
  await shot(page, "empty");
  await search(page, "pay-2");
  await headline(page, "No results in empty for “pay-2”.");
  await sees(page, "Search by date or amount or partial reference is not enabled in empty.");
  await check(page, "nothing");
  await button(page, "Turn on full search").click();
  await until(async () => (await cluster.must("GET", "/v1/ledgers/empty")).search?.amount, "search is on");
  await page.getByRole("link", { name: "Search all ledgers" }).click();
  await headline(page, "1 payment in your ledgers matches");
  await visit(page, "#/empty/accounts");
  await headline(page, "No accounts yet in empty.");
  await visit(page, "#/empty/waiting");
  await headline(page, "No requests in empty need your review.");
  await visit(page, "#/none/accounts");
  await sees(page, "The ledger does not exist");
});

walk("the keyboard alone finds and refunds", async ({ cluster, open }) => {
  await pay(cluster, "keys-1", "100", { reference: "piano one" });
  await pay(cluster, "keys-2", "200", { reference: "piano two" });
  const page = await open("sam", "#/main/accounts");
  const focus = (text) => until(async () => (await page.evaluate(() => document.activeElement.matches("body") ? "" : document.activeElement.textContent)).startsWith(text), `the focus is on ${text}`);
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await headline(page, "Accounts in main");
  await press("?");
  await sees(page.getByRole("dialog"), "Next row");
  await shot(page, "keys");
  await press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await press("/");
  await page.keyboard.type("piano\n");
  await focus("2 payments");
  await press("j", "j", "k", "j", "Enter");
  await focus("Paid");
  await page.goBack();
  await focus("keys-1");
  await press("Enter");
  await focus("Paid");
  await press("Tab", "Tab", "Tab", "Enter");
  await sees(page, "will move");
  await press("Escape");
  await focus("Refund up to");
  await page.keyboard.down("Enter");
  await sees(page, "1.00 EUR will move");
  await page.keyboard.down("Enter"); // held down, which refunds nothing
  await page.keyboard.up("Enter");
  await page.keyboard.type("0,40");
  await sees(page, "0.40 EUR will move");
  await press("Enter");
  await focus("Partially refunded");
  assert.equal(await refunded(cluster, "keys-1"), "40");
});

walk("a large refund waits for a second person, who declines or approves", async ({ cluster, open }) => {
  await pay(cluster, "sofa", "150000");
  const page = await open("sam", "#/main/payment/sofa");
  const ask = async () => {
    await button(page, /^Refund up to/).click();
    await page.getByLabel("Reason").fill("never delivered");
    await button(page, /^Request approval: Refund 1\s500.00\sEUR to alice$/).click();
  };
  await ask();
  await sees(page, "Waiting for approval.");
  await page.getByRole("link", { name: "View request" }).click();
  await sees(page, "You cannot approve your own request.");
  assert.equal(await button(page, /^Approve/).count(), 0);

  const second = await open("sue", "#/main/payment/sofa", { at: "dc3" });
  await sees(second, "sam requested a refund that is waiting for approval: Refund 1 500.00 EUR of payment sofa");
  await second.getByRole("banner").getByRole("link", { name: "Approvals 1" }).click();
  await headline(second, "1 request needs your review.");
  await check(second, "waiting");
  await second.getByRole("link", { name: /^Refund 1\s500.00\sEUR of payment sofa$/ }).click();
  await sees(second, "never delivered");
  await check(second, "request");
  await second.getByLabel("Comment").fill("ask the carrier first");
  await button(second, "Decline").click();
  await headline(second, "sue declined the request. Nothing was changed.");

  await visit(page, "#/main/payment/sofa");
  await ask();
  await sees(page, "Waiting for approval.");
  assert.equal(await refunded(cluster, "sofa"), "0");
  await visit(second, "#/main/waiting");
  await second.getByRole("link", { name: /of payment sofa$/ }).click();
  await button(second, /^Approve/).dblclick();
  await headline(second, "sue approved the request, and the change was applied.");
  assert.equal(await refunded(cluster, "sofa"), "150000");
  assert.doesNotMatch(await sees(page, /The full amount was refunded\..*Request approved\. The change was applied\./), /Nothing was changed/);
});

walk("a refund whose responses are lost is unknown, outlasts a reload, and is paid once", async ({ cluster, open }) => {
  await pay(cluster, "lost", "900");
  const page = await open("sam", "#/main/payment/lost");
  await fillRefund(page, "2");
  const busy = (route) => route.fulfill({ status: 503, json: { code: "unavailable", retryable: true } });
  const inDoubt = (route) => route.fulfill({ status: 202, json: { status: "in_doubt" } });
  const lost = async (route) => {
    await cluster.call("POST", new URL(route.request().url()).pathname, route.request().postDataJSON(), { as: "sam" });
    await route.abort();
  };
  let responses = [busy];
  await page.route("**/reverse", (route) => (responses.length > 1 ? responses.shift() : responses[0])(route));
  await submit(page).click();
  assert.doesNotMatch(await sees(page, "The last attempt was not processed."), /Nothing was changed/);
  // The button is away during each try, and might go between the press and the release of a real click.
  await until(async () => {
    await button(page, "Stop retrying").evaluateAll((found) => found[0]?.click());
    return button(page, "Cancel").isVisible();
  }, "the page stops trying");
  assert.equal(await refunded(cluster, "lost"), "0");

  // A 503 to a repeat proves nothing about the try before it.
  responses = [lost, inDoubt, busy];
  await page.setViewportSize({ width: 360, height: 480 });
  await submit(page).evaluate((one) => one.scrollIntoView({ block: "end" }));
  await submit(page).click();
  await sees(page.getByRole("alert"), /Outcome unknown\. (Checking|Still checking) whether money moved/);
  const notice = await page.getByRole("alert").boundingBox();
  assert.ok(notice.y >= 0 && notice.y < 440, "on a small screen the notice scrolls into view");
  await check(page, "unknown");
  page.on("dialog", (warning) => warning.accept());
  await page.reload();
  await sees(page.getByRole("alert"), "whether money moved.");
  assert.equal(await button(page, /^Refund/).count(), 0);
  await page.route("**/accounts?*", busy);
  await visit(page, "#/main/accounts?prefix=a");
  assert.doesNotMatch(await sees(page, "Unable to load accounts."), /Nothing was changed/);
  await sees(page.locator(".global-notices"), /Refund 2.00 EUR to alice: .* whether money moved/);
  responses = [(route) => route.fallback()];
  await sees(page.locator(".global-notices"), "Done.");
  assert.equal(await refunded(cluster, "lost"), "200");
});

walk("the page outlives the data centre that served it and owned the ledger's shard", async ({ cluster, open }) => {
  const [shard] = (await pay(cluster, "storm", "2000", { reference: "umbrella" })).shards;
  const owner = await cluster.ownerOf(shard);
  const survivors = Object.keys(cluster.urls).filter((name) => name !== owner);
  const page = await open("sam", "#/main/payment/storm", { at: owner });
  await page.locator("html[data-loaded]").waitFor();
  await fillRefund(page, "5");
  await Promise.all([cluster.kill(owner), submit(page).click()]);
  await headline(page, "5.00 EUR was refunded.");
  await search(page, "shop");
  await headline(page, "shop has");
  await sees(page, `${owner} did not respond.`);
  await search(page, "umbrella");
  await fillRefund(page, "1");
  await submit(page).click();
  await headline(page, "6.00 EUR was refunded.");
  await shot(page, "failover");
  assert.equal(await refunded(cluster, "storm"), "600");
  assert.ok(survivors.includes(await cluster.ownerOf(shard)), "another data centre has taken the shard over");

  for (const name of survivors) await cluster.kill(name);
  await search(page, "storm");
  await sees(page, "Unable to load the data. Nothing was changed. No data centre is responding. Retrying in");
  await shot(page, "down");
});
