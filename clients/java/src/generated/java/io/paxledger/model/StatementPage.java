// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param closedUntil No line will ever be added at or before this time. May be null.
 * @param isFinal In a read by business day, true if the days are closed, so that the result can never change. May be null.
 * @param nextCursor May be null.
 */
public record StatementPage(
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("closed_until") Instant closedUntil,
    @JsonProperty("final") Boolean isFinal,
    @JsonProperty("data") List<StatementLine> data,
    @JsonProperty("has_more") boolean hasMore,
    @JsonProperty("next_cursor") String nextCursor) {
}
