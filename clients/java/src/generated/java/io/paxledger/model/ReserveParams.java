// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/**
 * A rolling reserve. The settlement withholds <code>rate</code> of the credits in the <code>days</code> before
 * <code>until</code>, rounded down. Returned payouts do not count.
 */
public final class ReserveParams extends RequestObject {
  /** A fraction from 0 to 1, such as <code>10/100</code>. Required. */
  public ReserveParams rate(String value) {
    set("rate", value);
    return this;
  }

  /** Days of 24 hours. Required. */
  public ReserveParams days(long value) {
    set("days", value);
    return this;
  }

  /**
   * With <code>net</code>, the debits of those days are subtracted from the credits first. Defaults to <code>credits</code>. One
   * of: credits, net.
   */
  public ReserveParams of(String value) {
    set("of", value);
    return this;
  }
}
