// Tells whether a response is about the id that was sent. The console uses this file too.

const ID_PATH = /^\/v1\/ledgers\/[^/]+\/(accounts|transfers|transactions|approvals|webhooks)(?:\/([^/?]+))?(?:\/(\w+))?(?:\?|$)/;

/** A leg, as in `order~1`, can stand for its transaction. */
export function isOtherId(found: unknown, sent: string | undefined): boolean {
  return sent !== undefined && typeof found === "string" && !`${found}~`.startsWith(`${sent}~`) && !sent.startsWith(`${found}~`);
}

/** The id that the response must have: that of the payment or account in the request, or else that in its path. */
export function expectedId(method: string, target: string, sent: unknown): string | undefined {
  const [, collection, inPath, action] = ID_PATH.exec(target) ?? [];
  const creates = method === "POST" && action !== "cancel" && collection !== "approvals" && collection !== "webhooks";
  if (creates) return collection !== undefined && typeof sent === "string" ? sent : undefined;
  return inPath?.replace(/%[0-7][0-9a-f]/gi, (ascii) => decodeURIComponent(ascii)).replace(/^~/, "");
}

/** The decline of a new payment has that payment's path. */
export function declinedId(problem: { instance?: string } | undefined): string | undefined {
  return /^\/v1\/ledgers\/[^/]+\/(?:transfers|transactions)\/([^/]+)$/.exec(problem?.instance ?? "")?.[1];
}
