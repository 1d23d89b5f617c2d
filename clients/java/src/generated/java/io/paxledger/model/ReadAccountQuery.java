// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAccount</code>. */
public final class ReadAccountQuery extends RequestObject {
  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * One of: strong, snapshot, local.
   */
  public ReadAccountQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
