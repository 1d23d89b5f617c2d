import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Mutation } from "../api/mutations";
import { asProblem, type Problem } from "../api/problem";
import { retireUnusableId } from "../api/request-id";
import { Field } from "./fields";

// A form cannot be sent before its preview is on the screen, so a second, hasty Enter sends nothing.
const SETTLE_MS = 300;

/** The value, once it has not changed for a moment. At first it is undefined. */
export function useSettled<T>(value: T): T | undefined {
  const [settled, settle] = useState<T>();
  useEffect(() => {
    const timer = setTimeout(() => settle(value), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** The result of a dry run, or why the ledger would not accept the request. Throws if the dry run itself failed. */
export async function dryRun<T>(sent: Promise<T>): Promise<{ result: T; declined?: undefined } | { declined: Problem }> {
  try {
    return { result: await sent };
  } catch (thrown) {
    const problem = asProblem(thrown);
    if (![400, 409, 422].includes(problem.status) || problem.code === "proxy_response") throw thrown;
    return { declined: problem };
  }
}

/** Which form of a page is open. It closes when the mutation ends, and the focus goes back to the page. */
export function useOpenForm<Which>(mutation: Mutation<unknown>): [Which | undefined, (which?: Which) => void] {
  const [open, setOpen] = useState<Which>();
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (mutation.outcome && !mutation.busy) setOpen(undefined);
    retireUnusableId(mutation);
  }, [mutation.outcome]);
  useLayoutEffect(() => {
    if (open !== undefined || !opener.current) return;
    // After a change, the button that opened the form may be about to disappear.
    (mutation.outcome?.kind !== "done" && opener.current instanceof HTMLElement && opener.current.isConnected ? opener.current : document.querySelector<HTMLElement>("main h1"))?.focus();
    opener.current = null;
  }, [open]);
  const show = (which?: Which) => {
    if (mutation.busy) return;
    if (which !== undefined) {
      opener.current = document.activeElement;
      mutation.dismiss();
    }
    setOpen(which);
  };
  return [open, show];
}

interface FormProps {
  title: string;
  button: string;
  mutation: Pick<Mutation<unknown>, "busy">;
  /** Undefined while the form cannot be sent. */
  onSubmit?: () => void;
  onClose: () => void;
  children: ComponentChildren;
}

export function Form({ title, button, mutation, onSubmit, onClose, children }: FormProps) {
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    if (!form.current?.contains(document.activeElement)) form.current?.querySelector<HTMLElement>("input, select, button.link")?.focus();
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit?.();
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Enter" && event.repeat) event.preventDefault();
    if (event.key !== "Escape" || mutation.busy) return;
    event.preventDefault();
    onClose();
  };
  return (
    <form ref={form} class="panel stack no-print" aria-label={title} onSubmit={submit} onKeyDown={onKey}>
      <h2>{title}</h2>
      {children}
      <div class="actions">
        <button class="primary" aria-disabled={mutation.busy || !onSubmit}>{button}</button>
        {!mutation.busy && <button type="button" class="link" onClick={onClose}>Cancel</button>}
      </div>
    </form>
  );
}

export function ReasonField({ label = "Reason (optional)", ...rest }: { label?: string; value: string; onInput: (value: string) => void; readOnly: boolean; focused?: boolean }) {
  return <Field {...rest} label={label} maxLength={256} hint="Stored permanently. Do not include names or addresses." />;
}

export function Checkbox({ checked, onChange, children }: { checked: boolean; onChange: (checked: boolean) => void; children: ComponentChildren }) {
  return (
    <label class="check">
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.currentTarget.checked)} /> <span>{children}</span>
    </label>
  );
}
