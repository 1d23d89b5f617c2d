import { Field } from "../parts/fields";
import { isDay } from "../words/days";

/** Empty is valid. A browser reports the years 0002 and 0020 while the user types 2026. */
export function isValidConcerns(text: string): boolean {
  return text === "" || (isDay(text) && text >= "1970");
}

/** The API's `concerns`: the earlier day that a correction belongs to. */
export function ConcernsField(props: { value: string; onInput: (day: string) => void; readOnly: boolean }) {
  const hint = "The day that this corrects, which can be in a closed period. Its balances do not change.";
  return <Field {...props} type="date" label="Concerns date (optional)" hint={hint} wrong={!isValidConcerns(props.value) && "Enter a date from 1970 on."} />;
}
