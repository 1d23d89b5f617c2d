// Shows and corrects the annotations of a booked transaction.
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { type Mutation, useMutation } from "../api/mutations";
import { absent, asProblem, type Problem } from "../api/problem";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import { href } from "../frame/router";
import { Field } from "../parts/fields";
import { Form, useOpenForm } from "../parts/form";
import { MutationStatus } from "../parts/mutation-status";
import { Shown } from "../parts/shown";
import { Facts } from "../parts/table";
import { Text } from "../parts/text";
import { fieldOf } from "../support/question";
import { counted } from "../words/amounts";
import { problemText } from "../words/problems";
import { type AnnotationRow, faultOf, patchOf, rowsOf, valueText } from "./annotation-patch";
import { recordedAuthor } from "./authors";

const ROUTE = "/v1/ledgers/{ledger}/transactions/{id}/annotations";
const NEW_ROW: AnnotationRow = { name: "", text: "", isStored: false };

type Current = Schemas["TransactionAnnotations"];

interface FormProps {
  ledger: string;
  /** As it was when the form was opened. Its version keeps this form from overwriting a colleague's change. */
  current: Current;
  mutation: Mutation<unknown>;
  onClose: () => void;
}

function AnnotationForm({ ledger, current: { transaction_id: id, version, annotations: before = {} }, mutation, onClose }: FormProps) {
  const [rows, setRows] = useState(Object.keys(before).length > 0 ? rowsOf(before) : [NEW_ROW]);
  const change = (row: AnnotationRow, changes: Partial<AnnotationRow>) => setRows(rows.map((one) => (one === row ? { ...row, ...changes } : one)));
  const annotations = patchOf(before, rows);
  const isReady = Object.keys(annotations).length > 0 && !rows.some((row) => faultOf(row, rows));
  const save = () =>
    mutation.run({ what: `Change the annotations of ${id}`, whether: "the annotations were changed", request: request("patch", ROUTE, { ledger, id }, { annotations }, { "If-Match": `"${version}"` }) });
  return (
    <Form title="Edit annotations" button="Save annotations" mutation={mutation} onClose={onClose} onSubmit={isReady ? save : undefined}>
      {rows.map((row, index) => (
        <div key={index} class="field-row">
          <Field label={`Name ${index + 1}`} value={row.name} onInput={(name) => change(row, { name })} wrong={faultOf(row, rows)} readOnly={row.isStored || mutation.busy} />
          <Field label={`Value ${index + 1}`} value={row.text} onInput={(text) => change(row, { text })} readOnly={mutation.busy} />
          {!mutation.busy && <button type="button" class="link" onClick={() => setRows(rows.filter((one) => one !== row))}>Remove<span class="spoken"> annotation {index + 1}</span></button>}
        </div>
      ))}
      {!mutation.busy && <p><button type="button" onClick={() => setRows([...rows, { ...NEW_ROW }])}>Add an annotation</button></p>}
      <p class="hint">No money moves, and the metadata stays as it is. Earlier values are stored permanently, so do not include names or addresses.</p>
    </Form>
  );
}

function failureText(problem: Problem): string {
  return problem.code === "precondition_failed" ? "Somebody else changed the annotations first, so yours were not saved. Review the current values, and edit them again." : problemText(problem);
}

function Value({ ledger, name, value }: { ledger: string; name: string; value: unknown }) {
  const q = `${name}=${valueText(value)}`;
  const isSearchable = typeof value !== "object" && may("accounts:read") && q.length <= 255 && fieldOf(q.trim())?.value === valueText(value);
  return isSearchable ? <a href={href(ledger, "search", "", { q })}><Text>{valueText(value)}</Text></a> : <Text>{valueText(value)}</Text>;
}

export default function Annotations({ ledger, id }: { ledger: string; id: string }) {
  const mutation = useMutation<Current>("annotations", ledger, id);
  const [form, show] = useOpenForm<Current>(mutation);
  const read = useRead((signal) => get(ROUTE, { ledger, id }, { signal }).catch((thrown) => (asProblem(thrown).code === "upgrade_unfinished" ? undefined : absent(thrown))), [ledger, id]);
  const details = (current: Current) => {
    const fields = Object.entries(current.annotations ?? {});
    return (
      <>
        <h2>Annotations</h2>
        <Facts rows={fields.map(([name, value]): [VNode, VNode] => [<Text>{name}</Text>, <Value ledger={ledger} name={name} value={value} />])} />
        <div class="actions">
          {may("transfers:annotate") && <button type="button" class="no-print" aria-expanded={Boolean(form)} aria-disabled={mutation.busy} onClick={() => show(current)}>Edit annotations …</button>}
          <span class="lesser">
            {fields.length === 0 && "None. "}
            {current.version > 0 && <>Changed {counted(current.version, "time")}{current.author && <>, last by {recordedAuthor(current)}</>}.</>}
          </span>
        </div>
      </>
    );
  };
  return (
    <>
      <Shown read={read} doing="Loading annotations">{(current) => current && (current.version > 0 || may("transfers:annotate")) && details(current)}</Shown>
      {form && <AnnotationForm key={form.version} ledger={ledger} current={form} mutation={mutation} onClose={() => show()} />}
      <MutationStatus mutation={mutation} done={() => "The annotations were saved."} failed={failureText} />
    </>
  );
}
