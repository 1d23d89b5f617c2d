// What a result says about the account's files, and how a wrong file is taken out.
import { useState } from "preact/hooks";
import { request } from "../api/calls";
import { useMutation } from "../api/mutations";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { Field } from "../parts/fields";
import { Checkbox, Form, useOpenForm } from "../parts/form";
import { MutationStatus } from "../parts/mutation-status";
import { Badge, Notice } from "../parts/notice";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { dayText } from "../words/days";
import { checkText, type Line, type Side } from "./difference";
import { findingText } from "./mapping";
import { LongTable } from "./parts";
import { LineList } from "./reconcile-lines";

type Result = Schemas["ReconciliationResult"];

const STATES = [["failed", "Failed", "bad"], ["passed", "Passed", "good"], ["not_possible", "Not possible", undefined]] as const;

const correction = ({ ledger, account }: Result, replaces: string) => href(ledger, "reconcile", "", { account, replaces });

export const isWithdrawn = ({ reading = [] }: Result) => reading.some((line) => line.startsWith("this statement was withdrawn"));

export function Findings({ result }: { result: Result }) {
  return (
    <>
      {result.dry_run && <Notice tone="wait">This is a dry run. It was not stored, so you cannot decide on its lines.</Notice>}
      {isWithdrawn(result) && <Notice tone="wait">This file was withdrawn, so this page shows the account without it.</Notice>}
      {result.findings?.map((finding) => {
        const wrongFile = /.* the right file with --replaces ([^\s,]+)/s.exec(finding)?.[1];
        return <Notice tone="wait"><Text>{findingText(finding)}</Text>. {wrongFile && may("audit:run") && <a href={correction(result, wrongFile)}>Choose the file</a>}</Notice>;
      })}
    </>
  );
}

export function Checks({ result: { checks = [], covered_through, strict } }: { result: Result }) {
  if (checks.length === 0) return null;
  const counts = STATES.map(([status, words]) => [checks.filter((check) => check.status === status).length, words.toLowerCase()] as const);
  const badge = (status: string) => STATES.map(([one, words, tone]) => one === status && <Badge tone={tone}>{words}</Badge>);
  return (
    <details class="summary" open={checks.some(({ status }) => status === "failed")}>
      <summary>
        Checks{strict && " in strict mode"}: {counts.filter(([count]) => count > 0).map((one) => one.join(" ")).join(", ")}.{" "}
        {covered_through ? `Statements cover the account through ${dayText(covered_through)}.` : "No closing balance covers the account."}
      </summary>
      <Table
        caption={<span class="lesser">A failed check counts as passed once it is explained.</span>}
        rows={checks}
        columns={[
          { head: "Check", cell: ({ name }) => <span class="nowrap">{checkText(name)}</span> },
          { head: "Status", cell: ({ status }) => <span class="nowrap">{badge(status)}</span> },
          { head: "Reason", cell: ({ reason }) => reason && <Text>{findingText(reason)}</Text> },
        ]}
      />
    </details>
  );
}

/** What left the account's register with a replaced or withdrawn file. */
export function Removed({ result: { ledger, asset, dropped = [], released = [] }, side }: { result: Result; side: Side }) {
  const list = (line: Line) => <LineList lines={[{ ...line, carried: false }]} ledger={ledger} asset={asset} side={side} />;
  return (
    <>
      <LongTable
        caption={<>Dropped lines <span class="lesser">of a replaced or withdrawn file</span></>}
        rows={dropped}
        columns={[
          { head: "Bank", cell: ({ there }) => list(there) },
          { head: "Was matched with", cell: ({ was_matched_with }) => was_matched_with.map((id) => <div><a href={href(ledger, "payment", id)}><Text>{id}</Text></a></div>) },
        ]}
      />
      <LongTable caption={<>Released transfers <span class="lesser">no longer expected on a statement</span></>} rows={released} columns={[{ head: "Ledger", cell: list }]} />
    </>
  );
}

export function FileActions({ id, result }: { id: string; result: Result }) {
  const mutation = useMutation<unknown>("withdraw", id);
  const [isOpen, show] = useOpenForm<true>(mutation);
  const [why, setWhy] = useState("");
  const [release, setRelease] = useState(false);
  const withdraw = () => {
    const decisions = [{ action: "withdraw" as const, why: why.trim(), release: release || undefined }];
    mutation.run({ what: "Withdraw the file", whether: "the file was withdrawn", request: request("post", "/v1/audit/reconciliations/{id}/decisions", { id }, { decisions }), timeoutMs: 25_000 });
  };
  return (
    <>
      {!isWithdrawn(result) && !result.dry_run && (
        <div class="actions no-print">
          <span class="lesser">Is this file wrong?</span>
          <a href={correction(result, id)}>Upload a corrected file</a>
          <button type="button" class="link" onClick={() => show(true)}>Withdraw this file</button>
        </div>
      )}
      {isOpen && (
        <Form title="Withdraw this file" button="Withdraw" mutation={mutation} onSubmit={why.trim() ? withdraw : undefined} onClose={() => show()}>
          <p>Its lines and their matches are dropped, unless another file has the same lines. No money moves.</p>
          <Field label="Reason" required maxLength={255} value={why} onInput={setWhy} />
          <Checkbox checked={release} onChange={setRelease}>Release the transfers of the days that only this file covered, so that no statement has to show them</Checkbox>
        </Form>
      )}
      <MutationStatus mutation={mutation} done={() => "The file was withdrawn. No money moved."} />
    </>
  );
}
