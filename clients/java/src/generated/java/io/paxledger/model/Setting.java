// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param actsOn One of: requests, nodes.
 */
public record Setting(
    @JsonProperty("name") String name,
    @JsonProperty("help") String help,
    @JsonProperty("unit") String unit,
    @JsonProperty("default") long defaultValue,
    @JsonProperty("least") long least,
    @JsonProperty("most") long most,
    @JsonProperty("acts_on") String actsOn) {
}
