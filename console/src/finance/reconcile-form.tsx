import { useEffect, useState } from "preact/hooks";
import { get, request } from "../door/calls";
import { deedId, useDeed, type Wish } from "../door/deeds";
import { Problem } from "../door/problem";
import { session } from "../door/session";
import type { Schemas } from "../door/types";
import { go, href, place } from "../frame/router";
import { DeedNews } from "../parts/deed";
import { Choice, Field } from "../parts/fields";
import { type Mapping, mappingText } from "./mapping";
import { ReadingFields } from "./reading";

const FILE_BYTES_MAX = 64 << 20;
const SIDES = { own: "An increase in the balance", same: "A credit to the account", opposite: "A debit to the account" };

export interface Comparison {
  ledger: string;
  file: File;
  account: string;
  sides: keyof typeof SIDES;
  mapping: Mapping;
}

// The cluster keeps lines, not files. The last one stays here, to answer a question about it or to compare it again.
const held = new Map<string, { caller?: string; comparison: Comparison }>();

function hold(id: string, comparison: Comparison): void {
  for (const other of held.keys()) if (other !== place.value.id) held.delete(other);
  held.set(id, { caller: session.value?.caller.name, comparison });
}

export function comparisonOf(id: string): Comparison | undefined {
  const { caller, comparison } = held.get(id) ?? {};
  return caller === session.value?.caller.name ? comparison : undefined;
}

async function wishOf(comparison: Comparison): Promise<Wish> {
  const { ledger, file, sides } = comparison;
  if (file.size > FILE_BYTES_MAX) throw new Problem({ code: "body_too_large", detail: "the maximum size of a statement is 64 MiB" });
  const [account, earlier, digest] = await Promise.all([
    get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id: comparison.account.trim() }),
    get("/v1/audit/reconciliations", {}),
    file.arrayBuffer().then((bytes) => crypto.subtle.digest("SHA-256", bytes)),
  ]);
  // A bank credits what comes in; an account whose side is debit is debited by it.
  const perspective = sides !== "own" ? sides : account.normal_side === "debit" ? "opposite" : "same";
  const args = { ledger, account: account.id, perspective, mapping: mappingText(comparison.mapping) } as const;
  // Lists show the id alone, so it says what it is of. With the newest before it, the same file can be compared anew once the books have changed.
  const hash = await deedId("", JSON.stringify(args), new Uint8Array(digest).join(), earlier.data[0]?.id ?? "");
  const id = `${account.id.slice(0, 24)}@${file.name.replace(/[^\w.-]+/g, "_").slice(0, 28)}${hash.slice(0, 11)}`;
  hold(id, comparison);
  const sent = request("post", "/v1/audit/statements", args, file, { "Idempotency-Key": id });
  return { what: `Compare a statement with ${account.id}`, whether: "the reconciliation started", request: sent, beginsJob: true };
}

/** Begins a comparison, and goes to its page. */
export function useCompare(ledger: string) {
  const deed = useDeed<Schemas["Job"]>("compare", ledger);
  const begun = deed.outcome?.kind === "done" && deed.outcome.answer.id;
  useEffect(() => {
    if (!begun) return;
    deed.dismiss();
    go(href(ledger, "reconcile", begun));
  }, [begun]);
  return { deed, compare: (comparison: Comparison) => deed.run(() => wishOf(comparison)) };
}

export function CompareForm({ first, asked = [] }: { first: Comparison; asked?: string[] }) {
  const [draft, setDraft] = useState(first);
  const { deed, compare } = useCompare(first.ledger);
  return (
    <form class="reading" onSubmit={(event) => (event.preventDefault(), compare({ ...draft, file: first.file }))}>
      <div class="options">
        <Field label={`Account in ${first.ledger}`} required focused={asked.length === 0} value={draft.account} onInput={(account) => setDraft({ ...draft, account })} />
        <Choice label="Treat a bank deposit as" value={draft.sides} options={SIDES} onChange={(sides) => setDraft({ ...draft, sides })} />
      </div>
      <ReadingFields purpose="reconcile" mapping={draft.mapping} onChange={(mapping) => setDraft({ ...draft, mapping })} first={asked} />
      <div class="actions">
        <button class="primary" aria-disabled={deed.busy}>Compare</button>
      </div>
      <DeedNews deed={deed} done={() => "Comparing …"} />
    </form>
  );
}
