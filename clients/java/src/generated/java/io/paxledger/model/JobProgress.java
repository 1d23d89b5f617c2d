// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Part of a response.
 * @param total 0 until the total is known.
 */
public record JobProgress(
    @JsonProperty("done") long done,
    @JsonProperty("total") long total) {
}
