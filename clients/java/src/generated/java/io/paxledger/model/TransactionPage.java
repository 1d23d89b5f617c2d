// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param nextCursor May be null.
 * @param searchedTo If a search has more pages, it has examined everything newer than this time. May be null.
 */
public record TransactionPage(
    @JsonProperty("data") List<Transaction> data,
    @JsonProperty("has_more") boolean hasMore,
    @JsonProperty("next_cursor") String nextCursor,
    @JsonProperty("searched_to") Instant searchedTo) {
}
