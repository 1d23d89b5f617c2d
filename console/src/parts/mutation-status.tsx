import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { get } from "../api/calls";
import { type Mutation, mutationsEnded, type MutationInput } from "../api/mutations";
import type { Problem } from "../api/problem";
import { useNow, useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { problemText } from "../words/problems";
import { Copy } from "./buttons";
import { Notice, type Tone } from "./notice";
import { Span } from "./shown";

const LONG_MS = 30_000;

function Unknown({ input, since }: { input?: MutationInput; since: number }) {
  const long = useNow() - since > LONG_MS;
  const sent = input?.request;
  const report = [`Outcome unknown since ${new Date(since).toISOString()}: ${input?.what}`, `${sent?.method.toUpperCase()} ${sent?.target}`];
  return (
    <Notice tone="wait" urgent>
      {input?.what}:{" "}
      <strong>
        Outcome unknown. {long ? "Still checking" : "Checking"} whether {input?.whether}.
      </strong>{" "}
      {long ? (
        <>
          The request cannot be applied twice. Keep this tab open, and contact your operations team:{" "}
          <Copy text={[...report, typeof sent?.body === "string" ? sent.body.slice(0, 1000) : ""].join("\n")}>Copy request details</Copy>
        </>
      ) : (
        "Retrying automatically."
      )}
    </Notice>
  );
}

const DECIDED: Record<Schemas["ApprovalStatus"], [Tone | undefined, string, string]> = {
  pending: ["wait", "Waiting for approval.", "Nothing was changed yet. The request is processed when a second person approves it."],
  approved: ["wait", "Request approved.", "The outcome is still unknown. This page updates automatically."],
  done: ["good", "Request approved.", "The change was applied."],
  failed: ["bad", "Request failed.", "The request was approved, but the ledger did not accept it."],
  declined: [undefined, "Request declined.", "Approval was not given."],
  expired: [undefined, "Request expired.", "Nobody approved the request in time."],
};

/** It may be approved at any moment, so "nothing was changed" is said only while that can be read. */
function Waits({ approval: { ledger, id }, doubt, input, isRenewed }: { approval: { ledger: string; id: string }; doubt: boolean; input?: MutationInput; isRenewed?: boolean }) {
  const follows = may("approvals:write");
  const [ended, setEnded] = useState(false);
  const read = useRead(async (signal) => (follows ? get("/v1/ledgers/{ledger}/approvals/{id}", { ledger, id }, { signal }) : undefined), [ledger, id], follows && !ended ? 2000 : undefined);
  const status = read.data?.status;
  useEffect(() => {
    if (!status || status === "pending" || status === "approved") return;
    setEnded(true);
    mutationsEnded.set(mutationsEnded.value + 1);
  }, [status]);
  if (read.data?.replaced_by) return <Waits approval={{ ledger, id: read.data.replaced_by }} doubt={doubt} input={input} isRenewed />;
  const [tone, state, sentence] =
    status && (ended || !read.problem) ? DECIDED[status] : (["wait", "Approval requested.", "The request is processed as soon as a second person approves it."] as const);
  const link = follows && <a href={href(ledger, "waiting", id)}>View request</a>;
  if (doubt && status !== "done")
    return (
      <Notice tone="wait" urgent>
        <strong>Outcome unknown. Unable to confirm whether {input?.whether}.</strong> One attempt got no response, and the next one required approval. {ended && sentence} {link}
      </Notice>
    );
  return (
    <Notice tone={tone}>
      <strong>{state}</strong> {isRenewed && "The amount grew while the request waited, so it needed a new approval. "}{sentence} {link}
    </Notice>
  );
}

interface Props<T> {
  mutation: Pick<Mutation<T>, "input" | "outcome" | "dismiss">;
  /** What is said when it is done. */
  done?: (response: T) => ComponentChildren;
  /** A message for a failed request, if the page has a better one than the default for the error code. */
  failed?: (problem: Problem) => ComponentChildren;
}

/** Shows the status of a mutation. Render it in each component that calls `useMutation`. */
export function MutationStatus<T>({ mutation: { input, outcome, dismiss }, done, failed }: Props<T>) {
  switch (outcome?.kind) {
    case undefined:
      return null;
    case "working":
      return <Notice>Sending …</Notice>;
    case "unknown":
      return <Unknown input={input} since={outcome.since} />;
    case "retrying":
      // Only the last attempt is certain: the browser may have resent the request by itself after a lost response.
      return (
        <Notice tone="wait">
          <strong>The last attempt was not processed.</strong> {problemText(outcome.problem)} Retrying in <Span until={outcome.nextTry} />.{" "}
          <button type="button" class="link" onClick={dismiss}>
            Stop retrying
          </button>
        </Notice>
      );
    case "done":
      return (
        <Notice tone="good">
          {outcome.already && <strong>Already completed, possibly by another user. </strong>}
          {done?.(outcome.response) ?? "Done."}
        </Notice>
      );
    case "waits":
      return <Waits key={outcome.approval.id} approval={outcome.approval} doubt={outcome.doubt} input={input} />;
    case "failed":
      return outcome.doubt ? (
        <Notice tone="wait" urgent>
          <strong>Outcome unknown. Unable to confirm whether {input?.whether}.</strong> An attempt that got no response may have succeeded. The last attempt was rejected (
          {outcome.problem.code}). Check the current state before you try again.
        </Notice>
      ) : (
        <Notice tone="bad">
          <strong>Request failed.</strong> {failed?.(outcome.problem) ?? problemText(outcome.problem)}
        </Notice>
      );
  }
}
