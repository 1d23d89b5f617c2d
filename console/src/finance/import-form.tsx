import { useState } from "preact/hooks";
import { get } from "../api/calls";
import { useRead } from "../api/read";
import { may, reaches } from "../api/session";
import type { Schemas } from "../api/types";
import { Choice } from "../parts/fields";
import { Notice } from "../parts/notice";
import { oneLine } from "../parts/text";
import { type Mapping, optionsAsked, parseMapping } from "./mapping";
import { ReadingFields } from "./reading";
import type { Upload } from "./trial";

const READY = {
  adyen: "Adyen", alipay: "Alipay", braintree: "Braintree", checkout: "Checkout.com", paypal: "PayPal", revolut: "Revolut",
  sparkasse: "Sparkasse", square: "Square", stripe: "Stripe", wechat: "WeChat Pay", wise: "Wise",
};

interface Pattern extends Pick<Upload, "ready"> {
  name: string;
  mapping?: Mapping;
}

/** A closing balance belongs to one file. */
function forOtherFiles(text?: string): Mapping {
  return Object.fromEntries(Object.entries(parseMapping(text)).filter(([name]) => name !== "closing-balance"));
}

/** Earlier imports first: with their mapping a row gets the id that it had. */
async function readPatterns(ledger: string, signal: AbortSignal): Promise<Pattern[]> {
  const imports = await get("/v1/ledgers/{ledger}/imports", { ledger, limit: 20 }, { signal });
  const shared = may("ledgers:read") && reaches("*") ? (await get("/v1/mappings", { limit: 100 }, { signal })).data : [];
  const newest = <T,>(all: T[], key: (one: T) => string) => all.filter((one, index) => all.findIndex((other) => key(other) === key(one)) === index);
  const earlier = imports.data.map(({ record }) => record as Schemas["ImportRecord"]).filter(({ mapping }) => parseMapping(mapping).credit);
  return [
    ...newest(earlier, ({ mapping }) => mapping).map(({ file, mapping }) => ({ name: oneLine(`${file.replace(/.*\//, "")} (account ${parseMapping(mapping).credit})`), mapping: forOtherFiles(mapping) })),
    ...newest(shared.map(({ record }) => record as Schemas["MappingRecord"]), ({ name }) => name).map(({ name, text }) => ({ name: `Shared: ${name}`, mapping: forOtherFiles(text) })),
  ];
}

async function assetOf(ledger: string, { credit, debit }: Mapping): Promise<string | undefined> {
  const read = (id = "") => get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }).catch(() => undefined);
  return ((await read(credit?.trim())) ?? (await read(debit?.trim())))?.asset;
}

/** The user always sees a proposed amount before it is posted. The form shows it with its fee, and submitting the form confirms it. */
function firstDraft(mapping: Mapping, preview: Schemas["ImportPreview"]): Mapping {
  const { amount, fee } = preview.lacking?.includes("amount") ? parseMapping(preview.mapping) : {};
  return { ...(amount && { amount }), ...(fee && { fee }), ...mapping };
}

export function ImportForm({ ledger, upload, preview, onUpload }: { ledger: string; upload: Upload; preview: Schemas["ImportPreview"]; onUpload: (upload: Upload) => void }) {
  const [mapping, setMapping] = useState(() => firstDraft(upload.mapping, preview));
  const [ready, setReady] = useState(upload.ready);
  const [chosen, setChosen] = useState(upload.ready ? READY[upload.ready] : "");
  const [wrong, setWrong] = useState("");
  const kept = useRead((signal) => readPatterns(ledger, signal), [ledger]);
  const patterns: Pattern[] = [...(kept.data ?? []), ...Object.entries(READY).map(([key, name]) => ({ name, ready: key as keyof typeof READY }))];
  const keyOf = (pattern: Pattern, index: number) => (pattern.ready ? pattern.name : `kept ${index}`);
  const choose = (key: string) => {
    const pattern = patterns.find((one, index) => keyOf(one, index) === key);
    const accounts = Object.fromEntries(Object.entries(mapping).filter(([name]) => ["debit", "credit", "asset"].includes(name)));
    setChosen(key);
    setReady(pattern?.ready);
    setMapping(pattern ? { ...accounts, ...pattern.mapping } : firstDraft(accounts, preview));
  };
  const submit = async () => {
    if (!mapping.credit || !mapping.debit) return setWrong("Enter the account to credit and the account to debit.");
    const asset = mapping.asset ?? (await assetOf(ledger, mapping));
    if (!asset) return setWrong("Neither account was found. Check the account names, or enter an asset such as EUR/2.");
    onUpload({ ...upload, ready, mapping: { ...mapping, asset } });
  };
  const asked = optionsAsked(preview);
  const hasFees = Boolean(mapping.fee ?? parseMapping(preview.mapping).fee);
  const first = ["credit", "debit", "asset", ...("amount" in mapping ? ["amount"] : []), ...(mapping.fee ? ["fee"] : []), ...(hasFees ? ["fee-account"] : []), ...asked];
  return (
    <form class="reading" onSubmit={(event) => (event.preventDefault(), void submit())}>
      <div class="options">
        <Choice label="Saved mapping" value={chosen} onChange={choose} options={{ "": "None", ...Object.fromEntries(patterns.map((one, index) => [keyOf(one, index), one.name])) }} />
      </div>
      <ReadingFields purpose="import" mapping={mapping} onChange={setMapping} found={parseMapping(preview.mapping)} columns={preview.columns} first={first} />
      <p class="lesser">Use the same accounts and source for every file from one bank account. Otherwise, rows that were already posted are not recognised as duplicates.</p>
      {wrong && <Notice tone="bad">{wrong}</Notice>}
      <div class="actions">
        <button class="primary">Preview import</button>
      </div>
    </form>
  );
}
