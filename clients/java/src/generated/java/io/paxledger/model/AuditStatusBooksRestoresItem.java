// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param logIndexes The index of the last restored entry of each shard.
 * @param completeUntil The restore includes everything that was confirmed up to this time.
 * @param tag A random number that makes the ids of later events unique. May be null.
 */
public record AuditStatusBooksRestoresItem(
    @JsonProperty("generation") long generation,
    @JsonProperty("log_indexes") List<Long> logIndexes,
    @JsonProperty("complete_until") Instant completeUntil,
    @JsonProperty("tag") Long tag) {
}
