// The fields of the refund form that say which items go back, who pays each leg, and which limits are skipped.
import { get } from "../api/calls";
import { readClasses } from "../api/lists";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { Choice } from "../parts/fields";
import { Checkbox } from "../parts/form";
import { Shown } from "../parts/shown";
import { Text } from "../parts/text";
import { amountText } from "../words/amounts";
import { matchesPattern, prefixOfPattern } from "../words/patterns";
import { KEEP, type openItemsOf, type Override, type RefundChoices, type RefundLeg, refundLegsOf } from "./refund-legs";

const LEGS_MAX = 20;
const ACCOUNTS_OF_CLASS_MAX = 100;

/** The open accounts of the classes that the chart marks with `pays_refunds`. */
async function readPayers(ledger: string, signal: AbortSignal): Promise<Schemas["Account"][]> {
  const classes = may("accounts:read") ? (await readClasses(ledger, signal)).filter(({ pays_refunds }) => pays_refunds) : [];
  const read = async ({ match }: Schemas["AccountClass"]) => {
    const page = await get("/v1/ledgers/{ledger}/accounts", { ledger, prefix: prefixOfPattern(match) || undefined, limit: 1000 }, { signal });
    return page.data.filter(({ id, status }) => status !== "closed" && matchesPattern(match, id)).slice(0, ACCOUNTS_OF_CLASS_MAX);
  };
  return (await Promise.all(classes.map(read))).flat();
}

interface Props {
  ledger: string;
  transaction: Schemas["Transaction"];
  choices: RefundChoices;
  onChange: (choices: RefundChoices) => void;
  override: Override;
  onOverride: (override: Override) => void;
}

interface ItemProps {
  items: ReturnType<typeof openItemsOf>;
  /** The names of the items that are not refunded. */
  skipped: Set<string>;
  onChange: (skipped: Set<string>) => void;
}

export function ItemChoices({ items, skipped, onChange }: ItemProps) {
  if (items.length < 2) return null;
  const toggle = (name: string, on: boolean) => onChange(new Set(on ? [...skipped].filter((other) => other !== name) : [...skipped, name]));
  return (
    <fieldset class="refund-legs">
      <legend>Items to refund</legend>
      {items.map(({ name, asset, left }) => (
        <Checkbox key={name} checked={!skipped.has(name)} onChange={(on) => toggle(name, on)}>Refund <Text>{name}</Text>, {amountText(left, asset)}</Checkbox>
      ))}
      {items.length > 3 && <button type="button" class="link" onClick={() => onChange(new Set(items.map(({ name }) => name)))}>Clear all</button>}
    </fieldset>
  );
}

export function RefundOptions({ ledger, transaction, choices, onChange, override, onOverride }: Props) {
  const payers = useRead((signal) => readPayers(ledger, signal), [ledger]);
  const legs = refundLegsOf(ledger, transaction.transfers, override);
  const changeOverride = (next: Override) => {
    // A choice for a leg that is no longer shown must not be sent.
    const keys = new Set(refundLegsOf(ledger, transaction.transfers, next).map(({ key }) => key));
    onChange(new Map([...choices].filter(([key]) => keys.has(key))));
    onOverride(next);
  };
  const optionsOf = ({ account, asset }: RefundLeg): [string, string][] => [
    ["", `${account} pays`],
    ...(legs.length > 1 ? [[KEEP, "Keep it: do not refund this leg"] as [string, string]] : []),
    ...(payers.data ?? []).filter((one) => one.asset === asset && one.id !== account).map(({ id }): [string, string] => [id, `${id} pays instead`]),
  ];
  const shown = legs.filter((leg) => optionsOf(leg).length > 1);
  return (
    <>
      {shown.length > 0 && (
        <fieldset class="refund-legs">
          <legend>Who pays each leg</legend>
          {shown.slice(0, LEGS_MAX).map((leg) => (
            <Choice
              key={leg.key}
              label={leg.asset ? `${leg.label}, ${amountText(leg.left, leg.asset)}` : leg.label}
              value={choices.get(leg.key) ?? ""}
              options={Object.fromEntries(optionsOf(leg))}
              onChange={(choice) => onChange(new Map(choices).set(leg.key, choice))}
            />
          ))}
          {shown.length > LEGS_MAX && <p class="hint">Only the first {LEGS_MAX} legs have options here. The others are refunded as usual.</p>}
        </fieldset>
      )}
      {payers.problem && <Shown read={payers} doing="Loading the accounts that can pay a refund">{() => null}</Shown>}
      {may("transfers:force") && (
        <>
          <Checkbox checked={override !== "none"} onChange={(on) => changeOverride(on ? "force" : "none")}>Skip balance and spending limits</Checkbox>
          <Checkbox checked={override === "over_refund"} onChange={(on) => changeOverride(on ? "over_refund" : "force")}>Late chargeback: allow more than is left to refund</Checkbox>
        </>
      )}
    </>
  );
}
