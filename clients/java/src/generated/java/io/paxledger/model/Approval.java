// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param status <code>approved</code> means that the request is being carried out. <code>failed</code> means that it was
 * approved, but was then declined or rejected. One of: pending, approved, done, failed, declined, expired.
 * @param digest A hash of the request and the requester.
 * @param reason A human-readable reason why approval is needed. Amounts are in minor units.
 * @param decided May be null.
 * @param outcome The response to the request, once the approval is <code>done</code> or <code>failed</code>. May be null.
 * @param request The original request. Present only when you read a single approval. May be null.
 */
public record Approval(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("id") String id,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("status") String status,
    @JsonProperty("digest") String digest,
    @JsonProperty("reason") String reason,
    @JsonProperty("method") String method,
    @JsonProperty("path") String path,
    @JsonProperty("asked") ApprovalAct asked,
    @JsonProperty("expires_at") Instant expiresAt,
    @JsonProperty("decided") ApprovalAct decided,
    @JsonProperty("outcome") ApprovalOutcome outcome,
    @JsonProperty("request") ApprovalRequest request) {
}
