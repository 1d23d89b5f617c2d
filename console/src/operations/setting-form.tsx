import { useState } from "preact/hooks";
import { endpoints } from "../api/endpoints";
import type { Schemas } from "../api/types";
import { Dialog } from "../parts/dialog";
import { Choice, Field } from "../parts/fields";
import { countText } from "../words/amounts";

type Setting = Schemas["Setting"];
export type Where = Pick<Schemas["SettingValue"], "ledger" | "data_centre" | "node">;

export function valueText(setting: Setting | undefined, value: string): string {
  if (!setting || !/^\d+$/.test(value)) return value;
  return setting.unit === "switch" ? (value === "0" ? "off" : "on") : `${countText(Number(value))}\u00a0${setting.unit === "us" ? "µs" : setting.unit}`;
}

export function whereText({ ledger, data_centre, node }: Where): string {
  return [ledger && `ledger ${ledger}`, data_centre && `data centre ${data_centre}`, node && `node ${node}`].filter(Boolean).join(", ") || "everywhere";
}

function placesOf(setting: Setting, ledger: string): Where[] {
  const listed = endpoints.value?.data ?? [];
  const nodes = listed.map(({ node }) => ({ node }));
  if (setting.name === "node.rest") return nodes;
  const centres = [...new Set(listed.map(({ data_centre }) => data_centre))].map((name) => ({ data_centre: name }));
  return [{}, ...(setting.acts_on === "requests" ? [{ ledger }] : []), ...centres, ...(nodes.length > centres.length ? nodes : [])];
}

interface Props {
  setting: Setting;
  /** What holds everywhere. */
  value: string;
  ledger: string;
  onSet: (desired: Schemas["SettingWish"], what: string) => void;
  onClose: () => void;
}

export function SettingForm({ setting, value: now, ledger, onSet, onClose }: Props) {
  const isSwitch = setting.unit === "switch";
  const [typed, setTyped] = useState(isSwitch ? (now === "0" ? "1" : "0") : now);
  const [place, setPlace] = useState("0");
  const [why, setWhy] = useState("");
  const [atOnce, setAtOnce] = useState(false);
  const places = placesOf(setting, ledger);
  const where = places[Number(place)] ?? {};
  const value = typed.replace(/\s/g, "");
  const fits = /^\d+$/.test(value) && Number(value) >= setting.least && Number(value) <= setting.most;
  const bounds = `Enter a whole number from ${countText(setting.least)} to ${countText(setting.most)}.`;
  const what = `Set ${setting.name}${fits ? ` to ${valueText(setting, value)}` : ""}`;
  // The cluster has no steps for a node's rest.
  const hasSteps = setting.name !== "node.rest";
  const submit = (event: Event) => {
    event.preventDefault();
    if (fits) onSet({ ...where, value, why, at_once: atOnce }, what);
  };
  return (
    <Dialog title={`Edit ${setting.name}`} onClose={onClose}>
      <form class="stack" onSubmit={submit}>
        <p class="lesser">{setting.help}.</p>
        {isSwitch ? (
          <Choice label="Value" value={typed} options={{ "1": "on", "0": "off" }} onChange={setTyped} />
        ) : (
          <Field label={`Value in ${setting.unit}`} value={typed} onInput={setTyped} inputMode="numeric" hint={bounds} wrong={!fits && bounds} focused />
        )}
        <Choice label="Apply to" value={place} options={Object.fromEntries(places.map((one, index) => [index, whereText(one)]))} onChange={setPlace} />
        <Field label="Reason" value={why} onInput={setWhy} maxLength={80} required />
        {hasSteps && (
          <label class="check">
            <input type="checkbox" checked={atOnce} onChange={(event) => setAtOnce(event.currentTarget.checked)} /> Apply immediately, without monitoring
          </label>
        )}
        <p class="lesser small">
          {atOnce || !hasSteps ? "The change takes effect immediately, and is not rolled back automatically." : "The change rolls out in steps of at least 4 minutes, and is rolled back automatically if payments degrade."}
        </p>
        <div class="actions">
          <button class="primary" aria-disabled={!fits}>{what}</button>
          <button type="button" onClick={onClose}>Cancel</button>
        </div>
      </form>
    </Dialog>
  );
}
