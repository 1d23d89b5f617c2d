// A real cluster for one file of browser tests, through cluster_driver.py.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import https from "node:https";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

/** The users in the browser tests, and their permissions. Each has the key `key-of-NAME`. */
export const PEOPLE = {
  sam: ["reader", "corrector", "payer"], // support
  sue: ["reader", "corrector", "payer"], // a second pair of eyes
  rita: ["reader"],
  fiona: ["auditor", "payer", "opener", "corrector", "periods:close"], // finance
  otto: ["operator", "audit:read", "audit:run"], // operations
  walt: ["cluster:read", "metrics:read"], // may only watch
  root: ["*"],
};

export const keyOf = (person) => `key-of-${person}`;
export const sha256 = (text) => createHash("sha256").update(text).digest("hex");

/** Waits until `condition` gives something true, and returns that. */
export async function until(condition, what, seconds = 60) {
  for (const end = Date.now() + 1000 * seconds; ; await new Promise((wake) => setTimeout(wake, 50))) {
    const value = await condition();
    if (value) return value;
    assert.ok(Date.now() < end, `not within ${seconds} s: ${what}`);
  }
}

/** `people`: more of them, as in PEOPLE. `config`: added to each node's file. */
export async function startCluster({ people = {}, config = {}, shards = 3 } = {}) {
  const api_keys = Object.entries({ ...PEOPLE, ...people }).map(([name, scopes]) => ({ name, scopes, sha256: sha256(keyOf(name)) }));
  const script = fileURLToPath(new URL("cluster_driver.py", import.meta.url));
  const options = JSON.stringify({ shards, config: { ...config, api_keys: [...api_keys, ...(config.api_keys ?? [])] } });
  const driver = spawn(process.env.PAXLEDGER_PYTHON ?? "/usr/bin/python3", [script, options], { stdio: ["pipe", "pipe", "inherit"] });
  const exited = once(driver, "exit");
  const lines = createInterface({ input: driver.stdout })[Symbol.asyncIterator]();
  const hear = async () => JSON.parse((await lines.next()).value ?? assert.fail("the cluster's driver has ended"));
  const tell = (...words) => (driver.stdin.write(`${JSON.stringify(words)}\n`), hear());

  const { urls, ca, key, folder } = await hear();
  const agent = new https.Agent({ ca: readFileSync(ca) });
  const down = new Set();

  /** One request, with all rights unless `as` names a person: {status, body}. */
  const call = (method, path, body, { as, at = Object.keys(urls).find((name) => !down.has(name)), headers } = {}) =>
    new Promise((resolve, reject) => {
      const type = body === undefined ? {} : { "Content-Type": "application/json" };
      const sent = https.request(urls[at] + path, { method, agent, headers: { Authorization: `Bearer ${as ? keyOf(as) : key}`, ...type, ...headers } });
      sent.on("error", reject).on("response", async (response) => {
        const text = Buffer.concat(await response.toArray()).toString();
        resolve({ status: response.statusCode, body: text && /json/.test(response.headers["content-type"]) ? JSON.parse(text) : text });
      });
      sent.end(body === undefined || Buffer.isBuffer(body) ? body : JSON.stringify(body));
    });

  return {
    urls,
    ca,
    folder,
    call,
    /** Returns the body of a response that must be successful. Retries if the request was not processed or its outcome is unknown. */
    async must(method, path, body, options) {
      const response = await until(async () => {
        const said = await call(method, path, body, options);
        return !said.body?.retryable && said.body?.status !== "in_doubt" && said;
      }, `${method} ${path}`);
      assert.ok(response.status < 300, `${method} ${path}: ${response.status} ${JSON.stringify(response.body)}`);
      return response.body;
    },
    /** The node that owns this shard, as a running node sees it. */
    ownerOf: (shard) => tell("owner", shard, Object.keys(urls).find((name) => !down.has(name))),
    kill: (name) => (down.add(name), tell("kill", name)),
    start: (name) => tell("start", name).then(() => down.delete(name)),
    /** {code, stdout, stderr} */
    ledgerctl: (...words) => tell("ledgerctl", ...words),
    async stop() {
      driver.stdin.end();
      await exited;
    },
  };
}
