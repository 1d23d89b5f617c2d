// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * An accounting period. While it is <code>closing</code>, only its ledger and last day are known.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 * @param ledger May be null.
 * @param from The first day. Null for the first period. May be null.
 * @param through A business day.
 * @param status One of: closing, closed.
 * @param endsAt The first instant after the period. May be null.
 * @param cut Every transfer dated in the period was committed by this time. May be null.
 * @param reportSha256 SHA-256 in hexadecimal. May be null.
 * @param signature Present when you read a single period from a data centre that has a signing key. May be null.
 */
public record Period(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("from") LocalDate from,
    @JsonProperty("through") LocalDate through,
    @JsonProperty("status") String status,
    @JsonProperty("ends_at") Instant endsAt,
    @JsonProperty("cut") Instant cut,
    @JsonProperty("report_sha256") String reportSha256,
    @JsonProperty("signature") PeriodSignature signature) {
  /** Leaves the newer fields null. */
  public Period(
      Boolean dryRun,
      String ledger,
      LocalDate from,
      LocalDate through,
      String status,
      Instant endsAt,
      Instant cut,
      String reportSha256,
      PeriodSignature signature) {
    this(dryRun, null, ledger, from, through, status, endsAt, cut, reportSha256, signature);
  }
}
