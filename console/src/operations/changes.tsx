import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { mutationId, useMutation } from "../api/mutations";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { MutationStatus } from "../parts/mutation-status";
import { Headline } from "../parts/headline";
import { Badge, Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { timeText, zoneText } from "../words/days";
import "./operations.css";
import { SettingForm, valueText, type Where, whereText } from "./setting-form";
import { listText } from "./words";

type Change = Schemas["SettingChange"];
type Setting = Schemas["Setting"];

const EVERY_MS = 5000;

async function readAll(signal: AbortSignal) {
  const [settings, changes] = await Promise.all([get("/v1/cluster/settings", {}, { signal }), get("/v1/cluster/changes", {}, { signal })]);
  return { settings, changes: changes.data };
}

function isEverywhere({ ledger, data_centre, node }: Where): boolean {
  return !ledger && !data_centre && !node;
}

function stepText({ step, steps, verdict }: Change): string {
  const reached = step === 0 ? "Measuring baseline latency before the first step." : `Step ${step} of ${steps.length}: ${steps[step - 1]}.`;
  return verdict ? `${reached} Waiting: ${verdict}.` : reached;
}

function State({ change }: { change: Change }) {
  if (change.state === "done") return <>Applied</>;
  if (change.state === "under_way") return <Badge tone="wait">Rolling out</Badge>;
  return <><Badge>Rolled back</Badge> <Text>{change.verdict}</Text></>;
}

/** Only the last change of a value that took effect can be rolled back. */
function mayBeUndone(change: Change, all: Change[]): boolean {
  return change === all.find((one) => one.state !== "taken_back" && one.name === change.name && whereText(one) === whereText(change));
}

function ResponseBody({ changes, said, zone }: { changes: Change[]; said: (change: Change, value: string) => string; zone: string }) {
  const about = `Times in ${zoneText(zone)}`;
  const last = changes.find(({ state }) => state === "under_way") ?? changes[0];
  if (!last) return <Headline about={about} title="No settings have been changed.">All settings have their default values.</Headline>;
  const to = `${last.name} to ${said(last, last.value)}`;
  const who = <>By <Text>{last.by}</Text>, {timeText(last.at, zone)}, {whereText(last)}.</>;
  if (last.state === "under_way") return <Headline about={about} tone="wait" title={`Rolling out: ${to}.`}>{who} {stepText(last)}</Headline>;
  return <Headline about={about} title={last.state === "done" ? `Latest change: ${to}.` : `The latest change (${to}) was rolled back.`}>{who}</Headline>;
}

export default function Changes({ ledger, zone }: PageProps) {
  const read = useRead(readAll, [], EVERY_MS);
  const mutation = useMutation<unknown>("setting");
  const [editing, edit] = useState<Setting>();
  const mayChange = may("cluster:write");
  const values = (setting: Setting) => read.data?.settings.values.filter(({ name }) => name === setting.name) ?? [];
  const valueOf = (setting: Setting) => values(setting).find(isEverywhere)?.value ?? String(setting.default);
  const said = (change: Change, value: string) => {
    if (value === "") return isEverywhere(change) ? "the default" : "the inherited value";
    return valueText(read.data?.settings.data.find(({ name }) => name === change.name), value);
  };

  const set = (setting: Setting, desired: Schemas["SettingWish"], what: string) => {
    edit(undefined);
    scrollTo(0, 0);
    mutation.run(async () => {
      const id = await mutationId("set", read.data?.changes[0]?.version ?? 0, setting.name, JSON.stringify(desired));
      return { what, whether: "the change was saved", request: request("put", "/v1/cluster/settings/{id}", { id: setting.name }, { ...desired, request: id }) };
    });
  };
  const undo = ({ version, name }: Change) =>
    mutation.run(async () => {
      const body = { why: `rolls back change ${version}`, request: await mutationId("undo", version) };
      return { what: `Roll back ${name}`, whether: "the change was rolled back", request: request("post", "/v1/cluster/changes/{id}/undo", { id: String(version) }, body) };
    });

  return (
    <Shown read={read} doing="Loading settings" whole>
      {({ settings, changes }) => (
        <div class="operations">
          <ResponseBody changes={changes} said={said} zone={zone} />
          {!mayChange && <p class="lesser">You do not have permission to change settings.</p>}
          <MutationStatus mutation={mutation} done={() => `Saved: ${mutation.input?.what}.`} />
          {settings.ignored.length > 0 && <Notice tone="wait">{settings.node} does not recognise these settings and ignores them: {listText(settings.ignored)}.</Notice>}
          <Table
            caption="History"
            rows={changes}
            rowKey={({ version }) => String(version)}
            columns={[
              { head: "Setting", cell: (change) => <>{change.name}<div class="lesser">{whereText(change)}</div></> },
              { head: "Value", cell: (change) => <><Text>{said(change, change.value)}</Text><div class="lesser">was <Text>{said(change, change.old_value)}</Text></div></> },
              { head: "Date", cell: ({ at, by }) => <><span class="nowrap">{timeText(at, zone)}</span><div class="lesser">by <Text>{by}</Text></div></> },
              { head: "Reason", cell: ({ why }) => <Text>{why}</Text> },
              { head: "Status", cell: (change) => <State change={change} /> },
              mayChange && {
                head: "Actions",
                cell: (change) =>
                  mayBeUndone(change, changes) && (
                    <button type="button" class="nowrap" aria-disabled={mutation.busy} onClick={() => undo(change)}>
                      Roll back<span class="spoken"> {change.name}</span>
                    </button>
                  ),
              },
            ]}
          />
          <Table
            caption="Settings"
            rows={settings.data}
            rowKey={({ name }) => name}
            columns={[
              { head: "Setting", cell: ({ name, help }) => <>{name}<div class="lesser">{help}</div></> },
              {
                head: "Value",
                cell: (setting) => (
                  <>
                    {values(setting).some(isEverywhere) ? <strong>{valueText(setting, valueOf(setting))}</strong> : valueText(setting, valueOf(setting))}
                    {values(setting).filter((one) => !isEverywhere(one)).map((one) => <div><strong>{valueText(setting, one.value)}</strong>, {whereText(one)}</div>)}
                  </>
                ),
              },
              { head: "Default", cell: (setting) => valueText(setting, String(setting.default)) },
              mayChange && {
                head: "Actions",
                cell: (setting) => (
                  <button type="button" aria-disabled={mutation.busy} onClick={() => mutation.busy || edit(setting)}>
                    Edit<span class="spoken"> {setting.name}</span>
                  </button>
                ),
              },
            ]}
          />
          {editing && <SettingForm setting={editing} value={valueOf(editing)} ledger={ledger} onSet={(desired, what) => set(editing, desired, what)} onClose={() => edit(undefined)} />}
        </div>
      )}
    </Shown>
  );
}
