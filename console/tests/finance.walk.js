import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { cellsOf, check, downloaded, sees, shot, until, walks } from "./walk.js";

const HOSTILE = "<img src=x onerror=alert(1)> \u202egnp\u2028é";

const press = (page, name) => page.getByRole("button", { name }).first().click();
const choose = (page, name, bytes) => page.locator("input[type=file]").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(bytes) });
const balance = async (cluster, ledger, id) => (await cluster.must("GET", `/v1/ledgers/${ledger}/accounts/${id}`)).balances.balance;

async function makeLedger(cluster, id, accounts, transfers = []) {
  await cluster.must("POST", "/v1/ledgers", { id, time_zone: "Europe/Berlin" });
  for (const account of accounts.filter((one) => one.id)) await cluster.must("POST", `/v1/ledgers/${id}/accounts`, { asset: "EUR/2", ...account });
  const plain = { accounts: accounts.filter((one) => !one.id).map((name) => ({ id: name, asset: "EUR/2" })) };
  const isOpen = ({ status }) => status === "opened" || status === "exists";
  await until(async () => (await cluster.must("POST", `/v1/ledgers/${id}/accounts/batch`, plain)).data.every(isOpen), "the accounts are open");
  for (const [index, [effective_date, debit_account, credit_account, amount, reference]] of transfers.entries())
    await cluster.must("POST", `/v1/ledgers/${id}/transfers`, { id: `t-${index}`, effective_date, debit_account, credit_account, amount, reference });
}

async function nameAccounts(page, credit, debit) {
  await page.getByLabel("Account to credit").fill(credit);
  await page.getByLabel("Account to debit").fill(debit);
  await press(page, "Preview import");
}

const walk = walks({ people: { vera: ["auditor"] } });

walk("the month is read for any day, closed by its name, and downloaded", async ({ cluster, open }) => {
  const customers = Array.from({ length: 120 }, (_, index) => `customer:${String(index).padStart(3, "0")}`);
  await makeLedger(cluster, "books", [{ id: "bank", normal_side: "debit" }, "-fees", ...customers], [
    ["2025-11-03", "bank", "customer:000", "1240000"],
    ["2025-11-30", "customer:000", "-fees", "250"],
    ["2025-12-01", "bank", "customer:001", "351040"],
  ]);
  const page = await open("fiona", "#/main/month");
  await sees(page, "No accounts yet.");
  await page.evaluate(() => (location.hash = "#/books/month"));
  await sees(page, "122 accounts in EUR 15 912.90 EUR 15 912.90 EUR");
  await press(page, "Next");
  await sees(page, "customer:119");
  await page.getByLabel("Date", { exact: true }).fill("2025-11-30");
  await sees(page, "122 accounts in EUR 12 402.50 EUR 12 402.50 EUR");
  await page.getByLabel("Account name starts with").fill("customer:00");
  await sees(page, /Credit balance customer:000 2\.50 EUR 12 400\.00 EUR 12 397\.50 EUR.*customer:009 0\.00 EUR 0\.00 EUR\s*$/);
  assert.match(await page.getByRole("link", { name: "customer:000" }).getAttribute("href"), /^#\/books\/account\/customer%3A000\?.*until=2025-11-30/);
  await check(page, "month");
  const lines = (await downloaded(page, "Download all accounts")).text.trim().split("\r\n");
  assert.deepEqual([lines.length, lines[1]], [123, `"books","2025-11-30","'-fees","EUR",0.00,2.50,0.00,2.50`]);
  await page.getByText("to accounting software").click();
  assert.match((await downloaded(page, "Download journal")).text, /books:customer:001/);

  const reader = await open("rita", "#/books/month?on=2025-11-30");
  await sees(reader, "You do not have permission to close November 2025.");
  assert.equal(await reader.getByRole("button", { name: /Close/ }).or(reader.getByRole("link", { name: /Import|Reconcile/ })).count(), 0);

  await press(page, "Close November 2025");
  await page.keyboard.type("October 2025\n");
  await sees(page, "The text does not match the period name.");
  await check(page, "month-close");
  assert.deepEqual((await cluster.must("GET", "/v1/ledgers/books/periods")).data, []);
  await page.getByLabel("Type “November 2025”").fill("november 2025");
  await page.keyboard.press("Enter");
  await sees(page, "This day is closed, so these totals are final.");
  await page.getByRole("link", { name: "View report" }).click();
  await sees(page, /November 2025 is closed\..*bank 0\.00 EUR 12 400\.00 EUR 0\.00 EUR 12 400\.00 EUR Dr/);
  await check(page, "period");
  await sees(page, createHash("sha256").update((await downloaded(page, "Download JSON")).text).digest("hex"));
  assert.match((await downloaded(page, "Download CSV")).text, /"customer:000","EUR","credit",0\.00,2\.50,12400\.00,12397\.50/);
});

walk("with an approval policy, a month stays open until a second person approves, and closing it can be requested again", async ({ cluster, open }) => {
  await makeLedger(cluster, "strict", ["bank", "shop"], [["2025-11-03", "bank", "shop", "100"]]);
  await cluster.must("PUT", "/v1/ledgers/strict/four-eyes", { periods: true });
  const page = await open("fiona", "#/strict/month?on=2025-11-30");
  const ask = async (notice) => {
    await press(page, "Close November 2025");
    await page.getByLabel("Type “November 2025”").fill("November 2025");
    await press(page, "Request approval");
    await sees(page, notice);
  };
  await ask("Waiting for approval. Nothing was changed yet");
  const [{ id, digest }] = (await cluster.must("GET", "/v1/ledgers/strict/approvals")).data;
  await cluster.must("POST", `/v1/ledgers/strict/approvals/${id}/decline`, { digest }, { as: "sue" });
  await sees(page, "Request declined.");
  await ask("Waiting for approval. Nothing was changed yet");
  assert.deepEqual((await cluster.must("GET", "/v1/ledgers/strict/periods")).data, []);

  const second = await open("sue", "#/strict/waiting", { at: "dc2" });
  await second.getByRole("link", { name: "Close a period" }).click();
  await press(second, /^Approve: Close the period ending 30\sNov\s2025$/);
  await sees(page, /This day is closed, so these totals are final\. Request approved\. The change was applied\./);
  assert.deepEqual((await cluster.must("GET", "/v1/ledgers/strict/periods")).data.map(({ through }) => through), ["2025-11-30"]);
});

walk("a file is previewed, posted once, and its rejected rows are fixed", async ({ cluster, open }) => {
  await makeLedger(cluster, "giro", ["bank"]);
  const file = [
    "Buchungstag;Verwendungszweck;Betrag",
    "03.12.2025;Miete Dezember;-1.200,00",
    `04.12.2025;${HOSTILE};32,00`,
    "15.12.2025;Kaffee;-2,10",
    "15.12.2025;Kaffee;-2,10",
    "16.12.2025;=1+1;7O,00",
    "17.12.2025;Rechnung 81;4.095,00",
  ].join("\n");
  const page = await open("fiona", "#/giro/import");
  await sees(page, "Import payments");
  await check(page, "import-empty");
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "dezember.csv"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, file);
  await sees(page, "Choose the accounts and amount column.");
  await page.getByText("Columns and advanced options").click();
  await check(page, "import-form");
  await nameAccounts(page, "bank", "outside");
  await sees(page, "Accounts not found in giro: outside.");
  await shot(page, "import-missing");
  await press(page, "Create 1 account in EUR");
  await sees(page, "Nothing has been posted yet. 5 payments are ready to post. 6 rows: 5 new, 1 rejected.");
  await sees(page, "<img src=x onerror=alert(1)> U+202Egnp");
  await sees(page, "bank 1 204.20 EUR 4 127.00 EUR");
  await check(page, "import");
  assert.equal(await balance(cluster, "giro", "bank"), "0");

  await page.getByRole("button", { name: "Post 5 payments" }).dblclick();
  await sees(page, "5 payments were posted. 6 rows: 5 posted, 1 rejected.");
  await shot(page, "import-posted");
  writeFileSync(path.join(cluster.folder, "dezember.csv"), file);
  const flags = ["--ledger", "giro", "--debit", "outside", "--credit", "bank", "--asset", "EUR/2", "--amount", "{Betrag}", "--json"];
  const command = JSON.parse((await cluster.ledgerctl("import", path.join(cluster.folder, "dezember.csv"), ...flags)).stdout);
  assert.deepEqual([command.already_there, command.refused_by_code, await balance(cluster, "giro", "bank")], [5, { invalid_amount: 1 }, "292280"]);

  const rejects = await downloaded(page, "Download 1 row to fix");
  assert.match(rejects.text, /,'=1\+1,/);
  await choose(page, rejects.name, rejects.text.replace("7O,00", "70,00"));
  await press(page, "Post 1 payment");
  await sees(page, "1 payment was posted. 1 row: 1 posted.");
  assert.equal(await balance(cluster, "giro", "bank"), "299280");

  await choose(page, "again.csv", file.replace("Miete Dezember", "MIETE 12/25").replace("7O,00", "70,00"));
  await page.getByLabel("Saved mapping").selectOption({ label: "dezember-rejects.csv (account bank)" });
  await press(page, "Preview import");
  await sees(page, "No rows are ready to post. 6 rows: 5 already posted, 1 possible duplicate.");
  await check(page, "import-doubt");
  await choose(page, "scan.pdf", "%PDF-1.7\n\0");
  await sees(page, "This file cannot be imported.");
});

walk("a question of the reader is answered, and a row that the ledger has declined comes back under a new id", async ({ cluster, open }) => {
  await makeLedger(cluster, "wallets", [{ id: "ann", limit: "debits_must_not_exceed_credits" }, "shop", "fees"], [["2025-01-01", "shop", "ann", "200000"]]);
  const page = await open("fiona", "#/wallets/import");
  await choose(page, "orders.csv", "date,text,amount,fee\n2025-03-01,one,1.500,1\n2025-03-02,two,1.500,1\n");
  await sees(page, "More information is needed to read this file.");
  await shot(page, "import-question");
  await page.getByLabel("Decimal separator").selectOption("comma");
  await nameAccounts(page, "shop", "ann");
  await sees(page, "Choose the accounts and amount column.");
  await page.getByLabel("Fee account").fill("fees");
  await press(page, "Preview import");
  await sees(page, "ann 3 000.00 EUR 0.00 EUR");
  await press(page, "Edit mapping");
  await page.getByText("Columns and advanced options").click();
  await page.getByLabel("Reference", { exact: true }).selectOption("{text}");
  await press(page, "Preview import");
  // Each alone fits; both do not.
  await press(page, "Post 2 payments");
  await sees(page, /1 payment was posted\..*The ledger declined 1 row that passed the preview.*insufficient funds/);
  await check(page, "import-refused");
  const rejects = await downloaded(page, "Download 1 row to fix");
  assert.match(rejects.text, /insufficient_funds.*\.again/);
  await cluster.must("POST", "/v1/ledgers/wallets/transfers", { id: "more", debit_account: "shop", credit_account: "ann", amount: "100000" });
  await choose(page, rejects.name, rejects.text);
  await press(page, "Post 1 payment");
  await sees(page, "1 payment was posted. 1 row: 1 posted.");
  assert.deepEqual([await balance(cluster, "wallets", "ann"), await balance(cluster, "wallets", "fees")], ["0", "200"]);

  // Money moves, although the fee that follows is declined.
  await cluster.must("POST", "/v1/ledgers/wallets/accounts", { id: "till", asset: "EUR/2", limit: "debits_must_not_exceed_credits" });
  await choose(page, "small.csv", "date,text,amount,fee\n2025-03-05,three,1,2\n");
  await page.getByLabel("Fee account").fill("fees");
  await nameAccounts(page, "till", "shop");
  await press(page, "Post 1 payment");
  await sees(page, /1 payment was posted\..*1 payment was posted without its fee\./);
  assert.equal(await balance(cluster, "wallets", "till"), "100");
});

walk("a provider's report is recognised, and a column that may hold money needs a decision", async ({ cluster, open }) => {
  await makeLedger(cluster, "psp", ["stripe", "other", "outside", "fees"]);
  const page = await open("fiona", "#/psp/import");
  await choose(page, "stripe.csv", "balance_transaction_id,created_utc,currency,gross,fee,net\nt1,2025-03-03 09:00:00,eur,120.00,2.05,117.95\n");
  await page.getByLabel("Fee account").fill("fees");
  await nameAccounts(page, "stripe", "outside");
  await press(page, "Post 1 payment");
  await sees(page, "1 payment was posted.");
  assert.deepEqual([await balance(cluster, "psp", "stripe"), await balance(cluster, "psp", "fees")], ["11795", "205"]);

  await choose(page, "other.csv", "date,text,amount,commission\n2025-03-05,one,10.00,0.40\n2025-03-06,two,25.00,0.90\n");
  await nameAccounts(page, "other", "outside");
  await sees(page, "More information is needed to read this file.");
  await page.getByLabel("Columns to ignore").fill("{commission}");
  await press(page, "Preview import");
  await press(page, "Post 2 payments");
  await sees(page, "2 payments were posted.");
  assert.deepEqual([await balance(cluster, "psp", "other"), await balance(cluster, "psp", "fees")], ["3500", "205"]);
});

walk("a statement's difference is explained and its open lines are worked through", async ({ cluster, open }) => {
  await makeLedger(cluster, "firm", [{ id: "bank:main", normal_side: "debit" }, "sales"], [
    ["2025-10-15", "bank:main", "sales", "1240000", "opening"],
    ["2025-12-02", "bank:main", "sales", "350000", "inv-80"],
    ["2025-12-12", "bank:main", "sales", "10000", "inv-81"],
    ["2025-12-15", "sales", "bank:main", "4200", "post"],
    ["2025-12-18", "sales", "bank:main", "7260", "desk"],
  ]);
  const statement = [
    "date,reference,text,amount,balance",
    "2025-12-02,inv-80,Meyer GmbH,3500.00,15900.00",
    "2025-12-12,inv-81,Okafor Ltd,95.00,15995.00",
    "2025-12-15,,Stamps,-42.00,15953.00",
    "2025-12-18,,Furniture,-72.60,15880.40",
    "2025-12-31,,=interest <b>Q4</b>,30.00,15910.40",
  ].join("\n");
  const page = await open("fiona", "#/firm/reconcile");
  await sees(page, "No reconciliations yet.");
  await choose(page, "december.csv", statement);
  await page.getByLabel("Account in firm").fill("bank:man");
  await press(page, /^Compare$/);
  await sees(page, "Account not found.");
  await check(page, "reconcile-start");
  await page.getByLabel("Account in firm").fill("bank:main");
  await press(page, /^Compare$/);
  await sees(page, "2 lines explain the whole difference of 25.00 EUR.");
  await sees(page, /15 910\.40 EUR 15 885\.40 EUR \+25\.00 EUR.*=interest <b>Q4<\/b>/);
  await sees(page, /Balance proof.*Bank balance 15 910\.40 EUR.*Unexplained difference 0\.00 EUR Ledger balance 15 885\.40 EUR.*Open items by age/);
  await shot(page, "reconcile");

  await page.getByLabel("Amounts differ").check();
  await press(page, "Explain 2 lines");
  await sees(page, "Enter an explanation");
  await check(page, "reconcile-chosen");
  await page.getByLabel("Explanation").fill("the bank kept a fee");
  await page.keyboard.press("Enter");
  await sees(page, "Open 1 Proposed 2 Decided 1");
  await press(page, "Proposed 2");
  await check(page, "reconcile-proposed");
  await press(page, "Reject");
  await press(page, "Proposed 1");
  await press(page, "Accept");
  await press(page, "Decided 2");
  await sees(page, "the bank kept a fee by fiona");
  await shot(page, "reconcile-decided");
  await press(page, "Open 3");
  await page.getByLabel(/: 42\.00/).first().check();
  await page.getByLabel(/: 42\.00/).last().check();
  await press(page, "Match 2 lines");
  await sees(page, "Open 1 Proposed 0 Decided 3");

  await cluster.must("POST", "/v1/ledgers/firm/transfers", { id: "q4", debit_account: "bank:main", credit_account: "sales", amount: "3000", effective_date: "2025-12-31" });
  await press(page, "Compare again");
  await press(page, "Proposed 1");
  await press(page, "Accept");
  await sees(page, /No items are open\..*Explained items \+5\.00 EUR/);
  await page.getByRole("link", { name: "Reconcile" }).click();
  await choose(page, "december.csv", statement);
  await page.getByLabel("Account in firm").fill("bank:main");
  await press(page, /^Compare$/);
  await sees(page, "Every line is matched or explained. On the explained lines, the bank has 5.00 EUR less than the ledger.");
  assert.match((await downloaded(page, "Download CSV")).text, /decided,.*by fiona: the bank kept a fee/);
  assert.match((await downloaded(page, "Download HTML report")).text, /&lt;b&gt;Q4/);
  await press(page, "Decided 4");
  await press(page, "Reopen");
  await sees(page, "Decided 3");

  await page.getByRole("link", { name: "Reconcile" }).click();
  await sees(page, /bank:main@december\.csv-.*bank:main@again-.*bank:main@december\.csv-/);
  await choose(page, "short.csv", "date,amount\n03/04/2026,5.00\n");
  await page.getByLabel("Account in firm").fill("sales");
  await page.keyboard.press("Enter");
  await sees(page, "More information is needed to read this file.");
  await page.getByLabel("Date format").selectOption("dmy");
  await press(page, /^Compare$/);
  await sees(page, /3 Apr 2026.*1 line is open\. On open lines, the bank has 5\.00 EUR more than the ledger\./);
});

async function compare(page, name, lines, fill) {
  await choose(page, name, lines.join("\n"));
  await fill?.();
  const [sent] = await Promise.all([page.waitForRequest("**/v1/audit/statements?*"), press(page, /^Compare$/)]);
  return Object.fromEntries(new URL(sent.url()).searchParams);
}

walk("a failed check is explained, and a wrong file is corrected and withdrawn", async ({ cluster, open }) => {
  await makeLedger(cluster, "claims", ["bank", "sales"], [["2025-12-02", "sales", "bank", "1000", "inv-1"], ["2025-12-03", "sales", "bank", "2000", "inv-2"]]);
  const page = await open("fiona", "#/claims/reconcile?account=bank");
  const lines = ["date,reference,amount", "2025-12-02,inv-1,10.00", "2025-12-03,inv-2,20.00"];
  await compare(page, "first.csv", lines, async () => {
    await page.getByLabel("Strict mode").selectOption("On");
    await page.getByLabel("Must cover through").fill("2025-12-04");
  });
  assert.doesNotMatch(await sees(page, /2 checks failed\..*Checks in strict mode: 2 failed.*Balance proof Failed No balance proof/), /--[a-z]|ledgerctl/);
  await page.getByLabel("Failed check: b1").check();
  await page.getByLabel("Failed check: b2").check();
  await sees(page, "A failed check can only be explained.");
  assert.equal(await page.getByRole("button", { name: /^Match \d/ }).count(), 0);
  await check(page, "reconcile-checks");
  await page.getByLabel("Explanation").fill(HOSTILE);
  await page.keyboard.press("Enter");
  await sees(page, /Every line is matched or explained\..*<img src=x onerror=alert\(1\)> U\+202Egnp/);

  const first = page.url();
  await page.getByRole("link", { name: "Upload a corrected file" }).click();
  await sees(page, "This file replaces the file of bank@first.csv");
  await compare(page, "second.csv", ["date,reference,amount,balance", "2025-12-02,inv-1,10.00,10.00", "2025-12-03,inv-3,7.00,17.00"]);
  await sees(page, "Statements cover the account through 3 Dec 2025.");
  assert.deepEqual(await cellsOf(page, "Dropped lines"), [["3 Dec 2025 +20.00 EUR inv-2", "t-1"]]);
  await page.goto(first);
  await page.getByRole("link", { name: "View the newest result" }).click();
  await sees(page, "Dropped lines");
  await press(page, "Withdraw this file");
  await page.getByLabel("Reason").fill("another company's file");
  await page.getByLabel("Release the transfers").check();
  await check(page, "reconcile-withdraw");
  await press(page, /^Withdraw$/);
  await sees(page, /This file was withdrawn.*Released transfers.*inv-1/);
  await check(page, "reconcile-released");
});

walk("a rule is tried and saved, and its fees are booked", async ({ cluster, open }) => {
  await makeLedger(cluster, "cards", [{ id: "bank", normal_side: "debit" }, "sales", "fees"], [["2025-12-01", "bank", "sales", "10000"], ["2025-12-08", "bank", "sales", "20000"]]);
  const settings = "/v1/ledgers/cards/accounts/bank/reconciliation-settings";
  const page = await open("root", "#/cards/reconcile?account=bank");
  const head = "date,text,amount,balance";
  await compare(page, "cards.csv", [head, "2025-12-02,ACQUIRER <b>1</b>,97.00,97.00", "2025-12-09,ACQUIRER 2,195.00,292.00", "2025-12-10,Account charge,-4.00,288.00"]);
  await sees(page, "Open 5");
  await page.getByRole("link", { name: "Settings and matching rules" }).click();
  await sees(page, "This account has no reconciliation settings yet.");
  await page.getByLabel("Treat a bank deposit as").selectOption("opposite");
  await page.getByLabel("Days in transit").fill("400");
  await press(page, "Add a rule");
  await page.getByLabel("Name", { exact: true }).fill("charges");
  await page.getByLabel("Line text contains").fill("charge");
  await page.getByLabel("Fee account").fill("fees");
  await press(page, "Add a rule");
  await page.getByLabel("Name", { exact: true }).fill("card payout");
  await page.getByLabel("Result").selectOption("match");
  for (const [label, text] of [["Line text contains", "acquirer"], ["Minimum days", "1"], ["Maximum days", "2"], ["Fee account", "fees"], ["Fee rate", "3/100"]]) await page.getByLabel(label).fill(text);
  await press(page, "Move up rule 2");
  await press(page, "Collapse rule 1");
  await press(page, "Try on the open items");
  await sees(page, "Unable to try the settings. Correct the marked fields.");
  await sees(page.locator(".field:has([aria-invalid=true])"), /^Days in transit Must .*366.* Name Must /);
  await check(page, "reconcile-settings-wrong");
  await page.getByLabel("Days in transit").fill("2");
  await page.getByLabel("Name", { exact: true }).fill("card-payout");
  await press(page, "Collapse rule 1");
  await press(page, "Try on the open items");
  await sees(page, /0 matches, 3 fees to book and 0 proposals\. 0 items stay open\..*card-payout.*ACQUIRER <b>1<\/b>.*3\.00 EUR debited to fees/);
  await check(page, "reconcile-settings");
  assert.equal((await cluster.must("GET", settings)).version, 0);

  await press(page, "Save settings");
  await sees(page, "Version 1 was saved.");
  assert.deepEqual((await cluster.must("GET", settings)).rules.map(({ name }) => name), ["card-payout", "charges"]);
  await press(page, "Compare again");
  await sees(page, /3 fees are ready to book\..*card-payout settings version 1/);
  await check(page, "reconcile-fees");
  const auditor = await open("vera", new URL(page.url()).hash);
  await sees(auditor, "3 fees are ready to book.");
  assert.equal(await auditor.getByRole("button", { name: /^Book/ }).count(), 0);
  await press(page, /^Book fee of 4\.00/);
  await sees(page, "2 fees are ready to book.");
  await page.getByRole("button", { name: "Book all 2 fees" }).dblclick();
  await sees(page, /No items are open\..*card-payout settings version 1/);
  await shot(page, "reconcile-booked");
  assert.deepEqual([await balance(cluster, "cards", "bank"), await balance(cluster, "cards", "fees")], ["28800", "-1200"]);

  // The form overrides no setting.
  await page.getByRole("link", { name: "Settings and matching rules" }).click();
  await page.getByLabel("Days in transit").fill("5");
  await cluster.must("PUT", settings, { perspective: "opposite", mapping: "stripe", rules: [{ name: "old" }] });
  await press(page, "Save settings");
  await sees(page, "Another request made a conflicting change first.");
  await press(page, "Discard your edits and load version 2");
  const other = await open("fiona", "#/cards/reconcile?account=bank");
  assert.deepEqual(await compare(other, "next.csv", [head]), { ledger: "cards", account: "bank" });

  await cluster.must("PUT", "/v1/ledgers/cards/approval-rules", { reconciliation: true });
  await page.reload();
  await press(page, "Remove rule 1");
  await press(page, "Request approval");
  await sees(page, "Waiting for approval.");
  await page.getByRole("link", { name: "View request" }).click();
  await sees(page, "Pending: Change the reconciliation settings of bank");
  assert.equal((await cluster.must("GET", settings)).version, 2);
});

walk("an import outlives its data centre and lost responses, and pays each row once", async ({ cluster, open }) => {
  await makeLedger(cluster, "large", ["bank", "outside", "probe"]);
  const [shard] = (await cluster.must("POST", "/v1/ledgers/large/transfers", { id: "probe", debit_account: "outside", credit_account: "probe", amount: "1" })).shards;
  const owner = await cluster.ownerOf(shard);
  const page = await open("fiona", "#/large/import", { at: owner });
  await choose(page, "many.csv", `date,text,amount\n${Array.from({ length: 1201 }, (_, index) => `2025-03-13,row ${index},1.00\n`).join("")}`);
  await nameAccounts(page, "bank", "outside");
  await sees(page, "Rows 1 to 100 of 1 201");
  // The batches are processed, but no response arrives.
  let losing = true;
  await page.route("**/transfers/batch", async (route) => {
    if (!losing) return route.fallback();
    await route.fetch().catch(() => undefined);
    await route.abort();
  });
  await press(page, /^Post 1.201 payments/);
  await sees(page, "Outcome unknown. Checking whether money moved for 500 rows.");
  await check(page, "import-unknown");
  await press(page, "Stop posting");
  await sees(page, "many.csv into large The outcome of 500 payments is unknown. 701 more can be posted. 1 201 rows: 701 new, 500 posted.");
  await press(page, "Post 701 payments");
  await sees(page, "Outcome unknown. Checking whether money moved for 500 rows.");
  await cluster.kill(owner);
  losing = false;
  await sees(page, "701 payments were posted. 1 201 rows: 1 201 posted.");
  assert.equal(await balance(cluster, "large", "bank"), "120100");
  assert.ok(![null, owner].includes(await cluster.ownerOf(shard)), "another data centre has taken the shard over");
});
