import { Cell, keep, recall } from "../api/cell";

/** What a person chose for this browser. */
export interface Choices {
  theme: "system" | "light" | "dark";
  singleKeys: boolean;
}

export const choices = new Cell<Choices>({ theme: "system", singleKeys: true, ...recall<Choices>("localStorage", "choices") });

export function choose(changes: Partial<Choices>): void {
  choices.set({ ...choices.value, ...changes });
  keep("localStorage", "choices", choices.value);
}

function paint(): void {
  document.documentElement.dataset.theme = choices.value.theme;
}

choices.listen(paint);
paint();
