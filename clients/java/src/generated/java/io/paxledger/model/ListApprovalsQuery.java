// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listApprovals</code>. */
public final class ListApprovalsQuery extends RequestObject {
  /** Returns only approvals with this status. One of: pending, approved, done, failed, declined, expired. */
  public ListApprovalsQuery status(String value) {
    set("status", value);
    return this;
  }

  public ListApprovalsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListApprovalsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
