// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.Map;

/** The query parameters of <code>listAccounts</code>. */
public final class ListAccountsQuery extends RequestObject {
  /** Returns only accounts whose id starts with this prefix. */
  public ListAccountsQuery prefix(String value) {
    set("prefix", value);
    return this;
  }

  /**
   * Filters by a metadata field, as in <code>metadata[order]=77</code> or <code>metadata.order=77</code>. The field must be
   * listed in the ledger's <code>search</code>.
   */
  public ListAccountsQuery metadata(Map<String, String> value) {
    set("metadata", value);
    return this;
  }

  /** Returns only items that belong to this data subject. */
  public ListAccountsQuery subject(String value) {
    set("subject", value);
    return this;
  }

  public ListAccountsQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListAccountsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }

  /**
   * <code>strong</code> reads an account as it was at one instant of the request, and may briefly delay payments on a busy one.
   * <code>snapshot</code> also shows every transfer that was acknowledged before the read began, and never delays a payment: use
   * it for polling. <code>local</code> reads the replica in this data centre, which may be behind. A read by business day
   * (<code>on</code>, <code>from_date</code>, <code>until_date</code>) is always a snapshot, and needs a majority. One of:
   * strong, snapshot, local.
   */
  public ListAccountsQuery consistency(String value) {
    set("consistency", value);
    return this;
  }
}
