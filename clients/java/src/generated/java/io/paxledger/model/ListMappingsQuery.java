// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listMappings</code>. */
public final class ListMappingsQuery extends RequestObject {
  public ListMappingsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListMappingsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
