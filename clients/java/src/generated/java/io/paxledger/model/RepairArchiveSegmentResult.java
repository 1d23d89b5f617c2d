// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param object Its name in the store.
 */
public record RepairArchiveSegmentResult(
    @JsonProperty("object") String object) {
}
