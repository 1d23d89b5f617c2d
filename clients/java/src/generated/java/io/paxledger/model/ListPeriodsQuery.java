// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listPeriods</code>. */
public final class ListPeriodsQuery extends RequestObject {
  public ListPeriodsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListPeriodsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
