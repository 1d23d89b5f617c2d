// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param normalSide One of: debit, credit.
 * @param debitsPosted A whole number of minor units from 0 to 2^128-1.
 * @param creditsPosted A whole number of minor units from 0 to 2^128-1.
 */
public record TrialBalanceAccountsItem(
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("debits_posted") BigInteger debitsPosted,
    @JsonProperty("credits_posted") BigInteger creditsPosted,
    @JsonProperty("balance") BigInteger balance) {
}
