// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listBlockedTokens</code>. */
public final class ListBlockedTokensQuery extends RequestObject {
  public ListBlockedTokensQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListBlockedTokensQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
