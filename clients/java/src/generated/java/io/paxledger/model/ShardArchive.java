// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * How much of a shard's history is in the archive, as one node sees it.
 * @param archivedThrough The index of the last journal entry in the archive, or 0.
 * @param archivedUntil The time of that entry. May be null.
 * @param prunedThrough This node has removed its local copy of the history up to this index.
 * @param segments The number of segments in the archive.
 * @param bytes The total size of those segments.
 * @param due True if history is waiting to be archived, or to be removed from this node. Updated about once a second.
 */
public record ShardArchive(
    @JsonProperty("archived_through") long archivedThrough,
    @JsonProperty("archived_until") Instant archivedUntil,
    @JsonProperty("pruned_through") long prunedThrough,
    @JsonProperty("segments") long segments,
    @JsonProperty("bytes") long bytes,
    @JsonProperty("due") boolean due) {
}
