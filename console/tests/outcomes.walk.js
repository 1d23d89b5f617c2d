// What the console says about its own writes after a response was lost.
import assert from "node:assert/strict";
import { check, sees, until, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const CLAIMS_NOTHING_HAPPENED = /Request (failed|declined|expired)|Nothing was changed|No money moved|moved no money/;

const pay = (cluster, id, amount, more = {}) => cluster.must("POST", `${MAIN}/transfers`, { id, debit_account: "alice", credit_account: "shop", amount, ...more });
const button = (page, name) => page.getByRole("button", { name });

// What the browser gets for a request.
const proxyPage = (status) => (route) => route.fulfill({ status, contentType: "text/html", body: "<h1>Proxy</h1>" });
const json = (status, body) => (route) => route.fulfill({ status, json: body });
const dropped = (route) => route.abort();
const forwarded = (route) => route.fallback();
const bookedAndLost = async (route) => {
  await route.fetch();
  await route.abort();
};

/** Gives the requests that match these responses in order, and the last one from then on. `script.responses` can be replaced. */
async function intercept(page, pattern, ...responses) {
  const script = { responses, requests: 0 };
  await page.route(pattern, (route) => {
    script.requests += 1;
    return (script.responses.length > 1 ? script.responses.shift() : script.responses[0])(route);
  });
  return script;
}

async function prepareRefund(open, id) {
  const page = await open("sam", `#/main/payment/${id}`);
  await button(page, /^Refund up to/).click();
  await page.getByLabel("Amount in EUR").fill("1");
  await sees(page.locator(".preview"), "1.00 EUR will move");
  return { page, submit: () => page.locator("form.panel button.primary").click() };
}

const walk = walks({
  async prepare(cluster) {
    for (const id of ["alice", "shop", "bank", "outside"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/2" });
    await cluster.must("POST", `${MAIN}/accounts`, { id: "kiosk", asset: "EUR/2", limit: "debits_must_not_exceed_credits" });
  },
});

const NOT_FROM_THE_LEDGER = { "404 page": proxyPage(404), "200 page": proxyPage(200), "200 with other JSON": json(200, { status: "ok" }) };

for (const [index, [name, response]] of Object.entries(NOT_FROM_THE_LEDGER).entries()) {
  walk(`a booked refund stays unknown while a proxy responds with a ${name}`, async ({ cluster, open }) => {
    const id = `behind-proxy-${index}`;
    await pay(cluster, id, "900");
    const { page, submit } = await prepareRefund(open, id);
    const script = await intercept(page, "**/reverse", bookedAndLost, response);
    await submit();
    await until(() => script.requests > 3, "the refund was sent again");
    assert.doesNotMatch(await sees(page, /Outcome unknown\. (Checking|Still checking) whether money moved/), CLAIMS_NOTHING_HAPPENED);
    script.responses = [forwarded];
    await sees(page, "The refund of 1.00 EUR succeeded.");
    assert.equal((await cluster.must("GET", `${MAIN}/transfers/${id}`)).refunded_amount, "100");
  });
}

walk("a decline that is not recorded leaves a booked refund unknown, also on other pages", async ({ cluster, open }) => {
  await pay(cluster, "unrecorded", "900");
  const { page, submit } = await prepareRefund(open, "unrecorded");
  await intercept(page, "**/reverse", bookedAndLost, json(422, { code: "dated_before_payment", retryable: false }));
  await submit();
  assert.doesNotMatch(await sees(page, /Unable to confirm whether money moved\..*dated_before_payment/), CLAIMS_NOTHING_HAPPENED);
  await check(page, "unknown-after-rejection");
  await page.getByRole("link", { name: "Accounts", exact: true }).click();
  await sees(page.locator(".global-notices"), "Unable to confirm whether money moved.");
});

walk("a recorded decline settles a refund whose first attempt was lost", async ({ cluster, open }) => {
  await pay(cluster, "gum", "300", { credit_account: "kiosk" });
  const { page, submit } = await prepareRefund(open, "gum");
  await pay(cluster, "kiosk-out", "300", { debit_account: "kiosk" });
  await intercept(page, "**/reverse", dropped, forwarded);
  await submit();
  await sees(page, "Request failed. This request moved no money. kiosk has insufficient funds for this refund.");
});

walk("a request for approval does not settle a refund whose first attempt was lost", async ({ cluster, open }) => {
  await pay(cluster, "late-rule", "900");
  const { page, submit } = await prepareRefund(open, "late-rule");
  await page.route("**/approvals/a1", json(200, { status: "pending" }));
  await intercept(page, "**/reverse", bookedAndLost, json(409, { code: "approval_needed", approval: { ledger: "main", id: "a1" } }));
  await submit();
  assert.doesNotMatch(await sees(page, /Unable to confirm whether money moved\..*required approval/), CLAIMS_NOTHING_HAPPENED);
});

walk("a proxy's 404 is not shown as a payment that does not exist", async ({ cluster, open }) => {
  await pay(cluster, "there", "900");
  const page = await open("sam", "#/main/accounts");
  await page.route("**/transfers/there", proxyPage(404));
  await page.evaluate(() => (location.hash = "#/main/payment/there"));
  assert.doesNotMatch(await sees(page, "A proxy responded instead of the ledger. (HTTP status 404)"), /not found/);
});

walk("an import does not count booked rows as declined after a lost response", async ({ cluster, open }) => {
  const page = await open("fiona", "#/main/import");
  const buffer = Buffer.from("date,text,amount\n2025-03-13,first,1.00\n2025-03-13,second,2.00\n");
  await page.locator("input[type=file]").setInputFiles({ name: "two.csv", mimeType: "text/plain", buffer });
  await page.getByLabel("Account to credit").fill("bank");
  await page.getByLabel("Account to debit").fill("outside");
  await button(page, "Preview import").click();
  const invalid = json(200, { data: [{ status: "invalid" }, { status: "invalid" }] });
  const script = await intercept(page, "**/transfers/batch", bookedAndLost, invalid, proxyPage(404));
  await button(page, "Post 2 payments").click();
  await sees(page, "Outcome unknown. Checking whether money moved for 2 rows. A proxy responded");

  await page.route("**/accounts?*", proxyPage(404));
  await page.evaluate(() => (location.hash = "#/main/accounts?prefix=b"));
  assert.doesNotMatch(await sees(page, "Unable to load accounts."), CLAIMS_NOTHING_HAPPENED);
  await page.goBack();
  script.responses = [forwarded];
  assert.doesNotMatch(await sees(page, "2 payments were posted."), /declined|rejected/);
  assert.equal((await cluster.must("GET", `${MAIN}/accounts/bank`)).balances.balance, "300");
});
