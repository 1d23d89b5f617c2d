// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Checksums for comparing shards and replicas, computed modulo 2^128. For exact sums, use the trial balance.
 * @param counterpart The other shard of a clearing account. May be null.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param debitsPosted A whole number of minor units from 0 to 2^128-1.
 * @param creditsPosted A whole number of minor units from 0 to 2^128-1.
 * @param debitsPending A whole number of minor units from 0 to 2^128-1.
 * @param creditsPending A whole number of minor units from 0 to 2^128-1.
 */
public record Totals(
    @JsonProperty("counterpart") Long counterpart,
    @JsonProperty("asset") String asset,
    @JsonProperty("debits_posted") BigInteger debitsPosted,
    @JsonProperty("credits_posted") BigInteger creditsPosted,
    @JsonProperty("debits_pending") BigInteger debitsPending,
    @JsonProperty("credits_pending") BigInteger creditsPending) {
}
