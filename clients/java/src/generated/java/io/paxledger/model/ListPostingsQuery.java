// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>listPostings</code>. */
public final class ListPostingsQuery extends RequestObject {
  /** Lists only the lines that this settlement of the account covers. Cannot be combined with times or dates. */
  public ListPostingsQuery settlement(String value) {
    set("settlement", value);
    return this;
  }

  public ListPostingsQuery from(Instant value) {
    set("from", value);
    return this;
  }

  public ListPostingsQuery until(Instant value) {
    set("until", value);
    return this;
  }

  /** A business day. Cannot be combined with <code>at</code>. */
  public ListPostingsQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /** The first business day to include. */
  public ListPostingsQuery fromDate(LocalDate value) {
    set("from_date", value);
    return this;
  }

  /** The last business day to include. */
  public ListPostingsQuery untilDate(LocalDate value) {
    set("until_date", value);
    return this;
  }

  /** One of: oldest_first, newest_first. */
  public ListPostingsQuery order(String value) {
    set("order", value);
    return this;
  }

  public ListPostingsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListPostingsQuery cursor(String value) {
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
  public ListPostingsQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
