import { useLayoutEffect, useState } from "preact/hooks";
import { request } from "../api/calls";
import { useMutation } from "../api/mutations";
import { ledgerOf } from "../api/lists";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { Amount } from "../parts/amount";
import { MutationStatus } from "../parts/mutation-status";
import { Field } from "../parts/fields";
import { Badge } from "../parts/notice";
import { Text } from "../parts/text";
import { amountText, counted } from "../words/amounts";
import { dayText, timeText } from "../words/days";
import { useBooking } from "./book-line";
import { ageOf, checkText, differenceOf, type Group, isFailedCheck, type Kind, type Line, namesOf, type Side, sumOf } from "./difference";
import { findingText } from "./mapping";
import { LongTable, once } from "./parts";
import { Fee, type FeeBooking } from "./reconcile-fees";

type Decision = Schemas["Decisions"]["decisions"][number];

interface Props {
  id: string;
  kind: Kind;
  groups: Group[];
  result: Schemas["ReconciliationResult"];
  side: Side;
  zone: string;
  fees: FeeBooking;
}

const LINES_SHOWN = 20;
const EMPTY = { open: "No open lines.", suggested: "No fees to book.", proposed: "No proposed matches.", decided: "No decisions yet.", matched: "No matched lines." };
const CAPTIONS = {
  open: "Select lines to match or explain.",
  suggested: "A rule matches these lines once the fee is booked.",
  proposed: "The amounts and dates match, but no reference confirms the match.",
  decided: "Decisions still apply when you compare the statement again.",
  matched: "These lines match by a reference, an id or a rule.",
};

const keyOf = (group: Group) => JSON.stringify(namesOf([group]));

function standing({ rule, there: [theirs], here: [ours] }: Group): string {
  if (theirs && isFailedCheck(theirs)) return "Failed check";
  if (rule) return rule === "balance" ? "Balances differ" : "In transit";
  if (!theirs || !ours) return theirs ? "Bank only" : "Ledger only";
  return theirs.amount === ours.amount && theirs.side === ours.side ? "Dates differ" : "Amounts differ";
}

export function RuleName({ group: { rule, settings_version } }: { group: Group }) {
  return <><span class="name"><Text>{rule}</Text></span> {settings_version && <div class="lesser nowrap">settings version {settings_version}</div>}</>;
}

export function LineList({ lines, ledger, asset, side }: { lines: Line[]; ledger: string; asset: string; side: Side }) {
  if (lines.length === 0) return null;
  return (
    <ul class="lines">
      {lines.slice(0, LINES_SHOWN).map((line) => (
        <li>
          <span class="lesser nowrap">{dayText(line.date)}</span> {!isFailedCheck(line) && <Amount of={sumOf([line], side)} asset={asset} signed />}{" "}
          {"transfer_id" in line ? (
            <a href={href(ledgerOf(line, ledger), "payment", line.transfer_id)}><Text>{line.reference ?? line.transfer_id}</Text></a>
          ) : isFailedCheck(line) ? (
            <><Badge>{line.name}</Badge> Check “<Text>{checkText(line.reference)}</Text>”: <Text>{findingText(line.text ?? "")}</Text></>
          ) : (
            <Text>{[line.reference, line.text].filter(Boolean).join(" · ") || `line ${line.line}`}</Text>
          )}{" "}
          {line.carried && <Badge>Carried over</Badge>}
        </li>
      ))}
      {lines.length > LINES_SHOWN && <li class="lesser">and {counted(lines.length - LINES_SHOWN, "more line")} (download the CSV to see all)</li>}
    </ul>
  );
}

function Chosen({ chosen, asset, side, decide }: { chosen: Group[]; asset: string; side: Side; decide: (what: string, decisions: Decision[]) => void }) {
  const [why, setWhy] = useState("");
  const [tried, setTried] = useState(false);
  // It appears at the lower edge, and must not hide the line that was just chosen.
  useLayoutEffect(() => {
    document.activeElement?.scrollIntoView({ block: "nearest" });
  }, []);
  const names = namesOf(chosen);
  const lines = counted(names.there.length + names.here.length, "line");
  const difference = differenceOf(chosen, side);
  const hasCheck = chosen.some(({ there }) => there.some(isFailedCheck));
  const canMatch = difference === 0n && !hasCheck;
  const pairs = chosen.filter(({ there, here }) => there.length > 0 && here.length > 0);
  const explain = (event: Event) => {
    event.preventDefault();
    if (why.trim() === "") return setTried(true);
    decide(`Explain ${lines}`, [{ action: "explain", why: why.trim(), ...names }]);
  };
  return (
    <form class="chosen" aria-label="Selected lines" onSubmit={explain}>
      <p role="status">{lines} selected. {hasCheck ? "A failed check can only be explained." : difference === 0n ? "The totals are equal." : `The difference is ${amountText(difference, asset, { signed: true })}.`}</p>
      <div class="filters">
        {canMatch && <button type="button" class="primary" onClick={() => decide(`Match ${lines}`, [{ action: "match", ...names }])}>Match {lines}</button>}
        <Field label="Explanation" maxLength={255} value={why} onInput={setWhy} wrong={tried && why.trim() === "" && "Enter an explanation for the audit trail."} />
        <button class={canMatch ? undefined : "primary"}>Explain {lines}</button>
        {pairs.length === chosen.length && <button type="button" onClick={() => decide(`Unpair ${lines}`, pairs.map((pair) => ({ action: "reject", ...namesOf([pair]) })))}>Unpair lines</button>}
      </div>
    </form>
  );
}

/** The lines of one kind, and what can be decided about them. */
export function Lines({ id, kind, groups, result, side, zone, fees }: Props) {
  const { ledger, asset } = result;
  const booking = useBooking(result, side);
  const mutation = useMutation<unknown>("decide", id);
  const [keys, setKeys] = useState<string[]>([]);
  // A line that is reopened later does not come back chosen.
  useLayoutEffect(() => {
    if (mutation.outcome?.kind === "done") setKeys([]);
  }, [mutation.outcome]);
  const chosen = kind === "open" && keys.length > 0 ? groups.filter((group) => keys.includes(keyOf(group))) : [];
  const decides = may("audit:run") && !result.dry_run;
  const books = may("transfers:post") && !result.dry_run;
  const decide = (what: string, decisions: Decision[]) =>
    mutation.run({ what, whether: "the decision was saved", request: request("post", "/v1/audit/reconciliations/{id}/decisions", { id }, { decisions }), timeoutMs: 25_000 });
  const action = (words: string, act: Decision["action"], some: Group[], primary?: boolean) => (
    <button type="button" class={primary ? "primary" : undefined} aria-disabled={mutation.busy} onClick={once(() => decide(words, some.map((group) => ({ action: act, ...namesOf([group]) }))))}>
      {words}
    </button>
  );
  const pick = (group: Group) => {
    const key = keyOf(group);
    const toggle = () => setKeys(keys.includes(key) ? keys.filter((other) => other !== key) : [...keys, key]);
    const line = group.there[0] ?? group.here[0];
    return (
      <label class="pick nowrap">
        <input type="checkbox" checked={keys.includes(key)} onChange={toggle} />
        {standing(group)}
        {line && <span class="spoken">: {isFailedCheck(line) ? line.name : amountText(line.amount, asset)}, {dayText(line.date)}</span>}
      </label>
    );
  };
  const bookFee = ({ transfer }: Group) =>
    transfer && books && (
      <button type="button" aria-disabled={fees.busy} onClick={once(() => fees.book([transfer]))}>
        Book fee<span class="spoken"> of {amountText(transfer.amount, asset)}, {dayText(transfer.effective_date)}</span>
      </button>
    );
  const certain = groups.flatMap(({ transfer, ambiguous }) => (transfer && !ambiguous ? [transfer] : []));
  const list = (lines: Line[]) => <LineList lines={lines} ledger={ledger} asset={asset} side={side} />;
  return (
    <>
      <MutationStatus
        mutation={mutation}
        done={() => "The decision was saved under your name. No money moved."}
        failed={(problem) => (problem.status === 400 && problem.errors.length === 0 ? "A decision was already saved for these lines, possibly by another user. The page shows their current status." : undefined)}
      />
      {booking.form}
      <LongTable
        key={kind}
        caption={<span class="lesser">{kind === "open" && !decides ? "These lines have no exact match." : CAPTIONS[kind]}</span>}
        rows={groups}
        empty={EMPTY[kind]}
        columns={[
          kind === "open" && { head: "Reason", cell: (group) => (decides ? pick(group) : standing(group)) },
          kind === "open" && { head: "Age", numeric: true, cell: (group) => <span class="nowrap">{counted(ageOf(group, result), "day")}</span> },
          { head: "Bank", cell: ({ there }) => list(there) },
          { head: "Ledger", cell: ({ here }) => list(here) },
          kind !== "open" && kind !== "decided" && { head: "Rule", cell: (group) => <><RuleName group={group} /> {group.ambiguous && <Badge tone="wait">Other transfers fit too</Badge>}</> },
          kind === "suggested" && { head: "Fee", cell: (group) => <Fee group={group} result={result} /> },
          kind !== "proposed" && kind !== "suggested" && { head: "Difference", numeric: true, cell: (group) => <Amount of={differenceOf([group], side)} asset={asset} signed /> },
          kind === "decided" && {
            head: "Decision",
            cell: ({ rule, why, who, decided_at }) => (
              <>
                {rule === "match" ? "Matched" : <Text>{why}</Text>} <span class="lesser">by <Text>{who}</Text>, {decided_at && timeText(decided_at, zone)}</span>
              </>
            ),
          },
          kind === "open" && may("transfers:post", "transfers:read") && { head: "Actions", cell: ({ rule, there: [line], here }) => !rule && line && here.length === 0 && booking.button(line) },
          (decides || books) && kind === "suggested" && { head: "Actions", cell: (group) => <div class="actions close">{bookFee(group)}{decides && action("Reject", "reject", [group])}</div> },
          decides && kind === "proposed" && { head: "Actions", cell: (group) => <div class="actions close">{action("Accept", "match", [group])}{action("Reject", "reject", [group])}</div> },
          decides && (kind === "decided" || kind === "matched") && { head: "Actions", cell: (group) => action("Reopen", "reopen", [group]) },
        ]}
      />
      {decides && kind === "proposed" && groups.length > 1 && <div class="actions">{action(`Accept all ${counted(groups.length, "proposal")}`, "match", groups, true)}</div>}
      {books && groups.length > 1 && certain.length > 0 && (
        <div class="actions">
          <button type="button" class="primary" aria-disabled={fees.busy} onClick={once(() => fees.book(certain))}>Book {certain.length === groups.length && "all "}{counted(certain.length, "fee")}</button>
          {certain.length < groups.length && <span class="lesser">This skips each fee for which other transfers fit too.</span>}
        </div>
      )}
      {chosen.length > 0 && <Chosen chosen={chosen} asset={asset} side={side} decide={decide} />}
    </>
  );
}
