// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param at The time of the snapshot. May be null.
 * @param on A business day. May be null.
 * @param isFinal In a read by business day, true if the days are closed, so that the result can never change. May be null.
 * @param notFound With <code>account</code>, the ids of the accounts that did not exist. May be null.
 * @param nextCursor May be null.
 */
public record GroupBalances(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("at") Instant at,
    @JsonProperty("on") LocalDate on,
    @JsonProperty("final") Boolean isFinal,
    @JsonProperty("data") List<BalanceRow> data,
    @JsonProperty("not_found") List<String> notFound,
    @JsonProperty("has_more") boolean hasMore,
    @JsonProperty("next_cursor") String nextCursor) {
}
