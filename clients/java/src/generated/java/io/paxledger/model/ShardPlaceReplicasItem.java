// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param durable The last reported index up to which this replica has every entry.
 */
public record ShardPlaceReplicasItem(
    @JsonProperty("number") long number,
    @JsonProperty("durable") long durable,
    @JsonProperty("member") boolean member) {
}
