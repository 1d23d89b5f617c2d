// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param remark May be null.
 */
public record ApprovalAct(
    @JsonProperty("caller") String caller,
    @JsonProperty("person") String person,
    @JsonProperty("at") Instant at,
    @JsonProperty("remark") String remark) {
}
