// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * Part of a response.
 * @param index The first entry after which the states are known to differ.
 * @param noticedAt May be null.
 * @param over True if all replicas agree again.
 * @param times How often the responding node has found its own state wrong since it started. From the second time, it stops
 * serving the shard for one minute, then two, then four, and so on.
 * @param replicas The replicas that differ from the majority or, if there is no majority, from this node.
 * @param keys The records that differ.
 */
public record Divergence(
    @JsonProperty("index") long index,
    @JsonProperty("noticed_at") Instant noticedAt,
    @JsonProperty("over") boolean over,
    @JsonProperty("times") long times,
    @JsonProperty("replicas") List<Long> replicas,
    @JsonProperty("keys") List<DivergenceKeysItem> keys) {
}
