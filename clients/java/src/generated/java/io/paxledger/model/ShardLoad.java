// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param load The number of commands in the last ten minutes.
 */
public record ShardLoad(
    @JsonProperty("shard") long shard,
    @JsonProperty("load") long load) {
}
