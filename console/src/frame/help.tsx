import { useCell } from "../api/cell";
import { Dialog } from "../parts/dialog";
import { Choice } from "../parts/fields";
import { choices, choose } from "./choices";
import { helpShown, KEYS } from "./keyboard";

export function Help() {
  const { theme, singleKeys } = useCell(choices);
  if (!useCell(helpShown)) return null;
  return (
    <Dialog title="Shortcuts and theme" onClose={() => helpShown.set(false)}>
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
        <input type="checkbox" checked={singleKeys} onChange={(event) => choose({ singleKeys: event.currentTarget.checked })} /> Enable single-key shortcuts
      </label>
      <Choice label="Theme" value={theme} options={{ system: "System default", light: "Light", dark: "Dark" }} onChange={(next) => choose({ theme: next })} />
      <div class="actions">
        <button type="button" onClick={() => helpShown.set(false)}>
          Close
        </button>
      </div>
    </Dialog>
  );
}
