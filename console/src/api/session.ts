import { Cell, keep, recall } from "./cell";
import { sendWithFailover, endpoints, jsonOf, storeEndpoints, type Options, type Reply, type Request } from "./endpoints";
import { absent, asProblem, Problem } from "./problem";
import { noteSignOut, type RefreshGrant, refreshSignOn, type SignOn } from "./single-sign-on";
import type { Schemas, Scope } from "./types";

type Caller = Schemas["Caller"] & { displayName?: string };

export interface Session {
  caller: Caller;
  /** The token is no longer taken. The page stays, with what was typed, until the person signs in again. */
  ended?: boolean;
}

/** What is stored in the tab and handed to other tabs: never the key. */
interface Pass {
  caller: Caller;
  token: string;
  /** By this browser's clock. */
  until: number;
}

type Message = { kind: "wanted" } | { kind: "pass"; pass: Pass } | { kind: "out" };

const TOKEN_SECONDS = 900;
const RENEW_BEFORE_MS = 300_000;

export const session = new Cell<Session | undefined>(undefined);
const tabs = new BroadcastChannel("session");
let pass: Pass | undefined;
// A short token makes no other, so renewing takes the key. It stays in this variable alone, and goes with a reload.
let key: string | undefined;
// Only one tab may have it, because a provider ends the session if a refresh token is used twice.
let refresh: RefreshGrant | undefined;
// Counts sign-ins and sign-outs, so that a late response cannot revive an earlier session.
let generation = 0;
let renewing: Promise<void> | undefined;

function tell(message: Message): void {
  tabs.postMessage(message);
}

function take(next: Pass): void {
  pass = next;
  keep("sessionStorage", "pass", next);
  if (!session.value || session.value.ended || session.value.caller.name !== next.caller.name) session.set({ caller: next.caller });
}

async function shortToken(secret: string): Promise<Omit<Pass, "caller">> {
  const request: Request = { method: "post", target: "/v1/access/tokens", body: JSON.stringify({ seconds: TOKEN_SECONDS }) };
  const made = await jsonOf<Schemas["ShortToken"]>(await sendWithFailover(request, secret));
  return { token: made.access_token, until: Date.now() + 1000 * made.expires_in };
}

async function readEndpoints(secret: string): Promise<void> {
  const list = await jsonOf<Schemas["DoorList"]>(await sendWithFailover({ method: "get", target: "/v1/doors" }, secret)).catch(absent);
  if (list) storeEndpoints(list);
}

async function renewTokens(isCurrent: () => boolean): Promise<void> {
  const fresh = refresh && (await refreshSignOn(refresh));
  if (!isCurrent()) return;
  if (fresh) ({ accessToken: key, refresh } = fresh);
  if (!key || !pass) return;
  const next = { caller: pass.caller, ...(await shortToken(key)) };
  if (!isCurrent()) return;
  take(next);
  tell({ kind: "pass", pass: next });
}

function renew(): Promise<void> {
  const began = generation;
  renewing ??= renewTokens(() => generation === began)
    .catch((thrown) => {
      if (generation === began && !asProblem(thrown).passes) key = refresh = undefined;
    })
    .finally(() => (renewing = undefined));
  return renewing;
}

export async function signIn(secret: string, signOn: Omit<SignOn, "accessToken"> = {}): Promise<void> {
  if (!/^[\x21-\x7e]+$/.test(secret)) throw new Problem({ code: "unauthenticated", status: 401 });
  const [self, made] = await Promise.all([
    sendWithFailover({ method: "get", target: "/v1/access/self" }, secret).then(jsonOf<Schemas["Caller"]>),
    // A cluster that makes no short tokens is called with the key itself, from this tab alone.
    shortToken(secret).catch((thrown) => {
      if (![403, 409].includes(asProblem(thrown).status)) throw thrown;
    }),
    readEndpoints(secret),
  ]);
  const caller = { ...self, displayName: signOn.name };
  generation += 1;
  refresh = signOn.refresh;
  key = secret;
  pass = made ? { ...made, caller } : undefined;
  keep("sessionStorage", "pass", pass);
  session.set({ caller });
  if (pass) tell({ kind: "pass", pass });
}

function clearSession(): void {
  generation += 1;
  key = pass = refresh = undefined;
  keep("sessionStorage", "pass", undefined);
}

/** In all tabs. */
export function signOut(): void {
  noteSignOut();
  clearSession();
  session.set(undefined);
  tell({ kind: "out" });
}

/** Goes on with the token of this tab, or asks the other tabs for theirs. */
export function resumeSession(): void {
  tabs.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data.kind === "wanted" && pass && pass.until > Date.now()) tell({ kind: "pass", pass });
    if (data.kind === "pass" && (!session.value || session.value.caller.name === data.pass.caller.name) && data.pass.until > (pass?.until ?? 0))
      take(data.pass);
    if (data.kind === "out") {
      clearSession();
      session.set(undefined);
    }
  };
  const kept = recall<Pass>("sessionStorage", "pass");
  if (kept && kept.until > Date.now()) take(kept);
  else tell({ kind: "wanted" });
  // The refresh token is stored only while the page reloads, so that a duplicated tab does not copy it.
  refresh = pass && recall("sessionStorage", "refresh");
  keep("sessionStorage", "refresh", undefined);
  addEventListener("pagehide", () => keep("sessionStorage", "refresh", refresh));
  addEventListener("pageshow", () => keep("sessionStorage", "refresh", undefined));
  setInterval(() => {
    if (pass && pass.until - Date.now() < RENEW_BEFORE_MS) void renew();
  }, 30_000);
}

let endpointsVersionRequested = -1;

/** Sends a request as the signed-in user, to any endpoint that responds. */
export async function send(request: Request, options: Options = {}): Promise<Reply> {
  if (request.needsCredential && refresh) await renew();
  const secret = request.needsCredential ? key : (pass?.token ?? key);
  if (!secret) return { status: 401, headers: new Headers(), body: new Blob(), problem: new Problem({ code: "unauthenticated", status: 401 }), doubt: false };
  let reply = await sendWithFailover(request, secret, options);
  if (reply.status === 401 && request.needsCredential && pass) key = undefined;
  else if (reply.status === 401 && !options.endpoint) {
    await renew();
    const renewed = pass?.token ?? key;
    if (renewed && renewed !== secret) {
      const again = await sendWithFailover(request, renewed, options);
      reply = { ...again, doubt: again.doubt || reply.doubt };
    }
    if (reply.status === 401 && session.value && renewed === (pass?.token ?? key)) {
      clearSession();
      session.set({ ...session.value, ended: true });
    }
  }
  const version = Number(reply.headers.get("Doors-Version") ?? -1);
  if (!reply.problem && version > Math.max(endpoints.value?.version ?? -1, endpointsVersionRequested)) {
    endpointsVersionRequested = version;
    readEndpoints(pass?.token ?? secret).catch(() => (endpointsVersionRequested = -1));
  }
  return reply;
}

/** Whether this tab still has the key or JWT with which the user signed in. A reload loses it. */
export function hasCredential(): boolean {
  return key !== undefined || refresh !== undefined;
}

/** The name to show for whoever is signed in. The `person` of a token is its issuer's URL and its subject, which is too long for that. */
export function userName(): string | undefined {
  const caller = session.value?.caller;
  return caller?.source === "issuer" ? (caller.displayName ?? caller.name) : caller?.person;
}

/** Whether who is signed in has all of these scopes. */
export function may(...scopes: Scope[]): boolean {
  return scopes.every((scope) => session.value?.caller.scopes.includes(scope));
}

/** Whether a manual entry can be sent. With only `transfers:propose`, it waits for approval. */
export function mayEnter(): boolean {
  return may("transfers:post") || may("transfers:propose");
}

/** Whether the rights reach this ledger; `*` asks for all, as routes without a ledger in their path do. */
export function reaches(ledger: string): boolean {
  return (session.value?.caller.ledgers ?? []).some((own) => (own.endsWith("*") ? ledger.startsWith(own.slice(0, -1)) : own === ledger));
}
