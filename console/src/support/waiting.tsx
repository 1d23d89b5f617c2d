import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { get, request } from "../door/calls";
import { useDeed } from "../door/deeds";
import { readWaiting } from "../door/lists";
import { absent } from "../door/problem";
import { useRead } from "../door/read";
import { session } from "../door/session";
import type { Schemas } from "../door/types";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { DeedNews } from "../parts/deed";
import { Choice, Field } from "../parts/fields";
import { Headline } from "../parts/headline";
import type { Tone } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Facts, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { counted } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { codeText } from "../words/problems";
import { askedText, reasonText, refundedBy } from "./asked";
import { PaymentLink } from "./links";

type Approval = Schemas["Approval"];
type Status = Schemas["ApprovalStatus"];

const PAST = { done: "Approved and done", approved: "Being carried out", failed: "Approved, then refused", declined: "Declined", expired: "Ran out" };
const STATES: Record<Status, string> = { pending: "Waiting", ...PAST };

function isMine(approval: Approval): boolean {
  return approval.asked.person === session.value?.caller.person;
}

function Requests({ caption, rows, zone, empty }: { caption: string; rows: Approval[]; zone: string; empty?: string }) {
  const time = (at: string) => <span class="nowrap">{timeText(at, zone)}</span>;
  const decided = rows.some((one) => one.decided);
  return (
    <Table
      caption={<>{caption} <span class="lesser">(times in {zoneText(zone)})</span></>}
      rows={rows}
      rowKey={({ id }) => id}
      empty={empty}
      columns={[
        { head: "Request", cell: (one) => <a href={href(one.ledger, "waiting", one.id)}>{askedText(one)}</a> },
        { head: "Asked by", cell: (one) => <Text>{one.asked.person}</Text> },
        { head: "Asked", cell: (one) => time(one.asked.at) },
        decided ? { head: "Decided by", cell: (one) => <Text>{one.decided?.person}</Text> } : { head: "Runs out", cell: (one) => time(one.expires_at) },
      ]}
    />
  );
}

function Earlier({ ledger, zone, query: { cursor, state } }: PageProps) {
  const status = state && Object.hasOwn(PAST, state) ? (state as keyof typeof PAST) : "done";
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/approvals", { ledger, status, cursor }, { signal }), [ledger, status, cursor]);
  return (
    <details open={Boolean(state ?? cursor)}>
      <summary>Earlier requests</summary>
      <div class="filters">
        <Choice label="State" value={status} options={PAST} onChange={(next) => setQuery({ state: next })} />
      </div>
      <Shown read={read} doing="Looking for them">
        {(page) => (
          <>
            <Requests caption={STATES[status]} rows={page.data} zone={zone} empty={page.has_more ? "None on this page." : "None."} />
            <Pager page={page} />
          </>
        )}
      </Shown>
    </details>
  );
}

function List(props: PageProps) {
  const { ledger, zone } = props;
  const read = useRead((signal) => readWaiting(ledger, signal), [ledger], 10_000);
  return (
    <Shown read={read} doing={`Looking in ${ledger}`} whole>
      {(all) => {
        const others = all.filter((one) => !isMine(one));
        return (
          <>
            <Headline title={others.length > 0 ? `${counted(others.length, "request waits", "requests wait")} for you.` : `Nothing in ${ledger} waits for you.`}>
              {all.length > 0 ? "Nothing is changed until a second person approves." : "Where the ledger asks for it, large refunds, new limits and closings wait here for a second person."}
            </Headline>
            <Requests caption="For you to decide" rows={others} zone={zone} />
            <Requests caption="Yours, for somebody else to decide" rows={all.filter(isMine)} zone={zone} />
            <Earlier {...props} />
          </>
        );
      }}
    </Shown>
  );
}

function standing(approval: Approval, zone: string): [Tone | undefined, ComponentChildren] {
  const by = <Text>{approval.decided?.person}</Text>;
  const sentences: Record<Status, [Tone | undefined, ComponentChildren]> = {
    pending: ["wait", `Nothing was changed yet. It runs out on ${timeText(approval.expires_at, zone)}.`],
    approved: ["wait", <>{by} approved it. Not known yet how it ends; this page finds out.</>],
    done: [undefined, <>{by} approved it, and it was carried out.</>],
    failed: ["bad", <>{by} approved it, but nothing was changed. {approval.outcome?.code && codeText(approval.outcome.code)}</>],
    declined: [undefined, <>{by} declined it. Nothing was changed.</>],
    expired: [undefined, "Nobody decided it in time. Nothing was changed."],
  };
  return sentences[approval.status];
}

function Decision({ approval }: { approval: Approval }) {
  const { ledger, id, digest } = approval;
  const deed = useDeed<Approval>("decide", ledger, id);
  const [remark, setRemark] = useState("");
  const asked = askedText(approval);
  const wrong = new TextEncoder().encode(remark).length > 255 && "That is too long.";
  const decide = (verb: "approve" | "decline") => {
    if (wrong) return;
    const sent = request("post", `/v1/ledgers/{ledger}/approvals/{id}/${verb}`, { ledger, id }, { digest, remark: remark.trim() || undefined });
    deed.run({ what: `${verb === "approve" ? "Approve" : "Decline"}: ${asked}`, whether: verb === "approve" ? "it was carried out" : "it was declined", request: sent });
  };
  return (
    <>
      {/* An approval that the books then refused is no success; the headline tells it. */}
      {(deed.outcome?.kind !== "done" || deed.outcome.answer.status !== "failed") && <DeedNews deed={deed} done={({ status }) => `${STATES[status]}.`} />}
      {approval.status === "pending" && deed.outcome?.kind !== "done" && (
        <div class="panel stack no-print">
          {isMine(approval) && <p>You asked for this, so somebody else has to approve it.</p>}
          <Field label="Remark (optional)" value={remark} onInput={setRemark} maxLength={255} wrong={wrong} readOnly={deed.busy} />
          <div class="actions">
            {!isMine(approval) && <button type="button" class="primary" aria-disabled={deed.busy} onClick={() => decide("approve")}>Approve: {asked}</button>}
            <button type="button" aria-disabled={deed.busy} onClick={() => decide("decline")}>{isMine(approval) ? "Take it back" : "Decline"}</button>
          </div>
        </div>
      )}
    </>
  );
}

function One({ approval, zone }: { approval: Approval; zone: string }) {
  const [tone, sentence] = standing(approval, zone);
  const refund = refundedBy(approval);
  const body: Record<string, unknown> = approval.request?.body ?? {};
  const act = ({ person, at }: Schemas["ApprovalAct"]) => <><Text>{person}</Text>, {timeText(at, zone)} in {zoneText(zone)}</>;
  return (
    <>
      <Headline about="Request for a second person" title={`${STATES[approval.status]}: ${askedText(approval)}`} tone={tone}>{sentence}</Headline>
      <Facts
        rows={[
          ["Asked by", act(approval.asked)],
          ["Why it needs two", <Text>{reasonText(approval)}</Text>],
          ["Payment", refund && (refund.whole ? <a href={href(refund.ledger, "search", "", { q: refund.id })}>{refund.id}</a> : <PaymentLink {...refund} />)],
          ["Reason given", typeof body.reference === "string" && <Text>{body.reference}</Text>],
          ["Decided by", approval.decided && act(approval.decided)],
          ["Remark", approval.decided?.remark && <Text>{approval.decided.remark}</Text>],
        ]}
      />
      <details open={!refund || refund.whole}>
        <summary>The request as it was sent</summary>
        <Facts rows={[["Call", <code>{approval.method} {approval.path}</code>], ...Object.entries(body).map(([name, value]): [ComponentChildren, ComponentChildren] => [<Text>{name}</Text>, <code><Text>{JSON.stringify(value)}</Text></code>])]} />
        <p class="hint">Amounts here are in the smallest unit, such as cents.</p>
      </details>
      <Decision approval={approval} />
    </>
  );
}

function Single({ ledger, id, zone }: PageProps) {
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/approvals/{id}", { ledger, id }, { signal }).catch(absent), [ledger, id], 5000);
  return (
    <Shown read={read} doing={`Looking in ${ledger}`} whole>
      {(approval) => (approval ? <One approval={approval} zone={zone} /> : <Headline title={`${ledger} has no such request.`} />)}
    </Shown>
  );
}

export default function Waiting(props: PageProps) {
  return props.id ? <Single {...props} /> : <List {...props} />;
}
