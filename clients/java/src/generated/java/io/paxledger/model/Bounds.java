// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param gte The inclusive minimum. May be null.
 * @param lte The inclusive maximum. May be null.
 */
public record Bounds(
    @JsonProperty("gte") BigInteger gte,
    @JsonProperty("lte") BigInteger lte) {
}
