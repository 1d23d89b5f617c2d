// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listEvents</code>. */
public final class ListEventsQuery extends RequestObject {
  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListEventsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }

  /**
   * A comma-separated list of <code>EventType</code> values. <code>all</code> means every type except <code>annotated</code> and
   * those of approvals. By default, you get every committed transaction except the creation and voiding of scheduled transfers.
   */
  public ListEventsQuery types(String value) {
    set("types", value);
    return this;
  }

  /** Includes only events that involve this account. */
  public ListEventsQuery account(String value) {
    set("account", value);
    return this;
  }

  /**
   * <code>false</code> excludes transactions that other ledgers own. If you omit it, a new feed includes them and a cursor keeps
   * its original choice.
   */
  public ListEventsQuery crossLedger(boolean value) {
    set("cross_ledger", value);
    return this;
  }

  /** Where to start if you send no cursor. One of: oldest, newest. */
  public ListEventsQuery start(String value) {
    set("start", value);
    return this;
  }

  public ListEventsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** The maximum number of seconds to wait for an event. */
  public ListEventsQuery waitSeconds(long value) {
    set("wait", value);
    return this;
  }

  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * <code>snapshot</code> also shows every transfer that was acknowledged before the read began, and never delays a payment: use
   * it for polling. <code>local</code> reads the replica in this data centre, which may be behind. A read by business day
   * (<code>on</code>, <code>from_date</code>, <code>until_date</code>) is always a snapshot, and needs a majority. One of:
   * strong, snapshot, local.
   */
  public ListEventsQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
