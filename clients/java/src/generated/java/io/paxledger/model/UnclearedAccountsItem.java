// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.time.Instant;

/**
 * Part of a response.
 * @param match Segments that are separated by <code>:</code>. <code>*</code> matches one whole segment, and a final <code></code>
 * any number of them, also none. <code>user:1</code> never matches <code>user:10</code>.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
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
