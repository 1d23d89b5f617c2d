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
import { spanText, timeText, zoneText } from "../words/days";
import { Audits, type Reports } from "./audits";
import "./operations.css";
import { askEach, unheard } from "./survey";
import { listText, VERDICTS } from "./words";

const EVERY_MS = 15_000;
/** About when the alert BackupOld fires. */
const OLD_MS = 300_000;

interface Readiness {
  /** Each writer's last word, the most complete first. */
  backups: Schemas["Backup"][];
  missing: string[];
  drills: Schemas["Drill"][];
}

async function readReadiness(signal: AbortSignal): Promise<Readiness | undefined> {
  if (!may("cluster:read")) return undefined;
  const [lists, drills] = await Promise.all([askEach((options) => get("/v1/backups", {}, options), signal), get("/v1/drills", {}, { signal })]);
  const told = [...lists.values()].flatMap(({ data }) => data).sort((a, b) => a.told_at.localeCompare(b.told_at));
  const backups = [...new Map(told.map((backup) => [backup.writer, backup])).values()].sort((a, b) => b.complete_at.localeCompare(a.complete_at));
  return { backups, missing: unheard(lists), drills: drills.data };
}

function ResponseBody({ ready, reports, zone }: { ready?: Readiness; reports?: Reports; zone: string }) {
  const about = `Times in ${zoneText(zone)}`;
  const [audit, backup, drill] = [reports?.data[0], ready?.backups[0], ready?.drills[0]];
  const audited = audit ? `The latest audit (${timeText(audit.made_at, zone)}) ${audit.verdict === "pass" ? "passed" : "was incomplete"}.` : reports && "No audits found.";
  if (!ready || audit?.verdict === "fail")
    return (
      <Headline about={about} tone={audit && VERDICTS[audit.verdict].tone} title={audit ? VERDICTS[audit.verdict].sentence : "No audits found."}>
        {audit && `The latest audit ran on ${timeText(audit.made_at, zone)}.`}
      </Headline>
    );
  const drilled = drill ? `The latest drill (${timeText(drill.at, zone)}) ${drill.passed ? "passed" : "failed"}.` : "No drills yet.";
  const age = backup ? Date.now() - Date.parse(backup.complete_at) : Infinity;
  const title = !backup ? "No backups found." : age > OLD_MS ? `Payments from the last ${spanText(age)} are not backed up.` : `All payments are backed up as of ${spanText(age)} ago.`;
  return (
    <Headline about={about} title={title} tone={!backup ? "wait" : age > OLD_MS ? "bad" : undefined}>
      {audited} {drilled}
    </Headline>
  );
}

function BackupsAndDrills({ ready, ledger, zone }: { ready: Readiness; ledger: string; zone: string }) {
  return (
    <>
      <h2>Backups</h2>
      {ready.missing.length > 0 && <Notice tone="wait">This list may be incomplete, because {listText(ready.missing)} did not respond.</Notice>}
      <Table
        caption={<span class="spoken">Backup writers</span>}
        rows={ready.backups}
        empty={<>No backup writer has reported since the nodes started. Start one with <code>ledgerctl backup run</code>. Its key needs <code>audit:run</code> to report its status.</>}
        columns={[
          { head: "Writer", cell: ({ writer }) => <Text>{writer}</Text> },
          { head: "Complete up to", cell: ({ complete_at }) => timeText(complete_at, zone, "seconds") },
          { head: "Last report", cell: ({ told_at }) => timeText(told_at, zone, "seconds") },
          { head: "Last error", cell: ({ trouble }) => (trouble ? <><Text>{trouble}</Text> <a href={href(ledger, "runbook", "BackupOld")}>View runbook</a></> : "None") },
        ]}
      />
      <h2>Drills</h2>
      <Table
        caption={<span class="spoken">Drills</span>}
        rows={ready.drills}
        empty={<>No drills yet. <code>ops/drill all --staging FILE</code> injects failures into a staging cluster, and records the results in that cluster.</>}
        columns={[
          { head: "Date", cell: ({ at }) => <span class="nowrap">{timeText(at, zone)}</span> },
          { head: "Result", cell: ({ passed }) => <Badge tone={passed ? "good" : "bad"}>{passed ? "Passed" : "Failed"}</Badge> },
          { head: "Summary", cell: ({ summary }) => <Text>{summary}</Text> },
          { head: "Run by", cell: ({ by }) => <Text>{by}</Text> },
        ]}
      />
    </>
  );
}

export default function Safety({ ledger, query, zone }: PageProps) {
  const ready = useRead(readReadiness, [], EVERY_MS);
  const reports = useRead(async (signal) => (may("audit:read") ? get("/v1/audit/reports", {}, { signal }) : undefined), [], EVERY_MS);
  const main = may("cluster:read") ? ready : reports;
  return (
    <>
      {main.at ? <ResponseBody ready={ready.data} reports={reports.data} zone={zone} /> : main.problem && <Headline title="Unable to load this page." />}
      {may("cluster:read") && (
        <Shown read={ready} doing="Loading backups and drills">
          {(known) => known && <BackupsAndDrills ready={known} ledger={ledger} zone={zone} />}
        </Shown>
      )}
      {may("audit:read") ? <Audits read={reports} job={query.job} ledger={ledger} zone={zone} /> : <p class="lesser">You do not have permission to view audits.</p>}
    </>
  );
}
