// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Part of a response.
 * @param payments Requests that move money, excluding batches.
 * @param failed Payments that returned 5xx, 429 or 202.
 * @param unknown The failed payments whose outcome the client did not learn (202 or 500). May be null.
 * @param seconds How many of the minute's seconds were measured. May be null.
 * @param p50Us The median payment latency, rounded up to a step of 1, 2.5 or 5 times a power of ten. Absent if there were no
 * payments. May be null.
 * @param p99Us The p99 payment latency, rounded in the same way. May be null.
 * @param transactions The number of transactions, including those in batches.
 */
public record Minute(
    @JsonProperty("from") Instant from,
    @JsonProperty("payments") long payments,
    @JsonProperty("over_100_ms") long over100Ms,
    @JsonProperty("over_1_s") long over1S,
    @JsonProperty("failed") long failed,
    @JsonProperty("unknown") Long unknown,
    @JsonProperty("seconds") Long seconds,
    @JsonProperty("p50_us") Long p50Us,
    @JsonProperty("p99_us") Long p99Us,
    @JsonProperty("transactions") long transactions,
    @JsonProperty("seconds_without_quorum") long secondsWithoutQuorum,
    @JsonProperty("lag_entries") long lagEntries,
    @JsonProperty("disk_free_bytes") long diskFreeBytes) {
}
