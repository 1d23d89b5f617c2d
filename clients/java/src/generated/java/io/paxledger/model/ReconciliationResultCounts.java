// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param proposed May be null.
 * @param decided May be null.
 */
public record ReconciliationResultCounts(
    @JsonProperty("matched") long matched,
    @JsonProperty("differing") long differing,
    @JsonProperty("missing_here") long missingHere,
    @JsonProperty("missing_there") long missingThere,
    @JsonProperty("proposed") Long proposed,
    @JsonProperty("decided") Long decided) {
}
