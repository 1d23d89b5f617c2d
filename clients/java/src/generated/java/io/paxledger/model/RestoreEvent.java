// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The cluster was restored from a backup. An event that you received earlier was undone if its id starts with
 * <code>SHARD-ENTRY-</code>, and <code>ENTRY</code> is greater than <code>last_entries[SHARD]</code>. This message precedes all
 * events of the restored cluster.
 * @param lastEntries The last restored journal entry of each shard.
 * @param completeUntil Every transaction that was confirmed up to this time was restored.
 */
public record RestoreEvent(
    @JsonProperty("id") String id,
    @JsonProperty("type") String type,
    @JsonProperty("last_entries") List<Long> lastEntries,
    @JsonProperty("complete_until") Instant completeUntil) {
}
