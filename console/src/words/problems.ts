import type { Problem } from "../door/problem";

// The contract's codes are the keys, so a code without a sentence does not compile.
const SENTENCES: Record<Problem["code"], string> = {
  no_answer: "No data centre answers.",
  proxy_response: "A proxy responded instead of the ledger.",
  page_fault: "The console made a mistake. Load the page again.",
  malformed_request: "The request was not understood.",
  invalid_field: "Something in the request is not valid.",
  unknown_field: "The data centre does not know a part of the request. Load the page again.",
  unauthenticated: "You were signed out; what you typed is kept.",
  forbidden: "Your role may not do this.",
  account_not_found: "There is no such account.",
  transfer_not_found: "There is no such payment.",
  ledger_not_found: "There is no such ledger, or your role may not see it.",
  not_found: "There is no such thing.",
  method_not_allowed: "The data centre does not offer this.",
  request_timeout: "The request took too long to arrive.",
  account_exists_with_other_fields: "An account of this name is there already, with other settings.",
  idempotency_conflict: "Somebody else was faster. Nothing of yours was done.",
  cursor_expired: "This page of the list is out of date. Begin at its first page.",
  books_restored: "The books were restored from a backup since. Begin at the first page.",
  precondition_failed: "Somebody else was faster. Nothing of yours was done.",
  cluster_change_refused: "The cluster refuses this change.",
  body_too_large: "That is too large to be sent at once.",
  unsupported_media_type: "This kind of file is not taken here.",
  header_too_large: "The request is too long.",
  overloaded: "The ledger has too much to do just now.",
  internal: "The data centre met a fault of its own. Tell operations.",
  contended: "Others are using the same accounts just now.",
  unavailable: "Too few data centres can be reached just now.",
  upgrade_unfinished: "This works once operations has finished the cluster's upgrade.",
  index_building: "The ledger is still being prepared for this question.",
  period_not_found: "No period ends on this day.",
  period_not_over: "The period is not over yet.",
  subject_not_found: "Nothing is kept about this person.",
  subject_forgotten: "This person's data were erased for good.",
  no_key_store: "This cluster is not set up to keep personal data.",
  access_not_confirmed: "The data centre cannot check your rights just now.",
  key_not_found: "There is no such key.",
  no_door_key: "This data centre is not set up to sign people in.",
  approval_needed: "A second person has to approve this.",
  approval_not_found: "There is no such request for a second person.",
  approval_decided: "This request was decided before, or has run out.",
  webhook_not_found: "There is no such webhook.",
  limit_reached: "There are as many of these as there may be.",
  quota_exceeded: "Your key has made too many requests just now.",
  door_busy: "The data centre has too much to do just now.",
  not_a_sandbox: "This works only in a sandbox.",
  same_account: "Both sides are one account.",
  debit_account_not_found: "The account to be debited does not exist.",
  credit_account_not_found: "The account to be credited does not exist.",
  asset_mismatch: "The currencies of the accounts and the payment are not the same.",
  account_closed: "An account is closed.",
  account_frozen: "An account is frozen.",
  not_pending: "This is no open hold.",
  pending_expired: "The hold had run out.",
  amount_exceeds_pending: "That is more than is still held.",
  condition_failed: "The sender made a condition that did not hold.",
  insufficient_funds: "The paying account had too little available.",
  credit_limit_exceeded: "The receiving account may not take in so much.",
  amount_overflow: "An account's totals would grow beyond what can be counted.",
  account_not_empty: "The account still has money or holds.",
  already_resolved: "The hold was settled before.",
  already_reversed: "It was refunded before.",
  not_posted: "It was not paid: nothing can go back.",
  refund_exceeds_payment: "That is more than is left of the payment.",
  period_closed: "Its day is in a closed period. Corrections go to the open one.",
  spending_limit_exceeded: "It would pass the account's limit on spending.",
  day_is_over: "The day for which it was planned is over.",
  dated_before_payment: "A refund cannot be dated before its payment.",
};

// Only the door's own words say what is wrong with these.
const WITH_DETAIL: string[] = ["proxy_response", "page_fault", "malformed_request", "invalid_field", "unknown_field", "cluster_change_refused", "limit_reached", "forbidden", "body_too_large"];

/** A code that only a newer node knows is shown as it is. */
export function codeText(code: string): string {
  return Object.hasOwn(SENTENCES, code) ? SENTENCES[code as Problem["code"]] : `The ledger says: ${code}.`;
}

export function problemText(problem: Problem): string {
  const needsDetail = WITH_DETAIL.includes(problem.code) || !Object.hasOwn(SENTENCES, problem.code);
  return needsDetail && problem.detail ? `${codeText(problem.code)} (${problem.detail})` : codeText(problem.code);
}
