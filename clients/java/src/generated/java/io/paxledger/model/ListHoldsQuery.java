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
   * One of: strong, snapshot, local.
   */
  public ListHoldsQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
