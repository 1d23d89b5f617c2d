// The chain of captures and refunds that leads from a payment to a later transfer.
import { get } from "../door/calls";
import { absent } from "../door/problem";
import type { Schemas } from "../door/types";
import { returnsMoney } from "./events";

/** Whether the transfer captures, voids or reverses one that returns money to the payer. */
export async function readFollowsRefund(ledger: string, transfer: Schemas["Transfer"] | undefined, signal: AbortSignal): Promise<boolean> {
  if (!transfer?.follows || transfer.follows === transfer.original?.id) return false;
  const before = await get("/v1/ledgers/{ledger}/transfers/{id}", { ledger, id: transfer.follows }, { signal }).catch(absent);
  return Boolean(before?.committed_at) && returnsMoney(before, await readFollowsRefund(ledger, before, signal));
}
