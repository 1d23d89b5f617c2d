// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param normalSide One of: debit, credit.
 * @param fromDate May be null.
 * @param untilDate May be null.
 * @param at The totals include what was committed by this time. May be null.
 * @param isFinal In a read by business day, true if the days are closed, so that the result can never change.
 * @param debits Of all codes, on every page.
 * @param credits Of all codes, on every page.
 * @param net The change of the balance on these days.
 * @param nextCursor May be null.
 */
public record AccountTotals(
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("from_date") LocalDate fromDate,
    @JsonProperty("until_date") LocalDate untilDate,
    @JsonProperty("at") Instant at,
    @JsonProperty("final") boolean isFinal,
    @JsonProperty("debits") BigInteger debits,
    @JsonProperty("credits") BigInteger credits,
    @JsonProperty("net") BigInteger net,
    @JsonProperty("data") List<CodeTotal> data,
    @JsonProperty("has_more") boolean hasMore,
    @JsonProperty("next_cursor") String nextCursor) {
}
