// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param movedUs How far the node's time moved. 0 if it already followed its clock.
 * @param time The time that the node uses now.
 */
public record AcceptedClock(
    @JsonProperty("node") String node,
    @JsonProperty("moved_us") long movedUs,
    @JsonProperty("time") Instant time) {
}
