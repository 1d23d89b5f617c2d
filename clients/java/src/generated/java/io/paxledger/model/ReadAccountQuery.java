// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAccount</code>. */
public final class ReadAccountQuery extends RequestObject {
  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * <code>snapshot</code> also shows every transfer that was acknowledged before the read began, and never delays a payment: use
   * it for polling. <code>local</code> reads the replica in this data centre, which may be behind. A read by business day
   * (<code>on</code>, <code>from_date</code>, <code>until_date</code>) is always a snapshot, and needs a majority. One of:
   * strong, snapshot, local.
   */
  public ReadAccountQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
