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
}
