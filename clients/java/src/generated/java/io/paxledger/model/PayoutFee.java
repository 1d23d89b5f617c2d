// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
 * transaction of two legs that are held as one: the payout <code>{id}~0</code>, and the leg <code>fee</code>. A void or a refund
 * returns both, unless the refund keeps <code>fee</code>.
 * @param creditAccount Receives the fee. It is in the ledger of the settled account.
 * @param rate A fraction from 0 to 1, such as <code>1/100</code>. May be null.
 * @param fixed An <code>Amount</code>, or 0. May be null.
 * @param min An <code>Amount</code>, or 0. May be null.
 * @param max An <code>Amount</code>, or 0. May be null.
 * @param round How the result of <code>rate</code> is rounded. Defaults to <code>half_up</code>. One of: half_up, half_even,
 * down, up. May be null.
 */
public record PayoutFee(
    @JsonProperty("credit_account") String creditAccount,
    @JsonProperty("rate") String rate,
    @JsonProperty("fixed") BigInteger fixed,
    @JsonProperty("min") BigInteger min,
    @JsonProperty("max") BigInteger max,
    @JsonProperty("round") String round) {
}
