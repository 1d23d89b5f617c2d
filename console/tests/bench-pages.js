// What `ops/bench/console --pages` runs.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { keyOf, startCluster, until } from "./cluster.js";
import { fillDemo } from "./demo.js";
import { newProfile, signIn, startBrowser } from "./walk.js";

const DEMO = "/v1/ledgers/demo";
const BIN = process.env.PAXLEDGER_BIN ?? fileURLToPath(new URL("../../build/release/bin", import.meta.url));
const [accounts = 100_000, transfers = 1_000_000, rounds = 7] = process.argv.slice(2).map(Number);
assert.ok(accounts >= 2 && transfers >= 1 && rounds >= 1, "usage: ops/bench/console --pages [ACCOUNTS [TRANSFERS [ROUNDS]]]");

/** By address, the texts that a page shows when it has all its data. */
const pagesOf = (order, wallet) => ({
  overview: ["within 24 hours", "overdue", "Volume per day", "Declines per day", "View all transactions", "Customer wallets"],
  transactions: ["Latest bookings first"],
  "transactions?status=declined": ["Latest bookings first"],
  "transactions?account=user:ann:cash": ["Latest bookings first"],
  "transactions?min=1000": ["one of its legs", "Latest bookings first"],
  [`transaction/${order}`]: ["Flow of funds", "Captured"],
  "search?q=ann": ["user:ann:cash"],
  accounts: ["Customer wallets", "Sorted by name"],
  [`account/${wallet}`]: ["Balance at the end of each day", "Newest first"],
  "account/bank:operating": ["Balance at the end of each day", "Newest first"],
  "balance-sheet": ["Total assets"],
  "income-statement": ["Net income"],
  "report-accounts/wallet:**": ["Accounts that match"],
  month: ["bank:operating"],
  events: ["Oldest first"],
  webhooks: ["No webhooks yet"],
  keys: ["No API keys yet"],
});

/** The demo marketplace, and in the same ledger the accounts and transfers of ledger-bench. */
async function fill(cluster) {
  await fillDemo(cluster, 90);
  const { classes } = await cluster.must("GET", `${DEMO}/chart`);
  await cluster.must("PUT", `${DEMO}/chart`, { classes: [...classes, { match: "wallet:**", type: "liability", name: "Other wallets" }] });
  const flags = { endpoints: Object.values(cluster.urls).join(), ca: cluster.ca, ledger: "demo", prefix: "wallet:", asset: "EUR/2", accounts, transfers };
  const words = Object.entries({ ...flags, batch: 1000, connections: 4, warmup: "1ms", duration: "7200s" }).flatMap(([name, value]) => [`--${name}`, String(value)]);
  await promisify(execFile)(`${BIN}/ledger-bench`, words, { env: { ...process.env, PAXLEDGER_API_KEY: keyOf("root") } }).catch((error) => {
    // Exit code 3: some batches timed out on a busy machine. The report counts the transfers that were booked.
    if (error.code !== 3) throw error;
  });
  const today = new Date().toISOString().slice(0, 10);
  for (const at of Object.keys(cluster.urls)) {
    for (const path of ["transfers?amount=1", `balances?on=${today}`, `accounts/bank:operating/balance?on=${today}`])
      await until(async () => (await cluster.call("GET", `${DEMO}/${path}`, undefined, { at })).status === 200, "the indexes are complete", 3600);
  }
}

/** Runs in the page, so that the time of the program that drives the browser is not counted. */
function visit([hash, wanted]) {
  return new Promise((resolve) => {
    const began = performance.now();
    new MutationObserver(() => {
      const text = document.querySelector("main").textContent;
      if (wanted.every((one) => text.includes(one))) requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - began)));
    }).observe(document, { childList: true, subtree: true, characterData: true });
    setTimeout(() => resolve(Infinity), 20_000);
    location.hash = hash;
  });
}

async function timed(browser, cluster, address, wanted) {
  const profile = await newProfile(browser, cluster);
  const page = await profile.newPage();
  await page.goto(`${cluster.urls.dc1}/#/main/search`);
  await signIn(page, keyOf("root"));
  await page.locator("html[data-loaded]").waitFor();
  const ms = await page.evaluate(visit, [`#/demo/${address}`, wanted]);
  await profile.close();
  return Math.round(ms);
}

const cluster = await startCluster({ shards: 12, config: { memory_mib: 2048 } });
let browser;
try {
  await fill(cluster);
  const { data: [capture] } = await cluster.must("GET", `${DEMO}/transfers?code=purchase&status=posted&limit=1`);
  const { data: wallets } = await cluster.must("GET", `${DEMO}/accounts?prefix=wallet:&limit=1`);
  const { data: [sum] } = await cluster.must("GET", `${DEMO}/balances`);
  const booked = (await cluster.must("GET", "/v1/audit/tree-heads")).data.reduce((count, { tree_size }) => count + tree_size, 0);
  browser = await startBrowser();
  console.log(`${sum.accounts} accounts, ${booked} transfers, ${rounds} rounds\npage | ms: median (least to most)`);
  for (const [address, wanted] of Object.entries(pagesOf(capture.transaction_id, wallets[0].id))) {
    const runs = [];
    for (let round = 0; round < rounds; round++) runs.push(await timed(browser, cluster, address, wanted));
    runs.sort((a, b) => a - b);
    console.log(`${address} | ${runs[rounds >> 1]} (${runs[0]} to ${runs.at(-1)})`);
    if (runs[rounds >> 1] > 1000) process.exitCode = 1;
  }
} finally {
  await browser?.close();
  await cluster.stop();
}
