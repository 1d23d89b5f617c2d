// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param dataCentre May be null.
 * @param applied The index of the last applied entry. 0 while the replica has no state.
 * @param clock May be null.
 * @param comparedAt The newest index at which the replica was compared.
 * @param agrees True if the states were equal at <code>compared_at</code>.
 */
public record ReplicaComparison(
    @JsonProperty("replica") long replica,
    @JsonProperty("data_centre") String dataCentre,
    @JsonProperty("applied") long applied,
    @JsonProperty("clock") Instant clock,
    @JsonProperty("compared_at") long comparedAt,
    @JsonProperty("agrees") boolean agrees) {
}
