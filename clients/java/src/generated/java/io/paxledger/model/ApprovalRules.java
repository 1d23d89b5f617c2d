// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.util.Map;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 * @param chart Present if true. May be null.
 * @param platformKeys Present if true. May be null.
 * @param reconciliation Present if true. May be null.
 */
public record ApprovalRules(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("amounts") Map<String, BigInteger> amounts,
    @JsonProperty("periods") boolean periods,
    @JsonProperty("chart") Boolean chart,
    @JsonProperty("platform_keys") Boolean platformKeys,
    @JsonProperty("reconciliation") Boolean reconciliation) {
  /** Leaves the newer fields null. */
  public ApprovalRules(
      Boolean dryRun,
      ApprovalNeeded approvalNeeded,
      String ledger,
      Map<String, BigInteger> amounts,
      boolean periods,
      Boolean chart) {
    this(dryRun, approvalNeeded, ledger, amounts, periods, chart, null, null);
  }

  /** Leaves the newer fields null. */
  public ApprovalRules(
      Boolean dryRun,
      String ledger,
      Map<String, BigInteger> amounts,
      boolean periods,
      Boolean chart) {
    this(dryRun, null, ledger, amounts, periods, chart, null, null);
  }
}
