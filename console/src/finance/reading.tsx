import { Choice, Field } from "../parts/fields";
import { oneLine } from "../parts/text";
import { columnTemplate, type Mapping, optionOf, OPTIONS, SECTIONS } from "./mapping";

interface Props {
  mapping: Mapping;
  onChange: (mapping: Mapping) => void;
  /** What the file proved or proposed, where it could be read. */
  found?: Mapping;
  columns?: string[];
  /** The options that are always visible. The others are collapsed. */
  first: string[];
  purpose: "import" | "reconcile";
}

// As values of a choice; no option has them.
const FOUND = "\n";
const NO_COLUMN = "";

function OptionField({ name, mapping, onChange, found = {}, columns }: Props & { name: string }) {
  const { label, hint, column, choices } = optionOf(name);
  const set = (value: string | undefined) => {
    const others = Object.fromEntries(Object.entries(mapping).filter(([other]) => other !== name));
    onChange(value === undefined ? others : { ...others, [name]: value });
  };
  const given = mapping[name];
  const named = column && columns && Object.fromEntries(columns.map((head, index) => [columnTemplate(columns, index), oneLine(head) || `Column ${index + 1}`]));
  const turned = name === "amount" && named && given?.replace(/^-/, "");
  const offered: Record<string, string> | undefined = named
    ? { ...named, ...(turned && named[turned] && { [`-${turned}`]: `${named[turned]} (sign reversed)` }), [NO_COLUMN]: "No column" }
    : choices;
  if (!offered)
    return <Field label={label} hint={hint ?? (column && "Column name in braces, such as {Name}")} placeholder={found[name]} value={given ?? ""} onInput={(text) => set(text || undefined)} />;
  const proposal = given === undefined && found[name];
  const options = { [FOUND]: proposal ? `Detected: ${offered[proposal] ?? oneLine(proposal)}` : named && given === undefined ? "Not detected" : "Detect automatically", ...(given && { [given]: oneLine(given) }), ...offered };
  return <Choice label={label} value={given ?? FOUND} options={options} onChange={(value) => set(value === FOUND ? undefined : value)} />;
}

/** The fields that say how a file is read. */
export function ReadingFields(props: Props) {
  const { mapping, first, purpose } = props;
  const applies = (name: string) => purpose === "import" || !optionOf(name).ofImport;
  const others = [...new Set([...Object.keys(OPTIONS), ...Object.keys(mapping)])].filter((name) => name !== SECTIONS && applies(name) && !first.includes(name));
  const fields = (names: string[]) => <div class="options">{names.map((name) => <OptionField key={name} {...props} name={name} />)}</div>;
  return (
    <>
      {first.length > 0 && fields([...new Set(first)].filter(applies))}
      <details>
        <summary>Columns and advanced options</summary>
        {fields(others)}
      </details>
    </>
  );
}
