// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param status <code>approved</code> means that the request is being carried out. <code>failed</code> means that it was
 * approved, but was then declined or rejected. One of: pending, approved, done, failed, declined, expired.
 * @param digest A hash of the request and the requester.
 * @param reason A human-readable reason why approval is needed. Amounts are in minor units.
 * @param decided May be null.
 * @param amounts What a refund or forced request moves, for each ledger and asset. It never moves more. May be null.
 * @param hasMoreAmounts The request has more assets than <code>amounts</code> can list. Their amounts are fixed too. May be null.
 * @param replacedBy The approval that asks again, because the request would have moved more than <code>amounts</code>. May be
 * null.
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
    @JsonProperty("amounts") List<ApprovalAmount> amounts,
    @JsonProperty("has_more_amounts") Boolean hasMoreAmounts,
    @JsonProperty("replaced_by") String replacedBy,
    @JsonProperty("outcome") ApprovalOutcome outcome,
    @JsonProperty("request") ApprovalRequest request) {
  /** Leaves the newer fields null. */
  public Approval(
      Boolean dryRun,
      String id,
      String ledger,
      String status,
      String digest,
      String reason,
      String method,
      String path,
      ApprovalAct asked,
      Instant expiresAt,
      ApprovalAct decided,
      ApprovalOutcome outcome,
      ApprovalRequest request) {
    this(dryRun, id, ledger, status, digest, reason, method, path, asked, expiresAt, decided, null, null, null, outcome, request);
  }
}
