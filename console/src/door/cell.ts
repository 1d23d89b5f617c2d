import { useLayoutEffect, useState } from "preact/hooks";

/** A value that lives outside any page; who shows it with `useCell` is drawn again when it is set. */
export class Cell<T> {
  private readonly listeners = new Set<() => void>();

  constructor(public value: T) {}

  set(value: T): void {
    this.value = value;
    for (const listener of [...this.listeners]) listener();
  }

  listen(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

export function useCell<T>(cell: Cell<T>): T {
  const [, show] = useState(cell.value);
  useLayoutEffect(() => {
    show(cell.value);
    return cell.listen(() => show(cell.value));
  }, [cell]);
  return cell.value;
}

type Shelf = "sessionStorage" | "localStorage";

/** A browser may refuse storage, or have it full; the console then works without a memory. */
export function recall<T>(shelf: Shelf, name: string): T | undefined {
  try {
    return (JSON.parse(window[shelf].getItem(name) ?? "null") as T | null) ?? undefined;
  } catch {
    return undefined;
  }
}

export function keep(shelf: Shelf, name: string, value: unknown): void {
  try {
    window[shelf].removeItem(name);
    if (value !== undefined) window[shelf].setItem(name, JSON.stringify(value));
  } catch {
    // See `recall`.
  }
}
