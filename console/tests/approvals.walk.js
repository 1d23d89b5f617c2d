// Requests that wait for a second person, after that person has declined them.
import assert from "node:assert/strict";
import { button, sees, submit, visit, walks } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const MAKER = ["reader", "corrector", "payer", "transfers:force"];

const walk = walks({
  people: { carl: MAKER, cora: MAKER },
  async prepare(cluster) {
    for (const id of ["wallet", "seller"]) await cluster.must("POST", `${MAIN}/accounts`, { id, asset: "EUR/2", limit: "debits_must_not_exceed_credits" });
    await cluster.must("POST", `${MAIN}/accounts`, { id: "losses", asset: "EUR/2" });
    await cluster.must("PUT", `${MAIN}/approval-rules`, { amounts: { "EUR/2": "100000" } });
  },
});

async function decideOnlyRequest(cluster, verb) {
  const { data } = await cluster.must("GET", `${MAIN}/approvals?status=pending`);
  assert.equal(data.length, 1);
  await cluster.must("POST", `${MAIN}/approvals/${data[0].id}/${verb}`, { digest: data[0].digest }, { as: "sue" });
}

/** Each round sends the form twice, and must start one approval. The reload clears what the tab remembers. */
async function declineTwiceThenApprove(cluster, page, fill) {
  for (const verb of ["decline", "decline", "approve"]) {
    for (let sent = 0; sent < 2; sent++) {
      await page.reload();
      await fill(page);
      await submit(page);
      await sees(page, "Waiting for approval.");
    }
    await decideOnlyRequest(cluster, verb);
  }
  await sees(page, "Request approved. The change was applied.");
}

const fillOverdraft = (amount) => async (page) => {
  await button(page, "Change limits …").click();
  await page.getByLabel("Overdraft in EUR").fill(amount);
};

async function fillAdjustment(page) {
  await button(page, "Post an adjustment …").click();
  await page.getByLabel("Amount in EUR").fill("2000");
  await page.getByLabel("Account to debit").fill("losses");
  await page.getByLabel("Effective date").fill("2026-01-15");
  await page.getByLabel("Reason").fill("goodwill");
}

walk("a declined change of limits can be requested again", async ({ cluster, open }) => {
  await declineTwiceThenApprove(cluster, await open("carl", "#/main/account/wallet"), fillOverdraft("5000"));
  assert.equal((await cluster.must("GET", `${MAIN}/accounts/wallet`)).overdraft, "500000");
});

walk("a declined adjustment can be requested again, and a colleague cannot post it a second time", async ({ cluster, open }) => {
  await declineTwiceThenApprove(cluster, await open("carl", "#/main/account/seller"), async (page) => {
    await fillAdjustment(page);
    await page.getByLabel("Skip balance and spending limits").check();
    await sees(page, /A second person must approve this\. It forces 2 000.00 EUR.*Request approval: Post 2 000.00 EUR/);
  });
  const colleague = await open("cora", "#/main/account/seller");
  await fillAdjustment(colleague);
  await sees(colleague.locator(".preview"), "This was already booked.");
  assert.equal((await cluster.must("GET", `${MAIN}/accounts/seller`)).balances.balance, "200000");
});

walk("a request after a decline starts one approval, even if its response is lost", async ({ cluster, open }) => {
  const page = await open("carl", "#/main/account/wallet");
  await fillOverdraft("5500")(page);
  await submit(page);
  await sees(page, "Waiting for approval.");
  await decideOnlyRequest(cluster, "decline");
  let renewals = 0;
  await page.route("**/accounts/wallet", async (route) => {
    if (!route.request().headers()["idempotency-key"] || renewals++ > 0) return route.fallback();
    await route.fetch();
    await route.abort();
  });
  await fillOverdraft("5500")(page);
  await submit(page);
  await sees(page, "One attempt got no response, and the next one required approval.");
  await decideOnlyRequest(cluster, "approve");
  await sees(page, "Request approved. The change was applied.");
  assert.equal((await cluster.must("GET", `${MAIN}/accounts/wallet`)).overdraft, "550000");
});

walk("the badge counts only the requests that you can review", async ({ cluster, open }) => {
  for (const [as, overdraft] of [["carl", "600000"], ["cora", "700000"]])
    assert.equal((await cluster.call("PATCH", `${MAIN}/accounts/wallet`, { overdraft }, { as })).body.code, "approval_needed");
  const page = await open("carl", "#/main/accounts");
  await sees(page.getByRole("banner"), "Approvals 1");
  await visit(page, "#/main/waiting");
  await sees(page, "1 request needs your review.");
});
