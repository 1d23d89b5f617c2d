// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.util.Map;

/**
 * Selects transfers. A field must equal the given value.
 * @param min An <code>Amount</code>, or 0. May be null.
 * @param max An <code>Amount</code>, or 0. May be null.
 * @param side The side of the account in this ledger. One of: debit, credit. May be null.
 * @param code May be null.
 * @param metadata May be null.
 */
public record TransferCondition(
    @JsonProperty("min") BigInteger min,
    @JsonProperty("max") BigInteger max,
    @JsonProperty("side") String side,
    @JsonProperty("code") String code,
    @JsonProperty("metadata") Map<String, String> metadata) {
}
