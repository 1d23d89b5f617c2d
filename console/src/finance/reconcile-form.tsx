import { useEffect, useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { mutationId, useMutation, type MutationInput } from "../api/mutations";
import { absent, asProblem, Problem } from "../api/problem";
import { session } from "../api/session";
import type { Schemas } from "../api/types";
import { go, href, place } from "../frame/router";
import { MutationStatus } from "../parts/mutation-status";
import { Choice, Field } from "../parts/fields";
import { type Mapping, mappingText } from "./mapping";
import { ReadingFields } from "./reading";

const FILE_BYTES_MAX = 64 << 20;
const POLL_MS = 300;
export const SIDES = { same: "A credit to the account", opposite: "A debit to the account" };
export const STRICT = { true: "On", false: "Off" };
const DEFAULT = { "": "Account default" };

/** What is empty is not sent, so that the account's settings apply. */
export interface Comparison {
  ledger: string;
  file: File;
  account: string;
  /** The ledger's time zone. */
  zone?: string;
  /** The reconciliation whose file this one corrects. */
  replaces?: string;
  sides?: keyof typeof SIDES | "";
  strict?: keyof typeof STRICT | "";
  through?: string;
  tolerance?: string;
  groupBy?: string;
  transitDays?: string;
  mapping: Mapping;
}

// The cluster keeps lines, not files. The last one stays here, to answer a question about it.
const held = new Map<string, { caller?: string; comparison: Comparison }>();

function hold(id: string, comparison: Comparison): void {
  for (const other of held.keys()) if (other !== place.value.id) held.delete(other);
  held.set(id, { caller: session.value?.caller.name, comparison });
}

export function comparisonOf(id: string): Comparison | undefined {
  const { caller, comparison } = held.get(id) ?? {};
  return caller === session.value?.caller.name ? comparison : undefined;
}

function readSettings(ledger: string, id: string) {
  return get("/v1/ledgers/{ledger}/accounts/{id}/reconciliation-settings", { ledger, id }).catch((thrown) => (asProblem(thrown).code === "upgrade_unfinished" ? undefined : absent(thrown)));
}

/** Waits until a comparison has ended. Undefined if there is none with this id. */
export async function readEndedJob(id: string, signal: AbortSignal) {
  for (;;) {
    const job = await get("/v1/audit/reconciliations/{id}", { id }, { signal, timeoutMs: 25_000 }).catch(absent);
    if (signal.aborted || (job?.status !== "waiting" && job?.status !== "running")) return job;
    await new Promise((wake) => setTimeout(wake, POLL_MS));
  }
}

async function mutationInputOf(comparison: Comparison): Promise<MutationInput> {
  const { ledger, file, sides, zone, strict } = comparison;
  if (file.size > FILE_BYTES_MAX) throw new Problem({ code: "body_too_large", detail: "the maximum size of a statement is 64 MiB" });
  const [account, settings, earlier, digest] = await Promise.all([
    get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id: comparison.account.trim() }),
    readSettings(ledger, comparison.account.trim()),
    get("/v1/audit/reconciliations", {}),
    file.arrayBuffer().then((bytes) => crypto.subtle.digest("SHA-256", bytes)),
  ]);
  // A parameter overrides the settings, so the console's own defaults apply only where the settings say nothing.
  // A bank credits what comes in; an account whose side is debit is debited by it.
  const perspective = sides || (!settings?.perspective && account.normal_side === "debit" ? "opposite" : undefined);
  const mapping = mappingText({ ...(zone && zone !== "UTC" && !settings?.mapping && { "time-zone": zone }), ...comparison.mapping }) || undefined;
  const matching = {
    tolerance: comparison.tolerance?.trim() || undefined,
    group_by: comparison.groupBy?.trim() || undefined,
    transit_days: comparison.transitDays?.trim() ? Number(comparison.transitDays) : undefined,
    strict: strict ? strict === "true" : undefined,
    through: comparison.through || undefined,
    replaces: comparison.replaces,
  };
  const args = { ledger, account: account.id, perspective, mapping, ...matching } as const;
  // Lists show only the id, so it names the account and the file. It depends on the previous job,
  // so the same file can be compared again after the ledger changes.
  const hash = await mutationId("", JSON.stringify(args), new Uint8Array(digest).join(), earlier.data[0]?.id ?? "");
  const id = `${account.id.slice(0, 24)}@${file.name.replace(/[^\w.-]+/g, "_").slice(0, 28)}${hash.slice(0, 11)}`;
  hold(id, comparison);
  const sent = request("post", "/v1/audit/statements", args, file, { "Idempotency-Key": id });
  return { what: `Compare a statement with ${account.id}`, whether: "the reconciliation started", request: sent, beginsJob: true };
}

async function againInputOf(ledger: string, id: string): Promise<MutationInput> {
  const earlier = await get("/v1/audit/reconciliations", {});
  const hash = await mutationId("again", ledger, id, earlier.data[0]?.id ?? "");
  const sent = request("post", "/v1/ledgers/{ledger}/accounts/{id}/reconciliation", { ledger, id }, {}, { "Idempotency-Key": `${id.slice(0, 24)}@${hash.slice(0, 16)}` });
  return { what: `Compare the open items of ${id} again`, whether: "the reconciliation started", request: sent, beginsJob: true };
}

/** Begins a comparison, and goes to its page. */
export function useCompare(ledger: string) {
  const mutation = useMutation<Schemas["Job"]>("compare", ledger);
  const begun = mutation.outcome?.kind === "done" && mutation.outcome.response.id;
  useEffect(() => {
    if (!begun) return;
    mutation.dismiss();
    go(href(ledger, "reconcile", begun));
  }, [begun]);
  return {
    mutation,
    compare: (comparison: Comparison) => mutation.run(() => mutationInputOf(comparison)),
    compareAgain: (account: string) => mutation.run(() => againInputOf(ledger, account)),
  };
}

export function CompareForm({ first, asked = [] }: { first: Comparison; asked?: string[] }) {
  const [draft, setDraft] = useState(first);
  const { mutation, compare } = useCompare(first.ledger);
  return (
    <form class="reading" onSubmit={(event) => (event.preventDefault(), compare({ ...draft, file: first.file }))}>
      <div class="options">
        <Field label={`Account in ${first.ledger}`} required focused={asked.length === 0} value={draft.account} onInput={(account) => setDraft({ ...draft, account })} />
        <Choice label="Treat a bank deposit as" value={draft.sides ?? ""} options={{ ...DEFAULT, ...SIDES }} onChange={(sides) => setDraft({ ...draft, sides })} />
        <Field label="Tolerance, such as 0.05" value={draft.tolerance ?? ""} onInput={(tolerance) => setDraft({ ...draft, tolerance })} />
        <Field label="Group by metadata field" value={draft.groupBy ?? ""} onInput={(groupBy) => setDraft({ ...draft, groupBy })} />
        <Field label="Days in transit" value={draft.transitDays ?? ""} onInput={(transitDays) => setDraft({ ...draft, transitDays })} />
        <Choice label="Strict mode" value={draft.strict ?? ""} options={{ ...DEFAULT, ...STRICT }} onChange={(strict) => setDraft({ ...draft, strict })} />
        <Field label="Must cover through" type="date" hint="A closing balance must reach this day." value={draft.through ?? ""} onInput={(through) => setDraft({ ...draft, through })} />
      </div>
      <p class="hint">Empty fields use the account's reconciliation settings. A column or an advanced option adds to the mapping of the settings.</p>
      <ReadingFields purpose="reconcile" mapping={draft.mapping} onChange={(mapping) => setDraft({ ...draft, mapping })} first={asked} />
      <div class="actions">
        <button class="primary" aria-disabled={mutation.busy}>Compare</button>
      </div>
      <MutationStatus mutation={mutation} done={() => "Comparing …"} />
    </form>
  );
}
