import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { useMutation } from "../api/mutations";
import { isMine, readWaiting } from "../api/lists";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href, setQuery } from "../frame/router";
import { Amount } from "../parts/amount";
import { MutationStatus } from "../parts/mutation-status";
import { Choice, Field } from "../parts/fields";
import { Headline } from "../parts/headline";
import type { Tone } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Facts, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { counted } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { codeText } from "../words/problems";
import { standardPath } from "../words/routes";
import { askedText, reasonText, refundedBy } from "./asked";
import { PaymentLink, TransactionLink } from "./links";

type Approval = Schemas["Approval"];
type Status = Schemas["ApprovalStatus"];

const PAST = { done: "Completed", approved: "Processing", failed: "Approved but failed", declined: "Declined", expired: "Expired" };
const STATES: Record<Status, string> = { pending: "Pending", ...PAST };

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
        { head: "Request", cell: (one) => <><a href={href(one.ledger, "waiting", one.id)}>{askedText(one)}</a>{one.replaced_by && <div class="lesser">Replaced by a new request</div>}</> },
        { head: "Requested by", cell: (one) => <Text>{one.asked.person}</Text> },
        { head: "Requested", cell: (one) => time(one.asked.at) },
        decided ? { head: "Reviewed by", cell: (one) => <Text>{one.decided?.person}</Text> } : { head: "Expires", cell: (one) => time(one.expires_at) },
      ]}
    />
  );
}

function Earlier({ ledger, zone, query: { cursor, state } }: PageProps) {
  const status = state && Object.hasOwn(PAST, state) ? (state as keyof typeof PAST) : "done";
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/approvals", { ledger, status, cursor }, { signal }), [ledger, status, cursor]);
  return (
    <details open={Boolean(state ?? cursor)}>
      <summary>Past requests</summary>
      <div class="filters">
        <Choice label="Status" value={status} options={PAST} onChange={(next) => setQuery({ state: next })} />
      </div>
      <Shown read={read} doing="Loading past requests">
        {(page) => (
          <>
            <Requests caption={STATES[status]} rows={page.data} zone={zone} empty={page.has_more ? "No requests on this page." : "No requests."} />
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
    <Shown read={read} doing="Loading approvals" whole>
      {(all) => {
        const others = all.filter((one) => !isMine(one));
        return (
          <>
            <Headline title={others.length > 0 ? `${counted(others.length, "request needs", "requests need")} your review.` : `No requests in ${ledger} need your review.`}>
              {all.length > 0 ? "Nothing is changed until a second person approves." : "Large refunds, limit changes, period closes and changes to reconciliation settings appear here if the ledger's approval policy requires a second person. A proposed manual entry always does."}
            </Headline>
            <Requests caption="Needs your review" rows={others} zone={zone} />
            <Requests caption="Your pending requests" rows={all.filter(isMine)} zone={zone} />
            <Earlier {...props} />
          </>
        );
      }}
    </Shown>
  );
}

function standing(approval: Approval, zone: string): [Tone | undefined, ComponentChildren] {
  const by = <Text>{approval.decided?.person}</Text>;
  if (approval.replaced_by) return ["wait", <>No money moved. {by} approved this amount, but the request would have moved more by then. It was replaced by a request for the new amount.</>];
  const sentences: Record<Status, [Tone | undefined, ComponentChildren]> = {
    pending: ["wait", `Nothing was changed yet. The request expires on ${timeText(approval.expires_at, zone)}.`],
    approved: ["wait", <>{by} approved the request. The outcome is still unknown. This page updates automatically.</>],
    done: [undefined, <>{by} approved the request, and the change was applied.</>],
    failed: ["bad", <>{by} approved the request, but it failed. Nothing was changed. {approval.outcome?.code && codeText(approval.outcome.code)}</>],
    declined: [undefined, <>{by} declined the request. Nothing was changed.</>],
    expired: [undefined, "Nobody approved the request in time. Nothing was changed."],
  };
  return sentences[approval.status];
}

function Decision({ approval }: { approval: Approval }) {
  const { ledger, id, digest } = approval;
  const mutation = useMutation<Approval>("decide", ledger, id);
  const [remark, setRemark] = useState("");
  const asked = askedText(approval);
  const wrong = new TextEncoder().encode(remark).length > 255 && "The comment is too long. The limit is 255 bytes.";
  const decide = (verb: "approve" | "decline") => {
    if (wrong) return;
    const sent = request("post", `/v1/ledgers/{ledger}/approvals/{id}/${verb}`, { ledger, id }, { digest, remark: remark.trim() || undefined });
    mutation.run({ what: `${verb === "approve" ? "Approve" : "Decline"}: ${asked}`, whether: verb === "approve" ? "the change was applied" : "the request was declined", request: sent });
  };
  return (
    <>
      {/* An approved request that the ledger then declined is not a success. The headline reports it. */}
      {(mutation.outcome?.kind !== "done" || mutation.outcome.response.status !== "failed") && <MutationStatus mutation={mutation} done={({ status }) => `${STATES[status]}.`} />}
      {approval.status === "pending" && mutation.outcome?.kind !== "done" && (
        <div class="panel stack no-print">
          {isMine(approval) && <p>You cannot approve your own request.</p>}
          <Field label="Comment (optional)" value={remark} onInput={setRemark} maxLength={255} wrong={wrong} readOnly={mutation.busy} />
          <div class="actions">
            {!isMine(approval) && <button type="button" class="primary" aria-disabled={mutation.busy} onClick={() => decide("approve")}>Approve: {asked}</button>}
            <button type="button" aria-disabled={mutation.busy} onClick={() => decide("decline")}>{isMine(approval) ? "Withdraw request" : "Decline"}</button>
          </div>
        </div>
      )}
    </>
  );
}

function Amounts({ approval: { ledger: own, amounts = [], has_more_amounts } }: { approval: Approval }) {
  const hasOthers = amounts.some(({ ledger }) => ledger !== own);
  return (
    <>
      {amounts.map(({ ledger, asset, amount, max_amount }) => (
        <div key={`${ledger} ${asset}`}>
          <Amount of={amount} asset={asset} />{hasOthers && ` in ${ledger}`}
          {max_amount && <>, or up to <Amount of={max_amount} asset={asset} /> in some of its legs</>}
        </div>
      ))}
      <div class="lesser">{has_more_amounts ? "The request also moves assets that are not listed. " : ""}This approval never moves more.</div>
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
      <Headline about="Approval request" title={`${approval.replaced_by ? "Replaced" : STATES[approval.status]}: ${askedText(approval)}`} tone={tone}>{sentence}</Headline>
      {approval.replaced_by && <div class="actions no-print"><a class="button primary" href={href(approval.ledger, "waiting", approval.replaced_by)}>View the new request</a></div>}
      <Facts
        rows={[
          ["Amount", Boolean(approval.amounts?.length) && <Amounts approval={approval} />],
          ["Requested by", act(approval.asked)],
          ["Why approval is needed", <Text>{reasonText(approval)}</Text>],
          ["Payment", refund && (refund.whole ? <TransactionLink {...refund} /> : <PaymentLink {...refund} />)],
          ["Reason given", typeof body.reference === "string" && <Text>{body.reference}</Text>],
          ["Reviewed by", approval.decided && act(approval.decided)],
          ["Comment", approval.decided?.remark && <Text>{approval.decided.remark}</Text>],
        ]}
      />
      <details open={!refund || refund.whole || approval.request?.partly_hidden}>
        <summary>Original API request</summary>
        <Facts rows={[["Request", <code>{approval.method} {standardPath(approval.path)}</code>], ...Object.entries(body).map(([name, value]): [ComponentChildren, ComponentChildren] => [<Text>{name}</Text>, <code><Text>{JSON.stringify(value)}</Text></code>])]} />
        <p class="hint">Amounts here are in minor units, such as cents.</p>
        {approval.request?.partly_hidden && <p class="hint">Parts of this request are not shown, because they belong to ledgers that you cannot access.</p>}
      </details>
      <Decision approval={approval} />
    </>
  );
}

function Single({ ledger, id, zone }: PageProps) {
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/approvals/{id}", { ledger, id }, { signal }).catch(absent), [ledger, id], 5000);
  return (
    <Shown read={read} doing="Loading approvals" whole>
      {(approval) => (approval ? <One approval={approval} zone={zone} /> : <Headline title={`Approval request not found in ${ledger}.`} />)}
    </Shown>
  );
}

export default function Waiting(props: PageProps) {
  return props.id ? <Single {...props} /> : <List {...props} />;
}
