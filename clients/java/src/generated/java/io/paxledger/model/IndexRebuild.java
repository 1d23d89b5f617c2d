// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class IndexRebuild extends RequestObject {
  /** One of: days, search, sums, transfers. Required. */
  public IndexRebuild index(String value) {
    set("index", value);
    return this;
  }

  /** Required. */
  public IndexRebuild dataCentre(String value) {
    set("data_centre", value);
    return this;
  }

  /** Defaults to <code>main</code>. The index <code>transfers</code> covers all ledgers. */
  public IndexRebuild ledger(String value) {
    set("ledger", value);
    return this;
  }
}
