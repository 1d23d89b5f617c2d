// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Part of a response.
 * @param version The cluster's <code>version</code> that the plan is based on.
 * @param queuedMoves The number of earlier moves that have not started. The plan assumes that they will be made.
 * @param moves Empty if no move would help.
 */
public record RebalancePlan(
    @JsonProperty("version") long version,
    @JsonProperty("queued_moves") long queuedMoves,
    @JsonProperty("nodes") List<NodeLoad> nodes,
    @JsonProperty("shards") List<ShardLoad> shards,
    @JsonProperty("moves") List<ShardMove> moves) {
}
