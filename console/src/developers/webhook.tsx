import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { type Mutation, mutationId, useMutation } from "../api/mutations";
import type { Request } from "../api/endpoints";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { MutationStatus } from "../parts/mutation-status";
import { DayField } from "../parts/fields";
import { Form, useOpenForm } from "../parts/form";
import { Headline } from "../parts/headline";
import { Shown } from "../parts/shown";
import { Facts, Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { TransactionLink } from "../support/links";
import { isId } from "../support/question";
import { countText } from "../words/amounts";
import { dayText, timeText, wallClock, zoneText } from "../words/days";
import { Secret } from "./secret";
import { deliveryErrorText, EVENT_TYPES, eventTypesText, webhookStatus } from "./words";

type Webhook = Schemas["Webhook"];

const ROUTE = "/v1/ledgers/{ledger}/webhooks/{id}";
const EVERY_MS = 3000;
const LETTER_STATUSES = { dead: "Failed", replaying: "Retrying", received: "Delivered" };

interface Props extends PageProps {
  webhook: Webhook;
  mutation: Mutation<Webhook>;
}

function send(mutation: Mutation<Webhook>, what: string, sent: Request): void {
  mutation.run({ what, whether: "the webhook was changed", request: sent });
}

function ReplayForm({ ledger, id, mutation, onClose }: Props & { onClose: () => void }) {
  const today = wallClock(Date.now(), "UTC").day;
  const [day, setDay] = useState(today);
  const what = `Send events since ${dayText(day)} again`;
  return (
    <Form title="Replay events" button={what} mutation={mutation} onClose={onClose} onSubmit={() => send(mutation, what, request("post", `${ROUTE}/replay`, { ledger, id }, { from: `${day}T00:00:00Z` }))}>
      <DayField label="Start date (UTC)" value={day} max={today} onChange={setDay} />
      <p class="lesser">Your server gets these events a second time, with the same ids. New events wait until they are sent.</p>
    </Form>
  );
}

function Actions(props: Props) {
  const { ledger, id, webhook, mutation } = props;
  const [form, show] = useOpenForm<"replay" | "rotate" | "delete">(mutation);
  const onClose = () => show();
  const isPaused = webhook.status === "paused";
  const pause = () => send(mutation, `${isPaused ? "Resume" : "Pause"} ${id}`, request("patch", ROUTE, { ledger, id }, { status: isPaused ? "active" : "paused" }));
  const rotate = () =>
    mutation.run(async () => {
      const headers = { "Idempotency-Key": await mutationId("rotate", ledger, id, webhook.created_at, webhook.old_secret_until ?? "") };
      return { what: `Rotate the secret of ${id}`, whether: "the secret was rotated", request: request("post", `${ROUTE}/rotate`, { ledger, id }, {}, headers) };
    });
  const button = (which: NonNullable<typeof form>, words: string) => <button type="button" aria-expanded={form === which} aria-disabled={mutation.busy} onClick={() => show(which)}>{words} …</button>;
  return (
    <>
      {(isPaused || webhook.status === "active") && (
        <div class="actions">
          {may("events:read") && <button type="button" aria-disabled={mutation.busy} onClick={(event) => event.detail < 2 && pause()}>{isPaused ? "Resume" : "Pause"}</button>}
          {may("events:read") && button("replay", "Replay events")}
          {may("events:read") && button("rotate", "Rotate secret")}
          {button("delete", "Delete")}
        </div>
      )}
      {form === "replay" && <ReplayForm {...props} onClose={onClose} />}
      {form === "rotate" && (
        <Form title="Rotate the signing secret" button="Create a new secret" mutation={mutation} onClose={onClose} onSubmit={rotate}>
          <p>For 24 hours, messages are signed with both the old and the new secret.</p>
        </Form>
      )}
      {form === "delete" && (
        <Form title="Delete the webhook" button={`Delete ${id}`} mutation={mutation} onClose={onClose} onSubmit={() => send(mutation, `Delete ${id}`, request("delete", ROUTE, { ledger, id }))}>
          <p>Events that were not delivered yet are never sent. This cannot be undone.</p>
        </Form>
      )}
      <MutationStatus mutation={mutation} done={({ secret }) => <>{mutation.input?.request.target.endsWith("/replay") ? "The events will be sent again." : "The webhook was changed."} {secret && <Secret secret={secret} />}</>} />
    </>
  );
}

function FailedEvents({ ledger, id, zone, webhook, mutation, query: { cursor } }: Props) {
  const read = useRead((signal) => get(`${ROUTE}/dead-letters`, { ledger, id, cursor }, { signal }), [ledger, id, cursor], EVERY_MS);
  const retry = (letter: Schemas["DeadLetter"]) => send(mutation, `Retry event ${letter.event_id}`, request("post", `${ROUTE}/replay`, { ledger, id }, { dead_letters: [letter.id] }));
  return (
    <Shown read={read} doing="Loading failed events">
      {(page) => (
        <>
          <Table
            caption={<>Failed events <span class="lesser">(dead letters, oldest first)</span></>}
            rows={page.data}
            rowKey={(letter) => letter.id}
            empty="The webhook has not given up on any event."
            columns={[
              { head: "Event", cell: ({ type }) => EVENT_TYPES[type] },
              { head: "Transaction", cell: ({ transaction_id }) => transaction_id && <TransactionLink ledger={ledger} id={transaction_id} /> },
              { head: "Time", cell: ({ at }) => timeText(at, zone) },
              { head: "Last error", cell: ({ trouble }) => trouble && deliveryErrorText(trouble) },
              { head: "Status", cell: ({ status }) => LETTER_STATUSES[status] },
              webhook.status === "active" && { head: "Actions", cell: (letter) => letter.status === "dead" && <button type="button" aria-disabled={mutation.busy} onClick={() => retry(letter)}>Retry</button> },
            ]}
          />
          <Pager page={page} />
        </>
      )}
    </Shown>
  );
}

function Details(props: Props) {
  const { id, zone, webhook } = props;
  const { delivery } = webhook;
  const { words, tone } = webhookStatus(webhook);
  const time = (at: string | null) => at && `${timeText(at, zone, "seconds")} (${zoneText(zone)})`;
  return (
    <>
      <Headline about={<>Webhook <Text>{id}</Text></>} title={words} tone={tone}>
        {delivery.trouble && `The last delivery failed: ${deliveryErrorText(delivery.trouble)}.`}
      </Headline>
      <Actions {...props} />
      <Facts
        rows={[
          ["URL", <Text>{webhook.url}</Text>],
          ["Events", eventTypesText(webhook.types)],
          ["Account", webhook.account && <Text>{webhook.account}</Text>],
          ["Caught up to", time(delivery.delivered_until) ?? "Nothing yet"],
          ["Failing since", time(delivery.trouble_since)],
          ["Failed events", countText(delivery.dead_letters)],
          ["Old secret valid until", time(webhook.old_secret_until)],
          ["Created", time(webhook.created_at)],
        ]}
      />
      {may("events:read") && <FailedEvents {...props} />}
    </>
  );
}

export default function WebhookPage(props: PageProps) {
  const { ledger, id } = props;
  const read = useRead(async (signal) => (isId(id) ? get(ROUTE, { ledger, id }, { signal }).catch(absent) : undefined), [ledger, id], EVERY_MS);
  const mutation = useMutation<Webhook>("webhook", ledger, id);
  return (
    <Shown read={read} doing="Loading the webhook" whole>
      {(webhook) => (webhook ? <Details {...props} webhook={webhook} mutation={mutation} /> : <Headline title={<>Webhook “<Text>{id}</Text>” was not found in {ledger}.</>} />)}
    </Shown>
  );
}
