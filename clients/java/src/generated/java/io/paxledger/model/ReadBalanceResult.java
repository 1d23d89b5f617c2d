// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param on A business day. May be null.
 * @param isFinal In a read by business day, true if the days are closed, so that the result can never change. May be null.
 * @param at The time to which the balances refer. May be null.
 */
public record ReadBalanceResult(
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("on") LocalDate on,
    @JsonProperty("final") Boolean isFinal,
    @JsonProperty("at") Instant at,
    @JsonProperty("balances") AccountBalances balances) {
}
