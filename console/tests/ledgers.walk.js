// The list of ledgers, and the pages of a suspended or deleted one.
import assert from "node:assert/strict";
import { cellsOf, check, sees, until, visit, walks } from "./walk.js";

async function suspend(cluster, ledger) {
  await cluster.must("PUT", `/v1/ledgers/${ledger}/status`, { status: "suspended" });
  await until(async () => (await cluster.must("GET", `/v1/ledgers/${ledger}/status`)).status === "suspended", `${ledger} is suspended`);
}

const walk = walks({
  async prepare(cluster) {
    for (const id of ["busy", "gone", "overdue"]) await cluster.must("POST", "/v1/ledgers", { id });
    await cluster.must("POST", "/v1/ledgers", { id: "sandbox-a", sandbox: true });
    await cluster.must("POST", "/v1/ledgers/overdue/accounts", { id: "alice", asset: "EUR/2" });
    for (const id of ["gone", "overdue"]) await suspend(cluster, id);
    await cluster.must("DELETE", "/v1/ledgers/gone");
    for (const at of Object.keys(cluster.urls))
      await until(async () => (await cluster.call("GET", "/v1/ledgers/gone", undefined, { at })).status === 410, `${at} knows of the deletion`);
  },
});

walk("the pages of a suspended or deleted ledger say so", async ({ open }) => {
  const page = await open("sam", "#/overdue/accounts");
  await sees(page.locator("main"), /overdue is suspended\. You can read it.*alice/);
  await check(page, "suspended");
  await page.getByLabel("Ledger", { exact: true }).selectOption({ label: "gone (deleted)" });
  assert.doesNotMatch(await sees(page.locator("main"), "gone is deleted."), /Unable to/);
  await check(page, "deleted");
  await visit(page, "#/busy/accounts");
  assert.doesNotMatch(await sees(page.locator("main"), "No accounts yet in busy."), /suspended|deleted/);
});

walk("an operator sees the status of each ledger, and the busiest ledgers of all nodes", async ({ cluster, open }) => {
  const page = await open("otto", "#/gone/ledgers");
  await sees(page, "3 active ledgers, 1 suspended and 1 deleted.");
  assert.deepEqual((await cellsOf(page, "All ledgers")).map((row) => row.slice(0, 3).join(" ")),
    ["main Active Live", "busy Active Live", "gone Deleted Live", "overdue Suspended Live", "sandbox-a Active Sandbox"]);
  for (const at of Object.keys(cluster.urls))
    for (let count = 0; count < 100; count += 1) await cluster.must("GET", "/v1/ledgers/sandbox-a/accounts", undefined, { at });
  await until(async () => String((await cellsOf(page, "Busiest ledgers"))[0]) === "sandbox-a,300,0", "the requests of all nodes are added up");
  await check(page, "ledgers");
  await cluster.kill("dc3");
  await sees(page, "The requests at dc3 are missing");
});
