// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param debitsPosted The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
 * @param creditsPosted The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
 * @param debitBalances The sum of debits minus credits, over the accounts that have more debits than credits.
 * @param creditBalances The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1.
 */
public record TrialBalanceItem(
    @JsonProperty("asset") String asset,
    @JsonProperty("accounts") long accounts,
    @JsonProperty("debits_posted") BigInteger debitsPosted,
    @JsonProperty("credits_posted") BigInteger creditsPosted,
    @JsonProperty("debit_balances") BigInteger debitBalances,
    @JsonProperty("credit_balances") BigInteger creditBalances) {
}
