// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Limits how much payments and new holds can reduce the balance.
 * @param payment The limit on the sum of the account's transfers in one transaction. May be null.
 * @param day May be null.
 * @param month May be null.
 */
public record Spending(
    @JsonProperty("payment") BigInteger payment,
    @JsonProperty("day") BigInteger day,
    @JsonProperty("month") BigInteger month) {
}
