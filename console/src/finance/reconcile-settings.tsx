import { useLayoutEffect, useState } from "preact/hooks";
import { call, get, request } from "../api/calls";
import { readApprovalPolicy } from "../api/lists";
import { renewable, useMutation } from "../api/mutations";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { go, href } from "../frame/router";
import { Field } from "../parts/fields";
import { dryRun } from "../parts/form";
import { Headline } from "../parts/headline";
import { MutationStatus } from "../parts/mutation-status";
import { Badge, Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Text } from "../parts/text";
import { counted } from "../words/amounts";
import { timeText } from "../words/days";
import { problemText } from "../words/problems";
import { groupsOf, type Line, type Side } from "./difference";
import { findingText } from "./mapping";
import { LongTable } from "./parts";
import { Fee } from "./reconcile-fees";
import { readEndedJob, useCompare } from "./reconcile-form";
import { LineList, RuleName } from "./reconcile-lines";
import { errorsBelow, OptionFields, Rules } from "./reconcile-rules";
import { type Draft, draftOf, errorsOf, type Fields, settingsOf } from "./settings-draft";

type Stored = Schemas["ReconciliationSettings"];

const ROUTE = "/v1/ledgers/{ledger}/accounts/{id}/reconciliation-settings";
const OUTCOMES = [["matched", "Match"], ["suggested", "Book a fee"], ["proposed", "Propose"]] as const;
const CORRECT = "Correct the marked fields.";

async function tryOut(ledger: string, id: string, settings: string, signal: AbortSignal) {
  const begun = await dryRun(call("post", "/v1/ledgers/{ledger}/accounts/{id}/reconciliation", { ledger, id, dry_run: true, settings }, {}, { signal }));
  return begun.declined ? { declined: begun.declined } : { job: await readEndedJob(begun.result.id, signal) };
}

function Trial({ result, side }: { result: Schemas["ReconciliationResult"]; side: Side }) {
  const groups = groupsOf(result);
  const rows = OUTCOMES.flatMap(([kind, outcome]) => groups[kind].map((group) => ({ group, outcome })));
  const list = (lines: Line[]) => <LineList lines={lines} ledger={result.ledger} asset={result.asset} side={side} />;
  return (
    <>
      <Notice>
        <strong>Nothing was saved.</strong> These settings give {counted(groups.matched.length, "match", "matches")}, {counted(groups.suggested.length, "fee")} to book
        and {counted(groups.proposed.length, "proposal")}. {counted(groups.open.length, "item stays", "items stay")} open.
      </Notice>
      <LongTable
        caption="What would be matched"
        rows={rows}
        columns={[
          { head: "Result", cell: ({ group, outcome }) => <>{outcome} {group.ambiguous && <Badge tone="wait">Other transfers fit too</Badge>}</> },
          { head: "Rule", cell: ({ group }) => <RuleName group={group} /> },
          { head: "Bank", cell: ({ group }) => list(group.there) },
          { head: "Ledger", cell: ({ group }) => list(group.here) },
          groups.suggested.length > 0 && { head: "Fee", cell: ({ group }) => <Fee group={group} result={result} /> },
        ]}
      />
    </>
  );
}

function Editor({ stored, account: { id, asset, normal_side }, needsApproval, zone }: { stored: Stored; account: Schemas["Account"]; needsApproval: boolean; zone: string }) {
  const { ledger } = stored;
  const mutation = useMutation<Stored>("reconciliation settings", ledger, id);
  const { mutation: comparing, compareAgain } = useCompare(ledger);
  const [draft, setDraft] = useState(() => draftOf(stored, asset));
  // The version that the draft is a change of. A newer one never replaces what the user has typed.
  const [version, setVersion] = useState(stored.version);
  const [unreadable, setUnreadable] = useState<Fields>({});
  const [tried, setTried] = useState<string>();
  const trial = useRead(async (signal) => (tried ? tryOut(ledger, id, tried, signal) : undefined), [tried]);
  const textOf = (one: Draft) => JSON.stringify(settingsOf(one, asset).settings);
  const isStored = textOf(draft) === textOf(draftOf(stored, asset));
  const { outcome } = mutation;
  useLayoutEffect(() => {
    const known = outcome?.kind === "done" ? outcome.response.version : isStored ? stored.version : 0;
    if (known > version) setVersion(known);
  }, [outcome, isStored, stored.version]);

  const rejected = outcome?.kind === "failed" ? outcome.problem : trial.data?.declined;
  const errors = { ...errorsOf(rejected?.errors ?? []), ...unreadable };
  useLayoutEffect(() => {
    if (Object.keys(errors).length > 0) setTimeout(() => document.querySelector<HTMLElement>("main [aria-invalid=true]")?.focus());
  }, [rejected, unreadable]);
  const change = (next: Draft) => {
    if (mutation.busy) return;
    if (outcome?.kind !== "waits") mutation.dismiss();
    setUnreadable({});
    setTried(undefined);
    setDraft(next);
  };
  const send = (act: (settings: Schemas["NewReconciliationSettings"]) => void) => {
    if (mutation.busy) return;
    const { settings, errors: found } = settingsOf(draft, asset);
    if (Object.keys(found).length > 0) return setUnreadable(found);
    // Emptied rows are removed, so that the server's errors point to the right fields.
    const sent = draftOf(settings, asset);
    change({ options: sent.options, rules: draft.rules.map(({ key }, index) => ({ key, fields: sent.rules[index]?.fields ?? {} })) });
    act(settings);
  };
  const save = (settings: Schemas["NewReconciliationSettings"]) =>
    mutation.run({ what: `Change the reconciliation settings of ${id}`, whether: "the settings were saved", ...renewable(request("put", ROUTE, { ledger, id }, settings, { "If-Match": `"${version}"` })) });
  const isOfField = Object.keys(errors).length > 0;
  const optionErrors = Object.fromEntries(Object.entries(errorsBelow(errors, "/")).filter(([name]) => !name.startsWith("rules")));

  return (
    <>
      <Headline
        about={<>Reconciliation settings of <a href={href(ledger, "account", id)}><Text>{id}</Text></a> in {ledger}</>}
        title={stored.version === 0 ? "This account has no reconciliation settings yet." : `This account has ${counted(stored.rules?.length ?? 0, "matching rule")}.`}
      >
        {stored.changed_at && <><Text>{stored.changed_by}</Text> saved version {stored.version} on {timeText(stored.changed_at, zone)}. </>}
        The settings apply to every comparison that does not override them.
      </Headline>
      <form class="reading" onSubmit={(event) => (event.preventDefault(), may("ledgers:write") && send(save))}>
        <OptionFields fields={draft.options} errors={optionErrors} asset={asset} onChange={(options) => change({ ...draft, options })} />
        <h2>Matching rules</h2>
        <p>Rules run in this order on the open items that no reference matches. The amounts must be equal, apart from a fee.</p>
        <Rules rules={draft.rules} errors={errors} asset={asset} onChange={(rules) => change({ ...draft, rules })} />
        {stored.version > version && !isStored && (
          <Notice tone="wait">
            The settings were changed after you opened them, so you cannot save this form.{" "}
            <button type="button" class="link" onClick={() => change(draftOf(stored, asset))}>Discard your edits and load version {stored.version}</button>
          </Notice>
        )}
        <div class="actions">
          {may("ledgers:write") && <button class="primary" aria-disabled={mutation.busy}>{needsApproval ? "Request approval" : "Save settings"}</button>}
          {may("audit:run") && <button type="button" aria-disabled={mutation.busy} onClick={() => send((settings) => (setTried(JSON.stringify(settings)), trial.again()))}>Try on the open items</button>}
          {may("audit:run") && isStored && stored.version > 0 && <button type="button" aria-disabled={comparing.busy} onClick={() => compareAgain(id)}>Compare again</button>}
          {!may("ledgers:write") && <span class="lesser">You do not have permission to save these settings.</span>}
        </div>
      </form>
      {Object.keys(unreadable).length > 0 && <Notice tone="bad">Nothing was sent. {CORRECT}</Notice>}
      <MutationStatus mutation={mutation} done={(saved) => `Version ${saved.version} was saved. It applies from the next comparison.`} failed={() => (isOfField ? `Nothing was saved. ${CORRECT}` : undefined)} />
      <MutationStatus mutation={comparing} done={() => "Comparing …"} />
      {tried && (
        <Shown read={trial} doing="Calculating the matches">
          {(ended) =>
            ended?.job?.result ? (
              <Trial result={ended.job.result} side={normal_side} />
            ) : (
              <Notice tone="bad">Unable to try the settings. <Text>{isOfField ? CORRECT : ended?.declined ? problemText(ended.declined) : `${findingText(ended?.job?.failure ?? "the result is no longer available")}.`}</Text></Notice>
            )
          }
        </Shown>
      )}
    </>
  );
}

function Ask({ ledger, missing }: { ledger: string; missing?: string }) {
  const [id, setId] = useState(missing ?? "");
  return (
    <>
      <Headline title={missing ? <>Account “<Text>{missing}</Text>” was not found in {ledger}.</> : "Choose an account to see its reconciliation settings"} />
      <form class="filters" onSubmit={(event) => (event.preventDefault(), go(href(ledger, "reconcile-settings", id.trim())))}>
        <Field label={`Account in ${ledger}`} required value={id} onInput={setId} />
        <button class="primary">View settings</button>
      </form>
    </>
  );
}

function One({ ledger, id, zone }: PageProps) {
  const read = useRead(
    (signal) => Promise.all([get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, { signal }), get(ROUTE, { ledger, id }, { signal }), readApprovalPolicy(ledger, signal)]).catch(absent),
    [ledger, id],
  );
  return (
    <Shown read={read} doing="Loading reconciliation settings" whole>
      {(found) => (found ? <Editor account={found[0]} stored={found[1]} needsApproval={found[2]?.reconciliation === true} zone={zone} /> : <Ask ledger={ledger} missing={id} />)}
    </Shown>
  );
}

export default function ReconcileSettings(props: PageProps) {
  return props.id ? <One {...props} /> : <Ask ledger={props.ledger} />;
}
