// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rolling reserve. The settlement withholds <code>rate</code> of the credits in the <code>days</code> before
 * <code>until</code>, rounded down. Returned payouts do not count.
 * @param rate A fraction from 0 to 1, such as <code>10/100</code>.
 * @param days Days of 24 hours.
 * @param of With <code>net</code>, the debits of those days are subtracted from the credits first. Defaults to
 * <code>credits</code>. One of: credits, net. May be null.
 */
public record Reserve(
    @JsonProperty("rate") String rate,
    @JsonProperty("days") long days,
    @JsonProperty("of") String of) {
  /** Leaves the newer fields null. */
  public Reserve(
      String rate,
      long days) {
    this(rate, days, null);
  }
}
