// What ops/bench/console runs.
import assert from "node:assert/strict";
import { keyOf, startCluster, until } from "./cluster.js";
import { newProfile, startBrowser } from "./walk.js";

const MAIN = "/v1/ledgers/main";
const BATCH = 1000;
const [size = 100_000, rounds = 7] = process.argv.slice(2).map(Number);
assert.ok(size >= 1 && rounds >= 1, "usage: ops/bench/console [ACCOUNTS [ROUNDS]]");

const digits = (n) => String(n).padStart(8, "0");
const euros = (n) => `${Math.floor((n + 1) / 100)}.${digits(n + 1).slice(-2)}`;

// By name: what is typed for the payment n, and what the page must show then.
const SEARCHES = {
  "beginning of a reference": (n) => [`inv ${digits(n)}`, `Payment pay-${n} `],
  "id of a payment": (n) => [`pay-${n}`, `Payment pay-${n} `],
  "amount and day": (n) => [`${euros(n)} 3 Dec 2025`, `Payment pay-${n} `],
  "an account, with its statement": (n) => [`customer:${digits(n)}`, `invoice ${digits(n)}`],
  "beginning of all accounts": () => ["customer:", "customer:00000000"],
};

async function fill(cluster) {
  await cluster.must("PATCH", MAIN, { search: { reference: true, amount: true, refused: true } });
  await cluster.must("POST", `${MAIN}/accounts`, { id: "shop", asset: "EUR/2" });
  for (let first = 0; first < size; first += BATCH) {
    const numbers = Array.from({ length: Math.min(BATCH, size - first) }, (_, n) => first + n);
    await cluster.must("POST", `${MAIN}/accounts/batch`, { accounts: numbers.map((n) => ({ id: `customer:${digits(n)}`, asset: "EUR/2" })) });
    const payment = (n) => ({ id: `pay-${n}`, debit_account: `customer:${digits(n)}`, credit_account: "shop", amount: `${n + 1}`, reference: `invoice ${digits(n)}`, effective_date: "2025-12-03" });
    assert.doesNotMatch(JSON.stringify(await cluster.must("POST", `${MAIN}/transfers/batch`, { transfers: numbers.map(payment) })), /"refused"|"aborted"|"in_doubt"/);
  }
  for (const at of Object.keys(cluster.urls))
    await until(async () => (await cluster.call("GET", `${MAIN}/transfers?amount=1`, undefined, { at })).status === 200, "the index is there", 3600);
}

/** Runs in the page, so that no time of the program that drives the browser is counted. It types as soon as there is a field. */
function act({ key, text, wanted }) {
  const marks = {};
  window.measured = new Promise((resolve) => {
    const type = (id, value) => {
      const field = document.getElementById(id);
      if (!field || id in marks) return;
      marks[id] = performance.now();
      field.value = value;
      setTimeout(() => field.form.requestSubmit());
    };
    new MutationObserver(() => {
      type("secret", key);
      type("search", text);
      if (!document.querySelector("main")?.textContent.includes(wanted)) return;
      requestAnimationFrame(() => setTimeout(() => resolve({ all: performance.now(), search: performance.now() - marks.search })));
    }).observe(document, { childList: true, subtree: true });
    setTimeout(resolve, 20_000);
  });
}

async function timed(browser, cluster, [text, wanted]) {
  const profile = await newProfile(browser, cluster);
  await profile.addInitScript(act, { key: keyOf("sam"), text, wanted });
  const page = await profile.newPage();
  await page.goto(cluster.urls.dc1);
  const measured = await page.evaluate(() => window.measured);
  assert.ok(measured, `"${text}" did not show "${wanted}"`);
  await profile.close();
  return measured;
}

const cluster = await startCluster({ shards: 12 });
let browser;
try {
  await fill(cluster);
  browser = await startBrowser();
  console.log(`${size} accounts and as many payments, ${rounds} rounds\nsearch | from opening the page, ms: median (least to most) | from Enter`);
  for (const [name, search] of Object.entries(SEARCHES)) {
    const runs = [];
    for (let round = 0; round < rounds; round++) runs.push(await timed(browser, cluster, search(Math.floor(((round + 0.5) * size) / rounds))));
    const spreads = ["all", "search"].map((part) => runs.map((run) => Math.round(run[part])).sort((a, b) => a - b));
    console.log([name, ...spreads.map((ms) => `${ms[rounds >> 1]} (${ms[0]} to ${ms.at(-1)})`)].join(" | "));
    if (spreads[0][rounds >> 1] > 1000) process.exitCode = 1;
  }
} finally {
  await browser?.close();
  await cluster.stop();
}
