// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param at May be null.
 * @param balances <code>balance</code> is the posted balance on the account's normal side. <code>available</code> subtracts
 * outgoing amounts that are on hold or whose outcome is unknown. It does not add incoming amounts whose outcome is unknown.
 * @param nextCursor May be null.
 */
public record HoldPage(
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("at") Instant at,
    @JsonProperty("balances") Balances balances,
    @JsonProperty("data") List<HoldPageItem> data,
    @JsonProperty("has_more") boolean hasMore,
    @JsonProperty("next_cursor") String nextCursor) {
}
