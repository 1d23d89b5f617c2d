// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listLedgers</code>. */
public final class ListLedgersQuery extends RequestObject {
  public ListLedgersQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListLedgersQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
