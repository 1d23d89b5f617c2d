// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param group With <code>group_by</code>, the first segments or the class's pattern. Null stands for no class. May be null.
 * @param type One of: asset, liability, equity, revenue, expense. May be null.
 * @param name The name of the class. May be null.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param accounts The number of accounts. May be null.
 * @param debitsPosted The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1. May be null.
 * @param creditsPosted The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1. May be null.
 * @param debitsPending The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1. May be null.
 * @param creditsPending The exact sum over many accounts, in integer minor units. It can be larger than 2^128-1. May be null.
 * @param debitBalances Posted debits minus credits, over the accounts that have more debits. May be null.
 * @param creditBalances Posted credits minus debits, over the accounts that have more credits. May be null.
 * @param account May be null.
 * @param normalSide One of: debit, credit. May be null.
 * @param balances With <code>at</code> or <code>on</code>, only the posted totals and the balance. May be null.
 */
public record BalanceRow(
    @JsonProperty("group") String group,
    @JsonProperty("type") String type,
    @JsonProperty("name") String name,
    @JsonProperty("asset") String asset,
    @JsonProperty("accounts") Long accounts,
    @JsonProperty("debits_posted") BigInteger debitsPosted,
    @JsonProperty("credits_posted") BigInteger creditsPosted,
    @JsonProperty("debits_pending") BigInteger debitsPending,
    @JsonProperty("credits_pending") BigInteger creditsPending,
    @JsonProperty("debit_balances") BigInteger debitBalances,
    @JsonProperty("credit_balances") BigInteger creditBalances,
    @JsonProperty("account") String account,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("balances") AccountBalances balances) {
}
