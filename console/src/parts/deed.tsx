import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { get } from "../door/calls";
import { type Deed, deedsEnded, type Wish } from "../door/deeds";
import type { Problem } from "../door/problem";
import { useNow, useRead } from "../door/read";
import { may } from "../door/session";
import type { Schemas } from "../door/types";
import { href } from "../frame/router";
import { problemText } from "../words/problems";
import { Copy } from "./buttons";
import { Notice, type Tone } from "./notice";
import { Span } from "./shown";

const LONG_MS = 30_000;

function Unknown({ wish, since }: { wish?: Wish; since: number }) {
  const long = useNow() - since > LONG_MS;
  const sent = wish?.request;
  const report = [`Outcome unknown since ${new Date(since).toISOString()}: ${wish?.what}`, `${sent?.method.toUpperCase()} ${sent?.target}`];
  return (
    <Notice tone="wait" urgent>
      {wish?.what}:{" "}
      <strong>
        {long ? "Still not known" : "Not known yet"} whether {wish?.whether}.
      </strong>{" "}
      {long ? (
        <>
          It cannot happen twice. Keep this tab open, and tell operations:{" "}
          <Copy text={[...report, typeof sent?.body === "string" ? sent.body.slice(0, 1000) : ""].join("\n")}>Copy what they need</Copy>
        </>
      ) : (
        "Checking; just wait."
      )}
    </Notice>
  );
}

const DECIDED: Record<Schemas["ApprovalStatus"], [Tone | undefined, string, string]> = {
  pending: ["wait", "Waiting for a second person.", "Nothing was changed yet; it is carried out when they approve."],
  approved: ["wait", "A second person approved it.", "Not known yet how it ends; this page finds out."],
  done: ["good", "A second person approved it.", "It was carried out."],
  failed: ["bad", "Not done.", "A second person approved it, but then it was refused."],
  declined: [undefined, "Not done.", "It was declined."],
  expired: [undefined, "Not done.", "Nobody decided it in time."],
};

/** It may be approved at any moment, so "nothing was changed" is said only while that can be read. */
function Waits({ approval: { ledger, id }, doubt, wish }: { approval: Schemas["ApprovalLink"]; doubt: boolean; wish?: Wish }) {
  const follows = may("approvals:write");
  const [ended, setEnded] = useState(false);
  const read = useRead(async (signal) => (follows ? get("/v1/ledgers/{ledger}/approvals/{id}", { ledger, id }, { signal }) : undefined), [ledger, id], follows && !ended ? 2000 : undefined);
  const status = read.data?.status;
  useEffect(() => {
    if (!status || status === "pending" || status === "approved") return;
    setEnded(true);
    deedsEnded.set(deedsEnded.value + 1);
  }, [status]);
  const [tone, state, sentence] =
    status && (ended || !read.problem) ? DECIDED[status] : (["wait", "A second person was asked.", "It is carried out as soon as they approve."] as const);
  const link = follows && <a href={href(ledger, "waiting", id)}>Show the request</a>;
  if (doubt && status !== "done")
    return (
      <Notice tone="wait" urgent>
        <strong>Not known whether {wish?.whether}.</strong> An attempt got no response, and the next one asked for a second person. {ended && sentence} {link}
      </Notice>
    );
  return (
    <Notice tone={tone}>
      <strong>{state}</strong> {sentence} {link}
    </Notice>
  );
}

interface Props<T> {
  deed: Pick<Deed<T>, "wish" | "outcome" | "dismiss">;
  /** What is said when it is done. */
  done?: (answer: T) => ComponentChildren;
  /** Better words for a refusal than its code's, where the page has them. */
  refused?: (problem: Problem) => ComponentChildren;
}

/** How a deed stands. Draw it wherever its `useDeed` is. */
export function DeedNews<T>({ deed: { wish, outcome, dismiss }, done, refused }: Props<T>) {
  switch (outcome?.kind) {
    case undefined:
      return null;
    case "working":
      return <Notice>Sending …</Notice>;
    case "unknown":
      return <Unknown wish={wish} since={outcome.since} />;
    case "retrying":
      // Only the last attempt is certain: the browser may have resent the request by itself after a lost response.
      return (
        <Notice tone="wait">
          <strong>The last attempt was not carried out.</strong> {problemText(outcome.problem)} Next try in <Span until={outcome.nextTry} />.{" "}
          <button type="button" class="link" onClick={dismiss}>
            Stop trying
          </button>
        </Notice>
      );
    case "done":
      return (
        <Notice tone="good">
          {outcome.already && <strong>Already done, perhaps by a colleague. </strong>}
          {done?.(outcome.answer) ?? "Done."}
        </Notice>
      );
    case "waits":
      return <Waits key={outcome.approval.id} approval={outcome.approval} doubt={outcome.doubt} wish={wish} />;
    case "failed":
      return outcome.doubt ? (
        <Notice tone="wait" urgent>
          <strong>Not known whether {wish?.whether}.</strong> An attempt may have been carried out without a response. The last one was rejected (
          {outcome.problem.code}). Check the current state before you try again.
        </Notice>
      ) : (
        <Notice tone="bad">
          <strong>Not done.</strong> {refused?.(outcome.problem) ?? problemText(outcome.problem)}
        </Notice>
      );
  }
}
