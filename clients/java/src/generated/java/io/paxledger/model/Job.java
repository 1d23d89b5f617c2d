// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A background job. Jobs run one at a time. The unit of <code>progress</code> depends on the job.
 * @param id The id of the job. For an audit of one ledger, <code>~</code> and the ledger's id are appended.
 * @param status One of: waiting, running, done, failed.
 * @param endedAt May be null.
 * @param failure The reason why the job failed. May be null.
 * @param asks True if you can fix the failure by setting the option that <code>failure</code> names. May be null.
 * @param askedOptions The options that can resolve <code>failure</code>, without their dashes. May be null.
 * @param expiresAt When the text of the statement is erased. Present for a finished reconciliation with
 * <code>retention_seconds</code>. May be null.
 */
public record Job(
    @JsonProperty("id") String id,
    @JsonProperty("status") String status,
    @JsonProperty("progress") JobProgress progress,
    @JsonProperty("created_at") Instant createdAt,
    @JsonProperty("ended_at") Instant endedAt,
    @JsonProperty("failure") String failure,
    @JsonProperty("asks") Boolean asks,
    @JsonProperty("asked_options") List<String> askedOptions,
    @JsonProperty("expires_at") Instant expiresAt) {
  /** Leaves the newer fields null. */
  public Job(
      String id,
      String status,
      JobProgress progress,
      Instant createdAt,
      Instant endedAt,
      String failure,
      Boolean asks,
      Instant expiresAt) {
    this(id, status, progress, createdAt, endedAt, failure, asks, null, expiresAt);
  }
}
