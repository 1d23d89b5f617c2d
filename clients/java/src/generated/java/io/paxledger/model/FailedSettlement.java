// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param amount The amount that came back.
 */
public record FailedSettlement(
    @JsonProperty("id") String id,
    @JsonProperty("amount") BigInteger amount) {
}
