// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/**
 * If the request never reached a shard, or the id was cancelled, only the outcome is known. The transfer then has only
 * <code>id</code>, <code>status</code>, <code>refusal</code>, <code>transaction_id</code>, <code>ledger</code>,
 * <code>committed_at</code> and <code>shards</code>.
 * @param debitAccount May be null.
 * @param creditAccount May be null.
 * @param amount The amount. If the request did not fix it (<code>up_to</code>, <code>settle</code>, or a full capture), this is
 * the amount moved. 0 for a transfer that moves nothing. May be null.
 * @param asset The asset in the request, or else that of the accounts. Null if the node could not read them in time. May be null.
 * @param pending May be null.
 * @param timeoutSeconds May be null.
 * @param effectiveAt May be null.
 * @param code May be null.
 * @param reference May be null.
 * @param metadata Your own JSON object of up to 4 KiB. It is stored as you sent it. May be null.
 * @param amountMode One of: exact, up_to, settle. May be null.
 * @param until The cut-off of a settlement. May be null.
 * @param reserve A rolling reserve. The settlement withholds <code>rate</code> of the credits in the <code>days</code> before
 * <code>until</code>, rounded down. Returned payouts do not count. May be null.
 * @param recordedAmount A whole number of minor units from 0 to 2^128-1. May be null.
 * @param minAmount A whole number of minor units from 0 to 2^128-1. May be null.
 * @param fee A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the
 * settlement is a transaction of two legs that are held as one: the payout <code>{id}~0</code>, and the leg <code>fee</code>. A
 * void or a refund returns both, unless the refund keeps <code>fee</code>. May be null.
 * @param recordedFee A whole number of minor units from 0 to 2^128-1. May be null.
 * @param settlement How the amount of a settlement was calculated. The amount is <code>brought_forward</code> +
 * <code>credits</code> - <code>debits</code> - <code>reserved</code> - <code>fee</code> - <code>carried_forward</code>. You see
 * it only in the ledger of the settled account, and with the scope <code>accounts:read</code> or <code>transfers:read</code>. May
 * be null.
 * @param ofSettlement The settlement that this capture, void or refund belongs to. May be null.
 * @param conditions One entry for each bound. May be null.
 * @param debitLedger May be null.
 * @param creditLedger May be null.
 * @param status One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
 * @param refusal The reason, if the transfer was declined. May be null.
 * @param ledger The ledger that owns the id. May be null.
 * @param committedAt May be null.
 * @param kind Absent for an ordinary payment. <code>post</code> is a capture, <code>reverse</code> is a refund, and
 * <code>plan</code> is a scheduled transfer. One of: hold, post, void, expire, reverse, plan, adjust. May be null.
 * @param follows The transfer that this one captured, voided, adjusted or refunded. A hold that has it is a pending refund. May
 * be null.
 * @param original The payment or hold that began a chain of captures, voids, adjustments and refunds. May be null.
 * @param type What a transfer or a transaction did. <code>payment</code>, <code>capture</code>, <code>refund</code> and
 * <code>refund_reversal</code> move money. A pending refund is a <code>hold</code>, and its capture is a <code>refund</code>. A
 * <code>refund_reversal</code> undoes a refund. A transaction has the first type in this list that any of its legs has. One of:
 * refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled, scheduled_void. May be null.
 * @param author Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved
 * request, <code>author</code> is the maker and <code>approved_by</code> the checker. Other ledgers see neither. May be null.
 * @param captured What this leg has moved. Present if its transaction is shown with <code>totals</code>. May be null.
 * @param refunded How much of <code>captured</code> was refunded, including pending refunds and what other accounts paid. With
 * <code>over_refund</code> it can be more. May be null.
 * @param name The name of the order's leg. Its captures, voids, adjustments and refunds have it too. May be null.
 * @param heldAsOne True for a leg of a transaction that is held as one, and for what captures, voids or adjusts such a leg. May
 * be null.
 * @param force Also true for an advice. May be null.
 * @param advice May be null.
 * @param approvedBy Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved
 * request, <code>author</code> is the maker and <code>approved_by</code> the checker. Other ledgers see neither. May be null.
 * @param overCapture May be null.
 * @param overRefund May be null.
 * @param paidFor The account that would have paid this refund without <code>paid_by</code>. Also present on what captures, voids
 * or undoes that refund. May be null.
 * @param paidForLedger The ledger of <code>paid_for</code>, if it is another one. May be null.
 * @param receivedFor The account that would have received this refund without <code>paid_by</code>. May be null.
 * @param receivedForLedger The ledger of <code>received_for</code>, if it is another one. May be null.
 * @param customer Present on the legs of an order with <code>customer</code>, and on what follows them. One of: pays, receives,
 * none. May be null.
 * @param minBalance A whole number of minor units from 0 to 2^128-1. May be null.
 * @param expectedAmount A whole number of minor units from 0 to 2^128-1. May be null.
 * @param expiresAt When the hold expires. Present when you read a hold. May be null.
 * @param postedAmount The amount captured so far. Present when you read a hold. May be null.
 * @param remainingAmount The amount still held. Present when you read a hold. May be null.
 * @param resolvedBy The latest transfer that captured, adjusted, paid or voided this one, in full or in part. Present when you
 * read a hold or scheduled transfer. May be null.
 * @param reversedBy The transfer that completed the refund. Present when you read a fully refunded transfer. May be null.
 * @param refundedAmount The total refunded so far. Present on a payment with partial refunds, and in the response to a partial
 * refund. May be null.
 * @param refundableAmount The amount of the payment that can still be refunded. May be null.
 * @param effectiveDate A business day. May be null.
 * @param concerns A business day. May be null.
 * @param noticeSeconds May be null.
 * @param executeOn A business day. May be null.
 * @param retryUntil A business day. May be null.
 * @param dueAt The time of the first attempt. Present when you read a scheduled transfer. May be null.
 * @param tries The number of a scheduled transfer's latest attempt. Attempt n is made in the nth hour from <code>due_at</code>.
 * May be null.
 * @param lastRefusal Why the last attempt was declined. Present when you read a scheduled transfer. May be null.
 * @param plan The id of the scheduled transfer that created this payment. May be null.
 * @param subject The id of the person that <code>personal</code> belongs to. The id itself can never be erased, so use a number
 * and not a name. May be null.
 * @param personalSealed The encrypted form of <code>personal</code>, in base64url. May be null.
 * @param annotations Those of its transaction. Present if you ask with <code>with_annotations</code>. May be null.
 * @param annotationsVersion The number of changes of the annotations so far. It is also their <code>ETag</code>. May be null.
 * @param refusalFigures The details of a decline. Every retry returns the same details. They are stored for
 * <code>refund_exceeds_payment</code>, <code>period_closed</code>, <code>spending_limit_exceeded</code>, <code>day_is_over</code>
 * and <code>dated_before_payment</code>, and for <code>already_reversed</code> after a partial refund. A ledger with
 * <code>search.refused</code> stores them for all declines. You see <code>limit</code> and <code>left</code> only with the scope
 * <code>accounts:read</code>. May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 */
public record Transfer(
    @JsonProperty("id") String id,
    @JsonProperty("debit_account") String debitAccount,
    @JsonProperty("credit_account") String creditAccount,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("asset") String asset,
    @JsonProperty("pending") Boolean pending,
    @JsonProperty("timeout_seconds") Long timeoutSeconds,
    @JsonProperty("effective_at") Instant effectiveAt,
    @JsonProperty("code") String code,
    @JsonProperty("reference") String reference,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("amount_mode") String amountMode,
    @JsonProperty("until") Instant until,
    @JsonProperty("reserve") Reserve reserve,
    @JsonProperty("recorded_amount") BigInteger recordedAmount,
    @JsonProperty("min_amount") BigInteger minAmount,
    @JsonProperty("fee") PayoutFee fee,
    @JsonProperty("recorded_fee") BigInteger recordedFee,
    @JsonProperty("settlement") Settlement settlement,
    @JsonProperty("of_settlement") String ofSettlement,
    @JsonProperty("conditions") List<Condition> conditions,
    @JsonProperty("debit_ledger") String debitLedger,
    @JsonProperty("credit_ledger") String creditLedger,
    @JsonProperty("status") String status,
    @JsonProperty("refusal") String refusal,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("committed_at") Instant committedAt,
    @JsonProperty("shards") List<Long> shards,
    @JsonProperty("kind") String kind,
    @JsonProperty("follows") String follows,
    @JsonProperty("original") Original original,
    @JsonProperty("type") String type,
    @JsonProperty("author") Author author,
    @JsonProperty("captured") BigInteger captured,
    @JsonProperty("refunded") BigInteger refunded,
    @JsonProperty("name") String name,
    @JsonProperty("held_as_one") Boolean heldAsOne,
    @JsonProperty("force") Boolean force,
    @JsonProperty("advice") Boolean advice,
    @JsonProperty("approved_by") Author approvedBy,
    @JsonProperty("over_capture") Boolean overCapture,
    @JsonProperty("over_refund") Boolean overRefund,
    @JsonProperty("paid_for") String paidFor,
    @JsonProperty("paid_for_ledger") String paidForLedger,
    @JsonProperty("received_for") String receivedFor,
    @JsonProperty("received_for_ledger") String receivedForLedger,
    @JsonProperty("customer") String customer,
    @JsonProperty("min_balance") BigInteger minBalance,
    @JsonProperty("expected_amount") BigInteger expectedAmount,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("posted_amount") BigInteger postedAmount,
    @JsonProperty("remaining_amount") BigInteger remainingAmount,
    @JsonProperty("resolved_by") String resolvedBy,
    @JsonProperty("reversed_by") String reversedBy,
    @JsonProperty("refunded_amount") BigInteger refundedAmount,
    @JsonProperty("refundable_amount") BigInteger refundableAmount,
    @JsonProperty("effective_date") LocalDate effectiveDate,
    @JsonProperty("concerns") LocalDate concerns,
    @JsonProperty("notice_seconds") Long noticeSeconds,
    @JsonProperty("execute_on") LocalDate executeOn,
    @JsonProperty("retry_until") LocalDate retryUntil,
    @JsonProperty("due_at") Instant dueAt,
    @JsonProperty("tries") Long tries,
    @JsonProperty("last_refusal") String lastRefusal,
    @JsonProperty("plan") String plan,
    @JsonProperty("subject") String subject,
    @JsonProperty("personal_sealed") String personalSealed,
    @JsonProperty("annotations") Map<String, Object> annotations,
    @JsonProperty("annotations_version") Long annotationsVersion,
    @JsonProperty("refusal_figures") DeclineDetails refusalFigures,
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded) {
  /** Leaves the newer fields null. */
  public Transfer(
      String id,
      String debitAccount,
      String creditAccount,
      BigInteger amount,
      String asset,
      Boolean pending,
      Long timeoutSeconds,
      Instant effectiveAt,
      String code,
      String reference,
      Map<String, Object> metadata,
      String amountMode,
      Instant until,
      Reserve reserve,
      BigInteger recordedAmount,
      Settlement settlement,
      String ofSettlement,
      List<Condition> conditions,
      String debitLedger,
      String creditLedger,
      String status,
      String refusal,
      String transactionId,
      String ledger,
      Instant committedAt,
      List<Long> shards,
      String kind,
      String follows,
      Original original,
      String type,
      Author author,
      BigInteger captured,
      BigInteger refunded,
      String name,
      Boolean heldAsOne,
      Boolean force,
      Boolean overCapture,
      Boolean overRefund,
      String paidFor,
      String paidForLedger,
      BigInteger minBalance,
      BigInteger expectedAmount,
      Instant expiresAt,
      BigInteger postedAmount,
      BigInteger remainingAmount,
      String resolvedBy,
      String reversedBy,
      BigInteger refundedAmount,
      BigInteger refundableAmount,
      LocalDate effectiveDate,
      LocalDate concerns,
      Long noticeSeconds,
      LocalDate executeOn,
      LocalDate retryUntil,
      Instant dueAt,
      Long tries,
      String lastRefusal,
      String plan,
      String subject,
      String personalSealed,
      Map<String, Object> annotations,
      Long annotationsVersion,
      DeclineDetails refusalFigures,
      Boolean dryRun,
      ApprovalNeeded approvalNeeded) {
    this(id, debitAccount, creditAccount, amount, asset, pending, timeoutSeconds, effectiveAt, code, reference, metadata,
    amountMode, until, reserve, recordedAmount, null, null, null, settlement, ofSettlement, conditions, debitLedger, creditLedger,
    status, refusal, transactionId, ledger, committedAt, shards, kind, follows, original, type, author, captured, refunded, name,
    heldAsOne, force, null, null, overCapture, overRefund, paidFor, paidForLedger, null, null, null, minBalance, expectedAmount,
    expiresAt, postedAmount, remainingAmount, resolvedBy, reversedBy, refundedAmount, refundableAmount, effectiveDate, concerns,
    noticeSeconds, executeOn, retryUntil, dueAt, tries, lastRefusal, plan, subject, personalSealed, annotations,
    annotationsVersion, refusalFigures, dryRun, approvalNeeded);
  }

  /** Leaves the newer fields null. */
  public Transfer(
      String id,
      String debitAccount,
      String creditAccount,
      BigInteger amount,
      String asset,
      Boolean pending,
      Long timeoutSeconds,
      Instant effectiveAt,
      String code,
      String reference,
      Map<String, Object> metadata,
      String amountMode,
      List<Condition> conditions,
      String debitLedger,
      String creditLedger,
      String status,
      String refusal,
      String transactionId,
      String ledger,
      Instant committedAt,
      List<Long> shards,
      String kind,
      String follows,
      Original original,
      String type,
      Author author,
      BigInteger captured,
      BigInteger refunded,
      Boolean heldAsOne,
      Boolean force,
      Boolean overCapture,
      BigInteger minBalance,
      BigInteger expectedAmount,
      Instant expiresAt,
      BigInteger postedAmount,
      BigInteger remainingAmount,
      String resolvedBy,
      String reversedBy,
      BigInteger refundedAmount,
      BigInteger refundableAmount,
      LocalDate effectiveDate,
      LocalDate concerns,
      Long noticeSeconds,
      LocalDate executeOn,
      LocalDate retryUntil,
      Instant dueAt,
      Long tries,
      String lastRefusal,
      String plan,
      String subject,
      String personalSealed,
      DeclineDetails refusalFigures,
      Boolean dryRun,
      ApprovalNeeded approvalNeeded) {
    this(id, debitAccount, creditAccount, amount, asset, pending, timeoutSeconds, effectiveAt, code, reference, metadata,
    amountMode, null, null, null, null, null, null, null, null, conditions, debitLedger, creditLedger, status, refusal,
    transactionId, ledger, committedAt, shards, kind, follows, original, type, author, captured, refunded, null, heldAsOne, force,
    null, null, overCapture, null, null, null, null, null, null, minBalance, expectedAmount, expiresAt, postedAmount,
    remainingAmount, resolvedBy, reversedBy, refundedAmount, refundableAmount, effectiveDate, concerns, noticeSeconds, executeOn,
    retryUntil, dueAt, tries, lastRefusal, plan, subject, personalSealed, null, null, refusalFigures, dryRun, approvalNeeded);
  }

  /** Leaves the newer fields null. */
  public Transfer(
      String id,
      String debitAccount,
      String creditAccount,
      BigInteger amount,
      String asset,
      Boolean pending,
      Long timeoutSeconds,
      Instant effectiveAt,
      String code,
      String reference,
      Map<String, Object> metadata,
      String amountMode,
      List<Condition> conditions,
      String debitLedger,
      String creditLedger,
      String status,
      String refusal,
      String transactionId,
      String ledger,
      Instant committedAt,
      List<Long> shards,
      String kind,
      String follows,
      Original original,
      Boolean heldAsOne,
      Boolean force,
      Boolean overCapture,
      BigInteger minBalance,
      BigInteger expectedAmount,
      Instant expiresAt,
      BigInteger postedAmount,
      BigInteger remainingAmount,
      String resolvedBy,
      String reversedBy,
      BigInteger refundedAmount,
      BigInteger refundableAmount,
      LocalDate effectiveDate,
      LocalDate concerns,
      Long noticeSeconds,
      LocalDate executeOn,
      LocalDate retryUntil,
      Instant dueAt,
      Long tries,
      String lastRefusal,
      String plan,
      String subject,
      String personalSealed,
      DeclineDetails refusalFigures,
      Boolean dryRun) {
    this(id, debitAccount, creditAccount, amount, asset, pending, timeoutSeconds, effectiveAt, code, reference, metadata,
    amountMode, null, null, null, null, null, null, null, null, conditions, debitLedger, creditLedger, status, refusal,
    transactionId, ledger, committedAt, shards, kind, follows, original, null, null, null, null, null, heldAsOne, force, null,
    null, overCapture, null, null, null, null, null, null, minBalance, expectedAmount, expiresAt, postedAmount, remainingAmount,
    resolvedBy, reversedBy, refundedAmount, refundableAmount, effectiveDate, concerns, noticeSeconds, executeOn, retryUntil,
    dueAt, tries, lastRefusal, plan, subject, personalSealed, null, null, refusalFigures, dryRun, null);
  }
}
