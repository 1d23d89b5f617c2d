import type { Schemas } from "../api/types";
import type { Tone } from "../parts/notice";

export const EVENT_TYPES: Record<Schemas["EventType"], string> = {
  payment: "Payment or capture",
  hold: "Hold placed",
  hold_adjusted: "Hold adjusted",
  hold_released: "Hold released",
  hold_expiring: "Hold expiring",
  refund: "Refund",
  refund_reversed: "Refund reversed",
  refused: "Decline",
  plan: "Transfer scheduled",
  plan_voided: "Scheduled transfer voided",
  plan_lapsed: "Scheduled transfer expired",
  balance_low: "Low balance",
  period_closed: "Period closed",
  approval_requested: "Approval requested",
  approval_finished: "Approval finished",
  annotated: "Annotations changed",
};

/** What `all` means, and what a webhook gets by default. */
export const DEFAULT_EVENTS = "All except approvals and annotations";

/** The events that a webhook gets. `refund` also selects `refund_reversed`. */
export function eventTypesText(types: Schemas["EventType"][]): string {
  const known = Object.keys(EVENT_TYPES) as Schemas["EventType"][];
  const sent = known.filter((type) => types.includes(type) || (type === "refund_reversed" && types.includes("refund")));
  if (sent.length === known.length) return "All";
  return known.every((type) => sent.includes(type) !== (type.startsWith("approval_") || type === "annotated")) ? DEFAULT_EVENTS : sent.map((type) => EVENT_TYPES[type]).join(", ");
}

const ERRORS: Record<string, string | undefined> = {
  not_allowed: "The node's configuration does not allow this address",
  no_address: "The host name was not found",
  connection: "Unable to connect",
  tls: "The TLS handshake failed",
  timeout: "No response in time",
};

export function deliveryErrorText(error: string): string {
  return /^\d+$/.test(error) ? `HTTP ${error}` : (ERRORS[error] ?? error);
}

export function webhookStatus({ status, delivery }: Schemas["Webhook"]): { words: string; tone?: Tone } {
  if (status === "active") return delivery.trouble ? { words: "Failing", tone: "bad" } : { words: "Active", tone: "good" };
  if (status === "paused") return { words: "Paused", tone: "wait" };
  return status === "ended" ? { words: "Deleted" } : { words: status === "gone" ? "Ended by the receiver" : "Expired", tone: "bad" };
}
