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
 * @param explained True if there are no findings, and no differing, missing or merely proposed lines. May be null.
 * @param openingBalance The statement's opening balance in major units, such as dollars. May be null.
 * @param closingBalance May be null.
 * @param findings Inconsistencies in the statement's balances. May be null.
 * @param reading What was detected about the file's format. May be null.
 * @param mapping May be null.
 * @param skipped The first rows that were skipped because they are not payments. May be null.
 * @param proposed May be null.
 * @param decided May be null.
 * @param groups One-to-many matches. May be null.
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
    @JsonProperty("matched") List<ReconciledPair> matched) {
}
