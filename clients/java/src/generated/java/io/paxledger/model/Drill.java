// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/** Part of a response. */
public record Drill(
    @JsonProperty("passed") boolean passed,
    @JsonProperty("summary") String summary,
    @JsonProperty("by") String by,
    @JsonProperty("at") Instant at) {
}
