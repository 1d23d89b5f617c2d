import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { type Mutation, useMutation, type MutationInput } from "../api/mutations";
import type { Request } from "../api/endpoints";
import { useRead } from "../api/read";
import { hasCredential, may, reaches } from "../api/session";
import type { Schemas, Scope } from "../api/types";
import type { PageProps } from "../frame/page";
import { SignIn } from "../frame/sign-in";
import { MutationStatus } from "../parts/mutation-status";
import { Field } from "../parts/fields";
import { Checkbox, Form, useOpenForm } from "../parts/form";
import { Headline } from "../parts/headline";
import { Badge, Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { isId } from "../support/question";
import { timeText, zoneText } from "../words/days";
import { Secret } from "./secret";

type Key = Schemas["Key"];

const READER: Scope[] = ["ledgers:read", "accounts:read", "transfers:read", "events:read"];
// You can give a key only the permissions that you have.
const ROLES: [string, string, Scope[]][] = [
  ["reader", "read accounts, transfers and events", READER],
  ["payer", "post transfers, and capture or void holds", ["transfers:post"]],
  ["opener", "open accounts", ["accounts:open"]],
  ["corrector", "refund, annotate, change accounts and approve requests", ["transfers:correct", "transfers:annotate", "accounts:correct", "approvals:write"]],
  ["auditor", "read, audit, export and reconcile", [...READER, "audit:read", "audit:run"]],
  ["operator", "operate the cluster and create ledgers", ["cluster:read", "cluster:write", "metrics:read", "ledgers:read", "ledgers:write"]],
  ["admin", "manage API keys and webhooks", ["access:write", "webhooks:write"]],
];
const STATUSES = { active: "Active", expired: "Expired", revoked: "Revoked" };

// The server gets only the hash of a secret. By hash, the secrets stay in this tab's memory, so that they outlive a change of page.
const secrets = new Map<string, string>();

const hex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

async function hashOfNewSecret(isTest: boolean): Promise<string> {
  const secret = `pxl_${isTest ? "test" : "live"}_${hex(crypto.getRandomValues(new Uint8Array(32)))}`;
  const hash = hex(new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(secret))));
  secrets.set(hash, secret);
  return hash;
}

async function rotation(id: string, isTest: boolean): Promise<Request> {
  return { ...request("post", "/v1/access/keys/{id}/rotate", { id }, { sha256: await hashOfNewSecret(isTest) }), needsCredential: true };
}

function hashIn(input: MutationInput | undefined): string | undefined {
  return typeof input?.request.body === "string" ? (JSON.parse(input.request.body) as { sha256?: string }).sha256 : undefined;
}

interface FormProps {
  mutation: Mutation<unknown>;
  onClose: () => void;
}

function CreateForm({ ledger, isTest, mutation, onClose }: FormProps & { ledger: string; isTest: boolean }) {
  const [typed, setName] = useState("");
  const [person, setPerson] = useState("");
  const [scopes, setScopes] = useState<string[]>([]);
  const [hasAll, setAll] = useState(false);
  const name = typed.trim();
  const create = () =>
    mutation.run(async () => {
      const body = { name, person: person.trim() || undefined, scopes, ledgers: [hasAll ? "*" : ledger], test: isTest, sha256: await hashOfNewSecret(isTest) };
      return { what: `Create the key ${name}`, whether: "the key was created", request: { ...request("post", "/v1/access/keys", {}, body), needsCredential: true } };
    });
  return (
    <Form title="Create an API key" button="Create key" mutation={mutation} onClose={onClose} onSubmit={isId(name) && scopes.length > 0 ? create : undefined}>
      <Field label="Key name" value={typed} onInput={setName} maxLength={64} hint="Such as checkout-service." wrong={name !== "" && !isId(name) && "Use only letters, digits and . : @ _ -"} />
      <Field label="Owner (optional)" value={person} onInput={setPerson} maxLength={64} hint="Approvals treat keys with the same owner as one person." />
      <fieldset>
        <legend>Roles</legend>
        {ROLES.filter(([, , needs]) => may(...needs)).map(([role, allows]) => (
          <Checkbox key={role} checked={scopes.includes(role)} onChange={(isOn) => setScopes(isOn ? [...scopes, role] : scopes.filter((one) => one !== role))}>{role}: {allows}</Checkbox>
        ))}
      </fieldset>
      {reaches("*") && !isTest ? <Checkbox checked={hasAll} onChange={setAll}>Allow all ledgers, not only {ledger}</Checkbox> : <p class="lesser">The key works only in {ledger}.</p>}
    </Form>
  );
}

function ChangeForm({ of: { name: id, test }, action, mutation, onClose }: FormProps & { of: Key; action: "Rotate" | "Revoke" }) {
  const what = `${action} ${id}`;
  const send = () =>
    mutation.run(async () => ({
      what,
      whether: "the key was changed",
      request: action === "Revoke" ? request("delete", "/v1/access/keys/{id}", { id }) : await rotation(id, test),
    }));
  return (
    <Form title={`${action} an API key`} button={what} mutation={mutation} onClose={onClose} onSubmit={send}>
      <p>{action === "Revoke" ? "Programs that use this key lose access within seconds. This cannot be undone." : "The key gets a new secret. The current one keeps working for 24 hours."}</p>
    </Form>
  );
}

function NewSecret({ mutation: { input, outcome } }: { mutation: Mutation<unknown> }) {
  const hash = hashIn(input);
  const mayExist = outcome?.kind === "done" || outcome?.kind === "waits" || (outcome?.kind === "failed" && outcome.doubt);
  if (!hash || !mayExist) return null;
  const secret = secrets.get(hash);
  return <Notice tone="wait">{secret ? <Secret secret={secret} /> : "The secret was lost when the page was reloaded. Rotate the key to get a new one."}</Notice>;
}

export default function Keys({ ledger, rules, zone, query: { cursor } }: PageProps) {
  const read = useRead((signal) => get("/v1/access/keys", { cursor }, { signal }), [cursor]);
  const mutation = useMutation<unknown>("api keys");
  const [form, show] = useOpenForm<"create" | { of: Key; action: "Rotate" | "Revoke" }>(mutation);
  const isRevoking = form !== "create" && form?.action === "Revoke";
  const mustSignIn = !hasCredential() && ((form !== undefined && !isRevoking) || (mutation.busy && mutation.input?.request.needsCredential));
  const button = (of: Key, action: "Rotate" | "Revoke") => (
    <button type="button" aria-disabled={mutation.busy} aria-label={`${action} ${of.name} …`} onClick={() => show({ of, action })}>{action}</button>
  );
  return (
    <>
      <Headline title="API keys">Programs use these keys to call the API. Keys in a node's configuration file are not listed.</Headline>
      <div class="actions">
        <button type="button" class={form ? undefined : "primary"} aria-expanded={form === "create"} aria-disabled={mutation.busy} onClick={() => show("create")}>Create a key …</button>
      </div>
      {mustSignIn && (
        <div class="panel">
          <h2>Sign in again to create or rotate a key</h2>
          <SignIn />
        </div>
      )}
      {!mustSignIn && form === "create" && <CreateForm ledger={ledger} isTest={Boolean(rules?.sandbox)} mutation={mutation} onClose={() => show()} />}
      {!mustSignIn && form && form !== "create" && <ChangeForm key={form.action + form.of.name} {...form} mutation={mutation} onClose={() => show()} />}
      <MutationStatus mutation={mutation} done={() => `The key was ${mutation.input?.request.method === "delete" ? "revoked" : mutation.input?.request.target.endsWith("/rotate") ? "rotated" : "created"}.`} failed={({ code }) => (code === "idempotency_conflict" ? "Another key has this name, or had it before it was revoked." : undefined)} />
      <NewSecret mutation={mutation} />
      <Shown read={read} doing="Loading keys">
        {(page) => (
          <>
            <Table
              caption={<>Keys <span class="lesser">(times in {zoneText(zone)})</span></>}
              rows={page.data}
              rowKey={({ name }) => name}
              empty="No API keys yet."
              columns={[
                { head: "Name", cell: ({ name, person }) => <><Text>{name}</Text>{person !== name && <span class="lesser"> of <Text>{person}</Text></span>}</> },
                { head: "Status", cell: ({ status }) => <Badge tone={status === "active" ? "good" : undefined}>{STATUSES[status]}</Badge> },
                { head: "Permissions", cell: ({ scopes }) => scopes.join(", ") },
                { head: "Ledgers", cell: ({ ledgers }) => (ledgers.includes("*") ? "All" : ledgers.join(", ")) },
                { head: "Created", cell: ({ made_at, made_by }) => <>{timeText(made_at, zone)} <span class="lesser">by <Text>{made_by}</Text></span></> },
                { head: "Actions", cell: (key) => key.status !== "revoked" && <div class="actions close">{button(key, "Rotate")}{button(key, "Revoke")}</div> },
              ]}
            />
            <Pager page={page} />
          </>
        )}
      </Shown>
    </>
  );
}
