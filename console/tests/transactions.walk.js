// Orders with several legs: how they are listed and found, and that each action changes all legs as its preview says.
import assert from "node:assert/strict";
import { dayOf } from "./samples.js";
import { button, cellsOf, check, downloaded, sees, submit, until, visit, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const HOSTILE = "<img src=x onerror=alert(1)> \u202egnp";
const leg = (debit_account, credit_account, amount) => ({ debit_account, credit_account, amount: String(amount) });
const checkout = (total) => [leg("user:ann:cash", "clearing", total), leg("clearing", "seller", total * 0.9), leg("clearing", "fees", total * 0.1)];
const post = (cluster, id, transfers, more) => cluster.must("POST", `${MAIN}/transactions`, { id, transfers, ...more });
const balancesOf = async (cluster, id) => (await cluster.must("GET", `${MAIN}/accounts/${id}`)).balances;
const totalsOf = async (cluster, id) => (await cluster.must("GET", `${MAIN}/transactions/${id}`)).totals[0];
const minor = (text) => String(BigInt(text.replace("\u2212", "-").replace(/[^\d-]/g, "")));

/** Sends the open form, and compares every account with what the preview promised. */
async function submitAsPreviewed(cluster, page, done) {
  const promised = await cellsOf(page, "Balances after this request");
  const heads = await page.locator(".preview th").allInnerTexts();
  await submit(page);
  await sees(page, done);
  for (const row of promised) {
    const { balance, available } = await balancesOf(cluster, row[0]);
    const column = (head) => minor(row[heads.indexOf(heads.includes(head) ? head : "Balance")]);
    assert.deepEqual([row[0], column("Balance"), column("Available")], [row[0], balance, available]);
  }
}

const walk = walks({
  async prepare(cluster) {
    await cluster.must("PATCH", MAIN, { search: { reference: true, amount: true, refused: true } });
    const open = (id, asset, more) => cluster.must("POST", `${MAIN}/accounts`, { id, asset, ...more });
    const limit = "debits_must_not_exceed_credits";
    for (const id of ["user:ann:cash", "seller", "poor"]) await open(id, "USD/2", { limit });
    for (const id of ["clearing", "fees", "fx:usd"]) await open(id, "USD/2");
    for (const id of ["user:ann:euros", "fx:eur"]) await open(id, "EUR/2");
    await open("bank", "USD/2", { normal_side: "debit" });
    await post(cluster, "deposit", [leg("bank", "user:ann:cash", 1_000_000)]);
  },
});

walk("a refund of an exchange returns both currencies, and one leg alone takes an extra step", async ({ cluster, open }) => {
  await post(cluster, "exchange", [leg("user:ann:cash", "fx:usd", 9950), leg("fx:eur", "user:ann:euros", 9154)]);
  const page = await open("sam", "#/main/payment/exchange~0");
  await sees(page, "This is one leg of the transaction exchange");
  assert.equal(await button(page, /^Refund up to/).count(), 0);
  await button(page, "Refund only this leg").click();
  await sees(page.locator(".preview"), "99.50 USD will move");
  assert.equal(await page.locator("form.panel button.primary").getAttribute("aria-disabled"), "true");
  await check(page, "leg-refund");
  await page.keyboard.press("Escape");

  await page.getByRole("link", { name: "View the whole transaction" }).click();
  await sees(page.locator("h1"), "99.50 USD and 91.54 EUR Paid");
  await button(page, "Refund …").click();
  await submitAsPreviewed(cluster, page, "The refund succeeded.");
  await sees(page.locator("h1"), "Refunded");
  assert.deepEqual([(await balancesOf(cluster, "user:ann:euros")).balance, (await balancesOf(cluster, "user:ann:cash")).balance], ["0", "1000000"]);
  await sees(page, "Refunded sam 91.54 EUR and 99.50 USD");
  assert.equal(await page.evaluate(() => document.activeElement.tagName), "H1");
  await check(page, "exchange");
});

walk("an order is adjusted, captured, voided and refunded by keyboard, and stays one row", async ({ cluster, open }) => {
  await post(cluster, "order", checkout(10_000), { pending: true, reference: `cart ${HOSTILE}`, timeout_seconds: 86_400 });
  const page = await open("sam", "#/main/transaction/order");
  const begin = async (name, amount) => {
    await button(page, name).press("Enter");
    if (amount) await page.keyboard.type(amount);
  };
  await sees(page, /100.00 USD Uncaptured No money moved. The hold expires on.*From \(debited\) user:ann:cash 100.00 USD Through clearing 100.00 USD To/);
  await check(page, "transaction-held");

  await begin("Adjust hold …", "99999");
  await sees(page.locator(".preview"), /would be declined.*user:ann:cash/);
  await page.keyboard.press("Control+a");
  await page.keyboard.type("120");
  await submitAsPreviewed(cluster, page, "On hold 120.00 USD");
  await begin("Capture …", "70");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await sees(page.locator(".preview"), "\u221270.00 USD");
  await check(page, "capture");
  await submitAsPreviewed(cluster, page, "On hold 50.00 USD Paid 70.00 USD");
  await begin("Void hold …");
  await submitAsPreviewed(cluster, page, "70.00 USD (originally 100.00 USD) Paid");
  await begin("Refund …", "27.06");
  await page.keyboard.press("Tab");
  await page.keyboard.type("torn");
  await sees(page.locator(".preview"), "+27.06 USD");
  await check(page, "transaction-refund");
  await submitAsPreviewed(cluster, page, "Refunded 27.06 USD Left to refund 42.94 USD");
  assert.equal((await balancesOf(cluster, "clearing")).balance, "0");
  await sees(page, "Refunded: torn sam 27.06 USD");
  assert.deepEqual((await cellsOf(page, "Timeline")).map((row) => row[1]), ["Placed on hold", "Hold adjusted", "Captured", "Hold voided", "Refunded: torn"]);

  await visit(page, "#/main/search?q=cart");
  await sees(page, "1 transaction in main matches");
  await visit(page, "#/main/transactions?account=clearing");
  assert.deepEqual((await cellsOf(page, "Latest bookings")).map((row) => [row[0].split(" ")[0], row[1], row.at(-1)]), [["order", "Partially refunded", "70.00 USD (originally 100.00 USD)"]]);
  assert.equal(await page.locator("main img").count(), 0);

  const auditor = await open("fiona", "#/main/transaction/order");
  await sees(auditor, /Hold adjusted sam 120.*Captured sam 70.*Hold voided sam .*Refunded: torn sam 27/);
  await auditor.getByText("Proofs").click();
  assert.equal((await cellsOf(auditor, "A proof shows")).length, 6);
  await check(auditor, "transaction");
  assert.equal(JSON.parse((await downloaded(auditor, /^Download proof of capture-.*~0/)).text).transfer.amount, "7000");
  const reader = await open("rita", "#/main/transaction/order");
  assert.doesNotMatch(await sees(reader, "You do not have permission to change this transaction."), /Proofs|Refund …/);
});

walk("a declined transaction names the account that caused it, on the page of every leg", async ({ cluster, open }) => {
  await cluster.call("POST", `${MAIN}/transactions`, { id: "split", transfers: [leg("user:ann:cash", "seller", 500), leg("poor", "seller", 700)] });
  const page = await open("sam", "#/main/transaction/split");
  await sees(page.locator(".headline"), "12.00 USD Declined No money moved. poor had insufficient funds for 7.00 USD");
  await check(page, "transaction-declined");
  await visit(page, "#/main/payment/split~0");
  await sees(page.locator(".headline"), "another leg was declined: poor had insufficient funds for 7.00 USD");
  await visit(page, "#/main/transaction/nothing");
  await sees(page, "Transaction “nothing” was not found in main.");
});

walk("the list is filtered by status, date, amount and account", async ({ cluster, open }) => {
  await post(cluster, "held", checkout(4000), { pending: true, effective_date: "2025-03-04" });
  const page = await open("rita", "#/main/transactions");
  const lists = (ids) => sees(page.locator("tbody .id"), new RegExp(`^${ids}$`));
  await lists("held order exchange deposit");
  await check(page, "transactions");
  for (const [status, ids] of [["Declined", "split"], ["Uncaptured", "held"], ["Refunded", "order exchange"], ["Paid", "deposit"]]) {
    await page.getByLabel("Status").selectOption({ label: status });
    await lists(ids);
  }
  await button(page, "Clear filters").click();
  await page.getByLabel("End date").fill("2025-03-04");
  await lists("held");
  await visit(page, "#/main/transactions");
  await page.getByLabel("Minimum in USD").fill("5000");
  await lists("deposit");
  await page.getByLabel("Account").fill("nobody");
  await sees(page, "There is no account “nobody”.");
  await visit(page, "#/main/search?q=ann");
  await sees(page, /2 accounts in main match.*user:ann:cash.*user:ann:euros/);
});

walk("pending and reversed refunds, and legs with holds of their own, are told apart", async ({ cluster, open }) => {
  const act = (id, action, body) => cluster.must("POST", `${MAIN}/transactions/${id}/${action}`, body);
  await post(cluster, "disputed", checkout(10_000));
  await act("disputed", "refund", { id: "chargeback", amount: "4000" });
  await act("chargeback", "refund", { id: "won" });
  await act("disputed", "refund", { id: "by-bank", amount: "3000", pending: true });
  const page = await open("sam", "#/main/transactions");
  const events = async () => (await cellsOf(page, "Timeline")).map((row) => `${row[1]} ${row.at(-1)}`);
  await sees(page, "disputed Refund pending");
  await visit(page, "#/main/payment/disputed~0");
  await sees(page.locator(".headline"), "to clearing. A refund of 30.00 USD is still pending");
  await visit(page, "#/main/account/clearing");
  await sees(page, /Uncaptured holds.*by-bank/);
  await visit(page, "#/main/transaction/disputed");
  await page.getByRole("link", { name: "View pending refund by-bank" }).click();
  await button(page, "Complete refund …").click();
  await page.keyboard.type("10");
  await sees(page.locator(".preview"), "+10.00 USD");
  await submitAsPreviewed(cluster, page, "10.00 USD (originally 30.00 USD) Refund completed");
  await visit(page, "#/main/transaction/chargeback");
  await sees(page.locator("h1"), "40.00 USD Refunded, later reversed");
  await visit(page, "#/main/transaction/disputed");
  await sees(page, "Left to refund");
  assert.deepEqual(await events(), ["Paid 100.00 USD", "Refunded 40.00 USD", "Refund reversed 40.00 USD", "Refund requested 30.00 USD", "Refund completed 10.00 USD"]);
  await visit(page, "#/main/transaction/won");
  await sees(page.locator(".headline"), "Refund reversed This is part of disputed. It takes a refund back");

  await post(cluster, "single", [leg("user:ann:cash", "fees", 300)], { reference: "umbrella" });
  await act("single", "refund", { id: "on-its-way", rest: true, pending: true });
  await visit(page, "#/main/search?q=umbrella");
  await sees(page.locator("tbody .status"), /^Refund pending$/);

  const held = (amount, more) => ({ ...leg("user:ann:cash", "fees", amount), pending: true, ...more });
  await post(cluster, "mixed", [leg("user:ann:cash", "seller", 5000), held(1000), held(2000, { timeout_seconds: 1 })]);
  await until(async () => (await totalsOf(cluster, "mixed")).held === "1000", "a leg has expired");
  await visit(page, "#/main/transaction/mixed");
  await sees(page, "On hold 10.00 USD");
  assert.deepEqual(await events(), ["Paid 50.00 USD", "Placed on hold 30.00 USD", "Hold expired "]);
  await button(page, "Capture …").click();
  assert.doesNotMatch(await sees(page, "You can capture the others only in full."), /Adjust hold/);
  await submitAsPreviewed(cluster, page, "Paid 60.00 USD");
  await visit(page, "#/main/overview");
  await sees(page, "To watch clearing accounts, set a chart of accounts.");
});

walk("the page of a single transfer names adjustments, pending refunds and reversals as its transaction does", async ({ cluster, open }) => {
  const act = (id, action, body) => cluster.must("POST", `${MAIN}/transactions/${id}/${action}`, body);
  const page = await open("sam");
  const shows = async (id, text) => {
    await visit(page, `#/main/payment/${id}`);
    await sees(page.locator(".headline"), `Payment ${id} ${text}`);
  };
  await post(cluster, "hotel", [leg("user:ann:cash", "fees", 10_000)], { pending: true });
  await act("hotel", "adjust", { id: "minibar", amount: "15000" });
  await act("hotel", "adjust", { id: "longer", timeout_seconds: 9000 });
  await shows("hotel", "Uncaptured No money moved. 150.00 USD is on hold");
  await shows("minibar", "Hold adjusted No money moved. This changed hold hotel to 150.00 USD.");
  await shows("longer", "Hold adjusted No money moved.");
  await act("hotel", "capture", { id: "bill", amount: "12000" });
  await act("hotel", "refund", { id: "claim", amount: "4000" });
  await act("claim", "refund", { id: "appeal", amount: "1000" });
  await act("hotel", "refund", { id: "wire", amount: "500", pending: true });
  await shows("wire", "Refund pending No money moved.");
  await act("wire", "capture", { id: "wired" });
  await shows("wired", "Refund completed 5.00 USD moved from fees to user:ann:cash, to complete refund wire.");
  assert.equal(await button(page, /^Refund/).count(), 0);
  await shows("claim", "Refunded, later partly reversed 40.00 USD moved from fees to user:ann:cash, as a refund of bill. 10.00 USD was later reversed.");
  await shows("appeal", "Refund reversed 10.00 USD moved from user:ann:cash to fees, to reverse refund claim.");
  await shows("hotel", "Captured 120.00 USD moved from user:ann:cash to fees. The remaining 30.00 USD was released to user:ann:cash. 35.00 USD of the amount paid was refunded.");
  const refunds = ["Refunded", "Refund reversed", "Refund requested", "Refund completed"];
  const rows = await cellsOf(page, "Timeline");
  assert.deepEqual(rows.slice(1).map((row) => row[1]), ["Hold adjusted", "Hold adjusted", "Captured", ...refunds]);
  assert.equal(rows.reduce((sum, row) => sum + Number(minor(row.at(-1))), 0), 8500);
  await visit(page, "#/main/search?q=appeal");
  await sees(page.locator("tbody .status"), /^Refund reversed$/);
  await visit(page, "#/main/transaction/hotel");
  assert.deepEqual((await cellsOf(page, "Timeline")).slice(3).map((row) => row[1]), ["Captured", "Remainder released", ...refunds]);
});

walk("a refund shows while the rest is on hold, and on the scheduled transfer that it refunds", async ({ cluster, open }) => {
  await post(cluster, "parts", checkout(2000), { pending: true });
  await cluster.must("POST", `${MAIN}/transactions/parts/capture`, { id: "part-1", amount: "1000", final: false });
  await cluster.must("POST", `${MAIN}/transactions/parts/refund`, { id: "part-back", amount: "100" });
  const page = await open("sam", "#/main/transactions?status=refunded");
  await sees(page, "parts Partially captured, with a refund");
  await cluster.must("POST", `${MAIN}/transactions/parts/void`, { id: "no-more" });

  await cluster.must("POST", `${MAIN}/transfers`, { id: "rent", ...leg("user:ann:cash", "fees", 700), execute_on: dayOf(0), retry_until: dayOf(-1) });
  const paid = await until(async () => (await cluster.must("GET", `${MAIN}/transfers/rent`)).resolved_by, "the rent is paid");
  await cluster.must("POST", `${MAIN}/transfers/${paid}/refund`, { id: "rent-back" });
  await visit(page, "#/main/transaction/rent");
  await sees(page.locator(".headline"), /Paid as scheduled.*7.00 USD of the amount paid was refunded/);
  await visit(page, "#/main/transactions");
  await sees(page, "Scheduled as rent Refunded");
});

walk("a ledger with a cut-off time and without search lists an account's transactions with their business days", async ({ cluster, open }) => {
  await cluster.must("POST", "/v1/ledgers", { id: "west", time_zone: "America/Los_Angeles", day_ends: "17:00" });
  for (const id of ["a", "b"]) await cluster.must("POST", "/v1/ledgers/west/accounts", { id, asset: "USD/2" });
  await cluster.must("POST", "/v1/ledgers/west/transfers", { id: "late", ...leg("a", "b", 900), effective_at: "2025-03-04T20:00:00-08:00" });
  const page = await open("rita", "#/west/transactions?account=a");
  await sees(page, /late Paid .* Business day 5 Mar 2025/);
  await visit(page, "#/west/overview");
  assert.doesNotMatch(await sees(page, "All debits per day"), /Unable to load/);
});

walk("an open hold is listed behind a thousand newer payments", async ({ cluster, open }) => {
  await cluster.must("POST", `${MAIN}/transfers/batch`, { transfers: Array.from({ length: 1000 }, (_, n) => ({ id: `small-${n}`, ...leg("bank", "fees", 1) })) });
  const page = await open("rita", "#/main/transactions?status=uncaptured");
  for (const [filter, ids] of [["", "held"], ["from=2025-03-05", ""], ["until=2025-03-04&min=40", "held"], ["min=40.01", ""], ["account=seller", "held"]]) {
    await visit(page, `#/main/transactions?status=uncaptured&${filter}`);
    await (ids ? sees(page.locator("tbody .id"), new RegExp(`^${ids}$`)) : sees(page, "No transactions match."));
  }
});

walk("a refund is not sent if the order has changed, and one that needs approval waits", async ({ cluster, open }) => {
  await post(cluster, "shared", checkout(50_000));
  const page = await open("sam", "#/main/transaction/shared");
  await button(page, "Refund …").click();
  await page.getByLabel("Amount in USD").fill("10");
  await sees(page.locator(".preview"), "+10.00 USD");
  await cluster.must("POST", `${MAIN}/transactions/shared/refund`, { id: "by-program", amount: "1000" });
  await submit(page);
  await sees(page, "Another request made a conflicting change first.");
  assert.equal((await totalsOf(cluster, "shared")).refunded, "1000");

  await cluster.must("PUT", `${MAIN}/approval-rules`, { amounts: { "USD/2": "30000" } });
  await sees(page, "Left to refund 490.00 USD");
  await button(page, "Refund …").click();
  await page.getByLabel("Amount in USD").fill("295");
  // The earlier refund came before the rules, so it does not count.
  assert.doesNotMatch(await sees(page.locator("form.panel"), "+295.00 USD"), /approv/);
  await page.getByLabel("Amount in USD").fill("300");
  await button(page, /^Request approval: Refund 300.00/).click();
  await page.getByRole("link", { name: "View request" }).click();
  await button(page, "Withdraw request").click();
  await sees(page.locator("h1"), "Declined");
  await visit(page, "#/main/transaction/shared");
  await button(page, "Refund …").click();
  await button(page, /^Request approval: Refund 490.00/).click();
  await sees(page, "Waiting for approval.");
  const colleague = await open("sue", "#/main/transaction/shared");
  await colleague.getByRole("link", { name: /^Refund transaction shared \(490.00/ }).click();
  await button(colleague, /^Approve/).click();
  await sees(page, /Refunded 500.00 USD.*Refunded sam, approved by sue 490.00 USD/);
});

walk("each refund has its own author, although others asked at the same time", async ({ cluster, open }) => {
  await post(cluster, "busy", checkout(1000));
  const refund = (as, body, headers) => cluster.call("POST", `${MAIN}/transactions/busy/refund`, body, { as, headers });
  await refund("sam", { id: "by-sam", amount: "100" });
  assert.equal((await refund("fiona", { id: "too-much", amount: "5000" })).body.code, "refund_exceeds_payment");
  await refund("sue", { amount: "200" }, { "Idempotency-Key": "by-sue" });
  await sees(await open("rita", "#/main/transaction/busy"), /Refunded sam 1.00 USD.*Refunded sue 2.00 USD/);

  // Refunds from before format level 13 have no author.
  await refund("sam", { id: "by-console", amount: "300", metadata: { console_user: "sammy" } });
  const openAsOlder = async (person) => {
    const page = await open(person, "#/main/accounts");
    await page.route("**/transactions/by-*", async (route) => route.fulfill({ json: { ...(await (await route.fetch()).json()), author: undefined } }));
    await visit(page, "#/main/transaction/busy");
    return page;
  };
  await sees(await openAsOlder("rita"), "Refunded sammy (console) 3.00 USD");
  await sees(await openAsOlder("fiona"), /sam \(audit log\) 1.00 USD.*sue \(audit log\) 2.00 USD/);
});

walk("an order shows what each leg holds, captured and refunded, also for a source that is first needed later", async ({ cluster, open }) => {
  const act = (id, action, body) => cluster.must("POST", `${MAIN}/transactions/${id}/${action}`, body, { as: "sue" });
  for (const id of ["promo", "driver"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "USD/2" });
  await post(cluster, "voucher", [leg("bank", "promo", 5000)]);
  const fare = { sources: [{ account: "promo", max: "500" }, { account: "user:ann:cash" }], credit_account: "driver", amount: "400", code: "fare" };
  await post(cluster, "ride", [{ ...leg("driver", "fees", 40), code: "fee" }, fare], { pending: true, reference: "trip-7" });
  const page = await open("sam", "#/main/transaction/ride");
  await button(page, "Adjust hold …").click();
  await page.keyboard.type("20");
  await submitAsPreviewed(cluster, page, "On hold 20.00 USD");
  await act("ride", "capture", { id: "first", amount: "1000", final: false });
  await act("ride", "refund", { id: "sorry", amount: "200" });
  await page.reload();
  await sees(page, /\(paid and on hold, before refunds\) From \(debited\) promo 5.00 USD user:ann:cash 15.00 USD.*Captured sue.*Original amount On hold Captured Refunded/);
  assert.deepEqual((await cellsOf(page, "Legs")).map((row) => [row[1], ...row.slice(-4).map(minor)]), [
    ["driver", "40", "100", "100", "20"], ["promo", "400", "0", "500", "100"], ["user:ann:cash", "0", "1000", "500", "100"],
  ]);
  await check(page, "order-legs");
  await visit(page, "#/main/payment/ride~2");
  await sees(page, /The remaining 10.00 USD is on hold.*Listed as a source.*Hold adjusted sam.*Captured sue/);
  await check(page, "later-source");

  await act("ride", "capture", { id: "waived", transfers: { "ride~0": "0" } });
  await act("sorry", "refund", { id: "not-sorry" });
  await visit(page, "#/main/transaction/waived");
  await sees(page, /10.00 USD Captured This is part of ride.*Captured sue 10.00 USD.*fees Voided fee/);
  await check(page, "waived-leg");
  await visit(page, "#/main/account/driver?view=book");
  await sees(page, /not-sorry~\d Refund reversed promo fare trip-7.* sorry~\d Refund fees fee trip-7/);
  await check(page, "statement-codes");
  const lines = (await downloaded(page, "Download full statement")).text.trim().split("\r\n").slice(1).map((line) => line.replaceAll('"', "").split(","));
  assert.deepEqual(new Set(lines.map((cells) => [cells[6], cells[7], cells[12]].join())), new Set(["fare", "fee"].flatMap((code) => ["capture", "refund", "refund_reversal"].map((type) => `${code},trip-7,${type}`))));
  await visit(page, "#/main/events?type=refund_reversed");
  await sees(page, "Refund reversed not-sorry 2.00 USD");

  await post(cluster, "short", [fare], { pending: true, reference: "around the corner" });
  await act("short", "adjust", { id: "detour", amount: "900" });
  await visit(page, "#/main/payment/short");
  await sees(page, "This is one leg of the transaction short");
  await visit(page, "#/main/search?q=corner");
  await sees(page, "9.00 USD (originally 4.00 USD)");
});

walk("a refund that grows while it waits leads the checker and the maker to a new approval", async ({ cluster, open }) => {
  await post(cluster, "growing", checkout(90_000), { pending: true });
  await cluster.must("POST", `${MAIN}/transactions/growing/capture`, { id: "grown-1", amount: "40000", final: false });
  await cluster.must("POST", `${MAIN}/transactions/growing/refund`, { id: "small", amount: "20000" });
  const maker = await open("sam", "#/main/transaction/growing");
  await button(maker, "Refund …").click();
  await sees(maker.locator(".preview"), "A second person must approve this. It refunds 200.00 USD, in addition to earlier refunds");
  await button(maker, /^Request approval: Refund 200.00/).click();
  await sees(maker, "Waiting for approval.");
  await cluster.must("POST", `${MAIN}/transactions/growing/capture`, { id: "grown-2" });

  const checker = await open("sue", "#/main/waiting");
  await checker.getByRole("link", { name: /^Refund transaction growing/ }).click();
  await button(checker, /^Approve.*200.00/).click();
  assert.doesNotMatch(await sees(checker, "Replaced: Refund transaction growing (200.00 USD) No money moved."), /Completed|was applied/);
  await check(checker, "approval-replaced");
  await sees(maker, "Waiting for approval. The amount grew");
  assert.equal((await totalsOf(cluster, "growing")).refunded, "20000");
  await checker.getByRole("link", { name: "View the new request" }).click();
  await sees(checker, "Amount 700.00 USD");
  await button(checker, /^Approve.*700.00/).click();
  await sees(maker, /Refunded 900.00 USD.*Request approved/);
  await visit(checker, "#/main/events?type=approval_finished");
  await sees(checker, /\(replaced\) 200.00 USD.*\(done\) 700.00 USD/);
  await check(checker, "approval-events");

  await post(cluster, "trade", [leg("user:ann:cash", "fees", 50_000), leg("fees", "user:ann:cash", 45_000)]);
  const { body } = await cluster.call("POST", `${MAIN}/transactions/trade/refund`, { id: "untrade", pending: true }, { as: "sam" });
  await visit(checker, `#/main/waiting/${body.approval.id}`);
  await sees(checker, /Refund transaction trade \(up to 500.00 USD\).*Amount 50.00 USD, or up to 500.00 USD/);
  await check(checker, "approval-amounts");
});

walk("a refund pays once when its data centre is killed before the response arrives", async ({ cluster, open }) => {
  await post(cluster, "storm", checkout(3000));
  const owner = await cluster.ownerOf((await cluster.must("GET", MAIN)).shard);
  const page = await open("sam", "#/main/transaction/storm", { at: owner });
  await page.locator("html[data-loaded]").waitFor();
  await page.route(`${cluster.urls[owner]}${MAIN}/transactions/storm/refund`, async (route) => {
    assert.equal((await route.fetch()).status(), 201);
    await cluster.kill(owner);
    await route.abort();
  });
  await button(page, "Refund …").click();
  await page.getByLabel("Amount in USD").fill("5");
  await sees(page.locator(".preview"), "+5.00 USD");
  await page.locator("form.panel button.primary").dblclick();
  await sees(page, /did not respond.*Refunded 5.00 USD.*The refund succeeded/);
  assert.equal((await totalsOf(cluster, "storm")).refunded, "500");
});
