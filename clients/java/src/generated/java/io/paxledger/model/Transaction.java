// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Part of a response.
 * @param id The transaction's id.
 * @param status One of: posted, pending, voided, expired, refused, in_doubt, aborted, planned, executed, lapsed, cancelled.
 * @param refusal May be null.
 * @param ledger The ledger that owns the id. May be null.
 * @param committedAt May be null.
 * @param refusedTransfer The id of the transfer that broke the rule. May be null.
 * @param reference Present if all legs have the same. May be null.
 * @param code Present if all legs have the same. May be null.
 * @param metadata Present if all legs have the same. May be null.
 * @param follows The transaction that this one captures, voids, adjusts or refunds. May be null.
 * @param totals One entry for each asset. May be null.
 * @param related Its captures, voids, adjustments and refunds, oldest first. May be null.
 * @param refusalFigures The details of a decline. May be null.
 * @param dryRun Marks the result of a dry run. May be null.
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
    @JsonProperty("reference") String reference,
    @JsonProperty("code") String code,
    @JsonProperty("metadata") Map<String, Object> metadata,
    @JsonProperty("follows") String follows,
    @JsonProperty("totals") List<TransactionTotals> totals,
    @JsonProperty("related") List<RelatedTransaction> related,
    @JsonProperty("refusal_figures") DeclineDetails refusalFigures,
    @JsonProperty("dry_run") Boolean dryRun) {
}
