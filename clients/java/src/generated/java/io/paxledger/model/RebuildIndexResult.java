// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Part of a response. */
public record RebuildIndexResult(
    @JsonProperty("started") boolean started) {
}
