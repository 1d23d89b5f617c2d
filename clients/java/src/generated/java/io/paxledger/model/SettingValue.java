// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param ledger Restricts the value to this ledger. May be null.
 * @param dataCentre Restricts the value to this data centre. May be null.
 * @param node Restricts the value to this node. May be null.
 */
public record SettingValue(
    @JsonProperty("name") String name,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("node") String node,
    @JsonProperty("value") String value) {
}
