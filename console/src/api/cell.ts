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

type StorageArea = "sessionStorage" | "localStorage";

/** Browser storage may be disabled or full. The console then works without it. */
export function recall<T>(area: StorageArea, name: string): T | undefined {
  try {
    return (JSON.parse(window[area].getItem(name) ?? "null") as T | null) ?? undefined;
  } catch {
    return undefined;
  }
}

export function keep(area: StorageArea, name: string, value: unknown): void {
  try {
    window[area].removeItem(name);
    if (value !== undefined) window[area].setItem(name, JSON.stringify(value));
  } catch {
    // See `recall`.
  }
}
