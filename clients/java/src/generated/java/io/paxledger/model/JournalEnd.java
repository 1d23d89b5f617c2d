// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param applied The index of the last entry, or 0 if the journal is empty.
 */
public record JournalEnd(
    @JsonProperty("shard") long shard,
    @JsonProperty("applied") long applied) {
}
