// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Map;

/**
 * Part of a response.
 * @param who The name of the API key that stored the record.
 * @param record The record as it was sent.
 */
public record RecordPageItem(
    @JsonProperty("number") long number,
    @JsonProperty("who") String who,
    @JsonProperty("kept_at") Instant keptAt,
    @JsonProperty("record") Map<String, Object> record) {
}
