// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The cluster was restored from a backup.
 * @param lastEntries The last restored journal entry of each shard.
 * @param completeUntil Every transaction that was confirmed up to this time was restored.
 */
public record RestoreEvent(
    @JsonProperty("id") String id,
    @JsonProperty("type") String type,
    @JsonProperty("last_entries") List<Long> lastEntries,
    @JsonProperty("complete_until") Instant completeUntil) {
}
