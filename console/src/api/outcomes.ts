// Which successful responses settle a write (docs/guides/clients.md). "Unsure" means that an earlier attempt may have had an effect.

/** Whether an item of a batch has its final result. `invalid` describes only the latest attempt, and `aborted` is sent again. */
export function isItemSettled(item: { status: string } | undefined, unsure: boolean): boolean {
  return item !== undefined && item.status !== "in_doubt" && item.status !== "aborted" && !(unsure && item.status === "invalid");
}

/** Whether this JSON body of a 2xx response to `target` is the API's, and leaves no outcome open. */
export function isSettled(target: string, body: { id?: unknown; status?: unknown; version?: unknown; data?: unknown }, unsure: boolean): boolean {
  if (body.status === "in_doubt") return false;
  if (target.endsWith("/accounts/batch")) {
    // An invalid name is invalid in every attempt, so waiting for it would never end.
    const isOpen = ({ status }: { status: string }) => status === "in_doubt" || (unsure && status === "aborted");
    return Array.isArray(body.data) && !body.data.some(isOpen);
  }
  if (/\/transactions\/[^/]+\/annotations$/.test(target)) return typeof body.version === "number";
  return !/^\/v1\/ledgers\/[^/]+\/(transfers|transactions)\//.test(target) || typeof body.id === "string";
}
