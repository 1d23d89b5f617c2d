// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listHolds</code>. */
public final class ListHoldsQuery extends RequestObject {
  public ListHoldsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListHoldsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }

  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * <code>snapshot</code> also shows every transfer that was acknowledged before the read began, and never delays a payment: use
   * it for polling. <code>local</code> reads the replica in this data centre, which may be behind. A read by business day
   * (<code>on</code>, <code>from_date</code>, <code>until_date</code>) is always a snapshot, and needs a majority. One of:
   * strong, snapshot, local.
   */
  public ListHoldsQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
