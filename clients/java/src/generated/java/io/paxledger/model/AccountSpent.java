// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * The amounts that currently count against the spending limits. Present when you read a single account that has such limits.
 * @param day May be null.
 * @param month May be null.
 */
public record AccountSpent(
    @JsonProperty("day") BigInteger day,
    @JsonProperty("month") BigInteger month) {
}
