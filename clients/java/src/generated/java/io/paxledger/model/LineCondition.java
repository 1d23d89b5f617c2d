// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Selects lines. A field must contain the given words, ignoring case and accents.
 * @param min An <code>Amount</code>, or 0. May be null.
 * @param max An <code>Amount</code>, or 0. May be null.
 * @param side The side of the account in this ledger. One of: debit, credit. May be null.
 * @param text Includes the counterparty. May be null.
 * @param code The bank's code of the line, such as <code>NCHG</code>. May be null.
 * @param reference May be null.
 */
public record LineCondition(
    @JsonProperty("min") BigInteger min,
    @JsonProperty("max") BigInteger max,
    @JsonProperty("side") String side,
    @JsonProperty("text") String text,
    @JsonProperty("code") String code,
    @JsonProperty("reference") String reference) {
}
