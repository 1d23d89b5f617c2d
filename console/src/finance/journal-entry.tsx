// A manual journal entry of several lines, which is booked as one transaction.
import { useState } from "preact/hooks";
import { ConcernsField, isValidConcerns } from "../accounts/concerns-field";
import { call, get, request } from "../api/calls";
import { type Mutation, useMutation } from "../api/mutations";
import { absent } from "../api/problem";
import { useRead } from "../api/read";
import { requestId } from "../api/request-id";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { Amount } from "../parts/amount";
import { AmountField, Choice, DayField, Field, typedAmount } from "../parts/fields";
import { Checkbox, dryRun, Form, ReasonField, useOpenForm, useSettled } from "../parts/form";
import { Headline } from "../parts/headline";
import { MutationStatus } from "../parts/mutation-status";
import { Shown } from "../parts/shown";
import { approvalNeededText } from "../support/asked";
import { TransactionLink } from "../support/links";
import { isId } from "../support/question";
import { entryMetadata } from "../transactions/authors";
import { BalancePreview, readPreview } from "../transactions/balance-preview";
import { declineText } from "../transactions/decline";
import { businessDay } from "../words/days";
import { type EntryLine, legsOf, sumsOf } from "./entry-lines";

const ROUTE = "/v1/ledgers/{ledger}/transactions";
const LINES_MAX = 20;

interface Row {
  key: number;
  account: string;
  side: EntryLine["side"];
  text: string;
}

/** By account, its asset, or null if the account does not exist. An account that is still being read is missing. */
type Assets = Map<string, string | null>;

function useAssets(ledger: string, rows: Row[]): { assets: Assets; read: ReturnType<typeof useRead<void>> } {
  const [assets] = useState<Assets>(new Map());
  const names = useSettled(rows.map(({ account }) => account.trim()).filter(isId).join(" "));
  const read = useRead(async (signal) => {
    const unread = (names ? names.split(" ") : []).filter((id) => !assets.get(id));
    await Promise.all(unread.map(async (id) => assets.set(id, (await get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, { signal }).catch(absent))?.asset ?? null)));
  }, [ledger, names]);
  return { assets, read };
}

function faultOf(row: Row, rows: Row[], assets: Assets): string | false {
  const id = row.account.trim();
  if (id === "") return row.text.trim() !== "" && "Enter an account.";
  if (!isId(id)) return "An account name has only letters, digits and . : @ _ -";
  if (rows.find(({ account }) => account.trim() === id) !== row) return "This account is already on another line.";
  return assets.get(id) === null && "Account not found.";
}

function lineOf(row: Row, rows: Row[], assets: Assets): EntryLine | undefined {
  const account = row.account.trim();
  const asset = assets.get(account);
  const amount = asset ? typedAmount(row.text, asset) : undefined;
  return asset && amount && !faultOf(row, rows, assets) ? { account, asset, side: row.side, amount } : undefined;
}

function Lines({ rows, assets, readOnly, onChange }: { rows: Row[]; assets: Assets; readOnly: boolean; onChange: (rows: Row[]) => void }) {
  const change = (row: Row, changes: Partial<Row>) => onChange(rows.map((one) => (one === row ? { ...row, ...changes } : one)));
  const add = () => onChange([...rows, { key: Math.max(...rows.map(({ key }) => key)) + 1, account: "", side: "credit", text: "" }]);
  return (
    <>
      {rows.map((row, index) => {
        const asset = assets.get(row.account.trim());
        const amount = { label: "Amount", value: row.text, onInput: (text: string) => change(row, { text }), readOnly };
        return (
          <fieldset key={row.key} class="field-row">
            <legend>Line {index + 1}</legend>
            <Field label="Account" value={row.account} onInput={(account) => change(row, { account })} maxLength={128} wrong={faultOf(row, rows, assets)} readOnly={readOnly} />
            <Choice label="Side" value={row.side} options={{ debit: "Debit", credit: "Credit" }} onChange={(side) => change(row, { side })} />
            <AmountField {...amount} asset={asset ?? undefined} wrong={asset && typedAmount(row.text, asset) === 0n && "Enter an amount greater than zero."} />
            {rows.length > 2 && !readOnly && <button type="button" class="link" onClick={() => onChange(rows.filter((one) => one !== row))}>Remove<span class="spoken"> line {index + 1}</span></button>}
          </fieldset>
        );
      })}
      {rows.length < LINES_MAX && !readOnly && <p><button type="button" onClick={add}>Add a line</button></p>}
    </>
  );
}

function Sums({ lines }: { lines: EntryLine[] }) {
  return (
    <div aria-live="polite">
      {sumsOf(lines).map(({ asset, debits, credits }) => (
        <p key={asset} class={debits === credits ? undefined : "wait"}>
          Debits are <Amount of={debits} asset={asset} />, and credits are <Amount of={credits} asset={asset} />.
          {debits !== credits && <> They differ by <Amount of={debits > credits ? debits - credits : credits - debits} asset={asset} />.</>}
        </p>
      ))}
    </div>
  );
}

function EntryForm({ ledger, today, mutation, onClose }: { ledger: string; today: string; mutation: Mutation<unknown>; onClose: () => void }) {
  const [rows, setRows] = useState<Row[]>([{ key: 0, account: "", side: "debit", text: "" }, { key: 1, account: "", side: "credit", text: "" }]);
  const [day, setDay] = useState(today);
  const [concerns, setConcerns] = useState("");
  const [code, setCode] = useState("adjustment");
  const [reason, setReason] = useState("");
  const [force, setForce] = useState(false);
  const { assets, read } = useAssets(ledger, rows);
  const filled = rows.filter(({ account, text }) => (account + text).trim() !== "");
  const lines = filled.flatMap((row) => lineOf(row, rows, assets) ?? []);
  const legs = lines.length === filled.length && isValidConcerns(concerns) ? legsOf(lines) : undefined;
  const reference = reason.trim() || undefined;
  // The API takes `concerns` and `force` on each leg.
  const fields = legs && { effective_date: day, code: code.trim() || undefined, reference, transfers: legs.map((leg) => ({ ...leg, ...(concerns && { concerns }), ...(force && { force }) })) };

  const findId = () => requestId(ledger, "entry", JSON.stringify(legs), day, concerns, code.trim(), reference ?? "");
  const asked = JSON.stringify(fields);
  const isSettled = useSettled(asked) === asked && fields !== undefined;
  const trial = useRead(async (signal) => {
    if (!isSettled) return undefined;
    const found = await findId();
    if (!found.isNew) return { earlier: found.id };
    const run = await dryRun(call("post", ROUTE, { ledger, dry_run: true }, { id: `trial-${crypto.randomUUID()}`, ...fields }, { signal }));
    return run.declined ? { declined: run.declined } : { waits: run.result.approval_needed, preview: await readPreview(signal, ledger, run.result.transfers) };
  }, [asked, isSettled]);

  const what = "Post the journal entry";
  const send = (sent: NonNullable<typeof fields>) =>
    mutation.run(async () => {
      const { id } = await findId();
      // Other metadata starts a new approval. The id must stay, or a colleague could post the same entry under the old one.
      const post = (declined?: string) => request("post", ROUTE, { ledger }, { id, ...sent, metadata: entryMetadata(force, declined) });
      return { what, whether: "money moved", request: post(), afterDecline: post };
    });
  return (
    <div class="wide">
      <Form title="New journal entry" button={trial.data?.waits ? `Request approval: ${what}` : what} mutation={mutation} onClose={onClose} onSubmit={fields && reference && trial.data?.preview ? () => send(fields) : undefined}>
        <Lines rows={rows} assets={assets} readOnly={mutation.busy} onChange={setRows} />
        {read.problem && <Shown read={read} doing="Loading the accounts">{() => null}</Shown>}
        <Sums lines={lines} />
        <DayField label="Effective date" value={day} onChange={setDay} />
        <ConcernsField value={concerns} onInput={setConcerns} readOnly={mutation.busy} />
        <Field label="Code" value={code} onInput={setCode} maxLength={64} hint="To close a year, use the closing code of the chart of accounts." readOnly={mutation.busy} />
        <ReasonField label="Reason (required)" value={reason} onInput={setReason} readOnly={mutation.busy} />
        {may("transfers:force") && <Checkbox checked={force} onChange={setForce}>Skip balance and spending limits</Checkbox>}
        <div class="preview" aria-live="polite">
          {isSettled && (
            <Shown read={trial} doing="Checking the request">
              {(said) => {
                if (said?.preview) return <><BalancePreview preview={said.preview} />{said.waits && <p>{approvalNeededText(said.waits, ledger)}</p>}</>;
                if (said?.declined) return <span class="bad">This request would be declined. {declineText(said.declined)}</span>;
                return said?.earlier && <span class="wait">This was <TransactionLink ledger={ledger} id={said.earlier}>already booked</TransactionLink>. To post a second one, change the reason.</span>;
              }}
            </Shown>
          )}
        </div>
      </Form>
    </div>
  );
}

export default function JournalEntry({ ledger, rules }: PageProps) {
  const mutation = useMutation<Schemas["Transaction"]>("journal entry", ledger);
  const [isOpen, show] = useOpenForm<true>(mutation);
  return (
    <>
      <Headline title={`Post a journal entry in ${ledger}`}>All lines are booked together, or none is. Debits must equal credits in each currency.</Headline>
      {isOpen ? (
        <EntryForm key={ledger} ledger={ledger} today={businessDay(rules)} mutation={mutation} onClose={() => show()} />
      ) : (
        <div class="actions"><button type="button" class="primary" aria-disabled={mutation.busy} onClick={() => show(true)}>New journal entry …</button></div>
      )}
      <MutationStatus mutation={mutation} done={({ id }) => <>The <TransactionLink ledger={ledger} id={id}>journal entry</TransactionLink> was posted.</>} failed={declineText} />
    </>
  );
}
