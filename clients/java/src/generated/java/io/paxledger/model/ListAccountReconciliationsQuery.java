// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listAccountReconciliations</code>. */
public final class ListAccountReconciliationsQuery extends RequestObject {
  /** Required. */
  public ListAccountReconciliationsQuery account(String value) {
    set("account", value);
    return this;
  }

  public ListAccountReconciliationsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListAccountReconciliationsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
