// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param dueAt When the request timed out. May be null.
 */
public record InDoubtTransaction(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("id") String id,
    @JsonProperty("shards") List<Long> shards,
    @JsonProperty("due_at") Instant dueAt) {
}
