import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { check, downloaded, sees, shot, until, walks } from "./walk.js";

const NASTY = "<img src=x>\u202eevil";
const pay = (cluster, id, at) =>
  cluster.must("POST", "/v1/ledgers/main/transfers", { id, debit_account: "alice", credit_account: "shop", amount: "150000", reference: `order ${id}` }, { at });
const row = (page, table, text) => page.getByRole("table", { name: table }).getByRole("row").filter({ hasText: text });
const menu = (page) => page.getByRole("list", { name: "Operations" }).getByRole("link").allInnerTexts();

const walk = walks({
  async prepare(cluster) {
    for (const id of ["alice", "shop"]) await cluster.must("POST", "/v1/ledgers/main/accounts", { id, asset: "EUR/2" });
    for (const at of ["dc1", "dc2", "dc3"]) await pay(cluster, `first-${at}`, at);
    await cluster.must("GET", "/v1/ledgers/main/accounts/shop", undefined, { at: "dc1" }); // now dc1 has them all, for its audit
  },
});

walk("an audit is run once, and its page is saved and verified", async ({ cluster, open }) => {
  const page = await open("otto", "#/main/safety");
  await sees(page, /No backups found\..*No drills yet.*No audits yet/);
  await shot(page, "safety-empty");
  await page.getByRole("button", { name: "Run an audit" }).click();
  await page.getByRole("link", { name: "View report" }).click();
  await sees(page, /3 transfers and 2 accounts were checked, with 0 findings.*EUR 2 4 500\.00 4 500\.00.*Requested by otto/);
  await check(page, "report");
  assert.equal((await cluster.must("GET", "/v1/audit/reports")).data.length, 1);

  const { name, text } = await downloaded(page, "Download HTML report");
  const file = path.join(cluster.folder, name);
  writeFileSync(file, text);
  const key = path.join(cluster.folder, "certificates", /--key (\S+\.pem)/.exec(text)[1]);
  assert.match((await cluster.ledgerctl("audit", "verify", file, "--key", key)).stdout, /\nverified/);
  const saved = await page.context().newPage();
  await saved.goto(`file://${file}`);
  await sees(saved, /Requested by otto.*order first-dc1/);
  await shot(saved, "report-to-sign");

  await cluster.must("PUT", "/v1/backups/vault", { age_seconds: 7200, trouble: NASTY }, { at: "dc3" });
  await cluster.must("POST", "/v1/drills", { passed: true, summary: "70 faults, no payment lost" });
  await page.getByRole("link", { name: "Backups and audits" }).click();
  await sees(page, /Payments from the last 2 h are not backed up\..*The latest drill \(.*\) passed\./);
  await sees(row(page, "Backup writers", "vault"), /<img src=x> ?U\+202E ?evil/);
  await check(page, "safety");
});

walk("a setting is changed and rolled back, and the journal says by whom", async ({ cluster, open }) => {
  const values = async () => (await cluster.must("GET", "/v1/cluster/settings")).values.map(({ name, value }) => `${name}=${value}`);
  const page = await open("otto", "#/main/changes");
  await sees(page, "No settings have been changed.");
  await page.getByRole("button", { name: "Edit request.timeout_ms" }).click();
  await page.getByLabel("Value in ms").fill("7");
  await page.getByLabel("Reason").fill(NASTY);
  await page.keyboard.press("Enter");
  await page.getByLabel("Value in ms").fill("3000");
  await page.getByLabel("Apply immediately").check();
  await check(page, "setting");
  await page.getByRole("button", { name: /^Set request.timeout_ms to 3/ }).click();
  await sees(page, "Latest change: request.timeout_ms to 3 000 ms. By otto");
  await sees(row(page, "History", "otto"), /<img src=x> ?U\+202E ?evil/);
  assert.deepEqual(await values(), ["request.timeout_ms=3000"]);

  await page.getByRole("button", { name: "Edit scrub.mib_per_second" }).click();
  await page.getByLabel("Value in MiB/s").fill("8");
  await page.getByLabel("Reason").fill("the disks are faster now");
  await page.keyboard.press("Enter");
  await sees(page, /Rolling out: scrub.mib_per_second to 8 MiB\/s.*Saved/);
  await check(page, "changes");
  await page.getByRole("button", { name: "Roll back scrub.mib_per_second" }).click();
  await sees(page, "Saved: Roll back scrub");
  await sees(row(page, "History", "the disks are faster now"), "Rolled back");
  await page.getByRole("button", { name: "Roll back request.timeout_ms" }).click();
  await sees(page, "Latest change: request.timeout_ms to the default.");
  assert.deepEqual(await values(), []);

  await page.getByRole("link", { name: "Access journal" }).click();
  await page.getByLabel("Filter by key name").fill("otto");
  await page.keyboard.press("Enter");
  await sees(page, "otto PUT /v1/cluster/settings/request.timeout_ms");
  await check(page, "access");
});

walk("a role is shown nothing that it may not do", async ({ open }) => {
  const watcher = await open("walt", "#/main/changes");
  await sees(watcher, "You do not have permission to change settings.");
  assert.equal(await watcher.getByRole("main").getByRole("button").count(), 0);
  assert.deepEqual(await menu(watcher), ["Health", "Backups and audits", "Settings", "Runbook"]);
  const auditor = await open("fiona", "#/main/safety");
  assert.doesNotMatch(await sees(auditor.getByRole("main"), "Run an audit"), /Backups|Drills/);
  assert.deepEqual(await menu(auditor), ["Backups and audits", "Access journal"]);
});

walk("what is in doubt is listed with its shards", async ({ cluster, open }) => {
  // A healthy cluster resolves in-doubt transactions before a page can show them, so the response is mocked.
  const page = await open("root", "#/main/runbook");
  const data = [{ ledger: "main", id: "pay-7", shards: [0, 2], due_at: "2026-03-31T12:00:05.000000Z" }];
  await page.route(`${cluster.urls.dc1}/v1/audit/in-doubt`, (route) => route.fulfill({ json: { node: "dc1", data } }));
  await page.getByRole("link", { name: "Health", exact: true }).click();
  await sees(page, /Transactions in doubt 1 .*pay-7 main 0, 2 31 Mar 2026, 12:00:05/);
  assert.equal(await page.getByRole("link", { name: "pay-7" }).getAttribute("href"), "#/main/payment/pay-7");
  await shot(page, "now-in-doubt");
});

walk("Health follows the loss of the data centre that served it, of a second, and of all", async ({ cluster, open }) => {
  await until(async () => (await cluster.must("GET", "/v1/figures")).data.some(({ p99_us }) => p99_us > 0), "dc1 has measured a payment");
  const page = await open("otto", "#/main/now");
  await page.clock.install();
  await page.reload();
  // The page asks every few seconds. Its pauses are skipped, but never the time that it gives a request.
  const asking = new Set();
  page.on("request", (request) => asking.add(request));
  for (const end of ["requestfinished", "requestfailed"]) page.on(end, (request) => asking.delete(request));
  const soon = (wanted) =>
    until(async () => {
      if (wanted.test((await page.getByRole("main").innerText()).replace(/\s+/g, " "))) return true;
      if (asking.size === 0) await page.clock.fastForward(1000);
    }, String(wanted));
  await soon(/Payments are working.*dc1 Serving.*dc2 Serving.*dc3 Serving.*Payments per second/);
  await page.locator("html[data-loaded]").waitFor();
  await sees(page.getByRole("table", { name: "Load by node" }), /dc1 3 [1-9].*dc2 3 [1-9].*dc3 3 [1-9]/);
  await page.getByText("Show the load of 3 shards").click();
  await sees(page.getByRole("table", { name: "Load by shard" }), /\d [1-9][\d,]* dc1, dc2,? and dc3/);
  await check(page, "now");
  await page.getByRole("img", { name: "Payments per second" }).hover();
  await sees(page, /dc2: (no data|\d)/);
  await page.getByText("View data: Latency").click();
  await sees(page.getByRole("table", { name: "Latency" }), /\d\d:\d\d [\d. ]+ [\d. ]+/);
  await page.getByText("View data: Latency").click();

  await cluster.kill("dc1");
  await pay(cluster, "without-dc1", "dc2");
  await soon(/Payments are working[^.]*\. dc1 is unreachable\. One more node failure would stop payments\..*NodeAway.*dc1 Unreachable 3 of 3 shards Unknown.*exclude dc1/);
  await page.getByText("3 of 3 shards are missing a replica").click();
  await sees(page.getByRole("table", { name: "Affected shards" }), "0 Working 2 of 3");
  await check(page, "now-one-lost");
  await page.getByRole("link", { name: "NodeAway" }).click();
  await sees(page, /How to resolve NodeAway Payments go on and nothing is lost.*systemctl restart paxledger/);
  await check(page, "runbook");
  await page.goBack();

  await cluster.kill("dc2");
  await soon(/Payments are stopped at dc3\. dc1 and dc2 are unreachable\./);
  await shot(page, "now-two-lost");
  await cluster.kill("dc3");
  await soon(/Unable to tell whether payments are working\..*This data is .* old/);
  await shot(page, "now-all-lost");
});
