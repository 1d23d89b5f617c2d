// OpenID Connect, with the authorization code flow and PKCE. The console is a public client, and the node checks the access token.
import { keep, recall } from "./cell";

export interface Provider {
  name: string;
  issuer: string;
  client_id: string;
  scope: string;
  /** More parameters of the authorization request, as a query string. */
  parameters: string;
}

interface Attempt {
  issuer: string;
  state: string;
  nonce: string;
  verifier: string;
  /** The page to return to. */
  hash: string;
}

const REDIRECT_URI = `${location.origin}/`;

/** The node that served the page lists them in its head. */
export function providers(): Provider[] {
  return [...document.querySelectorAll<HTMLMetaElement>('meta[name="sign-in"]')].map(({ content }) => Object.fromEntries(new URLSearchParams(content)) as unknown as Provider);
}

async function discover({ issuer }: Provider) {
  const oauth = await import("oauth4webapi");
  const response = await oauth.discoveryRequest(new URL(issuer), { signal: AbortSignal.timeout(10_000) });
  return { oauth, server: await oauth.processDiscoveryResponse(new URL(issuer), response) };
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

/** Call it once if `isReturning()`. It removes the provider's response from the URL, and returns the access token and the page to go to. */
export async function finishSignIn(): Promise<{ token: string; hash: string }> {
  const response = new URL(location.href);
  const attempt = recall<Attempt>("sessionStorage", "sign-in");
  keep("sessionStorage", "sign-in", undefined);
  history.replaceState(null, "", "/");
  const provider = providers().find(({ issuer }) => issuer === attempt?.issuer);
  if (!attempt || !provider) throw new Error("This sign-in was not started in this tab.");
  const { oauth, server } = await discover(provider);
  const client = { client_id: provider.client_id };
  try {
    const code = oauth.validateAuthResponse(server, client, response, attempt.state);
    const resource = new URLSearchParams(provider.parameters).get("resource");
    const options = { signal: AbortSignal.timeout(10_000), additionalParameters: resource ? { resource } : undefined };
    const granted = await oauth.authorizationCodeGrantRequest(server, client, oauth.None(), code, REDIRECT_URI, attempt.verifier, options);
    const { access_token } = await oauth.processAuthorizationCodeResponse(server, client, granted, { expectedNonce: attempt.nonce, requireIdToken: true });
    keep("localStorage", "signed-out", undefined);
    return { token: access_token, hash: attempt.hash };
  } catch (thrown) {
    if (thrown instanceof oauth.AuthorizationResponseError || thrown instanceof oauth.ResponseBodyError) throw new Error(`The provider responded: ${thrown.error_description ?? thrown.error}`);
    throw thrown;
  }
}
