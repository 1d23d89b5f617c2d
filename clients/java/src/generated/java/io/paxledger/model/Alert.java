// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param severity One of: page, ticket.
 * @param state One of: pending, firing.
 */
public record Alert(
    @JsonProperty("name") String name,
    @JsonProperty("severity") String severity,
    @JsonProperty("summary") String summary,
    @JsonProperty("state") String state,
    @JsonProperty("metric") String metric,
    @JsonProperty("value") long value,
    @JsonProperty("since") Instant since) {
}
