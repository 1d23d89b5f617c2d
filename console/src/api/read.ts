import { useEffect, useRef, useState } from "preact/hooks";
import { useCell } from "./cell";
import { mutationsEnded } from "./mutations";
import { asProblem, type Problem } from "./problem";
import { session } from "./session";

export interface Read<T> {
  /** The last result. With a `problem` beside it, it is old. */
  data?: T;
  /** When that was read; undefined while there is none. */
  at?: number;
  problem?: Problem;
  /** When a read that failed is tried again. */
  nextTry?: number;
  again: () => void;
}

const RETRY_MS = [1000, 2000, 4000];

/**
 * Reads now, when `about` changes, after each mutation, every `everyMs` while the tab is visible, and after a temporary failure.
 * A result is shown only for the `about` that it was read for.
 */
export function useRead<T>(read: (signal: AbortSignal) => Promise<T>, about: unknown[], everyMs?: number): Read<T> {
  const subject = JSON.stringify(about);
  const [state, setState] = useState<Omit<Read<T>, "again"> & { subject?: string }>({});
  const [asked, setAsked] = useState(0);
  const latest = useRef(read);
  latest.current = read;
  const ended = useCell(mutationsEnded);
  const signedIn = useCell(session);

  useEffect(() => {
    const end = new AbortController();
    let timer: number | undefined;
    let failures = 0;
    const later = (ms: number) => {
      timer = window.setTimeout(() => {
        if (document.hidden) document.addEventListener("visibilitychange", () => void run(), { once: true, signal: end.signal });
        else void run();
      }, ms);
    };
    const run = async () => {
      try {
        const data = await latest.current(end.signal);
        if (end.signal.aborted) return;
        failures = 0;
        setState({ subject, data, at: Date.now() });
        if (everyMs) later(everyMs);
      } catch (thrown) {
        if (end.signal.aborted) return;
        const problem = asProblem(thrown);
        const wait = problem.passes ? (RETRY_MS[failures++] ?? 5000) : undefined;
        setState((old) => ({ ...(old.subject === subject ? old : {}), subject, problem, nextTry: wait && Date.now() + wait }));
        if (wait) later(wait);
      }
    };
    if (!signedIn?.ended) void run();
    return () => {
      end.abort();
      clearTimeout(timer);
    };
  }, [subject, asked, ended, signedIn, everyMs]);

  return { ...(state.subject === subject ? state : {}), again: () => setAsked((count) => count + 1) };
}

/** The current time, updated every `everyMs`. */
export function useNow(everyMs = 1000): number {
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), everyMs);
    return () => clearInterval(timer);
  }, [everyMs]);
  return Date.now();
}
