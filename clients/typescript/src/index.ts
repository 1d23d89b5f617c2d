export { Client, type ClientOptions } from "./client.js";
export type { Answer, CallOptions, Request } from "./calls.js";
export type { components, operations, paths } from "./contract.js";
export { DeclinedError, NotDoneError, OutcomeUnknownError, ProblemError } from "./errors.js";
export { Ledger } from "./ledger.js";
export type * from "./types.js";
export { verifyWebhook, WebhookError, type WebhookOptions } from "./webhooks.js";
export { makeId, type Sink } from "./wire.js";
