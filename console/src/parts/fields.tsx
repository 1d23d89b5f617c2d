import type { ComponentChildren, InputHTMLAttributes } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { amountText, codeOf, parseAmount } from "../words/amounts";
import { isDay } from "../words/days";

interface FieldProps extends Pick<InputHTMLAttributes, "placeholder" | "maxLength" | "inputMode" | "min" | "max" | "required" | "readOnly"> {
  label: string;
  value: string;
  onInput: (value: string) => void;
  type?: "text" | "date" | "month" | "number" | "search";
  hint?: ComponentChildren;
  /** What is wrong with it; shown instead of the hint. */
  wrong?: ComponentChildren;
  /** Takes the focus when it appears. */
  focused?: boolean;
}

export function Field({ label, onInput, hint, wrong, focused, type = "text", ...rest }: FieldProps) {
  const id = useId();
  const kind: { [Type in typeof type]: { type: Type } }[typeof type] = { type }; // Preact has separate attributes for each type.
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (!focused) return;
    input.current?.focus();
    input.current?.select();
  }, []);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input {...rest} {...kind} id={id} ref={input} autocomplete="off" aria-invalid={Boolean(wrong)} aria-describedby={`${id}-hint`} onInput={(event) => onInput(event.currentTarget.value)} />
      <p id={`${id}-hint`} class={wrong ? "hint bad" : "hint"} aria-live="polite">
        {wrong || hint}
      </p>
    </div>
  );
}

/** The amount that the text of an `AmountField` means beyond doubt. */
export function typedAmount(text: string, asset: string): bigint | undefined {
  const typed = parseAmount(text, asset);
  return "minor" in typed ? typed.minor : undefined;
}

/** Holds text; asks where that can be read in two ways. It checks nothing while the asset is not known. */
export function AmountField({ asset, label, wrong, ...rest }: Omit<FieldProps, "type"> & { asset: string | undefined }) {
  if (asset === undefined) return <Field {...rest} label={label} inputMode="decimal" wrong={wrong} />;
  const typed = parseAmount(rest.value, asset);
  const question = "readings" in typed && (
    <>
      Did you mean{" "}
      {typed.readings.map((minor, index) => (
        <>
          {index > 0 && " or "}
          <button type="button" class="link" onClick={() => rest.onInput(amountText(minor, asset, { bare: true }))}>
            {amountText(minor, asset)}
          </button>
        </>
      ))}
      ?
    </>
  );
  const fault = rest.value.trim() !== "" && "wrong" in typed && typed.wrong;
  return <Field {...rest} label={`${label} in ${codeOf(asset)}`} inputMode="decimal" wrong={question || fault || wrong} />;
}

/** Tells of whole days only, not of each digit on the way to one. */
export function DayField({ label, value, onChange, max }: { label: string; value: string; onChange: (day: string) => void; max?: string }) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (input.current && input.current.value !== value) input.current.value = value;
  }, [value]);
  const tell = (day: string) => isDay(day) && day >= "1970" && onChange(day);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input id={id} ref={input} type="date" max={max} onInput={(event) => tell(event.currentTarget.value)} />
    </div>
  );
}

interface ChoiceProps<Value extends string> {
  label: string;
  value: Value;
  /** By value, its words. */
  options: Record<Value, string>;
  onChange: (value: Value) => void;
  wrong?: ComponentChildren;
}

export function Choice<Value extends string>({ label, value, options, onChange, wrong }: ChoiceProps<Value>) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} value={value} aria-invalid={wrong ? true : undefined} aria-describedby={wrong ? `${id}-hint` : undefined} onChange={(event) => onChange(event.currentTarget.value as Value)}>
        {Object.entries<string>(options).map(([key, words]) => (
          <option key={key} value={key}>
            {words}
          </option>
        ))}
      </select>
      {wrong && <p id={`${id}-hint`} class="hint bad">{wrong}</p>}
    </div>
  );
}
