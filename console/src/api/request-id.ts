import { get } from "./calls";
import { type Mutation, mutationId } from "./mutations";
import { absent } from "./problem";

// Ids that this tab cannot use: their approval was declined, or another request has them.
const unusable = new Set<string>();

/**
 * The id for a write that `parts` identify. Everyone who means the same write gets the same id, so it is booked once. A decline stays with its
 * id, so the attempt after it gets the next one. `isNew` is false if the id was already booked.
 */
export async function requestId(ledger: string, kind: string, ...parts: string[]): Promise<{ id: string; isNew: boolean }> {
  for (let attempt = 0; ; attempt++) {
    const id = await mutationId(kind, ledger, ...parts, attempt);
    const status = (await get("/v1/ledgers/{ledger}/transactions/{id}", { ledger, id }).catch(absent))?.status;
    if (status === "refused" || status === "cancelled") continue;
    if (status !== undefined && status !== "aborted") return { id, isNew: false };
    if (!unusable.has(id)) return { id, isNew: true };
  }
}

/** Call it when a mutation has ended. If its id can never be booked, the next attempt gets a new one. */
export function retireUnusableId({ outcome, input }: Pick<Mutation<unknown>, "outcome" | "input">): void {
  if (outcome?.kind !== "failed" || outcome.doubt || !["approval_decided", "idempotency_conflict"].includes(outcome.problem.code)) return;
  const body = input?.request.body;
  if (typeof body === "string") retireId((JSON.parse(body) as { id?: string }).id);
}

/** `requestId` will skip this id, unless it was booked. */
export function retireId(id: string | undefined): void {
  if (id) unusable.add(id);
}
