// Posts the new rows of a file. Each request may come twice: the ids are made of the rows.
import { isOtherId } from "../../../clients/typescript/src/ids";
import { call, request } from "../api/calls";
import { Cell } from "../api/cell";
import { importUnsettled } from "../api/mutations";
import { jsonOf } from "../api/endpoints";
import { isItemSettled } from "../api/outcomes";
import { asProblem, Problem } from "../api/problem";
import { send, session } from "../api/session";
import { BATCH, type Fate, inBatches, type Item, type ImportPlan, type Transfer, type Trial } from "./trial";

export interface Posting {
  file: string;
  /** Rows. What is none of the three below was not sent. */
  total: number;
  posted: number;
  declined: number;
  /** Sent, and no outcome heard. */
  unknown: number;
  /** The number of posted rows whose fee was declined. */
  feesDeclined: number;
  state: "running" | "stopping" | "ended";
  /** What holds it up, or ended it. */
  problem?: Problem;
  /** Tells one posting from the next. */
  begun: number;
}

/** By caller and ledger. They go on when the page is left. */
export const postings = new Cell<Record<string, Posting | undefined>>({});

export const importKeyOf = (ledger: string) => JSON.stringify([session.value?.caller.name, ledger]);

export function notePosting(importKey: string, posting: Posting | undefined): void {
  postings.set({ ...postings.value, [importKey]: posting });
  importUnsettled.set(Object.values(postings.value).some((one) => one && (one.state !== "ended" || one.unknown > 0)));
}

addEventListener("beforeunload", (event) => {
  if (Object.values(postings.value).some((posting) => posting && posting.state !== "ended")) event.preventDefault();
});

const REPEAT_MS = [500, 1000, 2000];
const LONG_TIMEOUT = { timeoutMs: 25_000 };

class Run {
  private readonly importKey: string;
  /** Transfers without an outcome that an attempt may have booked. */
  private readonly unsure = new Set<Transfer>();

  constructor(private readonly ledger: string) {
    this.importKey = importKeyOf(ledger);
  }

  get now(): Posting {
    return postings.value[this.importKey] as Posting;
  }

  note(changes: Partial<Posting>): void {
    notePosting(this.importKey, { ...this.now, ...changes });
  }

  /** Retries until it succeeds. Throws if the error is permanent, the user stops the import, or another user has signed in. */
  async insist(step: () => Promise<unknown>): Promise<void> {
    for (let tries = 0; ; tries++) {
      if ((tries > 0 && this.now.state !== "running") || importKeyOf(this.ledger) !== this.importKey) throw new Error("stopped");
      try {
        await step();
        return this.note({ problem: undefined });
      } catch (thrown) {
        const problem = asProblem(thrown);
        this.note({ problem });
        if (!problem.passes && problem.status !== 401 && !(problem.code === "proxy_response" && this.unsure.size > 0)) throw problem;
      }
      await new Promise((wake) => setTimeout(wake, REPEAT_MS[tries] ?? 5000));
    }
  }

  /** Only a recorded outcome ends a transfer's tries. */
  async post(transfers: Transfer[], outcomes: Map<Transfer, Item>): Promise<void> {
    if (transfers.length === 0) return;
    await this.insist(async () => {
      const open = transfers.filter((transfer) => !outcomes.has(transfer));
      const reply = await send(request("post", "/v1/ledgers/{ledger}/transfers/batch", { ledger: this.ledger }, { transfers: open }), LONG_TIMEOUT);
      const data = reply.problem ? undefined : (await jsonOf<{ data?: Item[] }>(reply)).data;
      open.forEach((transfer, index) => {
        const found = data?.[index];
        const item = found?.status !== "invalid" && isOtherId(found?.id, transfer.id) ? undefined : found;
        if (reply.doubt || (!reply.problem && (!item || item.status === "in_doubt"))) this.unsure.add(transfer);
        if (!item || !isItemSettled(item, this.unsure.has(transfer))) return;
        outcomes.set(transfer, item);
        this.unsure.delete(transfer);
      });
      if (reply.problem) throw reply.problem;
      if (open.some((transfer) => !outcomes.has(transfer))) throw new Problem({ code: "unavailable", retryable: true });
    });
  }
}

async function postRows(run: Run, rows: ImportPlan["rows"]): Promise<void> {
  const outcomes = new Map<Transfer, Item>();
  const passed = (part: ImportPlan["rows"][number]["fee"]) => !part || outcomes.get(part.transfer)?.status === "posted";
  run.note({ unknown: rows.length });
  await run.post(rows.flatMap((row) => row.payment?.transfer ?? []), outcomes);
  await run.post(rows.flatMap((row) => (passed(row.payment) && row.fee?.transfer) || []), outcomes);
  const posted = rows.filter((row) => passed(row.payment ?? row.fee));
  const feesDeclined = run.now.feesDeclined + posted.filter((row) => !passed(row.fee)).length;
  run.note({ posted: run.now.posted + posted.length, declined: run.now.declined + rows.length - posted.length, unknown: 0, feesDeclined });
}

/** Does nothing while one is under way. */
export async function postFile(ledger: string, file: string, { preview, rows }: Trial, plan: ImportPlan): Promise<void> {
  if ((postings.value[importKeyOf(ledger)]?.state ?? "ended") !== "ended") return;
  const of = (wanted: Fate) => rows.filter(({ fate }) => fate === wanted);
  const fresh = of("new").map(({ row }) => row);
  notePosting(importKeyOf(ledger), { file, total: fresh.length, posted: 0, declined: 0, unknown: 0, feesDeclined: 0, state: "running", begun: Date.now() });
  const run = new Run(ledger);
  try {
    // Before the first payment: a mark too many only raises a doubt, one too few could pay a changed row twice.
    for (const marks of plan.marks) await run.insist(() => call("post", "/v1/ledgers/{ledger}/import-marks/{id}", { ledger, id: plan.series }, marks, LONG_TIMEOUT));
    for (const some of inBatches(fresh, BATCH)) {
      if (run.now.state === "running") await postRows(run, some);
    }
    const [here, { posted, declined, feesDeclined }] = [of("here").length, run.now];
    const counts = { rows: rows.length, accepted: posted - feesDeclined + here, already_there: here, refused: declined + feesDeclined + of("refused").length, failed: 0 };
    const report = { file, mapping: preview.mapping ?? "", ...counts, skipped: of("skipped").length, in_doubt: of("doubt").length };
    await run.insist(() => call("post", "/v1/ledgers/{ledger}/imports", { ledger }, report, LONG_TIMEOUT));
  } catch {
    // The counts and the problem say how far it came.
  }
  run.note({ state: "ended" });
}
