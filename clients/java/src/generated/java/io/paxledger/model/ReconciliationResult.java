// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * Present when the job is done.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param id May be null.
 * @param follows The reconciliation from which open lines were carried over. May be null.
 * @param explained True if there are no findings, and no differing, missing, proposed or suggested items. May be null.
 * @param openingBalance The statement's opening balance in major units, such as dollars. May be null.
 * @param closingBalance May be null.
 * @param findings A message for each failed check that nobody has explained. May be null.
 * @param reading What was detected about the file's format. May be null.
 * @param mapping May be null.
 * @param skipped The first rows that were skipped because they are not payments. May be null.
 * @param proposed May be null.
 * @param decided May be null.
 * @param groups One-to-many matches. May be null.
 * @param inTransit With <code>transit_days</code>, the open transfers that are not overdue. May be null.
 * @param balanceItems Failed checks, missing statements and an unexplained difference, as lines for a decision. May be null.
 * @param asOf The end of the account's latest statement, from which ages are counted. May be null.
 * @param proof Present if the statement has a balance. The other amounts add up to <code>ledger_balance</code>. All are in major
 * units, with the statement's signs. May be null.
 * @param dryRun May be null.
 * @param checks A failure that a person has explained counts as passed. May be null.
 * @param coveredThrough The last day that a closing balance reaches, for every bank account. May be null.
 * @param strict Present if true. May be null.
 * @param suggested Items that a stored rule matches once their <code>transfer</code> is booked. May be null.
 * @param dropped Lines that left the register with a replaced or withdrawn file. May be null.
 * @param released Open transfers that are no longer due after a withdrawal with <code>release</code>. May be null.
 * @param supersededBy The account's newest reconciliation, if it is another one. Only that has all open items. May be null.
 * @param reconciliationId In the state of an account, this replaces <code>id</code>. Decide on open items in that reconciliation.
 * May be null.
 */
public record ReconciliationResult(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("first_day") LocalDate firstDay,
    @JsonProperty("last_day") LocalDate lastDay,
    @JsonProperty("counts") ReconciliationResultCounts counts,
    @JsonProperty("id") String id,
    @JsonProperty("follows") String follows,
    @JsonProperty("explained") Boolean explained,
    @JsonProperty("opening_balance") String openingBalance,
    @JsonProperty("closing_balance") String closingBalance,
    @JsonProperty("findings") List<String> findings,
    @JsonProperty("reading") List<String> reading,
    @JsonProperty("mapping") String mapping,
    @JsonProperty("skipped") List<String> skipped,
    @JsonProperty("proposed") List<ReconciledGroup> proposed,
    @JsonProperty("decided") List<ReconciledGroup> decided,
    @JsonProperty("groups") List<ReconciledGroup> groups,
    @JsonProperty("differing") List<ReconciledPair> differing,
    @JsonProperty("missing_here") List<TheirLine> missingHere,
    @JsonProperty("missing_there") List<OurLine> missingThere,
    @JsonProperty("matched") List<ReconciledPair> matched,
    @JsonProperty("in_transit") List<OurLine> inTransit,
    @JsonProperty("balance_items") List<TheirLine> balanceItems,
    @JsonProperty("as_of") LocalDate asOf,
    @JsonProperty("proof") BalanceProof proof,
    @JsonProperty("dry_run") Boolean dryRun,
    @JsonProperty("checks") List<StatementCheck> checks,
    @JsonProperty("covered_through") LocalDate coveredThrough,
    @JsonProperty("strict") Boolean strict,
    @JsonProperty("suggested") List<ReconciledGroup> suggested,
    @JsonProperty("dropped") List<DroppedLine> dropped,
    @JsonProperty("released") List<OurLine> released,
    @JsonProperty("superseded_by") String supersededBy,
    @JsonProperty("reconciliation_id") String reconciliationId) {
  /** Leaves the newer fields null. */
  public ReconciliationResult(
      String ledger,
      String account,
      String asset,
      LocalDate firstDay,
      LocalDate lastDay,
      ReconciliationResultCounts counts,
      String id,
      String follows,
      Boolean explained,
      String openingBalance,
      String closingBalance,
      List<String> findings,
      List<String> reading,
      String mapping,
      List<String> skipped,
      List<ReconciledGroup> proposed,
      List<ReconciledGroup> decided,
      List<ReconciledGroup> groups,
      List<ReconciledPair> differing,
      List<TheirLine> missingHere,
      List<OurLine> missingThere,
      List<ReconciledPair> matched,
      List<OurLine> inTransit,
      List<TheirLine> balanceItems,
      LocalDate asOf,
      BalanceProof proof,
      Boolean dryRun) {
    this(ledger, account, asset, firstDay, lastDay, counts, id, follows, explained, openingBalance, closingBalance, findings,
    reading, mapping, skipped, proposed, decided, groups, differing, missingHere, missingThere, matched, inTransit, balanceItems,
    asOf, proof, dryRun, null, null, null, null, null, null, null, null);
  }

  /** Leaves the newer fields null. */
  public ReconciliationResult(
      String ledger,
      String account,
      String asset,
      LocalDate firstDay,
      LocalDate lastDay,
      ReconciliationResultCounts counts,
      String id,
      String follows,
      Boolean explained,
      String openingBalance,
      String closingBalance,
      List<String> findings,
      List<String> reading,
      String mapping,
      List<String> skipped,
      List<ReconciledGroup> proposed,
      List<ReconciledGroup> decided,
      List<ReconciledGroup> groups,
      List<ReconciledPair> differing,
      List<TheirLine> missingHere,
      List<OurLine> missingThere,
      List<ReconciledPair> matched) {
    this(ledger, account, asset, firstDay, lastDay, counts, id, follows, explained, openingBalance, closingBalance, findings,
    reading, mapping, skipped, proposed, decided, groups, differing, missingHere, missingThere, matched, null, null, null, null,
    null, null, null, null, null, null, null, null, null);
  }
}
