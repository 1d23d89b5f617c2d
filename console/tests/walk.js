// What a browser test needs: a cluster, Chromium, pages on which somebody is signed in, and the checks that hold for every page.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { after, before, test } from "node:test";
import { chromium } from "playwright-core";
import { keyOf, startCluster } from "./cluster.js";
import { unreachableControls } from "./keyboard.js";

export { until } from "./cluster.js";

const { PAXLEDGER_CONSOLE_DIST: DIST, PAXLEDGER_CONSOLE_SHOTS: SHOTS, PAXLEDGER_CONSOLE_WAIT_MS: WAIT_MS = 60_000 } = process.env;
const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const WIDE = { width: 1200, height: 720 };
const NARROW = { width: 360, height: 720 };

export function startBrowser() {
  const found = process.env.PATH.split(path.delimiter).map((folder) => path.join(folder, "chromium")).find(existsSync);
  const executablePath = process.env.PAXLEDGER_CHROMIUM ?? found ?? assert.fail("no chromium on PATH: run ops/install-packages");
  const args = ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
  return chromium.launch({ executablePath, args });
}

/** A browser's profile with nothing in it. The cluster's authority is its own, which the browser does not know. */
export async function newProfile(browser, cluster, options = {}) {
  const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: WIDE, locale: "en-GB", timezoneId: "America/Denver", ...options });
  context.setDefaultTimeout(Number(WAIT_MS));
  if (DIST) {
    await context.grantPermissions(["local-network-access"]);
    await context.route(
      (url) => Object.values(cluster.urls).includes(url.origin) && /^\/(assets\/.*)?$/.test(url.pathname),
      (route) => route.fulfill({ path: path.join(DIST, new URL(route.request().url()).pathname.replace(/^\/$/, "index.html")) }),
    );
  }
  return context;
}

export async function signIn(page, secret) {
  await page.getByLabel("API key or access token").fill(secret);
  await page.keyboard.press("Enter");
  await page.getByLabel("API key or access token").waitFor({ state: "detached" });
}

/** Waits until the page, or a part of it, shows this text. Every kind of space counts as a plain one. */
export async function sees(where, wanted) {
  const locator = where.goto ? where.locator("body") : where;
  let text = "";
  for (const end = Date.now() + Number(WAIT_MS); Date.now() < end; await new Promise((wake) => setTimeout(wake, 40))) {
    text = (await locator.allInnerTexts()).join(" ").replace(/\s+/g, " ");
    if (typeof wanted === "string" ? text.includes(wanted) : wanted.test(text)) return text;
  }
  assert.fail(`"${wanted}" is not in: ${text.slice(0, 1500)}`);
}

/** Saves NAME.png where PAXLEDGER_CONSOLE_SHOTS names a folder. */
export async function shot(page, name) {
  if (!SHOTS) return;
  mkdirSync(SHOTS, { recursive: true });
  const { width, height } = page.viewportSize();
  const ends = await page.evaluate(() => [...document.querySelectorAll("main > *, nav > *, dialog")].map((part) => part.getBoundingClientRect().bottom + scrollY));
  const clip = { x: 0, y: 0, width, height: Math.min(2 * height, Math.round(Math.max(200, ...ends)) + 32) };
  await page.screenshot({ path: path.join(SHOTS, `${name}.png`), fullPage: true, clip });
}

/** The page as it stands has no fault that axe finds and does not scroll sideways: light, dark and narrow. Tab reaches every control. Takes a shot of each. */
export async function check(page, name) {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
  const faults = [];
  for (const [look, colorScheme, size] of [["", "light", WIDE], ["-dark", "dark", WIDE], ["-narrow", "light", NARROW]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(size);
    // Colours are all that the dark look changes.
    const options = { preload: false, resultTypes: ["violations"], ...(look === "-dark" && { runOnly: ["color-contrast", "link-in-text-block"] }) };
    const { violations } = await page.evaluate((given) => window.axe.run(given), options);
    faults.push(...violations.map(({ id, nodes }) => `${name}${look}: ${id}: ${nodes[0].html.slice(0, 200)}: ${nodes[0].failureSummary}`));
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) faults.push(`${name}${look}: scrolls sideways`);
    await shot(page, name + look);
  }
  await page.setViewportSize(WIDE);
  faults.push(...(await unreachableControls(page)).map((control) => `${name}: needs a mouse: ${control}`));
  assert.deepEqual(faults, []);
}

/** The name and text of the file that pressing this button saves. */
export async function downloaded(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: button }).click()]);
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), "utf8") };
}

/**
 * Starts a cluster and a browser for this file, and gives `walk(name, async ({cluster, open}) => …)`. `prepare(cluster)` runs once before.
 * `open(person, "#/main/search", {at: "dc1", locale, …})` gives a page in a new profile; without a person, not signed in.
 * A walk fails where a page throws, or breaks its content security policy.
 */
export function walks({ prepare, ...options } = {}) {
  let started;
  const world = {};
  const start = () =>
    (started ??= (async () => {
      world.cluster = await startCluster(options);
      world.browser = await startBrowser();
      await prepare?.(world.cluster);
    })());
  before(start);
  after(() => Promise.all([world.browser?.close(), world.cluster?.stop()]));

  return (name, steps) =>
    test(name, async () => {
      await start();
      const { browser, cluster } = world;
      const faults = [];
      const open = async (person, address = "", { at = "dc1", ...profile } = {}) => {
        const context = await newProfile(browser, cluster, profile);
        context.on("weberror", (error) => faults.push(String(error.error().stack)));
        context.on("console", (line) => /Content Security Policy|Trusted(HTML|Script)/.test(line.text()) && faults.push(line.text()));
        const page = await context.newPage();
        await page.goto(`${cluster.urls[at]}/${address}`);
        if (person) await signIn(page, keyOf(person));
        return page;
      };
      try {
        await steps({ cluster, open });
        assert.deepEqual(faults, []);
      } catch (error) {
        const page = browser.contexts().at(-1)?.pages().at(-1);
        if (page) await shot(page, `failed-${name.replace(/\W+/g, "-").slice(0, 60)}`);
        if (faults.length > 0) console.error(faults.join("\n"));
        throw error;
      } finally {
        await Promise.all(browser.contexts().map((context) => context.close()));
      }
    });
}

export const button = (where, name) => where.getByRole("button", { name });
export const visit = (page, address) => page.evaluate((hash) => (location.hash = hash), address);

/** Sends the open form as soon as its preview allows it. */
export const submit = (page) => page.locator("form.panel button.primary").click();

/** The cells of the table whose caption starts with this text, with plain spaces. */
export async function cellsOf(page, caption) {
  const rows = page.locator("table", { has: page.locator("caption", { hasText: caption }) }).locator("tbody tr");
  await rows.first().waitFor();
  return rows.evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.innerText.replace(/\s+/g, " ").trim())));
}
