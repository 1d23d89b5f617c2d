import { useState } from "preact/hooks";
import { get } from "../api/calls";
import { useRead } from "../api/read";
import { may } from "../api/session";
import type { Schemas } from "../api/types";
import type { PageProps } from "../frame/page";
import { href } from "../frame/router";
import { Headline } from "../parts/headline";
import { Badge, Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { Text } from "../parts/text";
import { addDays, timeText, zoneText } from "../words/days";
import { inWords, optionsAsked } from "./mapping";
import { FileDrop } from "./parts";
import { type Comparison, CompareForm, comparisonOf, readEndedJob } from "./reconcile-form";
import { type LedgerBalances, Result } from "./reconcile-result";

const STATES = { waiting: "Queued", running: "In progress", done: "Completed", failed: "Failed" };

function Earlier({ ledger, zone }: { ledger: string; zone: string }) {
  const read = useRead((signal) => get("/v1/audit/reconciliations", {}, { signal }), []);
  return (
    <Shown read={read} doing="Loading reconciliation history">
      {({ data }) => (
        <div class="summary">
          <Table
            caption={<>Reconciliation history <span class="lesser">all ledgers, times in {zoneText(zone)}</span></>}
            rows={data}
            empty="No reconciliations yet."
            columns={[
              { head: "Statement", cell: ({ id }) => <a href={href(ledger, "reconcile", id)}>{id}</a> },
              { head: "Date", cell: ({ created_at }) => timeText(created_at, zone) },
              { head: "Status", cell: ({ status }) => <Badge tone={status === "failed" ? "bad" : undefined}>{STATES[status]}</Badge> },
            ]}
          />
        </div>
      )}
    </Shown>
  );
}

function Start({ ledger, zone, rules, query }: PageProps) {
  const [file, setFile] = useState<File>();
  const { account = "", replaces } = query;
  const first = (chosen: File): Comparison => ({ ledger, file: chosen, account, replaces, zone: rules?.time_zone, mapping: {} });
  return (
    <>
      {file && <p class="aside"><FileDrop small onFile={setFile} /></p>}
      {file ? (
        <Headline about={<Text>{file.name}</Text>} title="Choose the account for this statement">Reconciliation does not move money.</Headline>
      ) : (
        <Headline title="Reconcile a bank statement">
          {may("audit:run") ? "Compare a bank statement with a ledger account, line by line. No money moves." : "You can view reconciliations, but you do not have permission to run or edit them."}
        </Headline>
      )}
      {replaces && <Notice>This file replaces the file of <a href={href(ledger, "reconcile", replaces)}><Text>{replaces}</Text></a>, which will be withdrawn.</Notice>}
      {file && <CompareForm key={replaces} first={first(file)} />}
      {!file && may("audit:run") && <FileDrop onFile={setFile}>CSV, Excel, camt, MT940, OFX or BAI2, as exported by your bank. Up to 200&#8239;000 lines and 64 MiB.</FileDrop>}
      {!file && <p><a href={href(ledger, "reconcile-settings", account)}>Settings and matching rules</a></p>}
      <Earlier ledger={ledger} zone={zone} />
    </>
  );
}

async function readLedgerBalances({ ledger, account: id, first_day, last_day, opening_balance, closing_balance }: Schemas["ReconciliationResult"], signal: AbortSignal): Promise<LedgerBalances> {
  const balance = async (stated: string | undefined, on: string) =>
    stated === undefined ? undefined : BigInt((await get("/v1/ledgers/{ledger}/accounts/{id}/balance", { ledger, id, on }, { signal })).balances.balance);
  const [account, opening, closing] = await Promise.all([
    get("/v1/ledgers/{ledger}/accounts/{id}", { ledger, id }, { signal }),
    balance(opening_balance, addDays(first_day, -1)),
    balance(closing_balance, last_day),
  ]);
  return { side: account.normal_side, opening, closing };
}

async function readEnded(id: string, signal: AbortSignal) {
  const job = await readEndedJob(id, signal);
  return { job, balances: job?.result && (await readLedgerBalances(job.result, signal)) };
}

function Failed({ ledger, job }: { ledger: string; job: Schemas["Job"] }) {
  const comparison = comparisonOf(job.id);
  const cause = inWords(job.failure ?? "");
  return (
    <>
      <Headline about={job.id} tone={job.asks ? undefined : "bad"} title={job.asks ? "Nothing was compared. More information is needed to read this file." : "This file could not be compared."}>
        <Text>{cause.charAt(0).toUpperCase() + cause.slice(1)}</Text>
      </Headline>
      {comparison && <CompareForm first={comparison} asked={optionsAsked(job)} />}
      <p><a href={href(ledger, "reconcile")}>Compare another file</a></p>
    </>
  );
}

function One({ ledger, id, zone, query }: PageProps) {
  const read = useRead((signal) => readEnded(id, signal), [id]);
  return (
    <Shown read={read} doing="Comparing" whole>
      {({ job, balances }) =>
        job?.result && balances ? (
          <Result job={job} result={job.result} balances={balances} zone={zone} show={query.show} />
        ) : job ? (
          <Failed ledger={ledger} job={job} />
        ) : (
          <Headline title="Reconciliation not found."><a href={href(ledger, "reconcile")}>View reconciliation history</a></Headline>
        )
      }
    </Shown>
  );
}

export default function Reconcile(props: PageProps) {
  return props.id ? <One {...props} /> : <Start {...props} />;
}
