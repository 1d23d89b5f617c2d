// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Each figure is the sum of what the net payers pay.
 * @param asset A currency or other asset as <code>CODE/scale</code>.
 * @param total As it was created.
 * @param held The exact sum over many accounts, in integer minor units.
 * @param captured Includes legs that were never held.
 * @param refunded What the net payers have got back.
 * @param refundable What the net payers can still get back.
 */
public record TransactionTotals(
    @JsonProperty("asset") String asset,
    @JsonProperty("total") BigInteger total,
    @JsonProperty("held") BigInteger held,
    @JsonProperty("captured") BigInteger captured,
    @JsonProperty("refunded") BigInteger refunded,
    @JsonProperty("refundable") BigInteger refundable) {
}
