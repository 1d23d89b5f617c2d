import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { type Mutation, useMutation } from "../api/mutations";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { MutationStatus } from "../parts/mutation-status";
import { Field } from "../parts/fields";
import { Checkbox, Form, useOpenForm } from "../parts/form";
import { Headline } from "../parts/headline";
import { Badge } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { isId } from "../support/question";
import { countText } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { Secret } from "./secret";
import { EVENT_TYPES, webhookStatus } from "./words";

type EventType = Schemas["EventType"];

function CreateForm({ ledger, mutation, onClose }: { ledger: string; mutation: Mutation<unknown>; onClose: () => void }) {
  const [name, setName] = useState("");
  const [typedUrl, setUrl] = useState("");
  const [types, setTypes] = useState<EventType[]>([]);
  const [id, url] = [name.trim(), typedUrl.trim()];
  const isUrl = /^https?:\/\/\S+$/.test(url);
  const body = { id, url, types: types.length > 0 ? types : undefined };
  const create = () => mutation.run({ what: `Create the webhook ${id}`, whether: "the webhook was created", request: request("post", "/v1/ledgers/{ledger}/webhooks", { ledger }, body) });
  return (
    <Form title="Create a webhook" button="Create webhook" mutation={mutation} onClose={onClose} onSubmit={isId(id) && isUrl ? create : undefined}>
      <Field label="Webhook name" value={name} onInput={setName} maxLength={64} wrong={id !== "" && !isId(id) && "Use only letters, digits and . : @ _ -"} />
      <Field label="URL" value={typedUrl} onInput={setUrl} inputMode="url" hint="It starts with https://." />
      <fieldset>
        <legend>Events (select none to get all except approvals)</legend>
        {(Object.keys(EVENT_TYPES) as EventType[]).map((type) => (
          <Checkbox key={type} checked={types.includes(type)} onChange={(isOn) => setTypes(isOn ? [...types, type] : types.filter((one) => one !== type))}>{EVENT_TYPES[type]}</Checkbox>
        ))}
      </fieldset>
    </Form>
  );
}

export default function Webhooks({ ledger, zone, query: { cursor } }: PageProps) {
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/webhooks", { ledger, cursor }, { signal }), [ledger, cursor], 15_000);
  const mutation = useMutation<Schemas["Webhook"]>("create webhook", ledger);
  const [form, show] = useOpenForm<true>(mutation);
  return (
    <>
      <Headline title={`Webhooks of ${ledger}`}>A webhook sends the ledger's events to your server.</Headline>
      {may("events:read") && (
        <div class="actions">
          <button type="button" class={form ? undefined : "primary"} aria-expanded={form ?? false} aria-disabled={mutation.busy} onClick={() => show(true)}>Create a webhook …</button>
        </div>
      )}
      {form && <CreateForm ledger={ledger} mutation={mutation} onClose={() => show()} />}
      <MutationStatus
        mutation={mutation}
        done={({ secret }) => <>The webhook was created. {secret ? <Secret secret={secret} /> : "Open it and rotate its secret to get one."}</>}
        failed={({ code }) => (code === "idempotency_conflict" ? "Another webhook has this name." : undefined)}
      />
      <Shown read={read} doing="Loading webhooks">
        {(page) => (
          <>
            <Table
              caption={<>Webhooks <span class="lesser">(times in {zoneText(zone)})</span></>}
              rows={page.data}
              rowKey={({ id }) => id}
              empty="No webhooks yet."
              columns={[
                { head: "Name", cell: ({ id }) => <a href={href(ledger, "webhook", id)}><Text>{id}</Text></a> },
                { head: "Status", cell: (webhook) => <Badge tone={webhookStatus(webhook).tone}>{webhookStatus(webhook).words}</Badge> },
                { head: "URL", cell: ({ url }) => <Text>{url}</Text> },
                { head: "Caught up to", cell: ({ delivery }) => delivery.delivered_until && timeText(delivery.delivered_until, zone) },
                { head: "Failed events", numeric: true, cell: ({ delivery }) => countText(delivery.dead_letters) },
              ]}
            />
            <Pager page={page} />
          </>
        )}
      </Shown>
    </>
  );
}
