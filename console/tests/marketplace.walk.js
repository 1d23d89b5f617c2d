// A marketplace's support agent and accountant: payouts, refunds after a payout, annotations, search, journal entries and reports.
import assert from "node:assert/strict";
import { dayOf } from "./samples.js";
import { button, cellsOf, check, downloaded, sees, submit, visit, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const HOSTILE = "<img src=x onerror=alert(1)>";
const limit = "debits_must_not_exceed_credits";
const leg = (debit_account, credit_account, amount) => ({ debit_account, credit_account, amount: String(amount) });
const balancesOf = (cluster, ...ids) => Promise.all(ids.map(async (id) => (await cluster.must("GET", `${MAIN}/accounts/${id}`)).balances.balance));

/** Holds 30.00, and captures `fare`. Of 24.50, the booking fee is 2.50, the commission 5.50 and the driver's part 16.50. */
async function ride(cluster, id, driver, fare = 2450) {
  const share = (name, credit_account, rule) => ({ name, code: name, debit_account: "clearing:rides", credit_account, share: { of: "fare", ...rule } });
  const transfers = [
    { name: "fare", code: "fare", sources: [{ account: "rider:promo", max: "500" }, { account: "rider:cash" }], credit_account: "clearing:rides", amount: "3000" },
    share("booking", "revenue:booking", { fixed: "250" }),
    share("commission", "revenue:commission", { less: ["booking"], rate: "25/100" }),
    share("driver", driver, { rest: true }),
  ];
  await cluster.must("POST", `${MAIN}/transactions`, { id, pending: true, reference: `trip ${id}`, metadata: { processor_id: `ch_${id}` }, transfers });
  return cluster.must("POST", `${MAIN}/transactions/${id}/capture`, { id: `${id}:done`, amount: String(fare) });
}

const settle = (cluster, id, driver, until, more) => cluster.must("POST", `${MAIN}/transfers`, { id, ...leg(driver, "bank:eur", 1_000_000), amount_mode: "settle", until, ...more });

const walk = walks({
  people: { carl: ["reader", "corrector", "transfers:force"] },
  async prepare(cluster) {
    await cluster.must("PATCH", MAIN, { search: { reference: true, amount: true, refused: true, metadata: ["processor_id"] } });
    const types = { bank: "asset", rider: "liability", driver: "liability", equity: "equity", revenue: "revenue", cost: "expense" };
    const classes = [
      ...Object.entries(types).map(([name, type]) => ({ match: `${name}:*`, type, name })),
      { match: "clearing:*", type: "liability", name: "Clearing", clears_within_hours: 48 },
      { match: "goodwill:*", type: "expense", pays_refunds: true },
    ];
    await cluster.must("PUT", `${MAIN}/chart`, { classes, year_starts: "01-01", closing_code: "closing" });
    const accounts = [
      ...["bank:eur", "goodwill:eur", "cost:rent"].map((id) => ({ id, normal_side: "debit" })),
      ...["rider:cash", "rider:promo", "driver:omar", "driver:rosa", "driver:sven"].map((id) => ({ id, limit })),
      ...["clearing:rides", "revenue:booking", "revenue:commission", "revenue:other", "equity:retained"].map((id) => ({ id })),
      { id: "bank:usd", asset: "USD/2", normal_side: "debit" },
      { id: "revenue:usd", asset: "USD/2" },
    ];
    for (const account of accounts) await cluster.must("POST", `${MAIN}/accounts`, { asset: "EUR/2", ...account });
    await cluster.must("POST", `${MAIN}/transactions`, { id: "top-up", transfers: [leg("bank:eur", "rider:cash", 100_000), leg("bank:eur", "rider:promo", 10_000)] });
    await cluster.must("PUT", `${MAIN}/approval-rules`, { amounts: { "EUR/2": "100000" } });
  },
});

walk("a payout shows its calculation and lines, and is marked as rejected, paid and returned", async ({ cluster, open }) => {
  await ride(cluster, "one", "driver:omar");
  const { committed_at: until } = await ride(cluster, "two", "driver:omar");
  const later = await ride(cluster, "three", "driver:omar");
  await settle(cluster, "week-1", "driver:omar", until, { pending: true, reserve: { rate: "10/100", days: 30 } });
  const page = await open("sam", "#/main/account/driver:omar");
  assert.deepEqual((await cellsOf(page, "Newest first")).map((row) => row[4]), ["", "week-1", "week-1"]);
  await page.getByRole("row", { name: /two:done/ }).getByRole("link", { name: "week-1" }).click();
  assert.doesNotMatch(await sees(page.locator("main"), /29.70 EUR Payout pending.*Mark as paid.*Credits 33.00 EUR.*Reserve \(10% of the credits of 30 days\) −3.30 EUR.*Payout 29.70 EUR/), /Refund|Adjust|Capture/);
  assert.deepEqual((await cellsOf(page, "Lines covered")).map((row) => row.slice(1)), ["one", "two"].map((id) => [id, "driver", "driver", `trip ${id}`, "16.50", ""]));
  assert.equal((await downloaded(page, "Download all lines")).text.match(/,"driver","week-1"\r\n/g).length, 2);
  await check(page, "payout-pending");
  const mark = async (name, then) => {
    await button(page, `Mark as ${name} …`).click();
    await submit(page);
    await sees(page.locator("h1"), then);
  };
  await mark("rejected", "Payout rejected");

  await settle(cluster, "week-2", "driver:omar", later.committed_at, { pending: true });
  await visit(page, "#/main/payment/week-2");
  await sees(page, /49.50 EUR Payout pending.*Brought forward from earlier payouts 33.00 EUR.*Previous payout week-1.*week-1: 29.70 EUR/);
  await mark("paid", "Payout paid");
  assert.deepEqual(await balancesOf(cluster, "driver:omar"), ["0"]);
  const { resolved_by: capture } = await cluster.must("GET", `${MAIN}/transfers/week-2`);
  await visit(page, `#/main/payment/${capture}`);
  assert.doesNotMatch(await sees(page.locator("main"), "View payout"), /Refund/);
  await page.getByRole("link", { name: "View payout" }).click();
  await mark("returned", "Payout returned");
  assert.deepEqual(await balancesOf(cluster, "driver:omar"), ["4950"]);
  assert.deepEqual((await cellsOf(page, "Timeline")).map((row) => row[1]), ["Payout requested", "Payout paid", "Payout returned"]);

  await settle(cluster, "nothing", "driver:rosa", until, { pending: true });
  await visit(page, "#/main/transaction/nothing");
  assert.doesNotMatch(await sees(page.locator("main"), /Nothing to pay out No money moved.*covers no new lines/), /Mark as/);
});

walk("support refunds a ride after its driver was paid", async ({ cluster, open }) => {
  await ride(cluster, "late", "driver:sven");
  await settle(cluster, "sven-1", "driver:sven", (await ride(cluster, "fraud", "driver:sven")).committed_at);
  const page = await open("sam", "#/main/transaction/late");
  assert.deepEqual((await cellsOf(page, "Legs")).map((row) => `${row[0]} ${row.at(-1)}`), ["fare 5.00 EUR", "fare 19.50 EUR", "booking 2.50 EUR", "commission 5.50 EUR", "driver 16.50 EUR"]);
  await button(page, "Refund …").click();
  await sees(page.locator(".preview"), /would be declined.*driver:sven.*already paid out/);
  assert.equal(await page.getByLabel(/Skip balance|Late chargeback/).count(), 0);
  await page.getByLabel(/^booking/).selectOption({ label: "Keep it: do not refund this leg" });
  await page.getByLabel(/^driver/).selectOption("goodwill:eur");
  await button(page, /^Refund 22.00\sEUR/).waitFor();
  await check(page, "refund-options");
  const [booking] = await balancesOf(cluster, "revenue:booking");
  await submit(page);
  await sees(page, /Refunded 22.00 EUR Left to refund 2.50 EUR.*goodwill:eur paid 16.50 EUR for driver:sven/);
  assert.deepEqual(await balancesOf(cluster, "revenue:booking", "goodwill:eur", "driver:sven", "clearing:rides"), [booking, "1650", "0", "0"]);

  const forcing = await open("carl", "#/main/transaction/fraud");
  await button(forcing, "Refund …").click();
  await forcing.getByLabel("Skip balance and spending limits").check();
  await sees(forcing.locator(".preview"), "driver:sven −16.50 EUR −16.50 EUR");
  await submit(forcing);
  await sees(forcing, "The refund succeeded.");
  assert.deepEqual(await balancesOf(cluster, "driver:sven"), ["-1650"]);
});

walk("support picks the items of a declared order, and a payout shows its fee", async ({ cluster, open }) => {
  for (const id of ["driver:ada", "driver:ben"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/2", limit });
  const share = (name, debit_account, credit_account, rule) => ({ name, debit_account, credit_account, share: { of: ["lamp", "rug"], ...rule } });
  const transfers = [
    { name: "lamp", ...leg("rider:cash", "driver:ada", 6000) },
    { name: "rug", ...leg("rider:cash", "driver:ben", 4000) },
    share("tax", "rider:cash", "revenue:other", { rate: "7/100" }),
    share("coupon", "bank:eur", "rider:cash", { amount: "1000" }),
  ];
  await cluster.must("POST", `${MAIN}/transactions`, { id: "cart", customer: { pays: ["lamp", "rug", "tax"], receives: ["coupon"] }, transfers });
  const page = await open("sam", "#/main/transaction/cart");
  await button(page, "Refund …").click();
  await button(page, /^Refund 97.00\sEUR/).waitFor();
  await page.getByRole("checkbox", { name: /^Refund lamp/ }).uncheck();
  await button(page, /^Refund 38.80\sEUR/).waitFor();
  assert.doesNotMatch(await sees(page.locator(".preview"), /rider:cash \+38.80 EUR.*driver:ben −40.00 EUR/), /driver:ada/);
  await check(page, "refund-items");
  await submit(page);
  await sees(page, "Paid 97.00 EUR Refunded 38.80 EUR Left to refund 58.20 EUR");
  assert.deepEqual(await balancesOf(cluster, "driver:ada", "driver:ben"), ["6000", "0"]);
  await visit(page, "#/main/payment/cart~0");
  assert.doesNotMatch(await sees(page.locator("main"), "View the whole transaction"), /only this leg/);

  const { committed_at: until } = await cluster.must("GET", `${MAIN}/transactions/cart`);
  await settle(cluster, "ada-1", "driver:ada", until, { pending: true, fee: { credit_account: "revenue:other", fixed: "25" } });
  await visit(page, "#/main/payment/ada-1~0");
  await sees(page, /Payout pending.*The bank gets 59.75 EUR.*Payout fee −0.25 EUR.*Payout 59.75 EUR.*Lines covered.*cart/);
  await button(page, "Mark as paid …").click();
  await submit(page);
  await sees(page.locator("h1"), "Payout paid");
  assert.deepEqual(await balancesOf(cluster, "driver:ada"), ["0"]);
});

walk("a late chargeback is recorded after a partial and after a full refund", async ({ cluster, open }) => {
  const totalsOf = async (id) => (await cluster.must("GET", `${MAIN}/transactions/${id}`)).totals.map(({ refunded, refundable }) => [refunded, refundable]);
  for (const [id, amount] of [["part", "500"], ["whole", "2450"]]) {
    await ride(cluster, id, "driver:rosa");
    await cluster.must("POST", `${MAIN}/transactions/${id}/refund`, { id: `${id}:refund`, amount });
  }
  assert.doesNotMatch(await sees(await open("sam", "#/main/transaction/whole"), "Left to refund 0.00 EUR"), /chargeback|Refund …|permission/);
  const page = await open("carl", "#/main/transaction/part");
  await button(page, "Refund …").click();
  await page.getByLabel("Amount in EUR").fill("24.50");
  await sees(page, "You can refund at most 19.50 EUR.");
  await page.getByLabel("Late chargeback").check();
  assert.ok(await page.getByLabel("Skip balance").isChecked());
  await sees(page.locator(".preview"), "will total 29.50 EUR, which is 5.00 EUR more than was paid");
  await check(page, "chargeback");
  await button(page, /^Record a chargeback of 24.50\sEUR/).click();
  await sees(page, "Paid 24.50 EUR Refunded 29.50 EUR Left to refund 0.00 EUR");
  assert.deepEqual(await totalsOf("part"), [["2950", "0"]]);

  await visit(page, "#/main/transaction/whole");
  await sees(page, "Transaction whole");
  await button(page, "Record a chargeback …").click();
  await sees(page.locator(".preview"), "24.50 EUR more than was paid");
  await page.getByLabel(/^booking/).selectOption({ label: "Keep it: do not refund this leg" });
  await page.getByLabel(/^driver/).selectOption("goodwill:eur");
  await sees(page.locator(".preview"), /goodwill:eur \+16.50 EUR.*22.00 EUR more than was paid/);
  await submit(page);
  await sees(page, "Refunded 46.50 EUR");
  assert.deepEqual([await totalsOf("whole"), await balancesOf(cluster, "clearing:rides")], [[["4650", "0"]], ["0"]]);
});

walk("the overview's chart subtracts refunds from revenue, and leaves out closing entries", async ({ cluster, open }) => {
  const post = (path, body) => cluster.must("POST", `/v1/ledgers/shop/${path}`, body);
  await cluster.must("POST", "/v1/ledgers", { id: "shop" });
  await cluster.must("PUT", "/v1/ledgers/shop/chart", { closing_code: "closing", classes: [{ match: "bank", type: "asset" }, { match: "sales", type: "revenue" }, { match: "retained", type: "equity" }] });
  for (const id of ["bank", "sales", "retained"]) await post("accounts", { id, asset: "EUR/2" });
  await post("transfers", { id: "sale", effective_date: dayOf(2), ...leg("bank", "sales", 10_000) });
  await post("transfers/sale/refund", { id: "back", effective_date: dayOf(1), amount: "3000" });
  await post("transfers", { id: "close", effective_date: dayOf(1), code: "closing", ...leg("sales", "retained", 7000) });
  await sees(await open("rita", "#/shop/overview"), /Net revenue per day, in EUR.* 70.00 EUR in total/);
});

walk("an order is found by its total, its metadata and its current annotations", async ({ cluster, open }) => {
  await ride(cluster, "sought", "driver:rosa", 1053);
  const page = await open("sam", "#/main/transaction/sought");
  const edit = async (value) => {
    await button(page, "Edit annotations …").click();
    if (await page.getByLabel("Name 1").isEditable()) await page.getByLabel("Name 1").fill("ticket");
    await page.getByLabel("Value 1").fill(value);
  };
  await edit("T-1");
  await check(page, "annotations");
  await submit(page);
  await sees(page, /ticket T-1.*Changed 1 time, last by sam.*The annotations were saved/);
  await edit("T-2");
  await cluster.must("PATCH", `${MAIN}/transactions/sought/annotations`, { annotations: { ticket: HOSTILE } }, { as: "sue" });
  await submit(page);
  await sees(page, /last by sue.*Somebody else changed the annotations first/);
  assert.equal(await page.locator("main img").count(), 0);
  await page.getByRole("link", { name: HOSTILE }).click();
  await sees(page, /1 transaction in main matches.* sought /);
  for (const q of ["10.53", "rider:cash 10,53 today", "cash 10.53", "ch_sought"]) {
    await visit(page, `#/main/search?q=${encodeURIComponent(q)}`);
    await sees(page, new RegExp(`1 transaction in main matches “${q}”.* sought `));
  }
  await visit(page, "#/main/search?q=ticket%3DT-1");
  await sees(page, "No results in main");
  assert.doesNotMatch(await sees(await open("rita", "#/main/transaction/sought"), "last by sue"), /Edit annotations/);
});

walk("a search by total says how far it looked, and looks further on request", async ({ cluster, open }) => {
  await ride(cluster, "buried", "driver:rosa", 1177);
  await cluster.call("POST", `${MAIN}/transactions`, { id: "too-much", transfers: [leg("driver:omar", "revenue:other", 90_000), leg("driver:omar", "revenue:booking", 123)] });
  const small = (n) => ({ id: `small-${n}`, ...leg("bank:eur", "equity:retained", 1) });
  await cluster.must("POST", `${MAIN}/transfers/batch`, { transfers: Array.from({ length: 1000 }, (_, n) => small(n)) });
  await cluster.must("POST", `${MAIN}/transfers`, { ...small("last"), reference: "12.34" });
  const page = await open("sam", "#/main/search?q=11.77");
  await sees(page, /No results so far in main.*Only orders booked after \d+ \w+ \d{4}, [\d:]+ \(UTC\) were compared by their total/);
  await check(page, "search-older");
  await button(page, "Search older orders").click();
  assert.doesNotMatch(await sees(page, /1 transaction in main matches “11.77”.* buried /), /At least|older orders/);
  await visit(page, "#/main/search?q=901.23");
  await sees(page, /matches “901.23”.* too-much Declined/);
  await visit(page, "#/main/search?q=12.34");
  await sees(page, /small-last/);
  await button(page, "Search order totals").click();
  await button(page, "Search older orders").click();
  await sees(page.locator("h1"), /^1 payment in main matches “12.34”/);
});

walk("an accountant posts a journal entry, compares periods in one currency, and reads totals by code", async ({ cluster, open }) => {
  const book = (id, effective_date, code, ...parties) => cluster.must("POST", `${MAIN}/transfers`, { id, effective_date, code, ...leg(...parties) });
  await book("november", "2025-11-10", "ads", "bank:eur", "revenue:other", 10_000);
  await book("dollars", "2025-12-10", "ads", "bank:usd", "revenue:usd", 5000);
  await book("close", "2025-12-31", "closing", "revenue:other", "equity:retained", 25_000);
  const page = await open("fiona", "#/main/journal-entry");
  const enter = async () => {
    await button(page, "New journal entry …").click();
    await button(page, "Add a line").click();
    for (const [index, [account, side, amount]] of [["bank:eur", "debit", "120"], ["cost:rent", "debit", "30"], ["revenue:other", "credit", "149"]].entries()) {
      const line = page.getByRole("group", { name: `Line ${index + 1}` });
      await line.getByLabel("Account").fill(account);
      await line.getByLabel("Side").selectOption(side);
      await line.getByLabel(/^Amount/).fill(amount);
    }
    await sees(page, "They differ by 1.00 EUR.");
    await page.getByLabel(/^Amount/).last().fill("150");
    await page.getByLabel("Effective date").fill("2025-12-15");
    await page.getByLabel("Concerns date").fill("2025-10-31");
    await page.getByLabel("Reason (required)").fill("late invoice");
  };
  await enter();
  await sees(page.locator(".preview"), "cost:rent +30.00 EUR");
  await check(page, "journal-entry");
  await submit(page);
  await sees(page, "The journal entry was posted.");
  await enter();
  await sees(page.locator(".preview"), "This was already booked.");
  const { data } = await cluster.must("GET", `${MAIN}/accounts/cost:rent/postings`);
  assert.deepEqual(data.map(({ amount, concerns }) => [amount, concerns]), [["3000", "2025-10-31"]]);

  await visit(page, "#/main/income-statement?from=2025-12-01&until=2025-12-31");
  await page.getByLabel("Compare with").selectOption("previous");
  await sees(page, /In EUR Item 1 Dec 2025 to 31 Dec 2025 1 Nov 2025 to 30 Nov 2025 Change.*cost 30.00 0.00 \+30.00.*Net income 120.00 100.00 \+20.00 In USD/);
  await button(page, "Show in one currency …").click();
  await page.getByLabel("Report currency").fill("usd");
  await page.getByLabel("Closing rate").first().fill("1.2");
  await page.getByLabel("Closing rate").last().fill("1.1");
  await check(page, "report-rates");
  await submit(page);
  assert.doesNotMatch(await sees(page, /In USD.*Net income 194.00 110.00 \+84.00.*Your rates, in USD/), /In EUR/);
  assert.match((await downloaded(page, "Download CSV")).text, /"USD","Net income",194.00,110.00,84.00\r\n[^]*"EUR",.*,1.1,1.1\r\n/);
  await page.getByRole("link", { name: "revenue", exact: true }).click();
  await sees(page, /Closing entries are left out.*revenue:other 150.00 EUR/);
  await visit(page, "#/main/balance-sheet?on=2025-12-31&compare=previous&in=USD%2F2&rate.EUR%2F2=1.2&average_rate.EUR%2F2=1.1");
  await sees(page, /Total assets 314.00 120.00 \+194.00.*Earnings of this year.*Translation difference.*Total liabilities and equity 314.00 120.00 \+194.00/);

  await visit(page, "#/main/account/revenue:other?from=2025-11-01&until=2025-12-20");
  await page.getByLabel("Totals").selectOption("code");
  assert.deepEqual(await cellsOf(page, "Totals by code"), [["adjustment", "2", "0.00", "150.00", "150.00"], ["ads", "1", "0.00", "100.00", "100.00"]]);
  assert.match((await downloaded(page, "Download totals")).text, /"ads",1,"EUR",0.00,100.00,100.00/);
});
