// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class LedgerChange extends RequestObject {
  /** An IANA time zone name. */
  public LedgerChange timeZone(String value) {
    set("time_zone", value);
    return this;
  }

  /**
   * The cut-off: the local time at which a business day ends. A time of 12:00 or later falls on the day's own date, and an
   * earlier time on the next date. 00:00 is midnight.
   */
  public LedgerChange dayEnds(String value) {
    set("day_ends", value);
    return this;
  }

  /**
   * The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches.
   * Null removes the value.
   */
  public LedgerChange search(SearchRulesParams value) {
    set("search", value);
    return this;
  }
}
