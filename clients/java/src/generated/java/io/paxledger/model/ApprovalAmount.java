// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param amount What the accounts pay, less what each of them receives, in the transfers that touch this ledger.
 * @param maxAmount The most that some of the legs could move, such as a capture by leg or the accounts in <code>paid_by</code>.
 * Present if that is more. May be null.
 */
public record ApprovalAmount(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("asset") String asset,
    @JsonProperty("amount") BigInteger amount,
    @JsonProperty("max_amount") BigInteger maxAmount) {
}
