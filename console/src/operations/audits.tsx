import { useEffect } from "preact/hooks";
import { get, request } from "../api/calls";
import { mutationId, useMutation } from "../api/mutations";
import { absent } from "../api/problem";
import { type Read, useRead } from "../api/read";
import { may } from "../api/session";
import type { ResponseBody, Schemas } from "../api/types";
import { href, setQuery } from "../frame/router";
import { MutationStatus } from "../parts/mutation-status";
import { Badge, Notice } from "../parts/notice";
import { Shown } from "../parts/shown";
import { Table } from "../parts/table";
import { timeText } from "../words/days";
import { listText, VERDICTS } from "./words";

export type Reports = ResponseBody<"get", "/v1/audit/reports">;

const JOB_EVERY_MS = 1000;

function Job({ id, ledger, onEnd }: { id: string; ledger: string; onEnd: () => void }) {
  const ask = async (signal: AbortSignal) => (await get("/v1/audit/reports/{id}", { id }, { signal }).catch(absent)) as Schemas["AuditJob"] | undefined;
  const read = useRead(ask, [id]);
  const isOver = read.at !== undefined && !["waiting", "running"].includes(read.data?.status ?? "");
  useEffect(() => {
    if (isOver) return onEnd();
    if (read.at === undefined) return;
    const timer = setTimeout(read.again, JOB_EVERY_MS);
    return () => clearTimeout(timer);
  }, [read.at]);
  return (
    <Shown read={read} doing="Loading audit progress">
      {(job) => {
        if (!job?.status) return <Notice tone="wait">The status of this audit is no longer available. If its report is not listed below, run a new audit.</Notice>;
        if (job.status === "failed") return <Notice tone="bad"><strong>Unable to complete the audit.</strong> {job.failure}</Notice>;
        if (job.result) return <Notice>The audit is complete. <a href={href(ledger, "report", job.result.report)}>View report</a></Notice>;
        return (
          <Notice>
            The audit is running. Payments continue. <progress aria-label="Audit progress" max={job.progress.total || 1} value={job.progress.total ? job.progress.done : undefined} />
          </Notice>
        );
      }}
    </Shown>
  );
}

export function Audits({ read, job, ledger, zone }: { read: Read<Reports | undefined>; job?: string; ledger: string; zone: string }) {
  const mutation = useMutation<Schemas["Job"]>("audit");
  const begun = mutation.outcome?.kind === "done" ? mutation.outcome.response.id : undefined;
  // In the address the job outlives a reload.
  useEffect(() => void (begun && setQuery({ job: begun })), [begun]);
  const run = () =>
    mutation.run(async () => {
      const newest = read.data?.data[0]?.id ?? "";
      // A second click during an audit refers to the same audit. An audit that ended without a report must not block the next one.
      let key = await mutationId("audit", newest);
      for (;;) {
        const known = (await get("/v1/audit/reports/{id}", { id: key }).catch(() => undefined)) as Schemas["AuditJob"] | undefined;
        if (known?.status !== "failed" && known?.status !== "done") break;
        key = await mutationId("audit", key);
      }
      return { what: "Run an audit", whether: "the audit started", beginsJob: true, request: request("post", "/v1/audit/reports", {}, {}, { "Idempotency-Key": key }) };
    });
  return (
    <section aria-labelledby="audits">
      <h2 id="audits">Audits</h2>
      {may("audit:run") ? (
        <div class="actions">
          <button type="button" class="primary" aria-disabled={mutation.busy} onClick={run}>Run an audit</button>
          <span class="lesser small">An audit recalculates all balances from the journal, and compares the data centres.</span>
        </div>
      ) : (
        <p class="lesser">You do not have permission to run audits.</p>
      )}
      {!begun && <MutationStatus mutation={mutation} />}
      {job && <Job id={job} ledger={ledger} onEnd={read.again} />}
      <Shown read={read} doing="Loading reports">
        {(reports) => (
          <>
            {reports?.silent && <Notice tone="wait">This list may be incomplete, because {listText(reports.silent)} did not respond.</Notice>}
            <Table
              caption={<span class="spoken">Reports</span>}
              rows={reports?.data ?? []}
              rowKey={({ id }) => id}
              empty="No audits yet."
              columns={[
                { head: "Created", cell: ({ id, made_at }) => <a href={href(ledger, "report", id)}>{timeText(made_at, zone, "seconds")}</a> },
                { head: "Result", cell: ({ verdict }) => <Badge tone={VERDICTS[verdict].tone}>{VERDICTS[verdict].word}</Badge> },
                { head: "Report", cell: ({ id }) => <code>{id.slice(0, 12)}</code> },
              ]}
            />
          </>
        )}
      </Shown>
    </section>
  );
}
