// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param logIndex The index of the shard's last restored entry.
 * @param completeUntil The restore includes everything that was confirmed up to this time.
 * @param signature A signature in the same format as that of the head. May be null.
 */
public record TreeHeadRestoresItem(
    @JsonProperty("generation") long generation,
    @JsonProperty("log_index") long logIndex,
    @JsonProperty("complete_until") Instant completeUntil,
    @JsonProperty("signature") String signature) {
}
