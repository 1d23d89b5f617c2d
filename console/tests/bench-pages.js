// What `ops/bench/console --pages` runs.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { keyOf, startCluster, until } from "./cluster.js";
import { closePeriod, dayOf, fillSamples, SAMPLES_CONFIG } from "./samples.js";
import { newProfile, signIn, startBrowser } from "./walk.js";

const DEMO = "/v1/ledgers/demo";
const BIN = process.env.PAXLEDGER_BIN ?? fileURLToPath(new URL("../../build/release/bin", import.meta.url));
const STEP_SECONDS_MAX = 7200;
const [accounts = 100_000, transfers = 1_000_000, rounds = 7] = process.argv.slice(2).map(Number);
assert.ok(accounts >= 2 && transfers >= 1 && rounds >= 1, "usage: ops/bench/console --pages [ACCOUNTS [TRANSFERS [ROUNDS]]]");

async function step(what, work) {
  const began = Date.now();
  process.stdout.write(`${what}: `);
  const result = await work();
  console.log(`${Math.round((Date.now() - began) / 1000)} s`);
  return result;
}

/** ledger-bench opens and funds the accounts `wallet:…`, and then makes `count` transfers between them. */
async function load(cluster, count) {
  const flags = { endpoints: Object.values(cluster.urls).join(), ca: cluster.ca, ledger: "demo", prefix: "wallet:", asset: "EUR/2", accounts, transfers: count };
  const words = Object.entries({ ...flags, batch: 1000, connections: 4, warmup: "1ms", duration: `${STEP_SECONDS_MAX}s` }).flatMap(([name, value]) => [`--${name}`, String(value)]);
  await promisify(execFile)(`${BIN}/ledger-bench`, words, { env: { ...process.env, PAXLEDGER_API_KEY: keyOf("root") } }).catch((error) => {
    // Exit code 3: some batches timed out on a busy machine. The report counts the transfers that were booked.
    if (error.code !== 3) throw error;
  });
}

async function awaitIndexes(cluster) {
  const { data: [{ id }] } = await cluster.must("GET", `${DEMO}/accounts?prefix=wallet:&limit=1`);
  const reads = { search: "transfers?amount=1", sums: `balances?on=${dayOf(0)}`, "business days": `accounts/${id}/balance?on=${dayOf(0)}` };
  for (const [index, path] of Object.entries(reads)) {
    const isReady = async (at) => (await cluster.call("GET", `${DEMO}/${path}`, undefined, { at })).status === 200 || sleep(500, false);
    await step(`waiting for the index of ${index}`, () => Promise.all(Object.keys(cluster.urls).map((at) => until(() => isReady(at), index, STEP_SECONDS_MAX))));
  }
  return id;
}

/** The demo marketplace comes first, so a search for its orders has to pass all other transfers. */
async function withChart(cluster) {
  const pages = await fillSamples(cluster, 90);
  const { classes } = await cluster.must("GET", `${DEMO}/chart`);
  await cluster.must("PUT", `${DEMO}/chart`, { classes: [...classes, { match: "wallet:**", type: "liability", name: "Other wallets" }] });
  await step("loading a ledger with a chart of accounts", () => load(cluster, transfers));
  const wallet = await awaitIndexes(cluster);
  const filters = ["status=declined", "account=rider:ann:cash", "min=1000", `until=${dayOf(5)}`];
  return {
    ...pages,
    ...(await step("closing a period", () => closePeriod(cluster, STEP_SECONDS_MAX))),
    ...Object.fromEntries(filters.map((filter) => [`transactions?${filter}`, pages.transactions])),
    "transactions?status=uncaptured": ["Minimum", "top-up-by-card"],
    "transactions?status=refunded": ["Minimum", "Next"],
    [`account/${wallet}`]: pages["account/bank:operating"],
    "report-accounts/wallet:**": [wallet],
  };
}

/** The pages that sum all accounts. Their cost depends on the number of accounts, so these are only funded. */
async function withoutChart(cluster) {
  await cluster.must("POST", "/v1/ledgers", { id: "demo" });
  await cluster.must("PATCH", DEMO, { search: { reference: true, amount: true, refused: true } });
  await step("loading a ledger without a chart of accounts", () => load(cluster, 1));
  const wallet = await awaitIndexes(cluster);
  return { overview: ["All debits per day", "View all transactions"], transactions: ["Latest bookings first", "Minimum"], accounts: [wallet], month: ["are equal", wallet] };
}

/** Runs in the page, so that the time of the program that drives the browser is not counted. */
function visit([hash, wanted]) {
  return new Promise((resolve) => {
    const began = performance.now();
    new MutationObserver(() => {
      const text = document.querySelector("main").textContent;
      const isComplete = !document.querySelector("main .loading") && !text.includes("Unable to load") && wanted.every((one) => text.includes(one));
      if (isComplete) requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - began)));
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

async function measure(cluster, pages) {
  const { data: [sum] } = await cluster.must("GET", `${DEMO}/balances`);
  const booked = (await cluster.must("GET", "/v1/audit/tree-heads")).data.reduce((count, { tree_size }) => count + tree_size, 0);
  const size = `${sum.accounts.toLocaleString("en")} accounts and ${booked.toLocaleString("en")} transfers`;
  console.log(`\n| Page of a ledger with ${size} | Loading time, ms |\n| --- | --- |`);
  const browser = await startBrowser();
  try {
    for (const [address, wanted] of Object.entries(pages)) {
      const runs = [];
      for (let round = 0; round < rounds; round++) runs.push(await timed(browser, cluster, address, wanted));
      runs.sort((a, b) => a - b);
      console.log(`| \`${address}\` | ${runs[rounds >> 1]} (${runs[0]} to ${runs.at(-1)}) |`);
      if (runs.includes(Infinity)) process.exitCode = 1;
    }
  } finally {
    await browser.close();
  }
}

for (const fill of [withChart, withoutChart]) {
  const cluster = await startCluster({ shards: 12, config: { ...SAMPLES_CONFIG, memory_mib: 4096 } });
  try {
    await measure(cluster, await fill(cluster));
  } finally {
    await cluster.stop();
  }
}
