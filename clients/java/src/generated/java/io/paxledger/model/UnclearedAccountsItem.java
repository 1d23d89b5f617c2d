// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;

/**
 * Part of a response.
 * @param account The id of an account or a transaction.
 * @param match Segments that are separated by <code>:</code>.
 * @param asset A currency or other asset as <code>CODE/scale</code>.
 * @param balance On the normal side of the class's type.
 * @param since The commit time at which the balance last left zero.
 */
public record UnclearedAccountsItem(
    @JsonProperty("account") String account,
    @JsonProperty("match") String match,
    @JsonProperty("asset") String asset,
    @JsonProperty("balance") BigInteger balance,
    @JsonProperty("since") Instant since,
    @JsonProperty("age_seconds") long ageSeconds,
    @JsonProperty("overdue") boolean overdue) {
}
