// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param data The events, in order. Empty only in a message with <code>restore</code>.
 * @param skipped The ids of earlier events of these accounts that were not delivered.
 * @param restore The cluster was restored from a backup. An event that you received earlier was undone if its id starts with
 * <code>SHARD-ENTRY-</code>, and <code>ENTRY</code> is greater than <code>last_entries[SHARD]</code>. This message precedes all
 * events of the restored cluster. May be null.
 */
public record WebhookMessage(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("webhook") String webhook,
    @JsonProperty("data") List<TypedEvent> data,
    @JsonProperty("skipped") List<String> skipped,
    @JsonProperty("restore") RestoreEvent restore) {
}
