// OpenID Connect, with the authorization code flow and PKCE. The console is a public client, and the node checks the access token.
import { keep, recall } from "./cell";
import { HOME } from "./endpoints";
import { Problem } from "./problem";

export interface Provider {
  name: string;
  issuer: string;
  client_id: string;
  scope: string;
  /** More parameters of the authorization request, as a query string. */
  parameters: string;
}

export interface RefreshGrant {
  issuer: string;
  token: string;
}

export interface SignOn {
  accessToken: string;
  refresh?: RefreshGrant;
  /** The person's name, from the ID token. */
  name?: string;
}

interface Attempt {
  issuer: string;
  state: string;
  nonce: string;
  verifier: string;
  /** The page to return to. */
  hash: string;
}

const REDIRECT_URI = `${HOME}/`;
const PROVIDER_MS = 10_000;
const NAME_CLAIMS = ["name", "preferred_username", "email", "cognito:username"];
// The nonce shows that an ID token is fresh, and the node checks the access token's times. So this computer's clock may be wrong.
const CLOCK_TOLERANCE_S = 86_400;

/** The node that served the page lists them in its head. */
export function providers(): Provider[] {
  return [...document.querySelectorAll<HTMLMetaElement>('meta[name="sign-in"]')].map(({ content }) => Object.fromEntries(new URLSearchParams(content)) as unknown as Provider);
}

async function discover({ issuer, client_id, parameters }: Provider) {
  const oauth = await import("oauth4webapi");
  const response = await oauth.discoveryRequest(new URL(issuer), { signal: AbortSignal.timeout(PROVIDER_MS) });
  const server = await oauth.processDiscoveryResponse(new URL(issuer), response);
  const resource = new URLSearchParams(parameters).get("resource");
  const options = { signal: AbortSignal.timeout(PROVIDER_MS), additionalParameters: resource ? { resource } : undefined };
  return { oauth, server, options, client: { client_id, [oauth.clockTolerance]: CLOCK_TOLERANCE_S } };
}

/** After a sign-out the provider must ask who is there, because its own session goes on. */
export function noteSignOut(): void {
  keep("localStorage", "signed-out", true);
}

/** Leaves the page for the provider's. */
export async function beginSignIn(provider: Provider): Promise<void> {
  const { oauth, server } = await discover(provider);
  const attempt: Attempt = { issuer: provider.issuer, state: oauth.generateRandomState(), nonce: oauth.generateRandomNonce(), verifier: oauth.generateRandomCodeVerifier(), hash: location.hash };
  const url = new URL(server.authorization_endpoint ?? "");
  if (url.protocol !== "https:") throw new Error("Its authorization endpoint does not use HTTPS.");
  const parameters = {
    ...Object.fromEntries(new URLSearchParams(provider.parameters)),
    ...(recall("localStorage", "signed-out") ? { prompt: "login" } : {}),
    response_type: "code",
    client_id: provider.client_id,
    redirect_uri: REDIRECT_URI,
    scope: provider.scope,
    state: attempt.state,
    nonce: attempt.nonce,
    code_challenge: await oauth.calculatePKCECodeChallenge(attempt.verifier),
    code_challenge_method: "S256",
  };
  for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
  keep("sessionStorage", "sign-in", attempt);
  location.assign(url);
}

export function isReturning(): boolean {
  return new URLSearchParams(location.search).has("state");
}

/** Call it once if `isReturning()`. It removes the provider's response from the URL, and returns the tokens and the page to go to. */
export async function finishSignIn(): Promise<SignOn & { hash: string }> {
  const response = new URL(location.href);
  const attempt = recall<Attempt>("sessionStorage", "sign-in");
  keep("sessionStorage", "sign-in", undefined);
  history.replaceState(null, "", REDIRECT_URI);
  const provider = providers().find(({ issuer }) => issuer === attempt?.issuer);
  if (!attempt || !provider) throw new Error("This sign-in was not started in this tab.");
  const { oauth, server, client, options } = await discover(provider);
  try {
    const code = oauth.validateAuthResponse(server, client, response, attempt.state);
    const granted = await oauth.authorizationCodeGrantRequest(server, client, oauth.None(), code, REDIRECT_URI, attempt.verifier, options).catch(() => {
      throw new Error(`The browser cannot reach the token endpoint ${server.token_endpoint}. It must allow this page's origin (CORS). If it is not at the issuer's origin, add it to console_origins.`);
    });
    const tokens = await oauth.processAuthorizationCodeResponse(server, client, granted, { expectedNonce: attempt.nonce, requireIdToken: true });
    if (!/^ey[^.]+\.[^.]+\.[^.]+$/.test(tokens.access_token))
      throw new Error("The provider issued an opaque access token, and the ledger needs a JWT. Name the ledger's audience in console_parameters.");
    keep("localStorage", "signed-out", undefined);
    const claims = oauth.getValidatedIdTokenClaims(tokens);
    const name = NAME_CLAIMS.map((claim) => claims?.[claim]).find((value): value is string => typeof value === "string" && value !== "");
    const refresh = tokens.refresh_token ? { issuer: provider.issuer, token: tokens.refresh_token } : undefined;
    return { accessToken: tokens.access_token, refresh, name, hash: attempt.hash };
  } catch (thrown) {
    if (thrown instanceof oauth.AuthorizationResponseError || thrown instanceof oauth.ResponseBodyError) throw new Error(`The provider responded: ${thrown.error_description ?? thrown.error}`, { cause: thrown });
    throw thrown;
  }
}

/** Gets a new access token. Throws a `Problem`, which `passes` unless the provider has ended the session. */
export async function refreshSignOn({ issuer, token }: RefreshGrant): Promise<SignOn> {
  const provider = providers().find((one) => one.issuer === issuer);
  const ended = new Problem({ code: "unauthenticated", status: 401 });
  if (!provider) throw ended;
  try {
    const { oauth, server, client, options } = await discover(provider);
    const response = await oauth.refreshTokenGrantRequest(server, client, oauth.None(), token, options);
    if ([400, 401, 403].includes(response.status)) throw ended;
    const tokens = await oauth.processRefreshTokenResponse(server, client, response);
    return { accessToken: tokens.access_token, refresh: { issuer, token: tokens.refresh_token ?? token } };
  } catch (thrown) {
    throw thrown === ended ? ended : new Problem({ code: "no_answer" });
  }
}
