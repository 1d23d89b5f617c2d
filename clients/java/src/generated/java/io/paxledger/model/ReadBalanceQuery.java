// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>readBalance</code>. */
public final class ReadBalanceQuery extends RequestObject {
  /** A time that is not in the future. */
  public ReadBalanceQuery at(Instant value) {
    set("at", value);
    return this;
  }

  /** A business day. */
  public ReadBalanceQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * One of: strong, snapshot, local.
   */
  public ReadBalanceQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
