// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Each amount is what the payers pay together, less what they receive, or 0 if that is negative. The payers are the accounts that
 * paid more than they received when the transaction was created. Money that only passes through an account counts once. An
 * account that receives money does not become a payer by paying shares of it, and <code>paid_by</code> does not change a refund's
 * total.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param total As it was created.
 * @param held The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
 * @param captured Includes legs that were never held.
 * @param refunded What the net payers have got back. Includes pending refunds.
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
