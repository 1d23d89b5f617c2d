// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param from The node that gives up its replica. It is ignored in a request. May be null.
 * @param to The node that gets the replica of its data centre.
 */
public record ShardMove(
    @JsonProperty("shard") long shard,
    @JsonProperty("from") String from,
    @JsonProperty("to") String to) {
}
