// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param state One of: active, draining, resting.
 * @param url Absent if the node has not advertised an address. May be null.
 */
public record Endpoint(
    @JsonProperty("node") String node,
    @JsonProperty("number") long number,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("state") String state,
    @JsonProperty("url") String url) {
}
