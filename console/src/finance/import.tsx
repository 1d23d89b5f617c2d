import { useState } from "preact/hooks";
import { get, request } from "../api/calls";
import { Cell, useCell } from "../api/cell";
import { readClasses } from "../api/lists";
import { useMutation } from "../api/mutations";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { arrival } from "../frame/router";
import { Download } from "../parts/buttons";
import { MutationStatus } from "../parts/mutation-status";
import { Choice } from "../parts/fields";
import { Headline } from "../parts/headline";
import { Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Pager, Table } from "../parts/table";
import { Text } from "../parts/text";
import { codeOf, counted, countText } from "../words/amounts";
import { timeText, zoneText } from "../words/days";
import { matchesPattern } from "../words/patterns";
import { problemText } from "../words/problems";
import { ImportForm } from "./import-form";
import { Rows, Sums } from "./import-rows";
import { inWords, optionOf, parseMapping } from "./mapping";
import { FileDrop, once } from "./parts";
import { importKeyOf, notePosting, postFile, type Posting, postings } from "./posting";
import { type Fate, idsHaveShifted, type ImportPlan, rejectsFile, type Trial, tryFile, type Upload } from "./trial";

/** By caller and ledger, the file that is being looked at; it waits while the person looks at a payment. */
const uploads = new Cell<Record<string, (Upload & { number: number }) | undefined>>({});

const LIMITS = { none: "No limit", debits_must_not_exceed_credits: "Debits cannot exceed credits", credits_must_not_exceed_debits: "Credits cannot exceed debits" };
const NAMES_SHOWN = 8;

function Earlier({ ledger, zone, cursor }: { ledger: string; zone: string; cursor?: string }) {
  const read = useRead((signal) => get("/v1/ledgers/{ledger}/imports", { ledger, cursor, limit: 20 }, { signal }), [ledger, cursor]);
  // A report is whatever its program said.
  const count = (value: unknown) => (typeof value === "number" ? countText(value) : "Not reported");
  return (
    <Shown read={read} doing="Loading import history">
      {(page) => (
        <div class="summary">
          <Table
            caption={<>Import history <span class="lesser">times in {zoneText(zone)}</span></>}
            rows={page.data}
            columns={[
              { head: "Date", cell: ({ kept_at }) => timeText(kept_at, zone) },
              { head: "File", cell: ({ record }) => <Text>{String(record.file)}</Text> },
              { head: "Imported by", cell: ({ who }) => <Text>{who}</Text> },
              { head: "Rows", numeric: true, cell: ({ record }) => count(record.rows) },
              { head: "Posted", numeric: true, cell: ({ record }) => count(record.accepted) },
              { head: "Rejected", numeric: true, cell: ({ record }) => count(record.refused) },
            ]}
          />
          <Pager page={page} />
        </div>
      )}
    </Shown>
  );
}

function Progress({ importKey, posting }: { importKey: string; posting: Posting }) {
  const { file, total, posted, declined, unknown, problem, state } = posting;
  return (
    <>
      <Headline about={<Text>{file}</Text>} title={`Posting ${counted(total, "payment")} …`}>
        Keep this tab open. If you close it, upload the same file again to continue. No payment is posted twice.
      </Headline>
      <progress aria-label="Payments with a known outcome" max={total} value={posted + declined} />
      <p role="status">{countText(posted)} of {countText(total)} confirmed as posted{declined > 0 && `, ${countText(declined)} declined`}.</p>
      {problem && (
        <Notice tone="wait" urgent>
          {unknown > 0 && <strong>Outcome unknown. Checking whether money moved for {counted(unknown, "row")}. </strong>}
          {problemText(problem)} Retrying automatically.
        </Notice>
      )}
      <div class="actions">
        <button type="button" aria-disabled={state === "stopping"} onClick={once(() => notePosting(importKey, { ...posting, state: "stopping" }))}>Stop posting</button>
      </div>
    </>
  );
}

/** What a posting that has ended did not get done. */
function Aftermath({ posting: { total, posted, declined, unknown, feesDeclined, problem } }: { posting: Posting }) {
  const unsent = total - posted - declined - unknown;
  if (posted === total && feesDeclined === 0 && !problem) return null;
  return (
    <Notice tone={unknown > 0 ? "wait" : "bad"} urgent>
      {unknown > 0 && <strong>Outcome unknown. Unable to confirm whether money moved for {counted(unknown, "row")}. </strong>}
      {declined > 0 && `The ledger declined ${counted(declined, "row")} that passed the preview. `}
      {feesDeclined > 0 && `${counted(feesDeclined, "payment was posted without its fee", "payments were posted without their fees")}. `}
      {unsent > 0 && `${counted(unsent, "row was", "rows were")} not sent. `}
      {posted + declined === total && problem && "Unable to save the import report. "}
      {problem && problemText(problem)} The table shows the current status of each row. You can post again without creating duplicates.
    </Notice>
  );
}

function Missing({ ledger, accounts, asset }: { ledger: string; accounts: string[]; asset: string }) {
  const mutation = useMutation<{ data: Schemas["OpenedItem"][] }>("open accounts", ledger);
  const [limit, setLimit] = useState<keyof typeof LIMITS>("none");
  const what = `Create ${counted(accounts.length, "account")} in ${codeOf(asset)}`;
  const open = () =>
    mutation.run(async () => {
      const classes = await readClasses(ledger);
      const settingsOf = (id: string) => ({ id, limit, ...classes.find(({ match }) => matchesPattern(match, id))?.require, asset });
      return { what, whether: "the accounts were created", request: request("post", "/v1/ledgers/{ledger}/accounts/batch", { ledger }, { accounts: accounts.map(settingsOf) }) };
    });
  return (
    <>
      <MutationStatus mutation={mutation} done={({ data }) => `${counted(data.filter(({ status }) => status === "opened" || status === "exists").length, "account is", "accounts are")} ready to use.`} />
      {accounts.length > 0 && (
        <Notice tone="wait">
          <strong>Accounts not found in {ledger}:</strong> <Text>{accounts.slice(0, NAMES_SHOWN).join(", ")}</Text>
          {accounts.length > NAMES_SHOWN && ` and ${countText(accounts.length - NAMES_SHOWN)} more`}.
          {may("accounts:open") && (
            <div class="filters">
              <Choice label="Balance limit" value={limit} options={LIMITS} onChange={setLimit} />
              <button type="button" aria-disabled={mutation.busy} onClick={open}>{what}</button>
              <span class="lesser">If an account's class requires a limit, that one is used.</span>
            </div>
          )}
        </Notice>
      )}
    </>
  );
}

interface StepProps {
  ledger: string;
  upload: Upload;
  trial: Trial;
  onUpload: (upload: Upload) => void;
}

function TakeDoubtful({ upload, onUpload, children }: Pick<StepProps, "upload" | "onUpload"> & { children: string }) {
  return (
    <label class="check">
      <input type="checkbox" checked={upload.takesDoubtful} onChange={(event) => onUpload({ ...upload, takesDoubtful: event.currentTarget.checked })} />
      {children}
    </label>
  );
}

const About = ({ ledger, upload }: StepProps) => <><Text>{upload.file.name}</Text> into {ledger}</>;
const Findings = ({ trial }: StepProps) => <>{trial.preview.findings?.map((finding) => <Notice tone="wait"><Text>{finding}</Text></Notice>)}</>;

function Question(props: StepProps) {
  const { status, why = "", lacking = [] } = props.trial.preview;
  const unreadable = status === "unreadable";
  const needsAccounts = !unreadable && lacking.length > 0;
  const cause = inWords(why.startsWith(`${props.upload.file.name}: `) ? why.slice(props.upload.file.name.length + 2) : why);
  const title = unreadable ? "This file cannot be imported." : needsAccounts ? "Choose the accounts and amount column." : "More information is needed to read this file.";
  return (
    <>
      <Headline about={<About {...props} />} tone={unreadable ? "bad" : undefined} title={`Nothing has been posted. ${title}`}>
        {needsAccounts ? "A negative amount swaps the debit and credit accounts. You can review every row before it is posted." : <Text>{cause.charAt(0).toUpperCase() + cause.slice(1)}</Text>}
      </Headline>
      <Findings {...props} />
      {props.trial.preview.asked_options?.includes("take-doubtful") && <TakeDoubtful {...props}>Import anyway, including possible duplicates</TakeDoubtful>}
      {unreadable ? (
        <details>
          <summary>Change file settings</summary>
          <ImportForm {...props} preview={props.trial.preview} />
        </details>
      ) : (
        <ImportForm {...props} preview={props.trial.preview} />
      )}
    </>
  );
}

function readAs({ preview }: Trial): string {
  const mapping = parseMapping(preview.mapping);
  const said = (name: string) => mapping[name] && `${optionOf(name).label.toLowerCase()} from ${mapping[name].replaceAll("{", "“").replaceAll("}", "”")}`;
  const order = optionOf("date-order").choices?.[mapping["date-order"] ?? ""]?.toLowerCase();
  return [said("amount"), said("fee"), said("date"), mapping.decimal && `decimal ${mapping.decimal}`, order].filter(Boolean).join(", ");
}

/** With rows in doubt, "0 were posted" would be more than is known. */
function postedText({ posted, unknown }: Posting): string {
  if (unknown === 0) return `${counted(posted, "payment was", "payments were")} posted.`;
  return `${posted > 0 ? `At least ${counted(posted, "payment was", "payments were")} posted. ` : ""}The outcome of ${counted(unknown, "payment")} is unknown.`;
}

function Preview({ plan, posting, ...props }: StepProps & { plan: ImportPlan; posting?: Posting }) {
  const { ledger, upload, trial } = props;
  const [changing, setChanging] = useState(false);
  const of = (...fates: Fate[]) => trial.rows.filter(({ fate }) => fates.includes(fate));
  const [fresh, here, doubtful, rejects] = [of("new").length, of("here").length, of("doubt").length, of("refused", "doubt")];
  const shifted = idsHaveShifted(plan, trial.rows);
  const can = shifted ? "The row IDs have shifted." : fresh > 0 ? `${counted(fresh, "payment is", "payments are")} ready to post.` : "No rows are ready to post.";
  const title = posting
    ? `${postedText(posting)}${fresh > 0 ? ` ${countText(fresh)} more can be posted.` : ""}`
    : here > 0 && fresh + rejects.length === 0
      ? "All payments in this file were already posted."
      : `Nothing ${here > 0 || trial.rows.some(({ paid }) => paid) ? "new " : ""}has been posted yet. ${can}`;
  const parts: [number, string][] = [[fresh, "new"], [here, posting ? "posted" : "already posted"], [of("refused").length, "rejected"], [doubtful, doubtful === 1 ? "possible duplicate" : "possible duplicates"], [of("skipped").length, "skipped"]];
  const post = () => {
    arrival.headline = true;
    void postFile(ledger, upload.file.name, trial, plan).then(() => (arrival.headline = true));
  };
  return (
    <>
      <Headline about={<About {...props} />} title={title}>
        {counted(trial.rows.length, "row")}: {parts.flatMap(([count, words]) => (count > 0 ? `${countText(count)} ${words}` : [])).join(", ") || "none"}.
      </Headline>
      {posting && <Aftermath posting={posting} />}
      <p class="lesser">
        Mapping: <Text>{readAs(trial)}</Text>.{" "}
        <button type="button" class="link" aria-expanded={changing} onClick={() => setChanging(!changing)}>Edit mapping</button>
      </p>
      {changing && (
        <>
          <ul class="lines lesser">{trial.preview.reading?.map((line) => <li><Text>{inWords(line)}</Text></li>)}</ul>
          <ImportForm {...props} preview={trial.preview} />
        </>
      )}
      {!changing && trial.preview.reading?.filter((line) => line.includes("--")).map((line) => <Notice><Text>{inWords(line)}</Text></Notice>)}
      <Findings {...props} />
      {shifted && <Notice tone="bad">The IDs are based on row numbers, and one already belongs to a different payment. Posting this file would repeat earlier payments. Remove the rows that were already imported, and stop using row numbers as IDs.</Notice>}
      <Missing ledger={ledger} accounts={trial.missing} asset={plan.asset} />
      {(doubtful > 0 || upload.takesDoubtful) && <TakeDoubtful {...props}>Post possible duplicates as new payments, even though they may already be posted</TakeDoubtful>}
      <div class="actions">
        {fresh > 0 && !shifted && !changing && <button type="button" class="primary next" onClick={once(post)}>Post {counted(fresh, "payment")}</button>}
        {rejects.length > 0 && (
          <Download name={`${upload.file.name.replace(/\.\w+$/, "")}-rejects.csv`} file={() => rejectsFile(plan, rejects)}>
            Download {counted(rejects.length, "row")} to fix
          </Download>
        )}
      </div>
      <Sums rows={trial.rows} asset={plan.asset} />
      <Rows ledger={ledger} rows={trial.rows} asset={plan.asset} />
    </>
  );
}

function Tried({ number, posting, ...props }: Omit<StepProps, "trial"> & { number: number; posting?: Posting }) {
  const read = useRead((signal) => tryFile(props.ledger, props.upload, signal), [props.ledger, number]);
  return (
    <>
      {posting && !read.at && <p role="status">{counted(posting.posted, "payment is", "payments are")} confirmed as posted.</p>}
      {posting && !read.data?.preview.plan && <Aftermath posting={posting} />}
      <Shown read={read} doing="Checking the file against the ledger" whole afterChange={Boolean(posting)}>
        {(trial) => (trial.preview.plan ? <Preview {...props} trial={trial} plan={trial.preview.plan} posting={posting} /> : <Question {...props} trial={trial} />)}
      </Shown>
      {read.problem && !read.problem.passes && <ImportForm {...props} preview={{ status: "asks" }} />}
    </>
  );
}

export default function Import({ ledger, zone, query }: PageProps) {
  const importKey = importKeyOf(ledger);
  const upload = useCell(uploads)[importKey];
  const posting = useCell(postings)[importKey];
  const onUpload = (next: Upload) => {
    arrival.headline = true;
    notePosting(importKey, undefined);
    uploads.set({ ...uploads.value, [importKey]: { ...next, number: (uploads.value[importKey]?.number ?? 0) + 1 } });
  };
  // Rejects come back under the mapping of their file; any other file may be another account's.
  const onFile = (file: File) => {
    const same = upload && /-rejects\b/.test(file.name);
    onUpload({ file, mapping: same ? upload.mapping : {}, ready: same ? upload.ready : undefined, takesDoubtful: false });
  };
  if (posting && posting.state !== "ended") return <Progress importKey={importKey} posting={posting} />;
  if (!upload)
    return (
      <>
        <Headline title="Import payments">You can review every row before it is posted. Rows that were already posted are skipped.</Headline>
        <FileDrop onFile={onFile}>CSV, Excel, camt, MT940, OFX or BAI2, as exported by your bank. Up to 20&#8239;000 rows and 8 MiB.</FileDrop>
        <Earlier ledger={ledger} zone={zone} cursor={query.cursor} />
      </>
    );
  return (
    <>
      <p class="aside"><FileDrop small onFile={onFile} /></p>
      <Tried key={`${upload.number} ${posting?.begun}`} ledger={ledger} upload={upload} number={upload.number} posting={posting} onUpload={onUpload} />
    </>
  );
}
