// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Present in the result of a dry run if the request would wait for approval.
 * @param ledger The ledger that would have the approval.
 * @param reason May be null.
 * @param amounts What a refund or forced request moves, for each ledger and asset. It never moves more. May be null.
 * @param hasMoreAmounts The request has more assets than <code>amounts</code> can list. Their amounts are fixed too. May be null.
 */
public record ApprovalNeeded(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("reason") String reason,
    @JsonProperty("amounts") List<ApprovalAmount> amounts,
    @JsonProperty("has_more_amounts") Boolean hasMoreAmounts) {
}
