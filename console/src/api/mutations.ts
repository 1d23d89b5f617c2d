import { useEffect } from "preact/hooks";
import { Cell, keep, recall, useCell } from "./cell";
import { jsonOf, type Request } from "./endpoints";
import { isSettled } from "./outcomes";
import { asProblem, type Problem } from "./problem";
import { send, session } from "./session";
import type { Schemas } from "./types";

/** A write that may be sent any number of times with one effect. */
export interface MutationInput {
  /** As on its button: "Refund 4.00 EUR to alice". */
  what: string;
  /** Ends "Checking whether …": "money moved". */
  whether: string;
  request: Request;
  /** A 202 says that a job was begun, not that the outcome is unknown. */
  beginsJob?: boolean;
  timeoutMs?: number;
  /** The same request, changed so that it starts a new approval. The API repeats a declined approval for 24 hours otherwise. A reload drops it. */
  afterDecline?: (approvalId: string) => Request;
}

export type Outcome<T> =
  | { kind: "working" }
  /** Every response so far said that its attempt had no effect. */
  | { kind: "retrying"; problem: Problem; nextTry: number }
  | { kind: "unknown"; since: number }
  /** `already`: it had been done before this tab asked. */
  | { kind: "done"; response: T; already: boolean }
  /** `doubt`, here and below: an earlier attempt may have had an effect, and this response says nothing about it. */
  | { kind: "waits"; approval: Schemas["ApprovalLink"]; doubt: boolean }
  | { kind: "failed"; problem: Problem; doubt: boolean };

export interface Entry<T = unknown> {
  input?: MutationInput;
  outcome: Outcome<T>;
  /** The page on which it was begun. */
  href: string;
  /** Nobody else's token repeats it. */
  caller?: string;
}

// A reload may load another release of the console, so the storage key and the stored field names must not change.
const STORAGE_KEY = "deeds";
type StoredEntry = [place: string, entry: Omit<Entry, "input"> & { wish?: MutationInput }];

const REPEAT_MS = [500, 1000, 2000];
// After so many rejections by the API the page stops, and says that the outcome is not known. An older server needs two to show a stored decline.
const REJECTIONS_MAX = 3;

/** The mutations of this tab, by place. */
export const mutations = new Cell<Record<string, Entry>>({});
/** Increases when a mutation ends, so that pages reload their data. */
export const mutationsEnded = new Cell(0);
/** Whether an import of this tab is running, or ended with rows whose outcome is unknown. */
export const importUnsettled = new Cell(false);
/** The places whose mutations a page currently shows. */
export const placesShown = new Cell<string[]>([]);

export function isOpen(outcome: Outcome<unknown> | undefined): boolean {
  return outcome?.kind === "working" || outcome?.kind === "retrying" || outcome?.kind === "unknown";
}

function note(place: string, entry: Entry | undefined): void {
  const all = { ...mutations.value };
  if (entry) all[place] = entry;
  else delete all[place];
  // Written before anything is sent: a reload in the middle of a request leaves its outcome unknown too.
  const unsure = Object.entries(all).filter(
    ([, { input, outcome }]) => input && !(input.request.body instanceof Blob) && (outcome.kind === "working" || outcome.kind === "unknown"),
  );
  keep("sessionStorage", STORAGE_KEY, unsure.map(([key, { input, ...rest }]): StoredEntry => [key, { wish: input, ...rest }]));
  mutations.set(all);
}

/** Removes a finished mutation from the page, or stops one whose attempts had no effect. */
export function dismiss(place: string): void {
  const kind = mutations.value[place]?.outcome.kind;
  if (kind !== "working" && kind !== "unknown") note(place, undefined);
}

/** `unsure`: an earlier attempt may have had an effect. A `Problem` means that it can be tried again, and that no attempt had an effect. */
async function attempt(input: MutationInput, unsure: boolean): Promise<Outcome<unknown> | Problem | "unknown"> {
  const reply = await send(input.request, { timeoutMs: input.timeoutMs });
  const doubt = unsure || reply.doubt;
  const problem = reply.problem;
  if (!problem) {
    const response = await jsonOf<object>(reply);
    if ((reply.status === 202 && !input.beginsJob) || !isSettled(input.request.target, response, doubt)) return "unknown";
    return { kind: "done", response, already: !doubt && reply.headers.get("Idempotent-Replayed") === "true" };
  }
  if (problem.passes || problem.status === 401) return doubt ? "unknown" : problem;
  // A browser resends a request by itself when a reused connection closes, so even a proxy's first response may follow a lost one.
  if (problem.code === "proxy_response") return doubt ? "unknown" : { kind: "failed", problem, doubt: true };
  if (problem.code === "approval_needed" && problem.approval) return { kind: "waits", approval: problem.approval, doubt };
  return { kind: "failed", problem, doubt: doubt && !problem.recorded };
}

function isUnrecorded(outcome: Outcome<unknown>): boolean {
  return outcome.kind === "failed" && outcome.doubt && outcome.problem.code !== "proxy_response";
}

/** After a lost response, the declined approval may be this request's own, so nothing is renewed then. */
function renewalOf(input: MutationInput, outcome: Outcome<unknown>): MutationInput | undefined {
  if (outcome.kind !== "failed" || outcome.doubt || outcome.problem.code !== "approval_decided" || !outcome.problem.approval) return undefined;
  const request = input.afterDecline?.(outcome.problem.approval.id);
  return request && JSON.stringify(request) !== JSON.stringify(input.request) ? { ...input, request } : undefined;
}

/** For a request that may need approval and has no id of its own. */
export function renewable(request: Request): Pick<MutationInput, "request" | "afterDecline"> {
  return { request, afterDecline: (approvalId) => ({ ...request, headers: { ...request.headers, "Idempotency-Key": `after-${approvalId}` } }) };
}

async function retryUntilSettled(place: string, entry: Entry, input: MutationInput, unknownSince?: number): Promise<void> {
  for (let tries = 0, rejections = 0; ; tries++) {
    const wait = REPEAT_MS[tries] ?? 5000;
    let outcome: Outcome<unknown> | undefined;
    if (session.value?.caller.name === entry.caller) {
      if (!unknownSince) note(place, { ...entry, outcome: { kind: "working" } });
      const said = await attempt(input, unknownSince !== undefined).catch(() => "unknown" as const);
      const renewed = said !== "unknown" && "kind" in said && renewalOf(input, said);
      if (renewed) return retryUntilSettled(place, { ...entry, input: renewed }, renewed);
      if (said === "unknown") unknownSince ??= Date.now();
      else if ("kind" in said && isUnrecorded(said) && ++rejections < REJECTIONS_MAX) unknownSince ??= Date.now();
      else if ("kind" in said) outcome = said;
      else if (said.status === 401) outcome = { kind: "failed", problem: said, doubt: false };
      else outcome = { kind: "retrying", problem: said, nextTry: Date.now() + wait };
    } else if (!unknownSince) return note(place, undefined);
    outcome ??= { kind: "unknown", since: unknownSince ?? Date.now() };
    const noted = { ...entry, outcome };
    note(place, noted);
    if (!isOpen(outcome)) return mutationsEnded.set(mutationsEnded.value + 1);
    await new Promise((wake) => setTimeout(wake, wait));
    if (mutations.value[place] !== noted) return;
  }
}

async function begin(place: string, make: MutationInput | (() => Promise<MutationInput>)): Promise<void> {
  if (isOpen(mutations.value[place]?.outcome)) return;
  const entry: Entry = { outcome: { kind: "working" }, href: location.hash, caller: session.value?.caller.name };
  note(place, entry);
  let input: MutationInput;
  try {
    input = typeof make === "function" ? await make() : make;
  } catch (thrown) {
    note(place, { ...entry, outcome: { kind: "failed", problem: asProblem(thrown), doubt: false } });
    return mutationsEnded.set(mutationsEnded.value + 1);
  }
  await retryUntilSettled(place, { ...entry, input }, input);
}

/** Takes up what a reload interrupted, and warns before the tab is closed on an unknown outcome. */
export function resumeMutations(): void {
  for (const [place, { wish: input, ...rest }] of recall<StoredEntry[]>("sessionStorage", STORAGE_KEY) ?? []) {
    const entry: Entry = { ...rest, input };
    const since = entry.outcome.kind === "unknown" ? entry.outcome.since : Date.now();
    note(place, { ...entry, outcome: { kind: "unknown", since } });
    if (entry.input) void retryUntilSettled(place, entry, entry.input, since);
  }
  addEventListener("beforeunload", (event) => {
    if (Object.values(mutations.value).some(({ outcome }) => isOpen(outcome))) event.preventDefault();
  });
}

export interface Mutation<T> {
  place: string;
  input?: MutationInput;
  outcome?: Outcome<T>;
  /** Under way, or not known: `run` does nothing meanwhile. */
  busy: boolean;
  run: (input: MutationInput | (() => Promise<MutationInput>)) => void;
  dismiss: () => void;
}

/** Runs one mutation at a time for a place, such as `["refund", ledger, id]`. The mutation continues after the user leaves the page. */
export function useMutation<T>(...where: string[]): Mutation<T> {
  const place = JSON.stringify(where);
  const entry = useCell(mutations)[place] as Entry<T> | undefined;
  useEffect(() => {
    placesShown.set([...placesShown.value, place]);
    return () => {
      placesShown.set(placesShown.value.filter((other) => other !== place));
      const outcome = mutations.value[place]?.outcome;
      // An outcome that is not known stays on every page until the person hides it.
      if (outcome && !isOpen(outcome) && !("doubt" in outcome && outcome.doubt)) dismiss(place);
    };
  }, [place]);
  return {
    place,
    input: entry?.input,
    outcome: entry?.outcome,
    busy: isOpen(entry?.outcome),
    run: (input) => void begin(place, input),
    dismiss: () => dismiss(place),
  };
}

/** A deterministic id for a mutation: `kind-` and 32 digits of a hash of the parts. */
export async function mutationId(kind: string, ...parts: (string | number)[]): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(JSON.stringify(parts))));
  return `${kind}-${Array.from(digest.slice(0, 16), (byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}
