import { useState } from "preact/hooks";
import { type Query, setQuery } from "../frame/router";
import { Field } from "../parts/fields";
import { Form } from "../parts/form";
import { labelOf } from "../words/amounts";
import { assetOf, assetsWithCode, isRate, RATE_NAMES, type RateKind, rateKey } from "./translation";

interface Props {
  query: Query;
  /** Those of the report in each currency separately. */
  assets: string[];
  kinds: RateKind[];
  /** The names of the periods. */
  periods: string[];
  onClose: () => void;
}

export function RatesForm({ query, assets, kinds, periods, onClose }: Props) {
  const [currency, setCurrency] = useState(query.in ?? labelOf(assets[0] ?? "", assets));
  const [texts, setTexts] = useState(query);
  const target = assetOf(currency, assets);
  const meant = assetsWithCode(currency, assets);
  const fault = meant.length > 1 ? `Enter ${meant.join(" or ")}.` : "Use only letters and digits.";
  const label = (asset: string) => labelOf(asset, [...assets, target ?? ""]);
  const groups = periods.flatMap((name, period) => assets.filter((asset) => target && asset !== target).map((asset) => ({ name, period, asset, keys: kinds.map((kind) => rateKey(kind, asset, period)) })));
  const textOf = (key = "") => texts[key]?.trim() ?? "";
  // The closing rate comes first. Only the second period can go without it, and only if it has no other rate.
  const isComplete = ({ period, keys }: (typeof groups)[number]) => (period > 0 && !keys.some(textOf)) || keys.every((key, index) => isRate(textOf(key)) || (index > 0 && !textOf(key)));
  const changeCurrency = (typed: string) => {
    if (assetOf(typed, assets) !== target) setTexts({});
    setCurrency(typed);
  };
  const apply = () => {
    const stale = Object.keys(query).filter((key) => key.includes("rate.")).map((key): [string, undefined] => [key, undefined]);
    setQuery({ ...Object.fromEntries(stale), in: target, ...Object.fromEntries(groups.flatMap(({ keys }) => keys.map((key) => [key, textOf(key)]))) });
    onClose();
  };
  return (
    <div class="wide">
      <Form title="Show in one currency" button="Apply rates" mutation={{ busy: false }} onClose={onClose} onSubmit={target && groups.every(isComplete) ? apply : undefined}>
        <Field label="Report currency" value={currency} onInput={changeCurrency} maxLength={19} hint="Such as USD." wrong={currency.trim() !== "" && !target && fault} />
        {groups.map(({ name, period, asset, keys }) => (
          <fieldset key={`${period} ${asset}`} class="field-row">
            <legend>1 {label(asset)} in {label(target ?? "")}{periods.length > 1 && `, ${name}`}{period > 0 && " (leave empty to use the rates above)"}</legend>
            {kinds.map((kind, index) => {
              const key = keys[index] ?? "";
              const wrong = textOf(key) !== "" && !isRate(textOf(key)) && "Enter a number such as 1.085, with a point and no other separator.";
              return <Field key={key} label={RATE_NAMES[kind] + (index > 0 ? " (optional)" : "")} value={texts[key] ?? ""} onInput={(text) => setTexts({ ...texts, [key]: text })} wrong={wrong} />;
            })}
          </fieldset>
        ))}
        <p class="hint">
          The average rate is for revenue and expenses{kinds.includes("historical_rate") && ", and the historical rate for equity"}. The default is the closing rate. Your rates are saved only in this page's link.
        </p>
      </Form>
    </div>
  );
}
