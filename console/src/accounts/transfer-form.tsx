import { useState } from "preact/hooks";
import { call, request } from "../api/calls";
import type { Mutation } from "../api/mutations";
import { useRead } from "../api/read";
import { requestId } from "../api/request-id";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { AmountField, Choice, DayField, Field, typedAmount } from "../parts/fields";
import { Checkbox, dryRun, Form, ReasonField, useSettled } from "../parts/form";
import { Shown } from "../parts/shown";
import { Text } from "../parts/text";
import { approvalNeededText } from "../support/asked";
import { PaymentLink } from "../support/links";
import { isId } from "../support/question";
import { entryMetadata } from "../transactions/authors";
import { BalancePreview, readPreview } from "../transactions/balance-preview";
import { declineText } from "../transactions/decline";
import { amountText } from "../words/amounts";
import { ConcernsField, isValidConcerns } from "./concerns-field";

type Side = "debit" | "credit";

/** A bank line that has no transfer. Its `key` identifies it in every comparison of its statement. */
export interface BankLine {
  key: string;
  side: Side;
  amount: bigint;
  day: string;
  reference: string;
}

interface Props {
  ledger: string;
  account: { id: string; asset: string; normal_side: Side };
  today: string;
  /** Without it, the form posts a manual adjustment. */
  line?: BankLine;
  mutation: Mutation<Schemas["Transfer"]>;
  onClose: () => void;
}

/** Posts one transfer between this account and another one, after a preview. */
export function TransferForm({ ledger, account: { id, asset, normal_side }, today, line, mutation, onClose }: Props) {
  const [side, setSide] = useState(line?.side ?? normal_side);
  const [text, setText] = useState("");
  const [typedOther, setOther] = useState("");
  const [day, setDay] = useState(line?.day ?? today);
  const [concerns, setConcerns] = useState("");
  const [reason, setReason] = useState(line?.reference ?? "");
  const [force, setForce] = useState(false);
  const other = typedOther.trim();
  const amount = line?.amount ?? typedAmount(text, asset);
  const [debit_account, credit_account] = side === "debit" ? [id, other] : [other, id];
  const fields = amount && isId(other) && other !== id && isValidConcerns(concerns)
    ? { debit_account, credit_account, amount: String(amount), effective_date: day, code: line ? "bank_line" : "adjustment", ...(concerns && { concerns }), ...(force && { force }) }
    : undefined;

  const reference = reason.trim() || undefined;
  // A bank line is booked once, whatever is entered. The same adjustment on the same day is posted once.
  const parts = line ? [id, line.key] : [debit_account, credit_account, String(amount), day, reference ?? "", ...(concerns ? [concerns] : [])];
  const findId = () => requestId(ledger, line ? "bank" : "adjustment", ...parts);
  const asked = JSON.stringify([fields, parts]);
  const isSettled = useSettled(asked) === asked && (fields ?? line) !== undefined;
  const trial = useRead(async (signal) => {
    if (!isSettled) return undefined;
    const found = await findId();
    if (!found.isNew) return { earlier: found.id };
    if (!fields) return undefined;
    const run = await dryRun(call("post", "/v1/ledgers/{ledger}/transfers", { ledger, dry_run: true }, { id: `trial-${crypto.randomUUID()}`, ...fields }, { signal }));
    return run.declined ? { declined: run.declined } : { waits: run.result.approval_needed, preview: await readPreview(signal, ledger, [run.result]) };
  }, [asked, isSettled]);

  const what = `${line ? "Book" : "Post"} ${amount ? amountText(amount, asset) : "adjustment"}`;
  const send = (sent: NonNullable<typeof fields>) =>
    mutation.run(async () => {
      const body = { id: (await findId()).id, ...sent, reference };
      // Other metadata starts a new approval. The id must stay, or a colleague could post the same transfer under the old one.
      const post = (declined?: string) =>
        request("post", "/v1/ledgers/{ledger}/transfers", { ledger }, { ...body, metadata: entryMetadata(force, declined) });
      return { what, whether: "money moved", request: post(), afterDecline: post };
    });
  const directions = normal_side === "credit" ? { credit: "Increase the balance (credit)", debit: "Decrease the balance (debit)" } : { debit: "Increase the balance (debit)", credit: "Decrease the balance (credit)" };
  const wrong = other === id ? "Enter a different account." : other !== "" && !isId(other) && "An account name has only letters, digits and . : @ _ -";
  const isReady = fields && trial.data?.preview && (line ?? reference);
  return (
    <Form title={line ? "Book this bank line" : "Manual adjustment"} button={trial.data?.waits ? `Request approval: ${what}` : what} mutation={mutation} onClose={onClose} onSubmit={isReady ? () => send(fields) : undefined}>
      {line ? (
        <p>This {side}s <Text>{id}</Text> with {amountText(line.amount, asset)}.</p>
      ) : (
        <>
          <Choice label="Direction" value={side} options={directions} onChange={setSide} />
          <AmountField label="Amount" asset={asset} value={text} onInput={setText} wrong={amount === 0n && "Enter an amount greater than zero."} readOnly={mutation.busy} />
        </>
      )}
      <Field label={side === "debit" ? "Account to credit" : "Account to debit"} value={typedOther} onInput={setOther} maxLength={128} wrong={wrong} hint="The full name of the other account." readOnly={mutation.busy} />
      <DayField label="Effective date" value={day} onChange={setDay} />
      <ConcernsField value={concerns} onInput={setConcerns} readOnly={mutation.busy} />
      <ReasonField label={line ? "Reference" : "Reason (required)"} value={reason} onInput={setReason} readOnly={mutation.busy} />
      {may("transfers:force") && <Checkbox checked={force} onChange={setForce}>Skip balance and spending limits</Checkbox>}
      <div class="preview" aria-live="polite">
        {isSettled && (
          <Shown read={trial} doing="Checking the request">
            {(said) => {
              if (said?.preview) return <><BalancePreview preview={said.preview} />{said.waits && <p>{approvalNeededText(said.waits, ledger)}</p>}</>;
              if (said?.declined) return <span class="bad">This request would be declined. {declineText(said.declined)}</span>;
              const next = line ? "It is matched when you compare a statement that includes the transfer's date." : "To post a second one, change the reason.";
              return said?.earlier && <span class="wait">This was <PaymentLink ledger={ledger} id={said.earlier}>already booked</PaymentLink>. {next}</span>;
            }}
          </Shown>
        )}
      </div>
    </Form>
  );
}
