// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>readBalance</code>. */
public final class ReadBalanceQuery extends RequestObject {
  /** A time that is not in the future. Defaults to now. */
  public ReadBalanceQuery at(Instant value) {
    set("at", value);
    return this;
  }

  /** A business day. Cannot be combined with <code>at</code>. */
  public ReadBalanceQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * <code>snapshot</code> also shows every transfer that was acknowledged before the read began, and never delays a payment: use
   * it for polling. <code>local</code> reads the replica in this data centre, which may be behind. A read by business day
   * (<code>on</code>, <code>from_date</code>, <code>until_date</code>) is always a snapshot, and needs a majority. One of:
   * strong, snapshot, local.
   */
  public ReadBalanceQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
