import type { Problem } from "../api/problem";

// The contract's codes are the keys, so a code without a sentence does not compile.
const SENTENCES: Record<Problem["code"], string> = {
  no_answer: "No data centre is responding.",
  proxy_response: "A proxy responded instead of the ledger.",
  page_fault: "The console encountered an error. Reload the page.",
  malformed_request: "The request is malformed.",
  invalid_field: "The request has an invalid field.",
  unknown_field: "The server does not recognise a field in the request. Reload the page.",
  unauthenticated: "Your session has ended. Sign in to continue where you left off.",
  forbidden: "You do not have permission to do this.",
  account_not_found: "Account not found.",
  transfer_not_found: "Payment not found.",
  ledger_not_found: "The ledger does not exist, or you do not have access to it.",
  not_found: "The requested item was not found.",
  method_not_allowed: "The server does not support this action.",
  request_timeout: "The request took too long to arrive.",
  account_exists_with_other_fields: "An account with this name already exists with different settings.",
  idempotency_conflict: "Another request made a conflicting change first. Your request was not applied.",
  cursor_expired: "This page of results has expired. Go back to the first page.",
  books_restored: "The ledger was restored from a backup after this list was loaded. Go back to the first page.",
  precondition_failed: "Another request made a conflicting change first. Your request was not applied.",
  cluster_change_refused: "The cluster rejected this change.",
  body_too_large: "The request is too large.",
  unsupported_media_type: "This file type is not supported.",
  header_too_large: "The request URL or headers are too long.",
  overloaded: "The ledger is temporarily overloaded.",
  internal: "The server encountered an internal error. Contact your operations team.",
  contended: "The accounts are temporarily busy with other requests.",
  unavailable: "The ledger is temporarily unavailable.",
  upgrade_unfinished: "This feature is unavailable until the cluster upgrade is finished.",
  index_building: "The index for this query is still being built. That can take a long time in a large ledger. Payments continue meanwhile.",
  archive_unavailable: "This data is in the archive, which cannot be read right now.",
  chart_not_found: "This ledger has no such chart of accounts.",
  account_without_class: "The ledger's chart of accounts has no class for this account ID.",
  period_not_found: "No period ends on this date.",
  period_not_over: "The period has not ended yet.",
  subject_not_found: "No personal data is stored for this person.",
  subject_forgotten: "This person's data was permanently erased.",
  reconciliation_expired: "This statement was erased at the end of its retention time. Upload it again to see the result.",
  no_key_store: "This cluster is not configured to store personal data.",
  access_not_confirmed: "The server cannot verify your permissions right now.",
  key_not_found: "API key not found.",
  no_door_key: "This node has no signing secret, so it cannot issue session tokens.",
  approval_needed: "This request needs approval from a second person.",
  approval_not_found: "Approval request not found.",
  approval_decided: "This approval request was already reviewed or has expired.",
  webhook_not_found: "Webhook not found.",
  limit_reached: "You have reached the maximum number of these items.",
  quota_exceeded: "You have exceeded a rate limit.",
  door_busy: "The server is temporarily overloaded.",
  not_a_sandbox: "This action is available only in a sandbox.",
  sources_on_several_shards: "A payment from several sources needs all its accounts on one shard.",
  same_account: "The debit and credit accounts must be different.",
  debit_account_not_found: "The debit account does not exist.",
  credit_account_not_found: "The credit account does not exist.",
  asset_mismatch: "The payment and both accounts must use the same asset.",
  account_closed: "An account is closed.",
  account_frozen: "An account is frozen.",
  not_pending: "This payment is not an open hold.",
  pending_expired: "The hold has expired.",
  amount_exceeds_pending: "The amount exceeds the amount still on hold.",
  condition_failed: "A balance condition of the payment was not met.",
  insufficient_funds: "The debit account had insufficient funds.",
  credit_limit_exceeded: "The credit account would exceed its balance limit.",
  amount_overflow: "An account's totals would exceed the largest supported amount.",
  account_not_empty: "The account still has a balance or open holds.",
  already_resolved: "The hold was already captured or voided.",
  already_reversed: "The payment was already refunded.",
  not_posted: "The payment was not posted, so it cannot be refunded.",
  refund_exceeds_payment: "The refund exceeds the remaining amount of the payment.",
  period_closed: "The date is in a closed period. Book corrections in the open period.",
  spending_limit_exceeded: "The payment would exceed the account's spending limit.",
  day_is_over: "The scheduled date has passed.",
  dated_before_payment: "A refund cannot be dated before its payment.",
  held_as_one: "This hold is one leg of a transaction. Capture or void the whole transaction.",
  unexpected_amount: "The amount on hold has changed.",
};

// For these codes, only the server's message says what is wrong.
const WITH_DETAIL: string[] = ["proxy_response", "page_fault", "malformed_request", "invalid_field", "unknown_field", "cluster_change_refused", "limit_reached", "forbidden", "body_too_large", "unavailable"];

/** A code that only a newer node knows is shown as it is. */
export function codeText(code: string): string {
  return Object.hasOwn(SENTENCES, code) ? SENTENCES[code as Problem["code"]] : `The ledger returned error code ${code}.`;
}

export function problemText(problem: Problem): string {
  const needsDetail = WITH_DETAIL.includes(problem.code) || !Object.hasOwn(SENTENCES, problem.code);
  return needsDetail && problem.detail ? `${codeText(problem.code)} (${problem.detail})` : codeText(problem.code);
}
