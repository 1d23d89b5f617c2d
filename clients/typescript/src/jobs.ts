// Waits for an audit or a reconciliation.
import { setTimeout as sleep } from "node:timers/promises";

import { JobError } from "./errors.js";
import type { Received } from "./types.js";

export interface WaitOptions {
  /** One hour by default. */
  timeoutMs?: number | undefined;
  signal?: AbortSignal | undefined;
}

const PAUSE_MS_MIN = 50;
const PAUSE_MS_MAX = 2000;

export async function waitForJob<Job>(read: () => Promise<unknown>, { timeoutMs = 3_600_000, signal }: WaitOptions): Promise<Job> {
  const deadline = performance.now() + timeoutMs;
  for (let pauseMs = PAUSE_MS_MIN; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
    const job = (await read()) as Received<"Job">;
    if (job.status === "done") return job as Job;
    const leftMs = deadline - performance.now();
    if (job.status === "failed" || leftMs <= 0) throw new JobError(job.id, job.status, job.failure ?? "it did not end in time");
    await sleep(Math.min(pauseMs, leftMs), undefined, { signal });
  }
}
