// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * The most that the bank may keep of one match. Without <code>rate</code> and <code>fixed</code>, the whole line is the fee.
 * @param rate A fraction of the transfers' sum, such as <code>3/100</code>. May be null.
 * @param fixed An <code>Amount</code>, or 0. May be null.
 */
public record FeeLimit(
    @JsonProperty("account") String account,
    @JsonProperty("rate") String rate,
    @JsonProperty("fixed") BigInteger fixed) {
}
