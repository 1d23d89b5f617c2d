// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param dryRun Marks the result of a dry run. Nothing was changed. May be null.
 * @param approvalNeeded Present in the result of a dry run if the request would wait for approval. May be null.
 * @param version Counts from 1.
 * @param createdAt May be null.
 * @param yearStarts The month and day on which the fiscal year starts. May be null.
 * @param closingCode The <code>code</code> of closing entries. May be null.
 * @param accountsWithoutClass In a dry run, up to 1,000 accounts that would have no class. May be null.
 * @param moreAccountsWithoutClass In a dry run, whether that list is incomplete. May be null.
 */
public record Chart(
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("approval_needed") ApprovalNeeded approvalNeeded,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("version") long version,
    @JsonProperty("created_at") Instant createdAt,
    @JsonProperty("strict") boolean strict,
    @JsonProperty("year_starts") String yearStarts,
    @JsonProperty("closing_code") String closingCode,
    @JsonProperty("classes") List<AccountClass> classes,
    @JsonProperty("accounts_without_class") List<String> accountsWithoutClass,
    @JsonProperty("more_accounts_without_class") Boolean moreAccountsWithoutClass) {
  /** Leaves the newer fields null. */
  public Chart(
      Boolean dryRun,
      ApprovalNeeded approvalNeeded,
      String ledger,
      long version,
      Instant createdAt,
      boolean strict,
      List<AccountClass> classes,
      List<String> accountsWithoutClass,
      Boolean moreAccountsWithoutClass) {
    this(dryRun, approvalNeeded, ledger, version, createdAt, strict, null, null, classes, accountsWithoutClass,
    moreAccountsWithoutClass);
  }

  /** Leaves the newer fields null. */
  public Chart(
      Boolean dryRun,
      String ledger,
      long version,
      Instant createdAt,
      boolean strict,
      List<AccountClass> classes,
      List<String> accountsWithoutClass,
      Boolean moreAccountsWithoutClass) {
    this(dryRun, null, ledger, version, createdAt, strict, null, null, classes, accountsWithoutClass, moreAccountsWithoutClass);
  }
}
