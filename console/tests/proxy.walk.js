// The console below a path of a load balancer that authenticates by cookie.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import https from "node:https";
import { after } from "node:test";
import { keyOf } from "./cluster.js";
import { sees, signIn, visit, walks } from "./walk.js";

const server = https.createServer();
await once(server.listen(0, "127.0.0.1"), "listening");
const origin = `https://127.0.0.1:${server.address().port}`;
after(() => server.close().closeAllConnections());
const balancer = { turns: new Map(), isSticky: true, rewrite: (path) => path };

const walk = walks({
  config: { https: { public_origins: [`${origin}/`] } },
  async prepare(cluster) {
    const pem = (kind) => readFileSync(`${cluster.folder}/certificates/dc1.${kind}`);
    const agent = new https.Agent({ ca: readFileSync(cluster.ca) });
    server.setSecureContext({ cert: pem("pem"), key: pem("key") });
    server.on("request", (request, response) => {
      const { url, method, headers } = request;
      if (headers.cookie !== "staff=yes" || !url.startsWith("/ledger/")) return response.writeHead(302, { Location: "/login" }).end();
      balancer.turns.set(url, (balancer.turns.get(url) ?? 0) + 1);
      const node = Object.values(cluster.urls)[balancer.isSticky ? 0 : balancer.turns.get(url) % 3];
      const forwarded = https.request(node + balancer.rewrite(url.slice("/ledger".length)), { method, headers, agent });
      request.pipe(forwarded.on("error", () => response.destroy()).on("response", (upstream) => upstream.pipe(response.writeHead(upstream.statusCode, upstream.headers))));
    });
    for (const id of [".", "alice"]) await cluster.must("POST", "/v1/ledgers/main/accounts", { id, asset: "EUR/2" });
    const metadata = `{"order":1234567890123456789,"huge":1e99999999999,"deep":${"[".repeat(30)}0.12345678901234567890${"]".repeat(30)}}`;
    await cluster.must("POST", "/v1/ledgers/main/transfers", Buffer.from(`{"id":"..","debit_account":".","credit_account":"alice","amount":"500","metadata":${metadata}}`));
  },
});

async function throughProxy({ cluster, open }, address, { reachesNodes }) {
  const page = await open(undefined);
  await page.context().addCookies([{ name: "staff", value: "yes", url: origin }]);
  if (!reachesNodes) await page.route((url) => Object.values(cluster.urls).includes(url.origin), (route) => route.abort());
  await page.goto(`${origin}/ledger/${address}`);
  await signIn(page, keyOf("root"));
  return page;
}

walk("it shows any id and every digit, and no response about another id", async (world) => {
  const page = await throughProxy(world, "#/main/transaction/..", { reachesNodes: false });
  await page.getByText("Metadata").click();
  await sees(page, /1234567890123456789.*1e99999999999.*0\.12345678901234567890/);
  await visit(page, "#/main/account/.");
  await sees(page, ". is overdrawn by 5.00");
  balancer.rewrite = (path) => path.replace("/accounts/bob", "/accounts/alice");
  await visit(page, "#/main/account/bob");
  assert.doesNotMatch(await sees(page, /proxy/), /5\.00/);
});

for (const reachesNodes of [true, false]) {
  walk(`Health hears from every node, if the browser reaches ${reachesNodes ? "them" : "only the load balancer"}`, async (world) => {
    balancer.isSticky = reachesNodes;
    const page = await throughProxy(world, "#/main/now", { reachesNodes });
    assert.doesNotMatch(await sees(page, /Payments are working.*dc1.*dc2.*dc3/), /cannot connect|did not respond/);
  });
}
