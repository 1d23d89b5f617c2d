// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listUnclearedAccounts</code>. */
public final class ListUnclearedAccountsQuery extends RequestObject {
  /** Lists only the accounts whose time is up. */
  public ListUnclearedAccountsQuery overdue(boolean value) {
    set("overdue", value);
    return this;
  }

  public ListUnclearedAccountsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListUnclearedAccountsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
