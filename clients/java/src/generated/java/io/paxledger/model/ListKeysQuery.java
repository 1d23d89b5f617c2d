// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listKeys</code>. */
public final class ListKeysQuery extends RequestObject {
  public ListKeysQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListKeysQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
