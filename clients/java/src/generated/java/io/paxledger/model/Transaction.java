// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Part of a response.
 * @param id The transaction's id. An expiry appears only in events, and has an id that clients cannot choose.
 * @param status One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
 * @param refusal May be null.
 * @param ledger The ledger that owns the id. May be null.
 * @param committedAt May be null.
 * @param refusedTransfer The id of the transfer that broke the rule. May be null.
 * @param type What a transfer or a transaction did. <code>payment</code>, <code>capture</code>, <code>refund</code> and
 * <code>refund_reversal</code> move money. A pending refund is a <code>hold</code>, and its capture is a <code>refund</code>. A
 * <code>refund_reversal</code> undoes a refund. A transaction has the first type in this list that any of its legs has. One of:
 * refund_reversal, refund, capture, payment, hold, adjustment, expiry, void, scheduled, scheduled_void. May be null.
 * @param author Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved
 * request, <code>author</code> is the maker and <code>approved_by</code> the checker. Other ledgers see neither. May be null.
 * @param approvedBy Who sent a capture, void, adjustment, refund, annotation, or a forced or approved transfer. For an approved
 * request, <code>author</code> is the maker and <code>approved_by</code> the checker. Other ledgers see neither. May be null.
 * @param reference Present if all legs have the same. May be null.
 * @param code Present if all legs have the same. May be null.
 * @param metadata Present if all legs have the same. May be null.
 * @param annotations Present if you ask with <code>with_annotations</code>. May be null.
 * @param annotationsVersion The number of changes of the annotations so far. It is also their <code>ETag</code>. May be null.
 * @param follows The transaction that this one captures, voids, adjusts or refunds. May be null.
 * @param itemNames What <code>only</code> can list. Present when you read an order with <code>customer</code>. May be null.
 * @param totals One entry for each asset. Present when you read or list a transaction that moves or holds money. May be null.
 * @param related Its captures, voids, adjustments and refunds, oldest first. Present when you read one transaction, unless it has
 * more than 10,000 or the ledger's index is being built. May be null.
 * @param refusalFigures The details of a decline. Every retry returns the same details. They are stored for
 * <code>refund_exceeds_payment</code>, <code>period_closed</code>, <code>spending_limit_exceeded</code>, <code>day_is_over</code>
 * and <code>dated_before_payment</code>, and for <code>already_reversed</code> after a partial refund. A ledger with
 * <code>search.refused</code> stores them for all declines. You see <code>limit</code> and <code>left</code> only with the scope
 * <code>accounts:read</code>. May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 */
public record Transaction(
    @JsonProperty("id") String id,
    @JsonProperty("status") String status,
    @JsonProperty("refusal") String refusal,
    @JsonProperty("transaction_id") String transactionId,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("committed_at") Instant committedAt,
    @JsonProperty("shards") List<Long> shards,
    @JsonProperty("refused_transfer") String refusedTransfer,
    @JsonProperty("transfers") List<Transfer> transfers,
    @JsonProperty("type") String type,
    @JsonProperty("author") Author author,
    @JsonProperty("approved_by") Author approvedBy,
    @JsonProperty("reference") String reference,
    @JsonProperty("code") String code,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("annotations") Map<String, Object> annotations,
    @JsonProperty("annotations_version") Long annotationsVersion,
    @JsonProperty("follows") String follows,
    @JsonProperty("item_names") List<String> itemNames,
    @JsonProperty("totals") List<TransactionTotals> totals,
    @JsonProperty("related") List<RelatedTransaction> related,
    @JsonProperty("refusal_figures") DeclineDetails refusalFigures,
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded) {
  /** Leaves the newer fields null. */
  public Transaction(
      String id,
      String status,
      String refusal,
      String transactionId,
      String ledger,
      Instant committedAt,
      List<Long> shards,
      String refusedTransfer,
      List<Transfer> transfers,
      String type,
      Author author,
      String reference,
      String code,
      Map<String, Object> metadata,
      Map<String, Object> annotations,
      Long annotationsVersion,
      String follows,
      List<TransactionTotals> totals,
      List<RelatedTransaction> related,
      DeclineDetails refusalFigures,
      Boolean dryRun,
      ApprovalNeeded approvalNeeded) {
    this(id, status, refusal, transactionId, ledger, committedAt, shards, refusedTransfer, transfers, type, author, null,
    reference, code, metadata, annotations, annotationsVersion, follows, null, totals, related, refusalFigures, dryRun,
    approvalNeeded);
  }

  /** Leaves the newer fields null. */
  public Transaction(
      String id,
      String status,
      String refusal,
      String transactionId,
      String ledger,
      Instant committedAt,
      List<Long> shards,
      String refusedTransfer,
      List<Transfer> transfers,
      String type,
      Author author,
      String reference,
      String code,
      Map<String, Object> metadata,
      String follows,
      List<TransactionTotals> totals,
      List<RelatedTransaction> related,
      DeclineDetails refusalFigures,
      Boolean dryRun,
      ApprovalNeeded approvalNeeded) {
    this(id, status, refusal, transactionId, ledger, committedAt, shards, refusedTransfer, transfers, type, author, null,
    reference, code, metadata, null, null, follows, null, totals, related, refusalFigures, dryRun, approvalNeeded);
  }

  /** Leaves the newer fields null. */
  public Transaction(
      String id,
      String status,
      String refusal,
      String transactionId,
      String ledger,
      Instant committedAt,
      List<Long> shards,
      String refusedTransfer,
      List<Transfer> transfers,
      String reference,
      String code,
      Map<String, Object> metadata,
      String follows,
      List<TransactionTotals> totals,
      List<RelatedTransaction> related,
      DeclineDetails refusalFigures,
      Boolean dryRun) {
    this(id, status, refusal, transactionId, ledger, committedAt, shards, refusedTransfer, transfers, null, null, null, reference,
    code, metadata, null, null, follows, null, totals, related, refusalFigures, dryRun, null);
  }
}
