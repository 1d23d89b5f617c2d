import { useCell } from "../door/cell";
import { Dialog } from "../parts/dialog";
import { Choice } from "../parts/fields";
import { choices, choose } from "./choices";
import { helpShown, KEYS } from "./keyboard";

export function Help() {
  const { theme, singleKeys } = useCell(choices);
  if (!useCell(helpShown)) return null;
  return (
    <Dialog title="Keys and colours" onClose={() => helpShown.set(false)}>
      <dl class="facts">
        {KEYS.map(([key, does]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
      <label class="check">
        <input type="checkbox" checked={singleKeys} onChange={(event) => choose({ singleKeys: event.currentTarget.checked })} /> Use single keys
      </label>
      <Choice label="Colours" value={theme} options={{ system: "As the system says", light: "Light", dark: "Dark" }} onChange={(next) => choose({ theme: next })} />
      <div class="actions">
        <button type="button" onClick={() => helpShown.set(false)}>
          Close
        </button>
      </div>
    </Dialog>
  );
}
