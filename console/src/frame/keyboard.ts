import { Cell } from "../api/cell";
import { choices } from "./choices";

export const helpShown = new Cell(false);

export const KEYS = [
  ["/", "Search"],
  ["j", "Next row"],
  ["k", "Previous row"],
  ["Enter", "Open the selected row"],
  ["Esc", "Leave a field or close a form"],
  ["?", "Show shortcuts"],
];

function moveRow(step: 1 | -1): void {
  const rows = [...document.querySelectorAll("main tbody tr")].filter((row) => row.querySelector("a, button"));
  const now = rows.findIndex((row) => row.contains(document.activeElement));
  rows[now < 0 ? 0 : now + step]?.querySelector<HTMLElement>("a, button")?.focus();
}

export function listenToKeys(): void {
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
    if (event.target instanceof Element && event.target.matches("input, textarea, select")) {
      if (event.key === "Escape") document.querySelector<HTMLElement>("main h1")?.focus();
      return;
    }
    if (!choices.value.singleKeys) return;
    if (event.key === "/") {
      const box = document.querySelector<HTMLInputElement>("#search");
      box?.focus();
      box?.select();
    } else if (event.key === "j") moveRow(1);
    else if (event.key === "k") moveRow(-1);
    else if (event.key === "?") helpShown.set(true);
    else return;
    event.preventDefault();
  });
}
