// Single sign-on against a real OpenID Connect provider.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import https from "node:https";
import { tmpdir } from "node:os";
import path from "node:path";
import { after } from "node:test";
import Provider from "oidc-provider";
import { keyOf } from "./cluster.js";
import { button, check, sees, signIn, until, walks } from "./walk.js";

const AUDIENCE = "https://ledger.example.com";
// What the provider grants to each login. The node's `rights` do not include admin.
const GRANTS = { support: "reader corrector admin", viewer: "reader" };

const state = { format: "jwt", refreshes: 0 };
const folder = mkdtempSync(path.join(tmpdir(), "paxledger-sign-on-"));
const file = (name) => path.join(folder, name);
execFileSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-noenc", "-subj", "/CN=provider", "-keyout", file("tls.key"), "-out", file("tls.pem")], { stdio: "ignore" });
const pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
const jwk = (key) => ({ ...key.export({ format: "jwk" }), kid: "1", alg: "RS256", use: "sig" });
writeFileSync(file("jwks.json"), JSON.stringify({ keys: [jwk(pair.publicKey)] }));
const server = https.createServer({ key: readFileSync(file("tls.key")), cert: readFileSync(file("tls.pem")) });
await once(server.listen(0, "127.0.0.1"), "listening");
const issuer = `https://127.0.0.1:${server.address().port}`;
after(() => {
  server.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

/** The provider's own pages load a font from elsewhere, so this is its login: a link for each answer. */
async function logIn(provider, request, response) {
  const login = new URL(request.url, issuer).searchParams.get("as");
  const { params } = await provider.interactionDetails(request, response);
  if (!login) return response.setHeader("Content-Type", "text/html").end([...Object.keys(GRANTS), "nobody"].map((name) => `<a href="?as=${name}">${name}</a>`).join(" "));
  if (login === "nobody") return provider.interactionFinished(request, response, { error: "access_denied", error_description: "<b>not assigned</b>" });
  const grant = new provider.Grant({ accountId: login, clientId: params.client_id });
  grant.addOIDCScope("openid profile");
  grant.addResourceScope(AUDIENCE, GRANTS[login]);
  grant.rejectResourceScope(AUDIENCE, GRANTS.support.split(" ").filter((scope) => !GRANTS[login].includes(scope)).join(" ") || "none");
  return provider.interactionFinished(request, response, { login: { accountId: login }, consent: { grantId: await grant.save() } });
}

const walk = walks({
  config: {
    issuers: [{
      name: "staff", issuer, audience: AUDIENCE, key_set_file: file("jwks.json"), rights: ["reader", "corrector"],
      console_client_id: 'console "1"', console_scope: `openid profile ${GRANTS.support}`, console_parameters: `resource=${encodeURIComponent(AUDIENCE)}`,
    }],
  },
  async prepare(cluster) {
    const provider = new Provider(issuer, {
      clients: [{ client_id: 'console "1"', token_endpoint_auth_method: "none", grant_types: ["authorization_code", "refresh_token"], redirect_uris: Object.values(cluster.urls).map((url) => `${url}/`) }],
      jwks: { keys: [jwk(pair.privateKey)] },
      cookies: { keys: ["for tests"] },
      clientBasedCORS: () => true,
      pkce: { required: () => true },
      findAccount: (_context, accountId) => ({ accountId, claims: () => ({ sub: accountId, name: accountId === "support" ? "Zoë <b>" : undefined }) }),
      claims: { profile: ["name"] },
      issueRefreshToken: () => true,
      rotateRefreshToken: true,
      ttl: { AccessToken: 600, IdToken: 600, RefreshToken: 600, Interaction: 600, Session: 600, Grant: 600 },
      features: {
        devInteractions: { enabled: false },
        resourceIndicators: { enabled: true, getResourceServerInfo: () => ({ scope: GRANTS.support, audience: AUDIENCE, accessTokenFormat: state.format }) },
      },
    });
    provider.on("refresh_token.consumed", (token) => Object.assign(state, { refreshes: state.refreshes + 1, revoke: () => provider.RefreshToken.revokeByGrantId(token.grantId) }));
    const handle = provider.callback();
    server.on("request", (request, response) => (request.url.startsWith("/interaction/") ? logIn(provider, request, response) : handle(request, response)));
    await cluster.must("POST", "/v1/ledgers/main/accounts", { id: "alice", asset: "EUR/2" });
  },
});

async function signOn(page, login) {
  await button(page, "Sign in with single sign-on").click();
  await page.getByRole("link", { name: login }).click();
  await page.locator("#console main").waitFor();
}

walk("staff sign in at the provider, return to their page, and get the rights of their token", async ({ cluster, open }) => {
  const page = await open(undefined, "#/main/account/alice", { at: "dc2" });
  await check(page, "sign-on");
  await signOn(page, "support");
  assert.doesNotMatch(await sees(page, /Zoë <b>.*alice has a balance.*Freeze/), /API keys/);
  assert.equal(page.url(), `${cluster.urls.dc2}/#/main/account/alice`);
  await page.reload();
  await sees(page, "alice has a balance");

  await button(page, "Sign out").click();
  await signOn(page, "viewer");
  assert.doesNotMatch(await sees(page, /staff\/viewer.*alice has a balance.*Statement/), /Freeze/);
});

walk("a session outlasts its tokens and a reload, on a computer with a wrong clock, until the provider ends it", async ({ open }) => {
  const page = await open(undefined, "#/main/account/alice");
  await page.clock.install({ time: Date.now() + 3_600_000 });
  await signOn(page, "support");
  const stored = () => page.evaluate(() => ({ ...sessionStorage }));
  for (const refreshes of [1, 2]) {
    await sees(page, /Zoë <b>.*alice has a balance/);
    await page.waitForLoadState("networkidle");
    const before = await stored();
    assert.equal(before.refresh, undefined);
    await page.clock.fastForward(500_000);
    await until(async () => (await stored()).pass !== before.pass, "the session has a new token");
    assert.equal(state.refreshes, refreshes);
    await page.reload();
  }
  await sees(page, "alice has a balance");
  await state.revoke();
  await page.route("**/v1/ledgers/**", (route) => route.fulfill({ status: 401, json: { code: "unauthenticated" } }));
  await page.reload();
  await button(page, "Sign in with single sign-on").waitFor();
});

walk("an opaque token is named", async ({ open }) => {
  const page = await open(undefined, "#/main/account/alice");
  state.format = "opaque";
  await signOn(page, "viewer");
  await sees(page, "The provider issued an opaque access token").finally(() => (state.format = "jwt"));
});

walk("a rejection, a stray response and a silent provider are named, and keys still work", async ({ cluster, open }) => {
  const page = await open(undefined, "#/main/account/alice");
  await signOn(page, "nobody");
  await sees(page, "Single sign-on failed. The provider responded: <b>not assigned</b>");
  await check(page, "sign-on-failed");
  await page.goto(`${cluster.urls.dc1}/?code=made-up&state=made-up`);
  await sees(page, "This sign-in was not started in this tab.");
  await page.route(`${issuer}/**`, (route) => route.abort());
  await button(page, "Sign in with single sign-on").click();
  await sees(page, "The identity provider did not respond.");
  await signIn(page, keyOf("rita"));
  await sees(page, "Overview of main");
});
