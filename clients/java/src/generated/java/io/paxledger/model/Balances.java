// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * <code>balance</code> is the posted balance on the account's normal side. <code>available</code> subtracts outgoing amounts that
 * are on hold or whose outcome is unknown. It does not add incoming amounts whose outcome is unknown.
 * @param debitsPosted A whole number of minor units from 0 to 2^128-1.
 * @param creditsPosted A whole number of minor units from 0 to 2^128-1.
 * @param debitsPending A whole number of minor units from 0 to 2^128-1.
 * @param creditsPending A whole number of minor units from 0 to 2^128-1.
 * @param overdraftUsed If the account has an overdraft, the amount by which its posted totals exceed the limit. May be null.
 * @param overdraftLeft The part of the overdraft that is not used, on hold, or reserved by a transfer whose outcome is unknown.
 * May be null.
 */
public record Balances(
    @JsonProperty("debits_posted") BigInteger debitsPosted,
    @JsonProperty("credits_posted") BigInteger creditsPosted,
    @JsonProperty("debits_pending") BigInteger debitsPending,
    @JsonProperty("credits_pending") BigInteger creditsPending,
    @JsonProperty("balance") BigInteger balance,
    @JsonProperty("available") BigInteger available,
    @JsonProperty("overdraft_used") BigInteger overdraftUsed,
    @JsonProperty("overdraft_left") BigInteger overdraftLeft) {
}
