// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param shards The number of shards that are assigned to the node now.
 * @param load The sum of the loads of those shards.
 * @param plannedShards The number of shards after all moves.
 * @param plannedLoad The load after all moves.
 * @param hasDiskSpace False if the node has too little disk space to take a shard. Absent if the node did not respond. May be
 * null.
 */
public record NodeLoad(
    @JsonProperty("name") String name,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("shards") long shards,
    @JsonProperty("load") long load,
    @JsonProperty("planned_shards") long plannedShards,
    @JsonProperty("planned_load") long plannedLoad,
    @JsonProperty("has_disk_space") Boolean hasDiskSpace) {
}
