// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param bankAccounts The bank accounts whose statements belong to this account. May be null.
 * @param strict May be null.
 * @param mapping The name of a shared or built-in mapping. May be null.
 * @param perspective One of: same, opposite. May be null.
 * @param transitDays May be null.
 * @param daysApartMax May be null.
 * @param tolerance In major units, such as <code>0.05</code>. May be null.
 * @param groupBy May be null.
 * @param retentionSeconds Erases the text of the statement this long after the reconciliation finishes. It cannot be changed
 * later. Without it, the text is kept permanently. Needs a key store. See <code>docs/guides/reconciliation.md</code>. May be
 * null.
 * @param rules They run in this order. May be null.
 * @param changedBy The name of the API key. May be null.
 * @param changedAt May be null.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 */
public record ReconciliationSettings(
    @JsonProperty("bank_accounts") List<String> bankAccounts,
    @JsonProperty("strict") Boolean strict,
    @JsonProperty("mapping") String mapping,
    @JsonProperty("perspective") String perspective,
    @JsonProperty("transit_days") Long transitDays,
    @JsonProperty("days_apart_max") Long daysApartMax,
    @JsonProperty("tolerance") String tolerance,
    @JsonProperty("group_by") String groupBy,
    @JsonProperty("retention_seconds") Long retentionSeconds,
    @JsonProperty("rules") List<MatchingRule> rules,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("account") String account,
    @JsonProperty("version") long version,
    @JsonProperty("changed_by") String changedBy,
    @JsonProperty("changed_at") Instant changedAt,
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded) {
}
