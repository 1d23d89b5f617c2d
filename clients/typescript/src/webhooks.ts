import { createHmac, timingSafeEqual } from "node:crypto";

import { parseJson } from "./json.js";
import type { WebhookMessage } from "./types.js";

/** The message is not known to come from the cluster: answer 400, and do nothing else. */
export class WebhookError extends Error {
  override readonly name = "WebhookError";
}

export interface WebhookOptions {
  /** How far the message's time may be from `now`; 300. */
  toleranceSeconds?: number;
  now?: Date;
}

type Headers = Record<string, string | string[] | undefined> | { get(name: string): string | null };

function headerOf(headers: Headers, name: string): string {
  const value: unknown =
    typeof headers.get === "function" ? headers.get(name) : Object.entries(headers).find(([key]) => key.toLowerCase() === name)?.[1];
  if (typeof value !== "string" || value === "") throw new WebhookError(`the header ${name} is missing`);
  return value;
}

/**
 * Checks a message's signature and age (Standard Webhooks 1.0), and only then parses it. `body` is the bytes as they came. A message
 * may come twice, and an event in two messages: remember the events' ids. A message with `restore` says which earlier events were undone.
 */
export function verifyWebhook(secret: string, headers: Headers, body: string | Uint8Array, options: WebhookOptions = {}): WebhookMessage {
  const { toleranceSeconds = 300, now = new Date() } = options;
  secret = secret.trim();
  // With an empty key, as of a variable that is not set, anybody could sign.
  if (!/^whsec_[A-Za-z0-9+/]{32,}={0,2}$/.test(secret)) throw new TypeError("the webhook secret must be whsec_ followed by base64");
  const id = headerOf(headers, "webhook-id");
  const timestamp = headerOf(headers, "webhook-timestamp");
  if (!/^\d{1,12}$/.test(timestamp) || !(Math.abs(now.getTime() / 1000 - Number(timestamp)) <= toleranceSeconds)) {
    throw new WebhookError("the webhook timestamp is invalid, too old or in the future");
  }
  const key = Buffer.from(secret.slice("whsec_".length), "base64");
  const wanted = Buffer.from(`v1,${createHmac("sha256", key).update(`${id}.${timestamp}.`).update(body).digest("base64")}`);
  const given = headerOf(headers, "webhook-signature").split(" ").map((signature) => Buffer.from(signature));
  if (!given.some((signature) => signature.length === wanted.length && timingSafeEqual(signature, wanted))) {
    throw new WebhookError("no signature matches the secret");
  }
  return parseJson(Buffer.from(body).toString()) as WebhookMessage;
}
