// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param completeAt The backup includes everything that was confirmed before this time.
 * @param historyChanged True if the cluster no longer has entries that the writer has copied. May be null.
 */
public record Backup(
    @JsonProperty("writer") String writer,
    @JsonProperty("trouble") String trouble,
    @JsonProperty("complete_at") Instant completeAt,
    @JsonProperty("told_at") Instant toldAt,
    @JsonProperty("history_changed") Boolean historyChanged) {
}
